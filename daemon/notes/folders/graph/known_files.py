"""Checks whether a folder would add anything new to a space."""

from collections.abc import Mapping
from functools import partial
from pathlib import Path

from crdt.read_model.graph_view import any_node
from crdt.read_model.origins import item_key
from crdt.replica.replica import Replica
from crdt.store.sources.notes_folders import FileMark
from daemon.attachments.described import described_file
from daemon.formats.markdown.notes import MAX_NOTE_BYTES, is_note
from daemon.formats.tar import ArchivedFile
from daemon.notes.folders.disk.errors import NoteChangedError
from daemon.notes.folders.graph.first_meetings import is_version_of
from daemon.notes.folders.in_owner import InOwner
from daemon.notes.folders.note_paths import item_at
from daemon.notes.folders.notes_disk import disk_at
from daemon.notes.folders.plan.versions import had_file


def are_known(
    in_owner: InOwner, source: str, folder: Path, files: Mapping[str, FileMark]
) -> bool:
    """Whether each file is a present or former version of a node. This blocks."""
    disk = disk_at(folder)

    def is_known(path: str, mark: FileMark) -> bool:
        if is_note(path):
            content = disk.contents([path], MAX_NOTE_BYTES).get(path)
        else:
            content = disk.sha256(path, mark)
        return content is not None and in_owner(
            partial(_is_version, source=source, item=item_at(path), content=content)
        )

    try:
        return all(is_known(path, mark) for path, mark in files.items())
    except NoteChangedError:
        return False


def _is_version(replica: Replica, source: str, item: str, content: bytes) -> bool:
    """Whether a file is a version of the node at `item`; `content` is a note's bytes or
    an attachment's hash.
    """
    key = replica.read_store(partial(item_key, source=source, item=item))
    if key is None or (node := any_node(replica, key)) is None:
        return False
    if not is_note(item):
        file = described_file(node)
        return file is not None and had_file(file, content)
    return is_version_of(replica, key, ArchivedFile(item, content))
