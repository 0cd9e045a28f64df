"""Makes a shared folder personal again, on all devices of the person.

Rules of this file:

1. The request only writes a record. Each device acts on it once, and may repeat that
   after a crash.
2. The space stops syncing the folder before the vault may read it.
3. The space keeps its notes, so nothing is deleted for the members.
4. The requesting device makes the personal notes. Only then do the others act, so each
   of their files is paired with its note instead of creating a duplicate.

This module loads the Markdown parser, so it is imported on first use.
"""

import asyncio
import os
import secrets
from functools import partial
from pathlib import Path
from typing import Final

import msgspec
from msgspec.structs import replace

from crdt.errors import InvalidError
from crdt.graph.folder_records import UnshareRecord
from crdt.ids import format_id
from daemon.formats.folder_marker import has_marker, marked_around, marked_space
from daemon.notes.folders.folder_checks import unmark
from daemon.notes.folders.graph.unshared_files import (
    UnsharedFolder,
    outdated_versions,
    personal_heirs,
    take_over,
)
from daemon.notes.folders.note_paths import item_at
from daemon.notes.folders.notes_disk import disk_at
from daemon.notes.folders.other_spaces import remove_marker
from daemon.notes.folders.report import NotesFolderReport
from daemon.spaces.moved_conflicts import carry_unshared
from daemon.spaces.open_space import RunningSpace, vault_around, wait_while
from daemon.spaces.person import PersonSpaces
from daemon.spaces.renamed_folders import find_renamed
from daemon.sync.store_and_forward.careful_renames import rename_if_free
from fractality_client.messages import Message

_ID_BYTES: Final = 8
_REST_SECONDS: Final = 4.0
_NOT_SHARED: Final = Message(
    "unshare.not_shared", "must be the folder of a shared space, or a copy of one"
)
_NESTED: Final = Message(
    "unshare.nested", "must not be inside a shared folder; move it out first"
)


async def request_unshare(person: PersonSpaces, path: Path) -> str | None:
    """Begin to unshare a folder; return the id of its space, if that is known.

    Raises `InvalidError` or `ConflictError`.
    """
    if await asyncio.to_thread(marked_around, path.parent):
        raise InvalidError("path", _NESTED)
    space, folder = _folder_at(person, path)
    vault = vault_around(person.personal, path)
    marked = await asyncio.to_thread(marked_space, path)
    space_id = space.space if space else marked
    if vault and (record := _record(person, vault, path, space_id, folder)):
        shared = (e.field for e in person.folders if record.ends(e))
        await person.write(
            {**dict.fromkeys(shared), record.field: msgspec.to_builtins(record)}
        )
        space_id = record.space
        if record.source:
            return space_id
    elif space is not None:
        await space.notes_folders.remove(str(path))
    elif not await asyncio.to_thread(has_marker, path):
        raise InvalidError("path", _NOT_SHARED)
    await asyncio.to_thread(unmark, path)
    return space_id


async def follow_unshare(
    person: PersonSpaces, record: UnshareRecord, space: RunningSpace | None
) -> bool:
    """Hand a folder to the vault; return False if that has to wait."""
    others = map(format_id, person.personal.mesh.view.other_devices)
    if record.preparing in others or not await _make_personal(person, record, space):
        return False
    if record.preparing == format_id(person.device):
        find = partial(outdated_versions, source=record.source)
        outdated = await space.owner.run(find) if space else []
        ready = replace(record, preparing="", outdated=outdated)
        await person.write({record.field: msgspec.to_builtins(ready)})
    return True


async def _make_personal(
    person: PersonSpaces, record: UnshareRecord, space: RunningSpace | None
) -> bool:
    vaults = person.personal.notes_folders.reports()
    vault = next((each for each in vaults if each.source == record.vault), None)
    if vault is None:  # else it would share the folder anew when the vault is back
        own = space.notes_folders.reports() if space else ()
        return all(each.source != record.source for each in own)
    if vault.is_missing or (space is None and record.space in person.spaces):
        return False
    disk = disk_at(Path(vault.path))
    path = Path(vault.path, await asyncio.to_thread(disk.spelt, record.path))
    for folder in space.notes_folders.reports() if space else ():
        is_inside = Path(vault.path) in Path(folder.path).parents
        if space and is_inside and folder.source == record.source:
            if not await _comes_to_rest(space, folder):
                return False  # it may hold edits that nobody else has
            # The vault finds a file that has just moved in only while it is shared.
            await _comes_to_rest(person.personal, vault)
            is_there = not folder.is_missing and not folder.is_restored
            if is_there and await asyncio.to_thread(_is_free, path):
                rename = partial(rename_if_free, folder.path, str(path))
                await space.notes_folders.relocate(folder.path, str(path), rename)
                return False
            await _release(person, record, space, folder, vault)
        elif space and folder.source == record.source and await _has_moved(folder):
            await space.notes_folders.remove(folder.path)
    local = person.state.of(record.space)
    local.paths.pop(record.source, None)
    local.placed.discard(record.source)
    is_shared = any(
        (each.vault, each.path) == (record.vault, record.path)
        for each in person.folders
    )
    if not is_shared and _folder_at(person, path)[0] is None:
        await asyncio.to_thread(remove_marker, path, record.space)
    return True


async def _has_moved(folder: NotesFolderReport) -> bool:
    """Whether a restored folder has left its path with its vault since the backup."""
    is_there = await asyncio.to_thread(os.path.isdir, folder.path)
    return folder.is_restored and not is_there


async def _comes_to_rest(space: RunningSpace, folder: NotesFolderReport) -> bool:
    """Wait briefly for a folder's pending changes; return False if it is still getting
    through its notes. A file that never stops changing must not keep it shared.
    """

    def now() -> NotesFolderReport:
        reports = space.notes_folders.reports()
        return next((each for each in reports if each.path == folder.path), folder)

    await wait_while(lambda: not now().is_idle and now().cause is None, _REST_SECONDS)
    return now().is_idle or now().notes == folder.notes


def _folder_at(
    person: PersonSpaces, path: Path
) -> tuple[RunningSpace, NotesFolderReport] | tuple[None, None]:
    for space in person.spaces.opened:
        for folder in space.notes_folders.reports():
            if Path(folder.path) == path:
                return space, folder
    return None, None


def _record(
    person: PersonSpaces,
    vault: NotesFolderReport,
    path: Path,
    space: str | None,
    folder: NotesFolderReport | None,
) -> UnshareRecord | None:
    """Return the record that makes other own devices unshare a folder; None if they do
    not have it.
    """
    item = item_at(path.relative_to(vault.path).as_posix())
    shared = [e for e in person.folders if (e.vault, e.path) == (vault.source, item)]
    if space is not None and folder is not None:
        source = folder.source
    elif shared:
        space, source = shared[0].space, shared[0].source
    elif space is not None and space in person.records:
        source = ""  # they may have left the space, and kept their markers
    else:
        return None
    name = secrets.token_hex(_ID_BYTES)
    preparing = format_id(person.device) if folder is not None else ""
    return UnshareRecord(space, source, vault.source, item, name, preparing)


async def _release(
    person: PersonSpaces,
    record: UnshareRecord,
    space: RunningSpace,
    folder: NotesFolderReport,
    vault: NotesFolderReport,
) -> None:
    """Take a folder from its space, and give its baseline to the vault."""
    folders, vaults = space.notes_folders, person.personal.notes_folders
    path = Path(folder.path)
    unshared = UnsharedFolder(
        folders.in_owner,
        folders.number_of(folder.path),
        folder.source,
        record.space,
        record.id,
        path.relative_to(vault.path).as_posix(),
        record.path,
    )
    is_own = record.preparing == format_id(person.device)
    local = person.state.of(record.space)
    async with folders.halted_around(folder.path), vaults.halted_around(folder.path):
        if not folder.is_missing and not folder.is_restored:
            graph, disk = vaults.graph_of(vault.path), disk_at(Path(vault.path))
            outdated = None if is_own else {*record.outdated}
            await asyncio.to_thread(take_over, graph, disk, unshared, outdated)
            find = partial(personal_heirs, source=vault.source, folder=unshared)
            heirs = await person.personal.owner.run(find)
            keys = {key: node.key for key, (node, _) in heirs.items()}
            await carry_unshared(space, person.personal, keys)
        # The vault must not see these files as ignored, or their deletions are void.
        await vaults.release(vault.path, local.paths.get(record.source, ""))
        if not await asyncio.to_thread(has_marker, path):  # it may just be renamed
            path = await find_renamed(person.personal, space, folder) or path
        await asyncio.to_thread(remove_marker, path, record.space)
        await folders.remove(folder.path)


def _is_free(path: Path) -> bool:
    return path.parent.is_dir() and not os.path.lexists(path)
