-- Version 26. Disappearing messages are kept until they are delivered. storage.Expiry describes the new columns.

ALTER TABLE expiring ADD COLUMN seconds        INTEGER NOT NULL DEFAULT 0;
ALTER TABLE expiring ADD COLUMN stage          INTEGER NOT NULL DEFAULT 0;
ALTER TABLE expiring ADD COLUMN review         INTEGER NOT NULL DEFAULT 0;
ALTER TABLE expiring ADD COLUMN revision       INTEGER NOT NULL DEFAULT 0;
ALTER TABLE expiring ADD COLUMN predates       INTEGER NOT NULL DEFAULT 0;
ALTER TABLE expiring ADD COLUMN reported       INTEGER NOT NULL DEFAULT 0;
ALTER TABLE expiring ADD COLUMN delivered      INTEGER NOT NULL DEFAULT 0;
ALTER TABLE expiring ADD COLUMN drop_uptime_ms INTEGER NOT NULL DEFAULT 0;
ALTER TABLE expiring ADD COLUMN drop_date_ms   INTEGER NOT NULL DEFAULT 0;
ALTER TABLE expiring ADD COLUMN file_id        BLOB; -- the encrypted file that is kept for delivery, without its key
ALTER TABLE expiring ADD COLUMN file_size      INTEGER NOT NULL DEFAULT 0;
UPDATE expiring SET seconds = (due_ms - since_ms) / 1000, drop_uptime_ms = 30 * 86400000;

DROP INDEX expiring_due;
CREATE INDEX expiring_due         ON expiring (room, stage, due_ms);
CREATE INDEX expiring_uptime      ON expiring (room, stage, drop_uptime_ms);
CREATE INDEX expiring_date        ON expiring (room, stage, drop_date_ms);
CREATE INDEX expiring_review      ON expiring (room, review);
CREATE INDEX expiring_unreported  ON expiring (room, origin, seq) WHERE reported = 0;
CREATE INDEX expiring_undelivered ON expiring (room, origin, seq) WHERE delivered = 0;
CREATE INDEX expiring_files       ON expiring (room) WHERE file_id IS NOT NULL;

ALTER TABLE dismissed ADD COLUMN cause INTEGER NOT NULL DEFAULT 0; -- 0: the user; 1: withheld; 2: disappeared

-- The place of the last final line that the user has seen. Read receipts go no further.
ALTER TABLE rooms ADD COLUMN seen_final BLOB NOT NULL DEFAULT x'00';
UPDATE rooms SET seen_final = read_final;

-- From now on a timer is stored with its message. expiry_scans lists the rooms whose older messages may lack one.
INSERT OR IGNORE INTO expiry_scans (room, up_to) SELECT num, 0 FROM rooms;

-- How far each device is known to have the chains that contain disappearing messages.
CREATE TABLE holdings (
  room   INTEGER NOT NULL,
  origin INTEGER NOT NULL,
  device BLOB NOT NULL,
  seq    INTEGER NOT NULL,
  PRIMARY KEY (room, origin, device)
) WITHOUT ROWID;

-- The local person's disappearing messages that were erased before a device had confirmed them.
CREATE TABLE undelivered (
  room     INTEGER NOT NULL,
  origin   INTEGER NOT NULL,
  seq      INTEGER NOT NULL,
  device   BLOB NOT NULL,
  noted_ms INTEGER NOT NULL,
  PRIMARY KEY (room, origin, seq, device)
) WITHOUT ROWID;

-- The erased disappearing messages and edits whose releases are sent to mailboxes, in the order of their erasure.
CREATE TABLE release_queue (
  num    INTEGER PRIMARY KEY,
  room   INTEGER NOT NULL,
  origin INTEGER NOT NULL,
  seq    INTEGER NOT NULL
);
CREATE INDEX release_queue_room ON release_queue (room);
