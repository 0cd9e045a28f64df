"""Copies open conflicts along with notes that move to another space.

Rules of this file:

1. Only the sides and their times are copied. Device ids mean nothing in another space,
   and members must not learn of personal devices.
2. Sides are copied only by the device that moved the note, and only where its successor
   has the disputed lines.
3. Members receive no line that the file does not show. A conflict with such a line
   stays behind.
4. Copying is idempotent. A conflict that was resolved in the new space does not return.
"""

from collections.abc import Iterator, Mapping, Sequence
from functools import partial
from itertools import chain

import msgspec
from msgspec.structs import replace

from crdt.graph.commands import AdoptConflicts
from crdt.graph.moves import Move
from crdt.graph.records import OTHER_VERSION, Node
from crdt.ids import NodeKey
from crdt.merging.conflict_records import (
    ConflictRecord,
    ConflictText,
    open_conflicts,
    records_in,
)
from crdt.merging.results import SideAuthor, TextConflict, with_line_end
from crdt.merging.stored_fronts import front_of
from crdt.read_model.conflicts import disputed_names
from crdt.read_model.graph_view import any_node, body_text, visible_node
from crdt.read_model.past.node_past import UNDO_REQUEST
from crdt.replica.replica import Replica
from crdt.yjs.text_difference import lines_of
from daemon.spaces.open_space import RunningSpace


class NodeWithText(msgspec.Struct, frozen=True):
    """A node with its body."""

    node: Node
    text: str


async def carry_conflicts(
    moves: Sequence[Move], spaces: Mapping[str, RunningSpace]
) -> None:
    """Copy the open conflicts of notes that left one space to their successors."""

    def read(replica: Replica) -> list[tuple[Move, NodeWithText]]:
        nodes = ((each, any_node(replica, each.source.key)) for each in moves)
        return [
            (each, NodeWithText(node, body_text(replica, node.key)))
            for each, node in nodes
            if node and _has_conflicts(node) and each.target.space in spaces
        ]

    def adopt(move: Move, old: NodeWithText, now_ms: int, replica: Replica) -> None:
        key, text = move.target.key, body_text(replica, move.target.key)
        # Members have seen the hidden sides of a note that stays among them.
        is_shared = replica.is_shared and move.source.space != move.target.space
        command = adoption(old, key, text, is_shared=is_shared)
        if replica.may_write:
            replica.apply(
                [replace(command, moved_ms=move.time_ms)], now_ms, UNDO_REQUEST
            )

    for move, old in (
        await spaces[moves[0].source.space].owner.run(read) if moves else ()
    ):
        target = spaces[move.target.space]
        await target.owner.run(partial(adopt, move, old, target.wall_ms()))


async def carry_unshared(
    space: RunningSpace, personal: RunningSpace, heirs: Mapping[NodeKey, NodeKey]
) -> None:
    """Copy the open conflicts of an unshared folder to its personal notes.

    `heirs` maps each key in the space to the key of the personal note.
    """

    def adoptions(replica: Replica) -> list[AdoptConflicts]:
        notes = (
            NodeWithText(node, body_text(replica, node.key))
            for node in filter(None, map(partial(visible_node, replica), heirs))
            if _has_conflicts(node)
        )
        return [adoption(e, heirs[e.node.key], e.text, is_shared=False) for e in notes]

    if commands := await space.owner.run(adoptions):
        now_ms = personal.wall_ms()
        await personal.owner.run(lambda e: e.apply(commands, now_ms, UNDO_REQUEST))


def adoption(
    old: NodeWithText, key: NodeKey, text: str, *, is_shared: bool
) -> AdoptConflicts:
    """Return the command that copies the conflicts of `old` to the node `key`.

    Its `text` may differ from the old one in links. `is_shared` is true if the node is
    in a shared space.
    """
    is_copy = old.node.type == OTHER_VERSION
    return AdoptConflicts(
        key=key,
        moved_ms=old.node.deleted_ms or 0,
        records=[each.as_json() for each in _records(old, text, is_shared=is_shared)],
        disputed=disputed_names(old.node) if is_copy else None,
    )


def has_hidden_sides(note: NodeWithText) -> bool:
    """Whether an open conflict of a note has a line that its file does not show."""
    records, front = records_in(note.node.metadata), front_of(note.node)
    found = open_conflicts(records, text=note.text, front=front)
    return not all(_is_shown(each, front + note.text) for each in found.values())


def _has_conflicts(node: Node) -> bool:
    return node.type == OTHER_VERSION or bool(records_in(node.metadata))


def _is_shown(conflict: TextConflict, text: str) -> bool:
    sides = {line.strip() for side in conflict.sides for line in side.splitlines()}
    return sides <= {"", *map(str.strip, text.splitlines())}


def _records(
    old: NodeWithText, text: str, *, is_shared: bool
) -> Iterator[ConflictRecord]:
    """Yield the open conflicts of a note, recorded anew for another text."""
    records, front = records_in(old.node.metadata), front_of(old.node)
    before, after = (lines_of(with_line_end(each)) for each in (old.text, text))
    pairs = zip(before, after, strict=True) if len(before) == len(after) else ()
    # A move may rewrite embeds. Any other change of a disputed line settles it.
    relinked = {
        one: two
        for one, two in pairs
        if "![" in one and one.partition("![")[:2] == two.partition("![")[:2]
    }
    parts = {"text": ConflictText(text), "front": ConflictText(front)}
    for name, found in open_conflicts(records, text=old.text, front=front).items():
        if is_shared and not _is_shown(found, front + old.text):
            continue
        kind, part = records[name].kind, records[name].part
        conflict = _crossing(found, relinked if part == "text" else {})
        for each in (conflict, _with_lines_between(conflict, after)):
            if (record := parts[part].record(each, kind, part)) is not None:
                yield record
                break


def _with_lines_between(conflict: TextConflict, lines: Sequence[str]) -> TextConflict:
    """Widen a conflict whose lines a merge has parted by some of the other `lines`."""
    own, sides = lines_of(conflict.passage), [*map(lines_of, conflict.sides)]
    if not own or any(lines.count(e) != 1 or e not in own for e in chain(own, *sides)):
        return conflict
    places = [*map(lines.index, own)]
    span = lines[min(places) : max(places) + 1]
    one, two = ("".join(e for e in span if e in side or e not in own) for side in sides)
    return conflict._replace(passage="".join(span), sides=(one, two))


def _crossing(conflict: TextConflict, relinked: Mapping[str, str]) -> TextConflict:
    """Strip a conflict's device ids, and replace its lines according to `relinked`."""
    passage, one, two = (
        "".join(relinked.get(line, line) for line in lines_of(each))
        for each in (conflict.passage, *conflict.sides)
    )
    first, second = (SideAuthor(time_ms=each.time_ms) for each in conflict.authors)
    return TextConflict(conflict.start, passage, (one, two), (first, second))
