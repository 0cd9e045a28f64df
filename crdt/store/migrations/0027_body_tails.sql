-- The latest updates of an often edited body, so that a save need not rewrite it.
-- updates: an array of MessagePack. See crdt.store.bodies.
CREATE TABLE body_tail (
    node INTEGER PRIMARY KEY,
    updates BLOB NOT NULL
);
