"""Finds the baseline of a folder that is new or was away. All functions block."""

from collections.abc import Callable, Collection, Iterable, Sequence, Set
from functools import partial

from msgspec.structs import replace

from crdt.graph.origin import item_in
from crdt.read_model.graph_view import visible_node
from crdt.read_model.origins import item_keys
from crdt.replica.replica import Replica
from crdt.store.sources.notes_folders import IGNORED, BaselineEntry
from daemon.formats.markdown.notes import MAX_NOTE_BYTES, is_note
from daemon.notes.folders.graph import old_copies
from daemon.notes.folders.graph.departures import NewPath
from daemon.notes.folders.graph.exported_thoughts import adopt_exported
from daemon.notes.folders.graph.folder_graph import FolderGraph
from daemon.notes.folders.graph.resuming import Resumption, is_behind
from daemon.notes.folders.in_owner import in_groups
from daemon.notes.folders.ledger.frames import LedgerFrame
from daemon.notes.folders.match.evidence import identities
from daemon.notes.folders.note_paths import is_synced, item_at
from daemon.notes.folders.notes_disk import NotesDisk


def join(
    graph: FolderGraph, disk: NotesDisk, elsewhere: Callable[[], Set[object]]
) -> None:
    """Find the baseline of a folder that is new or was away.

    `elsewhere` returns the `identities` of the files in other spaces' folders.
    """
    if graph.settings.is_joining:
        if graph.settings.is_founding:
            graph.namesakes.announce(is_read=False)
        _resume(graph, disk, graph.ledger.read() if graph.ledger else [])
    if graph.settings.restores_missing:
        # Like formerly ignored files, these are written again unless renamed.
        missing = [each for each in graph.load() if not disk.mark(each.path)]
        if missing and (moved := elsewhere()):
            missing = [
                e for e in missing if moved.isdisjoint(identities(e.path, e.file))
            ]
        graph.save(
            [replace(e, file=IGNORED, planned=None) for e in missing if e.digest],
            gone=[each.node for each in missing if not each.digest],
        )
        graph.folders.write(set(), {})
        graph.update_settings(restores_missing=False)


def _resume(graph: FolderGraph, disk: NotesDisk, frames: Sequence[LedgerFrame]) -> None:
    """Take the baseline from the ledger's `frames`. Without any, the folder is an
    outdated copy: its files and exports are paired with their nodes.
    """
    stored, settings = graph.load(), graph.settings
    found = Resumption(graph.read, graph.folder_source, disk, graph.is_current)
    found.find(frames, stored)
    given = stored if settings.has_bases else []
    taken = {each for entry in given for each in (entry.node, entry.path)}
    entries = [e for e in found.entries if taken.isdisjoint((e.node, e.path))]
    kept = taken | {each.node for each in entries}
    graph.save([], gone=[each.node for each in stored if each.node not in kept])
    for group in in_groups(entries):
        graph.save(group, found.contents(group))
    graph.intake.stale_saves.keep_replaced(found.replaced)
    for group in in_groups([e for e in given if e.item != item_at(e.path)]):
        if renamed := graph.read(partial(_renamed_while_unshared, group)):
            graph.rename(renamed)
    if not graph.is_read_only():
        adopt_exported(graph.read, graph.folder_source, disk)
    files = disk.scan(is_synced).keys()
    pair_old_copies(
        graph, disk, files & found.undecided if found.is_original else files
    )
    times = (each.file.time_ns // 1_000_000 for each in stored)
    graph.update_settings(
        is_joining=False,
        has_bases=False,
        restores_missing=settings.restores_missing or not found.may_delete,
        backup_ms=max(times, default=1) if found.has_lost_texts else settings.backup_ms,
    )


def waits_for_changes(graph: FolderGraph) -> bool:
    """Whether a joining folder has changes that the store is yet to get."""
    frame = graph.ledger.last if graph.ledger and graph.settings.is_joining else None
    return frame is not None and graph.read(partial(is_behind, frame))


def pair_old_copies(
    graph: FolderGraph,
    disk: NotesDisk,
    paths: Iterable[str],
    former: Callable[[str], Sequence[bytes]] = lambda _: (),
) -> set[str]:
    """Create baseline entries for old copies of nodes; return the notes' paths.

    `former` returns the earlier contents of a note's file, the newest first.
    """
    entries, in_owner = graph.load(), graph.read
    unpaired = {*paths} - {each.path for each in entries}
    found = old_copies.possible_nodes(in_owner, graph.source, sorted(unpaired))
    notes = {path: found.pop(path) for path in [*filter(is_note, found)]}
    read = partial(_versions, disk, former=former)
    paired, keys = set[str](), {each.node for each in entries}
    for based in old_copies.old_notes(in_owner, notes, read, keys):
        graph.save_bases(based)
        paired.update(entry.path for entry, _ in based)
    graph.save(old_copies.old_attachments(in_owner, found, disk))
    return paired


def unknown_files(graph: FolderGraph, disk: NotesDisk) -> set[str]:
    """Return the files that no node of the source has, not even in the trash.

    A file is known if it equals a version of a node that was renamed since.
    """
    in_owner, read = graph.read, partial(item_keys, source=graph.source)
    known = in_owner(lambda replica: replica.read_store(read))
    paths = {path for path in disk.scan(is_synced) if item_at(path) not in known}
    found = old_copies.possible_nodes(in_owner, graph.source, sorted(paths))
    notes = {path: found.pop(path) for path in [*filter(is_note, found)]}
    for based in old_copies.old_notes(in_owner, notes, partial(_versions, disk), ()):
        paths -= {entry.path for entry, base in based if base is not None}
    return paths - {e.path for e in old_copies.old_attachments(in_owner, found, disk)}


def _renamed_while_unshared(
    entries: Sequence[BaselineEntry], replica: Replica
) -> list[BaselineEntry]:
    """Return entries with the items that their nodes get from their files' new paths.

    A part of a path that a member has changed meanwhile stays.
    """
    renamed = list[BaselineEntry]()
    for each in () if replica.is_read_only else entries:
        node = visible_node(replica, each.node)
        if node and (item := item_in(node.metadata)):
            path = NewPath(each.item, item_at(each.path), with_folder=True)
            renamed.append(replace(each, item=path.applied(item)))
    return renamed


def _versions(
    disk: NotesDisk,
    paths: Collection[str],
    former: Callable[[str], Sequence[bytes]] = lambda _: (),
) -> dict[str, list[bytes]]:
    """Return the content of each note file, followed by its `former` contents."""
    contents = disk.contents(paths, MAX_NOTE_BYTES)
    return {path: [each, *former(path)] for path, each in contents.items()}
