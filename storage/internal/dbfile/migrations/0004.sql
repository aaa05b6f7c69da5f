-- Version 4. Forks: an origin can have several entries with the same sequence number.

ALTER TABLE entries ADD COLUMN branch INTEGER NOT NULL DEFAULT 0;  -- 0 for the main chain; other branches are hidden
DROP INDEX entries_place;
CREATE UNIQUE INDEX entries_place ON entries (room, origin, seq, branch);
CREATE INDEX entries_beside ON entries (room, origin, num) WHERE branch > 0;
