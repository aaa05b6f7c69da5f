-- Version 19. Search by author, time, type of content and file name. The custom SQL functions are implemented
-- in Go.

-- One small row for each message and edit, so that a search with only filters need not scan the entries.
CREATE TABLE traits (
  num        INTEGER PRIMARY KEY, -- of the entry
  room       INTEGER NOT NULL,
  person     BLOB,                -- the first 8 bytes of the key
  written_ms INTEGER NOT NULL,
  content    INTEGER NOT NULL,    -- 1: a picture, 2: another file, 4: a link
  corrects   INTEGER NOT NULL
);
INSERT OR IGNORE INTO traits
  SELECT num, room, substr(sender_key, 1, 8), written_ms(bytes), content_of(text, file), about IS NOT NULL FROM entries
    WHERE (text <> '' OR file IS NOT NULL) AND num <= (SELECT up_to FROM searchable) AND room IN (SELECT num FROM rooms WHERE listed = 1);

INSERT INTO words (words, rowid, text, room) SELECT 'delete', num, text, room FROM entries
  WHERE file IS NOT NULL AND text <> '' AND num <= (SELECT up_to FROM searchable) AND room IN (SELECT num FROM rooms WHERE listed = 1);
INSERT INTO words (rowid, text, room) SELECT num, text || ' ' || file_name(file), room FROM entries
  WHERE file IS NOT NULL AND num <= (SELECT up_to FROM searchable) AND room IN (SELECT num FROM rooms WHERE listed = 1);
