-- Version 13. Words are indexed later than they are stored, many lines at once.

CREATE TABLE searchable (up_to INTEGER NOT NULL); -- one row: the words of entries up to this number are indexed
INSERT INTO searchable SELECT coalesce(max(num), 0) FROM entries;
