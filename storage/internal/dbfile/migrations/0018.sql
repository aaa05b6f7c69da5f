-- Version 18. Pins, forwarded messages, and messages that were deleted on this node alone.

ALTER TABLE entries ADD COLUMN forwarded TEXT NOT NULL DEFAULT ''; -- the name of the original author
ALTER TABLE previews ADD COLUMN forwarded TEXT NOT NULL DEFAULT '';
ALTER TABLE entries ADD COLUMN pin INTEGER; -- 1 pins the target line, 0 unpins it; NULL for other lines

CREATE TABLE dismissed (
  room   INTEGER NOT NULL,
  origin INTEGER NOT NULL,
  seq    INTEGER NOT NULL,
  PRIMARY KEY (room, origin, seq)
) WITHOUT ROWID;

-- Finds the hidden duplicates of a line, which hold copies of its text.
CREATE INDEX lines_twins ON entries (room, stamp, payload) WHERE hidden = 1 AND stamp IS NOT NULL;

-- Earlier versions kept pins as lines of an unknown kind. Byte 123 of an entry counts its links, and the kind follows them.
UPDATE entries SET pin = CASE substr(bytes, 140 + 80 * coalesce(unicode(CAST(substr(bytes, 123, 1) AS TEXT)), 0), 1)
  WHEN x'1c' THEN 1 WHEN x'1d' THEN 0 END WHERE place IS NOT NULL AND about IS NULL AND text = '' AND substr(bytes, 1, 1) = x'02';
CREATE INDEX lines_pinning ON entries (room, about, about_seq, place) WHERE pin IS NOT NULL AND hidden = 0;
UPDATE rooms SET total = total - (SELECT count(*) FROM entries WHERE room = rooms.num AND pin IS NOT NULL AND hidden = 0);
UPDATE entries AS p SET about = coalesce((SELECT num FROM origins o WHERE o.origin = substr(p.reply, 1, 40)), 0)
  WHERE pin IS NOT NULL AND hidden = 0;
UPDATE entries AS p SET about_seq = (SELECT seq FROM entries e WHERE e.room = p.room AND e.origin = p.about
  AND printf('%016X', e.seq) = hex(substr(p.reply, 41))) WHERE pin IS NOT NULL AND hidden = 0;
