-- The local number of the device that made a change; sequence is that of its envelope.
ALTER TABLE property_change ADD COLUMN device INTEGER NOT NULL DEFAULT 0;
