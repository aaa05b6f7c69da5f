-- Version 25. Replies are counted, and a room has a picture and a description.

CREATE INDEX lines_replying ON entries (room, reply) WHERE reply IS NOT NULL AND about IS NULL AND hidden = 0;

-- The text is ordering.ClientRoomProfile. Packed and unpacked entries both contain such a client id verbatim.
CREATE INDEX lines_describing ON entries (room, origin) WHERE text = '' AND instr(bytes, CAST('tertulia/portrait/room/' AS BLOB)) > 0;

-- A version that did not know these moves stored them as ordinary ones, although they determine whether a card is open.
UPDATE entries INDEXED BY lines_changing SET move = -1 WHERE about IS NOT NULL AND hidden = 0 AND move = 1
  AND (instr(text, '"do":"void"') OR instr(text, '"do":"tally"') OR instr(text, '"do":"attest"'));

CREATE TABLE gaps ( -- see storage/gaps.go
  room INTEGER NOT NULL,
  low  BLOB NOT NULL,
  high BLOB NOT NULL,
  PRIMARY KEY (room, low)
) WITHOUT ROWID;

ALTER TABLE entries ADD COLUMN link_words TEXT; -- the title and description of a link preview, for the search index
