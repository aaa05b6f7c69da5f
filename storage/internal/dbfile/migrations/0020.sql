-- Version 20. Text is normalized and tokenized in Go, so that search works for every writing system. The old
-- index, which SQLite tokenized, stays in use until the new one is complete: see package wordindex.

ALTER TABLE words RENAME TO old_words;
CREATE VIRTUAL TABLE words USING fts5 (text, content = '', columnsize = 0, prefix = '1 2 3 4', tokenize = 'ascii');

ALTER TABLE searchable ADD COLUMN old_up_to INTEGER NOT NULL DEFAULT 0; -- entries up to this number are found in old_words
ALTER TABLE searchable ADD COLUMN folding TEXT NOT NULL DEFAULT '';     -- the fold.Version of the index; '' if mixed
UPDATE searchable SET old_up_to = up_to, folding = folding();
