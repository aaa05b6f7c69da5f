-- Version 9. An imported line keeps its original record from the archive file.

ALTER TABLE entries ADD COLUMN record BLOB;
