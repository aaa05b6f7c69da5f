-- Version 13. The search index is updated in batches, after the lines are stored.

CREATE TABLE searchable (up_to INTEGER NOT NULL); -- one row: the words of entries up to this number are indexed
INSERT INTO searchable SELECT coalesce(max(num), 0) FROM entries;
