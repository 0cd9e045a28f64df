-- Nodes with conflict records, and conflict copies. See crdt.read_model.conflicts.
CREATE INDEX node_with_conflict ON node (key)
WHERE instr(metadata, '".fractality/conflict/') > 0 OR instr(key, ' (other version ') > 0;
