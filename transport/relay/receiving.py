"""The relay's side of the handshake with a client (visitor).

Specification: docs/protocol/relay-link.md.

1. An unauthenticated client can use only little memory and time.
2. This module only authenticates; an `AccessPolicy` authorises.
"""

import asyncio
from collections.abc import AsyncIterator, Sequence
from contextlib import suppress
from typing import Final, Protocol

import msgspec

from crdt.confidential import Confidential
from crdt.decoding import Bytes32
from crdt.errors import ForgedError, MalformedError, PeerError
from crdt.ids import DeviceId, SpaceId
from crdt.keys.crypto import SigningKey, device_id, hpke_public_key
from crdt.keys.identity import verify_enrolment
from transport.link import Link
from transport.relay.allowances import (
    BoxPlace,
    account_of,
    allowances_of,
    attachments_account,
)
from transport.relay.greeting import (
    MAX_ANSWER_BYTES,
    MAX_PAGE_BYTES,
    MAX_PAGE_STATEMENTS,
    MAX_VISIT_BYTES,
    BoxEntered,
    EnterAttachments,
    EnterBox,
    EnterSpace,
    JoinSpace,
    MeetDevices,
    MeetingEntered,
    MeetingWish,
    MeetMembers,
    OfferPairing,
    PagesEnd,
    RecoverSpaces,
    RefusalCause,
    RelayConsent,
    RelayWelcome,
    ReturnToSpace,
    SeekPairing,
    Signer,
    SpaceEntered,
    SpaceProof,
    StatementPage,
    Visit,
    VisitAnswer,
    VisitRefused,
    read_answer,
    read_visit,
    sign_exporter,
    verify_exporter,
)
from transport.relay.meeting_frames import INVITER
from transport.streams.connection import MessageSocket, SecureConnection
from transport.streams.wire import open_link

GREETING_SECONDS: Final = 10
"""The time in which a client must identify itself and send its request."""
RECOVERY_SECONDS: Final = 120
"""The timeout for sending all roster statements to a person during recovery."""


class RelayKeys(Confidential, frozen=True):
    """The secret keys of a relay."""

    signing_seed: Bytes32
    hpke_seed: Bytes32

    @property
    def public_key(self) -> bytes:
        """The key that verifies the relay's signatures."""
        return self.signing_key().public_key

    @property
    def hpke_key(self) -> bytes:
        """The key to which others could seal something for the relay."""
        return hpke_public_key(self.hpke_seed)

    @property
    def device(self) -> DeviceId:
        """The relay's id in rosters."""
        return device_id(self.public_key)

    def signing_key(self) -> SigningKey:
        """Return the key pair with which the relay signs."""
        return SigningKey(self.signing_seed)


class BoxVisit(msgspec.Struct, frozen=True):
    """A device of a circle that has entered a box."""

    place: BoxPlace
    link: Link
    is_own: bool = False
    """Whether the device belongs to the allowance's owner."""
    has_attachments: bool = False
    """Whether the box has attachments of a space, and not records of a circle."""


class MeetingSeat(msgspec.Struct, frozen=True):
    """A device's identity and rights at a rendezvous."""

    meeting: bytes
    device: DeviceId
    """The id by which the other participants know the device."""
    account: bytes = b""
    """The account charged for relayed links; if empty, none are allowed."""
    member: tuple[SpaceId, DeviceId] | None = None
    """The membership that must stay valid for the device to remain."""
    is_guest: bool = False
    """Whether it is a stranger that wants to be paired."""


class MeetingVisit(msgspec.Struct, frozen=True):
    """A device that has joined a rendezvous."""

    seat: MeetingSeat
    link: Link


type Entered = tuple[SpaceId, Link] | BoxVisit | MeetingVisit


class GreetedVisit(msgspec.Struct, frozen=True):
    """A client whose opening request was received, but not yet answered."""

    connection: SecureConnection
    exporter: bytes
    """The TLS exporter value of the client's own connection, which its proofs sign."""
    wish: Visit


class AccessPolicy(Protocol):
    """The interface by which a relay authorises its clients."""

    async def may_enter(
        self, space: SpaceId, device: DeviceId, person_public_key: bytes | None
    ) -> RefusalCause | None:
        """Return why a device may not enter a space, None if it may.

        The key is that of the person who has enrolled the device, None if it shows no
        enrolment.
        """

    async def keep_outranking(
        self, space: SpaceId, statements: Sequence[bytes]
    ) -> None:
        """Store the removals among `statements` that the recovery phrase has signed."""

    async def join(
        self, space: SpaceId, person_public_key: bytes, code: str
    ) -> bytes | RefusalCause:
        """Register a space; return the signature of `consent_message`, or a refusal."""

    def recover(
        self, person_public_key: bytes
    ) -> AsyncIterator[tuple[SpaceId, Sequence[bytes]]]:
        """Yield the statements of a person's spaces, each after its parents."""

    async def is_member(self, space: SpaceId, device: DeviceId) -> bool:
        """Whether a device belongs to a space, and was not removed."""

    async def open_box(self, place: BoxPlace, *, is_own: bool) -> RefusalCause | None:
        """Open a box, creating it if needed; return the cause of a refusal, or None.

        The visitor has an allowance of this relay, and the key of the box. `is_own`
        tells whether the allowance was given to the visitor's person.
        """

    async def open_attachments(self, place: BoxPlace) -> RefusalCause | None:
        """Open or create an attachment box; return the cause of a refusal, or None.

        The visitor is a member of the space that has the account.
        """

    def meet(self, seat: MeetingSeat) -> MeetingEntered | RefusalCause:
        """Return the relay's terms for a rendezvous, or the cause of a refusal."""


async def greet_visitor(socket: MessageSocket, keys: RelayKeys) -> GreetedVisit | None:
    """Prove the relay's identity and read the client's request, or close the socket."""
    connection = SecureConnection(socket, is_server=True)
    greeted = None
    try:
        with suppress(OSError, PeerError):  # a TimeoutError is an OSError
            async with asyncio.timeout(GREETING_SECONDS):
                greeted = await _greet(connection, keys)
    finally:
        if greeted is None:
            await connection.aclose()
    return greeted


async def _greet(connection: SecureConnection, keys: RelayKeys) -> GreetedVisit:
    exporter = await connection.open()
    proof = sign_exporter(keys.signing_key(), Signer.RELAY, exporter)
    welcome = RelayWelcome(keys.public_key, keys.hpke_key, proof)
    await connection.send(msgspec.msgpack.encode(welcome))
    try:
        wish = read_visit(await connection.receive(MAX_VISIT_BYTES))
    except MalformedError:
        refused = VisitRefused(RefusalCause.MALFORMED)
        await connection.send(msgspec.msgpack.encode(refused))
        raise
    return GreetedVisit(connection, exporter, wish)


async def answer_visit(
    greeted: GreetedVisit, keys: RelayKeys, policy: AccessPolicy
) -> Entered | None:
    """Handle a client's request; return its link to a space, mailbox or rendezvous.

    Returns None and closes the socket if the request opens no link.
    """
    entered: Entered | None = None
    try:
        with suppress(OSError, PeerError):
            entered = await _Handshake(greeted, keys, policy).receive()
    finally:
        if entered is None:
            await greeted.connection.aclose()
    return entered


class _Handshake:
    """The relay's handshake with one client."""

    def __init__(
        self, greeted: GreetedVisit, keys: RelayKeys, policy: AccessPolicy
    ) -> None:
        self._connection = greeted.connection
        self._exporter = greeted.exporter
        self._wish = greeted.wish
        self._keys = keys
        self._policy = policy

    async def receive(self) -> Entered | None:
        """Handle the client's request; return the link that it opens, if any."""
        async with asyncio.timeout(GREETING_SECONDS) as limit:
            visit = self._wish
            match visit:
                case EnterSpace():
                    return await self._let_enter(visit)
                case EnterBox():
                    return await self._open_box(visit)
                case EnterAttachments():
                    return await self._open_attachments(visit)
                case MeetDevices() | MeetMembers() | OfferPairing() | SeekPairing():
                    return await self._meet(visit)
                case JoinSpace(space, person, code):
                    consent = await self._policy.join(SpaceId(space), person, code)
                    if isinstance(consent, RefusalCause):
                        await self._answer(VisitRefused(consent))
                    else:
                        await self._answer(RelayConsent(consent))
                case RecoverSpaces():
                    now = asyncio.get_running_loop().time()
                    limit.reschedule(now + RECOVERY_SECONDS)
                    await self._hand_over(visit)
        return None

    async def _let_enter(self, visit: EnterSpace) -> tuple[SpaceId, Link] | None:
        space, device = SpaceId(visit.space), device_id(visit.public_key)
        try:
            verify_exporter(
                visit.public_key, Signer.DEVICE, visit.signature, self._exporter, space
            )
            person = _enrolled_by(visit)
        except ForgedError:
            await self._answer(VisitRefused(RefusalCause.UNKNOWN))
            return None
        refusal = await self._policy.may_enter(space, device, person)
        if isinstance(visit, ReturnToSpace) and refusal in {None, RefusalCause.REMOVED}:
            page = read_answer(await self._connection.receive(MAX_ANSWER_BYTES))
            if isinstance(page, StatementPage):
                await self._policy.keep_outranking(space, page.statements)
            refusal = await self._policy.may_enter(space, device, person)
        if refusal is not None:
            await self._answer(VisitRefused(refusal))
            return None
        allowances = allowances_of(self._keys.signing_seed, space)
        await self._answer(SpaceEntered(allowances))
        return space, open_link(self._connection, device)

    async def _open_box(self, visit: EnterBox) -> BoxVisit | None:
        account = account_of(self._keys.signing_seed, visit.allowance)
        refusal: RefusalCause | None = RefusalCause.UNKNOWN
        if account is not None:
            verify_exporter(visit.box, Signer.BOX, visit.signature, self._exporter)
            place, is_own = BoxPlace(account, visit.box), await self._is_own(visit)
            refusal = await self._policy.open_box(place, is_own=is_own)
        if account is None or refusal is not None:
            await self._answer(VisitRefused(refusal or RefusalCause.UNKNOWN))
            return None
        await self._answer(BoxEntered(is_own))
        link = open_link(self._connection, device_id(visit.box))
        return BoxVisit(place, link, is_own)

    async def _open_attachments(self, visit: EnterAttachments) -> BoxVisit | None:
        space = SpaceId(visit.proof.space)
        account = attachments_account(self._keys.signing_seed, space)
        place = BoxPlace(account, visit.box)
        refusal: RefusalCause | None = RefusalCause.UNKNOWN
        if await self._is_member(visit.proof):
            refusal = await self._policy.open_attachments(place)
        if refusal is not None:
            await self._answer(VisitRefused(refusal))
            return None
        await self._answer(BoxEntered(is_own=True))
        link = open_link(self._connection, device_id(visit.proof.public_key))
        return BoxVisit(place, link, is_own=True, has_attachments=True)

    async def _meet(self, wish: MeetingWish) -> MeetingVisit | None:
        seat = await self._seat(wish)
        answer = RefusalCause.UNKNOWN if seat is None else self._policy.meet(seat)
        if isinstance(answer, RefusalCause):
            await self._answer(VisitRefused(answer))
        elif seat is not None:
            await self._answer(answer)
            return MeetingVisit(seat, open_link(self._connection, seat.device))
        return None

    async def _seat(self, wish: MeetingWish) -> MeetingSeat | None:
        """Return a client's rights at a rendezvous, if any; raises `ForgedError`."""
        if isinstance(wish, SeekPairing):
            guest = DeviceId(self._exporter[:16])
            return MeetingSeat(bytes([wish.nameplate]), guest, is_guest=True)
        proof = wish.proof
        space, device = SpaceId(proof.space), device_id(proof.public_key)
        if isinstance(wish, MeetMembers):
            account = account_of(self._keys.signing_seed, wish.allowance)
            if account is None:
                return None
            verify_exporter(wish.box, Signer.BOX, wish.signature, self._exporter)
            self._check(proof)
            return MeetingSeat(account + wish.box, device, account)
        if not await self._is_member(proof):
            return None
        if isinstance(wish, OfferPairing):
            return MeetingSeat(bytes([wish.nameplate]), INVITER, member=(space, device))
        return MeetingSeat(space, device, space, (space, device))

    async def _is_own(self, visit: EnterBox) -> bool:
        """Whether the allowance was given to the space of the visiting device."""
        proof = visit.proof
        if proof is None or not await self._is_member(proof):
            return False
        given = allowances_of(self._keys.signing_seed, SpaceId(proof.space))
        return visit.allowance in given

    async def _is_member(self, proof: SpaceProof) -> bool:
        """Whether a device belongs to the space; raise `ForgedError` if it lies."""
        self._check(proof)
        device = device_id(proof.public_key)
        return await self._policy.is_member(SpaceId(proof.space), device)

    def _check(self, proof: SpaceProof) -> None:
        key, signature = proof.public_key, proof.signature
        verify_exporter(key, Signer.DEVICE, signature, self._exporter, proof.space)

    async def _hand_over(self, visit: RecoverSpaces) -> None:
        """Send all statements of the person's spaces."""
        person = visit.person_public_key
        verify_exporter(person, Signer.PERSON, visit.signature, self._exporter)
        async for space, statements in self._policy.recover(person):
            for page in pages(statements):
                await self._answer(StatementPage(space, page))
        await self._answer(PagesEnd())

    async def _answer(self, answer: VisitAnswer) -> None:
        await self._connection.send(msgspec.msgpack.encode(answer))


def _enrolled_by(visit: EnterSpace) -> bytes | None:
    """Return the key of the person who has enrolled a visitor, None if nobody has.

    Raises `ForgedError` for an enrolment that is not valid.
    """
    enrolment = visit.enrolment
    if enrolment is None or enrolment.device_public_key != visit.public_key:
        return None
    verify_enrolment(enrolment)
    return enrolment.person_public_key


def pages(statements: Sequence[bytes]) -> list[tuple[bytes, ...]]:
    """Return statements in pages that are small enough for one message."""
    found: list[list[bytes]] = [[]]
    size = 0
    for statement in statements:
        size += len(statement)
        if size > MAX_PAGE_BYTES or len(found[-1]) == MAX_PAGE_STATEMENTS:
            found.append([])
            size = len(statement)
        found[-1].append(statement)
    return [tuple(page) for page in found]
