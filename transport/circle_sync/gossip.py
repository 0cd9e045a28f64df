"""Gossip: announces items that came from other devices, and requests announced ones.

Specification: docs/protocol/circle-sync.md. The device that made an item sends it to
all its peers. A device that received an item only announces its name, and only if the
peer seems to lack it after a short delay: usually the peer has received it directly.
The peer waits a little as well, and then requests the items that it still lacks.
"""

from collections.abc import Iterable, Sequence
from itertools import islice
from typing import Final

from crdt.circle_records.items import ItemKind, ItemName
from crdt.ids import DeviceId
from transport.circle_sync.actions import CircleAction, FindLacking, Send
from transport.circle_sync.frames import MAX_NAMES, Announce, Request
from transport.circle_sync.sorted_names import key_of, name_of

ANNOUNCE_DELAY_MS: Final = 250
"""Usually the peer's next `StateChanged` shows by then that it has the items."""
REQUEST_DELAY_MS: Final = 60
REQUEST_SPREAD_MS: Final = 25
REQUEST_PLACES: Final = 8
MAX_ANNOUNCED: Final = 8192


class Gossip:
    """The names to announce to one peer, and the names that the peer announced."""

    def __init__(self, peer: DeviceId) -> None:
        # If several devices announce an item, it is requested from one of them first.
        self._delay_ms: Final = (
            REQUEST_DELAY_MS + peer[0] % REQUEST_PLACES * REQUEST_SPREAD_MS
        )
        self._to_announce: Final = {kind: dict[bytes, None]() for kind in ItemKind}
        self._announce_ms: int | None = None
        self._announced: Final = {kind: dict[bytes, int]() for kind in ItemKind}

    @property
    def due_ms(self) -> int | None:
        """When the next announcement or the next search for lacking items is due."""
        firsts = [
            next(iter(each.values())) for each in self._announced.values() if each
        ]
        if self._announce_ms is not None:
            firsts.append(self._announce_ms)
        return min(firsts, default=None)

    def queue_announcement(
        self, kind: ItemKind, keys: Iterable[bytes], now_ms: int
    ) -> None:
        """Announce items that came from other devices, after `ANNOUNCE_DELAY_MS`."""
        self._to_announce[kind].update(dict.fromkeys(keys))
        if self._announce_ms is None and self._to_announce[kind]:
            self._announce_ms = now_ms + ANNOUNCE_DELAY_MS

    def take_due_names(self, now_ms: int) -> dict[ItemKind, list[bytes]]:
        """Return the names that are to be announced now, and forget them."""
        if self._announce_ms is None or now_ms < self._announce_ms:
            return {}
        found = {kind: list(each) for kind, each in self._to_announce.items() if each}
        self._clear_announcements()
        return found

    def receive_announcement(
        self, kind: ItemKind, keys: Iterable[bytes], now_ms: int
    ) -> None:
        """Queue up to `MAX_ANNOUNCED` announced items, to request them later if
        missing. A set comparison finds the rest.
        """
        announced = self._announced[kind]
        for key in keys:
            if len(announced) < MAX_ANNOUNCED:
                announced.setdefault(key, now_ms + self._delay_ms)

    def clear(self) -> None:
        """Forget all announcements, ours and those of the peer."""
        for announced in self._announced.values():
            announced.clear()
        self._clear_announcements()

    def pump(self, now_ms: int) -> list[CircleAction]:
        """Return the actions that find out which of the announced items are lacking."""
        actions: list[CircleAction] = []
        for kind, announced in self._announced.items():
            due = [key for key, due_ms in announced.items() if due_ms <= now_ms]
            for key in due:
                del announced[key]
            if due:
                actions.append(FindLacking(kind, [name_of(key) for key in due]))
        return actions

    def _clear_announcements(self) -> None:
        for each in self._to_announce.values():
            each.clear()
        self._announce_ms = None

    @staticmethod
    def request(kind: ItemKind, names: Sequence[ItemName]) -> list[CircleAction]:
        """Request items from the peer."""
        return [Send(Request(kind, keys)) for keys in pages(map(key_of, names))]

    @staticmethod
    def announce(kind: ItemKind, keys: Sequence[bytes]) -> list[CircleAction]:
        """Announce items to the peer."""
        return [Send(Announce(kind, page)) for page in pages(keys)]


def pages(keys: Iterable[bytes]) -> Iterable[tuple[bytes, ...]]:
    """Yield the keys in portions that fit into one frame."""
    waiting = iter(keys)
    while page := tuple(islice(waiting, MAX_NAMES)):
        yield page
