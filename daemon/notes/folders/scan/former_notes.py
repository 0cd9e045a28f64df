"""Finds the notes that have lately left a path, at which an editor may still save them.

They may have done so in the space that the folder had before it was shared or unshared.
That past has other readers, so it is read when needed instead of being copied.
"""

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from functools import cache, partial
from posixpath import join
from typing import Final

import msgspec

from crdt.graph.ancestry import Ancestry, ancestry_of
from crdt.graph.moves import PERSONAL
from crdt.graph.origin import item_in, item_tag, moved_to, origin_of
from crdt.graph.records import Node
from crdt.ids import NodeKey
from crdt.read_model.graph_view import any_node
from crdt.read_model.origins import trashed_at
from crdt.replica.replica import Replica
from crdt.store.sources.notes_folders import UNMARKED, BaselineEntry
from daemon.formats.markdown.notes import is_note
from daemon.notes.folders.baseline import Baseline
from daemon.notes.folders.graph.first_meetings import overwritten_contents
from daemon.notes.folders.graph.folder_graph import FolderGraph
from daemon.notes.folders.graph.former_files import (
    FormerHolders,
    former_holders,
    last_contents,
)
from daemon.notes.folders.graph.stale_saves import LATE_MS
from daemon.notes.folders.in_owner import InOwner
from daemon.notes.folders.match.former_paths import resembles_any
from daemon.notes.folders.note_paths import item_at
from daemon.notes.folders.plan.states import FormerNote


class EnclosingVault(msgspec.Struct, frozen=True):
    """The personal notes folder around a shared one."""

    source: str
    folder: str
    """The shared folder's item in it."""


class FormerNotes:
    """The former notes of one folder's paths. All methods block."""

    def __init__(self, graph: FolderGraph, baseline: Baseline) -> None:
        self._graph, self._baseline = graph, baseline
        self.readers: Mapping[str, InOwner] = {}
        """The person's other open spaces, by name."""
        self.vault: EnclosingVault | None = None
        self.forwarded: Final[dict[str, tuple[str, int]]] = {}
        """Where the last save at a path went, and when."""
        self.kept: Final[dict[NodeKey, bytes]] = {}
        """By moved note, the last save at its former path. An editor may repeat it."""
        self._left: dict[str, tuple[NodeKey, int]] = {}
        """The note that has left a path last, and when."""
        self._recalled: FormerHolders = {}
        """The notes that left paths before the start."""
        self._holders: dict[tuple[str, str], FormerHolders] = {}
        """By space and source. Later renames there do not concern this folder."""
        self._asides: dict[tuple[str, NodeKey], str] = {}
        """Where the last save of a note at a former path was set aside."""

    @property
    def _since_ms(self) -> int:
        return self._graph.wall_ms() - LATE_MS

    def recall(self) -> None:
        """After a start, find the paths that notes have left."""
        source, since_ms = self._graph.source, self._since_ms
        find = partial(former_holders, source=source, since_ms=since_ms)
        self._recalled = self._graph.read(find)

    def note_leaving(self, keys: Iterable[NodeKey]) -> None:
        """Record that some notes are about to leave the paths of their files."""
        now_ms, entries = self._graph.wall_ms(), self._baseline.entries
        paths = ((entries[key].path, key) for key in keys)
        if new := {path: (key, now_ms) for path, key in paths if is_note(path)}:
            recent = self._left.items()
            self._left = {at: e for at, e in recent if e[1] > now_ms - LATE_MS} | new

    def note_aside(self, path: str, note: FormerNote, aside: str) -> None:
        """Record that a note's save at `path` is now the file `aside`."""
        self._left[path] = self._left[aside] = note.key, note.time_ms
        self._asides[path, note.key] = aside

    def was_left(self, path: str) -> bool:
        return path in self._left

    def at(
        self, paths: Collection[str], *, has_others: bool
    ) -> dict[str, list[FormerNote]]:
        """Return the former notes of those `paths` that have any, the likeliest first.

        Only if it `has_others` can a note have moved to another space's folder.
        """
        found, elsewhere = defaultdict[str, list[FormerNote]](list), self._before(paths)
        for path in paths:
            there = self._baseline.at(path)
            if there is None or there.file != UNMARKED:  # else the file may be older
                self._recall(path, there, before := elsewhere.get(path, []))
                # A note that has another file here is known by that one's key now.
                found[path] += (e for e in before if there and e.entry in (None, there))
            if (note := self._last_at(path)) and note.entry is not there:
                found[path].insert(0, note)
        new = {item_at(e): e for e in paths if e not in self._baseline.paths}
        find = partial(self._moved, new)
        moved = self._graph.read(find) if new and has_others else {}
        for path, node in moved.items():
            read = cache(partial(self.versions, node.key, path))
            kept = self.kept.get(node.key)
            found[path].append(
                FormerNote(node.key, node.updated_ms, read, node=node, last_save=kept)
            )
        return {path: notes for path, notes in found.items() if notes}

    def versions(self, key: NodeKey, *paths: str) -> list[bytes]:
        """Return a note's `last_contents`, and then those from before its folder was
        shared or unshared. It had one of the `paths` then.
        """
        graph, since_ms = self._graph, self._since_ms
        versions = graph.read(partial(last_contents, key=key))
        read = partial(graph.intake.stale_saves.replaced, node=key, after_ms=since_ms)
        older = graph.read(read) + [
            content
            for path in paths
            for content, _ in self.overwritten(path, since_ms)
            if resembles_any(content, versions)
        ]
        return [*versions, *(each for each in reversed(older) if each not in versions)]

    def overwritten(self, path: str, since_ms: int) -> list[tuple[bytes, int]]:
        """Return the `overwritten_contents` of the personal note at a shared path."""
        if self.vault is None:
            return []
        item = join(self.vault.folder, item_at(path))
        read = partial(overwritten_contents, source=self.vault.source, item=item)
        return self.readers[PERSONAL](partial(read, since_ms=since_ms))

    def _recall(
        self, path: str, there: BaselineEntry | None, elsewhere: Iterable[FormerNote]
    ) -> None:
        """Record which note left a path before the start, here or `elsewhere`."""
        nodes = self._recalled.get(item_tag(there.item if there else item_at(path)), ())
        notes = [(each.key, each.updated_ms) for each in nodes]
        notes += ((each.entry.node, each.time_ms) for each in elsewhere if each.entry)
        for key, time_ms in notes:
            if there is None or key != there.node:
                self._left.setdefault(path, (key, time_ms))

    def _last_at(self, path: str) -> FormerNote | None:
        if path not in self._left or self._left[path][1] < self._since_ms:
            return None
        key, time_ms = self._left[path]
        # An earlier save may have become a note of its own.
        aside = self._baseline.at(self._asides.get((path, key), ""))
        entry = self._baseline.entries.get(key) or aside
        names = (entry.node, entry.path) if entry else (key,)
        versions = cache(partial(self.versions, *names, path))
        return FormerNote(key, time_ms, versions, entry, path in self.forwarded)

    def _moved(self, paths: Mapping[str, str], replica: Replica) -> dict[str, Node]:
        """Return the nodes that left `paths`, by item, for other spaces."""
        left = ((e, self._left[e][0]) for e in paths.values() if e in self._left)
        nodes = [(path, node) for path, key in left if (node := any_node(replica, key))]
        find = partial(trashed_at, source=self._graph.source, items=[*paths])
        trashed = sorted(replica.read_store(find), key=lambda each: each.updated_ms)
        nodes += ((paths[item_in(each.metadata) or ""], each) for each in trashed)
        return {
            path: node
            for path, node in nodes
            if moved_to(node) is not None and node.updated_ms > self._since_ms
            if node.key not in self._baseline.entries
        }

    def _before(self, paths: Collection[str]) -> dict[str, list[FormerNote]]:
        """Return the notes that had some paths in the folder's former space."""
        entries = {path: self._baseline.at(path) for path in paths}
        if self.vault is not None:
            items = ((at, e.item if e else item_at(at)) for at, e in entries.items())
            return {at: [*self._before_sharing(self.vault, e)] for at, e in items}
        known = [*filter(None, entries.values())] if self.readers else []
        ancestries = self._graph.read(partial(_ancestries, known)) if known else {}
        return {at: [*self._before_unsharing(e)] for at, e in ancestries.items()}

    def _before_sharing(self, vault: EnclosingVault, item: str) -> Iterator[FormerNote]:
        start = f"{vault.folder}/"
        for node in self._nodes(PERSONAL, vault.source, start + item):
            last = item_in(node.metadata) or ""
            is_inside = last.startswith(start)
            entry = self._baseline.at(last.removeprefix(start)) if is_inside else None
            yield self._note(PERSONAL, node, entry)

    def _before_unsharing(self, ancestry: Ancestry) -> Iterator[FormerNote]:
        """Yield the notes that left the space from an unshared note's last path.

        The others are in the folder, and know their former paths.
        """
        read = self.readers.get(ancestry.space)
        ancestor = read and read(partial(any_node, key=ancestry.key))
        if ancestor and (origin := origin_of(ancestor)):
            for node in self._nodes(ancestry.space, origin.source, origin.item):
                if node.deleted_ms is not None and node.key != ancestry.key:
                    yield self._note(ancestry.space, node, None)

    def _nodes(self, space: str, source: str, item: str) -> Sequence[Node]:
        if (space, source) not in self._holders:
            find = partial(former_holders, source=source, since_ms=self._since_ms)
            self._holders[space, source] = self.readers[space](find)
        nodes = self._holders[space, source].get(item_tag(item), ())
        return [each for each in nodes if each.updated_ms > self._since_ms]

    def _note(self, space: str, node: Node, entry: BaselineEntry | None) -> FormerNote:
        read = partial(self.readers[space], partial(last_contents, key=node.key))
        return FormerNote(NodeKey(f"{space} {node.key}"), node.updated_ms, read, entry)


def _ancestries(
    entries: Sequence[BaselineEntry], replica: Replica
) -> dict[str, Ancestry]:
    return {
        each.path: ancestry
        for each in entries
        if (node := any_node(replica, each.node)) and (ancestry := ancestry_of(node))
    }
