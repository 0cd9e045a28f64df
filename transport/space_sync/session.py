"""The state machine of a sync session between two devices of one space.

The devices greet each other with their version vectors, exchange roster statements, and
then send the envelopes that the other lacks. When their vectors are equal, they compare
digests to verify that their graphs are, too. The parts are in `roster`, `sending`,
`receiving` and `progress`. There is no I/O here: `transport.session_runner` runs the
session.

Specification: docs/protocol/sync.md. Rules of this file:

1. `TRANSITIONS` defines which frame is allowed in which state. Any other frame ends the
   session.
2. The protocol is symmetric: it does not matter which side dialled.
3. There are three inputs: the peer's frames, the replica's results and changes, and
   time. Each returns the actions to perform, in order. `End` is always the last.
"""

from collections.abc import Sequence
from typing import Final

from crdt.ids import DeviceId
from transport.space_sync.actions import (
    Action,
    AdmitCheckpoint,
    Checkpoint,
    Conditioned,
    End,
    EndCause,
    Greeted,
    HandOver,
    Holdings,
    LoadedPart,
    MemberStatus,
    NotAccepted,
    NoteAcknowledged,
    Report,
    RosterState,
    Send,
    SessionName,
)
from transport.space_sync.checkpoint_requests import CheckpointRequests
from transport.space_sync.frames import (
    Acknowledge,
    Addresses,
    AnnouncedCircles,
    Bye,
    Changed,
    CheckpointAccept,
    CheckpointOffer,
    CheckpointPart,
    CheckpointWanted,
    Condition,
    Confirmed,
    Envelopes,
    EnvelopesRefused,
    Farewell,
    Forward,
    Frame,
    GraphDigest,
    Hello,
    PartialCheckpoint,
    Presence,
    RefusalCode,
    RosterHashes,
    SideFrame,
    Statements,
    StatementsKept,
)
from transport.space_sync.progress import (
    HELPED_BY_NEW_LINK,
    Conditions,
    DigestComparison,
    ProgressReporter,
    StallWatch,
    stall_cause,
)
from transport.space_sync.rate_limits import SyncRateLimit
from transport.space_sync.receiving import Receiver
from transport.space_sync.rollback import RollbackWatch
from transport.space_sync.roster import RosterExchange
from transport.space_sync.sending import Sender
from transport.space_sync.states import (
    END_CAUSES,
    FAREWELLS,
    TRANSITIONS,
    State,
    Trigger,
)

HELLO_MS: Final = 15_000
"""The time in which the peer has to send its Hello."""
TICK_MS: Final = 1000
REST_MS: Final = 60_000
"""The timer interval, instead of `TICK_MS`, while the session is in sync and idle."""
_NEEDS_PROOF: Final = (Farewell.FORKED, Farewell.ROLLED_BACK)
"""Farewells that are believed from a device; a relay must send a signed envelope."""
_LIMITED: Final = (Presence, Addresses, Forward, AnnouncedCircles, Confirmed)
"""Side frames that are dropped when they exceed the rate limit."""

type ActionsOrEnd = list[Action] | EndCause


class SyncSession:
    """One side of a session. `me` and `peer` have already authenticated each other.

    Invariants:

    1. At most one each of `Load`, `Keep`, `KeepStatements` and `KeepCheckpointParts` is
       outstanding, so memory is bounded by the flow-control window.
    2. Everything that was acknowledged to the peer is durable on this device.
    """

    def __init__(
        self,
        name: SessionName,
        holdings: Holdings,
        roster: RosterState,
        condition: Condition,
        now_ms: int,
        *,
        is_relay_here: bool = False,
        is_relay_there: bool = False,
    ) -> None:
        """`is_relay_here` and `is_relay_there` mark this side or the peer as a relay,
        which authors no envelopes, and whose claims are not trusted.
        """
        self.name: Final = name
        self.state = State.GREETING
        self.greeted: Greeted | None = None
        """The peer's Hello, None before it came."""
        self._conditions = Conditions(condition, Condition.READY)
        self._condition_in_hello = condition
        self._holdings = holdings
        self._roster = RosterExchange(roster)
        self._is_relay_here = is_relay_here
        self._is_relay_there = is_relay_there
        self._sender = Sender(
            name.me, name.peer, holdings.vector, forwards_at_once=is_relay_here
        )
        self._sender.has_checkpoint = holdings.has_checkpoint
        self._sender.checkpoint_worth = holdings.checkpoint_worth
        self._receiver = Receiver(name.me, holdings.vector)
        self._digests = DigestComparison()
        self._progress = ProgressReporter()
        self._rollback = RollbackWatch(name.me)
        self._is_checkpoint_wanted = False
        self._requests = CheckpointRequests(name.peer)
        self._stall = StallWatch(now_ms)
        self._rate_limit = SyncRateLimit(now_ms)
        self._started_ms = self._expired_ms = now_ms
        self._is_at_rest = False

    def start(
        self, now_ms: int, wall_ms: int, partial: PartialCheckpoint | None = None
    ) -> list[Action]:
        """Send our Hello. `partial` is a checkpoint that was interrupted.

        `now_ms` is from a monotonic clock, here and in all other methods.
        """
        self._condition_in_hello = self._conditions.here
        hello = Hello(
            space=self.name.space,
            run=self.name.run,
            serial=self.name.serial,
            roster=self._roster.hello_roster.fingerprint,
            vector=dict(self._holdings.vector),
            now_ms=wall_ms,
            condition=self._conditions.here,
            partial=partial,
        )
        return [Send(hello)]

    @property
    def due_ms(self) -> int | None:
        """The latest time to call `expire`; None if the session has ended."""
        if self.state is State.ENDED:
            return None
        due_ms = self._sender.due_ms
        tick_ms = self._expired_ms + (REST_MS if self._is_at_rest else TICK_MS)
        return tick_ms if due_ms is None else min(tick_ms, due_ms)

    @property
    def has_time(self) -> bool:
        """Whether the peer accepts data and none is in flight, so files may be sent."""
        return self._sender.may_send and self._sender.is_idle

    @property
    def has_agreed(self) -> bool:
        """Whether the peer has answered our Hello, and has all our statements."""
        is_syncing = self.state is State.SYNCING
        return is_syncing and self._roster.is_done and self._sender.may_use_bulk

    def receive(self, frame: Frame, now_ms: int) -> list[Action]:
        """Handle a frame of the peer."""
        if self.state is State.ENDED:
            return []
        following = TRANSITIONS.get((self.state, type(frame)))
        if following is None:
            return self.end(EndCause.OUT_OF_PLACE)
        if not self._rate_limit.admits(frame, now_ms):
            return self.end(EndCause.FLOODED)
        if isinstance(frame, Bye):
            return self._handle_bye(frame.farewell)
        self.state = following
        answer = self._handle(frame, now_ms)
        if isinstance(frame, Envelopes) and not isinstance(answer, EndCause):
            self._wake(now_ms)
            return answer  # nothing else changes until they are stored
        return self._follow_up(answer, now_ms)

    def _handle(self, frame: Frame, now_ms: int) -> ActionsOrEnd:
        match frame:
            case Hello():
                return self._handle_hello(frame, now_ms)
            case RosterHashes():
                return self._roster.answer(frame, now_ms)
            case Statements():
                return self._roster.receive(frame)
            case StatementsKept():
                self._stall.note_progress(now_ms)
                self._sender.unblock()
                return self._roster.acknowledged()
            case Envelopes() | CheckpointPart():
                return self._receiver.receive(frame)
            case Acknowledge():
                return self._handle_acknowledge(frame, now_ms)
            case EnvelopesRefused():
                return self._handle_refusals(frame)
            case GraphDigest():
                return self._digests.receive(frame, self._holdings)
            case Changed(condition):
                self._conditions.there = condition
                return [Report(Conditioned(condition))]
            case CheckpointOffer():
                self._receiver.has_offer = True
                return [AdmitCheckpoint()]
            case CheckpointAccept():
                return self._sender.checkpoint_accepted()
            case CheckpointWanted():
                self._is_checkpoint_wanted = True
                return []
            case Bye():
                return []
            case _:
                return self._hand_over(frame, now_ms)

    def _hand_over(self, frame: SideFrame, now_ms: int) -> list[Action]:
        is_limited = isinstance(frame, _LIMITED)
        if is_limited and not self._rate_limit.admits_side_frame(now_ms):
            return []
        is_member = self._roster.roster.peer is MemberStatus.MEMBER
        return [HandOver(frame)] if is_member else []

    def _handle_hello(self, hello: Hello, now_ms: int) -> ActionsOrEnd:
        if hello.space != self.name.space:
            return EndCause.FOREIGN_SPACE
        self._conditions.there = hello.condition
        self._sender.partial = hello.partial
        self._stall.note_progress(now_ms)
        self.greeted = Greeted(hello.condition)
        self._sender.note_peer_holds(hello.vector)
        here = self._conditions.here
        return [
            Report(self.greeted),
            *([Send(Changed(here))] if here is not self._condition_in_hello else []),
            NoteAcknowledged(hello.vector),
            self._receiver.answer_hello(self._holdings.vector),
            *self._roster.begin(hello.roster, now_ms),
        ]

    def _handle_acknowledge(self, frame: Acknowledge, now_ms: int) -> ActionsOrEnd:
        before = self._sender.acknowledged_bytes
        has_news = frame.received > before or bool(frame.vector)
        wrong = self._sender.acknowledged(frame)
        if wrong is not None:
            return wrong
        self._sender.may_use_bulk = True
        if has_news:
            self._stall.note_progress(now_ms)
        actions: list[Action] = []
        if frame.vector:
            actions.append(NoteAcknowledged(frame.vector))
        return actions + self._sender.report_checkpoint()

    def _handle_refusals(self, frame: EnvelopesRefused) -> ActionsOrEnd:
        actions: list[Action] = []
        for device, sequence, refusal in frame.refusals:
            wrong = self._sender.refused(device, sequence, refusal)
            if wrong is not None:
                return wrong
            news = NotAccepted(device, sequence, refusal, is_here=False)
            actions.append(Report(news))
        return actions

    def send_new(
        self, envelopes: Sequence[tuple[DeviceId, int, bytes]], now_ms: int
    ) -> list[Action]:
        """Send those new envelopes of a commit that can go at once.

        This is the fast path, for low latency. The caller must then call `advanced`,
        with or without the same envelopes.
        """
        if self.state is State.ENDED:
            return []
        actions: list[Action] = []
        written = [each[1] for each in envelopes if each[0] == self.name.peer]
        if written and self._receiver.is_busy:
            # The peer has just sent us its own envelopes, so it has them.
            vector = {self.name.peer: max(written)}
            self._sender.note_peer_holds(vector)
            actions.append(NoteAcknowledged(vector))
        for device, sequence, envelope in envelopes:
            actions += self._sender.queue_new(device, sequence, envelope, now_ms)
        return actions

    def advanced(
        self,
        envelopes: Sequence[tuple[DeviceId, int, bytes]],
        holdings: Holdings,
        now_ms: int,
    ) -> list[Action]:
        """Handle a commit: its new envelopes, and the replica's new state."""
        actions = self.send_new(envelopes, now_ms)
        actions += self._note_covered(holdings)
        self._update_holdings(holdings)
        if self.greeted is not None:
            actions += self._receiver.acknowledge(holdings.vector)
        return self._follow_up(actions, now_ms)

    def kept(
        self,
        holdings: Holdings,
        accepted: int,
        refusals: Sequence[tuple[DeviceId, int, RefusalCode]],
        now_ms: int,
    ) -> list[Action]:
        """Handle the result of `Keep`: how many are new, and which were refused."""
        self._update_holdings(holdings)
        if accepted:
            self._stall.note_progress(now_ms)
        answer = self._receiver.kept(holdings.vector, accepted, refusals)
        if isinstance(answer, EndCause):
            return self._follow_up(answer, now_ms)
        for device, sequence, refusal in refusals:
            answer.append(Report(NotAccepted(device, sequence, refusal, is_here=True)))
            if refusal is RefusalCode.FORK and device == self.name.peer:
                if not self._is_relay_here:
                    return answer + self.end(EndCause.FORKED)
                # The device will not take a relay's word for the fork, so send it the
                # envelope that it signed itself.
                self._sender.queue_newest({device})
            if refusal in {RefusalCode.STRANGER, RefusalCode.NO_KEY}:
                answer += self._roster.request(now_ms)
        return self._follow_up(answer, now_ms)

    def loaded(
        self, device: DeviceId, after: int, envelopes: Sequence[bytes], now_ms: int
    ) -> list[Action]:
        """Handle the result of `Load`."""
        return self._follow_up(self._sender.loaded(device, after, envelopes), now_ms)

    def statements_loaded(
        self, statements: Sequence[bytes], now_ms: int
    ) -> list[Action]:
        """Handle the result of `LoadStatements`."""
        return self._follow_up(self._roster.loaded(statements), now_ms)

    def statements_kept(self, roster: RosterState, now_ms: int) -> list[Action]:
        """Handle the result of `KeepStatements`."""
        self._stall.note_progress(now_ms)
        self._sender.unblock()
        return self._follow_up(self._roster.kept(roster), now_ms)

    def roster_changed(self, roster: RosterState, now_ms: int) -> list[Action]:
        """Handle a change of the roster that did not come from this session."""
        self._sender.unblock()
        return self._follow_up(self._roster.changed(roster), now_ms)

    def condition_changed(self, condition: Condition, now_ms: int) -> list[Action]:
        """Note whether this device accepts envelopes, and tell the peer."""
        self._conditions.here = condition
        tells = self.greeted is not None
        return self._follow_up([Send(Changed(condition))] if tells else [], now_ms)

    def offer_checkpoint(self, now_ms: int) -> list[Action]:
        """Offer a checkpoint unasked; return no actions if that is not possible."""
        if self.state is not State.SYNCING or not self._sender.may_send:
            return []
        offer = self._sender.offer_checkpoint()
        return self._follow_up(offer, now_ms) if offer else []

    def checkpoint_written(self, checkpoint: Checkpoint, now_ms: int) -> list[Action]:
        """Handle the result of `WriteCheckpoint`."""
        self._sender.checkpoint_written(checkpoint)
        return self._follow_up([], now_ms)

    def checkpoint_part_loaded(
        self, index: int, loaded: LoadedPart, now_ms: int
    ) -> list[Action]:
        """Handle the result of `LoadCheckpointPart`."""
        actions = self._sender.checkpoint_part_loaded(index, loaded)
        return self._follow_up(actions, now_ms)

    def checkpoint_possible(self, now_ms: int) -> list[Action]:
        """Retry accepting the peer's checkpoint, if it waits for its turn."""
        return self._follow_up(
            [AdmitCheckpoint()] if self._receiver.has_offer else [], now_ms
        )

    def checkpoint_admitted(self, now_ms: int) -> list[Action]:
        """Accept the checkpoint that the peer offered."""
        if not self._receiver.has_offer:
            return []
        self._receiver.has_offer, self._receiver.has_accepted = False, True
        return self._follow_up([Send(CheckpointAccept())], now_ms)

    def checkpoint_parts_kept(self, holdings: Holdings, now_ms: int) -> list[Action]:
        """Handle the result of `KeepCheckpointParts`."""
        self._stall.note_progress(now_ms)
        actions = self._note_covered(holdings)
        self._update_holdings(holdings)
        actions += self._receiver.parts_kept(holdings.vector)
        return self._follow_up(actions, now_ms)

    def _note_covered(self, holdings: Holdings) -> list[Action]:
        """Record that the peer has those of its own envelopes that its checkpoint had.

        It may never have acknowledged them, and we do not have them as envelopes.
        Without this, we would offer it a checkpoint in return.
        """
        peer = self.name.peer
        count = holdings.vector.get(peer, 0)
        has_grown = count > self._holdings.vector.get(peer, 0)
        if not (has_grown and self._receiver.is_completing_checkpoint):
            return []
        self._sender.note_peer_holds({peer: count})
        return [NoteAcknowledged({peer: count})]

    def _update_holdings(self, holdings: Holdings) -> None:
        self._holdings = holdings
        self._sender.update_held(holdings.vector)
        self._sender.has_checkpoint = holdings.has_checkpoint
        self._sender.checkpoint_worth = holdings.checkpoint_worth

    def expire(self, now_ms: int) -> list[Action]:
        """Handle the timer: report stalls, and end a session that is stuck."""
        if self.state is State.ENDED:
            return []
        self._expired_ms = now_ms
        if self.state is State.GREETING and now_ms - self._started_ms >= HELLO_MS:
            return self.end(EndCause.STALLED)
        here, there = self._holdings.vector, self._sender.held_by_peer
        cause: EndCause | None = None
        is_set_back = self._rollback.observe(here, there, now_ms)
        if is_set_back and not self._is_relay_there:
            cause = EndCause.ROLLED_BACK_HERE
        pending = stall_cause(
            self._roster, self._receiver, self._sender, here, self._conditions
        )
        if self._stall.has_given_up(now_ms) and pending in HELPED_BY_NEW_LINK:
            cause = EndCause.STALLED
        if cause is not None:
            return self.end(cause)
        news = self._stall.observe(pending, now_ms)
        actions = self._follow_up([] if news is None else [Report(news)], now_ms)
        is_syncing = self.state is State.SYNCING
        is_idle = pending is None and not self._requests.is_pending
        self._is_at_rest = is_syncing and is_idle and self._digests.is_told
        return actions

    def _wake(self, now_ms: int) -> None:
        """Leave the idle state, as if the timer had kept ticking every second."""
        if self._is_at_rest:
            self._is_at_rest = False
            self._expired_ms = now_ms - (now_ms - self._expired_ms) % TICK_MS
            self._stall.note_progress(self._expired_ms)

    def end(self, cause: EndCause) -> list[Action]:
        """End the session, and tell the peer why."""
        if self.state is State.ENDED:
            return []
        self.state = State.ENDED
        farewell = FAREWELLS.get(cause, Farewell.BROKEN_RULES)
        return [Send(Bye(farewell)), End(cause)]

    def _handle_bye(self, farewell: Farewell) -> list[Action]:
        """End the session because the peer has ended it."""
        self.state = State.ENDED
        cause = END_CAUSES.get(farewell, EndCause.PEER_LEFT)
        if self._is_relay_there and farewell in _NEEDS_PROOF:
            cause = EndCause.REJECTED
        if self._roster.roster.peer is MemberStatus.REMOVED:
            cause = EndCause.REMOVED_THERE
        return [End(cause, farewell)]

    def _follow_up(self, answer: ActionsOrEnd, now_ms: int) -> list[Action]:
        """Return `answer` plus all actions that are now due; end if it is an
        `EndCause`.
        """
        if self.state is State.ENDED:
            return []
        self._wake(now_ms)
        cause = answer if isinstance(answer, EndCause) else self._check_members()
        actions = [] if isinstance(answer, EndCause) else answer
        if cause is not None:
            return actions + self.end(cause)
        if self._digests.take_alarm():
            self._sender.queue_newest(self._holdings.vector)
        self._sender.forget(self._roster.roster.chainless)
        self._sender.may_send = (
            self.state is State.SYNCING
            and self._roster.is_done
            and self._roster.roster.peer is MemberStatus.MEMBER
            and self._conditions.may_send
        )
        actions += self._sender.pump(now_ms)
        if self.state is State.SYNCING and self._roster.is_done:
            if self._is_checkpoint_wanted:  # earlier, the peer would reject the offer
                self._is_checkpoint_wanted = False
                actions += self._sender.checkpoint_wanted(now_ms)
            there = self._sender.held_by_peer
            if self._sender.may_send:
                actions += self._requests.pump(self._holdings, there, now_ms)
            actions += self._digests.pump(self._holdings, there, now_ms)
            actions += self._progress.report(self._holdings.vector, there, now_ms)
        else:
            self._progress.forget()
        return self._with_vector(actions)

    def _with_vector(self, actions: list[Action]) -> list[Action]:
        """Add our own vector entry to the actions when we send a checkpoint.

        A relay assumes that the checkpoint covers the vector that it got before the
        offer. A device must also be told of later envelopes, or it would receive them
        in the checkpoint and conclude that we lack them.
        """
        offer = Send(CheckpointOffer())
        if self._is_relay_there and self._sender.is_offering and offer in actions:
            at = actions.index(offer)
            actions[at:at] = self._receiver.acknowledge_all(self._holdings.vector)
        if not self._is_relay_there and self._sender.is_giving_checkpoint:
            actions += self._receiver.acknowledge_all(self._holdings.vector)
        return actions

    def _check_members(self) -> EndCause | None:
        """Start syncing once the rosters are exchanged; end if a side is no member."""
        if self.state is State.AGREEING and not self._roster.awaits_answer:
            self.state = TRANSITIONS[self.state, Trigger.AGREED]
        if self.state is not State.SYNCING or not self._roster.is_done:
            return None
        roster = self._roster.roster
        if roster.me is MemberStatus.REMOVED:
            return EndCause.REMOVED_HERE
        if roster.peer is MemberStatus.REMOVED:
            return EndCause.REMOVED_THERE
        return EndCause.STRANGER_THERE if roster.peer is MemberStatus.STRANGER else None
