"""The disk format of an attachment: a header, sealed pieces, then their hashes.

Specification: docs/protocol/files.md. Each file has a random salt, and so keys of its
own: nothing is ever sealed twice under one key, also if a file is fetched again.
"""

import hashlib
import os
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path
from typing import IO, Final, Self

from crdt.errors import DamagedError, ForgedError
from crdt.keys.crypto import derive, open_once, seal_once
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

    @classmethod
    def create(cls, path: Path, key: bytes, salt: bytes) -> Self:
        """Create a file without a header yet; `key` is the home's key for all files."""
        flags = os.O_RDWR | os.O_CREAT | os.O_EXCL
        descriptor = platform.open_file(path, flags)
        platform.write_at(descriptor, MAGIC + salt, 0)
        return cls(descriptor, derive(key, _KEY_LABEL, salt=salt))

    @classmethod
    def open(cls, path: Path, key: bytes) -> Self:
        """Open an existing file, and read its header.

        Raises `OSError`, or `DamagedError` if it does not belong to this home.
        """
        opened = cls(platform.open_file(path, os.O_RDWR), b"")
        try:
            head = platform.read_at(opened.descriptor, HEAD_BYTES, 0)
            start = len(MAGIC) + SALT_BYTES
            if head[: len(MAGIC)] != MAGIC:
                raise _damaged()
            opened.key = derive(key, _KEY_LABEL, salt=head[len(MAGIC) : start])
            plain = opened.opened(_HEAD_INDEX, head[start:])
        except OSError, DamagedError:
            opened.close()
            raise
        opened.hash = FileHash(plain[:HASH_BYTES])
        opened.size = int.from_bytes(plain[HASH_BYTES:])
        return opened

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

    def write_hashes(self, pieces: list[bytes]) -> None:
        """Write the hashes of all pieces behind them: then the file is complete."""
        sealed = self._sealed(_TREE_INDEX, b"".join(pieces))
        platform.write_at(self.descriptor, sealed, self._end)

    def read_hashes(self) -> list[bytes]:
        """Return the hashes of all pieces, or raise `DamagedError`."""
        size = piece_count(self.size) * HASH_BYTES
        sealed = platform.read_at(self.descriptor, size + _TAG_BYTES, self._end)
        plain = self.opened(_TREE_INDEX, sealed)
        return [plain[at : at + HASH_BYTES] for at in range(0, size, HASH_BYTES)]

    def flush(self) -> None:
        """Return when everything that was written is on the disk."""
        platform.flush(self.descriptor)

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
        last = piece_count(self.size) - 1
        return _offset(last) + piece_bytes(self.size, last) + _TAG_BYTES

    def _sealed(self, index: int, plain: bytes) -> bytes:
        return seal_once(self._key_of(index), plain)

    def opened(self, index: int, sealed: bytes) -> bytes:
        """Decrypt the part of the file numbered `index`, or raise `DamagedError`."""
        try:
            return open_once(self._key_of(index), sealed)
        except ForgedError, ValueError:  # the latter if it is shorter than a tag
            raise _damaged() from None

    def _key_of(self, index: int) -> bytes:
        return derive(self.key, _PIECE_LABEL, context=index.to_bytes(8))


def verified_chunks(file: IO[bytes], key: bytes, hash_: FileHash) -> Iterator[bytes]:
    """Yield a sealed file's bytes; raise `DamagedError` unless they match `hash_`."""

    def read(count: int) -> bytes:
        try:
            return file.read(count)
        except OSError:  # a bad sector costs only this file
            raise _damaged() from None

    head, start = read(HEAD_BYTES), len(MAGIC) + SALT_BYTES
    own = SealedFile(_CLOSED, derive(key, _KEY_LABEL, salt=head[len(MAGIC) : start]))
    plain = own.opened(_HEAD_INDEX, head[start:])
    size, whole = int.from_bytes(plain[HASH_BYTES:]), hashlib.sha256()
    yield head
    for index in range(piece_count(size)):
        sealed = read(piece_bytes(size, index) + _TAG_BYTES)
        whole.update(own.opened(index, sealed))
        yield sealed
    sealed = read(piece_count(size) * HASH_BYTES + _TAG_BYTES)
    own.opened(_TREE_INDEX, sealed)
    if not head.startswith(MAGIC) or whole.digest() != hash_:
        raise _damaged()
    yield sealed


def piece_hash(content: bytes) -> bytes:
    """Return the SHA-256 of a piece."""
    return hashlib.sha256(content).digest()


def _offset(index: int) -> int:
    return HEAD_BYTES + index * (PIECE_BYTES + _TAG_BYTES)


def _damaged() -> DamagedError:
    return DamagedError(
        Message(
            "file.damaged",
            "An attachment on this disk is damaged, or belongs to another home. It is"
            " fetched again from another device that has it; everything else is safe.",
        )
    )
