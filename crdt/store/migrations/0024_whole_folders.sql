-- Finds the node of one file. See crdt.read_model.origins.
DROP INDEX node_by_source;
CREATE INDEX node_by_source ON node (
    json_extract(metadata, '$.".fractality/origin".source'),
    json_extract(metadata, '$.".fractality/origin".item')
) WHERE instr(metadata, '".fractality/origin"') > 0;
