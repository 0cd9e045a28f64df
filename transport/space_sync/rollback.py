"""Rollback protection: detects that this device has lost envelopes of its own.

That happens when its home is replaced by an older copy. The device would then write
different envelopes under the same numbers, which looks like equivocation. So its
sessions end as soon as a peer holds more of its envelopes than the device itself.

A device checks only itself. A peer that reports few envelopes of its own is no evidence
of a rollback: its link may be slow while its envelopes arrive through a third device.
"""

from typing import Final

from crdt.ids import DeviceId
from crdt.vectors import VersionVector

DOUBT_MS: Final = 5000
"""How long a peer must report more of our own envelopes than we have before a rollback
is assumed: it may acknowledge one before this session hears of the commit.
"""


class RollbackWatch:
    """Compares how many envelopes of this device are held here and by the peer."""

    def __init__(self, me: DeviceId) -> None:
        self._me = me
        self._since_ms: int | None = None

    def observe(self, here: VersionVector, there: VersionVector, now_ms: int) -> bool:
        """Whether the peer has had more of our own envelopes than we for `DOUBT_MS`."""
        if there.get(self._me, 0) <= here.get(self._me, 0):
            self._since_ms = None
            return False
        if self._since_ms is None:
            self._since_ms = now_ms
        return now_ms - self._since_ms >= DOUBT_MS
