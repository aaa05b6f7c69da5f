-- Version 11. Records that an author uses another person's name: see storage.Namesake.

ALTER TABLE authors ADD COLUMN namesake BLOB;
ALTER TABLE authors ADD COLUMN namesake_line TEXT NOT NULL DEFAULT '';
ALTER TABLE authors ADD COLUMN namesake_ms INTEGER NOT NULL DEFAULT 0;
