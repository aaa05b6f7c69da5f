-- Version 7. A room key's id has 16 bytes and is derived from the key. Stored ids of 8 bytes are padded with
-- zeros. A join in progress repeats its request, because the encoding of rooms.target has changed.

CREATE TABLE keys (
  num  INTEGER PRIMARY KEY,
  room INTEGER NOT NULL,
  key  BLOB NOT NULL,
  UNIQUE (room, key)
);
INSERT INTO keys (room, key) SELECT room, key FROM room_keys ORDER BY num;
DROP TABLE room_keys;
ALTER TABLE keys RENAME TO room_keys;

UPDATE entries SET sealed_by = CAST(sealed_by || zeroblob(8) AS BLOB) WHERE readable = 0 AND sealed_by IS NOT NULL;
UPDATE previews SET sealed_by = CAST(sealed_by || zeroblob(8) AS BLOB) WHERE readable = 0 AND sealed_by IS NOT NULL;
UPDATE rooms SET via = NULL, target = NULL WHERE length(target) > 0;
