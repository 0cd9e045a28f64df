"""A device's side of the relay handshake: to sync, register or recover a space.

Specification: docs/protocol/relay-link.md. Import this only when a relay is needed: it
loads OpenSSL. Each function closes everything if it fails or is cancelled.
"""

import asyncio
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager
from typing import Final

import msgspec

from crdt.errors import ForgedError, PeerError
from crdt.ids import SpaceId
from crdt.keys.crypto import Domain, SigningKey, device_id, verify_signature
from crdt.keys.identity import Identity
from crdt.roster.statement import consent_message
from transport.dialing.reasons import RelayFailure
from transport.link import Link
from transport.protocol import OtherProtocolError
from transport.relay.allowances import EnteredBox, SpaceDevice
from transport.relay.failures import REFUSALS, RelayError
from transport.relay.greeting import (
    MAX_ANSWER_BYTES,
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
    read_welcome,
    sign_exporter,
    verify_exporter,
)
from transport.relay.meeting import EnteredMeeting
from transport.relay.relay_address import RelayAddress, RelayInvitation
from transport.relay.websocket import WebSocket
from transport.streams.connection import MessageSocket, SecureConnection
from transport.streams.wire import open_link

ANSWER_SECONDS: Final = 15
"""The relay has this time for the handshake and its answer, or for each page."""
MAX_RECOVERED_BYTES: Final = 64 * 1024 * 1024
"""The limit on the total size of the statements received during recovery."""
type NoteAllowances = Callable[[tuple[bytes, ...]], None]
"""A callback for the allowances that a relay grants."""


class JoinedRelay(msgspec.Struct, frozen=True):
    """A relay that agrees to be added to a space."""

    public_key: bytes
    hpke_key: bytes
    consent: bytes
    """Its signature of `consent_message`."""


async def enter(
    address: RelayAddress,
    relay_public_key: bytes | None,
    space: SpaceId,
    identity: Identity,
    note_allowances: NoteAllowances = lambda _: None,
    *,
    outranking: tuple[bytes, ...] = (),
) -> Link:
    """Return a link to a relay of the space, or raise `RelayError`.

    `note_allowances` is told what the relay lets the person's circles use. Without
    a key, any relay at the address will do; `link.peer` says which one it is.
    `outranking` are statements that make this device's removal void.
    """
    socket = await WebSocket.connect(address.url)
    return await enter_over(
        socket,
        relay_public_key,
        space,
        identity,
        note_allowances,
        outranking=outranking,
    )


async def enter_box(
    address: RelayAddress,
    allowance: bytes,
    key: SigningKey,
    own: SpaceDevice | None = None,
) -> EnteredBox:
    """Connect to the mailbox with this key, or raise `RelayError`.

    `allowance` is of a person whom the relay at `address` serves; `own` is this device,
    if it belongs to that person.
    """
    socket = await WebSocket.connect(address.url)
    return await enter_box_over(socket, allowance, key, own)


async def enter_attachments(
    address: RelayAddress, relay_public_key: bytes, box: bytes, own: SpaceDevice
) -> EnteredBox:
    """Connect to the attachment mailbox with the id `box`, or raise `RelayError`."""
    socket = await WebSocket.connect(address.url)
    return await enter_attachments_over(socket, relay_public_key, box, own)


async def meet_devices(
    address: RelayAddress, relay_public_key: bytes, own: SpaceDevice, nameplate: int = 0
) -> EnteredMeeting:
    """Join the rendezvous of a space, or raise `RelayError`.

    With a `nameplate`, wait for a device that wants to be paired instead.
    """

    def wish(visit: _Visit) -> MeetingWish:
        if visit.relay.public_key != relay_public_key:
            raise RelayError(RelayFailure.NOT_PROVED)
        proof = visit.proof(own.space, own.identity)
        return OfferPairing(proof, nameplate) if nameplate else MeetDevices(proof)

    return await _meet(address, wish)


async def meet_members(
    address: RelayAddress, allowance: bytes, key: SigningKey, device: Identity
) -> EnteredMeeting:
    """Join the rendezvous for holders of a mailbox key, or raise `RelayError`."""

    def wish(visit: _Visit) -> MeetingWish:
        signature = sign_exporter(key, Signer.BOX, visit.exporter)
        proof = visit.proof(SpaceId(key.public_key[:16]), device)
        return MeetMembers(key.public_key, signature, allowance, proof)

    return await _meet(address, wish)


async def meet_inviter(address: RelayAddress, nameplate: int) -> EnteredMeeting:
    """Join an inviter's rendezvous by its code number, or raise `RelayError`."""
    return await _meet(address, lambda _: SeekPairing(nameplate))


async def _meet(
    address: RelayAddress, wish: Callable[[_Visit], MeetingWish]
) -> EnteredMeeting:
    async with _visit(await WebSocket.connect(address.url)) as visit:
        await visit.send(wish(visit))
        match await visit.answer():
            case MeetingEntered(stun_port, passes_links):
                link = open_link(visit.connection, device_id(visit.relay.public_key))
                return EnteredMeeting(link, address, stun_port, passes_links)
            case _:
                raise RelayError(RelayFailure.MALFORMED)


async def join(
    invitation: RelayInvitation, space: SpaceId, person_public_key: bytes
) -> JoinedRelay:
    """Ask a relay to keep a space; return its consent, or raise `RelayError`."""
    socket = await WebSocket.connect(invitation.address.url)
    return await join_over(socket, invitation.code, space, person_public_key)


async def recover(
    address: RelayAddress, person: SigningKey
) -> dict[SpaceId, tuple[bytes, ...]]:
    """Return the statements of all spaces that a relay keeps for a person.

    Raises `RelayError`.
    """
    socket = await WebSocket.connect(address.url)
    return await recover_over(socket, person)


async def enter_over(
    socket: MessageSocket,
    relay_public_key: bytes | None,
    space: SpaceId,
    identity: Identity,
    note_allowances: NoteAllowances = lambda _: None,
    *,
    outranking: tuple[bytes, ...] = (),
) -> Link:
    """Return a sync link to a relay over an open socket; see `enter`."""
    async with _visit(socket) as visit:
        if relay_public_key not in (None, visit.relay.public_key):
            raise RelayError(RelayFailure.NOT_PROVED)
        key = identity.signing_key()
        signature = sign_exporter(key, Signer.DEVICE, visit.exporter, space)
        kind = ReturnToSpace if outranking else EnterSpace
        await visit.send(
            kind(space, identity.public_key, signature, identity.enrolment)
        )
        if outranking:
            await visit.send(StatementPage(space, outranking))
        match await visit.answer():
            case SpaceEntered(allowances):
                note_allowances(allowances)
                return open_link(visit.connection, device_id(visit.relay.public_key))
            case _:
                raise RelayError(RelayFailure.MALFORMED)


async def enter_box_over(
    socket: MessageSocket,
    allowance: bytes,
    key: SigningKey,
    own: SpaceDevice | None = None,
) -> EnteredBox:
    """Connect to a mailbox over an open socket; see `enter_box`."""
    async with _visit(socket) as visit:
        signature = sign_exporter(key, Signer.BOX, visit.exporter)
        proof = None if own is None else visit.proof(own.space, own.identity)
        await visit.send(EnterBox(key.public_key, signature, allowance, proof))
        match await visit.answer():
            case BoxEntered(is_own):
                relay = device_id(visit.relay.public_key)
                return EnteredBox(open_link(visit.connection, relay), is_own)
            case _:
                raise RelayError(RelayFailure.MALFORMED)


async def enter_attachments_over(
    socket: MessageSocket, relay_public_key: bytes, box: bytes, own: SpaceDevice
) -> EnteredBox:
    """Connect to an attachment mailbox over an open socket; see `enter_attachments`."""
    async with _visit(socket) as visit:
        if visit.relay.public_key != relay_public_key:
            raise RelayError(RelayFailure.NOT_PROVED)
        proof = visit.proof(own.space, own.identity)
        await visit.send(EnterAttachments(box, proof))
        match await visit.answer():
            case BoxEntered(is_own):
                relay = device_id(relay_public_key)
                return EnteredBox(open_link(visit.connection, relay), is_own)
            case _:
                raise RelayError(RelayFailure.MALFORMED)


async def join_over(
    socket: MessageSocket, code: str, space: SpaceId, person_public_key: bytes
) -> JoinedRelay:
    """Register a space at a relay over an open socket; see `join`."""
    async with _visit(socket) as visit:
        await visit.send(JoinSpace(space, person_public_key, code))
        match await visit.answer():
            case RelayConsent(consent):
                keys = visit.relay.public_key, visit.relay.hpke_key
                message = consent_message(space, *keys)
                verify_signature(Domain.CONSENT, keys[0], consent, message)
            case _:
                raise RelayError(RelayFailure.MALFORMED)
    await visit.connection.aclose()
    return JoinedRelay(*keys, consent)


async def recover_over(
    socket: MessageSocket, person: SigningKey
) -> dict[SpaceId, tuple[bytes, ...]]:
    """Fetch the statements of a person's spaces over an open socket; see `recover`."""
    found: dict[SpaceId, tuple[bytes, ...]] = {}
    room = MAX_RECOVERED_BYTES
    async with _visit(socket) as visit:
        signature = sign_exporter(person, Signer.PERSON, visit.exporter)
        await visit.send(RecoverSpaces(person.public_key, signature))
        while not isinstance(page := await visit.answer(), PagesEnd):
            if not isinstance(page, StatementPage):
                raise RelayError(RelayFailure.MALFORMED)
            room -= len(page.space) + sum(map(len, page.statements))
            if room < 0:
                raise RelayError(RelayFailure.MALFORMED)
            space = SpaceId(page.space)
            found[space] = found.get(space, ()) + page.statements
    await visit.connection.aclose()
    return found


class _Visit(msgspec.Struct, frozen=True):
    """A connection on which the relay has proved who it is."""

    connection: SecureConnection
    relay: RelayWelcome
    exporter: bytes
    limit: asyncio.Timeout

    def proof(self, space: SpaceId, identity: Identity) -> SpaceProof:
        """Return the proof that this connection belongs to a device of `space`."""
        key = identity.signing_key()
        signature = sign_exporter(key, Signer.DEVICE, self.exporter, space)
        return SpaceProof(space, identity.public_key, signature)

    async def send(self, visit: Visit | StatementPage) -> None:
        await self.connection.send(msgspec.msgpack.encode(visit))

    async def answer(self) -> VisitAnswer:
        """Return the next answer; raises `RelayError` if it is a refusal."""
        answer = read_answer(await self.connection.receive(MAX_ANSWER_BYTES))
        if isinstance(answer, VisitRefused):
            raise RelayError(REFUSALS[answer.cause])
        self.limit.reschedule(asyncio.get_running_loop().time() + ANSWER_SECONDS)
        return answer


@asynccontextmanager
async def _visit(socket: MessageSocket) -> AsyncIterator[_Visit]:
    """Greet a relay; close the connection if anything fails until the block ends."""
    connection = SecureConnection(socket, is_server=False)
    try:
        async with asyncio.timeout(ANSWER_SECONDS) as limit:
            exporter = await connection.open()
            relay = read_welcome(await connection.receive(MAX_VISIT_BYTES))
            verify_exporter(relay.public_key, Signer.RELAY, relay.signature, exporter)
            yield _Visit(connection, relay, exporter, limit)
    except BaseException as error:
        await connection.aclose()
        if (failure := _failure(error)) is not None:
            raise RelayError(failure) from None
        raise


def _failure(error: BaseException) -> RelayFailure | None:
    """Map an exception to a `RelayFailure`; None if it is not about the relay."""
    match error:
        case OSError():  # a TimeoutError and a ConnectionError, too
            return RelayFailure.BROKE_OFF
        case OtherProtocolError():
            return RelayFailure.OLDER if error.is_older else RelayFailure.NEWER
        case ForgedError():
            return RelayFailure.NOT_PROVED
        case PeerError():
            return RelayFailure.MALFORMED
        case _:
            return None
