"""Exchanges roster statements with a device that does not answer offers.

A device answers only offers of members that it knows. It does not know a device that
was just restored from a backup. And a removed device is not told why nobody answers. So
a device without an answer sends its own statements, sealed to the other device, and
gets back the statements that it lacks. Specification: docs/protocol/signalling.md,
"Introduction".

Rules of this file:

1. Only present and former members get an answer.
2. Anybody who knows this device's key can ask, also a device that was removed. So the
   event loop judges each request by the roster that it knows. The owner's thread gets
   only new statements of the asking device itself, and only at a limited rate. If that
   was removed, they must lead to a removal that is signed with the recovery phrase.
"""

from collections.abc import Callable, Sequence
from typing import Annotated, Final

import msgspec

from crdt.decoding import Bytes16, read_msgpack
from crdt.errors import PeerError, StoreError
from crdt.ids import DeviceId
from crdt.keys.crypto import open_sealed, seal_to
from crdt.keys.identity import Identity
from crdt.roster.membership import RosterChange, outranking
from crdt.roster.roster import Roster
from crdt.roster.statement import Statement, decode_statement, statement_hash
from crdt.roster.statement_kinds import Enrol, RemoveByEscrow, RemoveByPhrase
from daemon.core.clocks import Clocks
from daemon.core.writer.owner import Owner
from daemon.sync.connections.shown_statements import (
    COMPLAINT,
    MAX_HASHES,
    Answered,
    Heads,
    StatementsShown,
    decode_answered,
    fitting,
    lacking,
)
from transport.dialing.endpoint import network_of
from transport.ntfy.topics import MAX_INTRODUCTION_BYTES
from transport.rate_limit import TokenBuckets

BURST: Final = 8
"""Burst limit per address for requests with new statements; then `PER_SECOND`."""
PER_SECOND: Final = 0.1
_ASKED: Final = b"fractality/1 introduction\0"
_ANSWERED: Final = b"fractality/1 introduction answer\0"
_BY_PHRASE: Final = RemoveByPhrase, RemoveByEscrow


class IntroductionRequest(
    msgspec.Struct, frozen=True, array_like=True, forbid_unknown_fields=True
):
    """A device's request to a peer that may not know it: its id, the roster statements
    that it wrote, and the hashes of the newest ones that it has.
    """

    version: Annotated[int, msgspec.Meta(ge=1, le=1)]
    device: Bytes16
    heads: Heads
    statements: StatementsShown


def new_statements(roster: Roster, asked: IntroductionRequest) -> tuple[bytes, ...]:
    """Return the unknown statements of a request; none of a removed device."""
    device = DeviceId(asked.device)
    if roster.member(device) is not None and not roster.may_still_state(device):
        return ()
    return tuple(
        each for each in asked.statements if statement_hash(each) not in roster.hashes
    )


def own_statements(
    roster: Roster, person: bytes, device: DeviceId, encoded: Sequence[bytes]
) -> tuple[bytes, ...]:
    """Return the statements that are by the asking device.

    There are none if the device is neither in the roster nor enrolled by `person` (a
    public key). Raises a `PeerError` for an invalid statement.
    """
    own = [each for each in map(decode_statement, encoded) if each.author == device]
    if roster.member(device) is None and not any(_enrols(each, person) for each in own):
        return ()
    return tuple(each.encoded for each in own)


def _enrols(statement: Statement, person_public_key: bytes) -> bool:
    """Whether this person has enrolled the author of a statement."""
    body = statement.body
    return (
        isinstance(body, Enrol)
        and body.enrolment.person_public_key == person_public_key
    )


class Introductions:
    """Sends and answers introductions for one device."""

    def __init__(
        self,
        identity: Identity,
        owner: Owner,
        roster: Callable[[], Roster],
        changed: Callable[[RosterChange], None],
        clocks: Clocks,
        *,
        ignored: Callable[[Sequence[bytes]], None] = lambda statements: None,
    ) -> None:
        """Call `changed` with each change, and `ignored` with the statements of a
        removed device. `roster` returns the newest known roster.
        """
        self._ignored = ignored
        self._identity = identity
        self._owner = owner
        self._roster = roster
        self._changed = changed
        self._clocks = clocks
        self._rates: TokenBuckets[str] = TokenBuckets(BURST, PER_SECOND)
        self._ignored_rates: TokenBuckets[DeviceId] = TokenBuckets(BURST, PER_SECOND)

    async def question(self, peer: DeviceId) -> bytes | None:
        """Return the introduction request for a silent peer; None if it is unknown."""
        member = self._roster().member(peer)
        if member is None:
            return None
        return seal_to(member.hpke_key, _ASKED + peer, self._asked())

    async def take(self, sealed: bytes) -> None:
        """Handle the answer to an introduction request. Raises a `PeerError`."""
        info = _ANSWERED + self._identity.device
        plain = open_sealed(self._identity.hpke_seed, info, sealed)
        await self._receive(decode_answered(plain).statements)

    async def answer(self, sealed: bytes, source: str) -> bytes | None:
        """Receive a request; return the sealed statements that the device lacks."""
        info = _ASKED + self._identity.device
        try:
            plain = open_sealed(self._identity.hpke_seed, info, sealed)
            asked = read_msgpack(_ASKED_DECODER, plain, COMPLAINT)
            await self._receive_some(asked, source)
        except PeerError, StoreError:
            return None
        device, roster = DeviceId(asked.device), self._roster()
        member = roster.member(device)
        if member is None:
            return None
        encoded = lacking(
            roster.statements,
            frozenset(asked.heads),
            roster.removed_with(device) if member.is_removed else None,
        )
        return seal_to(member.hpke_key, _ANSWERED + device, encoded)

    def own_proof(self) -> bytes:
        """Return the statements that make this device a member although others may not
        take it for one: its enrolment after a restore, and its last removal by phrase.
        """
        me, person = self._identity.device, self._identity.person_public_key
        own = [e for e in self._roster().statements if e.author == me and e.parents]
        enrolments = [each.encoded for each in own if _enrols(each, person)]
        removals = [each.encoded for each in own if isinstance(each.body, _BY_PHRASE)]
        for shown in ((*enrolments, *removals[-1:]), (*enrolments,)):
            proof = msgspec.msgpack.encode(Answered(1, shown))
            if shown and len(proof) <= MAX_INTRODUCTION_BYTES:
                return proof
        return b""

    async def take_proof(self, device: DeviceId, proof: bytes) -> None:
        """Store the enrolment of an unknown device, or a removed one's removal by
        phrase. Raises a `FractalityError`.
        """
        roster, now_ms = self._roster(), self._clocks.steady_ms()
        shown = decode_answered(proof).statements if proof else ()
        if not shown:
            return
        if roster.member(device) is None:
            if self._rates.take("ntfy", now_ms):
                person = self._identity.person_public_key
                await self._receive(own_statements(roster, person, device, shown))
        elif roster.removers(device) and self._ignored_rates.take(device, now_ms):
            await self._receive(tuple(outranking(roster, shown)))

    async def _receive_some(self, asked: IntroductionRequest, source: str) -> None:
        """Store the requester's own new statements, within its address's rate limit."""
        roster, now_ms = self._roster(), self._clocks.steady_ms()
        device, new = DeviceId(asked.device), new_statements(roster, asked)
        if new and self._rates.take(network_of(source), now_ms):
            person = self._identity.person_public_key
            await self._receive(own_statements(roster, person, device, new))
        elif roster.removers(device) and self._ignored_rates.take(device, now_ms):
            self._ignored(asked.statements)
            await self._receive(tuple(outranking(roster, asked.statements)))

    async def _receive(self, statements: tuple[bytes, ...]) -> None:
        known = self._roster().hashes
        if all(statement_hash(each) in known for each in statements):
            return
        change = await self._owner.run(
            lambda replica: replica.receive_statements(
                statements, self._clocks.wall_ms()
            )
        )
        if change.statements:
            self._changed(change)

    def _asked(self) -> bytes:
        roster = self._roster()
        own = [e for e in roster.statements if e.author == self._identity.device]
        # The peer may refuse our own statements; without their parents among the heads,
        # each answer would begin with the oldest statement.
        parents = (parent for each in reversed(own) for parent in each.parents)
        heads = tuple(dict.fromkeys((*roster.heads, *parents)))[:MAX_HASHES]
        # The first may be the enrolment. Of the others, the peer lacks the newest.
        chosen = fitting([each.encoded for each in (*own[:1], *own[:0:-1])])
        shown = tuple(each.encoded for each in own if each.encoded in chosen)
        return msgspec.msgpack.encode(
            IntroductionRequest(1, self._identity.device, heads, shown)
        )


_ASKED_DECODER: Final = msgspec.msgpack.Decoder(IntroductionRequest)
