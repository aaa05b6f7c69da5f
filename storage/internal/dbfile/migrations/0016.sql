-- Version 16. Routine writes go to the journal first. control_log becomes a rowid table, because its records
-- are too large for a WITHOUT ROWID table. Outlines speed up the loading of long rooms.

CREATE TABLE journaled (up_to INTEGER NOT NULL); -- one row: the database has the journal's records up to this number
INSERT INTO journaled VALUES (0);

CREATE TABLE records (
  room INTEGER NOT NULL,
  idx  INTEGER NOT NULL,
  term INTEGER NOT NULL,
  kind INTEGER NOT NULL,
  data BLOB,
  UNIQUE (room, idx)
);
INSERT INTO records SELECT room, idx, term, kind, data FROM control_log ORDER BY room, idx;
DROP TABLE control_log;
ALTER TABLE records RENAME TO control_log;

-- Each outline summarizes a room's entries since the previous outline: see storage.Outline.
CREATE TABLE outlines (
  room       INTEGER NOT NULL,
  up_to      INTEGER NOT NULL, -- the number of its last entry
  last_final INTEGER NOT NULL, -- the highest index among them
  graph      BLOB NOT NULL,
  finals     BLOB,             -- NULL once they are all too old to be needed
  UNIQUE (room, up_to)
);
