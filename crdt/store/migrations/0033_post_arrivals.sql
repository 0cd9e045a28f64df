-- When each post of a circle arrived on this device, and whether the person has seen it.
-- See crdt.store.circles.arrivals. Posts that are here already count as seen.

ALTER TABLE circle_item ADD COLUMN arrived_ms INTEGER;
ALTER TABLE circle_item ADD COLUMN is_unseen INTEGER;
