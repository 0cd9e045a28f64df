"""Adapts a circle's records to the sync session with one peer.

The session deals only with names of items and opaque payloads. This adapter loads and
encrypts what is sent, and decrypts and stores what is received.

Specification: docs/protocol/circle-sync.md, "Names". Rules of this file:

1. Roster statements are self-authenticating, and are encrypted only by the connection.
   All other items are also encrypted with the circle's key.
2. With former members, only statements are exchanged, in either direction. That is how
   they learn of their removal.
"""

import asyncio
from collections.abc import Callable, Sequence
from typing import Annotated, Final

import msgspec

from consensus.circle_sets.validation import RecordFault
from crdt.circle_records.items import Item, ItemKind, ItemName
from crdt.circle_records.seal import (
    OVERHEAD_BYTES,
    SALT_BYTES,
    MissingEpochError,
    open_items,
    seal_items,
)
from crdt.decoding import read_msgpack
from crdt.errors import ConflictError
from crdt.ids import DeviceId
from daemon.circles.records.records import CircleRecords
from transport.circle_sync.actions import CircleNews
from transport.circle_sync.exchange import Kept, Loaded
from transport.circle_sync.frames import MAX_PAYLOAD_BYTES, CircleSetState
from transport.circle_sync.sorted_names import SortedNames

MAX_ITEMS: Final = 1024
_LOADED: Final = 256
"""The most items that are read for one payload; more would rarely fit."""
_ROOM_BYTES: Final = MAX_PAYLOAD_BYTES - OVERHEAD_BYTES - 8
_HEADER_BYTES: Final = 5
"""Bytes that the encoding adds to each item of a payload."""
_Batch = Annotated[tuple[bytes, ...], msgspec.Meta(min_length=1, max_length=MAX_ITEMS)]
_DECODER: Final = msgspec.msgpack.Decoder(_Batch)


class RecordsOfPeerDeps(msgspec.Struct, frozen=True):
    """The callbacks into the daemon that a session needs."""

    state: Callable[[], CircleSetState]
    """Returns this device's set checksums, consensus hash and pause state."""
    may_have: Callable[[DeviceId, ItemKind], bool]
    """Returns whether items of a kind may be exchanged with a device."""
    results_differ: Callable[[DeviceId, bytes, bytes], None]
    report: Callable[[DeviceId, CircleNews], None]
    randomness: Callable[[int], bytes]


class RecordsOfPeer(msgspec.Struct, frozen=True):
    """The records of this device, for a session with one peer."""

    peer: DeviceId
    records: CircleRecords
    deps: RecordsOfPeerDeps

    def hello(self) -> CircleSetState:
        """Return this device's set checksums, consensus hash and pause state."""
        return self.deps.state()

    async def names(self, kind: ItemKind) -> SortedNames:
        """Return the sorted item names of all local records of one kind."""
        return await asyncio.to_thread(SortedNames.of, self.records.sets.names(kind))

    def lacking(self, kind: ItemKind, names: Sequence[ItemName]) -> list[ItemName]:
        """Return the names of items that this device neither holds nor refuses."""
        return self.records.sets.lacking(kind, names)

    async def load(self, kind: ItemKind, names: Sequence[ItemName]) -> Loaded:
        """Return a payload with as many items as fit, and the remaining names."""
        if not self.deps.may_have(self.peer, kind):
            return Loaded(b"", ())
        ordered = self._ordered(kind, names)
        asked = [each.id for each in ordered[:_LOADED]]
        items = await self.records.load(kind, asked)
        taken = _fitting(items)
        beyond = [each.name for each in items[len(taken) :]]
        try:
            payload = self._payload(kind, taken)
        except ConflictError:
            # Nothing can be encrypted until the circle's current key has arrived.
            return Loaded(b"", ())
        return Loaded(payload, [*beyond, *ordered[_LOADED:]])

    async def keep(self, kind: ItemKind, payload: bytes) -> Kept:
        """Decrypt and validate the items of a payload, and store them durably."""
        if not self.deps.may_have(self.peer, kind):
            return Kept((), 0, 1)
        try:
            plain = self._opened(kind, payload)
        except MissingEpochError:
            # The key is missing. The peer will offer the items again, and it may have
            # arrived by then.
            return Kept((), 0, 1)
        detail = "What a member's device gave is no batch of items."
        contents = read_msgpack(_DECODER, plain, detail)
        kept = await self.records.keep(kind, contents, self.peer)
        # A duplicate counts as neither new nor refused.
        refused = kept.refused.total() - kept.refused[RecordFault.DUPLICATE]
        return Kept(kept.names, len(kept.new), refused)

    def results_differ(self, here: bytes, there: bytes) -> None:
        """Report that the peer computed a different result from the same records."""
        self.deps.results_differ(self.peer, here, there)

    def report(self, news: CircleNews) -> None:
        """Pass the session's progress on to the daemon, for the circle's status."""
        self.deps.report(self.peer, news)

    def _ordered(self, kind: ItemKind, names: Sequence[ItemName]) -> Sequence[ItemName]:
        """Sort the names of statements causally; leave other kinds as they are."""
        if kind is not ItemKind.STATEMENT or len(names) < 2:
            return names
        statements = self.records.roster.statements
        places = {each.hash: place for place, each in enumerate(statements)}
        last = len(places)
        return sorted(names, key=lambda each: places.get(each.id, last))

    def _payload(self, kind: ItemKind, items: Sequence[Item]) -> bytes:
        if not items:
            return b""
        plain = msgspec.msgpack.encode([each.content for each in items])
        if kind is ItemKind.STATEMENT:
            return plain
        return seal_items(
            self.records.membership.keys,
            self.records.circle,
            plain,
            self.deps.randomness(SALT_BYTES),
        )

    def _opened(self, kind: ItemKind, payload: bytes) -> bytes:
        if kind is ItemKind.STATEMENT:
            return payload
        return open_items(self.records.membership.keys, self.records.circle, payload)


def _fitting(items: Sequence[Item]) -> Sequence[Item]:
    """Return as many items as fit into a payload, at least one."""
    size = 0
    for place, each in enumerate(items):
        size += len(each.content) + _HEADER_BYTES
        if place and size > _ROOM_BYTES:
            return items[:place]
    return items
