-- Version 14. Lines that modify another line, such as edits and reactions, and are not displayed themselves.

ALTER TABLE entries ADD COLUMN about INTEGER;     -- origins.num of the modified line; 0 while that is unknown;
                                                  -- NULL for a line that is displayed itself
ALTER TABLE entries ADD COLUMN about_seq INTEGER; -- seq of the modified line
CREATE INDEX lines_changing ON entries (room, about, about_seq, place) WHERE about IS NOT NULL AND hidden = 0;
DROP INDEX lines_shown;
CREATE INDEX lines_shown ON entries (room, place, was_read, about) WHERE hidden = 0 AND place IS NOT NULL;
