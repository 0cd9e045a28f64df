-- Other devices' changes in a shared space, see crdt.store.unseen_changes.
CREATE TABLE unseen_change (
    id INTEGER PRIMARY KEY,
    node INTEGER NOT NULL,
    device INTEGER NOT NULL,
    sequence INTEGER NOT NULL,
    step INTEGER NOT NULL,
    time_ms INTEGER NOT NULL,
    flags INTEGER NOT NULL
);
CREATE INDEX unseen_change_by_node ON unseen_change (node);
