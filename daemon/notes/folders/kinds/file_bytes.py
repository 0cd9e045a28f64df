"""The interface to the attachment store that a notes folder uses."""

import hashlib
from collections.abc import Collection, Iterable, Iterator, Sequence, Set
from contextlib import suppress
from typing import Protocol

import msgspec

from crdt.errors import NotFoundError
from crdt.graph.records import Metadata
from daemon.attachments.described import FILE_FIELD, DescribedFile
from daemon.formats.markdown.attachments import media_type_of
from daemon.notes.folders.disk.errors import BlockedFileError
from daemon.notes.folders.graph.file_contents import MergedFile
from fractality_client.messages import Message


class FileBytes(Protocol):
    """Where the bytes of attachments are kept."""

    def add(self, chunks: Iterable[bytes], media_type: str) -> Metadata:
        """Store a file durably; return the metadata for its node."""

    def read(self, hash_: str) -> Iterator[bytes]:
        """Yield the bytes of a file, or raise `NotFoundError`."""

    def held(self, hash_: str, max_bytes: int) -> bytes | None:
        """Return a locally stored file of at most `max_bytes`, even if no node
        describes it any more.
        """

    def lacking(self, hashes: Collection[str]) -> Set[str]:
        """Return the `hashes` whose files should be stored locally but are missing."""


def add_file(store: FileBytes, path: str, chunks: Iterable[bytes]) -> DescribedFile:
    """Store the bytes of the file at a path, and return its description."""
    metadata = store.add(chunks, media_type_of(path))
    return msgspec.convert(metadata[FILE_FIELD], DescribedFile)


def add_merge(
    store: FileBytes, path: str, content: bytes, other: bytes | None
) -> MergedFile:
    """Store a merged file, and the content `other` of its conflict copy, if any."""
    copy = None if other is None else add_file(store, path, [other])
    return MergedFile(add_file(store, path, [content]), copy)


def read_base(
    store: FileBytes, hashes: Sequence[str], other: DescribedFile, max_bytes: int
) -> bytes | None:
    """Return the first available merge base among `hashes`; only `other.base` is
    fetched from peers.
    """
    base = other.base
    for each in hashes:
        if (content := store.held(each, max_bytes)) is not None:
            return content
        if base is not None and base.hash == each and base.size <= max_bytes:
            with suppress(NotFoundError):
                return b"".join(checked_chunks(store, bytes.fromhex(each)))
    return None


def checked_chunks(store: FileBytes, digest: bytes) -> Iterator[bytes]:
    """Yield a stored file's bytes; raise `BlockedFileError` if they do not match
    `digest`.
    """
    hashed = hashlib.sha256()
    for chunk in store.read(digest.hex()):
        hashed.update(chunk)
        yield chunk
    if hashed.digest() != digest:  # any program may write such a node
        detail = Message(
            "attachment.invalid_description",
            "its attachment record does not describe it correctly",
        )
        raise BlockedFileError(detail)
