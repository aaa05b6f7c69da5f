-- Version 15. The file that comes with a message, as an ordering.File.

ALTER TABLE entries ADD COLUMN file BLOB;
ALTER TABLE previews ADD COLUMN file BLOB;
CREATE INDEX lines_files ON entries (room, num) WHERE file IS NOT NULL;
