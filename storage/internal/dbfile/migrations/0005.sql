-- Version 5. The search index gains the room and word prefixes, so that a prefix search need not scan every
-- matching word. Rooms that are not listed are not indexed.

DROP TABLE words;
CREATE VIRTUAL TABLE words USING fts5 (
  text, room, content = 'entries', content_rowid = 'num', columnsize = 0, prefix = '1 2 3 4',
  tokenize = 'unicode61 remove_diacritics 2'
);
INSERT INTO words (rowid, text, room) SELECT num, text, room FROM entries
  WHERE text <> '' AND room IN (SELECT num FROM rooms WHERE listed = 1);
