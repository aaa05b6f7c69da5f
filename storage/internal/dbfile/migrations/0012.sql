-- Version 12. The signed hard state of another replica replaces its separate, unsigned fields.

ALTER TABLE seen ADD COLUMN pledge BLOB;
ALTER TABLE seen DROP COLUMN term;
ALTER TABLE seen DROP COLUMN match;
ALTER TABLE seen DROP COLUMN acked;
