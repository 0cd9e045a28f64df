"""Pairs the files of an exported folder with the nodes that they were exported from.

The file of a note without an origin is named after its label, so only the export's
hidden file identifies its node. Without that it would become a second node.
"""

from collections.abc import Collection, Mapping
from functools import partial

from crdt.errors import InvalidError
from crdt.graph.commands import Executable, PutBody, SetOrigin
from crdt.graph.origin import Origin, origin_of
from crdt.ids import NodeKey
from crdt.read_model.graph_view import visible_node
from crdt.read_model.origins import item_keys
from crdt.replica.replica import Replica
from crdt.store.sources.notes_folders import (
    UNMARKED,
    BaselineEntry,
    content_digest,
    read_agreed,
)
from daemon.formats.markdown.graph_file import (
    GRAPH_FILE,
    MAX_GRAPH_FILE_BYTES,
    GraphFile,
    digest_of,
)
from daemon.formats.markdown.note_bytes import shown_text
from daemon.formats.markdown.note_names import folded
from daemon.formats.markdown.notes import MAX_NOTE_BYTES, SUFFIX, is_note
from daemon.formats.records import ExportedNode
from daemon.notes.folders.graph.folder_source import FolderSource
from daemon.notes.folders.in_owner import InOwner, in_groups
from daemon.notes.folders.note_paths import is_kept_attachment, is_kept_note, item_at
from daemon.notes.folders.notes_disk import NotesDisk


def adopt_exported(in_owner: InOwner, source: FolderSource, disk: NotesDisk) -> None:
    """Pair an export's files with their nodes, if those have no file yet. Blocks."""
    content = disk.contents([GRAPH_FILE], MAX_GRAPH_FILE_BYTES).get(GRAPH_FILE)
    if not content:
        return
    try:
        export = GraphFile(content)
    except InvalidError:
        return  # as in an import, the notes are read without it
    paths = disk.scan(lambda path: is_kept_note(path) or is_kept_attachment(path))
    keys = _unclaimed(in_owner, source, export, paths)
    # All get their names first, because notes link to each other by them.
    adopted: dict[str, NodeKey] = {}
    for group in in_groups([*keys]):
        some = {path: keys[path] for path in group}
        adopted |= in_owner(partial(_adopt, source=source, export=export, keys=some))
    for group in in_groups([*filter(is_note, adopted)]):
        files = disk.contents(group, MAX_NOTE_BYTES)
        in_owner(partial(_agree, source=source, export=export, files=files))


def _unclaimed(
    in_owner: InOwner, source: FolderSource, export: GraphFile, paths: Collection[str]
) -> dict[str, NodeKey]:
    """Return the exported node of each file that belongs to no other node yet."""
    items = in_owner(lambda e: e.read_store(partial(item_keys, source=source.name)))
    read = partial(read_agreed, folder=source.folder)
    agreed = {each.path for each in in_owner(lambda e: e.read_store(read))}
    exported = export.files | {at: NodeKey(e.key) for at, e in export.notes.items()}
    return {
        path: key
        for path in paths
        if path not in agreed and (key := exported.get(folded(path))) in export.nodes
        if key is not None and items.get(item_at(path), key) == key
    }


def _adopt(
    replica: Replica,
    source: FolderSource,
    export: GraphFile,
    keys: Mapping[str, NodeKey],
) -> dict[str, NodeKey]:
    """Set the nodes' origins to their exported files; return the paired keys
    by path.
    """
    adopted: dict[str, NodeKey] = {}
    commands: list[Executable] = []
    for path, key in keys.items():
        node, origin = visible_node(replica, key), Origin(source.name, item_at(path))
        if node is None or node.created_ms != export.nodes[key].created_ms:
            continue
        # A thought that has a note and a file keeps the note as its origin.
        if origin_of(node) is None and (is_note(path) or not node.has_body):
            commands.append(SetOrigin(key=key, origin=origin))
            adopted[path] = key
            line = export.notes.get(folded(path))
            if line is not None and line.shows_label and not node.has_body:
                # Else the label would be removed from the text of the file.
                text = shown_text(ExportedNode(node), origin.item[: -len(SUFFIX)])
                commands.append(PutBody(key, text, keeps_time=True))
        # A crash may have come before the baseline was stored.
        elif origin_of(node) == origin:
            adopted[path] = key
    if commands:
        source.write(replica, commands=commands)
        source.shown.forget_names()
    return adopted


def _agree(
    replica: Replica,
    source: FolderSource,
    export: GraphFile,
    files: Mapping[str, bytes],
) -> None:
    """Record the exported contents as the notes' baseline, so that only later edits
    count.

    If both the file and the node have changed, they are merged as in any new folder.
    """
    notes: list[BaselineEntry] = []
    bases: list[tuple[NodeKey, bytes]] = []
    for path, content in files.items():
        line = export.notes[folded(path)]
        key, base = NodeKey(line.key), content
        if digest_of(base) != line.digest and source.shown.now(replica, key):
            base = source.shown.content(replica, key)
        if digest_of(base) == line.digest:
            digest = content_digest(base)
            notes.append(BaselineEntry(key, item_at(path), path, UNMARKED, digest, b""))
            bases.append((key, base))
    source.write(replica, notes, bases)
