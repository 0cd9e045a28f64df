-- Finds the node of one file. See crdt.read_model.origins.
DROP INDEX node_by_source;
CREATE INDEX node_by_source ON node (
    json_extract(metadata, '$.".fractality/origin".source'),
    json_extract(metadata, '$.".fractality/origin".item')
) WHERE instr(metadata, '".fractality/origin"') > 0;

-- Versions of canvases that a folder has had. See crdt.store.sources.merge_bases.
CREATE TABLE merge_base (
    id INTEGER PRIMARY KEY,
    node TEXT NOT NULL,
    folder INTEGER NOT NULL,
    state BLOB NOT NULL,
    since_ms INTEGER NOT NULL,
    UNIQUE (node, folder, state)
);

-- Empty subfolders that a notes folder and the graph both had when they agreed last.
CREATE TABLE agreed_folder (
    folder INTEGER NOT NULL,
    path TEXT NOT NULL,
    PRIMARY KEY (folder, path)
) WITHOUT ROWID;
