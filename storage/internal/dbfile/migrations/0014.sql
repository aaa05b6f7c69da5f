-- Version 14. Lines that change another one, and are not read themselves.

ALTER TABLE entries ADD COLUMN about INTEGER;     -- NULL: a line to read; else the number of the origin of the line that this one
                                                  -- changes, 0 while that cannot be read
ALTER TABLE entries ADD COLUMN about_seq INTEGER; -- and its seq
CREATE INDEX lines_changing ON entries (room, about, about_seq, place) WHERE about IS NOT NULL AND hidden = 0;
DROP INDEX lines_shown;
CREATE INDEX lines_shown ON entries (room, place, was_read, about) WHERE hidden = 0 AND place IS NOT NULL;
