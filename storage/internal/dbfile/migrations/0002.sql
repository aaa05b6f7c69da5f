-- Version 2. The last acknowledgement of another replica in a Lamport epoch, as an encoded ordering.Acked, or
-- NULL if there is none.
ALTER TABLE seen ADD COLUMN acked BLOB;
