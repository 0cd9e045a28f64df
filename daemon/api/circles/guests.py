"""Routes by which a founder runs the round for guests, and exports a circle's votes."""

import asyncio
import os
from contextlib import aclosing
from typing import Annotated, Final

import msgspec
from aiohttp import web

from consensus.guests.access import MAX_CODES
from consensus.guests.report import NOT_OPENED, GuestReport, GuestStances, JointOpinions
from consensus.guests.signed import GuestVote
from consensus.records.moderation import GuestAccess, SetGuestRound
from crdt.confidential import Confidential
from crdt.roster.circle_roster import circle_name
from daemon.api.circles.circles import circle_of
from daemon.api.circles.opinions import ReportQuery, records_document
from daemon.api.circles.polis_zip import zipped_tables
from daemon.api.conditions import begin_stream
from daemon.api.graph.batch import NDJSON
from daemon.api.routing import Call, json_response, route
from daemon.api.shapes import Request
from daemon.circles.members.circle import Circle
from daemon.circles.publishing.guests import GuestRound
from daemon.core.record_lines import record_lines
from transport.relay.guest_messages import MAX_PROPOSALS

_ZIP: Final = "application/zip"


class GuestSettings(Request, frozen=True):
    """Changes to a circle's guest voting; null fields stay unchanged."""

    access: GuestAccess | None = None
    is_open: bool | None = None
    is_report_public: bool | None = None


class CodesContent(Request, frozen=True):
    """How many one-time codes to make."""

    count: Annotated[int, msgspec.Meta(ge=1, le=MAX_CODES)]


class ProposalsContent(Request, frozen=True):
    """Whether to accept or delete texts that guests proposed."""

    ids: Annotated[
        list[Annotated[str, msgspec.Meta(pattern=r"^[0-9a-f]{64}\Z")]],
        msgspec.Meta(min_length=1, max_length=MAX_PROPOSALS),
    ]
    accept: bool


class GuestsDocument(msgspec.Struct, frozen=True):
    """The round for the guests of a circle. It is closed until a founder opens it."""

    url: str
    report_url: str
    access: GuestAccess
    is_open: bool
    is_report_public: bool
    codes: int
    """How many one-time codes were made."""
    pending: str | None
    """Why the relay may not know these settings yet. The daemon keeps trying."""


class GuestCode(Confidential, frozen=True):
    """A one-time code, and the link that contains it."""

    code: str
    url: str


class GuestCodesDocument(msgspec.Struct, frozen=True):
    """New one-time codes. They cannot be shown again."""

    items: list[GuestCode]
    pending: str | None
    """Why the relay does not know them yet. The daemon keeps trying."""


class ProposedText(msgspec.Struct, frozen=True):
    """A text that a guest has proposed."""

    id: str
    text: str


class ProposalsDocument(msgspec.Struct, frozen=True):
    """The proposals that wait for a founder, the oldest first."""

    items: list[ProposedText]


@route("GET /v1/circles/{id}/guests", "Get the round for guests", {200: GuestsDocument})
async def get_guests(call: Call) -> web.Response:
    """Return the link and the settings of the round for guests, to a founder."""
    circle = circle_of(call)
    return _described(circle, circle.sharing.cause if circle.sharing else None)


@route(
    "PUT /v1/circles/{id}/guests",
    "Open, change or close the round for guests",
    {200: GuestsDocument},
)
async def put_guests(call: Call, body: GuestSettings) -> web.Response:
    """Change the guest voting settings, and send them to the relay if it
    is reachable.
    """
    circle = circle_of(call)
    given = {k: v for k, v in msgspec.structs.asdict(body).items() if v is not None}
    decision = msgspec.structs.replace(_settings(circle), **given)
    return _described(circle, await GuestRound(circle).decide(decision))


@route(
    "POST /v1/circles/{id}/guests/codes",
    "Make one-time codes for guests",
    {201: GuestCodesDocument},
)
async def post_codes(call: Call, body: CodesContent) -> web.Response:
    """Return new codes. They are needed only while the round's access is `codes`."""
    guests = GuestRound(circle_of(call))
    codes, pending = await guests.issue_codes(body.count, os.urandom)
    items = [GuestCode(each, f"{guests.url}#code={each}") for each in codes]
    return json_response(GuestCodesDocument(items, pending), 201)


@route(
    "GET /v1/circles/{id}/guests/proposals",
    "List the texts that guests have proposed",
    {200: ProposalsDocument},
)
async def get_proposals(call: Call) -> web.Response:
    """Return the proposals that wait at the relay."""
    return _listed(await GuestRound(circle_of(call)).proposals())


@route(
    "POST /v1/circles/{id}/guests/proposals",
    "Accept or decline texts that guests have proposed",
    {200: ProposalsDocument},
)
async def post_proposals(call: Call, body: ProposalsContent) -> web.Response:
    """Put proposals to the vote, or delete them; return those that still wait."""
    ids = [*map(bytes.fromhex, body.ids)]
    return _listed(await GuestRound(circle_of(call)).settle(ids, accept=body.accept))


@route(
    "GET /v1/circles/{id}/guests/report",
    "Get the report of members and guests",
    {200: GuestReport},
)
async def get_guest_report(call: Call, query: ReportQuery) -> web.Response:
    """Return the report of all votes to a founder, and to members if it is public."""
    circle = circle_of(call)
    guests = GuestRound(circle, is_public=_settings(circle).is_report_public)
    return json_response(await guests.report())


@route(
    "GET /v1/circles/{id}/guests/records",
    "Get the file from which 'fractality verify' computes that report",
    {200: NDJSON},
)
async def get_guest_records(call: Call) -> web.StreamResponse:
    """Return the circle's records and the guests' signed votes, as lines of JSON."""
    circle = circle_of(call)
    guests = GuestRound(circle)
    response = web.StreamResponse(headers=_download(NDJSON, "records.jsonl"))
    async with aclosing(guests.votes()) as pages:
        async for page in pages:
            if not response.prepared:  # until here, an error has an answer of its own
                own = record_lines(msgspec.to_builtins(await records_document(circle)))
                await begin_stream(call.request, response)
                await response.write(
                    _lines([{"founding": guests.founding.hex()}, *own])
                )
            await response.write(await asyncio.to_thread(_vote_lines, guests.id, page))
    await response.write_eof()
    return response


@route(
    "GET /v1/circles/{id}/export",
    "Export texts and votes as CSV files in the format of Polis",
    {200: _ZIP},
)
async def get_tables(call: Call) -> web.Response:
    """Return a zip file of four tables. If the circle has guests, only to a founder."""
    circle, guests = circle_of(call), GuestStances({}, set())
    if circle.has_guests:
        guests = await GuestRound(circle).stances()
    members = await call.service.bridge.reporting.opinions(circle)
    name = circle_name(circle.records.roster)
    joint = await asyncio.to_thread(JointOpinions, members, guests)
    body = await asyncio.to_thread(zipped_tables, name, joint, call.service.wall_ms())
    return web.Response(body=body, headers=_download(_ZIP, "votes.zip"))


def _settings(circle: Circle) -> SetGuestRound:
    return circle.records.sets.moderation.guest_round or NOT_OPENED


def _described(circle: Circle, pending: str | None) -> web.Response:
    url, settings = GuestRound(circle).url, _settings(circle)
    return json_response(
        GuestsDocument(
            url=url,
            report_url=f"{url}#report",
            access=settings.access,
            is_open=settings.is_open,
            is_report_public=settings.is_report_public,
            codes=len(circle.records.sets.moderation.code_hashes),
            pending=pending,
        )
    )


def _listed(proposals: dict[bytes, str]) -> web.Response:
    items = [ProposedText(id_.hex(), text) for id_, text in proposals.items()]
    return json_response(ProposalsDocument(items))


def _download(media_type: str, name: str) -> dict[str, str]:
    disposition = f'attachment; filename="{name}"'
    return {"Content-Type": media_type, "Content-Disposition": disposition}


def _vote_lines(round_id: bytes, page: list[tuple[GuestVote, bool]]) -> bytes:
    return _lines(
        [
            {"guest_vote": vote.item(round_id).hex(), "has_code": has_code}
            for vote, has_code in page
        ]
    )


def _lines(documents: list[object]) -> bytes:
    return msgspec.json.Encoder().encode_lines(documents)
