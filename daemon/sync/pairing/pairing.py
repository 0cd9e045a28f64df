"""The inviting side of a pairing: opens an invitation and answers joining devices.

Rules of this file:

1. A daemon has one invitation at a time; opening another ends the one before.
2. Messages are answered one after the other. So an admission is durable before its
   answer, and a repeated message waits for the answer to the first one.
3. While no invitation is open, a stranger's message costs at most its decoding.
"""

import asyncio
import logging
import secrets
from collections.abc import Callable, Sequence
from contextlib import AbstractContextManager, ExitStack
from functools import partial
from typing import Final, Protocol, cast

import msgspec

from crdt.confidential import Confidential
from crdt.errors import ConflictError, FractalityError, PeerError, RefusedError
from crdt.ids import format_id
from crdt.keys.crypto import device_id
from crdt.roster.roster import Role
from daemon.sync.pairing.afar import WaitingAtRelays
from daemon.sync.pairing.invitation_topics import InvitationTopics
from fractality_client.messages import Message
from transport.containment import places
from transport.dialing.endpoint import network_of
from transport.pairing.causes import describe_invitation
from transport.pairing.invitation_text import INVITATION_SECRET_BYTES
from transport.pairing.inviter import (
    FINISH_MS,
    LIFETIME_MS,
    Admit,
    DeviceInvitation,
    InvitationState,
    InviterAction,
    RemoveNewcomer,
    Reply,
)
from transport.pairing.messages import (
    DeviceProvisioning,
    Newcomer,
    OfferedRole,
    PairingFault,
    Proposal,
)
from transport.pairing.pairing_code import (
    CODE_RANDOMNESS_BYTES,
    PairingCode,
    PairingLink,
    format_link,
    new_code,
)
from transport.pairing.password_agreement import load_spake2
from transport.waiting import wait_at_most

logger = logging.getLogger(__name__)

_NAMEPLATE_TRIES: Final = 5
"""Attempts to find a pairing code number that no other inviter uses at a relay."""
type Offering = Callable[[int], AbstractContextManager[None]]
"""Announces a pairing code's number on the local network during the context."""


class DeviceAdmission(Protocol):
    """Adds and removes devices in the roster."""

    async def proposal(self) -> Proposal:
        """Return the space and the person that a device would join."""

    async def admit(self, newcomer: Newcomer) -> DeviceProvisioning:
        """Add a device durably, and return the keys and statements for it.

        Raises `RefusedError` if it cannot be added.
        """

    async def dismiss(self, newcomer: Newcomer) -> None:
        """Remove a device that was added but did not keep its keys."""


class MemberOffer(msgspec.Struct, frozen=True):
    """The member whom an invitation to a shared space is for."""

    member: str
    role: Role


class PairingPort:
    """Routes pairing messages, which name no space, to the space that invited last."""

    def __init__(self) -> None:
        self.inviting: Pairing | None = None

    async def answer(self, message: bytes, address: str) -> bytes | None:
        """Pass a joiner's message to the inviting space; return its answer, if any."""
        return await self.inviting.answer(message, address) if self.inviting else None


class OpenInvitation(Confidential, frozen=True):
    """The code and addresses of a new invitation, to show to the person."""

    code: str
    link: str
    """The content of the QR code."""
    endpoint: str | None
    """The address to type if the new device does not find this one by itself."""
    lifetime_ms: int
    relay: str | None = None
    """The address to type in another network."""
    secret: bytes = b""
    """Gives the ntfy topic at which this device also answers."""


class InvitationStatus(msgspec.Struct, frozen=True):
    """The state of the last invitation."""

    state: str
    """`none`, `open`, `joining`, `joined` or `ended`."""
    cause: str | None
    told: str
    """State and cause in a sentence."""
    tries_left: int
    device: tuple[str, str] | None
    """Id and name of the device that joined or is joining."""
    revision: int
    """Grows with every change."""


_STATES: Final = {
    InvitationState.OPEN: "open",
    InvitationState.ADDED: "joining",
    InvitationState.JOINED: "joined",
    InvitationState.ENDED: "ended",
}


class Pairing:
    """Holds the present invitation, and admits devices."""

    def __init__(
        self,
        admission: DeviceAdmission,
        *,
        addresses: Callable[[], Sequence[str]],
        monotonic_ms: Callable[[], int],
        randomness: Callable[[int], bytes],
        offering: Offering | None = None,
        at_relays: WaitingAtRelays | None = None,
        port: PairingPort | None = None,
        topics: InvitationTopics | None = None,
    ) -> None:
        """`addresses` returns the addresses of this device."""
        self._admission = admission
        self._addresses = addresses
        self.offering = offering
        """None if this device cannot be discovered on the local network."""
        self._offered = ExitStack()
        self._at_relays = at_relays
        self._topics = topics
        self._port = port or PairingPort()
        self._monotonic_ms = monotonic_ms
        self._randomness = randomness
        self._invitation: DeviceInvitation | None = None
        self._lock = asyncio.Lock()
        self._revision = 0
        self._changed = asyncio.Event()

    def another(self) -> Pairing:
        """Return a pairing for the same space that only its caller passes messages."""
        return Pairing(
            self._admission,
            addresses=self._addresses,
            monotonic_ms=self._monotonic_ms,
            randomness=self._randomness,
        )

    async def open(
        self, offer: MemberOffer | None = None, code: PairingCode | None = None
    ) -> OpenInvitation:
        """Open an invitation, in place of one that is open; by default with a new code.

        Raises `ConflictError` while a device is just taking its keys.
        """
        while (other := self._port.inviting) and other is not self:
            await other.give_way()
        self._port.inviting = self
        async with self._lock:
            self._check_nobody_joins()
            await asyncio.to_thread(load_spake2)
            proposal = await self._admission.proposal()
            if offer is not None:
                role = cast("OfferedRole", offer.role.value)
                proposal = msgspec.structs.replace(
                    proposal, role=role, member=offer.member
                )
            code, relays = await self._new_code() if code is None else (code, ())
            self._invitation = DeviceInvitation(
                code, proposal, self._randomness, self._monotonic_ms()
            )
            self._offered.close()
            if self.offering is not None:
                self._offered.enter_context(self.offering(code.nameplate))
            secret = secrets.token_bytes(INVITATION_SECRET_BYTES)
            if self._topics is not None:
                self._topics.attend({secret: partial(self._answer_at_topic, code)})
            self._changed_state()
        addresses = self._addresses()
        return OpenInvitation(
            code=str(code),
            link=format_link(PairingLink(code, addresses, relays)),
            endpoint=next(iter(addresses), None),
            lifetime_ms=LIFETIME_MS,
            relay=next(iter(relays), None),
            secret=secret,
        )

    async def give_way(self) -> None:
        """End this invitation for another space's, or raise `ConflictError`."""
        await self.cancel()
        self._check_nobody_joins()
        self.leave_port()

    def leave_port(self) -> None:
        """Stop receiving pairing messages from the peer port that all spaces share."""
        if self._port.inviting is self:
            self._port.inviting = None

    def _check_nobody_joins(self) -> None:
        if self._state() is InvitationState.ADDED:
            message = Message(
                "pairing.device_joining",
                "A device is joining now. Wait until it has finished, at most"
                " {minutes} minutes; then invite again.",
                minutes=FINISH_MS // 60000,
            )
            raise ConflictError(message)

    async def _new_code(self) -> tuple[PairingCode, Sequence[str]]:
        """Generate a pairing code; return it and the relays where it is registered."""
        for _ in range(_NAMEPLATE_TRIES):
            code = new_code(self._randomness(CODE_RANDOMNESS_BYTES))
            if self._at_relays is None:
                break
            relays = await self._at_relays.offer(code.nameplate, self.answer)
            if relays is not None:
                return code, [str(each) for each in relays]
        return code, ()

    async def cancel(self, member: str | None = None) -> None:
        """End the open invitation, if there is one; with `member`, only theirs."""
        async with self._lock:
            invitation = self._invitation
            if invitation is not None and member in (None, invitation.proposal.member):
                invitation.cancel()
                self._changed_state()

    async def answer(self, message: bytes, address: str) -> bytes | None:
        """Return the answer to a message of a joiner; None if it gets none."""
        invitation = self._invitation
        if invitation is None:
            return None
        async with self._lock:
            try:
                action = invitation.receive(
                    message, network_of(address), self._monotonic_ms()
                )
                return await self._perform(invitation, action)
            except PeerError:
                return None
            finally:
                self._changed_state()

    async def _answer_at_topic(self, code: PairingCode, message: bytes) -> bytes | None:
        """Answer a joiner at an ntfy server; an earlier topic has no tries at a later
        code.
        """
        is_present = self._invitation is not None and self._invitation.code is code
        return await self.answer(message, "") if is_present else None

    async def keep_time(self) -> None:
        """End invitations when their time is over, until this is cancelled."""
        while True:
            await self._wait(self._due_seconds())
            await self.check_time()

    async def check_time(self) -> None:
        """End an expired invitation, or remove a device that confirms too late."""
        async with self._lock:
            if self._invitation is not None:
                late = self._invitation.expire(self._monotonic_ms())
                if late is not None:
                    await self._perform(self._invitation, late)
                self._changed_state()

    async def wait_changed(self, revision: int, seconds: float) -> InvitationStatus:
        """Return the status once it is newer than `revision`, or after `seconds`."""
        if self._revision == revision:
            await self._wait(seconds)
        return self.status()

    def status(self) -> InvitationStatus:
        """Return the status of the last invitation."""
        invitation = self._invitation
        if invitation is None:
            told = Message(
                "pairing.no_invitation",
                "No invitation was opened since Fractality started.",
            )
            return InvitationStatus("none", None, told, 0, None, self._revision)
        newcomer = invitation.newcomer
        return InvitationStatus(
            _STATES[invitation.state],
            invitation.cause,
            describe_invitation(invitation),
            invitation.tries_left,
            None
            if newcomer is None
            else (format_id(device_id(newcomer.public_key)), newcomer.name),
            self._revision,
        )

    async def _perform(
        self, invitation: DeviceInvitation, action: InviterAction
    ) -> bytes | None:
        match action:
            case Reply(message):
                return message
            case Admit(newcomer):
                return await self._admitted(invitation, newcomer)
            case RemoveNewcomer(newcomer, reply):
                await self._admission.dismiss(newcomer)
                return reply

    async def _admitted(
        self, invitation: DeviceInvitation, newcomer: Newcomer
    ) -> bytes:
        try:
            provisioning = await self._admission.admit(newcomer)
        except RefusedError:
            return invitation.rejected(PairingFault.CLASH)
        except FractalityError as error:
            logger.warning("could not add a device: %s", type(error).__name__)
            return invitation.rejected(PairingFault.FAILED)
        except Exception as error:  # noqa: BLE001  # the joiner must be told either way
            logger.error("could not add a device: %s", places(error))  # noqa: TRY400  # no content
            return invitation.rejected(PairingFault.FAILED)
        return invitation.admitted(provisioning, self._monotonic_ms())

    def _changed_state(self) -> None:
        """Wake watchers, and stop announcing an invitation that has ended."""
        self._revision += 1
        self._changed.set()
        self._changed = asyncio.Event()
        if self._state() is not InvitationState.OPEN:
            self._offered.close()
        is_over = self._state() in {InvitationState.JOINED, InvitationState.ENDED}
        if is_over and self._at_relays is not None:
            self._at_relays.withdraw()
        if is_over and self._topics is not None:
            self._topics.attend({})

    def _state(self) -> InvitationState | None:
        return None if self._invitation is None else self._invitation.state

    def _due_seconds(self) -> float | None:
        invitation = self._invitation
        due_ms = None if invitation is None else invitation.due_ms
        if due_ms is None:
            return None
        return max(0, due_ms - self._monotonic_ms()) / 1000

    async def _wait(self, seconds: float | None) -> None:
        await wait_at_most(self._changed, seconds)
