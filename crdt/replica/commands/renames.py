"""Stages commands by which a node becomes another one: rename and merge."""

from operator import itemgetter

from crdt.errors import (
    ConflictError,
    InvalidError,
)
from crdt.graph.commands import (
    ImportNode,
    MergeNode,
    Pulse,
    RenameNode,
)
from crdt.graph.handovers import KeyUse, handover_entry, rejoined_entry
from crdt.graph.origin import (
    as_become,
    as_used,
    program_metadata,
    shown_metadata,
)
from crdt.ids import NodeKey
from crdt.merging.results import with_authors
from crdt.replica.commands.conflict_recording import (
    keep_conflicts,
    last_editor,
    record_conflicts,
)
from crdt.replica.commands.edges import put_edge
from crdt.replica.commands.handover import (
    given_edges,
    joined,
    missing_energy,
    new_handover,
    note_handed_over,
)
from crdt.replica.commands.nodes import (
    import_node,
    pulse,
    replace_node,
    to_trash,
    visible_node,
)
from crdt.replica.commands.other_versions import write_other_values
from crdt.replica.commands.outcome import Outcome
from crdt.replica.staging.real_deletions import real_deletions
from crdt.replica.staging.write_batch import WriteBatch
from crdt.store.circles.circle_notes import move_published
from fractality_client.messages import Message


def rename_node(batch: WriteBatch, command: RenameNode) -> Outcome:
    """Stage a node under a new key, with all content of the old one."""
    number, node = visible_node(batch, command.key)
    if batch.is_visible(batch.index.keys.number(command.to)):
        message = Message(
            "node.key_taken",
            "There is a note '{key}' already. Nothing was changed. Choose another key,"
            " or merge the two notes.",
            key=command.to,
        )
        raise ConflictError(message)
    moved = ImportNode(
        key=command.to,
        label=node.label,
        type=node.type,
        metadata=shown_metadata(node.metadata),
        network=node.network,
        created_ms=node.created_ms,
        updated_ms=max(node.updated_ms, batch.now_ms),
    )
    to = batch.handovers.next_use(NodeKey(command.to))
    outcome = import_node(batch, moved, as_used(program_metadata(node.metadata)))
    _hand_over(batch, number, to, batch.text(number))
    return outcome


def merge_node(batch: WriteBatch, command: MergeNode) -> Outcome:
    """Stage the merge of one node into another."""
    number, node = visible_node(batch, command.key)
    into, kept = visible_node(batch, command.into)
    if number == into:
        raise InvalidError(
            "into", Message("node.merge_with_itself", "must be another note")
        )
    both = joined(batch, number, into)
    sides = sorted(
        ((batch.text(number), node), (batch.text(into), kept)), key=itemgetter(0)
    )
    own = as_used(program_metadata(node.metadata)) | program_metadata(kept.metadata)
    replace_node(
        batch,
        into,
        kept,
        label=both.fields.label,
        type=both.fields.type,
        network=both.fields.network,
        metadata=both.fields.metadata | own,
    )
    _hand_over(
        batch,
        number,
        batch.handovers.use(kept.key),
        both.body.text,
        is_again=both.is_again,
    )
    if both.is_again:
        batch.write_entries(kept.key, rejoined_entry(kept))
    else:
        # A node that its successor does not resemble is listed in the trash.
        real_deletions(batch, batch.deletions[-1:])
    editors = (last_editor(batch, each.key) for _, each in sides)
    record_conflicts(batch, into, with_authors(both.body, *editors))
    for text, each in sides:
        keep_conflicts(batch, into, each, text)
    write_other_values(batch, into, both.disputed)
    return Outcome(kept.key)


def _hand_over(
    batch: WriteBatch, giver: int, to: KeyUse, text: str, *, is_again: bool = False
) -> None:
    """Copy a node's content to its successor, and move the node to the trash.

    `text` is the successor's resulting text.
    """
    giver_key, taker_key = batch.index.keys.key(giver), to.key
    taker = batch.index.keys.number(taker_key)
    handover = new_handover(batch, giver, to) if batch.has_others else None
    move_published(batch.connection, giver_key, taker_key)
    note_handed_over(batch, giver, taker)
    batch.write_text(taker, taker_key, lambda _: text)
    for edge in list(given_edges(batch, giver, taker, is_again=is_again)):
        put_edge(batch, edge, batch.now_ms)
    energy = missing_energy(batch, giver, taker)
    if energy:
        pulse(batch, Pulse(taker_key, energy))
    _, before = visible_node(batch, giver_key)
    to_trash(batch, giver, before, as_become(before.metadata, taker_key))
    if handover is not None and (after := batch.node(giver)) is not None:
        batch.write_entries(giver_key, handover_entry(after, handover))
