"""Stores the chunks of split attachments once each, and counts their references.

A *split* attachment's own file lists only the hashes of its chunks. Rules of this file:

1. A chunk is durable before a list names it, and is deleted with its last reference.
2. The counts are not stored. A start takes them from the lists, and deletes the chunks
   that a crash has left over.
"""

import errno
import os
import threading
from collections import Counter
from collections.abc import Iterable
from contextlib import closing, suppress
from pathlib import Path
from typing import Final

from crdt.errors import DamagedError, NotFoundError
from crdt.keys.crypto import Randomness, derive
from daemon.attachments.sealed_file import SealedFile, damaged, new_file
from daemon.core.home.home import CHUNK_PREFIX
from fractality_client.messages import Message
from transport.file_sync.frames import FileHash

NOT_HERE: Final = Message("file.not_here", "This file is not on this device.")
_NAME_LABEL: Final = "name of a chunk"


class ChunkReferences(set[bytes]):
    """The hashes of the chunks that one attachment keeps, finished or not."""

    is_released = False


class ChunkStore:
    """The chunks in a home's folder of attachments. Any thread may use it."""

    def __init__(self, folder: Path, key: bytes, randomness: Randomness) -> None:
        self._folder, self._key, self._randomness = folder, key, randomness
        self._counts = Counter[bytes]()
        self.lock: Final = threading.RLock()
        """Held while references change, or the file that lists them."""

    def __contains__(self, hashed: bytes) -> bool:
        return hashed in self._counts

    def path(self, hashed: bytes) -> Path:
        """Return the path of a chunk; its name does not reveal the hash."""
        name = derive(self._key, _NAME_LABEL, context=hashed)[:16].hex()
        return self._folder / f"{CHUNK_PREFIX}{name}"

    def refer(self, references: ChunkReferences, hashes: Iterable[bytes]) -> None:
        """Add references. Raises `OSError` if another thread has released them."""
        with self.lock:
            if references.is_released:
                raise OSError(errno.ECANCELED, os.strerror(errno.ECANCELED))
            new = {*hashes} - references
            references.update(new)
            self._counts.update(new)

    def write(self, references: ChunkReferences, hashed: bytes, content: bytes) -> None:
        """Refer to a chunk, and write it unless it is here and intact."""
        self.refer(references, [hashed])
        with suppress(DamagedError):
            self.read(hashed)
            return
        with new_file(self._folder, self._key, self._randomness) as (file, path):
            file.write_piece(0, content)
            file.complete(FileHash(hashed), len(content), [hashed])
            path.replace(self.path(hashed))

    def read(self, hashed: bytes) -> bytes:
        """Return a chunk. Raises `OSError`, or `DamagedError` also if it is missing."""
        with (
            suppress(FileNotFoundError),
            closing(SealedFile.open(self.path(hashed), self._key)) as file,
        ):
            if file.hash == hashed:
                file.read_hashes()  # a restore rejects the chunk without them
                return file.read_piece(0)
        raise damaged()

    def take_over(self, references: ChunkReferences) -> ChunkReferences:
        """Move chunk references to a new set, and mark the given set as released."""
        with self.lock:
            self.refer(taken := ChunkReferences(), references)
            self.release(references)
            return taken

    def release(self, references: ChunkReferences) -> None:
        """Drop references, and delete the chunks that have no other."""
        with self.lock:
            references.is_released = True
            while references:
                hashed = references.pop()
                self._counts[hashed] -= 1
                if not self._counts[hashed]:
                    del self._counts[hashed]
                    self.path(hashed).unlink(missing_ok=True)

    def unreferenced(self) -> set[Path]:
        """Return the paths of the chunks without a reference."""
        with self.lock:
            found = {*self._folder.glob(f"{CHUNK_PREFIX}*")}
            return found.difference(map(self.path, self._counts))


class SplitFile:
    """An open split attachment, which is read like a whole one."""

    def __init__(self, file: SealedFile, path: Path, chunks: ChunkStore) -> None:
        """Read the list in `file`, and close that. Raises as `read_hashes` does."""
        self.size, self._path, self._chunks = file.size, path, chunks
        with closing(file):
            self._hashes = file.read_hashes()

    def read_hashes(self) -> list[bytes]:
        return self._hashes

    def read_piece(self, index: int) -> bytes:
        """Return a chunk; raise `NotFoundError` if the attachment was deleted."""
        try:
            return self._chunks.read(self._hashes[index])
        except DamagedError:
            if self._path.exists():
                raise
            raise NotFoundError(NOT_HERE) from None

    def close(self) -> None:
        """Do nothing: no file stays open."""
