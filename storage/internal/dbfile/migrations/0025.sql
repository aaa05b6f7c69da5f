-- Version 25. Replies are counted, and a room has a picture and a description.

CREATE INDEX lines_replying ON entries (room, reply) WHERE reply IS NOT NULL AND about IS NULL AND hidden = 0;

-- The text is ordering.ClientRoomProfile. Packed and unpacked entries both contain such a client id verbatim.
CREATE INDEX lines_describing ON entries (room, origin) WHERE about = 0 AND instr(bytes, CAST('tertulia/portrait/room/' AS BLOB)) > 0;
