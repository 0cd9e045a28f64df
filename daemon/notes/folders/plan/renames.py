"""Detects moved files and rekeyed nodes."""

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from itertools import islice
from posixpath import basename, split
from typing import Final

from crdt.graph.origin import item_tag, joined_path
from crdt.ids import NodeKey
from crdt.store.sources.notes_folders import BaselineEntry
from daemon.formats.markdown.notes import SUFFIX
from daemon.notes.folders.note_paths import (
    SyncKind,
    is_kept_note,
    is_safe_path,
    item_at,
    kind_at,
    marked_path,
)
from daemon.notes.folders.plan.actions import FileMoved, GiveItem, NodeRenamed
from daemon.notes.folders.plan.states import (
    Absence,
    FileNow,
    FolderNodes,
    Known,
    NodeNow,
    Scanned,
)

_COMPARED: Final = 100


def file_moved(known: Known, key: NodeKey, path: str, files: Scanned) -> FileMoved:
    """Return the action for a moved file."""
    node, entry = known.nodes.visible.get(key), known.baseline.entries[key]
    if node is None:
        return FileMoved(key, path, None)
    # Moving a file sets its change time; moving its folder does not.
    is_untouched = (file := files.get(path)) is not None and file.mark == entry.file
    folder, name = split(entry.path)
    is_left = is_untouched and folder and name == basename(path)
    item, with_folder = item_at(path), bool(is_left) and not known.has(folder)
    if with_folder:  # the file may not have got the name of its item yet
        item = joined_path(item_at(entry.path), item, entry.item) or item
    new = item_after_move(node, entry.item, item, with_folder=with_folder)
    return FileMoved(key, path, new, with_folder)


def item_after_move(
    node: NodeNow, former: str, item: str, *, with_folder: bool
) -> str | None:
    """Return the new item of a node whose file went from `former` to `item`, if any.

    A concurrent change of the node's path wins, unless one side changed the folder and
    the other the name, or the node has only followed its folder.
    """
    if node.item == former:
        return item
    is_stronger = not with_folder and item_tag(former) in node.folder_renames
    return joined_path(former, item, node.item) or (item if is_stronger else None)


def renamed_nodes(known: Known, touched: Iterable[NodeKey]) -> Iterator[NodeRenamed]:
    """Yield an action for each file whose node got a new key.

    A file that was named after its node is renamed, too.
    """
    entries = known.baseline.entries
    left = {
        entries[key].item: entries[key]
        for key, why in known.nodes.absent.items()
        if key in entries and why is not Absence.MIXED
    }
    for key in touched:
        node = known.nodes.visible.get(key)
        if node is None or key in entries:
            continue
        former = entries.get(known.heirs.get(key, key))
        entry = left.pop(node.item if former is None else former.item, None)
        if entry is None:
            continue
        if node.file and former is None and node.file.hash != entry.digest.hex():
            continue  # the versions of two attachments cannot be compared
        item = f"{key}{SUFFIX}"
        is_named = entry.item == f"{entry.node}{SUFFIX}" and is_kept_note(item)
        is_named = is_named and is_safe_path(item) and not node.is_born_as_file
        if node.item != entry.item or known.is_read_only or node.file:
            yield NodeRenamed(entry.node, key, None)
        else:
            yield NodeRenamed(entry.node, key, item if is_named else entry.item)


def clashes(nodes: FolderNodes, touched: Iterable[NodeKey]) -> Iterator[GiveItem]:
    """Yield actions that assign paths to new nodes, and to nodes whose paths clash.

    The first node keeps the path. Two devices may have used it for different files
    while offline. A note that has left for another space comes last.
    """
    for item in sorted({nodes.visible[e].item for e in touched if e in nodes.visible}):
        named = nodes.with_item(item)
        first, *others = sorted(named, key=lambda e: (e.is_new, e.has_left, e.key))
        if first.is_new:
            yield GiveItem(first.key, item)
        for each in others:
            yield GiveItem(each.key, marked_path(item, each.key), first.key)


def moved_files(
    known: Known, files: Scanned, found: Mapping[str, FileNow]
) -> dict[NodeKey, str]:
    """Return the new paths of renamed files: those with unchanged content, and the
    likely renames in `known`.

    Renames may form chains: a new path can be the former path of another renamed file.
    They may also form cycles, as when two files swap their names.
    """
    entries, keys = known.baseline.entries, known.baseline.paths
    gone: list[BaselineEntry] = []
    same = defaultdict[bytes, dict[str, None]](dict)
    passed_on = defaultdict[bytes, list[str]](list)
    for path, file in files.items():
        if kind_at(path) is SyncKind.EDITOR:
            continue  # its path is its identity
        if path not in keys:
            if file is not None:
                same[file.digest][path] = None
        elif file is None:
            gone.append(entries[keys[path]])
        elif file.digest != entries[keys[path]].digest:
            passed_on[file.digest].append(path)
    inodes = {file.mark.inode: path for path, file in found.items()}
    moved: dict[NodeKey, str] = {}
    chains: dict[NodeKey, dict[NodeKey, str]] = {}
    for each in gone:
        entry, others = each, dict[NodeKey, str]()
        while not same[entry.digest] and passed_on[entry.digest]:
            path = others[entry.node] = passed_on[entry.digest].pop()
            entry = entries[keys[path]]
        paths = same[entry.digest]
        if paths:
            best = _best(entry, paths, inodes)
            del paths[best]
            moved |= others
            moved[entry.node] = best
        else:
            chains[entry.node] = others
    reached = {*moved.values()}
    for path, key in known.likely.items():
        if path in found and key not in moved and path not in reached:
            moved |= chains.get(key, {}) | {key: path}
    return moved | _swapped(known, passed_on)


def _swapped(
    known: Known, passed_on: Mapping[bytes, Sequence[str]]
) -> dict[NodeKey, str]:
    """Return the new paths of known files that have only taken each other's paths.

    `passed_on` has the paths of changed known files, by their present digests.
    """
    entries = (known.baseline.at(e[0]) for e in passed_on.values() if len(e) == 1)
    targets = {
        entry.path: paths[0]
        for entry in filter(None, entries)
        if len(paths := passed_on.get(entry.digest, ())) == 1
        if kind_at(paths[0]) is kind_at(entry.path)
    }
    edited = {known.baseline.entries[e].path: at for at, e in known.swapped.items()}
    targets = edited | targets
    moved: dict[NodeKey, str] = {}
    for start in [*targets]:
        chain, path = dict[NodeKey, str](), start
        while path in targets:
            key, path = known.baseline.paths[path], targets.pop(path)
            chain[key] = path
        if path == start:
            moved |= chain
    return moved


def _best(
    entry: BaselineEntry, paths: Collection[str], inodes: Mapping[int, str]
) -> str:
    """Pick the likeliest new path of a file among `paths` with identical content."""
    same_file = inodes.get(entry.file.inode, "")
    if same_file in paths:
        return same_file
    name = entry.path.rpartition("/")[2]
    return max(islice(paths, _COMPARED), key=lambda e: e.rpartition("/")[2] == name)
