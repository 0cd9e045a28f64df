"""The disk format of an attachment: a header, sealed pieces, then their hashes.

The file of a *split* attachment has no pieces: they are chunks in files of their own.

Specification: docs/protocol/files.md. Each file has a random salt, and so keys of its
own: nothing is ever sealed twice under one key, also if a file is fetched again.
"""

import hashlib
import os
from collections.abc import Iterator
from contextlib import closing, contextmanager
from dataclasses import dataclass, field
from pathlib import Path
from typing import IO, Final, Self

from crdt.errors import DamagedError, ForgedError
from crdt.keys.crypto import Randomness, derive, open_once, seal_once
from fractality_client import platform
from fractality_client.messages import Message
from transport.file_sync.frames import FileHash
from transport.file_sync.piece_tree import (
    HASH_BYTES,
    PIECE_BYTES,
    piece_bytes,
    piece_count,
)

MAGIC: Final = b"fractality file 1\n"
_SPLIT_MAGIC: Final = b"fractality file 2\n"
NEW_SUFFIX: Final = ".new"
SALT_BYTES: Final = 32
_TAG_BYTES: Final = 16
_SIZE_BYTES: Final = 8
HEAD_BYTES: Final = len(MAGIC) + SALT_BYTES + HASH_BYTES + _SIZE_BYTES + _TAG_BYTES
_KEY_LABEL: Final = "attachment"
_PIECE_LABEL: Final = "piece of an attachment"
_HEAD_INDEX: Final = 2**64 - 1
_TREE_INDEX: Final = 2**64 - 2
_NO_HASH: Final = FileHash(b"")
_CLOSED: Final = -1


@dataclass(slots=True)
class SealedFile:
    """An open file. Several threads may read it, one may write it."""

    descriptor: int
    key: bytes = field(repr=False)
    hash: FileHash = _NO_HASH
    size: int = 0
    is_split: bool = False

    @classmethod
    def create(
        cls, path: Path, key: bytes, salt: bytes, *, is_split: bool = False
    ) -> Self:
        """Create a file without a header yet; `key` is the home's key for all files."""
        flags = os.O_RDWR | os.O_CREAT | os.O_EXCL
        descriptor = platform.open_file(path, flags)
        platform.write_at(descriptor, (_SPLIT_MAGIC if is_split else MAGIC) + salt, 0)
        return cls(descriptor, derive(key, _KEY_LABEL, salt=salt), is_split=is_split)

    @classmethod
    def open(cls, path: Path, key: bytes) -> Self:
        """Open an existing file, and read its header.

        Raises `OSError`, or `DamagedError` if it does not belong to this home.
        """
        opened = cls(platform.open_file(path, os.O_RDWR), b"")
        try:
            opened.read_head(platform.read_at(opened.descriptor, HEAD_BYTES, 0), key)
        except OSError, DamagedError:
            opened.close()
            raise
        return opened

    def read_head(self, head: bytes, key: bytes) -> None:
        """Take the file's key, hash and size from its header; raises `DamagedError`."""
        if not head.startswith((MAGIC, _SPLIT_MAGIC)):
            raise damaged()
        start = len(MAGIC) + SALT_BYTES
        self.is_split = head.startswith(_SPLIT_MAGIC)
        self.key = derive(key, _KEY_LABEL, salt=head[len(MAGIC) : start])
        plain = self.opened(_HEAD_INDEX, head[start:])
        self.hash = FileHash(plain[:HASH_BYTES])
        self.size = int.from_bytes(plain[HASH_BYTES:])

    def write_head(self, hash_: FileHash, size: int) -> None:
        """Write the header, with the file's hash and size."""
        self.hash, self.size = hash_, size
        plain = hash_ + size.to_bytes(_SIZE_BYTES)
        sealed = self._sealed(_HEAD_INDEX, plain)
        platform.write_at(self.descriptor, sealed, len(MAGIC) + SALT_BYTES)

    def write_piece(self, index: int, content: bytes) -> None:
        """Write a piece in its place."""
        platform.write_at(self.descriptor, self._sealed(index, content), _offset(index))

    def read_piece(self, index: int) -> bytes:
        """Return a piece; raise `DamagedError` if it is not there as it was written."""
        size = piece_bytes(self.size, index) + _TAG_BYTES
        return self.opened(
            index, platform.read_at(self.descriptor, size, _offset(index))
        )

    def complete(self, hash_: FileHash, size: int, pieces: list[bytes]) -> None:
        """Write the header unless it is there, and the hashes of all pieces. Return
        when the file is on the disk.
        """
        if not self.hash:
            self.write_head(hash_, size)
        sealed = self._sealed(_TREE_INDEX, b"".join(pieces))
        platform.write_at(self.descriptor, sealed, self._end)
        platform.flush(self.descriptor)

    def read_hashes(self) -> list[bytes]:
        """Return the hashes of all pieces, or raise `DamagedError`."""
        return self.opened_hashes(
            platform.read_at(self.descriptor, self.hashes_bytes, self._end)
        )

    def opened_hashes(self, sealed: bytes) -> list[bytes]:
        plain = self.opened(_TREE_INDEX, sealed)
        return [plain[at : at + HASH_BYTES] for at in range(0, len(plain), HASH_BYTES)]

    @property
    def hashes_bytes(self) -> int:
        return piece_count(self.size) * HASH_BYTES + _TAG_BYTES

    def close(self) -> None:
        """Close the file, if it is open.

        A thread may still write after its caller was cancelled. Its descriptor must not
        be that of another file by then.
        """
        descriptor, self.descriptor = self.descriptor, _CLOSED
        if descriptor != _CLOSED:
            os.close(descriptor)

    @property
    def _end(self) -> int:
        """The offset behind the last piece."""
        if self.is_split:
            return HEAD_BYTES
        last = piece_count(self.size) - 1
        return _offset(last) + piece_bytes(self.size, last) + _TAG_BYTES

    def _sealed(self, index: int, plain: bytes) -> bytes:
        return seal_once(self._key_of(index), plain)

    def opened(self, index: int, sealed: bytes) -> bytes:
        """Decrypt the part of the file numbered `index`, or raise `DamagedError`."""
        try:
            return open_once(self._key_of(index), sealed)
        except ForgedError, ValueError:  # the latter if it is shorter than a tag
            raise damaged() from None

    def _key_of(self, index: int) -> bytes:
        return derive(self.key, _PIECE_LABEL, context=index.to_bytes(8))


@contextmanager
def new_file(
    folder: Path, key: bytes, randomness: Randomness, *, is_split: bool = False
) -> Iterator[tuple[SealedFile, Path]]:
    """Yield a temporary file and its path; it is deleted unless it is renamed."""
    salt = randomness(SALT_BYTES)
    path = new_path(folder, salt)
    try:
        with closing(SealedFile.create(path, key, salt, is_split=is_split)) as file:
            yield file, path
    finally:
        path.unlink(missing_ok=True)


def new_path(folder: Path, salt: bytes) -> Path:
    return folder / f"{salt[:16].hex()}{NEW_SUFFIX}"


def verified_chunks(
    file: IO[bytes], key: bytes, hash_: FileHash, listed: list[bytes]
) -> Iterator[bytes]:
    """Yield a sealed file's bytes; raise `DamagedError` unless they match `hash_`.

    The hashes of a split file's chunks are added to `listed`.
    """

    def read(count: int) -> bytes:
        try:
            return file.read(count)
        except OSError:  # a bad sector costs only this file
            raise damaged() from None

    own, whole = SealedFile(_CLOSED, b""), hashlib.sha256()
    own.read_head(head := read(HEAD_BYTES), key)
    yield head
    for index in range(0 if own.is_split else piece_count(own.size)):
        sealed = read(piece_bytes(own.size, index) + _TAG_BYTES)
        whole.update(own.opened(index, sealed))
        yield sealed
    hashes = own.opened_hashes(sealed := read(own.hashes_bytes))
    if (own.hash if own.is_split else whole.digest()) != hash_:
        raise damaged()
    listed += hashes if own.is_split else ()
    yield sealed


def piece_hash(content: bytes) -> bytes:
    """Return the SHA-256 of a piece."""
    return hashlib.sha256(content).digest()


def _offset(index: int) -> int:
    return HEAD_BYTES + index * (PIECE_BYTES + _TAG_BYTES)


def damaged() -> DamagedError:
    return DamagedError(
        Message(
            "file.damaged",
            "An attachment on this disk is damaged, or belongs to another home. It is"
            " fetched again from another device that has it; everything else is safe.",
        )
    )
