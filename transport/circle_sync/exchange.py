"""Runs a sync session between two members of a circle, over a link and the records.

Specification: docs/protocol/circle-sync.md. `transport/session_runner.py` states the
rules by which it runs.
"""

from collections.abc import Callable, Sequence
from typing import Final, Protocol, assert_never

import msgspec

from crdt.circle_records.items import ItemKind, ItemName
from transport.circle_sync.actions import (
    CircleAction,
    CircleEnd,
    CircleNews,
    End,
    FindLacking,
    Keep,
    Load,
    LoadNames,
    Report,
    ResultsDiffer,
    Send,
)
from transport.circle_sync.frames import CircleSetState, decode, encode
from transport.circle_sync.session import CircleSession
from transport.circle_sync.sorted_names import SortedNames
from transport.link import Link
from transport.session_runner import Faults, SessionRunner


class Loaded(msgspec.Struct, frozen=True):
    """The result of loading items: a payload, and the items that did not fit."""

    payload: bytes
    """At most `MAX_PAYLOAD_BYTES`. Empty if none of the items exists any more."""
    rest: Sequence[ItemName]
    """Names of the items that did not fit into the payload."""


class Kept(msgspec.Struct, frozen=True):
    """The result of storing the items of a payload."""

    names: Sequence[ItemName]
    """Names of all items in the payload, whether they were accepted or not."""
    new: int
    """How many items were new. They are durable now."""
    refused: int
    """How many items were refused, for good or for now."""


class CirclePort(Protocol):
    """The interface through which a session accesses a circle's records and daemon."""

    def hello(self) -> CircleSetState:
        """Return the state of this device's sets.

        That is the count and the sum of ids of each set, and the hash of the consensus
        of exactly these sets if it is computed.
        """

    async def names(self, kind: ItemKind) -> SortedNames:
        """Return the sorted names of all records of one kind, without blocking the
        loop.
        """

    def lacking(self, kind: ItemKind, names: Sequence[ItemName]) -> list[ItemName]:
        """Return the items that this device neither holds nor refuses for good."""

    async def load(self, kind: ItemKind, names: Sequence[ItemName]) -> Loaded:
        """Return a payload with some of these items, sealed for the circle.

        Skips items that do not exist any more. The port chooses the order: statements
        are sent parents first.
        """

    async def keep(self, kind: ItemKind, payload: bytes) -> Kept:
        """Open a payload, validate its items and store them durably.

        Raises `DiskFullError`, or `PeerError` for data that no honest peer sends. Call
        `CircleExchange.changed` with the new items for all sessions, before or after
        returning.
        """

    def results_differ(self, here: bytes, there: bytes) -> None:
        """Report that equal sets gave different results: a program has a fault."""

    def report(self, news: CircleNews) -> None:
        """Handle news about the session."""


class CircleExchange:
    """One session on one link, from Hello to Bye."""

    def __init__(
        self,
        session: CircleSession,
        link: Link,
        port: CirclePort,
        clock_ms: Callable[[], int],
    ) -> None:
        """Run `session` over `link`. `clock_ms` is a monotonic clock."""
        self._session = session
        self._port = port
        self._clock_ms = clock_ms
        self._runner = SessionRunner(
            session,
            link,
            clock_ms,
            decode=decode,
            perform=self._perform,
            faults=_FAULTS,
        )

    async def run(self) -> CircleEnd:
        """Run the session until it ends, and return the reason.

        Closes the link. Raises `LinkClosedError` if the link ended first.
        """
        return await self._runner.run(self._session.start)

    def changed(
        self, kind: ItemKind, names: Sequence[ItemName], *, is_own: bool
    ) -> None:
        """Note new items: `is_own` if this device made them, not if it received them.

        Call this once for each session of the circle when the items are durable.
        `names` is empty if items were only removed, or if the result or the pause
        changed.
        """
        state, now_ms = self._port.hello(), self._clock_ms()
        self._runner.perform(
            self._session.changed(state, kind, names, now_ms, is_own=is_own)
        )

    def recheck(self) -> None:
        """Compare refused items again soon, because they may be accepted now."""
        self._runner.perform(self._session.recheck(self._clock_ms()))

    def forward(self, content: bytes) -> None:
        """Send an offer or answer that is on its way to or from another device."""
        self._runner.perform(self._session.forward(content))

    def stop(self, cause: CircleEnd = CircleEnd.STOPPED) -> None:
        """End the session. `run` returns when the peer has been told."""
        self._runner.stop(cause)

    def _perform(self, action: CircleAction) -> None:
        match action:
            case Send(frame, is_bulk):
                self._runner.put(encode(frame), is_bulk=is_bulk)
            case Keep():
                self._runner.write(lambda: self._keep(action), CircleEnd.BROKEN_ITEM)
            case LoadNames() | Load():
                self._runner.read(lambda: self._read(action))
            case FindLacking(kind, names):
                lacking = self._port.lacking(kind, names)
                now_ms = self._clock_ms()
                self._runner.perform(self._session.lacking_found(kind, lacking, now_ms))
            case Report(news):
                self._port.report(news)
            case ResultsDiffer(here, there):
                self._port.results_differ(here, there)
            case End(cause):
                self._runner.ended(cause)
            case _:
                assert_never(action)

    async def _keep(self, writing: Keep) -> list[CircleAction]:
        kind, size = writing.kind, len(writing.payload)
        kept = await self._port.keep(kind, writing.payload)
        state, now_ms = self._port.hello(), self._clock_ms()
        return self._session.kept(
            state,
            kind,
            size,
            kept.names,
            now_ms,
            new=kept.new,
            refused=kept.refused,
        )

    async def _read(self, reading: LoadNames | Load) -> list[CircleAction]:
        match reading:
            case LoadNames(kind):
                taken = await self._port.names(kind)
                return self._session.names_loaded(taken, self._clock_ms())
            case Load(kind, names):
                got = await self._port.load(kind, names)
                return self._session.loaded(got.payload, got.rest, self._clock_ms())


_FAULTS: Final = Faults(
    peer_older=CircleEnd.PEER_OLDER,
    peer_newer=CircleEnd.PEER_NEWER,
    malformed=CircleEnd.MALFORMED,
    flooded=CircleEnd.FLOODED,
    disk_full=CircleEnd.DISK_FULL,
)
