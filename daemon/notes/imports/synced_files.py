"""Tells an import which files it must not convert, because a notes folder syncs them.

There they are attachments. If an import replaced them by notes, the notes folder would
delete the user's files.
"""

import os
from functools import partial

from crdt.read_model.origins import item_keys
from crdt.replica.replica import Replica
from crdt.store.sources.notes_folders import read_notes_folders
from daemon.formats.markdown.note_index import OTHER_SUFFIXES
from daemon.notes.imports.naming import source_name


def synced_files(replica: Replica, place: str, source: str) -> set[str] | None:
    """Return the paths that a notes folder syncs, which an import must not convert;
    None if the folder itself is imported.
    """
    found: set[str] = set()
    for folder in replica.read_store(read_notes_folders).values():
        is_named = bool(source) and source_name(source) == folder.source
        if is_named or (place and os.path.normpath(place) == folder.path):
            return None
        items = replica.read_store(partial(item_keys, source=folder.source))
        found.update(each for each in items if each.lower().endswith(OTHER_SUFFIXES))
    return found
