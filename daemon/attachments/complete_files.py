"""Gives complete attachments their files, whole or split into shared chunks.

Most attachments never change, and are written fastest as one file. So only those are
split that begin like another one, as the versions of a changed file do.
"""

import hashlib
from collections.abc import Sequence
from contextlib import closing, suppress
from pathlib import Path
from typing import Final

from crdt.errors import DamagedError, NotFoundError
from crdt.keys.crypto import Randomness, derive
from daemon.attachments.chunk_store import (
    NOT_HERE,
    ChunkReferences,
    ChunkStore,
    SplitFile,
)
from daemon.attachments.sealed_file import SealedFile, new_file
from fractality_client import platform
from transport.file_sync.frames import FileHash
from transport.file_sync.piece_tree import PIECE_BYTES

LEADING: Final = 2
"""How many leading chunks are compared. Many formats rewrite a header in the first."""
_NAME_LABEL: Final = "name of an attachment"


class FileDraft:
    """An attachment that is being added or fetched. Its methods raise `OSError`."""

    def __init__(
        self, file: SealedFile, path: Path, chunks: ChunkStore, count: int = 0
    ) -> None:
        self.file, self.path, self._chunks = file, path, chunks
        self.pieces = [b""] * count
        """The hash of each piece, empty for those that are missing."""
        self.references: Final = ChunkReferences()
        """The pieces that are stored as chunks, and not in `file`."""
        self._whole, self._hashed = hashlib.sha256(), 0

    def write(
        self, index: int, content: bytes, hashed: bytes, *, is_shared: bool = False
    ) -> None:
        """Store a piece; as a chunk if it `is_shared`."""
        if is_shared:
            self._chunks.write(self.references, hashed, content)
        else:
            self.file.write_piece(index, content)
        self.note(index, content, hashed)

    def note(self, index: int, content: bytes, hashed: bytes) -> None:
        """Record a written piece's hash; add it to the file's running hash if next."""
        self.pieces[index : index + 1] = [hashed]
        if index == self._hashed:
            self._whole.update(content)
            self._hashed += 1

    def read(self, index: int) -> bytes:
        if self.pieces[index] in self.references:
            return self._chunks.read(self.pieces[index])
        return self.file.read_piece(index)

    def digest(self) -> FileHash:
        """Return the hash of the whole file; all pieces must be there."""
        for index in range(self._hashed, len(self.pieces)):
            self._whole.update(self.read(index))
        self._hashed = len(self.pieces)
        return FileHash(self._whole.digest())

    def close(self) -> None:
        self.file.close()
        self._chunks.release(self.references)


class CompleteFiles:
    """The complete attachments in a folder. Any thread may call its methods, which
    raise `OSError`.
    """

    def __init__(self, folder: Path, key: bytes, randomness: Randomness) -> None:
        self._folder, self._key, self._randomness = folder, key, randomness
        self.chunks: Final = ChunkStore(folder, key, randomness)
        self._references: dict[FileHash, ChunkReferences] = {}
        self._by_leading: dict[bytes, FileHash] = {}
        """The last file that has had a hash among its leading chunks."""

    def path(self, file: FileHash) -> Path:
        """Return the path of a file; its name does not reveal the hash."""
        return self._folder / derive(self._key, _NAME_LABEL, context=file)[:16].hex()

    def load(self, path: Path) -> SealedFile:
        """Index a stored file's chunks; return it closed. Raises `DamagedError`."""
        with closing(SealedFile.open(path, self._key)) as file:
            if file.is_split:
                references = self._references.setdefault(file.hash, ChunkReferences())
                self.chunks.refer(references, file.read_hashes())
            with suppress(DamagedError):  # a whole file can be read without them
                if file.size > PIECE_BYTES:
                    self._learn(file.hash, file.read_hashes())
        return file

    def open(self, file: FileHash) -> SealedFile | SplitFile:
        """Open a file. Raises `NotFoundError` or `DamagedError`."""
        try:
            opened = SealedFile.open(path := self.path(file), self._key)
        except FileNotFoundError:
            raise NotFoundError(NOT_HERE) from None
        return SplitFile(opened, path, self.chunks) if opened.is_split else opened

    def beginning_like(self, pieces: Sequence[bytes]) -> set[FileHash]:
        """Return stored files that share a leading chunk with these piece hashes."""
        found = filter(None, map(self._by_leading.get, pieces[:LEADING]))
        return {each for each in found if self.path(each).exists()}

    def is_shared(self, leading: bytes) -> bool:
        """Whether a stored file also has a new file's chunk with the hash `leading`."""
        return leading in self.chunks or bool(self.beginning_like([leading]))

    def put(self, draft: FileDraft, file: FileHash, size: int) -> None:
        """Make a draft with all its pieces a durable file, and close it."""
        others = self.beginning_like(draft.pieces) - {file}
        with closing(draft):
            if draft.references or any(map(self.is_shared, draft.pieces[:LEADING])):
                draft.file.hash, draft.file.size = file, size
                self._split(draft, is_stored=False)
                draft.path.unlink(missing_ok=True)
            else:
                draft.file.complete(file, size, draft.pieces)
                self._replace(draft.path, file, draft.references)
        if size > PIECE_BYTES:
            self._learn(file, draft.pieces)
        for each in others - self._references.keys():
            with suppress(OSError, DamagedError):  # then it stays whole
                self._split_stored(each)

    def remove(self, file: FileHash) -> None:
        """Delete a file, and the chunks that only it has."""
        with self.chunks.lock:
            self.path(file).unlink(missing_ok=True)
            self.chunks.release(self._references.pop(file, ChunkReferences()))

    def _learn(self, file: FileHash, pieces: Sequence[bytes]) -> None:
        self._by_leading |= dict.fromkeys(pieces[:LEADING], file)

    def _split_stored(self, file: FileHash) -> None:
        opened = SealedFile.open(path := self.path(file), self._key)
        with closing(FileDraft(opened, path, self.chunks)) as draft:
            draft.pieces = opened.read_hashes()
            self._split(draft, is_stored=True)

    def _split(self, draft: FileDraft, *, is_stored: bool) -> None:
        """Store a draft as a list of chunks. One that `is_stored` may be deleted
        meanwhile, and must not come back.
        """
        whole = draft.file
        for index, hashed in enumerate(draft.pieces):
            if hashed not in draft.references:
                self.chunks.write(draft.references, hashed, whole.read_piece(index))
        platform.flush_path(self._folder)
        place = self._folder, self._key, self._randomness
        with new_file(*place, is_split=True) as (listing, path):
            listing.complete(whole.hash, whole.size, draft.pieces)
            with self.chunks.lock:
                if not is_stored or draft.path.exists():
                    whole.close()  # Windows replaces no open file
                    self._replace(path, whole.hash, draft.references)

    def _replace(self, path: Path, file: FileHash, references: ChunkReferences) -> None:
        with self.chunks.lock:
            self.chunks.refer(references, ())  # it may have been abandoned
            path.replace(self.path(file))
            former = self._references.pop(file, ChunkReferences())
            if references:
                self._references[file] = self.chunks.take_over(references)
        platform.flush_path(self._folder)
        self.chunks.release(former)
