"""The baseline of a folder: the state of each file and its node at their last sync.

It is the common ancestor in the three-way comparison, and so shows which side has
changed. An entry's *item* is the file's path as all devices know it. Its *path* is the
one on this disk, which differs if that name is taken or not allowed here.
"""

from collections import Counter
from collections.abc import Iterable

from crdt.ids import NodeKey
from crdt.store.sources.notes_folders import BaselineEntry, FileMark
from daemon.notes.folders.note_paths import (
    SyncKind,
    folded,
    item_at,
    kind_at,
)


class KeysByValue[Value]:
    """Maps a value to node keys. Most values have one key, so tuples save memory."""

    def __init__(self) -> None:
        self._keys: dict[Value, tuple[NodeKey, ...]] = {}

    def __getitem__(self, value: Value) -> tuple[NodeKey, ...]:
        """Return the nodes that have a value."""
        return self._keys.get(value, ())

    def add(self, value: Value, key: NodeKey) -> None:
        self._keys[value] = (*self[value], key)

    def remove(self, value: Value, key: NodeKey) -> None:
        if others := tuple(e for e in self._keys.pop(value, ()) if e != key):
            self._keys[value] = others


class Baseline:
    """The baseline in memory, indexed so that no change needs a pass over all of it."""

    def __init__(self) -> None:
        self.clear()

    def clear(self) -> None:
        """Remove all entries, from memory only."""
        self.entries: dict[NodeKey, BaselineEntry] = {}
        self.paths: dict[str, NodeKey] = {}
        self.by_folded_path = KeysByValue[str]()
        self.by_item = KeysByValue[str]()
        self.by_inode: dict[int, BaselineEntry] = {}
        self.counts = Counter[SyncKind]()
        self.unsaved: dict[NodeKey, BaselineEntry | None] = {}
        self.rewritten: set[NodeKey] = set()
        """Entries whose content or path changed since the caller cleared this set."""
        self.movable: set[NodeKey] = set()
        """Entries whose proper path may be free now. The caller clears this set."""
        self._misplaced: set[NodeKey] = set()
        """Entries whose path on this disk differs from their item."""

    def at(self, path: str) -> BaselineEntry | None:
        """Return the entry of a file."""
        key = self.paths.get(path)
        return None if key is None else self.entries[key]

    def has_file(self, mark: FileMark) -> bool:
        """Whether an entry has this file, wherever that is now. Any thread may ask."""
        entry = self.by_inode.get(mark.inode) if mark.inode else None
        return entry is not None and entry.file.is_renamed(mark)

    def mark_at(self, path: str) -> FileMark | None:
        """Return a file's size, times and inode at its last sync."""
        entry = self.at(path)
        return None if entry is None else entry.file

    def keys_at(self, paths: Iterable[str]) -> set[NodeKey]:
        """Return the node keys of the `paths` that are in the baseline."""
        return {self.paths[path] for path in paths if path in self.paths}

    def put(self, entry: BaselineEntry, *, is_stored: bool = False) -> None:
        """Add or replace an entry. Unless it `is_stored`, it is marked as unsaved."""
        key, before = entry.node, self.entries.get(entry.node)
        if before is not None:
            self._remove(before, frees_path=before.path != entry.path)
        if before is None or (before.digest, before.path) != (entry.digest, entry.path):
            self.rewritten.add(key)
        self.entries[key] = self.unsaved[key] = self.by_inode[entry.file.inode] = entry
        if is_stored:
            del self.unsaved[key]
        self.paths[entry.path] = key
        self.by_folded_path.add(folded(entry.path), key)
        self.by_item.add(entry.item, key)
        self.counts[kind_at(entry.path)] += 1
        if entry.item not in (entry.path, item_at(entry.path)):
            self._misplaced.add(key)
            self.movable |= self.keys_at([entry.item])

    def forget(self, key: NodeKey) -> None:
        """Remove an entry."""
        self._remove(self.entries.pop(key), frees_path=True)
        self.unsaved[key] = None

    def _remove(self, entry: BaselineEntry, *, frees_path: bool) -> None:
        if self.paths.get(entry.path) == entry.node:
            del self.paths[entry.path]
        if self.by_inode.get(entry.file.inode) is entry:
            del self.by_inode[entry.file.inode]
        self.by_folded_path.remove(folded(entry.path), entry.node)
        self.by_item.remove(entry.item, entry.node)
        self.counts[kind_at(entry.path)] -= 1
        if frees_path:
            self._misplaced.discard(entry.node)
            self.movable |= self._misplaced
