-- The full-text index also gets how words are spelled, see
-- crdt.read_model.text_search.spellings.

-- Nodes up to this number are found, but may lack their spellings; no row if none does.
INSERT INTO setting (name, value) SELECT 'texts without spellings', max(id) FROM node
    HAVING max(id) IS NOT NULL;
