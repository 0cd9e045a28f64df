"""Joins circles by requests that wait, at relays or here, until the inviter is online.

Specification: docs/protocol/circle-joining.md, "By a relay". Rule: a request is stored
before it is left at a relay. So it survives a restart.
"""

import asyncio
import logging
from collections.abc import Awaitable, Callable, Sequence
from typing import Final

import msgspec

from crdt.circle_records.box_keys import BoxKeys
from crdt.errors import FractalityError
from crdt.ids import CircleId
from crdt.roster.statement_kinds import FoundCircle
from crdt.store.settings import WaitingJoin, read_waiting_joins, write_waiting_joins
from daemon.circles.boxes.circle_relays import CircleRelay, relays_in
from daemon.circles.boxes.ticket_boxes import leave_request, read_answer
from daemon.circles.members.joining import (
    Application,
    JoinCircleDeps,
    JoinedCircle,
    NotAdmittedError,
    join_at_topic,
)
from daemon.circles.records.store import CircleStore
from daemon.sync.pairing.invitation_topics import clients_for
from daemon.sync.store_and_forward.box_client import BoxClient, ReachBox, entered
from daemon.sync.store_and_forward.visits import Visits
from fractality_client.messages import message_of
from transport.containment import places
from transport.ntfy.servers import servers_in
from transport.pairing.circle_joining import (
    REFUSAL_TEXTS,
    CircleJoiner,
    CircleJoinFailed,
    ProvisioningReceived,
)
from transport.pairing.circle_messages import (
    MAX_PIECES,
    NONCE_BYTES,
    CircleJoinFault,
    CircleProvisioning,
)
from transport.pairing.circle_ticket import (
    Ticket,
    decode_ticket,
    parse_ticket,
    secret_hash,
)
from transport.waiting import first_answer, wait_at_most

logger = logging.getLogger(__name__)

LOOK_SECONDS: Final = 600.0


class WaitingCircle(msgspec.Struct, frozen=True):
    """A circle that this person has asked to join, as people are shown it."""

    id: CircleId
    name: str
    refusal: str | None
    """Why the inviter refused, None while the request waits."""


class WaitingJoinDeps(msgspec.Struct, frozen=True):
    """The dependencies of `WaitingJoins`."""

    store: CircleStore
    reach: ReachBox
    randomness: Callable[[int], bytes]
    wall_ms: Callable[[], int]
    application: Callable[[Ticket, str | None], Application]
    enter: Callable[[JoinedCircle], Awaitable[object]]
    """Stores and opens a circle once the inviter has admitted this person."""
    joining: JoinCircleDeps


class _Waiting(msgspec.Struct):
    """A pending join request and its state."""

    request: WaitingJoin
    application: Application
    task: asyncio.Task[None] | None = None
    is_left: asyncio.Event = msgspec.field(default_factory=asyncio.Event)
    """Set when a relay has the request."""
    refusal: str | None = None

    @property
    def shown(self) -> WaitingCircle:
        """The request as people are shown it."""
        founding = self.application.founding
        name = founding.body.name if isinstance(founding.body, FoundCircle) else ""
        return WaitingCircle(self.application.ticket.circle, name, self.refusal)


class WaitingJoins:
    """The person's join requests that wait at relays."""

    def __init__(self, deps: WaitingJoinDeps, tasks: asyncio.TaskGroup) -> None:
        self._deps = deps
        self._tasks = tasks
        self._waiting: dict[CircleId, _Waiting] = {}

    @property
    def all(self) -> Sequence[WaitingCircle]:
        """The circles that this person has asked to join, and is not in yet."""
        return [each.shown for each in self._waiting.values()]

    async def resume(self) -> None:
        """Resume waiting for the join requests stored before the last shutdown."""
        for request in await self._deps.store.read(read_waiting_joins):
            self._begin(request)

    def stop(self) -> None:
        """Stop waiting, until `resume` goes on at the next start."""
        for each in self._waiting.values():
            if each.task is not None:
                each.task.cancel()

    async def add(self, ticket: str, alias: str | None) -> WaitingCircle | None:
        """Leave a request at a relay that a ticket names, and wait for the answer.

        With an ntfy server, it also waits there for the inviter. Returns None if there
        is none, and no relay takes the request; then nothing is kept.
        """
        parsed = parse_ticket(ticket)
        circle = parsed.circle
        has_topic = bool(clients_for(self._deps.joining.internet, parsed.addresses))
        if not (has_topic or relays_in(parsed.addresses)):
            return None
        known = self._waiting.get(circle)
        if known is not None and known.refusal is None:
            return known.shown
        nonce = self._deps.randomness(NONCE_BYTES)
        waiting = self._begin(WaitingJoin(ticket, alias, nonce))
        await self._write()
        if has_topic or await wait_at_most(
            waiting.is_left, self._deps.joining.leave_seconds
        ):
            return waiting.shown
        if waiting.task is not None:
            waiting.task.cancel()
        self._waiting.pop(circle, None)
        await self._write()
        return None

    def _begin(self, request: WaitingJoin) -> _Waiting:
        ticket = decode_ticket(request.ticket)
        application = self._deps.application(ticket, request.alias)
        waiting = self._waiting[ticket.circle] = _Waiting(request, application)
        waiting.task = self._tasks.create_task(self._run(waiting))
        return waiting

    async def _run(self, waiting: _Waiting) -> None:
        try:
            await self._join(waiting)
        except Exception as error:  # noqa: BLE001  # the circles go on
            logger.error("join request failed: %s", places(error))  # noqa: TRY400  # no content

    async def _join(self, waiting: _Waiting) -> None:
        """Wait for the answer at all relays of the ticket; then join the circle."""
        ticket = waiting.application.ticket
        left_ms = ticket.expires_ms - self._deps.wall_ms()
        try:
            async with asyncio.timeout(max(0, left_ms) / 1000):
                asks = [self._ask(waiting, e) for e in relays_in(ticket.addresses)]
                if servers_in(ticket.addresses):
                    deps = self._deps.joining
                    asks.append(join_at_topic(waiting.application, deps, waits=True))
                joined = await first_answer(asks)
            if joined is not None:
                await self._deps.enter(joined)
                del self._waiting[ticket.circle]
        except TimeoutError:
            waiting.refusal = REFUSAL_TEXTS[CircleJoinFault.EXPIRED]
        except FractalityError as error:
            waiting.refusal = message_of(error)
        await self._write()

    async def _ask(self, waiting: _Waiting, relay: CircleRelay) -> JoinedCircle:
        """Leave the request at a relay, and return what the inviter answers there.

        Raises `NotAdmittedError`.
        """

        async def visit() -> JoinedCircle | NotAdmittedError:
            try:
                return await self._visit(waiting, relay)
            except NotAdmittedError as refusal:  # an answer: nothing is tried again
                return refusal

        answer = await Visits("join request through a relay").succeed(visit)
        if isinstance(answer, NotAdmittedError):
            raise answer
        return answer

    async def _visit(self, waiting: _Waiting, relay: CircleRelay) -> JoinedCircle:
        ticket, nonce = waiting.application.ticket, waiting.request.nonce
        keys = BoxKeys.of_ticket(ticket.circle, secret_hash(ticket.secret))
        changed = asyncio.Event()
        async with entered(self._deps.reach, relay, keys, changed) as client:
            # The nonce stays the same: the inviter seals all pieces for one request.
            question = waiting.application.joiner(lambda _: nonce).start()
            await leave_request(client, keys, nonce, question.message)
            waiting.is_left.set()
            while True:
                changed.clear()
                joining = waiting.application.joiner(lambda _: nonce)
                provisioning = await _read_provisioning(client, keys, nonce, joining)
                if provisioning is not None:
                    return waiting.application.joined(provisioning)
                await wait_at_most(changed, LOOK_SECONDS)

    async def _write(self) -> None:
        requests = [
            each.request for each in self._waiting.values() if each.refusal is None
        ]
        await self._deps.store.write(
            lambda connection: write_waiting_joins(connection, requests)
        )


async def _read_provisioning(
    client: BoxClient, keys: BoxKeys, nonce: bytes, joining: CircleJoiner
) -> CircleProvisioning | None:
    """Return the provisioning data of the inviter, None if it is not there yet.

    Raises `NotAdmittedError`, or a `PeerError` if it is malformed.
    """
    joining.start()
    for number in range(MAX_PIECES):
        sealed = await read_answer(client, keys, nonce, number)
        if sealed is None:
            return None
        match joining.receive(sealed):
            case CircleJoinFailed(cause):
                raise NotAdmittedError(cause)
            case ProvisioningReceived(provisioning):
                return provisioning
            case _:
                pass
    return None
