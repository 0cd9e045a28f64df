"""A relay that can be made to lie, to lose data, and to tell what it heard.

It keeps everything in memory, and believes every device. Where the relay should be an
honest one, use the real one: `tests.support.relay`.
"""

import asyncio
from collections.abc import AsyncIterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from typing import Never

from crdt.envelopes.envelope import decode
from crdt.errors import MalformedError
from crdt.ids import DeviceId, SpaceId
from crdt.keys.crypto import Domain
from crdt.roster.roster import Roster
from crdt.roster.statement import consent_message, read_statement
from crdt.vectors import merged
from tests.support.links.relay_visits import RELAY_KEYS
from transport.link import Link, LinkClosedError
from transport.links.forwarding import (
    Forwarder,
    SendToPeer,
    decode_message,
    encode_message,
)
from transport.relay.allowances import BoxPlace
from transport.relay.greeting import RefusalCause
from transport.relay.receiving import RelayKeys
from transport.space_sync.actions import (
    Holdings,
    MemberStatus,
    News,
    RosterState,
    SessionName,
)
from transport.space_sync.exchange import Exchange, StoredEnvelopes
from transport.space_sync.frames import (
    Condition,
    Forward,
    RefusalCode,
    SideFrame,
)
from transport.space_sync.session import SyncSession


def now_ms() -> int:
    """Return the time of the event loop."""
    return int(asyncio.get_running_loop().time() * 1000)


@dataclass
class KeptSpace:
    """What the relay has of one space."""

    id: SpaceId
    person: bytes
    relay: DeviceId
    statements: dict[bytes, bytes] = field(default_factory=dict)
    envelopes: dict[DeviceId, list[bytes]] = field(default_factory=dict)
    exchanges: dict[DeviceId, Exchange] = field(default_factory=dict)
    heard: list[SideFrame] = field(default_factory=list)

    def __post_init__(self) -> None:
        self.forwarder = Forwarder(self.relay)
        self.is_writing = asyncio.Event()
        """While it is cleared, envelopes wait before they are kept."""
        self.is_writing.set()

    @property
    def roster(self) -> Roster:
        """The members."""
        statements = map(read_statement, self.statements.values())
        return Roster.of_space(self.id, self.person, statements)

    @property
    def holdings(self) -> Holdings:
        """What it has; a relay has no digest."""
        kept = self.envelopes.items()
        vector = {device: len(each) for device, each in kept}
        return Holdings(vector, None, has_checkpoint=False)

    def roster_state(self, peer: DeviceId) -> RosterState:
        """The roster as a session needs it."""
        roster = self.roster

        def status(device: DeviceId) -> MemberStatus:
            member = roster.member(device)
            if member is None:
                return MemberStatus.STRANGER
            return MemberStatus.REMOVED if member.is_removed else MemberStatus.MEMBER

        hashes = tuple(each.hash for each in roster.statements)
        return RosterState(roster.fingerprint, hashes, status(peer), status(self.relay))


@dataclass
class RelayDouble:
    """The policy of a relay's server, and its sessions."""

    keys: RelayKeys = RELAY_KEYS
    spaces: dict[SpaceId, KeptSpace] = field(default_factory=dict)

    async def may_enter(
        self, space: SpaceId, device: DeviceId, person_public_key: bytes | None
    ) -> RefusalCause | None:
        return None if space in self.spaces else RefusalCause.UNKNOWN

    async def join(
        self, space: SpaceId, person_public_key: bytes, code: str
    ) -> bytes | RefusalCause:
        if code != "sesame":
            return RefusalCause.WRONG_CODE
        kept = KeptSpace(space, person_public_key, self.keys.device)
        self.spaces.setdefault(space, kept)
        message = consent_message(space, self.keys.public_key, self.keys.hpke_key)
        return self.keys.signing_key().sign(Domain.CONSENT, message)

    async def recover(
        self, person_public_key: bytes
    ) -> AsyncIterator[tuple[SpaceId, Sequence[bytes]]]:
        for space, kept in self.spaces.items():
            if kept.person == person_public_key:
                yield space, tuple(kept.statements.values())

    async def is_member(self, space: SpaceId, device: DeviceId) -> bool:
        return False

    async def open_attachments(self, place: BoxPlace) -> RefusalCause | None:
        return RefusalCause.FULL

    async def open_box(self, place: BoxPlace, *, is_own: bool) -> RefusalCause | None:
        return RefusalCause.FULL

    async def converse(self, space: SpaceId, link: Link) -> None:
        """Run the session of a device."""
        kept, peer = self.spaces[space], link.peer
        name = SessionName(space, self.keys.device, peer, bytes(8), 0)
        roster = kept.roster_state(peer)
        session = SyncSession(name, kept.holdings, roster, Condition.READY, now_ms())
        exchange = Exchange(session, link, _Port(kept, peer), now_ms)
        kept.exchanges[peer] = exchange
        try:
            with suppress(LinkClosedError):
                await exchange.run(0)
        finally:
            if kept.exchanges.get(peer) is exchange:
                del kept.exchanges[peer]


@dataclass
class _Port:
    """What the session with one device needs."""

    space: KeptSpace
    peer: DeviceId
    held: Mapping[DeviceId, int] = field(default_factory=dict)

    async def keep(self, envelopes: Sequence[bytes]) -> StoredEnvelopes:
        await self.space.is_writing.wait()
        new: list[tuple[DeviceId, int, bytes]] = []
        refused: dict[DeviceId, tuple[DeviceId, int, RefusalCode]] = {}
        for encoded in envelopes:
            header = decode(encoded).header
            device, sequence = header.device, header.sequence
            chain = self.space.envelopes.setdefault(device, [])
            if sequence == len(chain) + 1:
                chain.append(encoded)
                new.append((device, sequence, encoded))
            elif sequence > len(chain):
                refused.setdefault(device, (device, sequence, RefusalCode.GAP))
        for peer, exchange in list(self.space.exchanges.items()):
            if peer != self.peer:
                exchange.advanced(new, self.space.holdings)
        return StoredEnvelopes(self.space.holdings, len(new), list(refused.values()))

    async def load(self, device: DeviceId, after: int, max_bytes: int) -> list[bytes]:
        return self.space.envelopes[device][after:]

    async def keep_statements(self, statements: Sequence[bytes]) -> RosterState:
        for each in statements:
            self.space.statements[read_statement(each).hash] = each
        for peer, exchange in list(self.space.exchanges.items()):
            if peer != self.peer:
                exchange.roster_changed(self.space.roster_state(peer))
        return self.space.roster_state(self.peer)

    async def load_statements(self, hashes: Sequence[bytes]) -> list[bytes]:
        return [self.space.statements[each] for each in hashes]

    async def note_acknowledged(self, vector: Mapping[DeviceId, int]) -> None:
        self.held = merged(self.held, vector)

    async def no_checkpoint(self, *_: object, **__: object) -> Never:
        """Fail: this relay neither offers a checkpoint nor accepts one."""
        raise AssertionError

    write_checkpoint = load_checkpoint_part = keep_checkpoint_parts = no_checkpoint

    def admit_checkpoint(self) -> bool:
        return False

    def hand(self, frame: SideFrame) -> None:
        self.space.heard.append(frame)
        if not isinstance(frame, Forward):
            return
        linked, members = self.space.exchanges, self.space.roster.members
        with suppress(MalformedError):
            message = decode_message(frame.content)
            for action in self.space.forwarder.receive(
                self.peer, message, linked, members, now_ms()
            ):
                if isinstance(action, SendToPeer):
                    told = Forward(encode_message(action.message))
                    linked[action.to].tell(told)

    def report(self, news: News) -> None:
        pass
