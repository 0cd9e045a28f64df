"""The HTTP routes of open circles: members upload records, anyone reads the map."""

import asyncio
from collections import Counter
from collections.abc import Callable
from functools import partial
from typing import Final

from aiohttp import web

from consensus.records.anchor import Anchor, read_anchor
from crdt.errors import InvalidError, NotFoundError, PeerError, StoreError
from crdt.ids import AuthorKey, CircleId
from crdt.roster.circle_roster import decode_founding, reading_relay
from relay.collective.collective_map import sponsor_of
from relay.collective.directory import CellDirectory
from relay.collective.takedowns import is_revoked
from relay.graphql.objects import circle_of
from relay.graphql.serving import PATH, MapView
from relay.guests.founders import FounderVisit
from relay.guests.guests import Guests
from relay.open_circles.anchor_tables import NewAnchor
from relay.open_circles.open_circles import OpenCircles
from relay.open_circles.receipts import CircleAdmission, admission_by, receipt_of
from relay.open_circles.work import measure_queue
from relay.server.access_control import AccessControl
from relay.server.map_devices import MapForDevices
from relay.server.map_web import MapWeb
from relay.server.web import Routes, visitor_address
from transport.circle_sync.frames import ID_BYTES, SetSummary
from transport.rate_limit import TokenBuckets
from transport.relay.greeting import RefusalCause
from transport.relay.guest_messages import FounderRequest
from transport.relay.sharing import receive_member
from transport.relay.sharing_messages import (
    MAX_ANCHORS,
    SHARING_PATH,
    AnchorsHeld,
    AskBranches,
    AskNodes,
    AskRoot,
    BringAnchor,
    BringItems,
    CompareRanges,
    OpenCircleHere,
    RangesCompared,
    SharedSums,
    SharingAnswer,
    SharingDone,
    SharingRefused,
    SharingRequest,
)
from transport.relay.websocket import WebSocket

QUESTIONS: Final = 100
"""The burst of map queries per address; then `QUESTIONS_PER_SECOND` applies."""
QUESTIONS_PER_SECOND: Final = 10
MAX_ASKING: Final = 1024
"""Concurrent map queries, including subscriptions."""
MAX_MEMBERS: Final = 64
"""Members who may upload records at the same time."""
MAX_MEMBERS_AT_ADDRESS: Final = 16
"""Concurrent uploaders per address, so that one address cannot take all slots."""


class OpenWeb:
    """Serves the open circles of a relay."""

    def __init__(
        self,
        access_control: AccessControl,
        circles: OpenCircles,
        guests: Guests,
        *,
        is_behind_proxy: bool,
    ) -> None:
        self._access_control = access_control
        self._circles = circles
        self._guests = guests
        self._is_behind_proxy = is_behind_proxy
        self._questions: TokenBuckets[str] = TokenBuckets(
            QUESTIONS, QUESTIONS_PER_SECOND
        )
        self._members = Counter[str]()
        """The number of members who are uploading records, by address."""
        self._asking = 0
        self._cells = CellDirectory()

    def routes(self, wall_ms: Callable[[], int]) -> Routes:
        view = MapView(self._circles, wall_ms, self._cells)
        self._map = MapForDevices(self._circles.tables.maps, wall_ms)
        pages = MapWeb(
            self._circles.tables.maps, self._cells, wall_ms, self._check_rate
        )

        async def ask(request: web.Request) -> web.StreamResponse:
            self._check_rate(request)
            if self._asking >= MAX_ASKING:
                raise web.HTTPTooManyRequests(headers={"Retry-After": "30"})
            self._asking += 1
            try:
                return await view(request)
            finally:
                self._asking -= 1

        return [
            web.route("*", PATH, ask),
            web.get(SHARING_PATH, self._share),
            web.get("/v1/circles/{circle}/anchors", self._anchors),
            *pages.routes(),
        ]

    async def figures(self) -> dict[str, float]:
        """Return the job queue's length and age as metrics. Raises `StoreError`."""
        length, age = await self._circles.tables.reader.read(measure_queue)
        return {"relay_work_waiting": length, "relay_work_age_seconds": round(age, 3)}

    async def _anchors(self, request: web.Request) -> web.Response:
        """Return all anchors of a circle, with their signatures."""
        self._check_rate(request)
        try:
            circle = circle_of(request.match_info["circle"])
            found = await self._circles.tables.anchors(circle)
        except InvalidError:
            raise web.HTTPNotFound from None
        except StoreError:
            raise web.HTTPServiceUnavailable from None
        shown = [{**_shown(read_anchor(each)), "signed": each.hex()} for each in found]
        return web.json_response({"items": shown})

    async def _share(self, request: web.Request) -> web.StreamResponse:
        address, members = self._address(request), self._members
        is_full = members.total() >= MAX_MEMBERS
        if is_full or members[address] >= MAX_MEMBERS_AT_ADDRESS:
            raise web.HTTPTooManyRequests(headers={"Retry-After": "30"})
        members[address] += 1
        try:
            socket, response = await WebSocket.accept(request)
            member = SharingMember(
                self._access_control, self._circles, self._guests, address
            )
            answer = partial(self._answer, member, address)
            await receive_member(socket, self._access_control.keys, answer)
        finally:
            members[address] -= 1
            if not members[address]:
                del members[address]
        return response

    async def _answer(
        self, member: SharingMember, address: str, request: SharingRequest
    ) -> SharingAnswer:
        """Answer requests about the collective map; pass the rest to `member`."""
        if not isinstance(request, AskRoot | AskBranches | AskNodes):
            return await member.answer(request)
        while not self._questions.take(address, self._access_control.steady_ms()):  # noqa: ASYNC110  # tokens come by the clock
            await asyncio.sleep(1 / QUESTIONS_PER_SECOND)
        try:
            return await self._map.answer(request)
        except StoreError:
            return SharingRefused(RefusalCause.BUSY)

    def _check_rate(self, request: web.Request) -> None:
        now_ms = self._access_control.steady_ms()
        if not self._questions.take(self._address(request), now_ms):
            raise web.HTTPTooManyRequests(headers={"Retry-After": "1"})

    def _address(self, request: web.Request) -> str:
        return visitor_address(request, is_behind_proxy=self._is_behind_proxy)


class SharingMember:
    """The relay's side of a connection on which a member uploads a circle's records."""

    def __init__(
        self,
        access_control: AccessControl,
        circles: OpenCircles,
        guests: Guests,
        address: str,
    ) -> None:
        self._access_control = access_control
        self._circles = circles
        self._guests = guests
        self._address = address
        self._circle: CircleId | None = None
        self._founder: FounderVisit | None = None

    async def answer(self, request: SharingRequest) -> SharingAnswer:
        try:
            return await self._answer(request)
        except NotFoundError, PeerError:
            return SharingRefused(RefusalCause.UNKNOWN)
        except StoreError:
            return SharingRefused(RefusalCause.BUSY)

    async def _answer(self, request: SharingRequest) -> SharingAnswer:
        if isinstance(request, OpenCircleHere):
            return await self._open(request.founding, request.code)
        if isinstance(request, BringAnchor):
            return await self._anchor(request)
        circle = self._circle
        if circle is None:
            return SharingRefused(RefusalCause.MALFORMED)
        match request:
            case CompareRanges(kind, ranges):
                step = await self._circles.compare(circle, kind, ranges)
                return RangesCompared(tuple(step), await self._sums(circle))
            case BringItems(kind, contents):
                kept = await self._circles.keep(circle, kind, contents)
                return SharingDone(await self._sums(circle), kept.left_out)
            case _ if isinstance(request, FounderRequest) and self._founder:
                return await self._founder.answer(request)
            case _:
                return SharingRefused(RefusalCause.MALFORMED)

    async def _open(self, founding: bytes, code: str) -> SharingAnswer:
        """Admit a circle whose founding statement names this relay as its reader."""
        statement, keys = decode_founding(founding), self._access_control.keys
        reader = reading_relay(statement)
        if reader is None or reader.key != keys.public_key:
            return SharingRefused(RefusalCause.UNKNOWN)
        circle = CircleId(statement.hash)
        admission = await self._circles.tables.admission(circle)
        if admission is None:
            found = await self._admit(circle, code, is_on_map=reader.is_on_map)
            if isinstance(found, RefusalCause):
                return SharingRefused(found)
            admission = found
            await self._circles.add(founding, admission.sponsor)
        self._circle = circle
        self._founder = FounderVisit(self._guests, founding)
        receipt = receipt_of(keys, admission)
        return SharingDone(await self._sums(circle), receipt=receipt)

    async def _admit(
        self, circle: CircleId, code: str, *, is_on_map: bool
    ) -> CircleAdmission | RefusalCause:
        """Check the code presented for a circle that the relay does not store yet."""
        keys = self._access_control.keys
        if (earlier := admission_by(keys, circle, code)) is not None:
            return earlier
        sponsor = sponsor_of(keys, code) if is_on_map else None
        if sponsor is not None:
            is_over = await self._circles.tables.reader.read(is_revoked, sponsor)
            sponsor = None if is_over else sponsor
        # The access code is widely known, so it admits no circle to the map.
        given = "" if is_on_map else code
        refusal = self._access_control.judge_code(
            self._address, given, is_right=bool(sponsor)
        )
        return CircleAdmission(circle, sponsor) if refusal is None else refusal

    async def _sums(self, circle: CircleId) -> SharedSums:
        statements, contributions, votes, moderation = (
            SetSummary(each.count, each.total.to_bytes(ID_BYTES))
            for each in await self._circles.sums(circle)
        )
        return statements, contributions, votes, moderation

    async def _anchor(self, request: BringAnchor) -> SharingAnswer:
        """Store an anchor from an open circle's member or an access code holder.

        Otherwise strangers could fill the disk, as everybody can make pseudonyms.
        """
        anchor = read_anchor(request.anchor)
        circle, tables = CircleId(anchor.circle), self._circles.tables
        if not await self._circles.has_member(circle, AuthorKey(anchor.author)):
            refusal = self._access_control.judge_code(self._address, request.code)
            if refusal is not None:
                return SharingRefused(refusal)
        await tables.add_anchor(NewAnchor(anchor, request.anchor))
        newest: dict[bytes, bytes] = {}
        for signed in await tables.anchors(circle):
            newest.setdefault(read_anchor(signed).author, signed)
        return AnchorsHeld(tuple(newest.values())[:MAX_ANCHORS])


def _shown(anchor: Anchor) -> dict[str, object]:
    return {
        "author": anchor.author.hex(),
        "result_hash": anchor.result_hash.hex(),
        "fingerprint": anchor.fingerprint.hex(),
        "contributions": anchor.contributions,
        "time_ms": anchor.time_ms,
    }
