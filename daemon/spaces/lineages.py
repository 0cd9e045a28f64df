"""Reads the lineages of a person's notes, and tells members of their moves."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence, Set
from functools import partial
from typing import Final

from crdt.graph.ancestry import Ancestry, ancestry_of, erased_ancestry
from crdt.graph.erasure import last_incarnations
from crdt.graph.lineages import (
    LINEAGE_RECORDS,
    Lineage,
    LineageRecord,
    lineage_key,
    lineage_tags,
    lineages,
)
from crdt.graph.moves import PERSONAL, Move, MoveGraph, NoteRef, recording
from crdt.graph.origin import has_left, was_erased_unaware
from crdt.ids import DeviceId, NodeKey
from crdt.read_model.moved_notes import count_records, read_records, with_lineage_marks
from crdt.read_model.origins import read_source_nodes, source_names
from crdt.read_model.past.node_past import MONTH_MS, UNDO_REQUEST
from crdt.replica.replica import Replica
from crdt.store.change_feed import LAST_SEQUENCE
from crdt.store.database import Connection
from daemon.spaces.open_space import RunningSpace

_MOST_TAGS: Final = 16
type _Tagged = tuple[NoteRef, Sequence[str], int]
"""A note, its tags, and the time at which it came to its node."""


class SpaceMarks:
    """The revived, erased and unshared nodes of one space, and its lineage records.

    Entries stay when their nodes change, so that the feed of changes is read only once.
    """

    def __init__(self, space: str) -> None:
        self._space = space
        self._events = self._records = -1
        self._sequence: int | None = None
        self.version = 0
        """It rises with each new entry."""
        self.revived: frozenset[NoteRef] = frozenset()
        """The notes that left for another space, and were visible afterwards."""
        self.erased: Mapping[NodeKey, NoteRef] = {}
        """By key, the notes that were erased by a device which knew of no move."""
        self.unshared: Mapping[NoteRef, tuple[Ancestry, int]] = {}
        """The notes that an unsharing has made, each with the time."""
        self.records: Sequence[LineageRecord] = ()

    async def update(self, space: RunningSpace) -> None:
        if (events := space.owner.replica.totals.events) != self._events:
            await space.owner.run(self._read)
            self._events = events

    def _read(self, replica: Replica) -> None:
        """Replace the attributes instead of changing them: the loop may read them."""
        nodes = replica.read_store(partial(with_lineage_marks, after=self._sequence))
        self._sequence = replica.read_store(lambda e: e.execute(LAST_SEQUENCE).get)
        notes = {NoteRef.of(self._space, each): each for each in nodes}
        visible = {e: node for e, node in notes.items() if node.deleted_ms is None}
        revived = {e for e, node in visible.items() if has_left(node)} - self.revived
        erased = {
            each.key: NoteRef(self._space, each.key, last_incarnations(each))
            for each in nodes
            if was_erased_unaware(each) and each.key not in self.erased
        }
        unshared = {
            note: (ancestry, node.updated_ms)
            for note, node in notes.items()
            if note not in self.unshared and not replica.is_shared
            if (ancestry := (ancestry_of if note in visible else erased_ancestry)(node))
            if ancestry.incarnations
        }
        count = replica.read_store(partial(count_records, field=LINEAGE_RECORDS))
        if revived or erased or unshared or count != self._records:
            self.revived, self.erased = (
                self.revived | revived,
                {**self.erased, **erased},
            )
            self.unshared, self._records = {**self.unshared, **unshared}, count
            read = partial(read_records, field=LINEAGE_RECORDS, kind=LineageRecord)
            self.records = replica.read_store(read)
            self.version += 1


class PersonLineages:
    """The lineages of the notes in a person's open spaces."""

    def __init__(self) -> None:
        self.all: Sequence[Lineage] = ()
        self.marks: Mapping[str, SpaceMarks] = {}
        """By the name of the space."""
        self._by_device: dict[DeviceId, SpaceMarks] = {}
        """This device's id in a space changes with its store."""
        self.state: object = None
        """It changes with the records and marks, also if the lineages stay equal."""
        self._announced: object = None
        self._restored: tuple[Set[str], list[_Tagged]] = frozenset(), []
        """The lineage tags of moves whose records a restore has lost, and the personal
        notes that these tags name.
        """

    async def update(
        self, spaces: Mapping[str, RunningSpace], graph: MoveGraph
    ) -> None:
        """Read the new marks, and group the notes anew if there are any."""
        devices = {name: each.identity.device for name, each in spaces.items()}
        marks = {
            name: self._by_device.setdefault(device, SpaceMarks(name))
            for name, device in devices.items()
        }
        for name, each in marks.items():
            await each.update(spaces[name])
        folders = spaces[PERSONAL].notes_folders.running()
        added_ms = max((folder.added_ms for folder, _ in folders), default=0)
        state = graph, added_ms, [(each, each.version) for each in marks.values()]
        if state != self.state:
            tags = _unrecorded(marks, graph, spaces[PERSONAL].wall_ms(), added_ms)
            if tags != self._restored[0]:
                run = spaces[PERSONAL].owner.run
                self._restored = tags, await run(partial(_with_tags, tags))
            self.marks, self.state = marks, state
            self.all = self._grouped(spaces, [*graph.moves, *self.unsharings()])

    def unsharings(self) -> Iterator[Move]:
        """Yield a move from each unshared note to its personal copy."""
        for note, (ancestry, time_ms) in self.marks[PERSONAL].unshared.items():
            yield Move(time_ms, ancestry.note, note)

    async def announce(
        self, spaces: Mapping[str, RunningSpace], graph: MoveGraph
    ) -> None:
        """Write the records that members lack to see that they have a note twice.

        Any own device may: of two concurrent moves, neither knows of the other.
        """
        await self.update(spaces, graph)
        if (state := self.state) == self._announced:
            return
        since_ms = spaces[PERSONAL].wall_ms() - MONTH_MS
        due = defaultdict[str, list[LineageRecord]](list)
        recorded = defaultdict[NoteRef, set[str]](set)
        for name, marks in self.marks.items():
            for each in marks.records:
                recorded[NoteRef(name, each.key, each.incarnations)].update(each.tags)
        for note, lineage, own in self._shared_ends(_keys(spaces), graph, since_ms):
            if not recorded[note].issuperset(own[:_MOST_TAGS]):
                tags = (*dict.fromkeys((*own, *sorted(lineage.tags))),)[:_MOST_TAGS]
                time_ms = lineage.notes[note]
                record = LineageRecord(time_ms, note.key, note.incarnations, tags)
                due[note.space].append(record)
        await _write_all(due, spaces)
        self._announced = state

    def _shared_ends(
        self, keys: Mapping[str, bytes], graph: MoveGraph, since_ms: int
    ) -> Iterator[tuple[NoteRef, Lineage, list[str]]]:
        """Yield each shared node at which the person's recent moves end, with its
        lineage, and the tags of the other shared nodes in that.
        """
        targets = {each.target for each in graph.moves if each.time_ms > since_ms}
        for lineage in self.all:
            shared = [each for each in lineage.notes if each.space in keys]
            for note in (e for e in shared if e in targets and not graph.moves_of(e)):
                others = (each for each in shared if not each.is_same(note))
                tags = [tag for e in others for tag in lineage_tags(keys[e.space], e)]
                yield note, lineage, tags

    def _grouped(
        self, spaces: Mapping[str, RunningSpace], moves: Sequence[Move]
    ) -> list[Lineage]:
        tagged: list[_Tagged] = [
            (NoteRef(name, each.key, each.incarnations), each.tags, each.time_ms)
            for name, marks in self.marks.items()
            for each in marks.records
        ]
        notes = {note for each in moves for note in (each.source, each.target)}
        notes.update(note for note, _, _ in tagged)
        for marks in self.marks.values():
            notes.update(marks.revived, marks.erased.values())
        known, keys = {tag for _, tags, _ in tagged for tag in tags}, _keys(spaces)
        tagged += (
            (note, sorted(tags), 0)
            for note in notes
            if known and note.space in keys
            if (tags := known.intersection(lineage_tags(keys[note.space], note)))
        )
        return lineages(moves, [*tagged, *self._restored[1]])


async def announce_moved_in(
    moves: Iterable[Move], spaces: Mapping[str, RunningSpace]
) -> None:
    """Tag the shared successors of personal notes, which an older backup still has."""
    key = lineage_key(spaces[PERSONAL].identity.person_secret)
    due = defaultdict[str, list[LineageRecord]](list)
    for move in moves:
        if move.source.space == PERSONAL != (to := move.target).space:
            tags = (*lineage_tags(key, move.source),)[:_MOST_TAGS]
            record = LineageRecord(move.time_ms, to.key, to.incarnations, tags)
            due[to.space].append(record)
    await _write_all(due, spaces)


def _unrecorded(
    marks: Mapping[str, SpaceMarks], graph: MoveGraph, now_ms: int, added_ms: int
) -> set[str]:
    """Return the tags of the recent moves that the personal space has no record of, and
    that precede its vault here. A restore may have lost those records.
    """
    targets = {each.target for each in graph.moves}
    return {
        tag
        for name, space in marks.items()
        for each in space.records
        if now_ms - MONTH_MS < each.time_ms < added_ms
        if NoteRef(name, each.key, each.incarnations) not in targets
        for tag in each.tags
    }


def _with_tags(tags: Set[str], replica: Replica) -> list[_Tagged]:
    """Return the visible personal notes and attachments that have one of some tags."""
    key = lineage_key(replica.identity.person_secret)

    def find(store: Connection) -> list[_Tagged]:
        nodes = (e for at in source_names(store) for e in read_source_nodes(store, at))
        notes = (NoteRef.of(PERSONAL, each) for each in nodes)
        found = ((note, lineage_tags(key, note)) for note in notes)
        return [(note, own, 0) for note, own in found if not tags.isdisjoint(own)]

    return replica.read_store(find) if tags else []


def _keys(spaces: Mapping[str, RunningSpace]) -> dict[str, bytes]:
    """Return the `lineage_key` of each shared space."""
    shared = (each for each in spaces.items() if each[0] != PERSONAL)
    return {name: lineage_key(each.identity.person_secret) for name, each in shared}


async def _write_all(
    records: Mapping[str, Sequence[LineageRecord]], spaces: Mapping[str, RunningSpace]
) -> None:
    for name in sorted(records.keys() & spaces.keys()):
        space = spaces[name]
        await space.owner.run(partial(_write, records[name], space.wall_ms()))


def _write(records: Sequence[LineageRecord], now_ms: int, replica: Replica) -> None:
    if replica.may_write:
        replica.apply(recording(records, LINEAGE_RECORDS), now_ms, UNDO_REQUEST)
