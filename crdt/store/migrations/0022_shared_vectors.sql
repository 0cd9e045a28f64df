-- Equal texts share a vector, see crdt.read_model.meaning.known_vectors.
-- Four bytes of the hash keep the indexes small.
CREATE INDEX vector_by_text ON vector (substr(text_hash, 1, 4));
CREATE INDEX passage_by_text ON passage (substr(text_hash, 1, 4));

-- Nodes that can be found by meaning, but may lack their full vector or passages.
-- updated_ms, key: of the node. They give the queue the same order on all devices.
DROP TABLE passage_queue;
CREATE TABLE passage_queue (
    node INTEGER PRIMARY KEY,
    updated_ms INTEGER NOT NULL,
    key TEXT NOT NULL
);
CREATE INDEX passage_queue_by_time ON passage_queue (updated_ms, key);

-- Passages are now embedded without their markup. Those with none keep their vectors.
INSERT INTO passage_queue (node, updated_ms, key)
SELECT id, updated_ms, key FROM node WHERE state = 1 AND has_body = 1;
