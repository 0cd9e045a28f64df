"""Stores the shards of a graph as Yjs updates, and caches a few as loaded documents.

A shard's updates are in three layers: a compressed snapshot, a tail of compressed rows,
and *fresh* updates, which exist only in the journal and in memory. `freeze` moves the
fresh updates of many shards to their tails at once, and `compact` merges a tail into
its snapshot. So a single write needs no row of its own, and an import writes each shard
a few times instead of thousands. Small shards share a row for their first updates
(`shard_blocks`).

Rules of this file:

1. Creating entries that no replica can have yet does not load the shard, because its
   clock is enough to encode the update. Every other change loads (`thaw`s) the shard.
2. Changes are part of the caller's database transaction. If that is rolled back, the
   caller calls `undo` to roll back the state in memory.
"""

import zlib
from collections import OrderedDict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import groupby
from operator import itemgetter
from typing import Final, Self

import apsw
import msgspec

from crdt.errors import DamagedError, MalformedError
from crdt.graph.shard_content import AllEntries
from crdt.ids import ShardNumber
from crdt.store.entry_masks import Entry, EntryKey, NewMask, stored_changes
from crdt.store.shard_blocks import FrozenUpdates, ShardBlocks, SmallShard
from crdt.yjs.creations import Creations, read_creations
from crdt.yjs.document import ShardDocument
from crdt.yjs.profile import EDGES, NODES, SHARD
from crdt.yjs.update import (
    encode_creations,
    join_creations,
    parse,
)
from fractality_client.messages import Message

LOADED_BYTES: Final = 6 * 1024 * 1024
"""Limit on the updates of all loaded shards; in memory they take 3.5 times as much."""
LOADED_COUNT: Final = 256
_READ_ONLY_CLIENT: Final = 1
"""The Yjs client id for documents that are only read."""
_LONG_FRESH: Final = 16
"""With more fresh updates than this, a shard is reloaded in order to merge them."""
_TAIL_UPDATES: Final = 64
"""A tail with this many updates is compacted."""
_TAIL_SHARE: Final = 4
"""A tail is compacted when it is larger than the snapshot divided by this."""
_SMALL_SHARD: Final = 2048
"""The least size assumed for a snapshot, as each compaction has a fixed cost."""
_ROW_BITS: Final = 40
_SMALL_BYTES: Final = 4096
_SMALL_WINDOW: Final = 12
_SMALL_MEMORY: Final = 5
"""Small zlib settings: for little data, clearing the default buffers costs the most."""
_SEARCHED_KEYS: Final = 8
"""For up to this many keys, a byte search of a shard is faster than parsing it."""


class _Creation(bytes):
    """An update that only creates entries, with the fields needed to merge several."""

    client: int
    clock: int
    entry_count: int

    @classmethod
    def of(cls, update: bytes, client: int, clock: int, entry_count: int) -> Self:
        """Wrap an update that creates `entry_count` entries, starting at `clock`."""
        creation = cls(update)
        creation.client, creation.clock = client, clock
        creation.entry_count = entry_count
        return creation


class NewShard(msgspec.Struct, frozen=True, array_like=True):
    """A whole shard in the form that `Shards.install` stores."""

    number: ShardNumber
    clocks: dict[int, int]
    """Its state vector: the number of changes by each client."""
    update: bytes = b""
    """The content of a small shard, which is stored in a block."""
    snapshot: bytes | None = None
    """The compressed content of a larger shard."""


class _Shard(msgspec.Struct):
    """The summary of a shard that stays in memory: sizes, clocks and fresh updates."""

    own_clock: int = 0
    snapshot_bytes: int = 0
    tail_count: int = 0
    tail_bytes: int = 0
    fresh: list[bytes] = []
    clocks: dict[int, int] | None = None
    """Its state vector; None if unknown."""
    block_place: int | None = None
    """The location of its first updates: block id << 10 | position in the block."""

    def add(self, frozen: FrozenUpdates) -> None:
        """Add updates that were just frozen to the summary."""
        self.tail_count += frozen.update_count
        self.tail_bytes += frozen.byte_count
        if frozen.block_place is not None:
            self.block_place = frozen.block_place

    @property
    def is_frozen(self) -> bool:
        """Whether it has a snapshot or a tail."""
        return bool(self.snapshot_bytes or self.tail_count)


class _Summaries(dict[int, _Shard]):
    """Summaries by shard number, created on first use, as most shards stay empty."""

    def __missing__(self, number: int) -> _Shard:
        shard = self[number] = _Shard(clocks={})
        return shard

    def in_order(self) -> list[tuple[int, _Shard]]:
        """Return the existing summaries, sorted by shard number."""
        return sorted(self.items(), key=itemgetter(0))


class Shards:
    """All shards of one graph. Only the writer thread may use it."""

    def __init__(
        self,
        connection: apsw.Connection,
        client_id: int,
        new_mask: NewMask | None = None,
    ) -> None:
        """Read the summary of each shard; load none.

        `new_mask` returns a random Yjs key; only a shared space masks its entries.
        """
        self._new_mask = new_mask
        self._connection = connection
        self._client_id = client_id
        self._loaded: OrderedDict[int, tuple[ShardDocument, int]] = OrderedDict()
        self._loaded_bytes = 0
        self._shards = _Summaries()
        for number, place, *known in connection.execute(
            "SELECT number, block_place, own_clock, coalesce(length(snapshot), 0),"
            " tail_count, tail_bytes FROM shard"
        ):
            shard = self._shards[number] = _Shard(*known)
            shard.block_place = place
        self._frozen: dict[int, FrozenUpdates] = {}
        self._blocks = ShardBlocks(connection)
        self._undo: dict[int, tuple[_Shard, int]] = {}

    def begin(self) -> None:
        """Start a transaction: `undo` will return to the present state."""
        self._undo = {}

    def undo(self) -> None:
        """Roll back every change in memory since `begin`."""
        for number, (shard, fresh_count) in self._undo.items():
            del shard.fresh[fresh_count:]
            self._shards[number] = shard
            self._unload(number)
        self._undo = {}
        self._blocks.forget()

    def drop_cache(self) -> None:
        """Free the loaded documents and blocks; call it between transactions."""
        self._loaded.clear()
        self._loaded_bytes = 0
        self._blocks.forget()

    def create(self, number: ShardNumber, entries: Sequence[Entry]) -> bytes:
        """Add entries whose keys are new to the shard; return the update."""
        self._touch(number)
        if self._new_mask is not None:
            entries, _ = stored_changes({}, entries, (), self._new_mask)
        shard, count = self._shards[number], len(entries)
        update = encode_creations(self._client_id, shard.own_clock, entries)
        creation = _Creation.of(update, self._client_id, shard.own_clock, count)
        shard.own_clock += count
        self._append(number, creation)
        return update

    def write(
        self,
        number: ShardNumber,
        entries: Sequence[Entry],
        deleted: Sequence[EntryKey] = (),
    ) -> bytes:
        """Set new or existing entries, and delete others; return the update."""
        document = self.thaw(number)
        self._touch(number)
        if self._new_mask is not None or deleted:
            stored = document.stored()
            entries, deleted = stored_changes(stored, entries, deleted, self._new_mask)
        update = document.write(entries, deleted)
        self._keep(number, update)
        clocks = document.clocks()
        self._shards[number].clocks = clocks
        self._shards[number].own_clock = clocks.get(self._client_id, 0)
        return update

    def receive(self, number: ShardNumber, update: bytes) -> None:
        """Merge a remote update, which the caller has parsed and checked for gaps.

        Raises `MalformedError` if it does not apply; the caller then calls `undo`.
        """
        document = self.thaw(number)
        self._touch(number)
        document.apply(update)
        self._keep(number, update)
        self._shards[number].clocks = document.clocks()

    def check_entries(self, number: ShardNumber, update: bytes) -> bool:
        """Raise `MalformedError` if a client creates or replaces a shard entry twice.

        See `ParsedUpdate.repeating`. Returns whether every entry that the update
        replaces is the newest for its key on this device.
        """
        parsed = parse(update, SHARD)
        document = self.thaw(number)
        keys = [key.encode() for _, key in parsed.touched]
        is_newest = not document.has_replaced(parsed.overwritten)
        if is_newest and not keys:
            return True
        is_searched = len(keys) <= _SEARCHED_KEYS
        if is_newest and is_searched and not _contain(self.updates(number), keys):
            return True
        repeating = parse(document.snapshot_with(update), SHARD).repeating
        if not repeating.isdisjoint(parsed.clients):
            message = "A device writes an entry of the graph as if it knew none."
            raise MalformedError(message)
        return is_newest

    def created_entries(self, number: ShardNumber) -> AllEntries | None:
        """Return the entries of a small shard without loading its document.

        Returns None if the shard is too large, or if an entry was changed after its
        creation.
        """
        shard = self._shards[number]
        size = shard.snapshot_bytes + shard.tail_bytes + sum(map(len, shard.fresh))
        if size > _SMALL_BYTES:
            return None
        found: dict[str, dict[str, str]] = {NODES: {}, EDGES: {}}
        count = 0
        for update in self.updates(number):
            creations = read_creations(update)
            if creations is None:
                return None
            count += creations.count
            for name, entries in creations.entries.items():
                found[name].update(entries)
        return found if sum(map(len, found.values())) == count else None

    def clocks(self, number: ShardNumber) -> Mapping[int, int]:
        """Return a shard's state vector: the number of changes by each client."""
        clocks = self._shards[number].clocks
        return self.thaw(number).clocks() if clocks is None else clocks

    def append(self, number: ShardNumber, update: bytes, created: Creations) -> None:
        """Add a remote update that only creates entries, without loading the shard.

        The shard must have none of their keys, and all earlier changes of the client.
        """
        self._touch(number)
        creation = _Creation.of(update, created.client, created.clock, created.count)
        self._append(number, creation)

    def is_empty(self, number: ShardNumber) -> bool:
        shard = self._shards[number]
        return not (shard.is_frozen or shard.fresh)

    def install(self, new: Sequence[NewShard]) -> None:
        """Fill empty shards with whole contents.

        Writes in the caller's transaction, bypassing the journal.
        """
        for each in new:
            self._touch(each.number)
            self._unload(each.number)
            shard = self._shards[each.number]
            shard.clocks, shard.snapshot_bytes = each.clocks, len(each.snapshot or b"")
        small = [(each.number, [each.update]) for each in new if each.snapshot is None]
        for place, frozen in self._blocks.write(small, is_urgent=True):
            self._shards[place].add(frozen)
        columns = "number, own_clock, snapshot, tail_count, tail_bytes, block_place"
        self._connection.executemany(
            f"INSERT OR REPLACE INTO shard ({columns}) VALUES (?, 0, ?, ?, ?, ?)",
            [
                (
                    each.number,
                    each.snapshot,
                    self._shards[each.number].tail_count,
                    self._shards[each.number].tail_bytes,
                    self._shards[each.number].block_place,
                )
                for each in new
            ],
        )

    def own_clock(self, number: ShardNumber) -> int:
        """Return how many changes of this device a shard has."""
        return self._shards[number].own_clock

    def replay(self, number: ShardNumber, update: bytes) -> None:
        """Add an update from the journal, at startup."""
        parsed = parse(update, SHARD)
        shard = self._shards[number]
        shard.clocks = None
        if self._client_id in parsed.clients:
            shard.own_clock = max(shard.own_clock, parsed.clients[self._client_id][1])
        self._keep(number, update)

    def thaw(self, number: ShardNumber) -> ShardDocument:
        """Return a shard's Yjs document, loading it into the LRU cache if needed."""
        fresh, is_changing = self._shards[number].fresh, number in self._undo
        if number in self._loaded and (is_changing or len(fresh) <= _LONG_FRESH):
            self._loaded.move_to_end(number)
            return self._loaded[number][0]
        self._unload(number)
        updates = list(self._frozen_updates(number))
        document = ShardDocument(self._client_id, updates)
        frozen_state = document.state_vector()
        for update in fresh:
            document.apply(update)
        if len(fresh) > 2 and not is_changing:
            # Merge the fresh updates, which drops overwritten values. Otherwise an
            # often edited shard would take ever more memory and time to load.
            fresh[:] = [document.difference(frozen_state)]
        updates += fresh
        held = document.clocks().get(self._client_id, 0)
        if held != self._shards[number].own_clock:
            message = Message(
                "store.shard_damaged",
                "The store is damaged: shard {shard} has {held} changes of this"
                " device, but the store counts {expected}. Nothing was changed. Run"
                " 'fractality doctor' to learn more.",
                shard=number,
                held=held,
                expected=self._shards[number].own_clock,
            )
            raise DamagedError(message)
        self._shards[number].clocks = document.clocks()
        size = sum(map(len, updates))
        self._loaded[number] = (document, size)
        self._loaded_bytes += size
        while len(self._loaded) > 1 and (
            self._loaded_bytes > LOADED_BYTES or len(self._loaded) > LOADED_COUNT
        ):
            self._unload(next(iter(self._loaded)))
        return document

    def updates(self, number: ShardNumber) -> Iterator[bytes]:
        """Yield all updates of a shard, the oldest layer first."""
        yield from self._frozen_updates(number)
        yield from self._shards[number].fresh

    def _frozen_updates(self, number: ShardNumber) -> Iterator[bytes]:
        """Yield the updates in the snapshot and the tail of a shard."""
        shard = self._shards[number]
        if not shard.is_frozen:
            return
        for (snapshot,) in self._connection.execute(
            "SELECT snapshot FROM shard WHERE number = ? AND snapshot IS NOT NULL",
            (number,),
        ):
            yield from unpack(snapshot)
        if shard.block_place is not None:
            yield from self._blocks.updates(shard.block_place)
        first = number << _ROW_BITS
        for (pieces,) in self._connection.execute(
            "SELECT pieces FROM shard_tail WHERE id BETWEEN ? AND ? ORDER BY id",
            (first, first + (1 << _ROW_BITS) - 1),
        ):
            yield from unpack(pieces)

    def occupied(self) -> Iterator[ShardNumber]:
        """Yield the numbers of shards that are not empty."""
        for number, shard in self._shards.in_order():
            if shard.is_frozen or shard.fresh:
                yield ShardNumber(number)

    @property
    def unfrozen(self) -> Sequence[ShardNumber]:
        """The numbers of shards with fresh updates."""
        return [ShardNumber(n) for n, shard in self._shards.in_order() if shard.fresh]

    def freeze(self, numbers: Iterable[ShardNumber]) -> None:
        """Move the fresh updates of these shards into their tails.

        Writes in the caller's transaction. After the commit, the caller must call
        `forget_fresh`.
        """
        self._frozen = {}
        self._write_tails(numbers)
        self._connection.executemany(
            "INSERT INTO shard (number, own_clock, tail_count, tail_bytes, block_place)"
            " VALUES (?1, ?2, ?3, ?4, ?5) ON CONFLICT (number) DO UPDATE SET"
            " own_clock = ?2, tail_count = tail_count + ?3,"
            " tail_bytes = tail_bytes + ?4, block_place = coalesce(?5, block_place)",
            [
                (
                    number,
                    self._shards[number].own_clock,
                    frozen.update_count,
                    frozen.byte_count,
                    frozen.block_place,
                )
                for number, frozen in self._frozen.items()
            ],
        )

    def _write_tails(self, numbers: Iterable[ShardNumber]) -> None:
        small: list[SmallShard] = []
        rows: list[tuple[int, bytes]] = []
        for number in numbers:
            shard = self._shards[number]
            updates = list(self._joined(shard.fresh))
            size = sum(map(len, updates))
            if not updates:
                continue
            if size > _SMALL_BYTES or shard.is_frozen:
                row = pack(updates)
                rows.append(((number << _ROW_BITS) + shard.tail_count, row))
                self._frozen[number] = FrozenUpdates(len(row), len(updates))
            else:
                small.append((number, updates))
        self._frozen.update(self._blocks.write(small))
        self._connection.executemany(
            "INSERT INTO shard_tail (id, pieces) VALUES (?, ?)", rows
        )

    def forget_fresh(self) -> None:
        """After the commit: drop from memory the updates that `freeze` wrote."""
        for number, frozen in self._frozen.items():
            shard = self._shards[number]
            shard.add(frozen)
            shard.fresh = []
        self._frozen = {}

    def due_for_compaction(self) -> list[ShardNumber]:
        """Return the shards whose tail is long, or large compared to the snapshot."""
        return [
            ShardNumber(number)
            for number, shard in self._shards.in_order()
            if shard.tail_count >= _TAIL_UPDATES
            or (
                shard.tail_count > 1
                and shard.tail_bytes * _TAIL_SHARE
                > max(shard.snapshot_bytes, _SMALL_SHARD)
            )
        ]

    def frozen_bytes(self, number: ShardNumber) -> int:
        """Return the stored size of a shard's snapshot and tail."""
        return self._shards[number].snapshot_bytes + self._shards[number].tail_bytes

    def compact(self, number: ShardNumber) -> None:
        """Merge a shard's snapshot and tail into a new snapshot.

        Writes in the caller's transaction.
        """
        self._touch(number)
        document = ShardDocument(self._client_id, self._frozen_updates(number))
        self._write_snapshot(number, document.snapshot())

    def blank_left_places(self, after: int) -> int | None:
        """Clear the unused slots in the next blocks after the block `after`.

        Returns the id of the last of these blocks, or None if there are no more. Writes
        in the caller's transaction.
        """
        places = (each.block_place for each in self._shards.values())
        used = {each for each in places if each is not None}
        return self._blocks.blank_all_but(used, after)

    def replace(self, number: ShardNumber, update: bytes) -> None:
        """Replace the whole content of a shard, which must have no fresh updates.

        Writes in the caller's transaction.
        """
        self._touch(number)
        self._write_snapshot(number, update)
        clocks = ShardDocument(self._client_id, [update]).clocks()
        own_clock = clocks.get(self._client_id, 0)
        self._connection.execute(
            "UPDATE shard SET own_clock = ? WHERE number = ?", (own_clock, number)
        )
        self._shards[number].clocks = clocks
        self._shards[number].own_clock = own_clock
        self._unload(number)

    def _write_snapshot(self, number: ShardNumber, update: bytes) -> None:
        shard, snapshot = self._shards[number], pack([update])
        first = number << _ROW_BITS
        self._connection.execute(
            "DELETE FROM shard_tail WHERE id BETWEEN ? AND ?",
            (first, first + (1 << _ROW_BITS) - 1),
        )
        self._connection.execute(
            "UPDATE shard SET snapshot = ?, tail_count = 0, tail_bytes = 0,"
            " block_place = NULL WHERE number = ?",
            (snapshot, number),
        )
        if shard.block_place is not None:
            self._blocks.leave(shard.block_place)
            shard.block_place = None
        shard.snapshot_bytes = len(snapshot)
        shard.tail_count = shard.tail_bytes = 0

    def _joined(self, fresh: list[bytes]) -> Iterator[bytes]:
        """Yield fresh updates, merging consecutive creations by the same client."""
        for client, group in groupby(fresh, lambda u: getattr(u, "client", None)):
            if client is None:
                yield from group
                continue
            run = [update for update in group if isinstance(update, _Creation)]
            yield join_creations(
                client, run[0].clock, [(u.entry_count, u) for u in run]
            )

    def _append(self, number: int, creation: _Creation) -> None:
        if number in self._loaded:
            self._loaded[number][0].apply(creation)
        shard = self._shards[number]
        shard.fresh.append(creation)
        if shard.clocks is not None:
            end = creation.clock + creation.entry_count
            shard.clocks = {**shard.clocks, creation.client: end}

    def _keep(self, number: int, update: bytes) -> None:
        self._shards[number].fresh.append(update)

    def _touch(self, number: int) -> None:
        if number not in self._undo:
            shard = self._shards[number]
            self._undo[number] = msgspec.structs.replace(shard), len(shard.fresh)

    def _unload(self, number: int) -> None:
        dropped = self._loaded.pop(number, None)
        if dropped is not None:
            self._loaded_bytes -= dropped[1]


def new_shard(
    number: ShardNumber, update: bytes, creations: Creations | None
) -> tuple[NewShard, AllEntries]:
    """Return the stored form and the entries of an update that is a whole shard.

    `creations` is the parsed update if it only creates entries. Raises `MalformedError`
    if the update does not apply.
    """
    if creations is not None and creations.clock == 0:
        clocks, entries = {creations.client: creations.end}, creations.entries
    else:
        document = ShardDocument(_READ_ONLY_CLIENT, [update])
        clocks, entries = document.clocks(), document.entries()
    if len(update) > _SMALL_BYTES:
        return NewShard(number, clocks, snapshot=pack([update])), entries
    return NewShard(number, clocks, update), entries


def without_deleted(held: Iterable[bytes], update: bytes) -> bytes:
    """Return what `update` adds to `held`, without the values of deleted entries.

    The update must follow `held` without a gap. Raises `MalformedError` if it does not
    apply.
    """
    document = ShardDocument(_READ_ONLY_CLIENT, held)
    state = document.state_vector()
    document.apply(update)
    return document.difference(state)


def _contain(updates: Iterable[bytes], keys: Sequence[bytes]) -> bool:
    """Whether one of the keys occurs anywhere in the updates."""
    return any(key in update for update in updates for key in keys)


def pack(pieces: Iterable[bytes]) -> bytes:
    """Return updates as one compressed value."""
    plain = msgspec.msgpack.encode(list(pieces))
    if len(plain) > _SMALL_BYTES:
        return zlib.compress(plain, 1)
    packer = zlib.compressobj(1, wbits=_SMALL_WINDOW, memLevel=_SMALL_MEMORY)
    return packer.compress(plain) + packer.flush()


def unpack(packed: bytes) -> list[bytes]:
    """Return the updates in a value that `pack` made."""
    return msgspec.msgpack.decode(zlib.decompress(packed), type=list[bytes])
