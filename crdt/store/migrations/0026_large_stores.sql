-- Thoughts whose labels have links. See crdt.read_model.words.names.
CREATE INDEX node_with_link ON node (id)
WHERE state = 1 AND instr(label, '[[');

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
    ('node', 'node_with_link', '100 1');
ANALYZE sqlite_schema;
