"""Makes a backup each day on the home's own disk, without being asked.

These copies are the program's own. So an erasure replaces them, and they are few and
leave room on the disk. They guard against a damaged store; the history keeps the past.
"""

import asyncio
import errno
import math
import os
import shutil
from collections.abc import Callable, Collection, Iterable, Sequence
from contextlib import suppress
from datetime import UTC, date, datetime
from pathlib import Path
from typing import Final

import msgspec

from crdt.errors import DamagedError, StoreError
from crdt.ids import format_id
from crdt.store.erasures import read_progress
from crdt.store.key_sources import RECORD_NAME
from crdt.store.private_files import write_private
from crdt.store.store_files import DATABASE_NAME
from crdt.store.unconfirmed_phrase import read_unconfirmed_phrase
from daemon.core.home.home import (
    DAMAGE_FOUND_NAME,
    FILES_NAME,
    LAST_AUTOMATIC_NAME,
    automatic_folder,
    hide_from_git,
    make_private,
)
from daemon.core.home.phrase_copy import delete_phrase_copy, write_phrase_copy
from daemon.system.backups.backup_writer import BackupSource, BackupWriter, MadeBackup
from daemon.system.backups.backups import ScheduledBackups, backup_stem, forget_deleted
from fractality_client.messages import Message

_KEPT: Final = 2
_FREE_BYTES: Final = 1024**3
"""The disk space that automatic backups leave free."""
_FIRST_SECONDS: Final = 300
"""The age of a home at its first backup."""
_START_SECONDS: Final = 5
_DAMAGE_FOUND: Final = Message(
    "backup.damage_found",
    "the database is damaged. To restore its backup, quit Fractality and open it again",
)


class BackedUpDevice(msgspec.Struct, frozen=True):
    """The device of a home's automatic backups, which a damaged store cannot tell."""

    id: str
    name: str


def backed_up_device(home: Path) -> BackedUpDevice | None:
    """Return the device whose automatic backups a home has, if it has any."""
    try:
        noted = (home / LAST_AUTOMATIC_NAME).read_bytes()
        return msgspec.json.decode(noted, type=BackedUpDevice)
    except OSError, msgspec.DecodeError:
        return None


def adopt_backups(home: Path, device: BackedUpDevice) -> None:
    """Give the automatic backups of a home's former device to its present one, which
    then replaces them in time, or after an erasure.
    """
    former, marker = backed_up_device(home), home / LAST_AUTOMATIC_NAME
    if former is None or former.id == device.id:
        return
    old, new = backup_stem(former.id), backup_stem(device.id)
    for path in [*automatic_folder(home).glob(f"{old}*")]:
        path.rename(path.with_name(path.name.replace(old, new)))
    backed_up = marker.stat().st_mtime
    write_private(marker, msgspec.json.encode(device))
    os.utime(marker, (backed_up, backed_up))


class AutomaticBackups(ScheduledBackups):
    """Keeps the last two daily backups of a home, while the daemon runs."""

    def __init__(
        self,
        home: Path,
        key: bytes,
        writer: BackupWriter,
        check_place: Callable[[Path], None],
        lock: asyncio.Lock,
        *,
        wall_ms: Callable[[], int],
    ) -> None:
        """`key` is the store key."""
        identity = writer.personal.replica.identity
        self._device = BackedUpDevice(format_id(identity.device), identity.device_name)
        folder = automatic_folder(home)
        super().__init__(folder, self._device.id, writer, lock, check_place)
        self._home, self._key = home, key
        self._wall_ms = wall_ms
        self._stepping = asyncio.Lock()
        self._erased_at = 0.0
        """When a space was last scrubbed, in seconds."""

    @property
    def has_backup(self) -> bool:
        return (self._home / LAST_AUTOMATIC_NAME).exists()

    async def replace_erased(self) -> None:
        """Replace the backups that hold erased content."""
        if self.has_backup:
            sources = await self._writer.sources()
            with suppress(OSError):  # the step meets it again, and reports it
                await asyncio.to_thread(self._drop_deleted, sources)
            await self._try_step()

    async def _keep(self) -> None:
        young = self._created() + _FIRST_SECONDS - self._wall_ms() / 1000
        await asyncio.sleep(min(max(young, _START_SECONDS), _FIRST_SECONDS))
        await super()._keep()

    def _created(self) -> float:
        return (self._home / RECORD_NAME).stat().st_mtime

    async def _step(self, _now: datetime) -> None:
        def copy_phrase(words: str | None) -> None:
            if words is None:  # a crash may have cut its confirmation short
                delete_phrase_copy(self._home)
            else:
                write_phrase_copy(self._home, self._key, words)

        async with self._stepping:
            await asyncio.to_thread(make_private, self.folder)
            await asyncio.to_thread(adopt_backups, self._home, self._device)
            # In the owner's thread, so that no confirmation comes in between.
            await self._writer.personal.run(
                lambda each: copy_phrase(each.read_store(read_unconfirmed_phrase))
            )
            await super()._step(datetime.fromtimestamp(self._wall_ms() / 1000, UTC))

    async def _back_up(self, now: datetime, held: Iterable[date]) -> None:
        try:
            await super()._back_up(now, held)
        except DamagedError:
            if not self.has_backup:
                raise
            await asyncio.to_thread(write_private, self._home / DAMAGE_FOUND_NAME, b"")
            raise DamagedError(_DAMAGE_FOUND) from None

    async def _is_due(self, now: datetime, held: Collection[date]) -> bool:
        sources = await self._writer.sources()
        for owner in filter(None, (each.owner for each in sources)):
            with suppress(StoreError):  # the backup names a space that is unreadable
                scrub = await owner.run(lambda each: each.read_store(read_progress))
                self._erased_at = max(self._erased_at, scrub.finished_ms / 1000)
        return await asyncio.to_thread(self._prepare, now, held, sources)

    def _prepare(
        self, now: datetime, held: Collection[date], sources: Sequence[BackupSource]
    ) -> bool:
        """Return whether a backup is due; raise `OSError` if there is no room."""
        times = [self._path(day).stat().st_mtime for day in held]
        if times and min(times) <= self._erased_at:
            self._drop_deleted(sources)
        elif now.date() in held:
            # A new home changes fast: it gets a backup whenever its age has doubled.
            last = self._path(now.date()).stat().st_mtime
            if now.timestamp() - last <= max(last - self._created(), _FIRST_SECONDS):
                return False
        stores = [e.home / DATABASE_NAME for e in sources if e.owner is not None]
        needed = self._reserved(sum(each.stat().st_size for each in stores))
        if shutil.disk_usage(self.folder).free < needed:
            raise OSError(errno.ENOSPC, os.strerror(errno.ENOSPC))
        return True

    def _drop_deleted(self, sources: Sequence[BackupSource]) -> None:
        """Delete the copies of all attachments and spaces that the home lacks."""
        homes = {self._copies(each, sources[0]): each.home for each in sources}
        for copies in self.folder.glob(f"{self._stem}*{FILES_NAME}"):
            if copies in homes:
                forget_deleted(homes[copies], copies, math.inf)
            else:
                shutil.rmtree(copies, ignore_errors=True)

    def _finish(self, _made: MadeBackup, now: datetime, held: Iterable[date]) -> None:
        # What is erased while a backup is written must count as later.
        os.utime(self._path(now.date()), (now.timestamp(),) * 2)
        hide_from_git(self.folder)
        device = msgspec.json.encode(self._device)
        write_private(self._home / LAST_AUTOMATIC_NAME, device)
        earlier = sorted({*held} - {now.date()}, reverse=True)
        for number, path in enumerate(map(self._path, earlier), start=2):
            if number > _KEPT or path.stat().st_mtime <= self._erased_at:
                path.unlink()

    def _reserved(self, backup_bytes: int) -> int:
        return _FREE_BYTES + 2 * backup_bytes  # it is written in the home, then copied

    def _kept_since(self) -> float:
        return min(self._path(day).stat().st_mtime for day in self._held())
