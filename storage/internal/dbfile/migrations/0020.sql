-- Version 20. The program folds and cuts the words, so that they are found in every script. The table that SQLite
-- cut serves until the new one is filled: see package wordindex.

ALTER TABLE words RENAME TO old_words;
CREATE VIRTUAL TABLE words USING fts5 (text, content = '', columnsize = 0, prefix = '1 2 3 4', tokenize = 'ascii');

ALTER TABLE searchable ADD COLUMN old_up_to INTEGER NOT NULL DEFAULT 0; -- entries up to this number are found in old_words
ALTER TABLE searchable ADD COLUMN folding TEXT NOT NULL DEFAULT '';     -- the fold.Version of words; '': several
UPDATE searchable SET old_up_to = up_to, folding = folding();
