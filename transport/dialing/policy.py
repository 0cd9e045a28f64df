"""Decides when to dial which device, at which addresses: a state machine without I/O.

Its inputs are changes in what is known about devices, results of dials and links, and
time. Each method returns the actions to carry out. Rules of this file:

1. While a wanted device has no sound link, a dial runs or the next one is scheduled
   within `MAX_WAIT_MS`. So dialling cannot stall, not even when the clock jumps.
2. Rate limit: whatever peers send, there is a gap between dials to one device, and at
   most `MAX_DIALS` run at once. Dials to relays come on top: a relay can forward
   offers to the devices that are waiting.
3. A suspect link stays open until a new one is ready: make before break.
4. While a link is not by WebRTC, a better one is dialled now and then. Such dials take
   at most half of the places.
"""

from collections.abc import Callable, Container, Iterator, Sequence
from typing import Final

import msgspec

from crdt.ids import DeviceId
from transport.addresses import Address
from transport.dialing.peer_state import MAX_WAIT_MS, Attempt, PeerState, reason_of
from transport.dialing.reasons import (
    DialingPaused,
    FailedDial,
    FailureCause,
    NotWanted,
    Reason,
)
from transport.link import LinkKind

MAX_DIALS: Final = 4
"""Dials that run at once; each costs sockets and about 10 ms of CPU time."""
MAX_ADDRESSES: Final = 8
"""Addresses of a device that one dial tries: the first ones."""
FIRST_ADDRESSES: Final = 3
"""Addresses that are tried before signalling through a relay or a common peer."""
STAGGER_MS: Final = 300
"""If no address has answered after this time, the next one is tried as well."""
DIAL_MS: Final = 20_000
"""A dial that takes longer has failed. The caller's own timeout should be shorter."""
HEAD_START_MS: Final = 250
"""The dial delay of the device with the higher id, whose offer would lose a race."""
HOLD_MS: Final = 15_000
"""While we answer an offer of the device, our own dial waits for this time."""
STABLE_MS: Final = 10_000
"""A link that ends sooner counts as a failed dial."""
RETRY_MS: Final = 1_000
"""The delay from a stream link's start to a WebRTC retry with the full timeout."""
HANDOVER_MS: Final = 3_000
"""When a link ends, a running dial to upgrade it is abandoned if older than this."""


class DialStep(msgspec.Struct, frozen=True):
    """One address to try in a dial."""

    address: Address | None
    """The endpoint to send the offer to. None: through a relay or a common peer."""
    after_ms: int
    """Try it at this time after the start of the dial, if nothing has answered yet."""


class Dial(msgspec.Struct, frozen=True):
    """Try to make a link; report the result to `link_up` or `dial_failed`."""

    peer: DeviceId
    attempt: int
    steps: tuple[DialStep, ...]


class AbandonDial(msgspec.Struct, frozen=True):
    """Stop this attempt; do not report its result."""

    peer: DeviceId
    attempt: int


class HangUp(msgspec.Struct, frozen=True):
    """Close every link to the device."""

    peer: DeviceId


type DialAction = Dial | AbandonDial | HangUp


class DialPolicy:
    """Decides which dials this device makes.

    Times are milliseconds of one clock that the caller chooses; `random` returns
    numbers from 0 to below 1. `is_relay` tells relays from devices.
    """

    def __init__(
        self,
        me: DeviceId,
        random: Callable[[], float],
        is_relay: Callable[[DeviceId], bool] = lambda peer: False,
    ) -> None:
        self._me = me
        self._random = random
        self._is_relay = is_relay
        self._peers: dict[DeviceId, PeerState] = {}
        self._attempts = 0
        self._is_paused = False

    @property
    def wanted(self) -> frozenset[DeviceId]:
        """The devices to which there should be a link."""
        return frozenset(self._peers)

    def set_wanted(
        self, peers: Sequence[DeviceId] | frozenset[DeviceId], now_ms: int
    ) -> list[DialAction]:
        """Set the devices to which there should be links; close links to others."""
        actions: list[DialAction] = []
        for peer in self._peers.keys() - set(peers):
            actions += self._abandon(peer)
            del self._peers[peer]
            actions.append(HangUp(peer))
        for peer in sorted(set(peers) - self._peers.keys() - {self._me}):
            self._peers[peer] = PeerState(due_ms=now_ms + self._head_start(peer))
        return actions + self._start_due(now_ms)

    def set_addresses(
        self, peer: DeviceId, addresses: Sequence[Address], now_ms: int
    ) -> list[DialAction]:
        """Set the addresses of a device, in the order in which to try them."""
        state = self._peers.get(peer)
        if state is None:
            return []
        known, state.addresses = state.addresses, tuple(addresses[:MAX_ADDRESSES])
        if not known:
            # Dials that failed for lack of an address say nothing about this one.
            state.failures = 0
        if not set(state.addresses) <= set(known):
            state.note_news(now_ms + self._head_start(peer))
        return self._start_due(now_ms)

    def set_at_relay(
        self, present: Container[DeviceId], arrived: Container[DeviceId], now_ms: int
    ) -> list[DialAction]:
        """Record which devices are at a relay's rendezvous, and which just arrived."""
        for peer, state in self._peers.items():
            is_new = peer in arrived or (peer in present and not state.is_at_relay)
            state.is_at_relay = peer in present
            if is_new:
                state.failures = 0
                state.note_news(now_ms + self._head_start(peer))
        return self._start_due(now_ms)

    def link_up(
        self, peer: DeviceId, now_ms: int, kind: LinkKind = "webrtc"
    ) -> list[DialAction]:
        """Note a new link, no matter which side dialled."""
        state = self._peers.get(peer)
        if state is None or self._is_paused:
            return [HangUp(peer)]
        actions = self._abandon(peer)
        state.linked_ms = state.seen_ms = now_ms
        state.is_suspect, state.last, state.kind = False, None, kind
        if self._may_be_better(peer):
            # WebRTC may only have been slow, or have lacked its outer address.
            state.was_held = False
            state.due_ms = now_ms + RETRY_MS + 8 * self._head_start(peer)
        for other in self._peers.values():
            # This peer can forward offers to the devices that it is linked to.
            if other is not state and not other.is_sound:
                other.note_news(now_ms)
        return actions + self._start_due(now_ms)

    def link_down(self, peer: DeviceId, now_ms: int) -> list[DialAction]:
        """Note that the last link to a device has ended."""
        state = self._peers.get(peer)
        if state is None or state.linked_ms is None:
            return []
        was_stable = self._was_stable(state, now_ms)
        state.linked_ms, state.is_suspect, state.seen_ms = None, False, now_ms
        actions = self._give_up_better(peer, now_ms - HANDOVER_MS)
        if was_stable:
            state.failures = 0
            state.schedule(now_ms + self._head_start(peer))
        elif state.attempt is None:
            failure = FailedDial(FailureCause.CUT_SHORT)
            state.fail(failure, 0, now_ms, self._random())
        return actions + self._start_due(now_ms)

    def link_suspect(self, peer: DeviceId, now_ms: int) -> list[DialAction]:
        """Note that a device does not answer on its link: prepare another link."""
        state = self._peers.get(peer)
        actions: list[DialAction] = []
        if state is not None and state.is_sound:
            state.is_suspect = True
            actions = self._give_up_better(peer, now_ms)
            if self._was_stable(state, now_ms):
                state.failures = 0
            state.schedule(now_ms)
        return actions + self._start_due(now_ms)

    def link_recovered(self, peer: DeviceId, now_ms: int) -> list[DialAction]:
        """Note that a device answers again: no other link is needed."""
        state = self._peers.get(peer)
        if state is None or not state.is_suspect:
            return []
        state.is_suspect = False
        return self._abandon(peer) + self._start_due(now_ms)

    def answering_offer(self, peer: DeviceId, now_ms: int) -> list[DialAction]:
        """Note that an offer of the device is being answered; postpone our own dial.

        If both dial at once, the offer of the device with the lower id wins. A device
        can postpone one dial to it, but not the next one as well.
        """
        state = self._peers.get(peer)
        if state is None or state.is_sound or state.was_held:
            return []
        if state.attempt is not None and self._me < peer:
            return []
        actions = self._abandon(peer)
        state.was_held = True
        state.due_ms = now_ms + HOLD_MS
        return actions + self._start_due(now_ms)

    def dial_failed(
        self, peer: DeviceId, attempt: int, failure: FailedDial, now_ms: int
    ) -> list[DialAction]:
        """Note that an attempt failed; abandoned attempts are ignored."""
        state = self._peers.get(peer)
        if state is None or state.attempt is None or state.attempt.number != attempt:
            return []
        tried, state.attempt = state.attempt, None
        state.fail(failure, tried.addresses, now_ms, self._random())
        return self._start_due(now_ms)

    def network_changed(self, now_ms: int) -> list[DialAction]:
        """Note that this machine woke up or that its addresses changed.

        Dials restart without waiting, and every link becomes suspect.
        """
        actions: list[DialAction] = []
        for peer in self._peers:
            actions += self._start_over(peer, now_ms)
        return actions + self._start_due(now_ms)

    def peer_arrived(self, peer: DeviceId, now_ms: int) -> list[DialAction]:
        """Dial a device that has just come online, before those that may be off.

        Its link becomes suspect. The caller limits how often this happens.
        """
        state = self._peers.get(peer)
        if state is None:
            return []
        actions = self._start_over(peer, now_ms)
        state.is_at_relay = True
        state.due_ms = min(now_ms, *(each.due_ms for each in self._peers.values())) - 1
        started = [
            (other.attempt.started_ms, each)
            for each, other in self._peers.items()
            if other.attempt is not None and not self._is_relay(each)
        ]
        if len(started) >= MAX_DIALS:
            actions += self._abandon(min(started)[1])
        return actions + self._start_due(now_ms)

    def sync_now(self, now_ms: int) -> list[DialAction]:
        """Dial all devices without the best link now: a person asked for it."""
        for _, state in self._idle():
            state.failures = 0
            state.schedule(now_ms)
        return self._start_due(now_ms)

    def pause(self, now_ms: int, *, is_paused: bool) -> list[DialAction]:
        """Close all links and stop dialling, or resume: a person asked for it."""
        if is_paused == self._is_paused:
            return []
        self._is_paused = is_paused
        if not is_paused:
            return self.sync_now(now_ms)
        actions: list[DialAction] = []
        for peer, state in self._peers.items():
            actions += self._abandon(peer)
            if state.linked_ms is not None:
                actions.append(HangUp(peer))
        return actions

    def expire(self, now_ms: int) -> list[DialAction]:
        """Handle all timeouts up to now, and start the dials that are due."""
        actions: list[DialAction] = []
        for peer, state in self._peers.items():
            tried = state.attempt
            if tried is not None and not 0 <= now_ms - tried.started_ms < DIAL_MS:
                actions += self._abandon(peer)
                late = FailedDial(FailureCause.TIMED_OUT)
                state.fail(late, tried.addresses, now_ms, self._random())
        return actions + self._start_due(now_ms)

    def wake_ms(self, now_ms: int) -> int | None:
        """Return when to call `expire` next, None if no timeout is pending."""
        times = [
            state.attempt.started_ms + DIAL_MS
            for state in self._peers.values()
            if state.attempt is not None
        ]
        if not self._is_paused:
            running = self._running
            times += (
                state.due_ms
                for peer, state in self._idle()
                if self._has_place(peer, running)
            )
        return max(now_ms, min(*times, now_ms + MAX_WAIT_MS)) if times else None

    def explain(self, peer: DeviceId, now_ms: int) -> Reason:
        """Return why there is or is no link to a device."""
        state = self._peers.get(peer)
        if state is None:
            return NotWanted()
        return DialingPaused() if self._is_paused else reason_of(state, now_ms)

    def _start_due(self, now_ms: int) -> list[DialAction]:
        """Start the dials that are due, longest waiting first, up to `MAX_DIALS`."""
        if self._is_paused:
            return []
        running = self._running
        actions: list[DialAction] = []
        for peer, state in sorted(self._idle(), key=lambda each: each[1].due_ms):
            # If the clock was set back, the wait must not become longer.
            state.due_ms = min(state.due_ms, now_ms + state.longest_wait_ms)
            if state.due_ms > now_ms or not self._has_place(peer, running):
                continue
            steps = self._steps(state)
            if not steps:
                failure = FailedDial(FailureCause.NO_ADDRESS)
                state.fail(failure, 0, now_ms, self._random())
                continue
            running += not self._is_relay(peer)
            self._attempts += 1
            addresses = len(state.addresses)
            state.start(Attempt(self._attempts, addresses, now_ms, state.is_sound))
            actions.append(Dial(peer, self._attempts, steps))
        return actions

    @property
    def _running(self) -> int:
        """How many dials to devices run."""
        return sum(
            state.attempt is not None and not self._is_relay(peer)
            for peer, state in self._peers.items()
        )

    def _idle(self) -> Iterator[tuple[DeviceId, PeerState]]:
        """Yield the devices that lack the best link and have no running dial."""
        for peer, state in self._peers.items():
            is_lacking = not state.is_sound or self._may_be_better(peer)
            if is_lacking and state.attempt is None:
                yield peer, state

    def _may_be_better(self, peer: DeviceId) -> bool:
        return self._peers[peer].kind != "webrtc" and not self._is_relay(peer)

    def _has_place(self, peer: DeviceId, running: int) -> bool:
        places = MAX_DIALS // 2 if self._peers[peer].is_sound else MAX_DIALS
        return running < places or self._is_relay(peer)

    def _give_up_better(self, peer: DeviceId, begun_ms: int) -> list[DialAction]:
        """Abandon a dial to upgrade the peer's link, if it began by `begun_ms`."""
        attempt = self._peers[peer].attempt
        is_late = attempt and attempt.is_for_better and attempt.started_ms <= begun_ms
        return self._abandon(peer) if is_late else []

    def _steps(self, state: PeerState) -> tuple[DialStep, ...]:
        addresses: list[Address | None] = [*state.addresses]
        if state.is_at_relay or any(each.is_sound for each in self._peers.values()):
            addresses.insert(FIRST_ADDRESSES, None)  # through a relay or a common peer
        return tuple(
            DialStep(address, place * STAGGER_MS)
            for place, address in enumerate(addresses)
        )

    def _start_over(self, peer: DeviceId, now_ms: int) -> list[DialAction]:
        state = self._peers[peer]
        state.failures = 0
        state.was_held = False
        state.is_suspect = state.linked_ms is not None
        state.schedule(now_ms)
        return self._abandon(peer)

    def _abandon(self, peer: DeviceId) -> list[DialAction]:
        state = self._peers[peer]
        if state.attempt is None:
            return []
        number, state.attempt = state.attempt.number, None
        return [AbandonDial(peer, number)]

    def _head_start(self, peer: DeviceId) -> int:
        return 0 if self._me < peer else HEAD_START_MS

    @staticmethod
    def _was_stable(state: PeerState, now_ms: int) -> bool:
        return state.linked_ms is not None and now_ms - state.linked_ms >= STABLE_MS
