-- Version 22. Moves on cards.

ALTER TABLE entries ADD COLUMN move INTEGER NOT NULL DEFAULT 0; -- a storage.Move

-- Earlier versions stored a move as a profile picture (kind 0x1e), without its text. Marking these rows as
-- unreadable makes the room decrypt them again.
UPDATE entries SET move = 1, readable = 0, sealed_by = CAST('read these again' AS BLOB)
  WHERE about = 0 AND substr(bytes, 1, 1) = x'02' AND instr(bytes, CAST('tertulia/portrait/' AS BLOB)) = 0
    AND substr(bytes, 140 + 80 * coalesce(unicode(CAST(substr(bytes, 123, 1) AS TEXT)), 0), 1) = x'1e';

DROP INDEX lines_changing;
CREATE INDEX lines_changing ON entries (room, about, about_seq, move, place) WHERE about IS NOT NULL AND hidden = 0;
CREATE INDEX lines_framing ON entries (room, place) WHERE move = -1 AND hidden = 0;
