-- Version 9. A line of an archive has the object of the file that it came from.

ALTER TABLE entries ADD COLUMN record BLOB;
