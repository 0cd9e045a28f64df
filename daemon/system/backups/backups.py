"""Writes backups by schedule into a folder, and thins them out.

Rule: the folder is never made. If it is a disk that is not there now, a new folder in
its place would only look like a backup.
"""

import asyncio
import errno
import logging
import os
import shutil
import threading
import time
from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from contextlib import suppress
from datetime import UTC, date, datetime
from functools import partial
from itertools import chain
from pathlib import Path
from typing import Final

import msgspec

from crdt.errors import FractalityError, StoreError
from crdt.store.key_sources import RECORD_NAME
from crdt.store.private_files import write_private
from daemon.core.home.backup_archive import attachment_paths
from daemon.core.home.home import BACKED_UP_NAME, FILES_NAME, LAST_AUTOMATIC_NAME
from daemon.system.backups.backup_writer import BackupSource, BackupWriter, MadeBackup
from daemon.system.finding import CheckFailedError
from fractality_client import platform
from fractality_client.messages import Message, message_of

OLD_DAYS: Final = 30
_DAY_SECONDS: Final = 24 * 3600
_FORGOTTEN_SECONDS: Final = 366 * _DAY_SECONDS
_LOOK_SECONDS: Final = 600.0
_CHUNK_BYTES: Final = 256 * 1024
_SUFFIX: Final = ".backup"
_SAME_DISK: Final = b"same disk"
_DELETED: Final = ".deleted"
_UNFINISHED: Final = ".unfinished"
_KEPT: Final[tuple[tuple[int, Callable[[date], object]], ...]] = (
    (7, lambda day: day),
    (4, lambda day: day.isocalendar()[:2]),
    (12, lambda day: (day.year, day.month)),
)
"""Retention: the number of recent days, weeks and months whose last backup is kept."""
_MOST_KEPT: Final = sum(count for count, _ in _KEPT)

logger = logging.getLogger(__name__)


def superfluous(days: Iterable[date]) -> set[date]:
    """Return the days whose backups are not needed any more."""
    latest_first = sorted(days, reverse=True)
    kept: set[date] = set()
    for count, span in _KEPT:
        last_of: dict[object, date] = {}
        for day in latest_first:
            last_of.setdefault(span(day), day)
        kept |= set(list(last_of.values())[:count])
    return set(latest_first) - kept


def copy_whole(chunks: Iterable[bytes], path: Path, is_over: threading.Event) -> None:
    """Write a file atomically and durably, leaving no partial file.

    Raises `OSError`, also if `is_over` is set meanwhile.
    """
    unfinished = path.with_name(path.name + _UNFINISHED)
    try:
        with unfinished.open("wb") as copy:
            copy.writelines(_until(chunks, is_over))
            copy.flush()
            platform.flush(copy.fileno())
        platform.patiently(lambda: unfinished.replace(path))
    except BaseException:
        unfinished.unlink(missing_ok=True)
        raise


def _until(chunks: Iterable[bytes], is_over: threading.Event) -> Iterator[bytes]:
    for chunk in chunks:
        if is_over.is_set():
            raise OSError(errno.ECANCELED, "the daemon stops")
        yield chunk


def copy_attachments(
    home: Path, folder: Path, reserved: int, is_over: threading.Event
) -> None:
    """Copy complete attachments that `folder` lacks. They are sealed, and never change.

    Raises `OSError` before less than `reserved` bytes are free there, or if `is_over`
    is set.
    """
    if not (home / FILES_NAME).is_dir():
        return
    folder.mkdir(mode=0o700, exist_ok=True)
    copied = {each.name: each.stat().st_size for each in folder.iterdir()}
    for path in attachment_paths(home):
        with suppress(FileNotFoundError):
            # A smaller copy lists chunks that the home may not have any more.
            if (size := path.stat().st_size) <= copied.get(path.name, -1):
                continue
            if shutil.disk_usage(folder).free < size + reserved:
                raise OSError(errno.ENOSPC, os.strerror(errno.ENOSPC))
            with open(path, "rb", opener=platform.open_file) as file:
                chunks = iter(partial(file.read, _CHUNK_BYTES), b"")
                copy_whole(chunks, folder / path.name, is_over)


def forget_deleted(home: Path, folder: Path, before: float) -> None:
    """Delete the copies of attachments that `home` has lacked since before a time.

    A marker dates each deletion.
    """
    whole = {path.name for path in attachment_paths(home)}
    for path in [each for each in folder.glob("*") if not each.suffix]:
        mark = path.with_suffix(_DELETED)
        if path.name in whole:
            mark.unlink(missing_ok=True)
            continue
        if not mark.exists():
            mark.touch()
        if mark.stat().st_mtime < before:
            path.unlink()
            mark.unlink()


class ScheduledBackup(msgspec.Struct, frozen=True):
    """A backup that a schedule has written."""

    path: Path
    time_ms: int


def scheduled_backups(folder: Path) -> list[ScheduledBackup]:
    """Return the backups of all devices in a folder, the oldest first.

    This asks the disk. A folder that is not there has none.
    """
    found = []
    for path in folder.expanduser().glob(f"fractality-????????-????-??-??{_SUFFIX}"):
        with suppress(FileNotFoundError):
            found.append(ScheduledBackup(path, int(path.stat().st_mtime * 1000)))
    return sorted(found, key=lambda each: each.time_ms)


def backup_stem(device: str) -> str:
    """Return how the names of a device's daily backups begin."""
    return f"fractality-{device[:8]}-"


def note_backup(home: Path, *, is_on_home_disk: bool = False) -> None:
    """Record the time of a backup that the person asked for, in a marker file."""
    write_private(home / BACKED_UP_NAME, _SAME_DISK if is_on_home_disk else b"")


def backed_up_ms(home: Path) -> int | None:
    """Return when the last complete backup was made, None if there is none."""
    markers = (home / BACKED_UP_NAME, home / LAST_AUTOMATIC_NAME)
    times = (int(each.stat().st_mtime * 1000) for each in markers if each.exists())
    return max(times, default=None)


def backup_age(home: Path) -> str:
    """Return how old the last backup is; raises `CheckFailedError` if it is too old.

    Automatic backups do not count: they are lost with the disk.
    """
    noted, made = home / BACKED_UP_NAME, home / RECORD_NAME
    now = time.time()
    since = next((path.stat().st_mtime for path in (noted, made) if path.exists()), now)
    days = int((now - since) // _DAY_SECONDS)
    told = f"the last one is {days} days old" if noted.exists() else "there is none yet"
    if noted.exists() and noted.read_bytes() == _SAME_DISK:
        told += ", and on the same disk as the home"
    elif (home / LAST_AUTOMATIC_NAME).exists():
        told += ", apart from automatic ones on the same disk as the home"
    if days > OLD_DAYS:
        raise CheckFailedError(told)
    return told


class ScheduledBackups:
    """Writes one backup a day into a folder, while the daemon runs."""

    def __init__(
        self,
        folder: Path,
        device: str,
        writer: BackupWriter,
        lock: asyncio.Lock,
        check_place: Callable[[Path], None] = lambda _: None,
    ) -> None:
        """`device` is this device's id; others may use the same folder.

        `lock` is held while a backup is in the home, which has space for only one.
        `check_place` raises `InvalidError` for a folder that must not be used.
        """
        self.folder = folder.expanduser()
        self._stem = backup_stem(device)
        self._check_place = check_place
        self.is_on_home_disk = False
        self._writer = writer
        self._omitted: Sequence[str] = ()
        self._lock = lock
        self._is_over = threading.Event()
        """Set at the end: a daemon stops only when its threads do."""
        self._complete_day: date | None = None
        self.cause: str | None = None
        """Why the last try has failed."""

    async def keep(self) -> None:
        """Look every ten minutes whether a backup is due; a failure is logged once."""
        try:
            await self._keep()
        finally:
            self._is_over.set()

    async def _keep(self) -> None:
        while True:
            await self._try_step()
            await asyncio.sleep(_LOOK_SECONDS)

    async def _try_step(self) -> None:
        try:
            await self._writer.sources()  # a space that is opening may sync the place
            await asyncio.to_thread(self._check_place, self.folder)
            await self._step(datetime.now(UTC))
            self.cause = None
        except (FractalityError, OSError) as error:
            cause = getattr(error, "strerror", None) or message_of(error)
            if cause != self.cause:
                logger.warning("scheduled backup to %s failed: %s", self.folder, error)
            self.cause = cause

    async def _step(self, now: datetime, /) -> None:
        held = await asyncio.to_thread(self._held)
        sources = await self._writer.sources()
        disks = await asyncio.to_thread(
            lambda: {each.stat().st_dev for each in (self.folder, sources[0].home)}
        )
        self.is_on_home_disk = len(disks) == 1
        if await self._is_due(now, held):
            await self._back_up(now, held)
            self._complete_day = None
        if self._complete_day != now.date():
            # Videos may take hours to copy; a manual backup can run meanwhile.
            for each in sources:
                copies = self._copies(each, sources[0])
                await asyncio.to_thread(
                    self._write_attachments, now.date(), each.home, copies
                )
            self._complete_day = now.date()
        if self._omitted:
            message = Message(
                "backup.spaces_omitted",
                "it omits shared spaces that could not be read: {spaces}",
                spaces=", ".join(self._omitted),
            )
            raise StoreError(message)

    async def _is_due(self, now: datetime, held: Collection[date]) -> bool:
        return now.date() not in held

    def _copies(self, source: BackupSource, first: BackupSource) -> Path:
        """Return the folder with the copies of a space's attachments."""
        name = "" if source is first else f"{source.home.name[:8]}-"
        return self.folder / f"{self._stem}{name}{FILES_NAME}"

    async def _back_up(self, now: datetime, held: Iterable[date]) -> None:
        now_ms = int(now.timestamp() * 1000)
        async with self._lock, self._writer.made(now_ms) as made:
            await asyncio.to_thread(self._write, made, now, held)
        self._omitted = made.omitted

    def _held(self) -> list[date]:
        """Return the days of which the folder has a backup of this device."""
        held: list[date] = []
        for name in os.listdir(self.folder):
            with suppress(ValueError):  # a file of somebody else
                day = date.fromisoformat(name[len(self._stem) : -len(_SUFFIX)])
                if name == self._path(day).name:
                    held.append(day)
        return held

    def _write(self, made: MadeBackup, now: datetime, held: Iterable[date]) -> None:
        """Copy a backup into the folder."""
        chunks = chain(
            made.store_chunks(has_attachments=False),
            made.last_chunks(has_attachments=False),
        )
        copy_whole(chunks, self._path(now.date()), self._is_over)
        self._finish(made, now, held)

    def _finish(self, made: MadeBackup, /, now: datetime, held: Iterable[date]) -> None:
        """Record a new backup, and delete expired ones."""
        for source in made.stores:
            note_backup(source.home, is_on_home_disk=self.is_on_home_disk)
        for each in superfluous([*held, now.date()]):
            self._path(each).unlink(missing_ok=True)

    def _reserved(self, backup_bytes: int) -> int:
        """Return how many bytes attachments must leave free."""
        return _MOST_KEPT * backup_bytes

    def _kept_since(self) -> float:
        """Return the time before which no backup needs a deleted attachment."""
        oldest_ms = min((e.time_ms for e in scheduled_backups(self.folder)), default=0)
        return min(time.time() - _FORGOTTEN_SECONDS, oldest_ms / 1000)

    def _write_attachments(self, day: date, home: Path, copies: Path) -> None:
        """Copy new attachments, as far as they leave room for later backups."""
        reserved = self._reserved(self._path(day).stat().st_size)
        try:
            forget_deleted(home, copies, self._kept_since())
            copy_attachments(home, copies, reserved, self._is_over)
        except OSError as error:
            cause = Message(
                "backup.attachments_missing",
                "the graph is there, but not all attachments ({reason})",
                reason=error.strerror,
            )
            raise OSError(error.errno, cause) from None

    def _path(self, day: date) -> Path:
        return self.folder / f"{self._stem}{day}{_SUFFIX}"
