"""Runs scheduled backups into the folder that the person configures."""

import asyncio
import os
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path

from crdt.errors import InvalidError, StoreError
from crdt.replica.replica import Replica
from crdt.store.settings import StoredSchedule, read_schedule, write_schedule
from daemon.core.home.space_folders import home_of
from daemon.core.writer.owner import Owner
from daemon.system.backups.automatic_backups import AutomaticBackups
from daemon.system.backups.backups import ScheduledBackups
from fractality_client.messages import Message


class BackupSchedule:
    """Follows the setting `backup_folder`, which can change while the daemon runs."""

    def __init__(
        self,
        folder: str | None,
        home: Path,
        backups_in: Callable[[Path, asyncio.Lock], ScheduledBackups],
        store: Callable[[str | None], None],
        owner: Owner,
        *,
        check_place: Callable[[Path], None],
        automatic_with: Callable[[asyncio.Lock], AutomaticBackups] | None,
    ) -> None:
        """`store` writes the setting, or raises why it cannot. `check_place` raises
        `InvalidError` for a folder that must not be used.
        """
        self._check_place = check_place
        self.folder = folder
        self.paused_folder: str | None = None
        """The backup folder of the device from which this one was restored."""
        self._owner = owner
        self.lock = asyncio.Lock()
        """Held while a backup is made, by schedule or not."""
        self.automatic = None if automatic_with is None else automatic_with(self.lock)
        """None in a shared space, and if the person has turned them off."""
        self._home = home
        self._backups_in = backups_in
        self._store = store
        self._backups: ScheduledBackups | None = None
        self._changed = asyncio.Event()

    @property
    def cause(self) -> str | None:
        """The system's error message if the last backup failed."""
        return None if self._backups is None else self._backups.cause

    @property
    def lacks_other_disk(self) -> bool:
        """Whether there are daily backups, and all are on the home's own disk."""
        if self._backups is not None:
            return self._backups.is_on_home_disk
        return not self.folder and bool(self.automatic and self.automatic.has_backup)

    def places(self) -> list[Path]:
        """Return the folders that get backups."""
        chosen = [Path(os.path.expanduser(self.folder))] if self.folder else []
        return [*chosen, *([self.automatic.folder] if self.automatic else ())]

    async def keep(self) -> None:
        """Make the automatic backups, and one each day into the chosen folder."""
        async with asyncio.TaskGroup() as tasks:
            if self.automatic is not None:
                tasks.create_task(self.automatic.keep())
            await self._keep_chosen()

    async def _keep_chosen(self) -> None:
        with suppress(StoreError):  # backups are needed all the more
            stored = await self._owner.run(lambda each: each.read_store(read_schedule))
            if self.folder is None and stored is not None and stored.is_paused:
                self.paused_folder = stored.path
            else:
                await self._note(self.folder)
        while True:
            self._changed.clear()
            if self.folder is None:
                await self._changed.wait()
                continue
            self._backups = self._backups_in(Path(self.folder), self.lock)
            async with asyncio.TaskGroup() as tasks:
                keeping = tasks.create_task(self._backups.keep())
                await self._changed.wait()
                keeping.cancel()

    async def change(self, folder: str | None) -> None:
        """Use another folder from now on, or none; the first backup follows at once.

        Raises `InvalidError` or `ConflictError`.
        """
        if folder is not None:
            await asyncio.to_thread(self._check, folder)
        await asyncio.to_thread(self._store, folder)
        self.folder, self._backups = folder, None
        self.paused_folder = None
        self._changed.set()
        await self._note(folder)

    async def _note(self, folder: str | None) -> None:
        """Put the folder into the store: config.toml is in no backup."""

        def note(replica: Replica) -> None:
            wanted = StoredSchedule(os.path.expanduser(folder)) if folder else None
            if replica.read_store(read_schedule) != wanted:
                replica.write_store(lambda store: write_schedule(store, wanted))

        await self._owner.run(note)

    def _check(self, folder: str) -> None:
        path = Path(os.path.expanduser(folder))
        if not path.is_absolute() or not os.path.isdir(path):
            raise InvalidError(
                "folder",
                Message(
                    "backup.invalid_folder",
                    "must be the absolute path of a folder that exists",
                ),
            )
        if path.resolve().is_relative_to(home_of(self._home).resolve()):
            raise InvalidError(
                "folder",
                Message(
                    "backup.folder_in_home", "must not be in the home of this device"
                ),
            )
        self._check_place(path)
        if not os.access(path, os.W_OK):
            raise InvalidError(
                "folder",
                Message(
                    "backup.folder_not_writable",
                    "must be a folder in which you may write",
                ),
            )
