"""The presences of one body: which clients edit it now, and where their cursors are.

This is the awareness protocol of Yjs (docs/protocol/y-websocket.md): a last-writer-wins
map whose entries expire. Nothing is stored. A lost presence does no harm, because each
client sends its own again every 15 seconds. Rules of this file:

1. `now_ms` comes from outside.
2. At most `MAX_PRESENCES` clients are remembered, including those that have left.
"""

from collections.abc import Container, Hashable, Iterable
from typing import Final

import msgspec
from msgspec.structs import replace

from daemon.sync.live.y_protocol import MAX_PRESENCES, YPresence

EXPIRES_MS: Final = 30_000
"""Time without a message after which a client has left; Yjs clients use the same."""

type AwarenessSource = Hashable
"""The connection or device that sent a presence. It is only compared."""


class _Known(msgspec.Struct, frozen=True):
    presence: YPresence
    source: AwarenessSource
    received_ms: int


class Awareness:
    """The presences of one body.

    1. The state with the larger clock wins. With equal clocks the first state wins,
       except that its own source can still say that the client has left.
    2. A client that has left is remembered until it would have expired, so that an old
       state does not bring it back.
    """

    def __init__(self) -> None:
        self._known: dict[int, _Known] = {}

    def update(
        self, presences: Iterable[YPresence], source: AwarenessSource, now_ms: int
    ) -> list[YPresence]:
        """Apply the presences that `source` sent; return those that were new."""
        changed = []
        for presence in presences:
            known = self._known.get(presence.client)
            if known is None:
                if presence.state is None or len(self._known) >= MAX_PRESENCES:
                    continue
            elif not _is_newer(presence, known, source):
                continue
            self._known[presence.client] = _Known(presence, source, now_ms)
            changed.append(presence)
        return changed

    def remove_source(self, source: AwarenessSource, now_ms: int) -> list[YPresence]:
        """Mark the clients of `source` as gone; return their changed presences."""
        return self._mark_gone(
            [each for each in self._known.values() if each.source == source], now_ms
        )

    def expire(self, now_ms: int) -> list[YPresence]:
        """Mark clients without recent messages as gone; return their presences."""
        silent = [
            each
            for each in self._known.values()
            if now_ms - each.received_ms >= EXPIRES_MS
        ]
        changed = self._mark_gone(silent, now_ms)
        for each in silent:
            del self._known[each.presence.client]
        return changed

    def present(self) -> list[YPresence]:
        """Return the presences of all clients that have not left."""
        return [
            each.presence
            for each in self._known.values()
            if each.presence.state is not None
        ]

    def present_from(self, sources: Container[AwarenessSource]) -> list[YPresence]:
        """Return the presences of clients that were reported by one of `sources`."""
        return [
            each.presence
            for each in self._known.values()
            if each.presence.state is not None and each.source in sources
        ]

    def _mark_gone(self, clients: Iterable[_Known], now_ms: int) -> list[YPresence]:
        changed = []
        for each in clients:
            if each.presence.state is not None:
                gone = replace(each.presence, state=None)
                self._known[gone.client] = _Known(gone, each.source, now_ms)
                changed.append(gone)
        return changed


def _is_newer(new: YPresence, known: _Known, source: AwarenessSource) -> bool:
    old = known.presence
    if new.clock != old.clock:
        return new.clock > old.clock
    return new.state is None and old.state is not None and source == known.source
