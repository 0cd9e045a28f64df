"""Plans for moved files and rekeyed nodes."""

from collections.abc import Iterable, Iterator
from posixpath import basename, split

from crdt.graph.origin import item_tag, joined_folders, joined_path
from crdt.ids import NodeKey
from daemon.formats.markdown.notes import SUFFIX
from daemon.notes.folders.note_paths import (
    folded,
    is_kept_note,
    is_safe_path,
    item_at,
    numbered_paths,
)
from daemon.notes.folders.plan.actions import (
    FileAction,
    FileMoved,
    Forget,
    GiveItem,
    NodeRenamed,
    RemoveNode,
    TakeFile,
)
from daemon.notes.folders.plan.states import (
    Absence,
    FolderNodes,
    Known,
    NodeNow,
    Scanned,
)


def file_moved(known: Known, key: NodeKey, path: str, files: Scanned) -> FileMoved:
    """Return the action for a moved file."""
    node, entry = known.nodes.visible.get(key), known.baseline.entries[key]
    if node is None and known.nodes.absent.get(key) is not Absence.MOVED:
        return FileMoved(key, path, None)
    # Moving a file sets its change time; moving its folder does not.
    is_untouched = (file := files.get(path)) is not None and file.mark == entry.file
    folder, name = split(entry.path)
    is_left = is_untouched and folder and name == basename(path)
    item, with_folder = item_at(path), bool(is_left) and not known.has(folder)
    if name == basename(path):  # the file may not have got the name of its item yet
        item = joined_path(item_at(entry.path), item, entry.item) or item
    if node is None:
        return FileMoved(key, path, item, with_folder)
    new = item_after_move(node, entry.item, item, with_folder=with_folder)
    return FileMoved(key, path, new, with_folder)


def item_after_move(
    node: NodeNow, former: str, item: str, *, with_folder: bool
) -> str | None:
    """Return the new item of a node whose file went from `former` to `item`, if any.

    A concurrent change of the node's path wins, unless one side changed the folder and
    the other the name, or the node has only followed its folder. The renames of two
    nested folders both hold.
    """
    if node.item == former:
        return item
    joined = joined_path(former, item, node.item)
    if joined or item_tag(former) not in node.folder_renames:
        return joined
    return joined_folders(former, item, node.item) if with_folder else item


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
        is_equal = node.file is not None and node.file.hash == entry.digest.hex()
        if former is None and not is_equal:
            continue  # a path alone does not make it the same note
        item = f"{key}{SUFFIX}"
        is_named = entry.item == f"{entry.node}{SUFFIX}" and is_kept_note(item)
        is_named = is_named and is_safe_path(item) and not node.is_born_as_file
        if node.item != entry.item or known.is_read_only or node.file:
            yield NodeRenamed(entry.node, key, None)
        else:
            yield NodeRenamed(entry.node, key, item if is_named else entry.item)


def clashes(nodes: FolderNodes, touched: Iterable[NodeKey]) -> Iterator[GiveItem]:
    """Yield actions that assign paths to new nodes, and to nodes whose paths clash.

    The first node keeps the path, and the others are numbered. Two devices may have
    used it for different files while offline. A note that has left for another space
    comes last.
    """
    given = set[str]()
    for item in sorted({nodes.visible[e].item for e in touched if e in nodes.visible}):
        named = nodes.with_item(item)
        first, *others = sorted(named, key=lambda e: (e.is_new, e.has_left, e.key))
        if first.is_new:
            yield GiveItem(first.key, item)
        paths = numbered_paths(item)
        free = (e for e in paths if not nodes.named(e) and folded(e) not in given)
        for each, path in zip(others, free, strict=False):
            given.add(folded(path))
            yield GiveItem(each.key, path, first.key)


def displacements(known: Known, files: Scanned) -> list[FileAction]:
    """Return the actions for notes that moved while other files took their paths."""
    verdicts = known.verdicts
    if not verdicts.are_displaced:
        return []
    return [
        *(file_moved(known, key, at, files) for key, at in verdicts.renamed.items()),
        *(RemoveNode(key, to) for key, to in verdicts.crossed.items()),
    ]


def renames(
    known: Known, key: NodeKey, path: str, files: Scanned
) -> Iterator[FileAction]:
    """Yield the actions for a note whose file has a new path in its folder."""
    file, has_left = files.get(path), known.nodes.absent.get(key) is Absence.MOVED
    if has_left and file and file.mark.inode in known.visited:
        # It is back from another space. As a rename, it would be removed in both.
        yield from (Forget(key), TakeFile(path, None, item_at(path)))
    else:
        yield file_moved(known, key, path, files)
