"""Joins a shared space in two steps, so that the person sees what they agree to.

Rule: invitations to a personal space are refused. A local copy whose device was
removed, or that has joined automatically meanwhile, continues with the new key.
"""

import asyncio
import secrets
from collections.abc import Callable
from contextlib import suppress
from typing import Final

from msgspec.structs import replace

from crdt.errors import ConflictError, FractalityError
from crdt.ids import format_id
from crdt.roster.member_names import name_of_device
from crdt.roster.statement_kinds import Role
from daemon.core.home.home_exchange import write_device
from daemon.spaces.coordinator import SpaceCoordinator
from daemon.spaces.installing import check_role_fits, install_device
from daemon.spaces.open_space import is_admitted
from daemon.spaces.recovering import refusing_relays
from daemon.spaces.spaces import SharedSpace, SharedSpaces
from daemon.sync.pairing.afar import TypedPlace
from daemon.sync.pairing.joining import (
    JoinDeps,
    JoiningDevice,
    NoInviterError,
    PairingLostError,
    join,
)
from daemon.sync.pairing.joining_home import new_device_of
from fractality_client.messages import Message
from transport.pairing.causes import PairingError
from transport.pairing.invitation_text import PastedInvitation
from transport.pairing.inviter import LIFETIME_MS
from transport.pairing.messages import PairingFault, Proposal
from transport.pairing.pairing_code import PairingLink
from transport.pairing.provisioning import CheckedProvisioning

_NOT_SHARED: Final = Message(
    "space.personal_code",
    "That code is for adding a device to somebody's personal space, not for a shared"
    " space. Nothing was joined. Ask for a code from 'fractality space invite'.",
)
_NO_OFFER: Final = Message(
    "space.no_offer", "No invitation is waiting for your answer. Enter its code again."
)
CODE_OVER: Final = Message(
    "space.code_over",
    "The code is no longer valid. Nothing was joined. Ask for a new invitation.",
)
_NOBODY: Final = Message(
    "space.inviter_not_found",
    "No device with this code was found. Is the invitation still open?"
    " Give the address that it shows, too. From another network, paste the whole"
    " invitation instead of the code.",
)
_OTHER_OFFER: Final = Message(
    "space.other_offer",
    "The inviter offers another space or role than the invitation said. Nothing was"
    " joined. Ask for a new invitation.",
)
_BROKE_OFF: Final = Message(
    "space.join_failed",
    "The inviter's device stopped answering, or could not add this one. Nothing was"
    " joined. Ask for a new invitation.",
)
_CAUSES: Final = {
    PairingFault.SPENT: CODE_OVER,
    PairingFault.EXPIRED: CODE_OVER,
    PairingFault.CANCELLED: CODE_OVER,
    PairingFault.TAKEN: CODE_OVER,
    PairingFault.CLASH: _BROKE_OFF,
    PairingFault.FAILED: _BROKE_OFF,
}
"""Error texts for joining a space; those of pairing would advise commands for one's own
devices.
"""


class _Attempt[Served]:
    def __init__(self) -> None:
        loop = asyncio.get_running_loop()
        self.proposal: asyncio.Future[Proposal] = loop.create_future()
        self.name: asyncio.Future[str] = loop.create_future()
        """This device's name in the space, set once the person has accepted."""
        self.task: asyncio.Task[SharedSpace[Served]]
        self.accepted: PastedInvitation | None = None
        """The invitation that the person accepted before its inviter was asked."""


class SpaceJoiner[Served]:
    """Holds the one invitation that waits for the person's answer."""

    def __init__(
        self,
        spaces: SharedSpaces[Served],
        coordinator: SpaceCoordinator,
        deps: JoinDeps,
        wall_ms: Callable[[], int],
    ) -> None:
        self._spaces = spaces
        self._coordinator = coordinator
        self._deps = deps
        self._wall_ms = wall_ms
        self._waiting: _Attempt[Served] | None = None
        self._tasks: set[asyncio.Task[SharedSpace[Served]]] = set()

    async def ask(self, link: PairingLink, address: TypedPlace | None) -> Proposal:
        """Fetch the invitation behind a code, replacing any pending one."""
        self._spaces.check_room()
        former, attempt = self._waiting, _Attempt[Served]()
        self._waiting = attempt
        if former is not None:
            former.task.cancel()
        attempt.task = asyncio.create_task(
            self._join(attempt, link, address, self._deps)
        )
        self._tasks.add(attempt.task)
        attempt.task.add_done_callback(self._forget)
        both = attempt.task, attempt.proposal
        await asyncio.wait(both, return_when=asyncio.FIRST_COMPLETED)
        if attempt.task.cancelled():
            raise ConflictError(_NO_OFFER)
        if attempt.task.done():
            attempt.task.result()
        return attempt.proposal.result()

    async def accept(self, device: str | None) -> SharedSpace[Served]:
        """Join the space that `ask` has returned last."""
        attempt = self._waiting
        if attempt is None or not attempt.proposal.done() or attempt.name.done():
            raise ConflictError(_NO_OFFER)
        attempt.name.set_result(
            name_of_device(attempt.proposal.result().member, device)
        )
        self._waiting = None
        return await asyncio.shield(attempt.task)

    async def join_as_invited(
        self, invitation: PastedInvitation, device: str | None, *, waits: bool
    ) -> SharedSpace[Served]:
        """Join the space of an accepted invitation. Raises `ConflictError` if the
        inviter proposes another space name or role than the invitation has.
        """
        self._spaces.check_room()
        attempt = _Attempt[Served]()
        attempt.accepted = invitation
        attempt.name.set_result(name_of_device(invitation.member, device))
        deps = replace(self._deps, waits=waits)
        return await self._join(attempt, invitation.link, None, deps)

    async def decline(self) -> None:
        """Decline the pending invitation, if any, and notify the inviter."""
        attempt, self._waiting = self._waiting, None
        if attempt is not None:
            attempt.task.cancel()
            await asyncio.wait([attempt.task])

    async def close(self) -> None:
        """Cancel all attempts to join."""
        for each in self._tasks:
            each.cancel()
        await asyncio.gather(*self._tasks, return_exceptions=True)

    def _forget(self, task: asyncio.Task[SharedSpace[Served]]) -> None:
        self._tasks.discard(task)
        with suppress(asyncio.CancelledError, FractalityError):
            task.result()  # the request that waited for it may have gone

    async def _join(
        self,
        attempt: _Attempt[Served],
        link: PairingLink,
        address: TypedPlace | None,
        deps: JoinDeps,
    ) -> SharedSpace[Served]:
        spaces = self._spaces

        async def agree(proposal: Proposal) -> str:
            if not proposal.role:
                raise ConflictError(_NOT_SHARED)
            said, offered = attempt.accepted, (proposal.person_name, proposal.role)
            if said is not None and (said.name, said.role) != offered:
                raise ConflictError(_OTHER_OFFER)
            await self._check(proposal)
            attempt.proposal.set_result(proposal)
            try:
                return await asyncio.wait_for(attempt.name, LIFETIME_MS / 1000)
            except TimeoutError:
                raise ConflictError(CODE_OVER) from None

        async with spaces.unfinished() as folder:

            async def keep(joined: CheckedProvisioning) -> None:
                made, now_ms = new_device_of(joined, is_invited=True), self._wall_ms()
                await asyncio.to_thread(write_device, folder, spaces.key, made, now_ms)

            applicant = JoiningDevice(agree, secrets.token_bytes, keep, deps)
            try:
                joined = await join(applicant, link, address)
            except NoInviterError:
                if link.secret:
                    raise
                raise NoInviterError(_NOBODY) from None
            except PairingLostError:
                raise PairingLostError(_BROKE_OFF) from None
            except PairingError as error:
                if error.cause in _CAUSES:
                    raise ConflictError(_CAUSES[error.cause]) from None
                raise
            space = format_id(joined.keys.space_id)
            async with self._coordinator.changing() as person:
                local = person.state.of(space)
                local.has_followed = False
                local.spreads |= not person.others(space, "joined")
                if space not in spaces:
                    return await spaces.add(space, folder)
                return await install_device(
                    spaces, new_device_of(joined, is_invited=True), self._wall_ms()
                )

    async def _check(self, proposal: Proposal) -> None:
        """Raise `ConflictError` if this device cannot take an offer."""
        person, space_id = self._coordinator.person, format_id(proposal.space)
        held = await person.spaces.find(space_id)
        space = held.served if held else None
        # Any member knows the id, and could offer a roster of their own under it.
        if (
            space is None
            or space.identity.person_public_key != proposal.person_public_key
        ):
            person.spaces.check_room(space_id)
            return
        is_in = is_admitted(space) and not refusing_relays(space)
        if is_in and not person.state.of(space_id).has_followed:
            person.spaces.check_room(space_id)
        await check_role_fits(space, Role(proposal.role))
