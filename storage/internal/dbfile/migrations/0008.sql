-- Version 8. Whether a program wrote a line.

ALTER TABLE entries ADD COLUMN bot INTEGER NOT NULL DEFAULT 0;
ALTER TABLE previews ADD COLUMN bot INTEGER NOT NULL DEFAULT 0;
