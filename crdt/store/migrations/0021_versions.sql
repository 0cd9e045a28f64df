-- Changes of texts of which some device may not know yet, see crdt.store.text_versions.
-- device, sequence: the envelope that has the change. knew: JSON, how many envelopes of each
-- device its author had; NULL if it knew all rows before. kind: crdt.yjs.versions.VersionKind.
CREATE TABLE text_version (
    id INTEGER PRIMARY KEY,
    node INTEGER NOT NULL,
    device INTEGER NOT NULL,
    sequence INTEGER NOT NULL,
    kind INTEGER NOT NULL,
    time_ms INTEGER NOT NULL,
    knew TEXT,
    content BLOB NOT NULL
);
CREATE INDEX text_version_by_node ON text_version (node, device, sequence, kind, time_ms);

-- Nodes whose versions have met, and are still to be merged.
CREATE TABLE unmerged_node (
    node INTEGER PRIMARY KEY
);

-- How this device changed the properties of notes, see crdt.store.property_changes.
-- sequence: of its envelope. Values are JSON; NULL if the property was absent.
CREATE TABLE property_change (
    id INTEGER PRIMARY KEY,
    node INTEGER NOT NULL,
    sequence INTEGER NOT NULL,
    name TEXT NOT NULL,
    before BLOB,
    after BLOB
);
CREATE INDEX property_change_by_node ON property_change (node, name);

-- Values of this device that another one replaced without knowing them.
CREATE TABLE replaced_property (
    node INTEGER NOT NULL,
    name TEXT NOT NULL,
    base BLOB,
    own BLOB,
    PRIMARY KEY (node, name)
) WITHOUT ROWID;
