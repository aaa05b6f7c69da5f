-- Version 12. What another replica has promised, as an ordering.Pledge with its signature.

ALTER TABLE seen ADD COLUMN pledge BLOB;
ALTER TABLE seen DROP COLUMN term;
ALTER TABLE seen DROP COLUMN match;
ALTER TABLE seen DROP COLUMN acked;
