-- Version 10. Flags for each author: see storage.AuthorMarks.

ALTER TABLE authors ADD COLUMN marks INTEGER NOT NULL DEFAULT 1; -- existing authors were their device's own users
