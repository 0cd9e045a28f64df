"""Stores a home's attachments by hash, in the folder `files`.

- `NAME`: a complete file; the name is derived from the hash with a secret key.
- `chunk-NAME`: a chunk that the versions of a changed file share.
- `NAME.part`: a file that is being fetched; it is resumed after a crash.
- `*.new`: a file that is being added; it is deleted after a crash.

A file that no key of this home opens is from another store, and moves to
`former/files`. Rules of this file:

1. A file gets its final name, and counts as stored, only when it is durable.
2. All calls block, so make them in a thread. `add` and `read` may be called in any
   thread, all other methods in a single one.
"""

import errno
import os
from collections import OrderedDict
from collections.abc import Collection, Iterable, Iterator, Sequence
from contextlib import closing, contextmanager, suppress
from functools import partial
from itertools import chain
from pathlib import Path
from typing import Final

import msgspec

from crdt.errors import (
    DamagedError,
    DiskFullError,
    InvalidError,
    NotFoundError,
    StoreError,
)
from crdt.keys.crypto import Randomness
from daemon.attachments.chunk_store import SplitFile
from daemon.attachments.complete_files import LEADING, CompleteFiles, FileDraft
from daemon.attachments.sealed_file import (
    NEW_SUFFIX,
    SALT_BYTES,
    SealedFile,
    new_path,
    piece_hash,
)
from daemon.core.home.home import CHUNK_PREFIX, FILES_NAME, FORMER_NAME
from daemon.formats.chunks import ByteReader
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

_PART: Final = ".part"
_KEPT_OPEN: Final = 8


class HeldFile(msgspec.Struct, frozen=True):
    """An attachment that is complete and durable on this device."""

    hash: FileHash
    size: int
    used_ms: int
    """When it was added, fetched or last read, in milliseconds since 1970."""


class NewFile:
    """A file that is being added. `finish` or `abandon` must be called at the end."""

    def __init__(self, draft: FileDraft, files: CompleteFiles) -> None:
        self._draft, self._files = draft, files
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
        file = self._draft.digest()
        with disk_errors():
            self._files.put(self._draft, file, self._size)
        return WantedFile(file, self._size, PieceTree(self._draft.pieces).root)

    def abandon(self) -> None:
        """Delete the unfinished file."""
        self._draft.close()
        self._draft.path.unlink(missing_ok=True)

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
        draft, hashed = self._draft, piece_hash(piece)
        is_shared = bool(draft.references) or (
            len(draft.pieces) < LEADING and self._files.is_shared(hashed)
        )
        with disk_errors():
            draft.write(len(draft.pieces), piece, hashed, is_shared=is_shared)


class FileStore:
    """Stores attachments by hash, each encrypted with keys derived from one key."""

    def __init__(self, home: Path, key: bytes, randomness: Randomness) -> None:
        """Use the directory `files` in `home`."""
        self._folder = home / FILES_NAME
        self._aside = home / FORMER_NAME / FILES_NAME
        self._key = key
        self._randomness = randomness
        self._files: Final = CompleteFiles(self._folder, key, randomness)
        self._partial: dict[FileHash, FileDraft] = {}
        self._open = OrderedDict[FileHash, tuple[SealedFile | SplitFile, PieceTree]]()

    def load(self) -> list[HeldFile]:
        """Return the stored files, and delete the leftovers of a crash.

        A file that does not open is set aside: it is damaged, or of another store.
        """
        held = []
        with disk_errors():
            self._folder.mkdir(mode=0o700, exist_ok=True)
            for path in self._folder.iterdir():
                if path.suffix == NEW_SUFFIX:
                    path.unlink()
                if path.suffix or path.name.startswith(CHUNK_PREFIX):
                    continue
                try:
                    file = self._files.load(path)
                except DamagedError:
                    self._set_aside(path)
                    continue
                used_ms = int(path.stat().st_mtime * 1000)
                held.append(HeldFile(file.hash, file.size, used_ms))
            for path in self._files.chunks.unreferenced():
                try:
                    SealedFile.open(path, self._key).close()
                    path.unlink()
                except DamagedError:
                    self._set_aside(path)
        return held

    def _set_aside(self, path: Path) -> None:
        self._aside.mkdir(mode=0o700, parents=True, exist_ok=True)
        path.replace(self._aside / path.name)

    def begin(self) -> NewFile:
        """Begin to add a file, in pieces; raises a `StoreError`."""
        salt = self._randomness(SALT_BYTES)
        path = new_path(self._folder, salt)
        with disk_errors():
            file = SealedFile.create(path, self._key, salt)
        return NewFile(FileDraft(file, path, self._files.chunks), self._files)

    def add(
        self, chunks: Iterable[bytes], likely: FileHash | None = None
    ) -> WantedFile:
        """Store a file durably from chunks of any size; return its hash, size and tree.

        Nothing is written if it equals the stored file with the hash `likely`, or else
        one that begins like it. Raises a `StoreError`, such as `DiskFullError`; then no
        part of the file remains.
        """
        rest = iter(partial(ByteReader(chunks).read, PIECE_BYTES), b"")
        first = next(rest, b"")
        chunks = chain([first], rest)
        if likely is None and len(first) == PIECE_BYTES:
            likely = min(self._files.beginning_like([piece_hash(first)]), default=None)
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
        """Give a partial file the pieces with these verified hashes that `former` has;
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
                        partial.write(index, content, hashed, is_shared=True)
        return [index for index, piece in enumerate(partial.pieces) if piece]

    def partial_piece(self, file: FileHash, index: int) -> bytes:
        """Return a piece of a file that is being fetched, or raise a `StoreError`."""
        with disk_errors():
            return self._partial[file].read(index)

    def resume(self, wanted: WantedFile) -> list[int]:
        """Start or resume fetching a file; return the indexes of its stored pieces."""
        self.pause(wanted.hash)
        with disk_errors():
            partial = self._partial[wanted.hash] = self._resumed(
                wanted.hash, wanted.size
            )
            for index in range(len(partial.pieces)):
                with suppress(DamagedError):
                    content = partial.file.read_piece(index)
                    partial.note(index, content, piece_hash(content))
        return [index for index, piece in enumerate(partial.pieces) if piece]

    def _resumed(self, hash_: FileHash, size: int) -> FileDraft:
        """Open the partly fetched file, or create an empty one."""
        path, file = self.path(hash_).with_suffix(_PART), None
        with suppress(FileNotFoundError, DamagedError):
            file = SealedFile.open(path, self._key)
            if file.size != size or file.is_split:  # it was described wrongly
                file.close()
                file = None
        if file is None:
            path.unlink(missing_ok=True)
            file = SealedFile.create(path, self._key, self._randomness(SALT_BYTES))
            file.write_head(hash_, size)
        return FileDraft(file, path, self._files.chunks, piece_count(size))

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
            partial.write(index, content, hashed)

    def finish(self, file: FileHash) -> bool:
        """Make a fully fetched file durable; return whether its hash matches.

        If not, its description was wrong, and it is deleted.
        """
        partial = self._partial.pop(file)
        with disk_errors(), closing(partial):
            if partial.digest() != file:
                partial.path.unlink()
                return False
            self._files.put(partial, file, partial.file.size)
        return True

    def pause(self, file: FileHash) -> None:
        """Stop fetching a file; its stored pieces remain for `resume`."""
        partial = self._partial.pop(file, None)
        if partial is not None:
            with disk_errors():
                partial.close()

    def set_back(self, file: FileHash) -> None:
        """Turn a damaged file into a partial one; `resume` keeps its intact pieces."""
        self._close_given(file)
        path = self.path(file)
        with disk_errors():
            with (
                suppress(DamagedError, NotFoundError),
                closing(self._found(file)) as opened,
            ):
                if isinstance(opened, SplitFile):
                    self._join_intact(file, opened)
                else:
                    path.replace(path.with_suffix(_PART))
            self._files.remove(file)

    def _join_intact(self, file: FileHash, split: SplitFile) -> None:
        with closing(self._resumed(file, split.size)) as draft:
            for index in range(len(draft.pieces)):
                with suppress(DamagedError):
                    draft.file.write_piece(index, split.read_piece(index))

    def remove(self, file: FileHash) -> None:
        """Delete a file, whether complete or partial."""
        self.pause(file)
        self._close_given(file)
        with disk_errors():
            self._files.remove(file)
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

    def _found(self, file: FileHash) -> SealedFile | SplitFile:
        with disk_errors():
            return self._files.open(file)

    def path(self, file: FileHash) -> Path:
        return self._files.path(file)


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
