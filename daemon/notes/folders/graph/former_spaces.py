"""Reads the space in which a folder's notes were before it was shared or unshared.

An editor may still hold their texts from there, under their former paths. That past
has other readers, so it is read when needed instead of being copied.
"""

from collections.abc import Callable, Mapping, Sequence
from functools import partial
from pathlib import Path
from posixpath import join
from typing import Final

import msgspec

from crdt.graph.ancestry import Ancestry, ancestry_of
from crdt.graph.folder_records import UnshareRecord, decode_unshare_records
from crdt.graph.moves import PERSONAL
from crdt.graph.origin import item_in, item_tag, origin_of
from crdt.graph.records import SHARED_STATE_KEY, Node
from crdt.ids import NodeKey
from crdt.read_model.graph_view import any_node
from crdt.replica.replica import Replica
from crdt.store.sources.notes_folders import BaselineEntry, FileMark
from daemon.notes.folders.graph.first_meetings import overwritten_contents
from daemon.notes.folders.graph.folder_graph import FolderGraph
from daemon.notes.folders.graph.former_files import (
    FormerHolders,
    former_holders,
    last_contents,
)
from daemon.notes.folders.graph.old_copies import may_be_erased
from daemon.notes.folders.graph.stale_saves import LATE_MS
from daemon.notes.folders.in_owner import InOwner, in_groups
from daemon.notes.folders.note_paths import item_at


class EnclosingVault(msgspec.Struct, frozen=True):
    """The personal notes folder around a shared one."""

    source: str
    folder: str
    """The shared folder's item in it."""


def enclosing_vault(folder: Path, sources: Mapping[str, str]) -> EnclosingVault | None:
    """Return the vault around a folder; `sources` are those of the vaults, by path."""
    for path, source in sources.items():
        if folder.is_relative_to(path):
            return EnclosingVault(source, item_at(folder.relative_to(path).as_posix()))
    return None


class FormerNote(msgspec.Struct, frozen=True):
    """A note of another space that has had a file's path."""

    key: NodeKey
    """Its key with its space, which no node here has."""
    time_ms: int
    item: str | None
    """Its last item, if that is in the folder here."""
    contents: Callable[[], list[bytes]]
    """Returns its `last_contents`."""


class FormerSpaces:
    """The past of one folder's files in other spaces. All methods block."""

    def __init__(self, graph: FolderGraph) -> None:
        self._graph: Final = graph
        self._readers: Mapping[str, InOwner] = {}
        self.vault: EnclosingVault | None = None
        self._holders: dict[tuple[str, str], FormerHolders] = {}
        """By space and source. Later renames there do not concern this folder."""

    def follow(
        self, readers: Mapping[str, InOwner], vault: EnclosingVault | None
    ) -> None:
        """Set the person's other open spaces, by name, and the vault around this."""
        self._readers, self.vault = readers, vault if PERSONAL in readers else None

    def overwritten(self, path: str, since_ms: int) -> list[tuple[bytes, int]]:
        """Return the `overwritten_contents` of the personal note at a shared path."""
        if self.vault is None:
            return []
        item = join(self.vault.folder, item_at(path))
        read = partial(overwritten_contents, source=self.vault.source, item=item)
        return self._readers[PERSONAL](partial(read, since_ms=since_ms))

    def erased(self, new: Mapping[str, FileMark]) -> set[str]:
        """Return the `new` files that may be old copies of notes that were erased in
        their folder's former space.
        """
        if (vault := self.vault) is not None:
            items = {path: join(vault.folder, path) for path in new}
            return self._erased_in(PERSONAL, vault.source, items, new)
        found = set[str]()
        for each in self._graph.read(_unshared) if self._readers and new else ():
            if each.vault == self._graph.source and each.space in self._readers:
                start = f"{each.path}/"
                items = {e: e.removeprefix(start) for e in new if e.startswith(start)}
                found |= self._erased_in(each.space, each.source, items, new)
        return found

    def _erased_in(
        self,
        space: str,
        source: str,
        items: Mapping[str, str],
        marks: Mapping[str, FileMark],
    ) -> set[str]:
        """`items` are the paths that files had in the `space`, by their paths here."""
        is_old = partial(may_be_erased, source=source, added_ms=0)

        def find(paths: Sequence[str], replica: Replica) -> list[str]:
            return [each for each in paths if is_old(replica, items[each], marks[each])]

        read, groups = self._readers[space], in_groups([*items], 1_000)
        return {path for each in groups for path in read(partial(find, each))}

    def in_vault(self, item: str) -> list[FormerNote]:
        """Return the personal notes that had a path of this shared folder."""
        if self.vault is None:
            return []
        start = f"{self.vault.folder}/"
        nodes = self._nodes(PERSONAL, self.vault.source, start + item)
        return [self._note(PERSONAL, each, start) for each in nodes]

    def holders(
        self, entries: Sequence[BaselineEntry]
    ) -> dict[NodeKey, list[FormerNote]]:
        """Return the notes that had each entry's path in the former space, by node."""
        found = {each.node: self.in_vault(each.item) for each in entries}
        if self.vault is None and self._readers and entries:
            for each, ancestry in self._graph.read(partial(_ancestries, entries)):
                found[each.node] = self._before_unsharing(ancestry)
        return found

    def _before_unsharing(self, ancestry: Ancestry) -> list[FormerNote]:
        """Return the notes that left the space from an unshared note's last path.

        The others are in the folder, and know their former paths.
        """
        read = self._readers.get(ancestry.space)
        ancestor = read and read(partial(any_node, key=ancestry.key))
        if not ancestor or (origin := origin_of(ancestor)) is None:
            return []
        nodes = self._nodes(ancestry.space, origin.source, origin.item)
        gone = (e for e in nodes if e.deleted_ms is not None and e.key != ancestry.key)
        return [self._note(ancestry.space, each) for each in gone]

    def _nodes(self, space: str, source: str, item: str) -> Sequence[Node]:
        since_ms = self._graph.wall_ms() - LATE_MS
        if (space, source) not in self._holders:
            find = partial(former_holders, source=source, since_ms=since_ms)
            self._holders[space, source] = self._readers[space](find)
        nodes = self._holders[space, source].get(item_tag(item), ())
        return [each for each in nodes if each.updated_ms > since_ms]

    def _note(self, space: str, node: Node, start: str = "") -> FormerNote:
        """`start` is the common beginning of the folder's items in that space."""
        item = item_in(node.metadata) or ""
        return FormerNote(
            NodeKey(f"{space} {node.key}"),
            node.updated_ms,
            item.removeprefix(start) if start and item.startswith(start) else None,
            partial(self._readers[space], partial(last_contents, key=node.key)),
        )


def _ancestries(
    entries: Sequence[BaselineEntry], replica: Replica
) -> list[tuple[BaselineEntry, Ancestry]]:
    return [
        (each, ancestry)
        for each in entries
        if (node := any_node(replica, each.node)) and (ancestry := ancestry_of(node))
    ]


def _unshared(replica: Replica) -> list[UnshareRecord]:
    state = any_node(replica, SHARED_STATE_KEY)
    return decode_unshare_records(state.metadata) if state else []
