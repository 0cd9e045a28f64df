"""Finds the other devices of one space or circle at ntfy servers.

Specification: docs/protocol/ntfy.md. Rules of this file:

1. A device announces itself when it comes online or loses a link. Nobody is called
   through ntfy who has not just done so, and then only `OFFERS` times.
2. Of the devices that are linked with each other, one calls the newcomer. The others
   wait for their turn, by which time that one can forward their offers.
3. The topic outlasts removals, so that a device that missed one finds the others. So
   each message is signed, and counts only if its sender is a member. A member may still
   announce itself with the key that a change of its role has replaced.
"""

import asyncio
import hashlib
from collections.abc import Callable, Collection, Sequence
from contextlib import AsyncExitStack
from typing import Final, Protocol

import msgspec

from crdt.errors import PeerError
from crdt.ids import DeviceId
from crdt.keys.crypto import Domain, verify_signature
from crdt.keys.identity import Identity
from daemon.sync.connections.calling import ENROL, SIGNAL
from daemon.sync.connections.connections import Connections
from daemon.sync.connections.internet import Internet
from daemon.sync.connections.ntfy_calls import TopicCalls
from transport.dialing.reasons import Linked
from transport.lifetime import RunningPart, run_with
from transport.links.ice_servers import StunServer
from transport.links.signalling import MAX_SKEW_MS, ClockSkewError
from transport.links.switchboard import Switchboard
from transport.ntfy.client import NtfyClient
from transport.ntfy.topics import (
    MAX_INTRODUCTION_BYTES,
    MAX_LINKED,
    Arrival,
    SignedMessage,
    TopicMessage,
)
from transport.rate_limit import TokenBucket, TokenBuckets
from transport.relay.meeting_frames import MeetingCall

OFFERS: Final = 2
OFFER_MS: Final = 30_000
"""How long after its turn a device may call the one that announced itself."""
TURN_SECONDS: Final = 4.0
STUN_MS: Final = 60_000
"""How long after a sign of another device dials ask STUN. Blind dials do not."""
_SETTLE_SECONDS: Final = 0.5
"""Lets links in the local network come up before an announcement."""
_HEAL_SECONDS: Final = 3.0
"""Lets an ordinary dial replace a lost link before an announcement."""
_CONNECT_MS: Final = 5_000


class MeetingGroup(Protocol):
    """What a space or circle contributes to its rendezvous at ntfy servers."""

    def introduction(self) -> bytes:
        """Return signed proof that this device is a member; it may be empty."""

    async def take_introduction(self, device: DeviceId, shown: bytes, /) -> None:
        """Store another device's proof. Raises a `FractalityError`."""

    async def answer_introduction(self, question: bytes, /) -> bytes | None:
        """Return the roster statements that a member lacks; None ignores the call."""

    def replaced_key(self, device: DeviceId, /) -> bytes | None:
        """Return a device's public key, if a change of its role has replaced it."""

    def outer_addresses(self) -> Sequence[str]:
        """Return where this device is reached from other networks."""

    def learn_addresses(self, device: DeviceId, addresses: Sequence[str], /) -> None:
        """Note where another device is reached from other networks."""

    def others(self) -> Collection[DeviceId]:
        """Return the other member devices."""

    def expect(self, device: DeviceId, /) -> None:
        """Allow a link to a member's device, which this one is about to call."""


class MeetingWatcher(Protocol):
    """Is told when this device may need to exchange roster statements through ntfy."""

    def came_online(self) -> None:
        """Note that a server has begun to deliver the topic."""

    def cannot_call(self, peer: DeviceId, /) -> None:
        """Note that a device is online, but takes no offer from this one."""


class _Permit(msgspec.Struct):
    """The offers that may still be sent to a device that announced itself."""

    topic: _MemberTopic
    client: NtfyClient
    until_ms: int
    offers: int = OFFERS


class NtfyMeeting(RunningPart):
    """Keeps this device at the topics of its space or circle."""

    def __init__(
        self,
        internet: Internet,
        group: MeetingGroup,
        switchboard: Switchboard,
        connections: Connections,
        *,
        steady_ms: Callable[[], int],
        changed: Callable[[], None],
        refused: Callable[[PeerError], None],
    ) -> None:
        """`changed` is called when `present` has; `refused` with a wrong clock."""
        self.internet: Final = internet
        self.group: Final = group
        self.switchboard: Final = switchboard
        self.refused: Final = refused
        self.watcher: MeetingWatcher | None = None
        self._connections = connections
        self._now_ms = steady_ms
        self._changed = changed
        self._secrets: tuple[bytes, ...] = ()
        self._topics: list[_MemberTopic] = []
        self._permits: dict[DeviceId, _Permit] = {}
        self._signalled_ms: dict[DeviceId, int] = {}
        self._arrivals = TokenBuckets[DeviceId](12, 1 / 300)
        self._questions = TokenBucket(12, 1 / 1800, steady_ms())
        self._answers = TokenBuckets[DeviceId](6, 1 / 1800)
        self._stun_until_ms = 0
        self._has_new_secrets = asyncio.Event()
        self._has_come_online = asyncio.Event()
        self._should_retry = asyncio.Event()

    async def _start(self, parts: AsyncExitStack) -> None:
        now_ms = self._now_ms()
        await run_with(
            parts,
            self._keep_subscribed(),
            self._keep_announcing(
                self._has_come_online, TokenBucket(8, 1 / 600, now_ms)
            ),
            self._keep_announcing(self._should_retry, TokenBucket(3, 1 / 3600, now_ms)),
        )

    def attend(self, *secrets: bytes) -> None:
        """Listen to the topics of these secrets, and announce at the first."""
        if secrets != self._secrets:
            self._secrets = secrets
            self._has_new_secrets.set()

    @property
    def present(self) -> frozenset[DeviceId]:
        """The devices that may be called through ntfy now."""
        now_ms = self._now_ms()
        permits = self._permits.items()
        return frozenset(e for e, p in permits if p.offers and now_ms < p.until_ms)

    def is_blocked(self, peer: DeviceId) -> bool:
        """Whether an offer to or from a device was answered, but no link followed."""
        now_ms = self._now_ms()
        return now_ms - self._signalled_ms.get(peer, now_ms) > _CONNECT_MS

    @property
    def expects_offers(self) -> bool:
        """Whether a device in another network may just have come online."""
        return self._now_ms() < self._stun_until_ms and bool(self.internet.clients)

    def stun(self) -> StunServer | None:
        return self.internet.settings.stun if self.expects_offers else None

    def expect_offers(self) -> None:
        """Let the offers and answers of the next minute ask STUN."""
        if any(each.clients for each in self._topics):
            self._stun_until_ms = self._now_ms() + STUN_MS

    async def call(self, peer: DeviceId, offer: bytes) -> bytes | None:
        """Send an offer through ntfy, if that is allowed; return its answer."""
        if peer not in self.present:
            return None
        permit = self._permits[peer]
        permit.offers -= 1
        answer = await permit.topic.call(permit.client, peer, SIGNAL, offer)
        if answer is not None:
            self.note_signalled(peer)
        elif self.watcher is not None:
            self.watcher.cannot_call(peer)
        return answer

    async def introduce(
        self, signer: Identity, peer: DeviceId, question: bytes
    ) -> bytes | None:
        """Send an introduction as `signer`, at a limited rate; return its answer."""
        for topic in self._topics[:1]:
            for client in topic.clients:
                if not self._questions.take(self._now_ms()):
                    return None
                if answer := await topic.call(client, peer, ENROL, question, signer):
                    return answer
        return None

    async def answer_introduction(
        self, member: DeviceId, question: bytes
    ) -> bytes | None:
        """Return the answer to a member's introduction, within its rate limit."""
        if not self._answers.take(member, self._now_ms()):
            return None
        return await self.group.answer_introduction(question)

    def note_signalled(self, peer: DeviceId) -> None:
        """Note that an offer to or from a device was answered."""
        self._signalled_ms.setdefault(peer, self._now_ms())

    def link_began(self, peer: DeviceId) -> None:
        self._signalled_ms.pop(peer, None)
        self._permits.pop(peer, None)
        for topic in self._topics:
            topic.was_answered |= peer in self.group.others()
        self.expect_offers()
        self._changed()

    def link_ended(self, peer: DeviceId) -> None:
        """Announce this device soon, unless the link is back or a peer does it."""

        async def retry() -> None:
            await asyncio.sleep(_HEAL_SECONDS)
            is_lost = peer in self._connections.wanted - self._sound()
            if is_lost and self._turn_for(peer) == 0:
                self._should_retry.set()

        self._signalled_ms.pop(peer, None)
        if self._topics and self._topics[0].clients:
            self._topics[0].in_background(retry)

    def sync_now(self) -> None:
        """Announce this device again, at the person's request."""
        if self.internet.clients:
            self.internet.check_now()
            for topic in self._topics:
                for client in topic.clients:
                    client.hurry_announcement(topic.name)
            self._should_retry.set()

    def opened(self) -> None:
        """Announce this device, for a server has begun to deliver its topics."""
        self._signalled_ms.clear()
        self.announce()
        if self.watcher is not None:
            self.watcher.came_online()

    def announce(self) -> None:
        """Tell the other devices that this one is online, so that they call it."""
        self.expect_offers()
        self._has_come_online.set()

    def arrival(self) -> Arrival | None:
        """Return this device's announcement; None if it has links to all others."""
        sound, shown = self._sound(), self.group.introduction()
        if sound.issuperset(self.group.others()):
            return None
        shown = shown if len(shown) <= MAX_INTRODUCTION_BYTES else b""
        return Arrival((*sound,)[:MAX_LINKED], shown)

    async def take_turn(
        self,
        topic: _MemberTopic,
        client: NtfyClient,
        peer: DeviceId,
        arrival: Arrival,
    ) -> None:
        """Call a device that has announced itself, unless links lead to it."""
        heard_ms = self._now_ms()
        if {self.switchboard.me.device, *self._sound()}.intersection(arrival.linked):
            return
        if not self._arrivals.take(peer, heard_ms):
            return
        turn = self._turn_for(peer)
        await asyncio.sleep(turn * TURN_SECONDS)
        now_ms, reason = self._now_ms(), self._connections.explain(peer)
        if isinstance(reason, Linked) and reason.for_ms < now_ms - heard_ms + 1000:
            return
        if turn == 0:
            self.group.expect(peer)
        self._permits[peer] = _Permit(topic, client, now_ms + OFFER_MS)
        self.expect_offers()
        self._connections.peer_arrived(peer)

    def _sound(self) -> frozenset[DeviceId]:
        """Return the other devices with a working link; relays are left out."""
        linked = self._connections.linked.intersection(self.group.others())
        return frozenset(filter(self._connections.sound_link, linked))

    def _turn_for(self, peer: DeviceId) -> int:
        me = self.switchboard.me.device
        devices = {me, *self._sound()} - {peer}
        return sorted(devices, key=lambda e: hashlib.sha256(peer + e).digest()).index(
            me
        )

    async def _keep_subscribed(self) -> None:
        while True:
            self._has_new_secrets.clear()
            async with AsyncExitStack() as topics:
                self._topics = [
                    await topics.enter_async_context(_MemberTopic(self, each))
                    for each in self._secrets
                ]
                await self._has_new_secrets.wait()
                self._topics = []

    async def _keep_announcing(self, is_due: asyncio.Event, rate: TokenBucket) -> None:
        while True:
            await is_due.wait()
            await asyncio.sleep(_SETTLE_SECONDS)
            is_due.clear()
            if not self._topics or self.arrival() is None:
                continue
            if not rate.take(self._now_ms()):
                await asyncio.sleep(60)
                is_due.set()
                continue
            self._topics[0].announce(*self._topics[0].clients)


class _MemberTopic(TopicCalls):
    """A topic at which only the signed messages of members count."""

    def __init__(self, meeting: NtfyMeeting, secret: bytes) -> None:
        super().__init__(meeting.internet, secret, meeting.switchboard.me.device)
        self._meeting = meeting

    def opened(self, _: NtfyClient, /) -> None:
        self._meeting.opened()

    def arrival(self) -> Arrival | None:
        return self._meeting.arrival()

    def signed(
        self, message: TopicMessage, signer: Identity | None, /
    ) -> SignedMessage:
        addresses = () if signer else tuple(self._meeting.group.outer_addresses())
        content = msgspec.msgpack.encode(
            msgspec.structs.replace(message, addresses=addresses)
        )
        key = (signer or self._meeting.switchboard.me).signing_key()
        return SignedMessage(
            content, key.sign(Domain.NTFY, self.name.encode() + content)
        )

    async def check(self, message: TopicMessage, signed: SignedMessage, /) -> None:
        meeting, sender, frame = self._meeting, DeviceId(message.sender), message.frame
        key = None
        if isinstance(frame, Arrival) and sender not in meeting.group.others():
            await meeting.group.take_introduction(sender, frame.introduction)
            key = meeting.group.replaced_key(sender)
        key = key or meeting.switchboard.member(sender).public_key
        content = self.name.encode() + signed.content
        verify_signature(Domain.NTFY, key, signed.signature, content)
        skew_ms = message.time_ms - meeting.internet.wall_ms()
        if skew_ms > MAX_SKEW_MS:  # an old message may be a replay, and proves nothing
            meeting.refused(ClockSkewError(sender, skew_ms))

    def accepted(self, message: TopicMessage, /) -> None:
        self._meeting.group.learn_addresses(DeviceId(message.sender), message.addresses)

    def arrived(
        self, client: NtfyClient, sender: DeviceId, arrival: Arrival, /
    ) -> None:
        meeting = self._meeting
        if meeting.group.replaced_key(sender):
            meeting.announce()  # its offer then fails, so it asks with its next key
        elif sender in meeting.group.others():
            self.in_background(lambda: meeting.take_turn(self, client, sender, arrival))
        elif meeting.watcher is not None:  # this device is no member yet
            meeting.watcher.cannot_call(sender)

    async def answer(self, sender: DeviceId, call: MeetingCall, /) -> bytes | None:
        if call.name == ENROL:
            return await self._meeting.answer_introduction(sender, call.body)
        if call.name != SIGNAL:
            return None
        answer = await self._meeting.switchboard.answer(call.body)
        if answer is not None:
            self._meeting.note_signalled(sender)
        return answer
