"""Stages the conflicts that a note brings from another space."""

import msgspec

from crdt.graph.commands import AdoptConflicts
from crdt.graph.conflict_copies import ADOPTED_COPY, DISPUTED
from crdt.graph.records import OTHER_VERSION, Metadata
from crdt.graph.schema import written_metadata
from crdt.merging.conflict_records import ConflictRecord, by_name, records_in
from crdt.replica.commands.conflict_recording import set_metadata
from crdt.replica.commands.nodes import replace_node, visible_node
from crdt.replica.commands.outcome import Outcome
from crdt.replica.staging.write_batch import WriteBatch


def adopt_conflicts(batch: WriteBatch, command: AdoptConflicts) -> Outcome:
    """Stage the conflict records, or the status as a conflict copy, that a note brings
    from another space. This is idempotent.
    """
    number, node = visible_node(batch, command.key)
    known = node.metadata | written_metadata(batch.node_entries(node.key))
    # A folder that is shared again brings back conflicts that the space still has.
    listed = {*map(_dispute, records_in(node.metadata).values())}
    records = (msgspec.convert(each, ConflictRecord) for each in command.records)
    new: Metadata = {
        name: record.as_json()
        for name, record in by_name(records, command.moved_ms).items()
        if name not in known and _dispute(record) not in listed
    }
    # The mark stays when the copy is kept, so it does not become a copy again.
    if command.disputed is not None and known.get(ADOPTED_COPY) != command.moved_ms:
        new |= {DISPUTED: [*command.disputed], ADOPTED_COPY: command.moved_ms}
        metadata = node.metadata | new
        return replace_node(batch, number, node, type=OTHER_VERSION, metadata=metadata)
    set_metadata(batch, number, node.metadata | new)
    return Outcome(node.key, is_changed=bool(new))


def _dispute(record: ConflictRecord) -> object:
    """Return a value that is equal for records of one conflict, whoever wrote them."""
    return record.part, record.hash, frozenset(record.sides)
