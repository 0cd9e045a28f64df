"""Writes the record of each move between spaces, once its successor is known."""

from collections.abc import Mapping, Sequence
from functools import partial
from typing import Final

from msgspec.structs import replace

from crdt.graph.moves import PERSONAL, Move, MoveGraph, NoteRef, recording
from crdt.graph.origin import has_left
from crdt.graph.records import Node
from crdt.ids import NodeKey
from crdt.read_model.graph_view import visible_node
from crdt.read_model.moved_notes import count_records, read_moves
from crdt.read_model.origins import item_key, trashed_at
from crdt.read_model.past.node_past import UNDO_REQUEST, WEEK_MS
from crdt.replica.replica import Replica
from crdt.store.database import Connection
from crdt.store.sources.departures import (
    Departure,
    Destination,
    forget_departure,
    read_pending,
    write_departure,
)
from crdt.store.sources.notes_folders import read_agreed, read_notes_folders
from daemon.notes.folders.in_owner import in_groups
from daemon.notes.folders.match.evidence import identities
from daemon.spaces.lineages import announce_moved_in
from daemon.spaces.moved_conflicts import carry_conflicts
from daemon.spaces.open_space import RunningSpace

_GROUP: Final = 500


class MoveRecords:
    """The recorded moves of a person's notes."""

    def __init__(self, personal: RunningSpace) -> None:
        self.graph = MoveGraph()
        self._personal = personal
        self._count = 0
        self._tried: dict[str, object] = {}
        """The state of the spaces when successors were last looked for, by space."""

    async def read(self) -> None:
        """Reload `graph` if there are new records."""
        run = self._personal.owner.run
        if (count := await run(lambda e: e.read_store(count_records))) != self._count:
            self.graph = MoveGraph(await run(lambda e: e.read_store(read_moves)))
            self._count = count

    async def write(self, spaces: Mapping[str, RunningSpace]) -> list[Move]:
        """Record and return the moves whose files the other space has read."""
        state = [
            (each.owner.replica.totals.events, _idle_sources(each))
            for each in spaces.values()
        ]
        written: list[Move] = []
        for name, space in spaces.items():
            if self._tried.get(name) != state:
                written += await self._write(name, space, spaces)
                self._tried[name] = state
        return written

    async def _write(
        self, name: str, space: RunningSpace, spaces: Mapping[str, RunningSpace]
    ) -> list[Move]:
        pending = await space.owner.run(lambda e: e.read_store(read_pending))
        targets = {key: each.target for key, each in pending.items() if each.target}
        for other, each in spaces.items():
            if places := {
                key: departure.destination
                for key, departure in pending.items()
                if departure.destination and key not in targets
            }:
                find = partial(_successors, other, places, _idle_sources(each))
                targets |= await each.owner.run(find)
        now_ms = space.wall_ms()
        moves = [
            Move(each.time_ms, NoteRef(name, key, each.incarnations), targets[key])
            for key, each in pending.items()
            if key in targets
        ]
        for group in in_groups(moves, _GROUP):
            await carry_conflicts(group, spaces)
            # A whole folder would get a notice for each note.
            single = [e for e in group if not pending[e.source.key].shared_folder]
            await announce_moved_in(single, spaces)
            await self._personal.owner.run(
                partial(_apply_records, moves=group, now_ms=now_ms)
            )
        if pending:
            await space.owner.run(partial(_close, pending, targets, now_ms))
        return moves


def _idle_sources(space: RunningSpace) -> set[str]:
    return {each.source for each in space.notes_folders.reports() if each.is_idle}


def _successors(
    space: str, places: Mapping[NodeKey, Destination], idle: set[str], replica: Replica
) -> dict[NodeKey, NoteRef]:
    """Return the nodes that a space has made of some moved files, by their former keys.

    A file may have moved on before it was read, so its stat counts before its path.
    """
    entries = [
        entry
        for number in replica.read_store(read_notes_folders)
        for entry in replica.read_store(partial(read_agreed, folder=number))
    ]
    by_file = {
        e: each.node for each in entries for e in identities(each.path, each.file)
    }
    paired = {each.node for each in entries}
    sources = {each.source for each in replica.read_store(read_notes_folders).values()}
    found: dict[NodeKey, NoteRef] = {}
    for former, place in places.items():
        keys = (by_file.get(each) for each in identities(place.item, place.mark))
        node = next(filter(None, (visible_node(replica, e) for e in keys if e)), None)
        is_gone = place.source not in sources  # it was unshared, with its baseline
        if node is None and place.space == space and (is_gone or place.source in idle):
            at_path = _last_at(replica, place)
            is_read = at_path and (
                at_path.key in paired
                or has_left(at_path)
                or (is_gone and at_path.deleted_ms is None)
            )
            node = at_path if at_path and is_read else None
        if node is not None:
            found[former] = NoteRef.of(space, node)
    return found


def _last_at(replica: Replica, place: Destination) -> Node | None:
    """Return the node at a place, or else the last one that was trashed there.

    A note that has come back has both its former node and a new one at that place.
    """
    key = replica.read_store(partial(item_key, source=place.source, item=place.item))
    if key is not None and (node := visible_node(replica, key)):
        return node
    find = partial(trashed_at, source=place.source, items=[place.item])
    return max(replica.read_store(find), key=lambda e: e.updated_ms, default=None)


def _apply_records(replica: Replica, moves: Sequence[Move], now_ms: int) -> None:
    replica.apply(recording(moves), now_ms, UNDO_REQUEST)


def _close(
    pending: Mapping[NodeKey, Departure],
    targets: Mapping[NodeKey, NoteRef],
    now_ms: int,
    replica: Replica,
) -> None:
    """Store the successors of notes that left this space. Stop looking for a
    successor that was not found within a week.
    """
    present = replica.read_store(read_pending)
    due = {
        key: each
        for key, each in pending.items()
        if present.get(key) == each  # else it has returned and left again
        if key in targets or each.time_ms < now_ms - WEEK_MS
    }

    def write(store: Connection) -> None:
        for key, each in due.items():
            if key in targets:
                done = replace(each, destination=None, target=targets[key])
                write_departure(store, key, done, is_pending=False)
            else:
                forget_departure(store, key)

    if due:
        replica.write_store(write)


def space_names(
    personal: RunningSpace, shared: list[RunningSpace]
) -> dict[str, RunningSpace]:
    """Return the open spaces by the names that records have for them."""
    return {PERSONAL: personal} | {each.space: each for each in shared}
