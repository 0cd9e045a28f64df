"""Sends items to the peer: each item once, new ones first, with flow control.

Specification: docs/protocol/circle-sync.md. Rules of this file:

1. At most one `Load` is pending, and at most `WINDOW_BYTES` are unacknowledged.
2. New items are sent before items that a comparison found. Sets are sent in order.
3. An item is not sent if the peer has it or is being sent it.
"""

from collections import Counter, deque
from collections.abc import Iterable, Sequence
from itertools import islice
from typing import Final

import msgspec

from crdt.circle_records.items import ItemKind, ItemName
from crdt.ids import DeviceId
from transport.circle_sync.actions import CircleAction, CircleEnd, Load, Send
from transport.circle_sync.frames import MAX_PAYLOAD_BYTES, Acknowledge, Give
from transport.circle_sync.sorted_names import key_of, name_of

WINDOW_BYTES: Final = 1024 * 1024
LOAD_NAMES: Final = 512
MAX_PEER_NAMES: Final = 16_384


class _SentPayload(msgspec.Struct, frozen=True):
    kind: ItemKind
    keys: frozenset[bytes]
    end: int
    """Bytes sent in this session up to the end of this payload."""


class Sender:
    """The sending half of a session."""

    def __init__(self, me: DeviceId) -> None:
        self.may_send = False
        self.refusals: Final[Counter[ItemKind]] = Counter()
        """Per set, how many items the peer has refused."""
        self._first_place: Final = int.from_bytes(me[:4])
        self._new: Final = {kind: dict[bytes, None]() for kind in ItemKind}
        self._lacking: Final = {kind: dict[bytes, None]() for kind in ItemKind}
        self._peer_names: Final[dict[tuple[ItemKind, bytes], None]] = {}
        self._in_flight: Final[deque[_SentPayload]] = deque()
        self._in_flight_counts: Final[Counter[ItemKind]] = Counter()
        """Per set, how many items are in flight."""
        self._loading: tuple[ItemKind, tuple[bytes, ...]] | None = None
        self._sent_bytes = self._acknowledged_bytes = self._refused = 0

    @property
    def awaits_peer(self) -> bool:
        """Whether the peer has to acknowledge a payload."""
        return self._acknowledged_bytes < self._sent_bytes

    def waiting(self, kind: ItemKind) -> int:
        """Return how many items of a set are to be sent or acknowledged."""
        waiting = len(self._new[kind]) + len(self._lacking[kind])
        return waiting + self._in_flight_counts[kind]

    def queue_new(self, kind: ItemKind, keys: Iterable[bytes]) -> None:
        """Queue new items, unless the peer has them."""
        new = self._new[kind]
        new.update((key, None) for key in keys if (kind, key) not in self._peer_names)

    def queue_lacking(self, kind: ItemKind, keys: Sequence[bytes]) -> None:
        """Queue items that the peer lacks.

        Each device starts at a different place of the list. So several devices that
        send the same items to one peer rarely send an item twice. Statements depend on
        each other: the port decides their order.
        """
        is_free = kind is not ItemKind.STATEMENT
        start = self._first_place % max(1, len(keys)) if is_free else 0
        in_flight = {
            key for each in self._in_flight if each.kind is kind for key in each.keys
        }
        for key in (*keys[start:], *keys[:start]):
            if key not in in_flight:
                self._lacking[kind][key] = None

    def note_peer_holds(self, kind: ItemKind, keys: Iterable[bytes]) -> None:
        """Note that the peer has these items."""
        for key in keys:
            self._new[kind].pop(key, None)
            self._lacking[kind].pop(key, None)
            self._peer_names.pop((kind, key), None)
            self._peer_names[kind, key] = None
        surplus = max(0, len(self._peer_names) - MAX_PEER_NAMES)
        for oldest in list(islice(self._peer_names, surplus)):
            del self._peer_names[oldest]

    def unknown_to_peer(self, kind: ItemKind, keys: Iterable[bytes]) -> list[bytes]:
        """Return the items that the peer is not known to have."""
        return [key for key in keys if (kind, key) not in self._peer_names]

    def clear(self) -> None:
        """Forget the queued items. A later comparison finds them again."""
        for waiting in (*self._new.values(), *self._lacking.values()):
            waiting.clear()

    def pump(self) -> list[CircleAction]:
        """Return a `Load` of the next queued items, if flow control allows it."""
        in_flight_bytes = self._sent_bytes - self._acknowledged_bytes
        has_room = in_flight_bytes <= WINDOW_BYTES - MAX_PAYLOAD_BYTES
        if not self.may_send or self._loading is not None or not has_room:
            return []
        for kind, waiting in self._queues():
            if waiting:
                limit = None if kind is ItemKind.STATEMENT else LOAD_NAMES
                keys = tuple(islice(waiting, limit))
                self._loading = kind, keys
                return [Load(kind, [name_of(key) for key in keys])]
        return []

    def _queues(self) -> Iterable[tuple[ItemKind, dict[bytes, None]]]:
        yield from self._new.items()
        yield from self._lacking.items()

    def loaded(self, payload: bytes, rest: Iterable[ItemName]) -> list[CircleAction]:
        """Send the payload that was loaded. It is empty if the items are gone."""
        if self._loading is None:
            return []
        (kind, asked), self._loading = self._loading, None
        left = set(map(key_of, rest)) if payload else set()
        taken = frozenset(key for key in asked if key not in left)
        for key in taken:
            self._new[kind].pop(key, None)
            self._lacking[kind].pop(key, None)
        if not payload or not self.may_send:
            return []
        self._sent_bytes += len(payload)
        self._in_flight.append(_SentPayload(kind, taken, self._sent_bytes))
        self._in_flight_counts[kind] += len(taken)
        return [Send(Give(kind, payload), is_bulk=True)]

    def acknowledged(self, frame: Acknowledge) -> CircleEnd | None:
        """Record an acknowledgement; return a cause to end if it is invalid."""
        if not self._acknowledged_bytes <= frame.received <= self._sent_bytes:
            return CircleEnd.OVERACKNOWLEDGED
        if frame.refused < self._refused:
            return CircleEnd.OVERACKNOWLEDGED
        self._acknowledged_bytes = frame.received
        kind: ItemKind | None = None
        while self._in_flight and self._in_flight[0].end <= frame.received:
            sent = self._in_flight.popleft()
            kind = sent.kind
            self._in_flight_counts[kind] -= len(sent.keys)
            self.note_peer_holds(kind, sent.keys)
        if kind is not None:
            self.refusals[kind] += frame.refused - self._refused
        self._refused = frame.refused
        return None
