"""Resumes the notes folders of a restored device, at their old paths or at new ones.

Rules of this file:

1. A shared space gets no new file, except from the very folder that the backup names.
2. A shared folder is checked before its vault syncs, which could import its files.
3. The coordinator gets the first turn at a shared folder with a record, because another
   device may have renamed or unshared it since the backup.
"""

import asyncio
import os
from collections.abc import Mapping
from functools import partial
from pathlib import Path
from typing import Final

from crdt.errors import ConflictError
from crdt.graph.folder_records import FolderRecord
from daemon.formats.folder_marker import is_marked_for
from daemon.notes.folders.crossing import files_to_share
from daemon.notes.folders.disk.marker_stamp import is_same_marker, marker_stamp
from daemon.notes.folders.folder_checks import existing_files
from daemon.notes.folders.graph.known_files import are_known
from daemon.notes.folders.graph.twins import baseline_of
from daemon.notes.folders.note_paths import is_kept_note, item_at
from daemon.notes.folders.report import NotesFolderReport
from daemon.spaces.coordinator import SpaceCoordinator
from daemon.spaces.open_space import (
    CATCH_UP_SECONDS,
    RunningSpace,
    is_admitted,
    may_catch_up,
    vault_around,
    wait_while,
)
from daemon.spaces.person import PersonSpaces
from fractality_client.messages import Message

_PLACING_SECONDS: Final = CATCH_UP_SECONDS + 5


def independent_paths(person: PersonSpaces) -> list[str]:
    """Return the paths of the restored notes folders that do not follow a vault."""
    return [each.path for each in _restored(person.personal)] + [
        each.path
        for space, each in _restored_shared(person)
        if not (_in_vault(person, space, each) or _is_unshared(person, space, each))
    ]


def make_folder(path: str) -> None:
    """Create a folder with its parents unless it exists, or raise `ConflictError`."""
    try:
        os.makedirs(path, exist_ok=True)
    except OSError as error:
        message = Message(
            "restore.cannot_create",
            "The folder {path} cannot be created: {reason}. Choose another place.",
            path=path,
            reason=error.strerror,
        )
        raise ConflictError(message) from error


class RestoredFolders:
    """Resumes the restored notes folders of all spaces, or raises a `RefusedError`."""

    def __init__(
        self, coordinator: SpaceCoordinator, places: Mapping[str, str | None]
    ) -> None:
        """`places` has new paths by old ones; None removes a folder."""
        self._coordinator = coordinator
        self._person = coordinator.person
        self._personal = coordinator.person.personal
        self._places = places

    async def check_vaults(self) -> None:
        """Refuse a new path at which the notes of a vault would be mixed or doubled."""
        for vault in _restored(self._personal):
            to = self._places.get(vault.path)
            if to is None or to == vault.path:
                continue
            files = await asyncio.to_thread(existing_files, Path(to), is_shared=False)
            base = await self._personal.owner.run(
                partial(baseline_of, folder=vault.path)
            )
            found = {item_at(each) for each in files if is_kept_note(each)}
            known = {item_at(each.path) for each in base if is_kept_note(each.path)}
            if 2 * len(found & known) < min(len(found), len(known)):
                message = Message(
                    "restore.other_notes",
                    "{path} has other notes than {former} had. Choose the moved folder"
                    " itself, or an empty one.",
                    path=to,
                    former=vault.path,
                )
                raise ConflictError(message)

    async def resume(self) -> None:
        """Resume or remove each restored folder. Resume sync first."""
        person, personal = self._person, self._personal
        await wait_while(
            lambda: any(
                _restored(each) and may_catch_up(each)
                for each in (personal, *person.spaces.opened)
            ),
            CATCH_UP_SECONDS,
        )
        async with self._coordinator.changing():
            for space, each, to in await self._checked_shared():
                record = _record(person, space, each)
                if record is None or to is None or each.path in self._places:
                    await self._resume(space, each, to)
                if record is not None and to is None and each.path in self._places:
                    # Else the coordinator would put it into the vault again.
                    person.state.of(space.space).paths[each.source] = record.path
            for each in _restored(personal):
                await self._resume(
                    personal, each, self._places.get(each.path, each.path)
                )
        await self._coordinator.wait_settled(
            _PLACING_SECONDS,
            lambda: any(
                is_admitted(space) and may_catch_up(space)
                for space, _ in _restored_shared(person)
            ),
        )
        async with self._coordinator.changing():
            for space, each, to in await self._checked_shared():
                await self._resume(space, each, to)

    async def _checked_shared(
        self,
    ) -> list[tuple[RunningSpace, NotesFolderReport, str | None]]:
        """Return the restored folders that are still shared, each with its new path."""
        found = [
            (space, each, await self._place_of(space, each))
            for space, each in _restored_shared(self._person)
            if not _is_unshared(self._person, space, each)
        ]
        for space, each, to in found:
            if to is not None and not await _may_sync(space, each, Path(to)):
                message = Message(
                    "restore.unshared_files",
                    "{path} has files or edits that may not belong to the shared space"
                    " {name}. They were not shared. Move that folder elsewhere and try"
                    " again: the shared files are then written anew.",
                    path=to,
                    name=space.identity.person_name,
                )
                raise ConflictError(message)
        return found

    async def _place_of(
        self, space: RunningSpace, folder: NotesFolderReport
    ) -> str | None:
        inside = _in_vault(self._person, space, folder)
        if inside is None or folder.path in self._places:
            return self._places.get(folder.path, folder.path)
        vault, below = inside
        is_inside = Path(vault.path) in Path(folder.path).parents
        if is_inside and not vault.is_restored and await _is_original(space, folder):
            return folder.path  # it may have been renamed since the record
        top = (
            self._places.get(vault.path, vault.path)
            if vault.is_restored
            else vault.path
        )
        return None if top is None else str(top / below)

    async def _resume(
        self, space: RunningSpace, folder: NotesFolderReport, to: str | None
    ) -> None:
        folders = space.notes_folders
        if to is None:
            await folders.remove(folder.path)
        else:
            await asyncio.to_thread(make_folder, to)
            await folders.resume_restored(folder.path, to)


def _restored(space: RunningSpace) -> list[NotesFolderReport]:
    return [each for each in space.notes_folders.reports() if each.is_restored]


def _restored_shared(
    person: PersonSpaces,
) -> list[tuple[RunningSpace, NotesFolderReport]]:
    return [(space, e) for space in person.spaces.opened for e in _restored(space)]


def _record(
    person: PersonSpaces, space: RunningSpace, folder: NotesFolderReport
) -> FolderRecord | None:
    name = space.space, folder.source
    return next((e for e in person.folders if (e.space, e.source) == name), None)


def _is_unshared(
    person: PersonSpaces, space: RunningSpace, folder: NotesFolderReport
) -> bool:
    name = space.space, folder.source
    return any((each.space, each.source) == name for each in person.pending_unshares())


def _in_vault(
    person: PersonSpaces, space: RunningSpace, folder: NotesFolderReport
) -> tuple[NotesFolderReport, Path] | None:
    """Return the vault of a shared folder, and the folder's relative path in it."""
    record = _record(person, space, folder)
    for each in person.personal.notes_folders.reports():
        if record is not None and each.source == record.vault:
            return each, Path(record.path)
    vault = vault_around(person.personal, Path(folder.path))
    return None if vault is None else (vault, Path(folder.path).relative_to(vault.path))


async def _is_original(space: RunningSpace, folder: NotesFolderReport) -> bool:
    """Whether the folder at a restored one's path is the one that the backup names."""
    known = await space.notes_folders.marker_stamp(folder.path)
    found = await asyncio.to_thread(marker_stamp, Path(folder.path))
    return bool(known and found and is_same_marker(known, found))


async def _may_sync(space: RunningSpace, folder: NotesFolderReport, to: Path) -> bool:
    """Whether `to` is the backup's original, or adds nothing to the shared space."""
    folders = space.notes_folders
    is_original = to == Path(folder.path) and await _is_original(space, folder)

    def look() -> bool:
        if not (files := files_to_share(to)):
            return True
        if not is_marked_for(to, space.space):  # it may have been unshared
            return False
        return is_original or are_known(folders.in_owner, folder.source, to, files)

    return await asyncio.to_thread(look)
