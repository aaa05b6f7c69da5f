-- Version 3. Arrival times of entries, and read receipts.

ALTER TABLE entries ADD COLUMN arrived_ms INTEGER;  -- Unix time; NULL if unknown

-- Read receipts, with the signatures of the person and the device.
CREATE TABLE receipts (
  room   INTEGER NOT NULL,
  device BLOB NOT NULL,
  person BLOB NOT NULL,
  name   TEXT NOT NULL,
  up_to  INTEGER NOT NULL,
  signed BLOB NOT NULL,
  sig    BLOB NOT NULL,
  PRIMARY KEY (room, device, person)
) WITHOUT ROWID;
