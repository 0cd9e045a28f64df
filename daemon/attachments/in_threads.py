"""Adds and reads attachments from other threads than that of the event loop.

Imports and exports run in threads of their own, as plain generators.
"""

import asyncio
from collections.abc import Collection, Coroutine, Iterable, Iterator
from contextlib import suppress
from itertools import chain
from typing import Any, Final

from crdt.errors import DamagedError, NotFoundError, StoreError
from crdt.graph.records import Metadata, Node
from daemon.attachments.attachments import Attachments
from daemon.attachments.described import described_file, file_metadata, hash_of
from fractality_client.messages import Message
from transport.file_sync.fetching import WantedFile
from transport.file_sync.piece_tree import piece_count

_REMEMBERED_PIECES: Final = 32
"""Pieces that `open` buffers: 8 MiB, so that most files are read only once."""


class AttachmentsInThreads:
    """The attachments for code that must not run on the event loop."""

    def __init__(self, attachments: Attachments) -> None:
        """Must be called on the event loop."""
        self._attachments = attachments
        self._loop = asyncio.get_running_loop()

    def add(
        self, chunks: Iterable[bytes], media_type: str, likely: str = ""
    ) -> Metadata:
        """Store a file durably; return the metadata for a node of type `file`.

        The same content gives the same metadata. `likely` is the hash that the file had
        before: if it still has it, nothing is written. Raises a `StoreError`, or
        `InvalidError` if the file is too large.
        """
        former = None
        with suppress(NotFoundError):
            former = hash_of(likely)
        file = self._attachments.local_files.store.add(chunks, former)
        self._loop.call_soon_threadsafe(self._note, file)
        return file_metadata(file, media_type)

    def _note(self, file: WantedFile) -> None:
        """Register a stored file, and announce it to other devices if it is new."""
        if file.hash in self._attachments.local_files.held:
            self._attachments.local_files.note_used(file.hash)
        else:
            self._attachments.note_added(file)

    def lacking(self, hashes: Collection[str]) -> set[str]:
        """Return the hashes whose files should be stored here, but are missing."""
        files = self._wait(self._attachments.lacking([*map(hash_of, hashes)]))
        return {file.hex() for file in files}

    def read(self, hash_: str) -> Iterator[bytes]:
        """Yield the bytes of a file that a node describes, by its hash as text.

        Raises `NotFoundError` if neither this nor a linked device has it.
        """
        described = self._wait(self._attachments.find(hash_of(hash_)))
        wanted = None if described is None else described.wanted
        if wanted is None:
            message = Message("file.not_found", "No note has a file with this hash.")
            raise NotFoundError(message)
        yield from self._pieces(wanted)

    def held(self, hash_: str, max_bytes: int) -> bytes | None:
        """Return a small file that is here, even if no node describes it any more."""
        try:
            chunks = self._attachments.local_files.store.read(
                hash_of(hash_), 0, max_bytes + 1
            )
            content = b"".join(chunks)
        except NotFoundError, DamagedError:
            return None
        return content if len(content) <= max_bytes else None

    def open(self, node: Node) -> tuple[int, Iterator[bytes]] | None:
        """Return the size and the bytes of the file that a node describes.

        None if neither this nor a connected device has the complete file. A streamed
        archive cannot retract bytes, so the whole file is read first; a large one is
        thus read twice.
        """
        described = described_file(node)
        wanted = None if described is None else described.wanted
        if wanted is None or self._wait(self._attachments.find(wanted.hash)) is None:
            return None
        size, first = 0, list[bytes]()
        try:
            for piece in self._pieces(wanted):
                size += len(piece)
                if not piece and size < wanted.size:
                    return None  # any program may write such a node
                if len(first) < _REMEMBERED_PIECES:
                    first.append(piece)
        except NotFoundError, StoreError:
            return None
        if size != wanted.size:
            return None
        return size, chain(first, self._pieces(wanted, len(first)))

    def _pieces(self, wanted: WantedFile, start: int = 0) -> Iterator[bytes]:
        for index in range(start, piece_count(wanted.size)):
            yield self._wait(self._attachments.exchange.piece(wanted, index))

    def _wait[Result](self, work: Coroutine[Any, Any, Result]) -> Result:
        return asyncio.run_coroutine_threadsafe(work, self._loop).result()
