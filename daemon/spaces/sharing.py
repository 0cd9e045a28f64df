"""Shares a folder of a vault, and moves files into or out of shared folders.

Only files are changed here; the notes folders of both spaces then follow them, and so
do open conflicts. This module loads the Markdown parser, so it is imported on first
use.
"""

import asyncio
import os
from collections import Counter
from collections.abc import Mapping, Sequence
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Final

import msgspec

from crdt.errors import ConflictError, InvalidError
from crdt.graph.ancestry import Ancestry
from crdt.graph.origin import Origin, origin_of
from crdt.ids import has_control_characters
from crdt.read_model.conflicts import copies_with_originals
from crdt.read_model.origins import source_names
from daemon.access.programs import NotGrantedError
from daemon.formats.folder_marker import is_marked_for, marked_around
from daemon.notes.folders.crossing import VaultFiles
from daemon.notes.folders.graph.old_copies import BasedFile
from daemon.notes.folders.graph.reshared_files import (
    personal_ancestries,
    shared_bases,
    sources_of,
)
from daemon.notes.folders.in_owner import in_groups
from daemon.notes.folders.note_paths import item_at
from daemon.notes.folders.other_spaces import check_apart
from daemon.notes.imports.naming import free_name
from daemon.spaces.open_space import RunningSpace, vault_around
from daemon.spaces.person import PersonSpaces
from fractality_client.messages import Message

if TYPE_CHECKING:
    from crdt.graph.folder_records import FolderRecord, UnshareRecord

_READ_MS: Final = 20_000
_SILENT_MS: Final = 3_000
_READ_ONLY: Final = Message(
    "share.read_only", "You may not write in that space. Nothing was changed."
)


class Crossing(msgspec.Struct, frozen=True):
    """Files that go to another space. Paths are those in the vault."""

    vault: VaultFiles
    moves: Mapping[str, str]
    """Maps each file's old path to its new one."""
    folder: str | None
    """The shared folder that gets them; None for the personal space."""
    embedded: Sequence[str]
    """The files that the moved notes embed from outside the target folder."""
    copies: Mapping[str, str]
    """The attachments that are copied into `folder`, with their paths there."""


def space_at(person: PersonSpaces, path: Path) -> RunningSpace | None:
    """Return the shared space whose notes folder is or contains a path."""
    for space in person.spaces.opened:
        if any(map(path.is_relative_to, space.notes_folders.paths)):
            return space
    return None


async def disk_path(person: PersonSpaces, text: str, field: str) -> Path:
    """Return the real path for an absolute one, or one that begins with a source."""
    source, _, rest = text.partition("/")
    vaults = person.personal.notes_folders.reports()
    path = next((Path(e.path, rest) for e in vaults if e.source == source), Path(text))
    if not path.is_absolute() or has_control_characters(text):
        raise _outside(field)
    return Path(await asyncio.to_thread(os.path.realpath, path))


async def plan_sharing(
    person: PersonSpaces,
    folder: Path,
    space: RunningSpace | None,
    *,
    with_embedded: bool,
) -> Crossing:
    """Return the files that sharing a folder would add to `space`, or to a new space.
    May be refused.
    """
    root = _vault(person, folder, "path")
    is_reader = space is not None and space.owner.replica.is_read_only
    if space and is_reader and await _former_source(person, folder, space) is None:
        raise NotGrantedError(_READ_ONLY)
    others = [each for each in person.spaces.opened if each is not space]
    foreign = [Path(path) for each in others for path in each.notes_folders.paths]

    def plan() -> Crossing:
        if not folder.is_dir():
            raise _outside("path")
        check_apart(folder, space.space if space else "new", foreign)
        vault = VaultFiles(root, [folder])
        files, path = vault.to_share(folder), vault.path_of(folder)
        embedded = vault.embedded(files, path)
        copies = vault.places_in(path, embedded if with_embedded else ())
        return Crossing(vault, {e: e for e in files}, path, embedded, copies)

    return await asyncio.to_thread(plan)


async def share_folder(person: PersonSpaces, folder: Path, space: RunningSpace) -> None:
    """Add a folder to a shared space, unless it is there already. Raises a
    `RefusedError`.

    In place of a former folder it joins as an old copy does. It deletes only the notes
    that the person deleted while it was unshared.
    Reconciliation must be locked, or it would add the former folder again meanwhile.
    """
    folders = space.notes_folders
    own = {each.source: each for each in folders.reports()}
    working = (e for e in own.values() if not (e.is_missing or e.is_restored))
    if any(each.path == str(folder) for each in working):
        return
    taken = await space.owner.run(lambda each: each.read_store(source_names))
    taken.update(own)
    source = await _former_source(person, folder, space)
    has_new_thoughts = not taken - {source}
    if source is not None and source in own:
        has_new_thoughts = own[source].has_new_thoughts
        await folders.remove(own[source].path)
    bases = await _last_agreed(person, folder, space, source) if source else []
    others = (e for e in (person.personal, *person.spaces.opened) if e is not space)
    await folders.add(
        str(folder),
        source or free_name(folder.name[:80], taken),
        has_new_thoughts=has_new_thoughts,
        others=[each.notes_folders for each in others],
        shares_existing=True,
        bases=bases,
        deletes_missing=bool(bases),  # else it may be another folder of the same name
    )


async def _last_agreed(
    person: PersonSpaces, folder: Path, space: RunningSpace, source: str
) -> list[BasedFile]:
    """Return the merge bases of the notes that were unshared from a space."""
    ancestries, bases = await _ancestries(person, folder, space), list[BasedFile]()
    for paths in in_groups([*ancestries]):
        some = {path: ancestries[path] for path in paths}
        bases += await space.owner.run(
            partial(shared_bases, source=source, ancestries=some)
        )
    return bases


async def _ancestries(
    person: PersonSpaces, folder: Path, space: RunningSpace
) -> dict[str, Ancestry]:
    vault = _vault(person, folder, "path")
    find = partial(
        personal_ancestries,
        vault=person.personal.notes_folders.number_of(str(vault)),
        path=folder.relative_to(vault).as_posix(),
        space=space.space,
    )
    return await person.personal.owner.run(find)


async def _former_source(
    person: PersonSpaces, folder: Path, space: RunningSpace
) -> str | None:
    """Return the source of a missing or unshared folder that this one replaces."""
    vault, own = vault_around(person.personal, folder), space.notes_folders.reports()
    if vault is None:
        return None
    working = {e.source for e in own if not (e.is_missing or e.is_restored)}
    records: list[UnshareRecord | FolderRecord] = [*person.unshared, *person.folders]
    free = {
        each.source: each.path
        for each in records
        if (each.space, each.vault) == (space.space, vault.source)
        if each.source and each.source not in working
    }
    item = item_at(folder.relative_to(vault.path).as_posix())
    found = [each.source for each in own if each.path == str(folder)]
    found += (source for source, path in free.items() if path == item)
    if not found and await asyncio.to_thread(is_marked_for, folder, space.space):
        found = [*free] if len(free) == 1 else []
    if not found and free:  # it may have been renamed since it was unshared
        ancestries = await _ancestries(person, folder, space)
        count = partial(sources_of, ancestries=ancestries.values())
        for source, notes in (await space.owner.run(count)).most_common(1):
            found = [source] if source in free and 2 * notes > len(ancestries) else []
    return next(iter(found), None)


def is_unrecorded(person: PersonSpaces, folder: Path, space: RunningSpace) -> bool:
    """Whether a shared folder awaits its `FolderRecord`, which follows the trashing of
    its personal notes.
    """
    sources = {e.source for e in space.notes_folders.reports() if e.path == str(folder)}
    recorded = {each.source for each in person.folders if each.space == space.space}
    return not sources <= recorded


async def plan_move(
    person: PersonSpaces, paths: Sequence[Path], to: Path, *, with_embedded: bool
) -> Crossing:
    """Plan a move of files into the folder `to`. Raises a `RefusedError`.

    Notes that leave a shared folder take the attachments there that only they use; to
    another shared folder, only `with_embedded`.
    """
    root = _vault(person, paths[0], "paths")
    if any(_vault(person, each, "paths") != root for each in (*paths, to / "any")):
        raise _outside("to")
    for space in filter(None, (space_at(person, each) for each in (*paths, to))):
        if space.owner.replica.is_read_only:
            raise NotGrantedError(_READ_ONLY)

    copies = await _conflict_copies(person, paths)

    def plan() -> Crossing:
        vault, moves = VaultFiles(root), dict[str, str]()
        synced = [each for each in copies if vault.path_of(each) in vault.paths]
        for path in (*synced, *paths):
            files, own = vault.below(vault.path_of(path)), marked_around(path.parent)
            if not files or any(marked_around(root / each) != own for each in files):
                detail = Message(
                    "share.not_movable",
                    "must be synced files, or folders that contain some and no shared"
                    " space",
                )
                raise InvalidError("paths", detail)
            for each in files:
                moves[each] = vault.path_of(to / (root / each).relative_to(path.parent))
        for new, count in Counter(moves.values()).items():
            if count > 1 or os.path.lexists(root / new):
                message = Message(
                    "share.path_taken", "'{path}' exists. Nothing was moved.", path=new
                )
                raise ConflictError(message)
        shared = marked_around(to)
        folder = vault.path_of(shared) if shared else None
        embedded = vault.embedded(moves, folder) if folder else []
        copied = vault.places_in(folder or "", embedded if with_embedded else ())
        for left in {marked_around(each.parent) for each in paths} - {shared}:
            taken = vault.used_only_by(moves, vault.path_of(left)) if left else []
            places = copied if folder else vault.places_in(vault.path_of(to), taken)
            moves |= {each: places.pop(each) for each in taken if each in places}
        return Crossing(vault, moves, folder, embedded, copied)

    return await asyncio.to_thread(plan)


async def await_scans(spaces: Sequence[RunningSpace]) -> None:
    """Wait, for a limited time, until the spaces have read their notes folders."""
    for each in spaces:
        each.notes_folders.scan()
    await asyncio.gather(
        *(e.notes_folders.scanned(_READ_MS, _SILENT_MS) for e in spaces)
    )


async def _conflict_copies(person: PersonSpaces, paths: Sequence[Path]) -> list[Path]:
    """Return the conflict copies that belong to `paths`."""
    found, moved = list[Path](), {*paths}
    for space in (person.personal, *person.spaces.opened):
        folders = {each.source: each.path for each in space.notes_folders.reports()}
        for pair in await space.owner.run(
            lambda e: e.read_store(copies_with_originals)
        ):
            match [*map(origin_of, pair)]:
                case [Origin() as copy, Origin() as original] if (
                    folder := folders.get(copy.source)
                ) and Path(folder, original.item) in moved:
                    found.append(Path(folder, copy.item))
    return found


def _vault(person: PersonSpaces, path: Path, field: str) -> Path:
    vault = vault_around(person.personal, path)
    if vault is None or any(
        e.startswith(".") for e in path.relative_to(vault.path).parts
    ):
        raise _outside(field)
    return Path(vault.path)


def _outside(field: str) -> InvalidError:
    detail = Message(
        "share.outside_vault",
        "must be inside a personal notes folder on this computer, and not hidden",
    )
    return InvalidError(field, detail)
