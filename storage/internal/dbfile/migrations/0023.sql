-- Version 23. New rows leave out what the database has elsewhere. The rows that are here stay as they are.

CREATE TABLE contexts (
  num    INTEGER PRIMARY KEY,
  room   INTEGER NOT NULL,
  shared BLOB NOT NULL, -- see package packed
  UNIQUE (room, shared)
);
ALTER TABLE entries ADD COLUMN context INTEGER; -- if set, bytes may be packed, and sender_key may be left out

ALTER TABLE control_log ADD COLUMN brief INTEGER NOT NULL DEFAULT 0; -- 1: data is a batch that names rows of entries
ALTER TABLE outlines ADD COLUMN brief INTEGER NOT NULL DEFAULT 0;    -- 1: finals has the short encoding
