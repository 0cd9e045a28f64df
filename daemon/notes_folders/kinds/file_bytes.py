"""Says what a notes folder needs from the store of attachments."""

from collections.abc import Collection, Iterable, Iterator, Set
from typing import Protocol

from crdt.graph.records import Metadata


class FileBytes(Protocol):
    """Where the bytes of attachments are kept."""

    def add(self, chunks: Iterable[bytes], media_type: str) -> Metadata:
        """Store a file durably; return the metadata for its node."""

    def read(self, hash_: str) -> Iterator[bytes]:
        """Yield the bytes of a file, or raise `NotFoundError`."""

    def lacking(self, hashes: Collection[str]) -> Set[str]:
        """Return those of some files that should be stored here, and are not."""
