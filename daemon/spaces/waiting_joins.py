"""Joins shared spaces by accepted invitations, as soon as their inviters are online.

Rule: a request is stored before it waits, so it survives a restart.
"""

import asyncio
from contextlib import AsyncExitStack, suppress
from functools import partial
from typing import Final

import msgspec

from crdt.errors import ConflictError, FractalityError, InvalidError, StoreError
from crdt.keys.crypto import derive
from crdt.roster.member_names import name_of_device
from crdt.store.invitations import AcceptedInvitation, read_accepted, write_accepted
from daemon.core.writer.owner import Owner
from daemon.spaces.joining import CODE_OVER, SpaceJoiner
from daemon.spaces.spaces import SharedSpace
from daemon.sync.connections.internet import Internet
from daemon.sync.pairing.invitation_topics import clients_for
from fractality_client.messages import Message, message_of
from transport.lifetime import RunningPart
from transport.pairing.invitation_text import PastedInvitation, parse_invitation
from transport.waiting import first_answer

ANSWER_SECONDS: Final = 10.0
"""How long a request may take before the person is told that it waits."""
_CLOCK_SECONDS: Final = 60.0
"""Timers stop while the machine sleeps, so the expiry is checked this often."""


class WaitingSpace[Served](msgspec.Struct):
    """A request to join a shared space."""

    accepted: AcceptedInvitation
    invitation: PastedInvitation
    task: asyncio.Task[SharedSpace[Served] | None] | None = None
    error: FractalityError | None = None

    @property
    def id(self) -> str:
        return derive(self.invitation.secret, "join request id")[:8].hex()

    @property
    def refusal(self) -> str | None:
        """Why joining failed; None while the request waits."""
        return None if self.error is None else message_of(self.error)


class WaitingSpaces[Served](RunningPart):
    """The person's requests to join shared spaces."""

    def __init__(
        self, joiner: SpaceJoiner[Served], owner: Owner, internet: Internet
    ) -> None:
        self._joiner = joiner
        self._owner = owner
        self._internet = internet
        self.requests: Final[dict[str, WaitingSpace[Served]]] = {}

    async def _start(self, parts: AsyncExitStack) -> None:
        parts.push_async_callback(lambda: _cancel(*self.requests.values()))
        for each in await self._owner.run(lambda e: e.read_store(read_accepted)):
            request = self._request(each)
            self.requests[request.id] = request
            request.task = asyncio.create_task(self._join(request))

    async def add(self, text: str, device: str | None) -> SharedSpace[Served] | None:
        """Join by an invitation; return None if the request waits for its inviter.

        It can wait only at an ntfy server. Raises a `FractalityError`.
        """
        request = self._request(AcceptedInvitation(text, device))
        invitation = request.invitation
        if self._internet.wall_ms() >= invitation.expires_ms:
            raise ConflictError(CODE_OVER)
        await self.withdraw(request.id)
        if not clients_for(self._internet, invitation.addresses):
            return await self._joiner.join_as_invited(invitation, device, waits=False)
        await self._write(request.accepted)
        self.requests[request.id] = request
        request.task = asyncio.create_task(self._join(request))
        await asyncio.wait([request.task], timeout=ANSWER_SECONDS)
        if request.error is not None:
            await self.withdraw(request.id)
            raise request.error
        is_joined = request.task.done() and not request.task.cancelled()
        return request.task.result() if is_joined else None

    async def withdraw(self, request_id: str) -> None:
        """Stop waiting, or forget a refusal."""
        if (request := self.requests.pop(request_id, None)) is not None:
            await _cancel(request)
            await self._write()

    @staticmethod
    def _request(accepted: AcceptedInvitation) -> WaitingSpace[Served]:
        invitation = parse_invitation(accepted.text)
        if invitation is None or invitation.code or not invitation.role:
            detail = Message(
                "space.not_lasting",
                "it is no invitation to a shared space that lasts for days",
            )
            raise InvalidError("code", detail)
        name_of_device(invitation.member, accepted.device)  # it must be valid
        return WaitingSpace(accepted, invitation)

    async def _join(self, request: WaitingSpace[Served]) -> SharedSpace[Served] | None:
        invitation, device, joined = request.invitation, request.accepted.device, None
        joining = self._joiner.join_as_invited(invitation, device, waits=True)
        try:
            joined = await first_answer((joining, self._expire(invitation)))
            self.requests.pop(request.id, None)
        except FractalityError as error:
            request.error = error
        with suppress(StoreError):  # it is tried again at the next start, and expires
            await self._write()
        return joined

    async def _expire(self, invitation: PastedInvitation) -> None:
        while self._internet.wall_ms() < invitation.expires_ms:  # noqa: ASYNC110  # a clock has no event
            await asyncio.sleep(_CLOCK_SECONDS)
        raise ConflictError(CODE_OVER)

    async def _write(self, *more: AcceptedInvitation) -> None:
        waiting = (e.accepted for e in self.requests.values() if e.error is None)
        write = partial(write_accepted, accepted=[*waiting, *more])
        await self._owner.run(lambda replica: replica.write_store(write))


async def _cancel[Served](*requests: WaitingSpace[Served]) -> None:
    tasks = [each.task for each in requests if each.task is not None]
    for each in tasks:
        each.cancel()
    await asyncio.gather(*tasks, return_exceptions=True)
