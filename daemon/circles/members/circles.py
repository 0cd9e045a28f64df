"""Runs all circles of this person on this device.

Rules of this file:

1. Circles run independently: a failure in one does not affect the others.
2. Anybody can send requests to join. A rate limit bounds how many are decrypted.
"""

import asyncio
import logging
from collections.abc import Awaitable, Callable, Iterable, Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import AsyncExitStack
from typing import Final

from consensus.records.published_text import refuse_direction_controls
from consensus.rule.parameters import Preset
from crdt.circle_records.card import make_card
from crdt.circle_records.items import ItemKind
from crdt.errors import ConflictError, FractalityError, NotFoundError
from crdt.ids import CircleId, DeviceId, SpaceId
from crdt.keys.crypto import KEY_BYTES
from crdt.keys.identity import Identity
from crdt.roster.circle_keys import (
    CircleIdentity,
    CircleKeys,
    circle_identity,
    encode_circle_keys,
    no_circle_keys,
)
from crdt.roster.circle_membership import CircleMembership
from crdt.roster.circle_roster import ReadingRelay, decode_founding, found_circle
from crdt.roster.statement import Statement, decode_statement
from crdt.store.circles.circles import StoredCircle, read_circles
from daemon.circles.members.announcements import announcements
from daemon.circles.members.circle import Circle, CircleDeps
from daemon.circles.members.joining import (
    HANDLER_NAME,
    JoinCircleDeps,
    JoinedCircle,
    apply_with,
    founding_of,
    join_circle,
)
from daemon.circles.members.open_sharing import check_accepted, found_at
from daemon.circles.members.participation import ParticipationDeps
from daemon.circles.members.waiting_joins import WaitingJoinDeps, WaitingJoins
from daemon.circles.records.opening import begin_circle, open_circle
from daemon.circles.records.store import CircleStore
from daemon.sync.connections.calling import ENROL, SIGNAL
from daemon.sync.connections.mesh_listener import MeshListener
from fractality_client.messages import Message
from transport.containment import places
from transport.dialing.endpoint import Handler
from transport.lifetime import RunningPart, ended_with
from transport.links.switchboard import Switchboard
from transport.pairing.circle_ticket import parse_ticket
from transport.rate_limit import TokenBucket
from transport.space_sync.frames import AnnouncedCircles, OwnCircle, SideFrame

logger = logging.getLogger(__name__)

MAX_CIRCLES: Final = 64
QUESTIONS_AT_ONCE: Final = 64
QUESTIONS_PER_SECOND: Final = 16
_SPACE_BYTES: Final = 16
_LEAST_PREFIX: Final = 4


class Circles(RunningPart, MeshListener):
    """All circles that this person is or was in."""

    def __init__(
        self,
        identity: Identity,
        store: CircleStore,
        deps: ParticipationDeps,
        *,
        join_deps: JoinCircleDeps,
        on_open: Callable[[Circle], None] = lambda circle: None,
        on_change: Callable[[Circle], None] = lambda circle: None,
    ) -> None:
        """`on_open` is called once for each circle, `on_change` at each change."""
        self._identity = identity
        self._store = store
        self._deps = deps
        self._join_deps = join_deps
        self._circles: dict[CircleId, Circle] = {}
        self._tasks = asyncio.TaskGroup()
        self._running: dict[CircleId, asyncio.Task[None]] = {}
        self._opening = asyncio.Lock()
        self._questions = TokenBucket(
            QUESTIONS_AT_ONCE, QUESTIONS_PER_SECOND, deps.clocks.steady_ms()
        )
        self._threads = ThreadPoolExecutor(1, "consensus")
        self._circle_deps = CircleDeps(store, deps, self._threads, on_change)
        self.waiting: Final = WaitingJoins(self._waiting_deps(), self._tasks)
        """Requests of this person that wait for their inviters."""
        self._is_paused = False
        self._on_open = on_open

    async def _start(self, parts: AsyncExitStack) -> None:
        """Open the circles of the store, and begin to take part in them."""
        parts.push_async_callback(self._close_records)
        ended_with(parts, self._threads)
        await parts.enter_async_context(self._tasks)
        parts.callback(self._stop)
        parts.callback(self.waiting.stop)
        for stored in await self._store.read(read_circles):
            try:
                await self._open(stored)
            except FractalityError as error:
                logger.error("could not open a circle: %s", type(error).__name__)  # noqa: TRY400  # no content
        await self.waiting.resume()

    async def _close_records(self) -> None:
        """Wait for changes that were begun."""
        for circle in self._circles.values():
            await circle.records.close()

    def handlers(self, others: dict[str, Handler]) -> dict[str, Handler]:
        """Extend the endpoint handlers `others` with the offers, introductions and join
        requests of circles. `others` are tried first.
        """

        async def signal(sealed: bytes, source: str) -> bytes | None:
            answer = await others[SIGNAL](sealed, source)
            if answer is not None:
                return answer
            return await self._answer_offer(sealed, source)

        async def enrol(sealed: bytes, source: str) -> bytes | None:
            answer = await others[ENROL](sealed, source)
            if answer is not None:
                return answer
            return await self._answer_introduction(sealed)

        return {
            **others,
            SIGNAL: signal,
            ENROL: enrol,
            HANDLER_NAME: self._answer_question,
        }

    def switchboards(self) -> Iterator[Switchboard]:
        """Yield each circle's switchboard, which accepts its incoming connections."""
        for circle in list(self._circles.values()):
            yield from circle.participation.connecting.switchboards

    def all(self) -> Sequence[Circle]:
        """Return the circles that this person is or was in."""
        return list(self._circles.values())

    def circle(self, text: str) -> Circle:
        """Return the circle with this id, beginning of an id, or name.

        Raises `NotFoundError`.
        """
        wanted = text.strip()
        found = [each for each in self._circles.values() if each.name == wanted]
        if not found and len(wanted) >= _LEAST_PREFIX:
            prefix = wanted.lower()
            found = [
                each
                for each in self._circles.values()
                if each.id.hex().startswith(prefix)
            ]
        if len(found) == 1:
            return found[0]
        if found:
            raise NotFoundError(
                Message(
                    "circle.ambiguous_name",
                    "Several circles have this name; use the id instead.",
                )
            )
        message = Message(
            "circle.not_found",
            "You are in no such circle; 'fractality circle list' shows yours.",
        )
        raise NotFoundError(message)

    async def found(
        self,
        name: str,
        preset: Preset,
        alias: str | None,
        open_at: str | None = None,
        *,
        is_on_map: bool = False,
        has_guests: bool = False,
    ) -> Circle:
        """Found a circle.

        `open_at` is the address of a relay that may read it, with an access code, or
        with a map code if it `is_on_map` there. If it `has_guests`, founders may let
        anybody with a link read and vote there.
        Raises `InvalidError` for an invalid name, alias or address, and `ConflictError`
        if that relay refuses.
        """
        refuse_direction_controls(name, "name")
        refuse_direction_controls(alias or "", "alias")
        self._check_room()
        randomness = self._deps.clocks.randomness

        def make(reader: ReadingRelay | None) -> tuple[bytes, CircleKeys]:
            return found_circle(
                self._identity,
                SpaceId(randomness(_SPACE_BYTES)),
                randomness(KEY_BYTES),
                name=name,
                preset=preset.value.byte,
                alias=alias,
                reader=reader,
            )

        founding, keys = (
            make(None)
            if open_at is None
            else await found_at(
                open_at, make, is_on_map=is_on_map, has_guests=has_guests
            )
        )
        statement = decode_statement(founding)
        who = circle_identity(self._identity, statement)
        membership = CircleMembership.of(who.author, keys, (statement,))
        return await self._begin(statement, membership)

    async def join(
        self,
        ticket: str,
        alias: str | None,
        *,
        accepts_reader: bool = False,
        accepts_map: bool = False,
        accepts_guests: bool = False,
    ) -> Circle:
        """Join the circle of a ticket.

        `accepts_reader` says that a relay may read the circle, if it is open,
        `accepts_map` that its consensus may be on the relay's public map, and
        `accepts_guests` that guests may read its texts and vote. Raises
        `InvalidError` for an invalid ticket or alias, `ConflictError` if the inviter
        refuses or the person has not accepted that, and `NobodyAnswersError`. Then the
        request may wait: see `waiting`.
        """
        refuse_direction_controls(alias or "", "alias")
        parsed = parse_ticket(ticket)
        known = self._circles.get(parsed.circle)
        if known is not None and known.is_active and known.has_void_invitation:
            known = None
        if known is not None and known.is_active:
            raise ConflictError(
                Message(
                    "circle.already_a_member",
                    "You are in this circle already; nothing was changed.",
                )
            )
        if known is not None:
            message = Message(
                "circle.cannot_rejoin",
                "You have left this circle or were removed from it, and cannot join it"
                " again. Nothing was changed.",
            )
            raise ConflictError(message)
        self._check_room()
        check_accepted(
            founding_of(parsed),
            reading=accepts_reader,
            mapping=accepts_map,
            guests=accepts_guests,
        )
        joined = await join_circle(
            self._identity, parsed, alias, self._card, self._join_deps
        )
        return await self._enter(joined)

    async def _enter(self, joined: JoinedCircle) -> Circle:
        """Store and open a circle that this person has just joined."""
        circle = await self._begin(joined.founding, joined.membership)
        # After a void invitation the circle is open already, and lacks the new one.
        statements = [each.encoded for each in joined.membership.roster.statements]
        await circle.records.keep(ItemKind.STATEMENT, statements)
        circle.participation.note_joined()
        circle.participation.receive_own_cards((joined.card,))
        await circle.records.keep(ItemKind.CARD, joined.provisioning.cards)
        return circle

    def pause(self, *, is_paused: bool) -> None:
        """Pause or resume the exchange of records with other devices."""
        self._is_paused = is_paused
        for circle in self._circles.values():
            circle.participation.pause(is_paused=is_paused)
            circle.check_relays()

    def sync_now(self) -> None:
        """Dial all unconnected devices now."""
        for circle in self._circles.values():
            circle.participation.connecting.sync_now()
            circle.check_relays()

    def network_changed(self) -> None:
        """Dial again: this machine woke up or has other addresses."""
        for circle in self._circles.values():
            circle.participation.connecting.network_changed()
            circle.check_relays()
        self.check_now()

    def check_now(self) -> None:
        """Run each circle's periodic checks now, as this device's addresses or relays
        may have changed.
        """
        for circle in self._circles.values():
            circle.participation.check_now()

    async def remove_own_devices(self) -> None:
        """Tell each circle which devices this person has removed."""
        for circle in list(self._circles.values()):
            await circle.participation.remove_own_devices()

    def greeting(self) -> Iterable[AnnouncedCircles]:
        """Return frames that describe the circles to the person's other devices."""
        return announcements(each.own for each in self._circles.values())

    def receive(self, _peer: DeviceId, frame: SideFrame, /) -> Awaitable[None] | None:
        """Return a job that joins or leaves circles as another of the person's devices
        announced; None for other frames.
        """
        return self.hear(frame) if isinstance(frame, AnnouncedCircles) else None

    async def hear(self, announcement: AnnouncedCircles) -> None:
        """Join or leave circles as another device of the person did."""
        for announced in announcement.circles:
            try:
                await self._follow_device(announced)
            except FractalityError as error:
                logger.warning(
                    "could not adopt a circle from another device: %s",
                    type(error).__name__,
                )

    async def _follow_device(self, announced: OwnCircle) -> None:
        circle = self._circles.get(announced.circle)
        if circle is None:
            if announced.has_left or len(self._circles) >= MAX_CIRCLES:
                return
            statement = decode_founding(announced.founding, announced.circle)
            who = circle_identity(self._identity, statement)
            keys = no_circle_keys(announced.circle, statement.space)
            membership = CircleMembership.of(who.author, keys, (statement,))
            circle = await self._begin(statement, membership)
        circle.participation.receive_own_cards(announced.cards)
        if announced.has_left and circle.is_active:
            await circle.end()

    def _waiting_deps(self) -> WaitingJoinDeps:
        clocks = self._deps.clocks
        return WaitingJoinDeps(
            self._store,
            self._deps.reach_box,
            clocks.randomness,
            clocks.wall_ms,
            lambda ticket, alias: apply_with(self._identity, ticket, alias, self._card),
            self._enter,
            self._join_deps,
        )

    def _card(self, who: CircleIdentity) -> bytes:
        """Return the card of this device for a circle that the person joins."""
        addresses = self._deps.places(who.circle)
        now_ms, sponsors = self._deps.clocks.wall_ms(), self._deps.sponsors(who)
        return make_card(
            who.circle, who.author, who.device, now_ms, addresses, sponsors=sponsors
        ).content

    async def _begin(self, founding: Statement, membership: CircleMembership) -> Circle:
        """Store a new circle and open it, unless it is open already."""
        async with self._opening:
            known = self._circles.get(membership.circle)
            if known is not None:
                return known
            await begin_circle(self._store, founding.encoded, membership)
            circle = await self._open(
                StoredCircle(
                    membership.circle,
                    founding.encoded,
                    encode_circle_keys(membership.keys),
                )
            )
        self._deps.announce()
        return circle

    async def _open(self, stored: StoredCircle) -> Circle:
        records = await open_circle(
            self._store,
            stored,
            self._identity,
            self._deps.clocks,
            self._deps.devices().generation,
        )
        circle = Circle(stored, records, self._circle_deps)
        circle.participation.pause(is_paused=self._is_paused)
        self._circles[circle.id] = circle
        self._on_open(circle)
        self._running[circle.id] = self._tasks.create_task(self._run(circle))
        self._circle_deps.changed(circle)
        return circle

    async def _run(self, circle: Circle) -> None:
        try:
            await circle.run()
        except Exception as error:  # noqa: BLE001  # the other circles go on
            logger.error("circle task failed: %s", places(error))  # noqa: TRY400  # no content

    async def _answer_offer(self, sealed: bytes, source: str) -> bytes | None:
        for circle in list(self._circles.values()):
            answer = await circle.participation.connecting.answer(sealed, source)
            if answer is not None:
                return answer
        return None

    async def _answer_introduction(self, sealed: bytes) -> bytes | None:
        for circle in list(self._circles.values()):
            answer = await circle.participation.introductions.answer(sealed)
            if answer is not None:
                return answer
        return None

    async def _answer_question(self, sealed: bytes, source: str) -> bytes | None:
        if not self._questions.take(self._deps.clocks.steady_ms()):
            return None
        for circle in list(self._circles.values()):
            question = circle.inviting.opened(sealed)
            if question is not None:
                return await circle.inviting.answer(question)
        return None

    def _stop(self) -> None:
        for task in self._running.values():
            task.cancel()

    def _check_room(self) -> None:
        if len(self._circles) >= MAX_CIRCLES:
            message = Message(
                "circle.too_many",
                "You are or were in {limit} circles already, which is the limit."
                " Nothing was changed.",
                limit=MAX_CIRCLES,
            )
            raise ConflictError(message)
