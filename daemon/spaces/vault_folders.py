"""Keeps the folders of shared spaces at the same path in the vault on all devices.

Rules of this file:

1. The device that shares a folder first clears the personal nodes at its path (its
   twins), and then writes the record.
2. Another device adds the folder only when its path has no file that the space lacks.
3. A renamed folder is found by its marker's inode and change time, which differ in a
   copy. If two devices rename it, the record wins.

This module loads the Markdown parser, so it is imported only if there is such a folder.
"""

import asyncio
from collections import defaultdict
from collections.abc import AsyncIterator, Callable, Mapping, Sequence
from contextlib import suppress
from functools import partial
from pathlib import Path

import msgspec
from msgspec.structs import replace

from crdt.errors import FractalityError
from crdt.graph.folder_records import FolderRecord, decode_unshare_records
from crdt.graph.records import SHARED_STATE_KEY
from crdt.ids import DeviceId, NodeKey
from crdt.read_model.graph_view import any_node
from crdt.replica.replica import Replica
from crdt.store.sources.notes_folders import IGNORED, BaselineEntry, FileMark
from daemon.formats.folder_marker import NOT_SHARED, is_marked_for
from daemon.formats.ignore_rules import IgnoreRules, read_rules
from daemon.notes.folders.crossing import MissingEmbeds, files_to_share
from daemon.notes.folders.disk.ignore_file import keep_ignoring
from daemon.notes.folders.disk.marker_stamp import (
    is_same_marker,
    marker_stamp,
)
from daemon.notes.folders.graph.known_files import are_known
from daemon.notes.folders.graph.stale_saves import LATE_MS
from daemon.notes.folders.graph.twins import (
    SharedPath,
    baseline_of,
    clear_twins,
    moved_contents,
    shared_hashes,
    twin_items,
)
from daemon.notes.folders.in_owner import in_groups
from daemon.notes.folders.note_paths import item_at
from daemon.notes.folders.notes_disk import disk_at
from daemon.notes.folders.report import NotesFolderReport
from daemon.spaces.duplicates import Duplicates
from daemon.spaces.late_changes import LateChanges
from daemon.spaces.left_behind import NotesLeftBehind
from daemon.spaces.open_space import (
    CATCH_UP_SECONDS,
    RunningSpace,
    is_admitted,
    may_catch_up,
    vault_around,
)
from daemon.spaces.person import PersonSpaces
from daemon.spaces.renamed_folders import find_renamed
from daemon.spaces.unsharing import follow_unshare
from daemon.sync.store_and_forward.careful_renames import rename_if_free
from daemon.system.attention import Attention
from fractality_client import platform
from fractality_client.messages import Message


class VaultFolders:
    """Reconciles shared folders' records with the disk and the personal graph."""

    def __init__(self, person: PersonSpaces) -> None:
        self._person = person
        self._personal = person.personal
        self._embeds: dict[str, tuple[MissingEmbeds, bytes, list[str]]] = {}
        self.changes = changes = LateChanges(person)
        self.duplicates = Duplicates(person, changes)
        self._left_behind = defaultdict[DeviceId, NotesLeftBehind](
            partial(NotesLeftBehind, changes, self.duplicates)
        )
        """One finder per space, keyed by this device's id there, which changes with its
        store.
        """
        self._catching_up: dict[str, int] = {}
        """Since when the restored folders of each space wait for its newer notes."""
        self._just_placed: set[SharedPath] = set()
        """The folders that were added here, and have not been written yet."""
        self._refused: dict[Path, tuple[bytes, Mapping[str, FileMark]]] = {}
        """Folders refused for having files that their space lacks, with the space's
        digest and the file stats at that check.
        """

    async def step(self, space_id: str, space: RunningSpace | None) -> list[Attention]:
        """Reconcile a space's folders; return the remaining problems."""
        if self._personal.owner.replica.installation is not None:
            return []  # a record may have come before the deletions of its twins
        recorded_sources = {
            e.source for e in self._person.folders if e.space == space_id
        }
        for folder in space.notes_folders.reports() if space else ():
            vault = vault_around(self._personal, Path(folder.path))
            # If a recorded folder is missing with its vault, that may have been moved.
            is_missing = folder.is_missing and (
                not vault.is_missing if vault else folder.source in recorded_sources
            )
            if space and vault and folder.is_restored and not vault.is_restored:
                is_missing = not is_admitted(space)  # else `_place` looks for it
            if (
                space
                and is_missing
                and (to := await find_renamed(self._personal, space, folder))
            ):
                await self._relocate(space, folder, to, bool)
                self._personal.notes_folders.scan()  # it may miss files that are there
        ended = set[str]()
        for each in self._person.pending_unshares():
            if each.space != space_id:
                continue
            if await follow_unshare(self._person, each, space):
                self._person.state.of(space_id).unshared.add(each.id)
                await self._person.save()
            else:
                ended.add(each.source)
        records = {e.source: e for e in self._person.folders if e.space == space_id}
        found: list[Attention | None] = []
        for folder in space.notes_folders.reports() if space else ():
            vault = vault_around(self._personal, Path(folder.path))
            if space and vault and not (folder.is_restored or folder.source in ended):
                record = records.pop(folder.source, None)
                found.append(await self._reconcile_folder(space, folder, vault, record))
        for record in records.values():
            await self._clear(_place_in(record), {})
            if space is not None and is_admitted(space):
                found.append(await self._place(space, record))
        recorded = [each for each in self._person.folders if each.space == space_id]
        found += [await self._not_shared(each) for each in recorded]
        return [*filter(None, found)]

    async def left_behind(self, space: RunningSpace) -> list[Attention]:
        """Return the notes of a space with text that did not follow them to another."""
        return await self._left_behind[space.identity.device].attention(space)

    async def missing_embeds(self, space: RunningSpace) -> AsyncIterator[Attention]:
        """Yield the folders whose notes embed attachments that members do not get."""
        digest = space.owner.replica.totals.digest
        for folder in space.notes_folders.reports():
            vault = vault_around(self._personal, Path(folder.path))
            if vault is None:
                continue
            new = MissingEmbeds(Path(vault.path), Path(folder.path))
            finder, seen, paths = self._embeds.get(folder.path, (new, b"", []))
            if seen != digest and folder.is_idle:
                with suppress(FractalityError):  # the folder reports it
                    paths = await asyncio.to_thread(finder.find)
                    self._embeds[folder.path] = finder, digest, paths
            if paths:
                cause = Message(
                    "attention.embeds",
                    "members do not see {count} of the files that its notes embed, such"
                    " as {name}",
                    count=len(paths),
                    name=paths[0],
                )
                fix = Message(
                    "attention.embeds.fix",
                    "To list and include them: fractality space share {path}",
                    path=platform.quote(folder.path),
                )
                yield Attention("notice", "notes_folder", folder.path, cause, fix)

    async def _reconcile_folder(
        self,
        space: RunningSpace,
        folder: NotesFolderReport,
        vault: NotesFolderReport,
        record: FolderRecord | None,
    ) -> Attention | None:
        """Reconcile a local shared folder's path with its record; return a problem that
        prevents this.
        """
        is_read = folder.is_idle and (vault.is_idle or vault.cause is not None)
        if not is_read or not is_admitted(space):
            return None
        path = item_at(Path(folder.path).relative_to(vault.path).as_posix())
        agreed = self._person.state.of(space.space).paths
        place = SharedPath(space.space, folder.source, vault.source, path)
        if place in self._just_placed:
            await self._keep_former_files(space, folder, place)
        before = agreed.get(folder.source)
        if (
            record
            and record.vault == vault.source
            and record.path not in (path, before)
        ):
            # Another device has renamed it, and may use the former name by now.
            if before is None:
                await self._retire(place, folder, vault)
            await self._clear(_place_in(record), {})
            to = await asyncio.to_thread(_place_of, vault, record.path)
            if to is None or to.exists():
                return _occupied(vault, record)
            await self._relocate(space, folder, to, partial(_rename, folder.path, to))
            path = record.path
        else:
            await self._retire(place, folder, vault)
            if record is None or before == record.path != path:
                await self._record(place, folder)
        agreed[folder.source] = path
        return None

    async def _record(self, place: SharedPath, folder: NotesFolderReport) -> None:
        own = FolderRecord(
            place.space, folder.source, place.vault, place.path, folder.has_new_thoughts
        )
        former = (each.field for each in self._person.unshared if each.ends(own))
        await self._person.write(
            {**dict.fromkeys(former), own.field: msgspec.to_builtins(own)}
        )

    async def _relocate(
        self,
        space: RunningSpace,
        folder: NotesFolderReport,
        to: Path,
        move: Callable[[], object],
    ) -> None:
        def meanwhile() -> None:
            move()
            keep_ignoring(Path(folder.path), to)

        await space.notes_folders.relocate(folder.path, str(to), meanwhile)

    async def _place(
        self, space: RunningSpace, record: FolderRecord
    ) -> Attention | None:
        """Start syncing a shared folder at the vault path that another device recorded.
        Return a problem if that path is occupied.
        """
        local, own = self._person.state.of(space.space), space.notes_folders.reports()
        vaults = self._personal.notes_folders.reports()
        vault = next((each for each in vaults if each.source == record.vault), None)
        is_kept = any(e.source == record.source and not e.is_restored for e in own)
        # With an agreed path, the person has removed it here.
        if vault is None or is_kept or record.source in local.paths:
            return None
        if vault.is_paused or vault.is_missing or space.devices.is_paused:
            return None
        if any(each.is_restored for each in own) and may_catch_up(space):
            since_ms = self._catching_up.setdefault(space.space, space.wall_ms())
            if 0 <= space.wall_ms() - since_ms < CATCH_UP_SECONDS * 1000:
                return None
        rules = await asyncio.to_thread(read_rules, Path(vault.path))
        if IgnoreRules(rules.text).ignores_folder(record.path):
            return None
        path = await asyncio.to_thread(_place_of, vault, record.path)
        if path is None:
            return _occupied(vault, record)
        for each in own:
            if each.source != record.source:
                continue
            if renamed := await find_renamed(self._personal, space, each):
                await self._relocate(space, each, renamed, bool)
                path = renamed
            else:
                await self._follow_rename(space, each, path)
        if files := await asyncio.to_thread(files_to_share, path):
            if not await asyncio.to_thread(is_marked_for, path, space.space):
                return _occupied(vault, record)
            if not await self._may_take(space, record, path, files):
                return None  # the vault reports it
        async with self._personal.notes_folders.halted_around(str(path)):
            # Until it was halted, the vault may have moved a personal file there.
            present = await asyncio.to_thread(files_to_share, path)
            if present and not files:
                return _occupied(vault, record)
            await self._add(space, record, path)
        return None

    async def _add(self, space: RunningSpace, record: FolderRecord, path: Path) -> None:
        await asyncio.to_thread(path.mkdir, parents=True, exist_ok=True)
        local = self._person.state.of(space.space)
        others = [self._personal, *self._person.spaces.opened]
        await space.notes_folders.add(
            str(path),
            record.source,
            has_new_thoughts=record.has_new_thoughts,
            others=[each.notes_folders for each in others if each is not space],
            shares_existing=True,
            is_paused=any(
                each.was_paused and each.source == record.source
                for each, _ in space.notes_folders.running()
            ),
        )
        local.paths[record.source] = record.path
        local.placed.add(record.source)
        local.discarded.discard(record.source)
        self._just_placed.add(_place_in(record))

    async def _keep_former_files(
        self, space: RunningSpace, folder: NotesFolderReport, place: SharedPath
    ) -> None:
        """Let a shared folder know the personal files that were at its path, so that
        their stale saves delete no member's lines.
        """
        find = partial(moved_contents, place=place, since_ms=space.wall_ms() - LATE_MS)
        if contents := await self._personal.owner.run(find):
            saves = space.notes_folders.graph_of(folder.path).intake.stale_saves
            await asyncio.to_thread(saves.allow_for, contents)
        self._just_placed.discard(place)

    async def _follow_rename(
        self, space: RunningSpace, restored: NotesFolderReport, to: Path
    ) -> None:
        """Rename a restored folder as another device did, if it is the original from
        the backup.
        """
        stamp = await space.notes_folders.marker_stamp(restored.path)

        def may_move() -> bool:
            found = marker_stamp(Path(restored.path))
            is_same = bool(stamp and found and is_same_marker(stamp, found))
            return is_same and not to.exists()

        is_inside = vault_around(self._personal, Path(restored.path)) is not None
        if is_inside and await asyncio.to_thread(may_move):
            move = partial(_rename, restored.path, to)
            await self._relocate(space, restored, to, move)

    async def _may_take(
        self,
        space: RunningSpace,
        record: FolderRecord,
        path: Path,
        files: Mapping[str, FileMark],
    ) -> bool:
        """Whether an existing marked folder may be synced: it is the backup's original,
        or adds nothing to the space. A new reader's edits stay in its files.
        """
        if record.source in self._person.state.of(space.space).discarded:
            return True
        folders = space.notes_folders
        if str(path) in folders.paths:
            known = await folders.marker_stamp(str(path))
            found = await asyncio.to_thread(marker_stamp, path)
            if known and found and is_same_marker(known, found):
                return True
        state = space.owner.replica.totals.digest, files
        if self._refused.get(path) != state and await asyncio.to_thread(
            are_known, folders.in_owner, record.source, path, files
        ):
            self._refused.pop(path, None)
            return True
        self._refused[path] = state
        return False

    async def _retire(
        self, place: SharedPath, folder: NotesFolderReport, vault: NotesFolderReport
    ) -> None:
        run = self._personal.owner.run
        if twins := await run(partial(twin_items, place=place)):
            paths = [path for path in twins.values() if path not in folder.left_out]
            hashes = await asyncio.to_thread(shared_hashes, Path(folder.path), paths)
            baseline = await run(partial(baseline_of, folder=vault.path))
            entries = {each.node: each for each in baseline if each.file == IGNORED}
            crossed = {
                key: (hashes[path], entries.get(key))
                for key, path in twins.items()
                if path in hashes
            }
            await self._clear(place, crossed)

    async def _clear(
        self,
        place: SharedPath,
        crossed: Mapping[NodeKey, tuple[bytes, BaselineEntry | None]],
    ) -> None:
        run, now_ms = self._personal.owner.run, self._personal.wall_ms()

        def clear(replica: Replica, keys: Sequence[NodeKey]) -> None:
            # The record may have arrived with these notes, after this step began.
            state = any_node(replica, SHARED_STATE_KEY)
            done = self._person.state.of(place.space).unshared
            if not any(
                (each.space, each.vault) == (place.space, place.vault)
                and each.id not in done
                for each in decode_unshare_records(state.metadata if state else {})
            ):
                clear_twins(replica, place, keys, crossed, now_ms)

        for keys in in_groups([*await run(partial(twin_items, place=place))], 500):
            await run(partial(clear, keys=keys))

    async def _not_shared(self, record: FolderRecord) -> Attention | None:
        place = replace(_place_in(record), path=record.path + NOT_SHARED)
        if not await self._personal.owner.run(partial(twin_items, place=place)):
            return None
        cause = Message(
            "attention.not_shared",
            "these personal notes were at the shared path, and were not shared",
        )
        fix = Message(
            "attention.not_shared.fix",
            "Copy what the members may read into the shared space's folder. Then"
            " delete or rename this one.",
        )
        return Attention(
            "notice", "conflict", f"{place.vault}/{place.path}", cause, fix
        )


def _place_in(record: FolderRecord) -> SharedPath:
    return SharedPath(record.space, record.source, record.vault, record.path)


def _place_of(vault: NotesFolderReport, path: str) -> Path | None:
    """Return a vault subfolder's path on disk; None if symlinked or not allowed."""
    folder = Path(vault.path, disk_at(Path(vault.path)).spelt(path))
    return folder if platform.allows_path(path) and folder.resolve() == folder else None


def _rename(folder: str, to: Path) -> None:
    to.parent.mkdir(parents=True, exist_ok=True)
    rename_if_free(folder, str(to))


def _occupied(vault: NotesFolderReport, record: FolderRecord) -> Attention:
    cause = Message(
        "attention.path_occupied",
        "the shared space's folder belongs here, but something personal is in its"
        " place",
    )
    fix = Message("attention.path_occupied.fix", "If this persists, rename that.")
    path = str(Path(vault.path, record.path))
    return Attention("waiting", "notes_folder", path, cause, fix)
