"""Copies open conflicts along with notes that move to another space.

Rules of this file:

1. Only the sides and their times are copied. Device ids mean nothing in another space,
   and members must not learn of personal devices.
2. Sides are copied only to a note with the same text, and only by the device that moved
   it. So nothing is copied for a note that was deleted, or that another member moved.
3. Members receive no line that the file does not show. A conflict with such a line
   stays behind.
4. Copying is idempotent. A conflict that was resolved in the new space does not return.
"""

from collections.abc import Iterator, Mapping, Sequence
from functools import partial
from posixpath import basename
from typing import Final

import msgspec

from crdt.graph.commands import AdoptConflicts
from crdt.graph.origin import item_in, moved_to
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
from crdt.read_model.conflicts import disputed_names, moved_with_conflicts
from crdt.read_model.graph_view import body_text, visible_node
from crdt.read_model.origins import read_paths
from crdt.read_model.past.node_past import UNDO_REQUEST
from crdt.replica.replica import Replica
from crdt.yjs.text_difference import lines_of
from daemon.spaces.open_space import RunningSpace

_ARRIVAL_MS: Final = 24 * 3_600_000
"""How long a moved note is awaited in its new space, whose folder may be paused."""


class NodeWithText(msgspec.Struct, frozen=True):
    """A node with its body."""

    node: Node
    text: str


class MovedConflicts:
    """Copies open conflicts to the notes that this device moved to another space."""

    def __init__(self) -> None:
        self._carried: set[tuple[str, NodeKey, int | None]] = set()
        """The notes already handled, as (space, key, time of the move)."""
        self._tried: dict[tuple[str, str], object] = {}
        """The inputs of the last failed search, by source and target space."""

    async def carry(self, source: RunningSpace, spaces: Sequence[RunningSpace]) -> None:
        """Copy the conflicts of each note that left `source` to the first of `spaces`
        that has the note.
        """
        since_ms = source.wall_ms() - _ARRIVAL_MS
        read = partial(self._waiting, space=source.space, since_ms=since_ms)
        waiting = await source.owner.run(read)
        for target in spaces:
            # A shared space does not record where its notes went.
            notes = [e for e in waiting if moved_to(e.node) in ("", target.space)]
            replica, way = target.owner.replica, (source.space, target.space)
            if not notes or target is source or replica.is_read_only:
                continue
            # Looking reads all paths, so it is repeated only when files have come.
            counts = [each.notes for each in target.notes_folders.reports()]
            state = [each.node for each in notes], counts, len(replica.index.keys)
            if self._tried.get(way) == state:
                continue
            adopt = partial(_adopt, notes=notes, now_ms=target.wall_ms())
            done = await target.owner.run(adopt)
            self._tried[way] = state
            self._carried |= {(source.space, e.key, e.deleted_ms) for e in done}
            waiting = [each for each in waiting if each.node not in done]

    def _waiting(
        self, replica: Replica, space: str, since_ms: int
    ) -> list[NodeWithText]:
        return [
            NodeWithText(node, body_text(replica, node.key))
            for node in replica.read_store(moved_with_conflicts)
            if node.type != "file"  # the name of an attachment says that it is a copy
            and (node.deleted_ms or 0) > since_ms
            and (space, node.key, node.deleted_ms) not in self._carried
        ]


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
            if node.type == OTHER_VERSION or records_in(node.metadata)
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
        records=[
            msgspec.json.decode(msgspec.json.encode(each))
            for each in _records(old, text, is_shared=is_shared)
        ],
        disputed=disputed_names(old.node) if is_copy else None,
    )


def has_hidden_sides(note: NodeWithText) -> bool:
    """Whether an open conflict of a note has a line that its file does not show."""
    records, front = records_in(note.node.metadata), front_of(note.node)
    found = open_conflicts(records, text=note.text, front=front)
    return not all(_is_shown(each, front + note.text) for each in found.values())


def _is_shown(conflict: TextConflict, text: str) -> bool:
    sides = {line.strip() for side in conflict.sides for line in side.splitlines()}
    return sides <= {"", *map(str.strip, text.splitlines())}


def _records(
    old: NodeWithText, text: str, *, is_shared: bool
) -> Iterator[ConflictRecord]:
    """Yield the open conflicts of a note, recorded anew for another text."""
    records, front = records_in(old.node.metadata), front_of(old.node)
    before, after = (lines_of(with_line_end(each)) for each in (old.text, text))
    relinked = (
        dict(zip(before, after, strict=True)) if len(before) == len(after) else {}
    )
    parts = {"text": ConflictText(text), "front": ConflictText(front)}
    for name, found in open_conflicts(records, text=old.text, front=front).items():
        if is_shared and not _is_shown(found, front + old.text):
            continue
        kind, part = records[name].kind, records[name].part
        conflict = _crossing(found, relinked if part == "text" else {})
        if (record := parts[part].record(conflict, kind, part)) is not None:
            yield record


def _crossing(conflict: TextConflict, relinked: Mapping[str, str]) -> TextConflict:
    """Strip a conflict's device ids, and replace its lines according to `relinked`."""
    passage, one, two = (
        "".join(relinked.get(line, line) for line in lines_of(each))
        for each in (conflict.passage, *conflict.sides)
    )
    first, second = (SideAuthor(time_ms=each.time_ms) for each in conflict.authors)
    return TextConflict(conflict.start, passage, (one, two), (first, second))


def _adopt(replica: Replica, notes: Sequence[NodeWithText], now_ms: int) -> list[Node]:
    """Copy moved notes' conflicts to their new nodes; return the matched notes."""
    by_name: dict[str, list[NodeKey]] = {}
    for number, path in replica.read_store(read_paths):
        by_name.setdefault(basename(path), []).append(replica.index.keys.key(number))
    commands, done = list[AdoptConflicts](), list[Node]()
    for old in notes:
        for key in by_name.get(basename(item_in(old.node.metadata) or ""), ()):
            node, text = visible_node(replica, key), body_text(replica, key)
            if node is not None and _is_same(old, NodeWithText(node, text)):
                commands.append(adoption(old, key, text, is_shared=replica.is_shared))
                done.append(old.node)
    if commands:
        replica.apply(commands, now_ms, UNDO_REQUEST)
    return done


def _is_same(old: NodeWithText, new: NodeWithText) -> bool:
    """Whether two notes are equal, but for embeds, which a move may rewrite."""
    before, after = (lines_of(front_of(e.node) + e.text) for e in (old, new))
    return len(before) == len(after) and all(
        one == two
        or ("![" in one and one.partition("![")[:2] == two.partition("![")[:2])
        for one, two in zip(before, after, strict=True)
    )
