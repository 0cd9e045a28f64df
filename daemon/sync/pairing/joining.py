"""The joining side of a pairing: finds the inviter and carries the protocol out.

Rules of this file:

1. If anything fails, nothing of the attempt is kept, and the inviter is told.
2. A message whose answer was lost is sent again, byte for byte.
"""

import asyncio
from collections.abc import AsyncGenerator, Awaitable, Callable
from contextlib import aclosing, suppress
from typing import Final, Protocol

import msgspec

from crdt.errors import (
    ConflictError,
    FractalityError,
    InvalidError,
    NotFoundError,
    PeerError,
)
from crdt.keys.identity import DEVICE_RANDOMNESS_BYTES
from daemon.sync.connections.internet import Internet
from daemon.sync.pairing.afar import (
    HANDLER_NAME,
    INVITED,
    InviterAtRelay,
    InviterPlace,
    TypedPlace,
    post_to_inviter,
    seal_request,
)
from daemon.sync.pairing.invitation_topics import InviterRoutes, why_unanswered
from fractality_client.messages import Message, join_messages, message_of
from transport.addresses import Address, parse_address
from transport.dialing.endpoint import PostError, PostFailure, post
from transport.dialing.reasons import FIXES, RelayFailure
from transport.pairing.causes import PairingError
from transport.pairing.joiner import (
    AskInviter,
    CheckProvisioning,
    Consent,
    Joiner,
    JoinerAction,
    JoinFailed,
)
from transport.pairing.joiner import JoinedSpace as Finished
from transport.pairing.messages import ATTEMPT_BYTES, PairingFault, Proposal
from transport.pairing.pairing_code import PairingLink
from transport.pairing.password_agreement import load_spake2
from transport.pairing.provisioning import (
    CheckedProvisioning,
    check_provisioning,
    new_device_identity,
    newcomer,
)
from transport.relay.failures import RelayError
from transport.relay.relay_address import RelayAddress, parse_relay_address

MAX_REPEATS: Final = 5
FIND_SECONDS: Final = 20.0
_HELLO_REPEATS: Final = 2

type PostToInviter = Callable[[InviterPlace, str, bytes], Awaitable[bytes]]
"""Sends a message to an inviter's named handler, and returns the reply."""


class Finder(Protocol):
    """Finds inviters on the local network."""

    def find_inviters(self, nameplate: int) -> AsyncGenerator[Address]:
        """Yield addresses of inviters whose code has this number, as they appear."""


class NoInviterError(NotFoundError):
    """No device that invites could be reached."""


class PairingLostError(FractalityError):
    """The inviter did not answer any more, or not according to the protocol."""


class JoinDeps(msgspec.Struct, frozen=True):
    """The means to find and reach inviters."""

    post: PostToInviter = post_to_inviter
    finder: Finder | None = None
    repeat_seconds: float = 1.0
    """How long to wait before a message is sent again."""
    internet: Internet = msgspec.field(default_factory=Internet)
    waits: bool = False
    """Whether to wait, without a time limit, for a pasted invitation's inviter."""


class JoiningDevice(msgspec.Struct, frozen=True):
    """A new device that wants to join, and the means to store it."""

    agree: Callable[[Proposal], Awaitable[str]]
    """Returns the name of the new device, or raises to decline."""
    randomness: Callable[[int], bytes]
    keep: Callable[[CheckedProvisioning], Awaitable[None]]
    """Stores the device durably, but does not make it this home's device yet."""
    deps: JoinDeps


def as_own_device(name: str) -> Callable[[Proposal], Awaitable[str]]:
    """Return a `JoiningDevice.agree` callback that declines shared spaces."""

    async def agree(proposal: Proposal) -> str:
        if proposal.role:
            message = Message(
                "pairing.shared_code",
                "That code is for the shared space {name}, not for your own devices."
                " Nothing was changed. Use: fractality space join CODE",
                name=proposal.person_name,
            )
            raise ConflictError(message)
        return name

    return agree


async def join(
    applicant: JoiningDevice, link: PairingLink, address: TypedPlace | None
) -> CheckedProvisioning:
    """Join at the first address where an inviter answers.

    Raises `PairingError`, `NoInviterError` or `PairingLostError`, each with a text for
    the person, or what `keep` raises.
    """
    await asyncio.to_thread(load_spake2)
    deps, failure, silent = applicant.deps, None, list[InviterPlace]()
    places = _inviter_addresses(deps, link, address)
    try:
        async with (
            aclosing(_with_repeats(places, silent, deps.repeat_seconds)) as inviters,
            asyncio.timeout(None if deps.waits else FIND_SECONDS) as search_timeout,
        ):
            async for inviter in inviters:
                joining = Joiner(
                    link.code, applicant.randomness(ATTEMPT_BYTES), applicant.randomness
                )
                hello = joining.start().message
                try:
                    welcome = await applicant.deps.post(inviter, HANDLER_NAME, hello)
                except PostError as error:
                    is_address = isinstance(inviter, Address)
                    if is_address and error.failure is PostFailure.SILENT:
                        silent.append(inviter)
                    continue
                except RelayError as error:
                    failure = error.failure
                    continue
                search_timeout.reschedule(None)
                return await _Attempt(applicant, inviter, joining).finish(welcome)
    except TimeoutError:
        pass
    if isinstance(address, Address) and failure in _NO_RELAY:
        failure = None
    if address is not None and failure is not None:
        raise NoInviterError(_not_by_relay(link, address, failure))
    if link.secret:
        raise NoInviterError(why_unanswered(deps.internet, link.addresses))
    raise NoInviterError(_nobody(link, address, is_seeking=deps.finder is not None))


async def _with_repeats(
    places: AsyncGenerator[InviterPlace],
    silent: list[InviterPlace],
    seconds: float,
) -> AsyncGenerator[InviterPlace]:
    """Yield an inviter's addresses, and after a pause again those that gave no answer.

    The caller adds these to `silent`. An endpoint over its rate limit answers like one
    that has no invitation.
    """
    async with aclosing(places):
        async for each in places:
            yield each
    for _ in range(_HELLO_REPEATS):
        again, silent[:] = [*silent], []
        if again:
            await asyncio.sleep(seconds)
        for each in again:
            yield each


async def _inviter_addresses(
    deps: JoinDeps, link: PairingLink, address: TypedPlace | None
) -> AsyncGenerator[InviterPlace]:
    """Yield the address that the person gave, else all known and discovered ones."""
    nameplate, finder = link.code.nameplate, deps.finder
    if link.secret and not (nameplate and address):
        async with _routes(deps, link, address) as routes:
            yield routes
        link = msgspec.structs.replace(link, addresses=())
    if not nameplate:
        return
    if isinstance(address, Address):  # a relay's address looks the same
        yield address
        address = RelayAddress(address, "", is_https=False)
    if address is not None:
        yield InviterAtRelay(address, nameplate)
        return
    known: list[InviterPlace] = []
    for text in link.addresses:
        with suppress(InvalidError):
            known.append(parse_address(text))
    for text in link.relays:
        with suppress(InvalidError):  # from afar, each address takes seconds to fail
            known.insert(2, InviterAtRelay(parse_relay_address(text), nameplate))
    for place in known:
        yield place
    if finder is not None:
        async with aclosing(finder.find_inviters(nameplate)) as nearby:
            async for each in nearby:
                yield each


def _routes(
    deps: JoinDeps, link: PairingLink, address: TypedPlace | None
) -> InviterRoutes:
    async def ask_at(place: Address, message: bytes) -> bytes:
        if link.code.nameplate:
            return await post(place, HANDLER_NAME, message)
        return await post(place, INVITED, seal_request(link.secret, message))

    addresses = [*link.addresses, *([str(address)] if address else [])]
    return InviterRoutes(
        deps.internet, link.secret, addresses, ask_at, waits=deps.waits
    )


class _Attempt(msgspec.Struct, frozen=True):
    """One attempt to join, with an inviter that answers."""

    applicant: JoiningDevice
    inviter: InviterPlace
    joining: Joiner

    async def finish(self, welcome: bytes) -> CheckedProvisioning:
        """Run the protocol; return the data once the inviter has confirmed."""
        try:
            consent = await self._until(self.joining.receive(welcome), Consent)
            proposal = consent.proposal
            identity = new_device_identity(
                proposal,
                self.applicant.randomness(DEVICE_RANDOMNESS_BYTES),
                await self._agreed_name(proposal),
            )
            introduction = self.joining.introduce(newcomer(proposal, identity))
            given = await self._until(introduction, CheckProvisioning)
            try:
                joined = check_provisioning(given.provisioning, proposal, identity)
                if isinstance(self.inviter, Address) and self.inviter.is_outer:
                    # The inviter need not know that its port is forwarded.
                    known = dict.fromkeys((*joined.addresses, str(self.inviter)))
                    joined = msgspec.structs.replace(joined, addresses=tuple(known))
                await self.applicant.keep(joined)
            except BaseException:
                # The inviter then removes the device at once, rather than after a
                # timeout.
                await self._tell(self.joining.finish(is_kept=False).message)
                raise
            await self._until(self.joining.finish(is_kept=True), Finished)
        except PeerError as error:
            raise PairingLostError(join_messages((message_of(error), _AGAIN))) from None
        return joined

    async def _agreed_name(self, proposal: Proposal) -> str:
        try:
            return await self.applicant.agree(proposal)
        except BaseException:
            await self._tell(self.joining.refuse(PairingFault.CANCELLED))
            raise

    async def _until[Expected: (Consent, CheckProvisioning, Finished)](
        self, action: JoinerAction, kind: type[Expected]
    ) -> Expected:
        """Exchange messages until the joiner returns `kind`; raise if it fails."""
        while isinstance(action, AskInviter):
            action = self.joining.receive(await self._answer(action.message))
        if isinstance(action, JoinFailed):
            if action.message is not None:
                await self._tell(action.message)
            raise PairingError(action.cause)
        if not isinstance(action, kind):
            raise PairingLostError(join_messages((_OUT_OF_TURN, _AGAIN)))
        return action

    async def _answer(self, message: bytes) -> bytes:
        """Return the answer to a message, sent again up to `MAX_REPEATS` times."""
        for _ in range(MAX_REPEATS):
            try:
                return await self.applicant.deps.post(
                    self.inviter, HANDLER_NAME, message
                )
            except PostError, RelayError:
                await asyncio.sleep(self.applicant.deps.repeat_seconds)
        raise PairingLostError(join_messages((_SILENT, _AGAIN)))

    async def _tell(self, message: bytes) -> None:
        """Send a last message. If it is lost, a timeout has the same effect."""
        with suppress(PostError, RelayError):
            await self.applicant.deps.post(self.inviter, HANDLER_NAME, message)


def _not_by_relay(link: PairingLink, relay: TypedPlace, failure: RelayFailure) -> str:
    fix: str
    if failure is RelayFailure.UNKNOWN_HERE:
        cause = Message(
            "pairing.number_unknown_at_relay",
            "No device is waiting to pair with the number {number} at {relay}.",
            number=link.code.nameplate,
            relay=relay,
        )
        fix = Message(
            "pairing.number_unknown_at_relay.fix",
            "Check the code. Is 'fractality pair' still waiting there?",
        )
    else:
        cause, fix = (
            Message(
                "pairing.relay_failed",
                "Nobody was found at {relay}: {reason}.",
                relay=relay,
                reason=failure,
            ),
            FIXES[failure],
        )
    return Message(
        "pairing.failed_at_relay",
        "{reason} Nothing was kept on this device. {advice}",
        reason=cause,
        advice=fix,
    )


def _nobody(link: PairingLink, address: TypedPlace | None, *, is_seeking: bool) -> str:
    number = link.code.nameplate
    if address is not None:
        where = Message(
            "pairing.no_answer_at_address",
            "No device is waiting to pair at {address}.",
            address=address,
        )
    elif is_seeking:
        where = Message(
            "pairing.number_unknown",
            "No device on this network is waiting to pair with the number {number}.",
            number=number,
        )
    else:
        where = Message(
            "pairing.address_unknown", "It is not known where the other device is."
        )
    return Message(
        "pairing.inviter_not_found",
        "{reason} Nothing was kept on this device. Is 'fractality pair' still waiting"
        " there? It shows an address: fractality join CODE --at HOST:PORT. From"
        " another network, paste its whole invitation instead of the code. The firewall"
        " of the other computer may block Fractality: on Windows, set its network to"
        " Private.",
        reason=where,
    )


_NO_RELAY: Final = {RelayFailure.UNREACHABLE, RelayFailure.NO_RELAY}
_SILENT: Final = Message(
    "pairing.inviter_silent", "The other device stopped answering."
)
_OUT_OF_TURN: Final = Message(
    "pairing.unexpected_answer", "The other device sent an unexpected message."
)
_AGAIN: Final = Message(
    "pairing.interrupted.fix",
    "Nothing was kept on this device; run 'fractality pair' there again. Should this"
    " device be listed there all the same, revoke it: nobody holds its keys.",
)
