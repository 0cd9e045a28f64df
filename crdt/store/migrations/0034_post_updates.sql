-- What this device knows of a post's earlier versions. See crdt.store.circles.arrivals.

ALTER TABLE circle_item ADD COLUMN is_updated INTEGER;
ALTER TABLE circle_item ADD COLUMN excerpt_hash BLOB;
ALTER TABLE circle_item ADD COLUMN whole_hash BLOB;
ALTER TABLE circle_item ADD COLUMN former_ids BLOB;

-- Whether the holder of a ticket joins as an admin.
ALTER TABLE circle_invitation ADD COLUMN is_admin INTEGER NOT NULL DEFAULT 0;
