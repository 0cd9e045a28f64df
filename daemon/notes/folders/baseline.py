"""The baseline of a folder: what each file and its node were when they agreed last."""

from collections import Counter
from collections.abc import Iterable
from typing import Generic, TypeVar

from crdt.ids import NodeKey
from crdt.store.sources.notes_folders import BaselineEntry, FileMark
from daemon.notes.folders.note_paths import (
    SyncKind,
    folded,
    item_at,
    kind_at,
    marked_path,
)

_Value = TypeVar("_Value")


class KeysByValue(Generic[_Value]):
    """An index of nodes. Nearly all values have one, so tuples save memory."""

    def __init__(self) -> None:
        """Hold none."""
        self._keys: dict[_Value, tuple[NodeKey, ...]] = {}

    def __getitem__(self, value: _Value) -> tuple[NodeKey, ...]:
        """Return the nodes that have a value."""
        return self._keys.get(value, ())

    def add(self, value: _Value, key: NodeKey) -> None:
        """Add a node."""
        self._keys[value] = (*self[value], key)

    def remove(self, value: _Value, key: NodeKey) -> None:
        """Remove a node."""
        if others := tuple(e for e in self._keys.pop(value, ()) if e != key):
            self._keys[value] = others


class Baseline:
    """The entries in memory, indexed so that no change needs a pass over all."""

    def __init__(self) -> None:
        """Have no entry."""
        self.clear()

    def clear(self) -> None:
        """Forget all, in memory only."""
        self.entries: dict[NodeKey, BaselineEntry] = {}
        self.paths: dict[str, NodeKey] = {}
        self.by_folded_path = KeysByValue[str]()
        self.by_item = KeysByValue[str]()
        self.by_inode: dict[int, BaselineEntry] = {}
        self.counts = Counter[SyncKind]()
        self.unsaved: dict[NodeKey, BaselineEntry | None] = {}
        self.rewritten: set[NodeKey] = set()
        """Entries that got other bytes since somebody emptied this."""
        self.movable: set[NodeKey] = set()
        """Entries that may get better paths, since somebody emptied this."""
        self._misplaced: set[NodeKey] = set()
        """Entries whose paths are not their items."""

    def at(self, path: str) -> BaselineEntry | None:
        """Return the entry of a file."""
        key = self.paths.get(path)
        return None if key is None else self.entries[key]

    def mark_at(self, path: str) -> FileMark | None:
        """Return which mark a file had when it was agreed on."""
        entry = self.at(path)
        return None if entry is None else entry.file

    def keys_at(self, paths: Iterable[str]) -> set[NodeKey]:
        """Return the nodes of those of some files that are known."""
        return {self.paths[path] for path in paths if path in self.paths}

    def put(self, entry: BaselineEntry, *, is_stored: bool = False) -> None:
        """Add or replace an entry. Unless it `is_stored`, that is done later."""
        key, before = entry.node, self.entries.get(entry.node)
        if before is not None:
            self._remove(before, frees_path=before.path != entry.path)
        if before is None or before.digest != entry.digest:
            self.rewritten.add(key)
        self.entries[key] = self.unsaved[key] = self.by_inode[entry.file.inode] = entry
        if is_stored:
            del self.unsaved[key]
        self.paths[entry.path] = key
        self.by_folded_path.add(folded(entry.path), key)
        self.by_item.add(entry.item, key)
        self.counts[kind_at(entry.path)] += 1
        if "~" in entry.path and marked_path("", key) in entry.path:
            self._misplaced.add(key)  # its item may have lost the mark since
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
