"""Writes the three-way merge of a text whose versions have met.

Rules of this file:
1. The first merge changes only what differs. Two devices that know the same versions
   write the same bytes, so the text has them once.
2. Merges that know different versions would mix. So a device that sees another merge
   writes the whole text anew, or keeps one that somebody has written so. Of several,
   all devices keep the same one and only delete the others: this comes to an end.
"""

from crdt.envelopes.payload import BodyChange
from crdt.graph.handovers import REJOINED
from crdt.graph.origin import is_mixture
from crdt.graph.records import Node
from crdt.graph.schema import written_metadata
from crdt.ids import MAX_BODY_BYTES
from crdt.merging.conflict_records import records_in
from crdt.merging.front_merge import merge_fronts, split_front
from crdt.merging.results import MergedText
from crdt.merging.stored_fronts import front_of
from crdt.merging.version_history import Meeting, outcome_of
from crdt.read_model.past.node_past import UNDO_REQUEST
from crdt.replica.commands.conflict_recording import record_conflicts, write_front
from crdt.replica.merging_properties import merge_properties
from crdt.replica.staging.write_batch import WriteBatch
from crdt.store.devices import OWN_DEVICE
from crdt.store.property_changes import take_replaced
from crdt.yjs.merges import merge_update
from crdt.yjs.versions import Version, VersionKind


def merge_versions(batch: WriteBatch, number: int, *, may_write: bool) -> None:
    """Stage what a node should be, if Yjs has made something else of it."""
    versions, node = batch.versions.take(number), batch.node(number)
    replaced = take_replaced(batch.connection, number)
    if not may_write or node is None or node.deleted_ms is not None:
        return
    if is_mixture(node):
        return  # they are two notes, and each device takes its own file anew
    batch.past.begin(UNDO_REQUEST)  # a person did not do it, and shall not undo it
    if versions:
        _merge_text(batch, number, node, versions)
    if replaced:
        merge_properties(batch, number, batch.node(number) or node, replaced)


def _merge_text(
    batch: WriteBatch, number: int, node: Node, versions: list[Version]
) -> None:
    entries = batch.node_entries(node.key)
    outcome = outcome_of(
        versions,
        has_copies=REJOINED in entries,
        conflicts=[*records_in(node.metadata | written_metadata(entries)).values()],
    )
    if outcome is None:
        return
    merged = outcome.merged
    if len(merged.text.encode()) > MAX_BODY_BYTES:
        merged = MergedText(batch.text(number), merged.other)
    elif outcome.is_correction:
        batch.write_text(number, node.key, lambda _: outcome.merged.text)
    else:
        _write_merge(batch, number, node, outcome)
    record_conflicts(batch, number, merged, salt=outcome.base_size)
    if merged.removed_front and (valid := front_of(node)):
        # One side has corrected the front matter, which thus left the text.
        edited, body = split_front(merged.text)
        front = merge_fronts(merged.removed_front, edited, valid)
        write_front(batch, number, front, body)


def _write_merge(batch: WriteBatch, number: int, node: Node, outcome: Meeting) -> None:
    document = batch.bodies.load(number)
    before, text = document.text(), outcome.merged.text
    if before == text:
        return
    update = merge_update(document, text, node.key, outcome.rivals)
    document.add_own(update)
    document.editors.claim(document.writers, OWN_DEVICE)
    batch.past.note_text(number, before, is_typed=False)
    batch.versions.add_own(number, VersionKind.MERGE, update)
    edit = BodyChange(node.key, update)
    batch.changes.append(edit)
    batch.set_body(number, text, batch.bodies.save(number, document), (edit,))
