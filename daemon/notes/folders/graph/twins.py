"""Clears a shared path of personal nodes, in the personal space's thread.

Rule: a node goes to the trash only if the shared folder has had all its content. Any
other one moves to a personal folder beside it, so its text is neither lost nor shared.
"""

from collections.abc import Iterable, Mapping
from contextlib import suppress
from functools import cache, partial
from itertools import filterfalse
from pathlib import Path

import msgspec
from msgspec.structs import replace

from crdt.graph.commands import Executable, Revive, SetOrigin, TrashMoved
from crdt.graph.origin import MOVED, has_left, item_in, moved_to, origin_of
from crdt.graph.records import Node
from crdt.ids import NodeKey
from crdt.read_model.graph_view import visible_node
from crdt.read_model.moved_notes import moved_nodes
from crdt.read_model.origins import keys_below
from crdt.read_model.past.node_past import UNDO_REQUEST
from crdt.replica.replica import Replica
from crdt.store.database import Connection
from crdt.store.sources.departures import Departure, Destination, write_departure
from crdt.store.sources.notes_folders import (
    BaselineEntry,
    content_digest,
    read_agreed,
    read_notes_folders,
)
from daemon.attachments.described import described_file
from daemon.formats.folder_marker import NOT_SHARED
from daemon.formats.markdown.notes import is_note
from daemon.notes.folders.disk.errors import NoteChangedError
from daemon.notes.folders.graph.departures import NoteVersion, departure_of, version_of
from daemon.notes.folders.graph.first_meetings import past_contents
from daemon.notes.folders.graph.shown_notes import ShownNotes
from daemon.notes.folders.notes_disk import disk_at
from daemon.notes.links.placeholders import unneeded
from daemon.notes.moving.folder_tree import is_within


class SharedPath(msgspec.Struct, frozen=True):
    """A folder of a shared space in a vault."""

    space: str
    source: str
    """Its source name in that space."""
    vault: str
    """The source name of the enclosing personal notes folder."""
    path: str


def twin_items(replica: Replica, place: SharedPath) -> dict[NodeKey, str]:
    """Return the personal nodes at a shared path, with their paths in that folder."""
    keys = replica.read_store(
        partial(keys_below, source=place.vault, folder=place.path)
    )
    nodes = filter(None, (visible_node(replica, key) for key in keys))
    return {e.key: (item_in(e.metadata) or "")[len(place.path) + 1 :] for e in nodes}


def moved_contents(
    replica: Replica, place: SharedPath, since_ms: int
) -> dict[str, bytes]:
    """Return the last files of the personal notes that a shared folder has lately
    replaced, by their paths in that folder.
    """
    start = f"{place.path}/"
    return {
        origin.item.removeprefix(start): next(past_contents(replica, node.key))
        for node in replica.read_store(moved_nodes)
        if moved_to(node) == place.space and node.updated_ms > since_ms
        if (origin := origin_of(node)) and origin.source == place.vault
        if origin.item.startswith(start) and is_note(origin.item)
    }


def shared_hashes(folder: Path, paths: Iterable[str]) -> dict[str, bytes]:
    """Return the SHA-256 of each file that is not ignored; empty bytes if missing."""
    disk, found = disk_at(folder), dict[str, bytes]()
    disk.ignore.read()
    for path in filterfalse(disk.is_ignored, paths):
        with suppress(NoteChangedError):
            mark = disk.mark(spelt := disk.spelt(path))
            found[path] = disk.sha256(spelt, mark) if mark else b""
    return found


def baseline_of(replica: Replica, folder: str) -> list[BaselineEntry]:
    """Return the stored baseline of the notes folder at a path."""
    return [
        entry
        for number, each in replica.read_store(read_notes_folders).items()
        if each.path == folder
        for entry in replica.read_store(partial(read_agreed, folder=number))
    ]


def clear_twins(
    replica: Replica,
    place: SharedPath,
    keys: Iterable[NodeKey],
    crossed: Mapping[NodeKey, tuple[bytes, BaselineEntry | None]],
    now_ms: int,
) -> None:
    """Trash or move aside the personal nodes at a shared path; `crossed` has each
    shared file's hash and baseline.
    """
    shown = ShownNotes(place.vault, has_new_thoughts=False)
    commands: list[Executable] = []
    departures: dict[NodeKey, Departure] = {}
    for node in filter(None, (visible_node(replica, key) for key in keys)):
        origin = origin_of(node)
        if origin is None or not origin.item.startswith(f"{place.path}/"):
            continue
        known = crossed.get(node.key)
        if known and known[1] is None and MOVED in node.metadata:
            known = None  # it had no file, so somebody took it out of the trash
        if known and _has_crossed(replica, shown, node, *known):
            commands.append(TrashMoved(node.key, place.space))
            if version := version_of(replica, node.key):
                departures[node.key] = _departure(place, version, known[1], now_ms)
        else:
            item = place.path + NOT_SHARED + origin.item[len(place.path) :]
            commands.append(SetOrigin(key=node.key, origin=replace(origin, item=item)))

    def depart(store: Connection, _: object) -> None:
        for key, each in departures.items():
            write_departure(store, key, each, is_pending=True)

    replica.apply(commands, now_ms, UNDO_REQUEST, depart)
    # Else their tags and placeholders would stay.
    index = replica.index
    moved = (index.keys.number(e.key) for e in commands if isinstance(e, TrashMoved))
    edges = (each for number in moved for each in index.edges.outgoing(number))
    targets = {index.keys.key(index.edges.targets[each]) for each in edges}
    replica.apply(unneeded(replica, targets), now_ms, UNDO_REQUEST)


def keep_taken_out(
    replica: Replica, moved: Mapping[NodeKey, tuple[Departure, str]], now_ms: int
) -> None:
    """Restore the trashed twins that a person has meanwhile moved out with a subfolder.

    `moved` has the departure and the present item of each. They stay in the trash if
    they have only followed a rename of the whole folder.
    """
    trashed = replica.read_store(moved_nodes)
    items = [item_in(each.metadata) or "" for each in trashed if moved_to(each)]

    @cache
    def is_renamed(source: str, folder: str, to: str) -> bool:
        keys = replica.read_store(partial(keys_below, source=source, folder=to))
        there = filter(None, (visible_node(replica, key) for key in keys))
        return all(map(has_left, there)) or not any(is_within(e, folder) for e in items)

    commands: list[Executable] = []
    for node in trashed:
        if node.key in moved and moved_to(node) and (origin := origin_of(node)):
            departure, item = moved[node.key]
            folder = departure.shared_folder
            to = item.removesuffix(departure.item.removeprefix(folder))
            if to == item or not is_renamed(origin.source, folder, to):
                commands.append(Revive(node.key))
    replica.apply(commands, now_ms, UNDO_REQUEST)


def _departure(
    place: SharedPath, version: NoteVersion, entry: BaselineEntry | None, now_ms: int
) -> Departure:
    """Return the departure of a node whose file stays where its baseline has it."""
    item = entry.item if entry else version.item
    to = Destination(place.space, place.source, item.removeprefix(f"{place.path}/"))
    departure = departure_of(version, now_ms)
    return replace(departure, item=item, destination=to, shared_folder=place.path)


def _has_crossed(
    replica: Replica,
    shown: ShownNotes,
    node: Node,
    file: bytes,
    entry: BaselineEntry | None,
) -> bool:
    if (described := described_file(node)) is not None:
        digest = bytes.fromhex(described.hash)
    elif (now := shown.now(replica, node.key)) is None:
        return False
    elif entry is not None and entry.state == now.state:
        return True
    else:
        digest = content_digest(shown.content(replica, node.key))
    return file.startswith(digest) or (entry is not None and entry.digest == digest)
