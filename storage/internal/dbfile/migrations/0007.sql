-- Version 7. A room key's id has 16 bytes and is computed from the key. Lines that
-- were sealed under an id of 8 bytes have zeros behind it. A room that is being
-- joined asks again, since what it waits for is written in another way.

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
