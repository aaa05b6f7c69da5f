-- Version 24. Disappearing messages.

CREATE TABLE expiring (
  room     INTEGER NOT NULL,
  origin   INTEGER NOT NULL,
  seq      INTEGER NOT NULL,
  since_ms INTEGER NOT NULL, -- when the line's timer started, by this node's clock
  due_ms   INTEGER NOT NULL,
  PRIMARY KEY (room, origin, seq)
) WITHOUT ROWID;
CREATE INDEX expiring_due ON expiring (room, due_ms);

CREATE TABLE expiry_scans (
  room  INTEGER PRIMARY KEY,
  up_to INTEGER NOT NULL -- the final index up to which the timers have been started
);
