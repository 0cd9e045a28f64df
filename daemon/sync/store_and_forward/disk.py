"""Reads and writes the files of one folder, which may be on a stick or on a network.

Rules of this file:

1. A file appears under its name only when it is whole and flushed.
2. Each call runs in a thread that nobody waits for at the end: a network folder that
   hangs neither blocks the event loop nor the end of the daemon.
"""

import asyncio
import errno
import os
import threading
from collections.abc import Callable, Iterator
from concurrent.futures import Future
from contextlib import contextmanager, suppress
from enum import Enum
from pathlib import Path
from typing import Final

from crdt.errors import FractalityError, InvalidError
from crdt.store.settings import TransferFolder
from fractality_client import platform
from fractality_client.messages import Message
from fractality_client.platform.cloud_files import means_dataless

MAX_ENTRIES: Final = 100_000
KEEP_DOWNLOADED: Final = Message(
    "folder.not_downloaded.fix",
    "Tell the program that syncs the folder to keep all its files on this"
    " device; syncing then continues.",
)


class FolderFault(Enum):
    """The reason why a folder cannot be used now."""

    ABSENT = Message("folder.absent", "it is not there now")
    FULL = Message("folder.full", "it is full")
    READ_ONLY = Message("folder.not_writable", "this device may not write there")
    UNREADABLE = Message("folder.not_readable", "this device may not read there")
    CROWDED = Message("folder.crowded", "there are too many other files in it")
    NOT_DOWNLOADED = Message("folder.not_downloaded", "it is only in the cloud")
    UNMARKED = Message("folder.unmarked", "its marker file is missing")
    REPLACED = Message("folder.replaced", "another folder has taken its place")
    FAILING = Message("folder.failing", "its disk or network reports errors")


class FolderFaultError(FractalityError):
    """A folder cannot be used now. Nothing is lost; it is tried again."""

    def __init__(self, fault: FolderFault) -> None:
        super().__init__(
            Message(
                "folder.unusable",
                "The folder cannot be used: {reason}.",
                reason=fault.value,
            )
        )
        self.fault = fault


class FolderFiles:
    """The files of one folder. All methods block."""

    def __init__(
        self, path: Path, mount: Path | None, inner: str = "", *, may_write: bool = True
    ) -> None:
        """Access `path`, or its subfolder `inner`, which is created if needed.

        With `mount`, the folder counts as absent unless a disk is mounted there.
        """
        self._path = Path(platform.long_path(path), inner)
        self._mount = mount
        self._is_inner = bool(inner)
        self._may_write = may_write

    def sizes(self) -> dict[str, int]:
        """Return the size of each file in bytes."""
        if self._mount is not None and not os.path.ismount(self._mount):
            # An empty folder stays where a stick was: nothing may be written there.
            raise FolderFaultError(FolderFault.ABSENT)
        if self._is_inner and self._may_write:
            with _faults(FolderFault.READ_ONLY):
                self._path.mkdir(exist_ok=True)
        found = dict[str, int]()
        with _faults(FolderFault.UNREADABLE), os.scandir(self._path) as entries:
            for entry in entries:
                if len(found) == MAX_ENTRIES:
                    raise FolderFaultError(FolderFault.CROWDED)
                with suppress(FileNotFoundError):
                    if entry.is_file():
                        found[entry.name] = entry.stat().st_size
        return found

    def read(self, name: str, max_bytes: int) -> bytes:
        """Return the first bytes of a file, none if it is gone."""
        with _faults(FolderFault.UNREADABLE), suppress(FileNotFoundError):
            try:
                with (self._path / name).open("rb") as file:
                    return file.read(max_bytes)
            except OSError as error:
                if means_dataless(error, self._path / name):
                    raise FolderFaultError(FolderFault.NOT_DOWNLOADED) from error
                raise
        return b""

    def write(self, name: str, content: bytes) -> None:
        """Write a new file atomically and durably.

        File sync tools skip names like that of the temporary file.
        """
        self._check_writable()
        temporary = self._path / f"~{name}.tmp"
        with _faults(FolderFault.READ_ONLY):
            try:
                with temporary.open("wb") as file:
                    file.write(content)
                    file.flush()
                    platform.flush(file.fileno())
                platform.patiently(lambda: temporary.replace(self._path / name))
            except BaseException:
                with suppress(OSError):
                    temporary.unlink()
                raise
            self._flush_names()

    def _flush_names(self) -> None:
        """Flush the directory, or an unplugged stick may keep a temporary file name."""
        try:
            platform.flush_path(self._path)
        except OSError as error:
            if error.errno not in {errno.EINVAL, errno.ENOTSUP, errno.ENOSYS}:
                raise  # the listed errors only mean that directories cannot be flushed

    def delete(self, name: str) -> None:
        """Delete a file, if it is there."""
        self._check_writable()
        with _faults(FolderFault.READ_ONLY):
            (self._path / name).unlink(missing_ok=True)

    def _check_writable(self) -> None:
        if not self._may_write:
            raise FolderFaultError(FolderFault.READ_ONLY)


@contextmanager
def _faults(denied: FolderFault) -> Iterator[None]:
    """Raise a `FolderFaultError` for errors of the operating system."""
    try:
        yield
    except OSError as error:
        known = {
            errno.ENOENT: FolderFault.ABSENT,
            errno.ENOTDIR: FolderFault.ABSENT,
            errno.ENODEV: FolderFault.ABSENT,
            errno.ENOTCONN: FolderFault.ABSENT,
            errno.EDEADLK: FolderFault.NOT_DOWNLOADED,
            errno.ENOSPC: FolderFault.FULL,
            errno.EDQUOT: FolderFault.FULL,
            errno.EFBIG: FolderFault.FULL,
            errno.EROFS: FolderFault.READ_ONLY,
            errno.EACCES: denied,
            errno.EPERM: denied,
        }
        fault = known.get(error.errno or 0, FolderFault.FAILING)
        raise FolderFaultError(fault) from error


def mount_of(path: Path) -> Path | None:
    """Return where the disk of `path` is mounted, None if it is the system's own."""
    for each in (path, *path.parents):
        if os.path.ismount(each):
            return each if each != each.parent else None
    return None


def checked_folder(path: Path, home: Path) -> TransferFolder:
    """Validate a transfer folder for the device in `home`, or raise `InvalidError`."""
    if not path.is_absolute() or not path.is_dir():
        raise InvalidError(
            "path", Message("folder.not_found", "must be an existing folder")
        )
    path = path.resolve()
    _check_outside_home(path, home, "path")
    mount = mount_of(path)
    return TransferFolder(str(path), None if mount is None else str(mount))


def resolved_place(text: str, home: Path, field: str = "path") -> str:
    """Return the real path of a folder that need not exist, or raise `InvalidError`."""
    if "\0" in text or not os.path.isabs(path := os.path.expanduser(text)):
        detail = Message("path_state.not_absolute", "must be an absolute path")
        raise InvalidError(field, detail)
    path = os.path.realpath(path)
    _check_outside_home(Path(path), home, field)
    return path


def in_notes_folder(folder: str) -> Message:
    """Return why a place for backups or transfers is refused."""
    return Message(
        "folder.in_notes_folder",
        "must not be in the notes folder {path}, where its files would be synced",
        path=folder,
    )


def _check_outside_home(path: Path, home: Path, field: str) -> None:
    """Raise `InvalidError` if a resolved path overlaps with the device's home."""
    home = home.resolve()
    if path == home or home in path.parents or path in home.parents:
        detail = Message(
            "folder.overlaps_home",
            "must not be, contain or be in the folder with this device's data",
        )
        raise InvalidError(field, detail)


def files_of(folder: TransferFolder, inner: str = "") -> FolderFiles:
    """Return access to a transfer folder's files, valid while its disk is mounted.

    With `inner`, use the subfolder of that name.
    """
    mount = None if folder.mount is None else Path(folder.mount)
    may_write = folder.access == "write"
    return FolderFiles(Path(folder.path), mount, inner, may_write=may_write)


class FolderThread:
    """Runs the jobs of one folder, each in a thread that ends with it."""

    def __init__(self, awake_ms: Callable[[], int]) -> None:
        self._awake_ms = awake_ms
        self._since_ms: int | None = None

    @property
    def waiting_ms(self) -> int:
        """How long the present job has been running, 0 if there is none."""
        return 0 if self._since_ms is None else self._awake_ms() - self._since_ms

    async def __call__[Found](self, job: Callable[[], Found]) -> Found:
        """Run a job that blocks; return its result or raise its error."""
        loop = asyncio.get_running_loop()
        ended, outcome = asyncio.Event(), Future[Found]()

        def run() -> None:
            try:
                outcome.set_result(job())
            except BaseException as error:  # noqa: BLE001  # raised again on the loop
                outcome.set_exception(error)
            with suppress(RuntimeError):  # the daemon has ended meanwhile
                loop.call_soon_threadsafe(ended.set)

        self._since_ms = self._awake_ms()
        try:
            threading.Thread(target=run, name="folder", daemon=True).start()
            await ended.wait()
        finally:
            self._since_ms = None
        return outcome.result()
