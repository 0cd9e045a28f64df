"""Finds a shared folder that was renamed or moved in its vault, by its marker."""

import asyncio
from pathlib import Path

from daemon.formats.folder_marker import is_marked_for
from daemon.notes.folders.crossing import marked_folders
from daemon.notes.folders.disk.marker_stamp import has_moved_marker
from daemon.notes.folders.report import NotesFolderReport
from daemon.spaces.open_space import RunningSpace


async def find_renamed(
    personal: RunningSpace, space: RunningSpace, folder: NotesFolderReport
) -> Path | None:
    """Return the new path of a folder that was renamed on this device, if any."""
    vaults, used = personal.notes_folders.paths, space.notes_folders.paths
    stamp = await space.notes_folders.marker_stamp(folder.path)

    def find() -> list[Path]:
        roots = filter(Path.is_dir, map(Path, vaults))
        return [
            each
            for root in roots
            for each in marked_folders(root)
            if stamp and has_moved_marker(each, stamp)
            if is_marked_for(each, space.space) and str(each) not in used
        ]

    found = await asyncio.to_thread(find)
    # On FAT, a copy can have the same stamp.
    return found[0] if len(found) == 1 else None
