"""A compressed queue in memory, for edges that have to wait for their nodes.

An import can apply an edge only after the nodes at its ends. There may be millions of
edges, and they must not be on the disk without encryption. So they wait in memory,
compressed: an edge takes about ten bytes.
"""

import zlib
from collections import deque
from collections.abc import Iterator
from typing import Final

import msgspec

from crdt.errors import InvalidError
from fractality_client.messages import Message

MAX_HELD_BYTES: Final = 256 * 1024 * 1024
_BLOCK_RECORDS: Final = 4096
_FASTEST: Final = 1


class HeldRecords[Record]:
    """A first-in, first-out queue of records that is filled once, then drained once."""

    def __init__(
        self,
        decoder: msgspec.json.Decoder[list[Record]],
        limit_bytes: int = MAX_HELD_BYTES,
    ) -> None:
        self._decoder = decoder
        self._room_bytes = limit_bytes
        self._blocks: deque[bytes] = deque()
        self._waiting: list[Record] = []

    def add(self, record: Record) -> None:
        """Append `record`; raise `InvalidError` if the queue is full."""
        self._waiting.append(record)
        if len(self._waiting) == _BLOCK_RECORDS:
            self._close_block()

    def drain(self) -> Iterator[Record]:
        """Yield the records in order, and free their memory block by block."""
        while self._blocks:
            yield from self._decoder.decode(zlib.decompress(self._blocks.popleft()))
        yield from self._waiting
        self._waiting = []

    def _close_block(self) -> None:
        block = zlib.compress(msgspec.json.encode(self._waiting), _FASTEST)
        self._room_bytes -= len(block)
        if self._room_bytes < 0:
            raise InvalidError(
                "body",
                Message(
                    "import.too_many_edges",
                    "it has more edges than one import can hold in memory. Its nodes"
                    " are imported. Split the edges into several files and import"
                    " those",
                ),
            )
        self._blocks.append(block)
        self._waiting = []
