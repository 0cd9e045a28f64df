"""Exchanges the statements of the roster, until both devices have the same ones.

Specification: docs/protocol/sync.md. Statements are exchanged before envelopes,
because they decide whose envelopes are accepted and carry the keys. Rules of this file:

1. Statements are sent parents first, one frame at a time. The next frame is sent when
   the peer has stored the last one durably.
2. A statement is not sent to a peer that is known to have it.
"""

import hashlib
from collections import deque
from collections.abc import Sequence
from typing import Final

from transport.space_sync.actions import (
    Action,
    EndCause,
    KeepStatements,
    LoadStatements,
    RosterState,
    Send,
)
from transport.space_sync.frames import (
    MAX_STATEMENTS_BYTES,
    RosterHashes,
    Statements,
    StatementsKept,
)

LOAD_STATEMENTS: Final = 256
REQUEST_INTERVAL_MS: Final = 5000


class RosterExchange:
    """The exchange of statements with one peer."""

    def __init__(self, roster: RosterState) -> None:
        self.roster = roster
        self.hello_roster = roster
        """The roster in our Hello, by which the peer decides to request statements."""
        self.awaits_answer = False
        """Whether the peer has not yet completed its answer to our request."""
        self._is_answering = False
        self._has_begun = False
        self._queue: deque[bytes] = deque()
        self._held_by_peer: set[bytes] = set()
        self._awaits_kept = False
        self._is_loading = False
        self._keeping: Statements | None = None
        self._requested_ms: int | None = None

    @property
    def is_done(self) -> bool:
        """Whether no statement and no acknowledgement is outstanding on either side."""
        return self._has_begun and not (
            self.awaits_answer
            or self._is_answering
            or self._queue
            or self._awaits_kept
            or self._is_loading
        )

    @property
    def is_busy(self) -> bool:
        """Whether this waits for the local store."""
        return self._is_loading or self._keeping is not None

    def begin(self, peer_fingerprint: bytes, now_ms: int) -> list[Action]:
        """Compare the rosters of both Hellos, and request statements if they differ."""
        if peer_fingerprint != self.hello_roster.fingerprint:
            self._is_answering = True  # the peer sees it, too, and will request
            return self.request(now_ms)
        self._has_begun = True
        self._held_by_peer = set(self.hello_roster.hashes)
        return self.changed(self.roster)

    def request(self, now_ms: int) -> list[Action]:
        """Request the statements that are unknown here, at most every 5 seconds."""
        requested_ms = self._requested_ms
        if self.awaits_answer or (
            requested_ms is not None and now_ms - requested_ms < REQUEST_INTERVAL_MS
        ):
            return []
        self.awaits_answer = True
        self._requested_ms = now_ms
        return [Send(RosterHashes(self.roster.hashes))]

    def answer(self, frame: RosterHashes, now_ms: int) -> list[Action] | EndCause:
        """Send the statements that the peer lacks; request those that we lack."""
        if self._has_begun and self._is_answering:
            return EndCause.FLOODED
        self._has_begun = self._is_answering = True
        self._held_by_peer.update(frame.hashes)
        self._enqueue()
        is_behind = not set(self.roster.hashes).issuperset(frame.hashes)
        return self._pump() + (self.request(now_ms) if is_behind else [])

    def changed(self, roster: RosterState) -> list[Action]:
        """Send the new statements of a changed roster."""
        self.roster = roster
        if not self._has_begun:
            return []
        self._enqueue()
        return self._pump()

    def loaded(self, statements: Sequence[bytes]) -> list[Action]:
        """Send as many of the loaded statements as fit into a frame."""
        self._is_loading = False
        taken: list[bytes] = []
        size = 0
        for statement in statements:
            size += len(statement)
            if taken and size > MAX_STATEMENTS_BYTES:
                break
            taken.append(statement)
        self._held_by_peer.update(hashlib.sha256(each).digest() for each in taken)
        waiting = [each for each in self._queue if each not in self._held_by_peer]
        self._queue = deque(waiting)
        return self._send(tuple(taken))

    def receive(self, frame: Statements) -> list[Action] | EndCause:
        """Store the statements that the peer sent."""
        if self._keeping is not None:
            return EndCause.FLOODED
        if frame.is_last and not self.awaits_answer:
            return EndCause.OUT_OF_PLACE
        if sum(map(len, frame.statements)) > MAX_STATEMENTS_BYTES:
            return EndCause.FLOODED
        self._held_by_peer.update(
            hashlib.sha256(each).digest() for each in frame.statements
        )
        self._keeping = frame
        return [KeepStatements(frame.statements)]

    def kept(self, roster: RosterState) -> list[Action]:
        """Acknowledge the statements that were stored."""
        frame, self._keeping = self._keeping, None
        if frame is None:
            return []
        if frame.is_last:
            self.awaits_answer = False
        acknowledgement = Send(StatementsKept(roster.fingerprint))
        return [acknowledgement, *self.changed(roster)]

    def acknowledged(self) -> list[Action] | EndCause:
        """Send the next statements: the peer has stored the last ones."""
        if not self._awaits_kept:
            return EndCause.OUT_OF_PLACE
        self._awaits_kept = False
        return self._pump()

    def _enqueue(self) -> None:
        waiting = set(self._queue)
        self._queue.extend(
            each
            for each in self.roster.hashes
            if each not in self._held_by_peer and each not in waiting
        )

    def _pump(self) -> list[Action]:
        if self._awaits_kept or self._is_loading:
            return []
        if self._queue:
            self._is_loading = True
            return [LoadStatements(tuple(self._queue)[:LOAD_STATEMENTS])]
        return self._send(()) if self._is_answering else []

    def _send(self, statements: tuple[bytes, ...]) -> list[Action]:
        is_last = self._is_answering and not self._queue
        if is_last:
            self._is_answering = False
        self._awaits_kept = True
        return [Send(Statements(statements, is_last))]
