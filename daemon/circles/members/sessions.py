"""Runs one sync session on each connection of a circle, and tracks their state.

The protocol is in `transport.circle_sync`. This module announces newly stored records
to all sessions, and collects their progress for the circle's status.

Invariant: a fault ends only its own session. The device is then dialled again.
"""

import logging
from collections.abc import Callable, Sequence
from typing import Final

import msgspec

from crdt.circle_records.items import ItemKind, ItemName
from crdt.errors import DiskFullError, StoreError
from crdt.ids import CircleId, DeviceId
from daemon.circles.members.status import SessionHealth
from daemon.core.clocks import Clocks
from transport.circle_sync.actions import (
    CircleEnd,
    CircleNews,
    CircleSessionName,
    Greeted,
    Progress,
    SignalReceived,
    Stalled,
)
from transport.circle_sync.exchange import CircleExchange, CirclePort
from transport.circle_sync.frames import CircleSetState
from transport.circle_sync.session import CircleSession
from transport.link import Link, LinkClosedError

logger = logging.getLogger(__name__)

_RUN_BYTES: Final = 8


class _RunningSession(msgspec.Struct, eq=False):
    """A session that is running."""

    exchange: CircleExchange
    progress: Progress | None = None
    is_greeted: bool = False
    is_stalled: bool = False

    @property
    def health(self) -> SessionHealth:
        """A summary of the session, from which the circle's status is derived."""
        progress = self.progress
        return SessionHealth(
            is_greeted=self.is_greeted,
            is_equal=progress is not None and progress.is_equal,
            is_paused_there=progress is not None and progress.is_paused_there,
            is_stalled=self.is_stalled,
        )


class CircleSessions:
    """All sync sessions of one circle on this device."""

    def __init__(
        self,
        circle: CircleId,
        me: DeviceId,
        rule: str,
        *,
        port_of: Callable[[DeviceId], CirclePort],
        state: Callable[[], CircleSetState],
        clocks: Clocks,
        changed: Callable[[], None],
    ) -> None:
        """`changed` is called when a session ends, or a peer has all statements."""
        self._circle = circle
        self._me = me
        self._rule = rule
        self._port_of = port_of
        self._state = state
        self._clocks = clocks
        self._changed = changed
        self._run = clocks.randomness(_RUN_BYTES)
        self._serial = 0
        self._running: dict[DeviceId, _RunningSession] = {}
        self.last_end: CircleEnd | None = None
        """Why the last session ended; None once another one makes progress."""
        self.refused: Final[dict[DeviceId, CircleEnd]] = {}
        """The devices whose last greeting had another protocol number."""

    @property
    def peers(self) -> frozenset[DeviceId]:
        """The devices with which there is a session."""
        return frozenset(self._running)

    @property
    def health(self) -> Sequence[SessionHealth]:
        """A summary of each session, from which the circle's status is derived."""
        return [each.health for each in self._running.values()]

    async def run_session(self, link: Link) -> None:
        """Run a session on a link until the link or the session ends."""
        peer = link.peer
        running = self._running[peer] = _RunningSession(self._new_exchange(link))
        cause: CircleEnd | None = None
        try:
            cause = await running.exchange.run()
            logger.info("circle session ended: %s", cause)
        except* LinkClosedError:
            pass
        except* DiskFullError:
            cause = CircleEnd.DISK_FULL
        except* StoreError as errors:
            logger.warning(
                "circle session failed: %s", type(errors.exceptions[0]).__name__
            )
        finally:
            if self._running.get(peer) is running:
                del self._running[peer]
            if cause in (CircleEnd.PEER_OLDER, CircleEnd.PEER_NEWER):
                self.refused[peer] = cause
            else:
                self.last_end = cause
            self._changed()

    def report(self, peer: DeviceId, news: CircleNews) -> None:
        """Record the greeting, progress or stall of the session with `peer`."""
        running = self._running.get(peer)
        if running is None:
            return
        match news:
            case Greeted():
                running.is_greeted = True
                self.refused.pop(peer, None)
            case Progress():
                had_statements = self.has_all(peer, ItemKind.STATEMENT)
                running.progress, self.last_end = news, None
                if not had_statements and self.has_all(peer, ItemKind.STATEMENT):
                    self._changed()
            case Stalled(since_ms):
                running.is_stalled = since_ms is not None
                if running.is_stalled:
                    logger.warning("circle sync stalled")
            case SignalReceived():
                pass

    def announce_items(
        self, kind: ItemKind, names: Sequence[ItemName], *, is_own: bool
    ) -> None:
        """Announce to every peer the items that have just been stored durably."""
        for each in list(self._running.values()):
            each.exchange.changed(kind, names, is_own=is_own)

    def announce_state(self) -> None:
        """Tell every peer that this device's pause state or result has changed."""
        self.announce_items(ItemKind.VOTE, (), is_own=True)

    def recheck(self) -> None:
        """Request refused items again, because they may be valid now."""
        for each in list(self._running.values()):
            each.exchange.recheck()

    def has_all(self, peer: DeviceId, kind: ItemKind) -> bool:
        """Whether a connected peer has the same set of this kind as this device."""
        running = self._running.get(peer)
        progress = None if running is None else running.progress
        return progress is not None and progress.sets[kind].is_equal

    def forward(self, content: bytes, peer: DeviceId) -> None:
        """Send an offer or answer to a connected device."""
        if (running := self._running.get(peer)) is not None:
            running.exchange.forward(content)

    def stop(self, peer: DeviceId, cause: CircleEnd) -> None:
        """End the session with a device, after everything that it needs was sent."""
        running = self._running.get(peer)
        if running is not None:
            running.exchange.stop(cause)

    def _new_exchange(self, link: Link) -> CircleExchange:
        self._serial += 1
        name = CircleSessionName(
            self._circle, self._me, link.peer, self._run, self._serial
        )
        steady_ms = self._clocks.steady_ms
        session = CircleSession(name, self._rule, self._state(), steady_ms())
        return CircleExchange(session, link, self._port_of(link.peer), steady_ms)
