"""Recognises a notes folder that was moved, or removed and added again.

Such a folder keeps its baseline, so what was done in it meanwhile syncs as usual. Rule:
only the very same folder does. In a copy, a missing file need not be a deleted one.
Nor is it in a folder that the person had stopped syncing, unless they say so.
"""

import os
from collections.abc import Mapping
from functools import partial
from pathlib import Path

from msgspec.structs import replace

from crdt.replica.replica import Replica
from crdt.store.sources.notes_folders import BaselineEntry, NotesFolder, read_agreed
from daemon.notes.folders.in_owner import InOwner
from daemon.notes.folders.notes_disk import disk_at


def former_folder(
    in_owner: InOwner, path: str, stored: Mapping[int, NotesFolder]
) -> int | None:
    """Return the number of the stored folder that is now at `path`. This blocks.

    A new folder can get the inode of a deleted one. So a file must prove it too, by its
    change time, which no copy has.
    """
    disk = disk_at(Path(path))
    inode = _inode(path)
    for number, each in stored.items():
        is_free = each.is_removed or _inode(each.path) != inode
        if inode and each.inode == inode and is_free and not each.is_restored:
            baseline = in_owner(partial(_baseline, folder=number))
            if any(entry.file.proves(disk.mark(entry.path)) for entry in baseline):
                return number
    return None


def continuing(former: NotesFolder, added: NotesFolder) -> NotesFolder:
    """Return the settings of a folder that is `added` in place of a `former` one.

    A moved folder keeps its options, and gains the new ones.
    """
    kept = replace(
        added,
        mark=former.mark,
        is_joining=former.is_joining,
        is_founding=former.is_founding,
        backup_ms=former.backup_ms,
        added_ms=former.added_ms,
        shared_paths=former.shared_paths,
        inner_mounts=former.inner_mounts,
    )
    if former.is_removed:
        return kept
    settings, plugins = (
        former if is_on else added
        for is_on in (former.syncs_settings, former.syncs_plugins)
    )
    return replace(
        kept,
        restores_missing=former.restores_missing,
        has_new_thoughts=former.has_new_thoughts or added.has_new_thoughts,
        has_status_note=former.has_status_note or added.has_status_note,
        syncs_settings=settings.syncs_settings,
        settings_since_ms=settings.settings_since_ms,
        syncs_plugins=plugins.syncs_plugins,
        plugins_since_ms=plugins.plugins_since_ms,
    )


def _baseline(replica: Replica, folder: int) -> list[BaselineEntry]:
    return replica.read_store(partial(read_agreed, folder=folder))


def _inode(path: str) -> int:
    try:
        return os.stat(path).st_ino % 2**64
    except OSError:
        return 0
