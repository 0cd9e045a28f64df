"""Finds the notes that a person has twice, or that have outlived their erasure.

Rule: two visible nodes of one lineage are duplicates, whatever has caused them. Each of
the person's computers finds the same ones, because it reads only what is synced.
"""

from collections.abc import Iterable, Iterator, Mapping
from functools import partial
from typing import Final

import msgspec

from crdt.graph.ancestry import ANCESTRY
from crdt.graph.commands import PutUnlisted
from crdt.graph.lineages import Lineage
from crdt.graph.moves import PERSONAL, NoteRef
from crdt.graph.origin import as_separate, has_left, origin_of, was_erased_unaware
from crdt.graph.records import Node
from crdt.read_model.graph_view import any_node, visible_node
from crdt.read_model.past.node_past import MONTH_MS
from crdt.replica.replica import Replica
from daemon.notes.folders.graph.departures import present_node
from daemon.spaces.late_changes import LateChanges
from daemon.spaces.open_space import RunningSpace
from daemon.spaces.person import PersonSpaces
from daemon.system.attention import Attention
from fractality_client.messages import Message

_EDITED_FIX: Final = Message(
    "attention.edited_while_moved.fix",
    "Copy what belongs into the moved note. Then delete this one.",
)
_MOVED_TWICE_FIX: Final = Message(
    "attention.moved_twice.fix", "Compare the two notes, and delete one."
)
_ERASED: Final = Message(
    "attention.erased_while_moved",
    "it was erased in another space, but not here",
)
_ERASED_FIX: Final = Message(
    "attention.erased_while_moved.fix", "If it should be gone, erase it here too."
)


class PlacedNote(msgspec.Struct, frozen=True):
    """A visible node, with the name of its space and its path in the vault."""

    space: str
    node: Node
    path: str


class Duplicate(msgspec.Struct, frozen=True):
    """Two visible nodes of one note."""

    note: PlacedNote
    latest: PlacedNote
    """The node to which the note was moved last."""


class Duplicates:
    """The duplicates in a person's open spaces.

    A method raises `StoreError` or `RuntimeError` if a space closes meanwhile.
    """

    def __init__(self, person: PersonSpaces, changes: LateChanges) -> None:
        self._person, self._changes = person, changes
        self._state: object = None
        self._split: list[Lineage] = []
        """The lineages with several nodes that the note is not known to have left."""
        self._erased: list[tuple[NoteRef, Lineage]] = []
        """The erased nodes that have a lineage."""

    async def find(self) -> list[Duplicate]:
        """Return the duplicates. After a month, the two count as separate notes, unless
        one of them was moved away and still has to pass on an edit.
        """
        spaces, found = await self._update(), list[Duplicate]()
        marks, since_ms = self._changes.lineages.marks, self._since_ms()
        for lineage in self._split:
            is_recent = lineage.time_ms > since_ms
            if is_recent or any(e in marks[e.space].revived for e in lineage.notes):
                notes = sorted(lineage.notes, key=lambda e: (-lineage.notes[e], e))
                placed = await self._placed(notes, spaces)
                placed.sort(key=lambda each: has_left(each.node))
                others = (e for e in placed[1:] if is_recent or has_left(e.node))
                found += (Duplicate(each, placed[0]) for each in others)
        return found

    async def attention(self, space: str) -> list[Attention]:
        """Return the notices about the notes of a space."""
        found = [_notice(e) for e in await self.find() if e.note.space == space]
        paths = {e.path for e in await self._outliving() if e.space == space}
        return found + [
            Attention("notice", "conflict", path, _ERASED, _ERASED_FIX)
            for path in sorted(paths)
        ]

    async def separate(self, pair: Duplicate) -> bool:
        """Make two duplicates notes of their own; return False if this device may write
        neither. Of equal choices, it changes the node that members do not see.
        """
        spaces, notes = self._changes.spaces, [pair.note, pair.latest]
        notes.sort(key=lambda each: (not has_left(each.node), each.space != PERSONAL))
        for each in notes:
            if (space := spaces.get(each.space)) and space.owner.replica.may_write:
                await space.owner.run(partial(_separate, each.node, space.wall_ms()))
                return True
        return False

    async def _outliving(self) -> list[PlacedNote]:
        """Return the visible nodes of notes that were erased at another place."""
        spaces, graph = await self._update(), self._changes.records.graph
        unshared = {(each.space, each.source) for each in self._person.unshared}
        found, since_ms = list[PlacedNote](), self._since_ms()

        async def node_of(note: NoteRef) -> Node | None:
            space, read = spaces.get(note.space), partial(any_node, key=note.key)
            return await space.owner.run(read) if space else None

        for note, lineage in self._erased:
            node = await node_of(note) if lineage.time_ms > since_ms else None
            if node is None or not was_erased_unaware(node):
                continue
            # An emptied trash leaves no origin. It may have held a settled duplicate.
            origin = origin_of(node)
            is_in_vault = origin and (note.space, origin.source) not in unshared
            for each in lineage.notes if is_in_vault or graph.moves_of(note) else ():
                # A node that the note has left may have been restored since.
                left = await node_of(each) if graph.moves_of(each) else None
                if (each.space, each.key) != (note.space, note.key):
                    now = NoteRef.of(each.space, left) if left else each
                    found += await self._placed([now], spaces)
        return found

    async def _update(self) -> Mapping[str, RunningSpace]:
        changes, spaces = self._changes, self._changes.spaces
        await changes.records.read()
        await changes.lineages.update(spaces, graph := changes.records.graph)
        marks, requests = changes.lineages.marks, {e.id for e in self._person.unshared}
        if (state := (changes.lineages.state, requests)) != self._state:
            unshared = (each for each, _ in marks[PERSONAL].unshared.values())
            left = {each.source for each in graph.moves}
            left.update(each.note for each in unshared if each.unshared in requests)
            self._split = [*self._with_several_ends(left)]
            self._erased = [
                (note, each)
                for each in changes.lineages.all
                for note in each.notes
                if (of := marks.get(note.space)) and note.key in of.erased
            ]
            self._state = state
        return spaces

    def _with_several_ends(self, left: Iterable[NoteRef]) -> Iterator[Lineage]:
        """Yield the lineages that may have duplicates, without the nodes that a note
        has `left` for good. So no node is read for a plain move.
        """
        lineages = self._changes.lineages
        gone = {(e.space, e.key, tag) for e in left for tag in e.incarnations}
        revived = {
            (e.space, e.key) for of in lineages.marks.values() for e in of.revived
        }
        for each in lineages.all:
            ends = {
                note: time_ms
                for note, time_ms in each.notes.items()
                if note.space in lineages.marks
                if (note.space, note.key) in revived
                or gone.isdisjoint((note.space, note.key, e) for e in note.incarnations)
            }
            if len({(note.space, note.key) for note in ends}) > 1:
                yield Lineage(ends)

    async def _placed(
        self, notes: Iterable[NoteRef], spaces: Mapping[str, RunningSpace]
    ) -> list[PlacedNote]:
        """Return the visible nodes of `notes` that are in no unshared folder."""
        unshared = {(each.space, each.source) for each in self._person.unshared}
        tops = {(e.space, e.source): f"{e.path}/" for e in self._person.folders}
        found: dict[tuple[str, str], PlacedNote] = {}
        for each in notes:
            space, read = spaces.get(each.space), partial(present_node, note=each)
            node = await space.owner.run(read) if space else None
            origin = origin_of(node) if node else None
            if node and not (origin and (each.space, origin.source) in unshared):
                top = tops.get((each.space, origin.source), "") if origin else ""
                path = top + origin.item if origin else node.label
                found[each.space, node.key] = PlacedNote(each.space, node, path)
        return [*found.values()]

    def _since_ms(self) -> int:
        return self._person.personal.wall_ms() - MONTH_MS


def edited_while_moved(path: str, successor: str) -> Attention:
    cause = Message(
        "attention.edited_while_moved",
        "it was changed while it was moved to another space, so both spaces have it."
        " There it is {path}",
        path=successor,
    )
    return Attention("notice", "conflict", path, cause, _EDITED_FIX)


def _notice(pair: Duplicate) -> Attention:
    if has_left(pair.note.node):
        return edited_while_moved(pair.note.path, pair.latest.path)
    cause = Message(
        "attention.moved_twice",
        "it was moved, and now you have it twice. The other is {path}",
        path=pair.latest.path,
    )
    return Attention("notice", "conflict", pair.note.path, cause, _MOVED_TWICE_FIX)


def _separate(shown: Node, now_ms: int, replica: Replica) -> None:
    if node := visible_node(replica, shown.key):
        metadata = {**as_separate(node.metadata), ANCESTRY: ""}
        replica.apply([PutUnlisted(key=node.key, metadata=metadata)], now_ms)
