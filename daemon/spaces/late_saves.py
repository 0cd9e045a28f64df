"""Forwards a save at the former path of a note that has left a shared folder."""

import asyncio
from collections.abc import Sequence
from functools import partial
from pathlib import Path

from crdt.graph.moves import PERSONAL, NoteRef
from crdt.graph.origin import item_in, origin_of, was_erased_unaware
from crdt.graph.records import Node
from crdt.ids import NodeKey
from crdt.read_model.graph_view import any_node, visible_node
from crdt.replica.replica import Replica
from crdt.store.sources.notes_folders import read_agreed, read_notes_folders
from daemon.notes.folders.graph.departures import Edit, Successors
from daemon.notes.folders.graph.former_files import closest, last_contents
from daemon.notes.folders.note_paths import local_path
from daemon.notes.folders.scan.vault_scan import KeptSave, SaveOutcome
from daemon.spaces.late_changes import LateChanges
from daemon.spaces.open_space import RunningSpace


async def forward_save(
    changes: LateChanges,
    space: str,
    node: Node,
    versions: Sequence[bytes],
    saved: bytes,
) -> SaveOutcome:
    """Merge a save into the successor of a moved `node`, if it gets no new readers
    there and would get some here. `versions` are the node's former files.
    """
    await changes.update_records()
    graph, source = changes.records.graph, NoteRef.of(space, node)
    if not graph.moves_of(source):
        return KeptSave.EDIT  # whoever moved it forwards the edit
    if (end := await changes.successor(ends := graph.successors(source))) is None:
        are_erased = [await _is_erased(changes, each) for each in ends]
        return KeptSave.ERASED if any(are_erased) else KeptSave.NEW
    target = changes.spaces[end.space]
    files = await target.owner.run(partial(_files_of, end.key))
    if not await asyncio.to_thread(all, map(Path.exists, files)):
        return KeptSave.NEW
    folders = changes.spaces[space].notes_folders.paths
    is_inside = any(each.is_relative_to(at) for each in files for at in folders)
    if is_inside and end.space == PERSONAL != space:
        return KeptSave.NEW  # it is the successor's file, whose folder is shared again
    if not versions or space == PERSONAL or end.space not in (PERSONAL, space):
        return KeptSave.EDIT
    path = await target.owner.run(partial(_merge, target, end.key, versions, saved))
    return path or KeptSave.EDIT


async def _is_erased(changes: LateChanges, note: NoteRef) -> bool:
    space = changes.spaces.get(note.space)
    node = await space.owner.run(partial(any_node, key=note.key)) if space else None
    return node is not None and was_erased_unaware(node)


def _files_of(key: NodeKey, replica: Replica) -> list[Path]:
    """Return the files that a node had on this device when they last synced.

    After a rejoin or a restore, a folder's baseline may lack the node. Its item counts
    then, or a file that was moved back from there would be taken for a save.
    """
    node, found = visible_node(replica, key), list[Path]()
    origin = None if node is None else origin_of(node)
    for number, folder in replica.read_store(read_notes_folders).items():
        entries = replica.read_store(partial(read_agreed, folder=number))
        paths = [each.path for each in entries if each.node == key]
        if folder.is_joining and origin and origin.source == folder.source:
            paths = paths or [local_path(origin.item)]
        found += (Path(folder.path, each) for each in paths)
    return found


def _merge(
    space: RunningSpace,
    key: NodeKey,
    versions: Sequence[bytes],
    saved: bytes,
    replica: Replica,
) -> str | None:
    """Merge a save into a note; return the note's path, or None if that fails."""
    # An editor goes on from its last save, which only the successor has.
    base = closest(saved, [*last_contents(replica, key), *versions])
    successors = Successors(space.notes_folders.linker(replica), space.wall_ms())
    node = visible_node(replica, key)
    is_merged = replica.may_write and successors.merge(key, Edit(base, saved))
    return item_in(node.metadata) if node and is_merged else None
