-- Version 17. The newest profile picture of each person in each room.

CREATE TABLE portraits (
  room    INTEGER NOT NULL, -- 0: it was chosen on this node
  device  BLOB NOT NULL,    -- that first brought one of the person
  person  BLOB NOT NULL,
  version INTEGER NOT NULL,
  picture BLOB,             -- NULL: the person has removed it
  UNIQUE (person, room)
);
CREATE INDEX portraits_device ON portraits (room, device);
