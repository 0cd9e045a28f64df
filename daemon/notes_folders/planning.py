"""Decides what to do with each note of a folder, from three states of it.

The states are: what the file and its node were when they agreed last, what the file is
now, and what the node is now. Rules of this file:

1. The side that did not change follows the other one. If both changed, the file is read
   first: the graph merges both, and the file follows in the next round.
2. Who deletes a note loses against who edits it.
3. Nothing is written over a file that the plan does not know.
"""

from collections import defaultdict
from collections.abc import Collection, Container, Iterable, Iterator, Mapping
from functools import cached_property
from itertools import islice
from typing import Final, TypeAlias

import msgspec

from crdt.ids import NodeKey
from crdt.store.sources.notes_folders import AgreedNote, FileMark
from daemon.interchange.markdown.notes import SUFFIX
from daemon.notes_folders.note_paths import (
    folded,
    is_safe_item,
    item_at,
    marked_path,
    portable_path,
)

_COMPARED: Final = 100


class FileNow(msgspec.Struct, frozen=True):
    """A file that was read whole."""

    mark: FileMark
    digest: bytes


class NodeNow(msgspec.Struct, frozen=True):
    """A visible node that has a note in this folder, or shall get one."""

    key: NodeKey
    item: str
    state: bytes
    """The digest of all of the node that its file shows."""
    is_new: bool = False
    """Whether the node does not belong to the source yet."""
    is_born_as_file: bool = False
    """Whether its key only follows from a file, so that no file follows the key."""
    may_name_others: bool = True
    """Whether it has edges that its properties may show, by the names of notes."""

    def has_new_name(self, before: "NodeNow | None") -> bool:
        """Whether its file was renamed, or an existing node got its first file."""
        if before is None:
            return not self.is_born_as_file
        return (before.item, before.is_new) != (self.item, self.is_new)


class TakeFile(msgspec.Struct, frozen=True):
    """Read a file into the graph; without a node it becomes a new one."""

    path: str
    node: NodeKey | None


class WriteFile(msgspec.Struct, frozen=True):
    """Write a node into its file."""

    node: NodeKey
    path: str
    is_gone: bool = False
    """Whether there was a file, and it was deleted."""


class MoveFile(msgspec.Struct, frozen=True):
    """Give a file the name that its node has now."""

    node: NodeKey
    path: str


class RemoveFile(msgspec.Struct, frozen=True):
    """Remove the file of a node that is in the trash."""

    node: NodeKey


class RemoveNode(msgspec.Struct, frozen=True):
    """Move the node of a file that is gone to the trash."""

    node: NodeKey


class NoteMoved(msgspec.Struct, frozen=True):
    """Note that a file has another name, and its node the new `item` if it follows."""

    node: NodeKey
    path: str
    item: str | None


class NodeRenamed(msgspec.Struct, frozen=True):
    """Note that a note belongs to a node with another key now, and its `item`."""

    node: NodeKey
    to: NodeKey
    item: str | None
    """None if it has got another one already, which the file follows."""


class GiveItem(msgspec.Struct, frozen=True):
    """Give a node an item of its own, as it has none, or another one has the same."""

    node: NodeKey
    item: str
    first: NodeKey | None = None
    """The node that keeps the item. If their notes are equal, they become one."""


class NoteSame(msgspec.Struct, frozen=True):
    """Note that a file has the same content, although it was touched."""

    node: NodeKey
    mark: FileMark


class Forget(msgspec.Struct, frozen=True):
    """Forget a note that is gone on both sides."""

    node: NodeKey


NoteAction: TypeAlias = (
    TakeFile
    | WriteFile
    | MoveFile
    | RemoveFile
    | RemoveNode
    | NoteMoved
    | NodeRenamed
    | GiveItem
    | NoteSame
    | Forget
)


class Known(msgspec.Struct, frozen=True):
    """All that is known of a folder and its source."""

    agreed: Mapping[NodeKey, AgreedNote]
    nodes: Mapping[NodeKey, NodeNow]
    paths: Mapping[str, NodeKey]
    """The node of each path in the folder."""
    is_folding: bool = False
    """Whether the disk takes names for one that differ only in case."""
    refused: Container[str] = ()
    """Paths that the disk does not allow."""
    likely: Mapping[str, NodeKey] = {}
    """New files that seem to be known notes under other names, with other text."""
    heirs: Mapping[NodeKey, NodeKey] = {}
    """Nodes that have all of a known note whose own node is gone, with that node."""
    parting: Container[NodeKey] = ()
    """Known notes whose files must become new nodes, see `first_meetings`."""
    is_read_only: bool = False
    """Whether the graph cannot follow the files: a file that is gone comes back."""


def plan(
    known: Known, files: Mapping[str, FileNow | None], touched: Collection[NodeKey]
) -> list[NoteAction]:
    """Return the next action for each note, those that free paths first.

    `files` has what is now at each path that may have changed, `touched` the nodes that
    may have. Later actions for the same note follow from another plan. If nodes get
    other keys or items, all else waits for the next one.
    """
    found = {
        path: file
        for path, file in files.items()
        if file is not None and path not in known.paths
    }
    moved = {} if known.is_read_only else _moved(known, files, found)
    changed = (known.paths[path] for path in files if path in known.paths)
    concerned = dict.fromkeys((*changed, *touched))
    renamed: list[NoteAction] = list(_renamed(known, concerned))
    if not known.is_read_only:
        renamed += _clashes(known, concerned)
    if renamed:
        return renamed
    planner = _Planner(known, files, moved)
    actions = [each for node in concerned for each in planner.known_note(node)]
    reached = {*moved.values()}
    new = {path: file for path, file in found.items() if path not in reached}
    actions += planner.new_notes(new, concerned)
    return sorted(actions, key=lambda each: isinstance(each, WriteFile | TakeFile))


class _Planner:
    """Compares the three states of notes."""

    def __init__(
        self,
        known: Known,
        files: Mapping[str, FileNow | None],
        moved: Mapping[NodeKey, str],
    ) -> None:
        self._known = known
        self._files = files
        self._moved = moved
        self._fold = folded if known.is_folding else item_at
        self._taken = {self._fold(path) for path in known.paths} | {
            self._fold(path) for path, file in files.items() if file is not None
        }

    def known_note(self, key: NodeKey) -> Iterator[NoteAction]:
        """Yield what to do with a note that was agreed on before."""
        agreed, node = self._known.agreed.get(key), self._known.nodes.get(key)
        if agreed is None:
            return
        is_touched = agreed.path in self._files
        file = self._files.get(agreed.path)
        if key in self._moved or (is_touched and file is None):
            yield self._without_file(agreed, node)
        elif key in self._known.parting or (file and file.digest != agreed.digest):
            yield TakeFile(agreed.path, key)
        elif node is None:
            yield RemoveFile(key)
        elif (path := self._better_path(node, agreed.path)) is not None:
            if file is not None and file.mark != agreed.file:
                yield NoteSame(key, file.mark)  # the disk may refuse the name for good
            yield MoveFile(key, path)
        elif node.state != agreed.state:
            yield WriteFile(key, agreed.path)
        elif file is not None and file.mark != agreed.file:
            yield NoteSame(key, file.mark)

    def new_notes(
        self, found: Mapping[str, FileNow], touched: Iterable[NodeKey]
    ) -> Iterator[NoteAction]:
        """Yield what to do with files and nodes that were never agreed on."""
        fresh = (key for key in touched if key not in self._known.agreed)
        nodes = [self._known.nodes[key] for key in fresh if key in self._known.nodes]
        waiting = {node.item: node for node in reversed(nodes)}
        met = {path: waiting.pop(item_at(path), None) for path in found}
        for path, node in met.items():
            yield TakeFile(path, None if node is None else node.key)
        with_files = {node.key for node in met.values() if node is not None}
        for node in nodes:
            if node.key not in with_files and is_safe_item(node.item):
                yield WriteFile(node.key, self._take_path(self._path_of(node), node))

    def _better_path(self, node: NodeNow, present: str) -> str | None:
        """Return a path that is nearer to the one of a node than the present one."""
        wanted = self._path_of(node)
        if item_at(wanted) == item_at(present) or not is_safe_item(node.item):
            return None
        self._taken.discard(self._fold(present))
        path = self._take_path(wanted, node)
        return None if item_at(path) == item_at(present) else path

    def _path_of(self, node: NodeNow) -> str:
        """Return the path that a node has on each device whose disk allows it.

        Of several nodes with one item, the first has it as its path.
        """
        is_first = self._first_keys[self._fold(node.item)] == node.key
        path = node.item if is_first else marked_path(node.item, node.key)
        return portable_path(path) if item_at(path) in self._known.refused else path

    @cached_property
    def _first_keys(self) -> Mapping[str, NodeKey]:
        first: dict[str, NodeKey] = {}
        for node in self._known.nodes.values():
            name = self._fold(node.item)
            first[name] = min(node.key, first.get(name, node.key))
        return first

    def _take_path(self, wanted: str, node: NodeNow) -> str:
        """Return a free path; the wanted one may be free in the next round."""
        path = wanted
        while self._fold(path) in self._taken:
            path = marked_path(path, node.key)
        self._taken.add(self._fold(path))
        return path

    def _without_file(self, agreed: AgreedNote, node: NodeNow | None) -> NoteAction:
        path = self._moved.get(agreed.node)
        if path is not None:
            return moved_note(agreed, node, path)
        if node is None:
            return Forget(agreed.node)
        is_same = (node.item, node.state) == (agreed.item, agreed.state)
        if is_same and not self._known.is_read_only:
            return RemoveNode(agreed.node)
        return WriteFile(agreed.node, agreed.path, is_gone=True)


def free_item(
    path: str, agreed: Mapping[NodeKey, AgreedNote], nodes: Mapping[NodeKey, NodeNow]
) -> str:
    """Return the item of a new file; another one if a known note has it already.

    That may have got it elsewhere, and still have another path here.
    """
    item = item_at(path)
    is_taken = any(
        item == each.item or (key in nodes and item == nodes[key].item)
        for key, each in agreed.items()
    )
    return marked_path(item, NodeKey(path)) if is_taken else item


def moved_note(agreed: AgreedNote, node: NodeNow | None, path: str) -> NoteMoved:
    """Return what follows if a file has another path; a new name of its node wins."""
    is_followed = node is not None and node.item == agreed.item
    return NoteMoved(agreed.node, path, item_at(path) if is_followed else None)


def _renamed(known: Known, touched: Iterable[NodeKey]) -> Iterator[NodeRenamed]:
    """Yield the notes whose nodes got other keys.

    A note that was called like its node follows it.
    """
    left = {
        each.item: each
        for each in known.agreed.values()
        if each.node not in known.nodes and each.node not in known.parting
    }
    for key in touched:
        node = known.nodes.get(key)
        if node is None or key in known.agreed:
            continue
        former = known.agreed.get(known.heirs.get(key, key))
        agreed = left.pop(node.item if former is None else former.item, None)
        if agreed is None:
            continue
        item = f"{key}{SUFFIX}"
        is_named = agreed.item == f"{agreed.node}{SUFFIX}" and is_safe_item(item)
        is_named = is_named and not node.is_born_as_file
        if node.item != agreed.item or known.is_read_only:
            yield NodeRenamed(agreed.node, key, None)
        else:
            yield NodeRenamed(agreed.node, key, item if is_named else agreed.item)


def _clashes(known: Known, touched: Iterable[NodeKey]) -> Iterator[GiveItem]:
    """Yield items for new nodes, and for those that have the same as another one.

    The first one keeps it. Two devices may have given it to two notes while they were
    apart.
    """
    items = {known.nodes[key].item for key in touched if key in known.nodes}
    sharing = defaultdict[str, list[tuple[bool, NodeKey]]](list)
    for node in known.nodes.values():
        if node.item in items:
            sharing[node.item].append((node.is_new, node.key))
    for item, nodes in sharing.items():
        (is_new, first), *others = sorted(nodes)
        if is_new:
            yield GiveItem(first, item)
        for _, key in others:
            yield GiveItem(key, marked_path(item, key), first)


def _moved(
    known: Known, files: Mapping[str, FileNow | None], found: Mapping[str, FileNow]
) -> dict[NodeKey, str]:
    """Return the new paths of files that have only another name.

    It can be the former name of a note that was renamed as well, and so on.
    """
    gone: list[AgreedNote] = []
    same = defaultdict[bytes, dict[str, None]](dict)
    passed_on = defaultdict[bytes, list[str]](list)
    for path, file in files.items():
        if path not in known.paths:
            if file is not None:
                same[file.digest][path] = None
        elif file is None:
            gone.append(known.agreed[known.paths[path]])
        elif file.digest != known.agreed[known.paths[path]].digest:
            passed_on[file.digest].append(path)
    inodes = {file.mark.inode: path for path, file in found.items()}
    moved: dict[NodeKey, str] = {}
    chains: dict[NodeKey, dict[NodeKey, str]] = {}
    for each in gone:
        note, others = each, dict[NodeKey, str]()
        while not same[note.digest] and passed_on[note.digest]:
            path = others[note.node] = passed_on[note.digest].pop()
            note = known.agreed[known.paths[path]]
        paths = same[note.digest]
        if paths:
            best = _best(note, paths, inodes)
            del paths[best]
            moved |= others
            moved[note.node] = best
        else:
            chains[note.node] = others
    reached = {*moved.values()}
    for path, key in known.likely.items():
        if path in found and key not in moved and path not in reached:
            moved |= chains.get(key, {}) | {key: path}
    return moved


def _best(agreed: AgreedNote, paths: Collection[str], inodes: Mapping[int, str]) -> str:
    """Return which of some files with the bytes of a note is most likely its own."""
    same_file = inodes.get(agreed.file.inode, "")
    if same_file in paths:
        return same_file
    name = agreed.path.rpartition("/")[2]
    return max(islice(paths, _COMPARED), key=lambda e: e.rpartition("/")[2] == name)
