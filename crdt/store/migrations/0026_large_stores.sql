-- Dictionaries for the copies of a note's text. See crdt.store.base_texts.
CREATE TABLE base_text (
    id INTEGER PRIMARY KEY,
    node INTEGER NOT NULL,
    text BLOB NOT NULL
);
CREATE INDEX base_text_by_node ON base_text (node);

-- Nodes whose bodies have changed since they were indexed.
-- See crdt.read_model.words.text_index.
CREATE TABLE text_queue (node INTEGER PRIMARY KEY);

-- Segments of the full-text index are merged later, and so rewritten less often.
INSERT INTO node_text (node_text, rank) VALUES ('automerge', 8);
INSERT INTO node_text (node_text, rank) VALUES ('usermerge', 8);
INSERT INTO node_text (node_text, rank) VALUES ('crisismerge', 32);
INSERT INTO node_text (node_text, rank) VALUES ('deletemerge', 50);

-- These tables get row ids: without them, most rows needed an overflow page.
ALTER TABLE agreed_note RENAME TO former_note;
CREATE TABLE agreed_note (
    id INTEGER PRIMARY KEY,
    folder INTEGER NOT NULL,
    node TEXT NOT NULL,
    state BLOB NOT NULL,
    UNIQUE (folder, node)
);
INSERT INTO agreed_note (folder, node, state) SELECT folder, node, state FROM former_note;
DROP TABLE former_note;

-- note: the id in agreed_note. The order of the rows is that of their replacement.
ALTER TABLE agreed_content RENAME TO former_content;
CREATE TABLE agreed_content (
    id INTEGER PRIMARY KEY,
    note INTEGER NOT NULL,
    digest BLOB NOT NULL,
    content BLOB NOT NULL,
    UNIQUE (note, digest)
);
INSERT INTO agreed_content (id, note, digest, content)
SELECT former_content.rowid, agreed_note.id, digest, content
FROM former_content CROSS JOIN agreed_note USING (folder, node);
DROP TABLE former_content;

CREATE TRIGGER agreed_note_deleted AFTER DELETE ON agreed_note BEGIN
    DELETE FROM agreed_content WHERE note = old.id;
END;

ALTER TABLE given_item RENAME TO former_item;
CREATE TABLE given_item (
    source TEXT NOT NULL,
    item TEXT NOT NULL,
    node INTEGER NOT NULL,
    content BLOB NOT NULL,
    tag TEXT NOT NULL,
    fields BLOB NOT NULL,
    links BLOB NOT NULL,
    request BLOB,
    former BLOB,
    UNIQUE (source, item)
);
INSERT INTO given_item SELECT * FROM former_item;
DROP TABLE former_item;
CREATE INDEX given_item_by_request ON given_item (request) WHERE request IS NOT NULL;

-- Thoughts that links may mean by their labels, and labels that have links.
-- See crdt.read_model.words.names.
CREATE INDEX node_without_file ON node (id)
WHERE state = 1 AND type NOT IN ('placeholder', 'tag')
AND instr(coalesce(metadata, ''), '".fractality/origin"') = 0;
CREATE INDEX node_with_link ON node (id) WHERE state = 1 AND instr(label, '[[');

-- Fixed statistics for the query planner (https://sqlite.org/lang_analyze.html, "Fixed
-- Results Of ANALYZE"). Without any, it expects ten rows for `state = 1`, prefers that
-- to a partial index, and reads every node. Only the proportions matter.
ANALYZE sqlite_schema;
DELETE FROM sqlite_stat1;
INSERT INTO sqlite_stat1 (tbl, idx, stat) VALUES
    ('node', 'sqlite_autoindex_node_1', '1000000 1'),
    ('node', 'node_by_change', '1000000 200000 1 noskipscan'),
    ('node', 'node_by_creation', '1000000 200000 1 noskipscan'),
    ('node', 'node_by_type', '1000 100 1 noskipscan'),
    ('node', 'node_by_network', '1000 100 1 noskipscan'),
    ('node', 'node_by_source', '1000 100 1 noskipscan'),
    ('node', 'node_with_conflict', '10 1'),
    ('node', 'node_without_file', '1000000 1'),
    ('node', 'node_with_link', '100 1');
ANALYZE sqlite_schema;
