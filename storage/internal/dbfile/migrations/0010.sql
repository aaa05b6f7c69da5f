-- Version 10. What is known of a person who writes at a device: see storage.AuthorMarks.

ALTER TABLE authors ADD COLUMN marks INTEGER NOT NULL DEFAULT 1; -- before, nobody came from elsewhere
