"""Keeps a file that the system lists, but cannot read, from counting as deleted.

It may have another path by now, as after its folder was renamed. Its content cannot
prove that, so its inode or its name has to do.
"""

import posixpath
from collections.abc import Callable, Iterator, Mapping
from functools import cache

from crdt.store.sources.notes_folders import FileMark
from daemon.notes.folders.disk.errors import UNOPENABLE
from daemon.notes.folders.notes_disk import NotesDisk
from daemon.notes.foreign_files import PLACEHOLDER


def still_listed(
    disk: NotesDisk,
    gone: Mapping[str, FileMark],
    found: Mapping[str, FileMark],
    skipped: Mapping[str, str],
    is_known: Callable[[str], bool],
) -> dict[str, str]:
    """Return the `gone` files that may only be unreadable, with the reasons.

    `found` and `skipped` are the results of a scan. `is_known` says whether a path is
    that of a synced file.
    """
    new = {path: mark for path, mark in found.items() if not is_known(path)}
    by_inode = {mark.inode: path for path, mark in new.items()}
    unread = [at for at, why in skipped.items() if why in {PLACEHOLDER, UNOPENABLE}]
    folders = [path for path in unread if path.endswith("/")]
    by_name: dict[str, list[str]] = {}
    for path in (*new, *(each for each in unread if not is_known(each))):
        by_name.setdefault(posixpath.basename(path), []).append(path)

    def candidates(path: str) -> Iterator[str]:
        folder, name = posixpath.split(path)
        if path in skipped:
            yield path
        same = by_inode.get(gone[path].inode)
        if same is not None and gone[path].is_renamed(new[same]):
            yield same
        yield from by_name.get(name, ())
        if folders and folder and not disk.has(folder):
            yield from folders

    why_unreadable = cache(disk.why_unreadable)  # many files may have one name
    reasons: dict[str, str] = {}
    for path in gone:
        for other in candidates(path):
            if (reason := why_unreadable(other)) is not None:
                disk.note_moved(path, other)
                reasons[path] = reason
                break
    return reasons
