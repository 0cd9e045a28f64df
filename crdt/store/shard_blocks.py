"""Stores the first updates of small shards, about 16 shards in each row.

A small shard compresses badly, and costs as much as a large one. So small ones are
compressed together, as a *block*. It is deleted when no shard needs it any more.
"""

import zlib
from collections.abc import Container, Iterable, Iterator, Sequence
from typing import Final

import apsw
import msgspec

_BLOCK_BYTES: Final = 16 * 1024
"""Limit for the updates in a block; a larger one takes longer to read."""
_BLOCKS_KEPT: Final = 256
"""Number of cached blocks, up to 4 MiB, as a shard rarely changes alone."""
_BLANKED_AT_ONCE: Final = 64
_PLACE_BITS: Final = 10
_LEVEL: Final = 6
_QUICK_LEVEL: Final = 2
"""A zlib level that makes blocks 7 % larger, in half the time."""
type SmallShard = tuple[int, list[bytes]]
"""(number, updates)."""
_decode: Final = msgspec.msgpack.Decoder(list[list[bytes]]).decode


class FrozenUpdates(msgspec.Struct, frozen=True):
    """The size and location of updates that were just stored for a shard."""

    byte_count: int
    update_count: int
    block_place: int | None = None
    """Location in a row that small shards share: block id << 10 | position."""


class ShardBlocks:
    """Stores small shards compressed together in blocks, for the owner thread."""

    def __init__(self, connection: apsw.Connection) -> None:
        self._connection = connection
        self._read: dict[int, list[list[bytes]]] = {}
        """Blocks that were read lately."""

    def forget(self) -> None:
        """Clear the cache of decompressed blocks, as after a rollback."""
        self._read.clear()

    def updates(self, place: int) -> list[bytes]:
        """Return the updates of the shard at a block position."""
        block = place >> _PLACE_BITS
        found = self._read.pop(block, None)
        if found is None:
            row = self._connection.execute(
                "SELECT contents FROM shard_block WHERE id = ?", (block,)
            ).fetchone()
            if row is None:
                return []  # the store is damaged: `thaw` finds that changes are missing
            found = _decode(zlib.decompress(row[0]))
        self._read[block] = found
        if len(self._read) > _BLOCKS_KEPT:
            del self._read[next(iter(self._read))]
        return found[place & ((1 << _PLACE_BITS) - 1)]

    def write(
        self, shards: Iterable[SmallShard], *, is_urgent: bool = False
    ) -> Iterator[tuple[int, FrozenUpdates]]:
        """Write the first updates of shards; yield (number, what was written) of each.

        Writes in the caller's transaction. `is_urgent` saves time rather than room.
        """
        level = _QUICK_LEVEL if is_urgent else _LEVEL
        block: list[SmallShard] = []
        block_bytes = 0
        for number, updates in shards:
            size = sum(map(len, updates))
            is_full = len(block) == 1 << _PLACE_BITS
            if is_full or (block and block_bytes + size > _BLOCK_BYTES):
                yield from self._write(block, level)
                block, block_bytes = [], 0
            block.append((number, updates))
            block_bytes += size
        if block:
            yield from self._write(block, level)

    def leave(self, place: int) -> None:
        """Release a shard's slot in a block; delete the block if none is in use."""
        block = place >> _PLACE_BITS
        self._connection.execute(
            "UPDATE shard_block SET shard_count = shard_count - 1 WHERE id = ?",
            (block,),
        )
        self._connection.execute(
            "DELETE FROM shard_block WHERE id = ? AND shard_count = 0", (block,)
        )
        if self._connection.changes():
            self._read.pop(block, None)  # a new one can have its number

    def blank_all_but(self, used: Container[int], after: int) -> int | None:
        """Clear the unused slots of the next blocks; return the last block's id."""
        query = "SELECT id, contents FROM shard_block WHERE id > ? ORDER BY id LIMIT ?"
        last: int | None = None
        for last, contents in [
            *self._connection.execute(query, (after, _BLANKED_AT_ONCE))
        ]:
            held = _decode(zlib.decompress(contents))
            places = enumerate(held, last << _PLACE_BITS)
            kept = [updates if place in used else [] for place, updates in places]
            if kept != held:
                self._read.pop(last, None)
                self._connection.execute(
                    "UPDATE shard_block SET contents = ? WHERE id = ?",
                    (zlib.compress(msgspec.msgpack.encode(kept), _LEVEL), last),
                )
        return last

    def _write(
        self, shards: Sequence[SmallShard], level: int
    ) -> Iterator[tuple[int, FrozenUpdates]]:
        plain = msgspec.msgpack.encode([updates for _, updates in shards])
        contents = zlib.compress(plain, level)
        self._connection.execute(
            "INSERT INTO shard_block (shard_count, contents) VALUES (?, ?)",
            (len(shards), contents),
        )
        first = self._connection.last_insert_rowid() << _PLACE_BITS
        for place, (number, updates) in enumerate(shards, first):
            share = len(contents) * sum(map(len, updates)) // len(plain)
            yield number, FrozenUpdates(share, len(updates), place)
