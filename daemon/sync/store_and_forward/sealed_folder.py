"""Reads and writes the encrypted files of a person's devices in one folder.

Rules of this file:

1. A file is identified by the start of its name, however a file sync tool renamed it.
   Of several copies, the first intact one counts.
2. A file that is only in the cloud counts as present, but cannot be opened.
"""

from collections.abc import Awaitable, Callable, Collection, Sequence
from typing import Final, Protocol

import msgspec

from crdt.errors import PeerError
from crdt.keys.crypto import Randomness
from daemon.sync.store_and_forward.disk import FolderFault, FolderFaultError
from fractality_client.platform.cloud_files import original_name
from transport.folder_sync.manifest import StoredFile
from transport.folder_sync.sealed_file import (
    MAX_FILE_BYTES,
    SALT_BYTES,
    FileKind,
    FileName,
    FolderKeys,
    file_text,
    new_name,
    open_file,
    read_name,
    seal_file,
)

_NOT_DOWNLOADED: Final = "A file of the folder is only in the cloud."


class Files(Protocol):
    """The interface for blocking access to the files of one folder."""

    def sizes(self) -> dict[str, int]:
        """Return the size of each file in bytes."""

    def read(self, name: str, max_bytes: int) -> bytes:
        """Return the first bytes of a file, none if it is gone."""

    def write(self, name: str, content: bytes) -> None:
        """Write a new file atomically and durably."""

    def delete(self, name: str) -> None:
        """Delete a file, if it is there."""


class InThread(Protocol):
    """Runs a job that blocks, elsewhere than on the event loop."""

    def __call__[Found](self, job: Callable[[], Found], /) -> Awaitable[Found]:
        """Return the result of the job, or raise its error."""


class FolderEntry(msgspec.Struct, frozen=True):
    """A file of this person's devices that is in the folder."""

    name: FileName
    size: int
    is_exact: bool
    """Whether it has its original name, unlike a conflict copy or temporary file."""


class _AbsentError(PeerError):
    """A file is gone, or none of its content has arrived yet."""


class _NotDownloadedError(PeerError):
    """A file is only in the cloud."""


class SealedFolder:
    """Finds, opens, writes and deletes the files of one folder."""

    def __init__(
        self, files: Files, in_thread: InThread, keys: FolderKeys, dice: Randomness
    ) -> None:
        """`dice` supplies the random bytes for file names and salts."""
        self._files = files
        self._in_thread = in_thread
        self.keys = keys
        self._dice = dice
        self._names: dict[str, FileName | None] = {}
        self._entries: dict[str, FolderEntry] = {}
        self._spare_ms: dict[str, int] = {}
        """Since when each own file is listed by no manifest."""
        self._not_downloaded: set[str] = set()

    @property
    def not_downloaded(self) -> list[str]:
        """Others' files that could not be opened as they are only in the cloud."""
        return sorted(self._not_downloaded & self._entries.keys())

    def forget_failures(self) -> None:
        """Empty `not_downloaded`; the files that are still needed are tried again."""
        self._not_downloaded.clear()

    @property
    def placeholders(self) -> frozenset[bytes]:
        """The names of files that a cloud service replaced with a stub of
        another size.
        """
        entries = self._entries.items()
        return frozenset(e.name.name for text, e in entries if original_name(text))

    @property
    def sizes(self) -> frozenset[tuple[bytes, int]]:
        """The name and size of each known file in the folder."""
        return frozenset((each.name.name, each.size) for each in self._entries.values())

    @property
    def manifests(self) -> frozenset[bytes]:
        """The names of the manifests, in which devices list their files in
        the folder.
        """
        names = (each.name for each in self._entries.values())
        return frozenset(each.name for each in names if each.is_manifest)

    async def look(self) -> frozenset[bytes]:
        """List the folder anew; return the names of files that are new or have grown.

        Raises `FolderFaultError`, as all methods do.
        """
        before = self.sizes
        sizes = await self._in_thread(self._files.sizes)
        known = self._names
        self._names = {
            text: known[text] if text in known else read_name(self.keys, text)
            for text in sizes
        }
        self._entries = {
            text: FolderEntry(name, sizes[text], text.lower() == file_text(name.name))
            for text, name in self._names.items()
            if name is not None
        }
        return frozenset(name for name, _ in self.sizes - before)

    async def open(self, name: bytes, kind: FileKind) -> tuple[bytes, ...]:
        """Return the records of a file, or raise `PeerError` if no copy is whole."""
        failure: PeerError = _AbsentError("A file of the folder is not there.")
        copies = sorted(
            (not entry.is_exact, text)
            for text, entry in self._entries.items()
            if entry.name.name == name
        )
        for _, text in copies:
            try:
                records = await self._in_thread(self._reading(text, name, kind))
            except _AbsentError:
                del self._entries[text]  # so that `look` finds it if it comes again
            except PeerError as error:
                failure = error
                is_own = self._entries[text].name.is_own
                if isinstance(error, _NotDownloadedError) and not is_own:
                    self._not_downloaded.add(text)
            else:
                self._not_downloaded.difference_update(each for _, each in copies)
                return records
        raise failure

    def _reading(
        self, text: str, name: bytes, kind: FileKind
    ) -> Callable[[], tuple[bytes, ...]]:
        def read() -> tuple[bytes, ...]:
            if original_name(text) is not None:
                raise _NotDownloadedError(_NOT_DOWNLOADED)
            try:
                sealed = self._files.read(text, MAX_FILE_BYTES)
            except FolderFaultError as error:
                if error.fault is FolderFault.NOT_DOWNLOADED:
                    raise _NotDownloadedError(_NOT_DOWNLOADED) from error
                raise
            if not sealed:
                raise _AbsentError("A file of the folder is gone, or empty.")
            return open_file(self.keys, name, kind, sealed)

        return read

    @property
    def names(self) -> frozenset[bytes]:
        return frozenset(each.name.name for each in self._entries.values())

    @property
    def own(self) -> frozenset[bytes]:
        """The names of all files that this device wrote."""
        names = (each.name for each in self._entries.values())
        return frozenset(each.name for each in names if each.is_own)

    async def write(
        self, kind: FileKind, records: Sequence[bytes], nonce: bytes | None = None
    ) -> StoredFile:
        """Write a new file, durably. Its name begins with `nonce`, by default any."""
        is_manifest = kind in (FileKind.MANIFEST, FileKind.WISHES)
        dice = self._dice if nonce is None else lambda _: nonce
        name = new_name(self.keys, dice, is_manifest=is_manifest)
        text, salt = file_text(name), self._dice(SALT_BYTES)

        def write() -> int:
            sealed = seal_file(self.keys, name, kind, records, salt)
            self._files.write(text, sealed)
            return len(sealed)

        size = await self._in_thread(write)
        found = FileName(name, is_manifest, is_own=True)
        self._names[text] = found
        self._entries[text] = FolderEntry(found, size, is_exact=True)
        return StoredFile(name, size)

    async def tidy(self, listed: Collection[bytes], now_ms: int, spare_ms: int) -> None:
        """Delete this device's files that were unlisted, or duplicates, for `spare_ms`.

        The only copy of a `listed` file stays, however a file sync tool renamed it.
        """
        before = self._spare_ms
        exact = {each.name.name for each in self._entries.values() if each.is_exact}
        self._spare_ms = {
            text: before.get(text, now_ms)
            for text, entry in self._entries.items()
            if entry.name.is_own
            and (
                entry.name.name not in listed
                or (not entry.is_exact and entry.name.name in exact)
            )
        }
        for text, since_ms in list(self._spare_ms.items()):
            if now_ms - since_ms >= spare_ms:
                try:
                    await self._in_thread(self._deleting(text))
                except FolderFaultError:
                    return
                del self._spare_ms[text], self._entries[text]

    def _deleting(self, text: str) -> Callable[[], None]:
        return lambda: self._files.delete(text)
