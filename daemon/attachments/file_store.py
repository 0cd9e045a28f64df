"""Stores a home's attachments by hash, in the folder `files`.

- `NAME`: a complete file; the name is derived from the hash with a secret key.
- `NAME.part`: a file that is being fetched; it is resumed after a crash.
- `*.new`: a file that is being added; it is deleted after a crash.

A file that no key of this home opens is from another store, and moves to
`former/files`. Rules of this file:

1. A file gets its final name, and counts as stored, only when it is durable.
2. All calls block, so make them in a thread. `add` and `read` may be called in any
   thread, all other methods in a single one.
"""

import errno
import hashlib
import os
from collections import OrderedDict
from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from contextlib import closing, contextmanager, suppress
from functools import partial
from itertools import chain
from pathlib import Path
from typing import Any, Final

import msgspec

from crdt.errors import (
    DamagedError,
    DiskFullError,
    InvalidError,
    NotFoundError,
    StoreError,
)
from crdt.keys.crypto import Randomness, derive
from daemon.attachments.sealed_file import SALT_BYTES, SealedFile, piece_hash
from daemon.core.home.home import FILES_NAME, FORMER_NAME
from daemon.formats.chunks import ByteReader
from fractality_client import platform
from fractality_client.messages import Message
from transport.file_sync.fetching import WantedFile
from transport.file_sync.frames import MAX_FILE_BYTES, FileHash
from transport.file_sync.piece_tree import (
    PIECE_BYTES,
    PieceTree,
    check_piece,
    piece_bytes,
    piece_count,
)

_NAME_LABEL: Final = "name of an attachment"
_PART: Final = ".part"
_NEW: Final = ".new"
_KEPT_OPEN: Final = 8


class HeldFile(msgspec.Struct, frozen=True):
    """An attachment that is complete and durable on this device."""

    hash: FileHash
    size: int
    used_ms: int
    """When it was added, fetched or last read, in milliseconds since 1970."""


class _Partial(msgspec.Struct):
    """A file that is being fetched."""

    file: SealedFile
    pieces: list[bytes]
    """The hash of each piece, empty for those that are missing."""
    whole: Any = msgspec.field(default_factory=hashlib.sha256)
    hashed: int = 0
    """The number of leading pieces that were fed to the running hash `whole`."""

    def note(self, index: int, content: bytes, hashed: bytes) -> None:
        """Record a written piece's hash; add it to the file's running hash if next."""
        self.pieces[index] = hashed
        if index == self.hashed:
            self.whole.update(content)
            self.hashed += 1

    def digest(self) -> bytes:
        """Return the hash of the whole file; all pieces must be there."""
        for index in range(self.hashed, len(self.pieces)):
            self.whole.update(self.file.read_piece(index))
        self.hashed = len(self.pieces)
        return bytes(self.whole.digest())


class NewFile:
    """A file that is being added. `finish` or `abandon` must be called at the end."""

    def __init__(
        self, file: SealedFile, path: Path, path_of: Callable[[FileHash], Path]
    ) -> None:
        """Write to `file` at `path`; `path_of` returns the final path for a hash."""
        self._file = file
        self._path = path
        self._path_of = path_of
        self._whole = hashlib.sha256()
        self._pieces: list[bytes] = []
        self._size = 0
        self._waiting = bytearray()

    def write(self, chunk: bytes) -> None:
        """Add bytes at the end; raises a `StoreError`, or `InvalidError` at 64 GiB."""
        self._waiting += chunk
        while len(self._waiting) > PIECE_BYTES:
            self._write_piece(bytes(self._waiting[:PIECE_BYTES]))
            del self._waiting[:PIECE_BYTES]

    def finish(self) -> WantedFile:
        """Make the file durable, and return its description; raises a `StoreError`."""
        self._write_piece(bytes(self._waiting))
        with disk_errors():
            self._file.write_head(FileHash(self._whole.digest()), self._size)
            self._file.write_hashes(self._pieces)
            self._file.flush()
            self._path.replace(self._path_of(self._file.hash))
            platform.flush_path(self._path.parent)
        self._file.close()
        return WantedFile(self._file.hash, self._size, PieceTree(self._pieces).root)

    def abandon(self) -> None:
        """Delete the unfinished file."""
        self._file.close()
        self._path.unlink(missing_ok=True)

    def _write_piece(self, piece: bytes) -> None:
        self._size += len(piece)
        if self._size > MAX_FILE_BYTES:
            raise InvalidError(
                "file",
                Message(
                    "file.too_large",
                    "must be at most {limit} GiB",
                    limit=MAX_FILE_BYTES >> 30,
                ),
            )
        self._whole.update(piece)
        with disk_errors():
            self._file.write_piece(len(self._pieces), piece)
        self._pieces.append(piece_hash(piece))


class FileStore:
    """Stores attachments by hash, each encrypted with keys derived from one key."""

    def __init__(self, home: Path, key: bytes, randomness: Randomness) -> None:
        """Use the directory `files` in `home`."""
        self._folder = home / FILES_NAME
        self._aside = home / FORMER_NAME / FILES_NAME
        self._key = key
        self._randomness = randomness
        self._partial: dict[FileHash, _Partial] = {}
        self._open: OrderedDict[FileHash, tuple[SealedFile, PieceTree]] = OrderedDict()

    def load(self) -> list[HeldFile]:
        """Return the stored files, and delete the leftovers of a crash.

        A file that does not open is set aside: it is damaged, or of another store.
        """
        held = []
        with disk_errors():
            self._folder.mkdir(mode=0o700, exist_ok=True)
            for path in self._folder.iterdir():
                if path.suffix == _NEW:
                    path.unlink()
                if path.suffix:
                    continue
                try:
                    file = self._opened(path)
                except DamagedError:
                    self._aside.mkdir(mode=0o700, parents=True, exist_ok=True)
                    path.replace(self._aside / path.name)
                    continue
                file.close()
                used_ms = int(path.stat().st_mtime * 1000)
                held.append(HeldFile(file.hash, file.size, used_ms))
        return held

    def begin(self) -> NewFile:
        """Begin to add a file, in pieces; raises a `StoreError`."""
        salt = self._randomness(SALT_BYTES)
        path = self._folder / f"{salt[:16].hex()}{_NEW}"
        with disk_errors():
            return NewFile(SealedFile.create(path, self._key, salt), path, self.path)

    def add(
        self, chunks: Iterable[bytes], likely: FileHash | None = None
    ) -> WantedFile:
        """Store a file durably from chunks of any size; return its hash, size and tree.

        Nothing is written if it equals the stored file with the hash `likely`. Raises a
        `StoreError`, such as `DiskFullError`; then no part of the file remains.
        """
        if likely is not None:
            compared = self._compared(likely, chunks)
            if isinstance(compared, WantedFile):
                return compared
            chunks = compared
        new = self.begin()
        try:
            for chunk in chunks:
                new.write(chunk)
            return new.finish()
        except BaseException:
            new.abandon()
            raise

    def read(
        self, file: FileHash, start: int = 0, end: int | None = None
    ) -> Iterator[bytes]:
        """Yield the bytes of a file from `start` to before `end`.

        Raises `NotFoundError` if it is not here, or `DamagedError`.
        """
        with closing(self._found(file)) as opened:
            end = opened.size if end is None else min(end, opened.size)
            while start < end:
                index, skipped = divmod(start, PIECE_BYTES)
                with disk_errors():
                    piece = opened.read_piece(index)
                part = piece[skipped : skipped + end - start]
                yield part
                start += len(part)

    def piece(self, file: FileHash, index: int) -> tuple[bytes, bytes]:
        """Return a piece of a complete file, and its Merkle proof."""
        if file not in self._open:
            opened = self._found(file)
            try:
                with disk_errors():
                    self._open[file] = opened, PieceTree(opened.read_hashes())
            except StoreError:
                opened.close()
                raise
            if len(self._open) > _KEPT_OPEN:
                self._open.popitem(last=False)[1][0].close()
        self._open.move_to_end(file)
        opened, tree = self._open[file]
        if index >= piece_count(opened.size):
            message = Message(
                "file.chunk_not_found", "There is no such chunk of the file."
            )
            raise NotFoundError(message)
        with disk_errors():
            return opened.read_piece(index), tree.proof(index)

    def piece_hashes(self, file: FileHash) -> list[bytes]:
        """Return the hash of each piece of a complete file."""
        with closing(self._found(file)) as opened, disk_errors():
            return opened.read_hashes()

    def reuse(
        self, file: FileHash, hashes: Sequence[bytes], former: FileHash
    ) -> list[int]:
        """Copy the pieces with these verified hashes from `former` to a partial file;
        return the indexes of all its stored pieces.
        """
        partial = self._partial[file]
        with (
            suppress(NotFoundError, DamagedError),
            closing(self._found(former)) as old,
            disk_errors(),
        ):
            places = {each: at for at, each in enumerate(old.read_hashes())}
            for index, hashed in enumerate(hashes):
                if hashed in places and not partial.pieces[index]:
                    content = old.read_piece(places[hashed])
                    if len(content) == piece_bytes(partial.file.size, index):
                        partial.file.write_piece(index, content)
                        partial.note(index, content, hashed)
        return [index for index, piece in enumerate(partial.pieces) if piece]

    def partial_piece(self, file: FileHash, index: int) -> bytes:
        """Return a piece of a file that is being fetched, or raise a `StoreError`."""
        with disk_errors():
            return self._partial[file].file.read_piece(index)

    def resume(self, wanted: WantedFile) -> list[int]:
        """Start or resume fetching a file; return the indexes of its stored pieces."""
        self.pause(wanted.hash)
        pieces = [b""] * piece_count(wanted.size)
        with disk_errors():
            file = self._resumed(wanted)
            partial = self._partial[wanted.hash] = _Partial(file, pieces)
            for index in range(len(pieces)):
                with suppress(DamagedError):
                    content = file.read_piece(index)
                    partial.note(index, content, piece_hash(content))
        return [index for index, piece in enumerate(pieces) if piece]

    def _resumed(self, wanted: WantedFile) -> SealedFile:
        """Open the partly fetched file, or create an empty one."""
        path = self.path(wanted.hash).with_suffix(_PART)
        with suppress(FileNotFoundError, DamagedError):
            file = self._opened(path)
            if file.size == wanted.size:
                return file
            file.close()  # another node had described it wrongly
        path.unlink(missing_ok=True)
        file = SealedFile.create(path, self._key, self._randomness(SALT_BYTES))
        file.write_head(wanted.hash, wanted.size)
        return file

    def is_begun(self, file: FileHash) -> bool:
        """Whether a file is being fetched."""
        return file in self._partial

    def keep(
        self, wanted: WantedFile, index: int, proof: bytes, content: bytes
    ) -> None:
        """Verify and store a piece from another device.

        Does nothing if the file is not fetched any more. Raises `ForgedError` if the
        piece does not belong to it, or a `StoreError`.
        """
        partial = self._partial.get(wanted.hash)
        if partial is None:
            return
        hashed = piece_hash(content)
        check_piece(hashed, index, len(partial.pieces), proof, wanted.root)
        with disk_errors():
            partial.file.write_piece(index, content)
        partial.note(index, content, hashed)

    def finish(self, file: FileHash) -> bool:
        """Make a fully fetched file durable; return whether its hash matches.

        If not, its description was wrong, and it is deleted.
        """
        partial = self._partial.pop(file)
        path = self.path(file).with_suffix(_PART)
        with disk_errors(), closing(partial.file):
            if partial.digest() != file:
                path.unlink()
                return False
            partial.file.write_hashes(partial.pieces)
            partial.file.flush()
            path.replace(self.path(file))
            platform.flush_path(self._folder)
        return True

    def pause(self, file: FileHash) -> None:
        """Stop fetching a file; its stored pieces remain for `resume`."""
        partial = self._partial.pop(file, None)
        if partial is not None:
            partial.file.close()

    def set_back(self, file: FileHash) -> None:
        """Turn a damaged file into a partial one; `resume` keeps its intact pieces."""
        self._close_given(file)
        path = self.path(file)
        with disk_errors():
            path.replace(path.with_suffix(_PART))

    def remove(self, file: FileHash) -> None:
        """Delete a file, whether complete or partial."""
        self.pause(file)
        self._close_given(file)
        with disk_errors():
            self.path(file).unlink(missing_ok=True)
            self.path(file).with_suffix(_PART).unlink(missing_ok=True)

    def remove_parts(self, wanted: Collection[FileHash]) -> None:
        """Delete the partly fetched files that are not in `wanted`."""
        names = {self.path(file).name for file in wanted}
        with disk_errors():
            for path in self._folder.glob(f"*{_PART}"):
                if path.stem not in names:
                    path.unlink()

    def touch(self, file: FileHash) -> None:
        """Note that a file was read now."""
        with suppress(OSError):
            os.utime(self.path(file))

    def close(self) -> None:
        for file in list(self._partial):
            self.pause(file)
        for opened, _ in self._open.values():
            opened.close()
        self._open.clear()

    def _close_given(self, file: FileHash) -> None:
        opened = self._open.pop(file, None)
        if opened is not None:
            opened[0].close()

    def _compared(
        self, file: FileHash, chunks: Iterable[bytes]
    ) -> WantedFile | Iterable[bytes]:
        """Return the stored `file` if it equals `chunks`; otherwise return all bytes of
        `chunks` again, since comparing consumes them.
        """
        try:
            opened = self._found(file)
        except NotFoundError, DamagedError:
            return chunks
        reader = ByteReader(chunks)
        rest = iter(partial(reader.read, PIECE_BYTES), b"")
        with closing(opened):
            for index in range(piece_count(opened.size)):
                piece, known = next(rest, b""), None
                with suppress(StoreError), disk_errors():
                    known = opened.read_piece(index)
                if piece != known:
                    same = self.read(file, 0, index * PIECE_BYTES)
                    return chain(same, (piece,), rest)
            if more := next(rest, b""):
                return chain(self.read(file), (more,), rest)
            with suppress(StoreError), disk_errors():
                root = PieceTree(opened.read_hashes()).root
                return WantedFile(file, opened.size, root)
        return self.read(file)

    def _found(self, file: FileHash) -> SealedFile:
        with disk_errors():
            try:
                return self._opened(self.path(file))
            except FileNotFoundError:
                message = Message("file.not_here", "This file is not on this device.")
                raise NotFoundError(message) from None

    def _opened(self, path: Path) -> SealedFile:
        return SealedFile.open(path, self._key)

    def path(self, file: FileHash) -> Path:
        """Return the path of a complete file; its name does not reveal the hash."""
        return self._folder / derive(self._key, _NAME_LABEL, context=file)[:16].hex()


@contextmanager
def disk_errors() -> Iterator[None]:
    """Convert disk errors to a `StoreError`."""
    try:
        yield
    except OSError as error:
        if error.errno in (errno.ENOSPC, errno.EDQUOT):
            message = Message(
                "file.disk_full",
                "The disk is full: a file could not be stored. Nothing else changed."
                " Free some space and try again.",
            )
            raise DiskFullError(message) from None
        message = Message(
            "file.io_error",
            "A file could not be read or written: {reason}.",
            reason=error.strerror,
        )
        raise StoreError(message) from None
