-- Version 23. Rows are packed: they omit data that can be rebuilt from other columns and tables. Existing rows
-- are converted in the background.

CREATE TABLE contexts (
  num    INTEGER PRIMARY KEY,
  room   INTEGER NOT NULL,
  shared BLOB NOT NULL, -- see package packed
  UNIQUE (room, shared)
);
ALTER TABLE entries ADD COLUMN context INTEGER; -- if set, bytes may be packed, and sender_key may be left out

ALTER TABLE control_log ADD COLUMN brief INTEGER NOT NULL DEFAULT 0; -- 1: data is a batch that names rows of entries
ALTER TABLE outlines ADD COLUMN brief INTEGER NOT NULL DEFAULT 0;    -- 1: finals has the short encoding

CREATE TABLE converted (done INTEGER NOT NULL, last INTEGER NOT NULL); -- one row: entries after done, up to last, may still be unpacked
INSERT INTO converted SELECT 0, coalesce(max(num), 0) FROM entries;

UPDATE searchable SET folding = ''; -- forces a rebuild of the search index, with fewer prefixes
