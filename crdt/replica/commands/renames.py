"""Stages commands by which a node becomes another one: rename and merge."""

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
from crdt.graph.origin import (
    as_become,
    as_used,
    program_metadata,
    shown_metadata,
)
from crdt.replica.commands.edges import put_edge
from crdt.replica.commands.handover import (
    given_edges,
    joined,
    joined_text,
    missing_energy,
    note_handed_over,
)
from crdt.replica.commands.nodes import (
    import_node,
    pulse,
    replace_node,
    to_trash,
    visible_node,
)
from crdt.replica.commands.outcome import Outcome
from crdt.replica.staging.real_deletions import real_deletions
from crdt.replica.staging.write_batch import WriteBatch
from crdt.store.circles.circle_notes import move_published


def rename_node(batch: WriteBatch, command: RenameNode) -> Outcome:
    """Stage a node with the new key, which gets all that the old one has."""
    number, node = visible_node(batch, command.key)
    if batch.is_visible(batch.index.keys.number(command.to)):
        message = (
            f"There is a node '{command.to}' already. Nothing was changed. Choose"
            " another key, or merge the two nodes."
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
    outcome = import_node(batch, moved, as_used(program_metadata(node.metadata)))
    taker = batch.index.keys.number(command.to)
    _hand_over(batch, number, taker, joined_text(batch, number, taker))
    return outcome


def merge_node(batch: WriteBatch, command: MergeNode) -> Outcome:
    """Stage that a node gets all that another one has."""
    number, node = visible_node(batch, command.key)
    into, kept = visible_node(batch, command.into)
    if number == into:
        raise InvalidError("into", "must be another node")
    both = joined(batch, number, into)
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
    _hand_over(batch, number, into, both.text, is_again=both.is_again)
    if not both.is_again:
        real_deletions(batch, batch.deletions[-1:])  # the trash lists what it finds
    return Outcome(kept.key)


def _hand_over(
    batch: WriteBatch, giver: int, taker: int, text: str, *, is_again: bool = False
) -> None:
    """Stage all that a node holds for another one, and move the first to the trash.

    `text` is what the other one has then.
    """
    giver_key, taker_key = map(batch.index.keys.key, (giver, taker))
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
