-- Version 6. The people who write from each device, with their names there, in order of first appearance.

CREATE TABLE authors (
  num    INTEGER PRIMARY KEY,
  room   INTEGER NOT NULL,
  device BLOB NOT NULL,
  person BLOB NOT NULL,
  name   TEXT NOT NULL,
  UNIQUE (room, device, person)
);
INSERT INTO authors (room, device, person, name)
  SELECT e.room, substr(o.origin, 1, 32), e.sender_key, e.sender FROM entries e JOIN origins o ON o.num = e.origin
    WHERE e.readable = 1 AND e.sender <> '' AND length(e.sender_key) = 32 AND e.sender_key <> zeroblob(32) ORDER BY e.num
  ON CONFLICT DO UPDATE SET name = excluded.name;
