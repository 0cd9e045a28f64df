"""Manages the notes folders that this device syncs with the graph.

Which folders these are is a setting of this device alone; the notes belong to all. The
parts that read files are imported when there is a folder.
"""

import asyncio
import os
from collections.abc import AsyncIterator, Callable, Sequence
from contextlib import AsyncExitStack, asynccontextmanager, suppress
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Final

import msgspec
from msgspec.structs import replace

from crdt.errors import (
    ConflictError,
    FractalityError,
    InvalidError,
    NotFoundError,
    StoreError,
)
from crdt.graph.records import SHARED_STATE_KEY, UNLISTED
from crdt.ids import NodeKey, has_control_characters
from crdt.read_model.origins import has_notes, source_names
from crdt.replica.replica import Replica
from crdt.replica.results import Committed
from crdt.store.database import Connection
from crdt.store.sources.ignored_files import (
    IgnoreRecord,
    read_ignore_records,
    write_ignore_record,
)
from crdt.store.sources.notes_folders import (
    NotesFolder,
    delete_notes_folder,
    forget_removed,
    read_notes_folders,
    read_with_removed,
    update_notes_folder,
    write_agreed,
    write_notes_folder,
)
from daemon.attachments.in_threads import AttachmentsInThreads
from daemon.core.clocks import Clocks
from daemon.core.home.space_folders import home_of
from daemon.core.writer.owner import Owner
from daemon.formats.folder_marker import has_marker
from daemon.notes.folders.disk.marker_stamp import MarkerStamp
from daemon.notes.folders.editor_paths import NO_EDITOR_FILES, EditorChoice
from daemon.notes.folders.report import NotesFolderReport, report_of, scan_report
from daemon.sync.store_and_forward.disk import in_notes_folder
from daemon.sync.store_and_forward.scan_report import ScanReport
from fractality_client.messages import Message
from fractality_client.platform import quote
from transport.lifetime import RunningPart

if TYPE_CHECKING:
    from daemon.notes.folders.graph.folder_graph import FolderGraph
    from daemon.notes.folders.graph.old_copies import BasedFile
    from daemon.notes.folders.kept_folder import KeptFolder
    from daemon.notes.folders.ledger.ledger_file import LedgerFile
    from daemon.notes.folders.open_spaces import ForwardInLoop
    from daemon.notes.folders.runner import Scan
    from daemon.notes.links.linker import GetLinker

_MARK_BYTES: Final = 4
_MAX_NAME: Final = 100
_LOOK_SECONDS: Final = 0.01
_ALREADY_SYNCED: Final = Message(
    "notes_folder.already_synced", "This device already syncs that folder."
)


class _Used(msgspec.Struct, eq=False):
    """A notes folder, with its running sync unless it is paused."""

    number: int
    folder: NotesFolder
    kept: KeptFolder | None = None
    scan: Scan | None = None
    """The last requested scan."""
    progress: tuple[int, int] = (0, 0)
    """The progress counter at the last wait for a scan, and when it reached
    that value.
    """


class NotesFolders(RunningPart):
    """Syncs notes folders while its context is open."""

    def __init__(
        self,
        home: Path,
        owner: Owner,
        clocks: Clocks,
        files: AttachmentsInThreads,
        get_linker: GetLinker,
        *,
        personal: NotesFolders | None = None,
    ) -> None:
        """`home` may be the directory of a shared space, which needs `personal`."""
        self._personal = personal or self
        self._home = home_of(home)
        self.space: Final = None if home == self._home else home.name
        self._owner = owner
        self._clocks = clocks
        self._files = files
        self.linker: Final = get_linker
        self._used: dict[str, _Used] = {}
        self._changing = asyncio.Lock()
        self._ignored: dict[str, IgnoreRecord] = {}
        self.other_spaces: Callable[[], Sequence[NotesFolders]] = tuple
        """Returns the folders of the other open spaces; any thread may call it."""
        self.are_spaces_settled: Callable[[], bool] = lambda: True
        """Whether no shared space is opening or closing; any thread may call it."""
        self.unsynced_places: Callable[[], Sequence[Path]] = tuple
        """Returns the backup folders and transfer folders of all spaces."""
        self.forward_save: ForwardInLoop | None = None
        self.wants_status_note: Final = asyncio.Event()
        """In the personal space: set once a folder of any space has a status note."""

    async def _start(self, parts: AsyncExitStack) -> None:
        """Start syncing the stored folders."""
        self._loop = asyncio.get_running_loop()
        parts.push_async_callback(self._stop)
        stored = await self._owner.run(lambda each: each.read_store(read_notes_folders))
        self._ignored = await self._owner.run(
            lambda e: e.read_store(read_ignore_records)
        )
        for number, folder in stored.items():
            self._begin(_Used(number, folder))

    async def _stop(self) -> None:
        """Stop syncing; interrupted writes are recovered at the next start."""
        await asyncio.gather(*(self._end(each) for each in self._used.values()))

    def committed(self, committed: Committed) -> None:
        """Queue the nodes that a commit changed for each folder's sync."""
        if not self._used:
            return
        keys = changed_keys(committed)
        for each in self._used.values():
            if keys and each.kept is not None:
                each.kept.runner.nodes_changed(keys)

    def follow_membership(self) -> None:
        """Wake the folders if the space has added or removed this device."""
        for _, kept in self.running():
            if kept is not None and kept.cycle.is_outside != self._is_outside():
                kept.runner.files_changed(None)

    def reports(self) -> list[NotesFolderReport]:
        return [report_of(each.folder, each.kept) for each in self._used.values()]

    def running(self) -> list[tuple[NotesFolder, KeptFolder | None]]:
        """Return each folder with its running sync, or None if it is paused."""
        return [(each.folder, each.kept) for each in [*self._used.values()]]

    def scan(self) -> None:
        """Start a scan of every folder, which picks up all files saved so far."""
        for each in self._used.values():
            each.scan = None
            self._scan(each)

    async def scanned(
        self, most_ms: int, silent_ms: int, *, is_stop: bool = False
    ) -> list[ScanReport]:
        """Wait up to `most_ms` for the requested scans to finish, and return their
        progress.

        A folder that makes no progress for `silent_ms` is not waited for. Nor, at a
        shutdown (`is_stop`), is one that waits for the spaces that close.
        """
        until_ms = self._clocks.awake_ms() + most_ms
        while True:
            reports = [
                self._scanned(e, 0 if is_stop and _awaits_spaces(e) else silent_ms)
                for e in self._used.values()
            ]
            is_late = self._clocks.awake_ms() >= until_ms
            if is_late or not any(each.is_busy for each in reports):
                return reports
            await asyncio.sleep(_LOOK_SECONDS)

    def _scan(self, used: _Used) -> None:
        if used.kept is not None and used.scan is None:
            used.scan = used.kept.runner.scan()
            used.progress = used.kept.progress.count, self._clocks.awake_ms()

    def _scanned(self, used: _Used, silent_ms: int) -> ScanReport:
        self._scan(used)  # it may have been added or resumed since
        now_ms = self._clocks.awake_ms()
        if used.kept is not None and used.kept.progress.count != used.progress[0]:
            used.progress = used.kept.progress.count, now_ms
        is_silent = now_ms - used.progress[1] >= silent_ms
        return scan_report(used.folder, used.kept, used.scan, is_silent=is_silent)

    async def add(
        self,
        text: str,
        source: str | None,
        *,
        has_new_thoughts: bool,
        others: Sequence[NotesFolders],
        ignore: Sequence[str] = (),
        shares_existing: bool = False,
        editor: EditorChoice = NO_EDITOR_FILES,
        has_status_note: bool | None = None,
        bases: Sequence[BasedFile] = (),
        is_paused: bool = False,
        deletes_missing: bool = False,
    ) -> NotesFolderReport:
        """Start syncing the folder at the path `text`; `ignore` is added to its ignore
        file.

        It takes the place of a restored folder that has its path, or that has its
        source and is shared, moved or not there. It goes on from its ledger, if it has
        one. Unless it was moved or restored, or `deletes_missing` files, it gets these
        again. `others` are the folders of the other spaces. Inside one of those it must
        be empty, unless it `shares_existing` files. `bases` are baseline entries with
        which it begins. By default it has a status note, unless the folder that it
        replaces had none. Raises `InvalidError` or `ConflictError`.
        """
        from daemon.notes.folders import folder_checks as checks
        from daemon.notes.folders.other_spaces import check_nothing_personal
        from daemon.notes.folders.sources import sampled_notes, source_of

        if source is not None and not is_source_name(source):
            raise InvalidError(
                "source", Message("notes_folder.invalid_source", "must be a short name")
            )
        self._check_editor(editor)
        known = [e.folder for e in self._used.values() if not e.folder.is_restored]
        foreign = [Path(path) for each in others for path in each.paths]
        around = checks.OtherFolders(self._home, self.space, known, foreign)
        found = await asyncio.to_thread(
            checks.checked_folder,
            Path(text),
            around,
            ignore,
            shares_existing=shares_existing,
        )
        self._check_new(found.path)
        if found.path not in self._used:  # in a restored one, the place is paused
            places = self.unsynced_places()
            await asyncio.to_thread(checks.check_holds_none, found.path, places)
        if source is None and found.path in self._used:
            source = self._used[found.path].folder.source
        if former := await self._former(found.path, source):
            source = former.source
        if has_status_note is None:
            replaced = used.folder if (used := self._used.get(found.path)) else former
            has_status_note = replaced is None or replaced.has_status_note
        is_founding = source is None and self.space is None and bool(found.items)
        if source is None:
            is_first = not await self._owner.run(lambda e: e.read_store(has_notes))
            items = [] if is_first else await asyncio.to_thread(sampled_notes, found)
            kept = [each.source for each in known]
            source = await self._owner.run(lambda e: source_of(e, found, items, kept))
            names = await self._owner.run(lambda e: e.read_store(source_names))
            is_founding = is_founding and source not in names
        await asyncio.to_thread(checks.write_patterns, found, ignore)
        folder = NotesFolder(
            path=found.path,
            source=source,
            mark=self._clocks.randomness(_MARK_BYTES).hex(),
            mount=found.mount,
            has_new_thoughts=has_new_thoughts,
            is_paused=is_paused,
            is_joining=True,
            is_founding=is_founding,
            syncs_settings=editor.settings,
            syncs_plugins=editor.plugins,
            added_ms=(now_ms := self._clocks.wall_ms()),
            settings_since_ms=now_ms,
            plugins_since_ms=now_ms,
            has_status_note=has_status_note,
            restores_missing=not deletes_missing,
            has_bases=bool(bases),
        )
        if former is not None:
            return await self._store_continued(former, folder)
        if self.space is None:
            return await self._store_new(folder, bases)
        async with AsyncExitStack() as halted:
            for each in others:
                await halted.enter_async_context(each.halted_around(found.path))
            if not shares_existing and any(
                map(Path(found.path).is_relative_to, foreign)
            ):
                # Until it was halted, the vault may have written a note there.
                await asyncio.to_thread(check_nothing_personal, Path(found.path))
            return await self._store_marked(folder, self.space, bases)

    async def _former(self, path: str, source: str | None) -> NotesFolder | None:
        """Return the moved or removed personal folder that is now at `path`."""
        from daemon.notes.folders.former_folders import former_folder

        if self.space is not None or path in self._used:
            return None
        stored = await self._owner.run(lambda e: e.read_store(read_with_removed))
        fitting = [each for each in stored.values() if source in (None, each.source)]
        return await asyncio.to_thread(former_folder, path, fitting)

    async def _store_continued(
        self, former: NotesFolder, added: NotesFolder
    ) -> NotesFolderReport:
        """Store a folder with the baseline of the `former` one, which it replaces."""
        from daemon.notes.folders.former_folders import continuing

        def store(connection: Connection) -> _Used:
            for number, each in read_with_removed(connection).items():
                if (each.mark, each.path) == (former.mark, former.path):
                    folder = continuing(each, added)
                    return _Used(write_notes_folder(connection, folder, number), folder)
            return _Used(write_notes_folder(connection, added), added)

        async with self._changing:
            self._check_new(added.path)  # another request may have added it meanwhile
            missing = [e for e in self._used.values() if e.folder.mark == former.mark]
            for each in missing:
                await self._end(each)
            try:
                used = await self._owner.run(lambda e: e.write_store(store))
            except StoreError:
                for each in missing:
                    self._begin(each)
                raise
            for each in missing:
                del self._used[each.folder.path]
            self._begin(used)
        return report_of(used.folder, used.kept)

    async def _store_marked(
        self, folder: NotesFolder, space: str, bases: Sequence[BasedFile]
    ) -> NotesFolderReport:
        """Write a shared folder's marker, then store the folder. After a crash in
        between, the vault reports the marked folder.
        """
        from daemon.notes.folders.folder_checks import mark_shared, unmark

        path = Path(folder.path)
        had_marker = await asyncio.to_thread(has_marker, path)
        if had_marker and await asyncio.to_thread(self._predates_restore, folder):
            folder = replace(folder, restores_missing=False)
        stamp = await asyncio.to_thread(mark_shared, path, space)
        try:
            return await self._store_new(replace(folder, marker_stamp=stamp), bases)
        except StoreError:
            if not had_marker:
                await asyncio.to_thread(unmark, path)
            raise

    def _predates_restore(self, folder: NotesFolder) -> bool:
        """Whether a shared folder's vault was restored after its last sync. It then
        resumes as a restored one, even if the backup lacks it. This blocks.
        """
        frames, _ = self._ledger_file(folder).read()
        return bool(frames) and any(
            frames[-1].time_ms < vault.added_ms
            for vault, _ in self._personal.running()
            if Path(folder.path).is_relative_to(vault.path)
        )

    @property
    def paths(self) -> list[str]:
        """The paths of all folders, also of paused ones."""
        return [*self._used]

    def around(self, place: Path) -> str | None:
        """Return the notes folder, of any space, that holds a resolved path."""
        paths = (path for each in (self, *self.other_spaces()) for path in each.paths)
        return next(filter(place.is_relative_to, paths), None)

    def check_unsynced(self, place: Path) -> None:
        """Raise `InvalidError` if a backup folder would sync. Accesses the disk."""
        if folder := self.around(Path(os.path.realpath(place))):
            raise InvalidError("folder", in_notes_folder(folder))

    @asynccontextmanager
    async def halted_around(self, path: str) -> AsyncIterator[None]:
        """Halt the notes folder that contains a path during the block; a full scan
        follows.
        """
        around = [
            each
            for each in self._used.values()
            if each.kept is not None and Path(path).is_relative_to(each.folder.path)
        ]
        try:
            for each in around:
                await self._end(each)
            stored = await self._owner.run(lambda e: e.read_store(read_notes_folders))
            for each in around:
                each.folder = stored.get(each.number, each.folder)
            yield
        finally:
            for each in around:
                if each.kept is None and self._used.get(each.folder.path) is each:
                    self._begin(each)

    def number_of(self, path: str) -> int:
        """Return a notes folder's row id in the store."""
        return self._used[path].number

    def graph_of(self, path: str) -> FolderGraph:
        """Return blocking access to a folder's nodes and baseline. Halt it first."""
        from daemon.notes.folders.graph.folder_graph import FolderGraph

        used, wall_ms = self._used[path], self._clocks.wall_ms
        return FolderGraph(
            self.in_owner, self.linker, used.number, used.folder, wall_ms
        )

    async def _store_new(
        self, folder: NotesFolder, bases: Sequence[BasedFile]
    ) -> NotesFolderReport:
        async with self._changing:
            self._check_new(folder.path)  # another request may have added it meanwhile
            gone = await asyncio.to_thread(_replaced, [*self._used.values()], folder)

            # A restored folder leaves its ledger and its baseline to this one.
            kept = next((e for e in gone if e.folder.source == folder.source), None)
            if kept is not None:
                folder = replace(folder, mark=kept.folder.mark, restores_missing=False)

            def store(connection: Connection) -> int:
                for each in gone:
                    if each is not kept:
                        delete_notes_folder(connection, each.number)
                forget_removed(connection, folder.source)
                number = write_notes_folder(
                    connection, folder, kept.number if kept else None
                )
                if kept is not None and self.space is not None:
                    record = self._ignore_record(folder)
                    record.is_outdated = True
                    write_ignore_record(connection, folder.source, record)
                contents = [(e.node, base) for e, base in bases if base is not None]
                write_agreed(connection, number, (e for e, _ in bases), contents)
                return number

            used = _Used(await self._owner.run(lambda e: e.write_store(store)), folder)
            for each in gone:
                self._used.pop(each.folder.path, None)
            self._begin(used)
        return report_of(folder, used.kept)

    def _check_new(self, path: str) -> None:
        if path in self._used and not self._used[path].folder.is_restored:
            raise ConflictError(_ALREADY_SYNCED)

    async def remove(self, path: str) -> None:
        """Stop syncing a folder; its files stay. A personal folder leaves its baseline
        for when it is added again. Raises `NotFoundError`.
        """
        used = await self._find(path)

        def delete(store: Connection) -> None:
            forget_removed(store, used.folder.source)
            if self.space is None and not used.folder.is_restored:
                update_notes_folder(store, used.number, is_paused=True, is_removed=True)
            else:
                delete_notes_folder(store, used.number)

        async with self._changing:
            await self._end(used)
            try:
                await self._owner.run(lambda each: each.write_store(delete))
            except StoreError:  # it would be back after the next start
                self._begin(used)
                raise
            self._used.pop(used.folder.path, None)
        if used.folder.has_status_note:
            await _remove_status_note(used.folder)

    async def pause(
        self, path: str, *, is_paused: bool, others: Sequence[NotesFolders]
    ) -> NotesFolderReport:
        """Pause or resume a folder's sync; resuming also ends a wait for other devices.
        Raises `NotFoundError`.
        """
        used = await self._find(path)
        if used.folder.is_restored and not is_paused:
            return await self._add_restored(used.folder, others)
        if used.folder.is_paused != is_paused:
            await self._restart(used, is_paused=is_paused)
        elif used.kept is not None and used.kept.cycle.is_behind:
            used.kept.runner.stop_waiting()
        return report_of(used.folder, used.kept)

    async def configure(
        self, path: str, *, settings: bool | None, plugins: bool | None
    ) -> NotesFolderReport:
        """Choose which files of the editor sync; None changes nothing.

        Raises `NotFoundError` or `InvalidError`.
        """
        used = await self._find(path)
        self._check_editor(EditorChoice(bool(settings), bool(plugins)))
        asked: dict[str, object] = {
            "syncs_settings": settings,
            "syncs_plugins": plugins,
        }
        if settings and not used.folder.syncs_settings:
            asked["settings_since_ms"] = self._clocks.wall_ms()
        if plugins and not used.folder.syncs_plugins:
            asked["plugins_since_ms"] = self._clocks.wall_ms()
        if changes := {name: each for name, each in asked.items() if each is not None}:
            await self._restart(used, **changes)
        return report_of(used.folder, used.kept)

    async def choose_status_note(self, path: str, *, is_wanted: bool) -> None:
        """Enable or disable a folder's status note. Raises `NotFoundError`."""
        used = await self._find(path)
        if used.folder.has_status_note != is_wanted:
            await self._restart(used, has_status_note=is_wanted)
        if not is_wanted:
            await _remove_status_note(used.folder)

    async def reserve(self, path: str, shared_paths: tuple[str, ...]) -> None:
        """Make the vault at `path` skip `shared_paths`, even without marker files."""
        await self._restart(await self._find(path), shared_paths=shared_paths)

    async def release(self, path: str, shared_path: str) -> None:
        """End the reservation of a subfolder. The vault must be halted or paused."""
        used = self._used[path]
        others = tuple(e for e in used.folder.shared_paths if e != shared_path)
        update = partial(update_notes_folder, number=used.number, shared_paths=others)
        await self._owner.run(lambda each: each.write_store(update))
        used.folder = replace(used.folder, shared_paths=others)

    async def marker_stamp(self, path: str) -> MarkerStamp | None:
        """Return the stored stamp of a shared folder's marker."""
        used = await self._find(path)
        stored = await self._owner.run(lambda e: e.read_store(read_notes_folders))
        return stored.get(used.number, used.folder).marker_stamp

    async def relocate(self, path: str, to: str, move: Callable[[], object]) -> None:
        """Give a folder another path, and keep its baseline; `move` runs meanwhile."""
        used = await self._find(path)
        await self._restart(used, move, path=to)

    def _check_editor(self, editor: EditorChoice) -> None:
        if self.space is not None and editor != NO_EDITOR_FILES:
            detail = Message(
                "notes_folder.editor_in_space",
                "must be off in a shared space: other members could change your editor",
            )
            raise InvalidError("plugins" if editor.plugins else "settings", detail)

    async def _restart(
        self, used: _Used, meanwhile: Callable[[], object] = bool, /, **changes: object
    ) -> None:
        def change(store: Connection) -> NotesFolder:
            folder = replace(read_notes_folders(store)[used.number], **changes)
            write_notes_folder(store, folder, used.number)
            return folder

        async with self._changing:  # else two cycles could run for one folder
            if self._used.get(used.folder.path) is not used:
                return  # it was removed meanwhile
            await self._end(used)
            former = used.folder.path
            try:
                await asyncio.to_thread(meanwhile)
                used.folder = await self._owner.run(lambda e: e.write_store(change))
            finally:
                if used.folder.path != former:
                    del self._used[former]
                self._begin(used)

    async def resume_restored(self, path: str, to: str) -> None:
        """Sync a restored folder at the path `to`, unless the person had paused it.

        Raises a `RefusedError`.
        """
        folder = (await self._find(path)).folder
        there = self._used.get(to) if to != path else None
        if there is None:
            moved, others = replace(folder, path=to), self.other_spaces()
            await self._add_restored(moved, others, is_paused=folder.was_paused)
        elif there.folder.source != folder.source:
            raise ConflictError(_ALREADY_SYNCED)
        if to != path and path in self._used:
            await self.remove(path)

    async def _add_restored(
        self,
        folder: NotesFolder,
        others: Sequence[NotesFolders],
        *,
        is_paused: bool = False,
    ) -> NotesFolderReport:
        """Add a folder from a backup as new, since it may be an older copy on another
        machine.
        """
        if not await asyncio.to_thread(os.path.isdir, folder.path):
            command = f"fractality folder add FOLDER --source {quote(folder.source)}"
            message = Message(
                "notes_folder.absent_on_resume",
                "The folder is not there, so it stays paused. Connect its disk, or"
                " name a folder for these notes, which may be a new one: {command}",
                command=command,
            )
            raise ConflictError(message)
        return await self.add(
            folder.path,
            folder.source,
            has_new_thoughts=folder.has_new_thoughts,
            others=others,
            editor=EditorChoice(folder.syncs_settings, folder.syncs_plugins),
            has_status_note=folder.has_status_note,
            is_paused=is_paused,
        )

    async def answer(self, path: str, *, are_deleted: bool) -> NotesFolderReport:
        """Confirm or reject a folder's pending mass deletion.
        Raises `NotFoundError`.
        """
        if not are_deleted:
            self._owner.check_writable()
        used = await self._find(path)
        if used.kept is not None:
            used.kept.runner.answer(are_deleted=are_deleted)
        return report_of(used.folder, used.kept)

    async def answer_erased(self, path: str, *, are_deleted: bool) -> None:
        """Delete old copies of erased files, or sync them. Raises `NotFoundError`."""
        if not are_deleted:
            self._owner.check_writable()
        if (kept := (await self._find(path)).kept) is not None:
            kept.runner.answer_erased(are_deleted=are_deleted)

    async def share_withheld(self, path: str) -> None:
        """Sync the files that were ignored before. Raises `NotFoundError`."""
        self._owner.check_writable()
        if (kept := (await self._find(path)).kept) is not None:
            kept.runner.share_withheld()

    async def _find(self, path: str) -> _Used:
        if path not in self._used:
            path = str(await asyncio.to_thread(Path(path).resolve))
        if path not in self._used:
            message = Message(
                "notes_folder.not_synced",
                "This device does not sync that folder: see 'fractality folder list'.",
            )
            raise NotFoundError(message)
        return self._used[path]

    def _begin(self, used: _Used) -> None:
        self._used[used.folder.path] = used
        if used.folder.has_status_note:
            self._personal.wants_status_note.set()
        if used.folder.is_paused:
            return
        from daemon.notes.folders.kept_folder import kept_folder
        from daemon.notes.folders.open_spaces import OpenSpaces

        used.kept = kept_folder(
            used.number,
            used.folder,
            self.in_owner,
            self._clocks,
            self._files,
            get_linker=self.linker,
            space=self.space,
            is_read_only=self._is_read_only,
            others=OpenSpaces(self, self._loop),
            ignored=(self._ignore_record(used.folder), self._other_ignore_records),
            find_ledger=partial(self._ledger_file, used.folder),
            rename_source=lambda name: asyncio.run_coroutine_threadsafe(
                self._restart(used, source=name), self._loop
            ),
            is_outside=self._is_outside,
        )

    def _ledger_file(self, folder: NotesFolder) -> LedgerFile:
        """Find a folder's ledger on the disk. Members must not have its key."""
        from daemon.notes.folders.ledger.ledger_file import LedgerFile, ledger_path

        vaults = [each for each, _ in self._personal.running()]
        path = ledger_path(folder, self.space, vaults)
        return LedgerFile(path, self._personal.person_secret)

    @property
    def person_secret(self) -> bytes:
        return self._owner.replica.identity.person_secret

    def _ignore_record(self, folder: NotesFolder) -> IgnoreRecord:
        return self._ignored.setdefault(folder.source, IgnoreRecord())

    def ignore_records(self) -> list[tuple[str, IgnoreRecord]]:
        """Return the path of each folder, with the record of its ignored files."""
        folders = [each.folder for each in [*self._used.values()]]
        return [(each.path, self._ignore_record(each)) for each in folders]

    def _other_ignore_records(self) -> list[tuple[str, IgnoreRecord]]:
        return [e for each in self.other_spaces() for e in each.ignore_records()]

    def _is_read_only(self) -> bool:
        return self._owner.replica.is_read_only

    def _is_outside(self) -> bool:
        return self._owner.replica.is_outside

    async def _end(self, used: _Used) -> None:
        kept, used.kept, used.scan = used.kept, None, None
        if kept is not None:
            await asyncio.to_thread(kept.end)

    def in_owner[Answer](self, task: Callable[[Replica], Answer]) -> Answer:
        """Run a task in the owner thread, and block until it returns."""
        asked = asyncio.run_coroutine_threadsafe(self._owner.run(task), self._loop)
        return asked.result()


def _awaits_spaces(used: _Used) -> bool:
    return used.kept is not None and used.kept.cycle.awaits_spaces


async def _remove_status_note(folder: NotesFolder) -> None:
    from daemon.notes.folders.status_note import write_status

    with suppress(FractalityError):  # its disk may be gone
        await asyncio.to_thread(write_status, Path(folder.path), None)


def changed_keys(committed: Committed) -> set[NodeKey]:
    """Return the nodes of a commit that may concern a folder."""
    return {
        NodeKey(each.source or each.key or SHARED_STATE_KEY)
        for each in committed.events
        if each.type.startswith(("node.", "edge.", UNLISTED[SHARED_STATE_KEY]))
    }


def _replaced(known: Sequence[_Used], new: NotesFolder) -> list[_Used]:
    """Return the restored folders that a new one replaces. Accesses the disk.

    A shared folder has one path on a device. A vault reports the other as a leftover.
    """
    from daemon.notes.folders.ledger.ledger_file import has_ledger

    def is_replaced(old: NotesFolder) -> bool:
        is_over = new.marker_stamp is not None or not os.path.isdir(old.path)
        is_over = is_over or has_ledger(new.path, old.mark)
        is_at_path = os.path.realpath(old.path) == new.path
        return is_at_path or (old.source == new.source and is_over)

    return [e for e in known if e.folder.is_restored and is_replaced(e.folder)]


def is_source_name(name: str) -> bool:
    """Whether a text can be the name of a source."""
    return 0 < len(name) <= _MAX_NAME and not has_control_characters(name)
