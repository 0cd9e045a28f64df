"""The state machine of a sync session between two members of one circle.

Specification: docs/protocol/circle-sync.md. Rules of this file:

1. Both sides follow the same protocol, whichever of them dialled. The device with the
   lower id begins comparisons.
2. The session has three inputs: frames of the peer, results and changes of the records,
   and time. Each returns the actions to perform, in order. `End` is always the last.

`sending`, `receiving`, `comparing`, `gossip` and `progress` hold its parts.
"""

from collections.abc import Sequence
from enum import Enum, auto
from typing import Final, assert_never

from crdt.circle_records.items import KIND_RULES, ItemKind, ItemName
from crdt.errors import MalformedError
from transport.circle_sync.actions import (
    END_CAUSES,
    FAREWELLS,
    CircleAction,
    CircleEnd,
    CircleSessionName,
    End,
    Greeted,
    Report,
    Send,
    SignalReceived,
)
from transport.circle_sync.comparing import SetComparison
from transport.circle_sync.frames import (
    Acknowledge,
    Announce,
    Bye,
    CircleFarewell,
    CircleFrame,
    CircleSetState,
    Compare,
    ForwardSignal,
    Give,
    Hello,
    Request,
    StateChanged,
)
from transport.circle_sync.gossip import Gossip
from transport.circle_sync.progress import StallWatch, SyncStatus
from transport.circle_sync.rate_limits import CircleRateLimit
from transport.circle_sync.receiving import Receiver
from transport.circle_sync.sending import Sender
from transport.circle_sync.sorted_names import SortedNames, key_of

HELLO_MS: Final = 15_000
TICK_MS: Final = 1000
REST_MS: Final = 60_000
"""The timer interval, instead of `TICK_MS`, while the session is idle."""

type ActionsOrEnd = list[CircleAction] | CircleEnd


class CirclePhase(Enum):
    """The state of a session. It decides which frames the peer may send."""

    GREETING = auto()
    """The peer has not sent its Hello yet."""
    OPEN = auto()
    ENDED = auto()


class CircleSession:
    """One side of a session. `me` and `peer` have authenticated each other.

    1. At most one `LoadNames` and one `Load` wait for their results. Payloads that wait
       for a `Keep` are bounded by the credit.
    2. Everything that was acknowledged to the peer is durable here, or was refused.
    """

    def __init__(
        self, name: CircleSessionName, rule: str, state: CircleSetState, now_ms: int
    ) -> None:
        self.name: Final = name
        self.phase = CirclePhase.GREETING
        self.greeted: Greeted | None = None
        """The peer's Hello, None before it came."""
        self._rule: Final = rule
        self._status = SyncStatus(state)
        self._comparison = SetComparison(begins=name.me < name.peer)
        self._sender = Sender(name.me)
        self._receiver = Receiver()
        self._gossip = Gossip(name.peer)
        self._rate_limit = CircleRateLimit(state, now_ms)
        self._stall = StallWatch(now_ms)
        self._started_ms = self._expired_ms = now_ms
        self._is_at_rest = False
        self._next_comparison_ms: int | None = None
        self._may_use_bulk = False
        """Whether the peer has our Hello, so that bulk frames cannot overtake it."""

    def start(self) -> list[CircleAction]:
        """Send our Hello."""
        name = self.name
        here = self._status.here
        hello = Hello(name.circle, name.run, name.serial, self._rule, here)
        return [Send(hello)]

    @property
    def due_ms(self) -> int | None:
        """When `expire` must be called at the latest, None if the session is over."""
        if self.phase is CirclePhase.ENDED:
            return None
        dues = (self._next_comparison_ms, self._gossip.due_ms, self._status.due_ms)
        tick_ms = self._expired_ms + (REST_MS if self._is_at_rest else TICK_MS)
        if self.phase is CirclePhase.GREETING:
            return tick_ms
        return min([tick_ms, *(each for each in dues if each is not None)])

    def receive(self, frame: CircleFrame, now_ms: int) -> list[CircleAction]:
        """Handle a frame of the peer."""
        if self.phase is CirclePhase.ENDED:
            return []
        if isinstance(frame, Bye):
            self.phase = CirclePhase.ENDED
            return [End(END_CAUSES.get(frame.farewell, CircleEnd.PEER_LEFT))]
        if isinstance(frame, Hello) is not (self.phase is CirclePhase.GREETING):
            return self.end(CircleEnd.OUT_OF_PLACE)
        if not self._rate_limit.admits(frame, now_ms):
            return self.end(CircleEnd.FLOODED)
        return self._follow_up(self._handle(frame, now_ms), now_ms)

    def _handle(self, frame: CircleFrame, now_ms: int) -> ActionsOrEnd:
        match frame:
            case Hello():
                return self._handle_hello(frame, now_ms)
            case StateChanged(state):
                self._handle_state(state, now_ms)
                return []
            case Compare():
                self._stall.note_progress(now_ms)
                return self._comparison.receive(frame)
            case Give():
                self._comparison.note_change(frame.kind, now_ms)
                is_paused = self._status.is_paused
                return self._receiver.receive(frame, is_paused=is_paused)
            case Acknowledge():
                self._may_use_bulk = True
                self._stall.note_progress(now_ms)
                return self._sender.acknowledged(frame) or []
            case Announce(kind, keys):
                self._sender.note_peer_holds(kind, keys)
                if not self._status.is_paused:
                    self._gossip.receive_announcement(kind, keys, now_ms)
                return []
            case Request(kind, keys):
                return self._queue_lacking(kind, keys, now_ms)
            case ForwardSignal(content):
                return [Report(SignalReceived(content))]
            case Bye():
                return []
            case _:
                assert_never(frame)

    def _handle_hello(self, hello: Hello, now_ms: int) -> ActionsOrEnd:
        if hello.circle != self.name.circle:
            return CircleEnd.FOREIGN_CIRCLE
        self.phase = CirclePhase.OPEN
        self.greeted = Greeted(hello.rule)
        self._status.there = hello.state
        self._status.rules_agree = hello.rule == self._rule
        self._stall.note_progress(now_ms)
        return [Report(self.greeted), self._receiver.answer_hello()]

    def _handle_state(self, there: CircleSetState, now_ms: int) -> None:
        """Note the new state of the peer."""
        before, self._status.there = self._status.there, there
        self._note_changes(before, there, now_ms)

    def _note_changes(
        self, before: CircleSetState, after: CircleSetState, now_ms: int
    ) -> None:
        changed = [k for k in ItemKind if before.sets[k] != after.sets[k]]
        for kind in changed:
            self._comparison.note_change(kind, now_ms)
        for deciding in (each.accepted_after for each in KIND_RULES.values()):
            if deciding.intersection(changed) and all(
                map(self._status.is_set_equal, deciding)
            ):
                # Both sides now accept the same texts.
                self._comparison.retry_soon(after=max(deciding))
        if before.sets[ItemKind.STATEMENT] != after.sets[ItemKind.STATEMENT]:
            # A device that has learned of a member accepts items of that member.
            self._comparison.retry_soon(after=ItemKind.STATEMENT)
        if before.is_paused and not after.is_paused:
            self._comparison.retry_soon()

    def _queue_lacking(
        self, kind: ItemKind, keys: Sequence[bytes], now_ms: int
    ) -> ActionsOrEnd:
        """Queue items that the peer lacks, unless it has requested too many."""
        if not self._rate_limit.admits_items(len(keys), self._status.here, now_ms):
            return CircleEnd.GREEDY
        if not self._status.is_paused:
            self._sender.queue_lacking(kind, keys)
        return []

    def changed(
        self,
        state: CircleSetState,
        kind: ItemKind,
        names: Sequence[ItemName],
        now_ms: int,
        *,
        is_own: bool,
    ) -> list[CircleAction]:
        """Record our new set `state`. Send the new items `names` if this device made
        them (`is_own`), and otherwise only announce them.
        """
        self._update_state(state, now_ms)
        keys = [key_of(name) for name in names]
        if is_own:
            self._sender.queue_new(kind, keys)
        else:
            self._gossip.queue_announcement(kind, keys, now_ms)
        return self._follow_up([], now_ms)

    def recheck(self, now_ms: int) -> list[CircleAction]:
        """End the backoff of set comparisons, since refused items may be
        accepted now.
        """
        self._comparison.retry_soon()
        return self._follow_up([], now_ms)

    def forward(self, content: bytes) -> list[CircleAction]:
        """Send an offer or answer, once the peer has sent its Hello."""
        return [Send(ForwardSignal(content))] if self.phase is CirclePhase.OPEN else []

    def names_loaded(self, names: SortedNames, now_ms: int) -> list[CircleAction]:
        """Handle the result of `LoadNames`."""
        cause = self._comparison.names_loaded(names, self._receiver.received)
        return self._follow_up([] if cause is None else cause, now_ms)

    def loaded(
        self, payload: bytes, rest: Sequence[ItemName], now_ms: int
    ) -> list[CircleAction]:
        """Handle the result of `Load`."""
        return self._follow_up(self._sender.loaded(payload, rest), now_ms)

    def kept(
        self,
        state: CircleSetState,
        kind: ItemKind,
        size: int,
        names: Sequence[ItemName],
        now_ms: int,
        *,
        new: int,
        refused: int,
    ) -> list[CircleAction]:
        """Handle the result of `Keep`, for a payload of `size` bytes."""
        self._sender.note_peer_holds(kind, map(key_of, names))
        self._comparison.note_received(kind, new, now_ms)
        self._update_state(state, now_ms)
        answer = self._receiver.kept(kind, size, new=new, refused=refused)
        return self._follow_up(answer, now_ms)

    def lacking_found(
        self, kind: ItemKind, lacking: Sequence[ItemName], now_ms: int
    ) -> list[CircleAction]:
        """Handle the result of `FindLacking`: request the items that are lacking."""
        return self._follow_up(self._gossip.request(kind, lacking), now_ms)

    def _update_state(self, state: CircleSetState, now_ms: int) -> None:
        before, self._status.here = self._status.here, state
        self._note_changes(before, state, now_ms)

    def _announce(self, now_ms: int) -> list[CircleAction]:
        """Announce items that came from others and that the peer may lack."""
        actions: list[CircleAction] = []
        for kind, keys in self._gossip.take_due_names(now_ms).items():
            if not self._status.is_set_equal(kind):
                actions += self._gossip.announce(
                    kind, self._sender.unknown_to_peer(kind, keys)
                )
        return actions

    def expire(self, now_ms: int) -> list[CircleAction]:
        """Handle the timer: report stalls, and end a session that is stuck."""
        if self.phase is CirclePhase.ENDED:
            return []
        self._expired_ms = now_ms
        if self.phase is CirclePhase.GREETING:
            is_late = now_ms - self._started_ms >= HELLO_MS
            return self.end(CircleEnd.STALLED) if is_late else []
        awaits_peer = self._comparison.awaits_peer or self._sender.awaits_peer
        actions = self._stall.observe(now_ms, awaits_peer=awaits_peer)
        too_long = self._stall.has_given_up(now_ms)
        actions = self._follow_up(CircleEnd.STALLED if too_long else actions, now_ms)
        self._is_at_rest = self._status.is_reported and not awaits_peer
        return actions

    def _wake(self, now_ms: int) -> None:
        """Leave the idle state, as if the timer had kept ticking every second."""
        if self._is_at_rest:
            self._is_at_rest = False
            self._expired_ms = now_ms - (now_ms - self._expired_ms) % TICK_MS
            self._stall.note_progress(self._expired_ms)

    def end(self, cause: CircleEnd) -> list[CircleAction]:
        """End the session, and tell the peer why."""
        if self.phase is CirclePhase.ENDED:
            return []
        self.phase = CirclePhase.ENDED
        farewell = FAREWELLS.get(cause, CircleFarewell.BROKEN_RULES)
        return [Send(Bye(farewell)), End(cause)]

    def _follow_up(self, answer: ActionsOrEnd, now_ms: int) -> list[CircleAction]:
        """Return `answer` plus all actions that are now due; end if it is a
        `CircleEnd`.
        """
        self._wake(now_ms)
        if self.phase is not CirclePhase.OPEN:
            return [] if isinstance(answer, list) else self.end(answer)
        if isinstance(answer, CircleEnd):
            return self.end(answer)
        self._sender.may_send = self._may_use_bulk and not self._status.is_paused
        if self._status.is_paused:
            self._sender.clear()
            self._gossip.clear()
        compared = self._compare(now_ms)
        if isinstance(compared, CircleEnd):
            return answer + self.end(compared)
        actions = answer + compared + self._announce(now_ms)
        actions += self._gossip.pump(now_ms) + self._sender.pump()
        actions += self._status.send_state(now_ms) + self._status.compare_results()
        lacking_there = {kind: self._sender.waiting(kind) for kind in ItemKind}
        lacking_here = self._comparison.lacking
        return actions + self._status.report(lacking_here, lacking_there, now_ms)

    def _compare(self, now_ms: int) -> ActionsOrEnd:
        """Take our turn in the running comparison, or begin one that is due."""
        status, receiver, sender = self._status, self._receiver, self._sender
        try:
            turn = self._comparison.take_turn(
                status.there, now_ms, may_compare=not status.is_paused
            )
        except MalformedError:
            return CircleEnd.MALFORMED
        if isinstance(turn, CircleEnd):
            return turn
        actions: list[CircleAction] = []
        if turn is not None:
            frames, kind, to_give = turn
            queued = self._queue_lacking(kind, to_give, now_ms)
            if isinstance(queued, CircleEnd):
                return queued
            actions += frames
        if status.is_paused:
            self._next_comparison_ms = None
            return actions
        busy = {k: sender.waiting(k) + receiver.waiting(k) > 0 for k in ItemKind}
        refusals = sender.refusals + receiver.refusals
        begun, self._next_comparison_ms = self._comparison.begin_due(
            status.here, status.there, busy, refusals, now_ms
        )
        return actions + begun
