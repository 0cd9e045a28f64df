"""Routes that found, join, show and leave circles, and manage their members."""

from collections.abc import Mapping
from http import HTTPStatus
from typing import Final

from aiohttp import web

from consensus.embedding.published_models import ENGLISH
from consensus.records.vote import PASS_MARK, Choice
from consensus.rule.parameters import Preset
from crdt.errors import InvalidError
from crdt.ids import AuthorKey
from crdt.roster.circle_roster import heir
from daemon.api.circles import shapes
from daemon.api.models import fitting_model
from daemon.api.routing import Call, json_response, route
from daemon.circles.members.circle import Circle
from daemon.circles.members.joining import NobodyAnswersError
from daemon.circles.members.overview import CircleView, MemberView
from daemon.circles.members.waiting_joins import WaitingCircle
from daemon.circles.publishing.question import question_of
from daemon.formats.timestamps import format_time
from daemon.sync.pairing.invitation_topics import works_from_anywhere
from fractality_client.messages import Message
from transport.pairing.circle_ticket import parse_ticket
from transport.pairing.invitation_text import find_invitation

_ONE = 10_000
_PRESET_NAMES: Final[Mapping[Preset, shapes.PresetName]] = {
    Preset.STRICT: "strict",
    Preset.BROAD: "broad",
    Preset.MULTILINGUAL: "multilingual",
    Preset.GRANITE: "granite",
}


@route("POST /v1/circles", "Found a circle", {201: shapes.CircleDocument})
async def post_circle(call: Call, body: shapes.CircleContent) -> web.Response:
    """Found a circle."""
    if body.preset is not None:
        preset = Preset[body.preset.upper()]
    else:
        is_english = await fitting_model(call) is ENGLISH
        preset = Preset.STRICT if is_english else Preset.GRANITE
    if (body.on_map or body.guests) and body.open_at is None:
        raise InvalidError(
            "on_map" if body.on_map else "guests",
            Message(
                "circle.relay_needed",
                "it needs the address of a relay to open the circle at",
            ),
        )
    asked = question_of(body.question, body.description)
    circle = await call.service.circles.found(
        body.name,
        preset,
        body.alias,
        body.open_at,
        is_on_map=body.on_map,
        has_guests=body.guests,
    )
    if asked.question or asked.description:
        await circle.records.decide(asked)
    return json_response(await circle_document(call, circle), HTTPStatus.CREATED)


@route(
    "GET /v1/circles",
    "List the circles of the person",
    {200: shapes.CircleList},
    phones=True,
)
async def list_circles(call: Call) -> web.Response:
    """Return every circle that this person is or was in."""
    found = await circle_documents(call)
    found.sort(key=lambda each: (each.state != "active", each.name, each.id))
    waiting = [_waiting_document(each) for each in call.service.circles.waiting.all]
    return json_response(shapes.CircleList(found, waiting=waiting))


@route(
    "GET /v1/circles/{id}", "Get a circle and its members", {200: shapes.CircleDocument}
)
async def get_circle(call: Call) -> web.Response:
    """Return one circle."""
    return json_response(await circle_document(call, circle_of(call)))


@route(
    "DELETE /v1/circles/{id}",
    "Leave a circle permanently",
    {200: shapes.CircleDocument},
)
async def leave_circle(call: Call) -> web.Response:
    """Leave a circle permanently; the person's contributions no longer count in it."""
    circle = circle_of(call)
    await circle.leave()
    return json_response(await circle_document(call, circle))


@route(
    "POST /v1/circles/{id}/invites",
    "Make a ticket for a circle",
    {201: shapes.InviteDocument},
)
async def post_invite(call: Call, body: shapes.InviteContent) -> web.Response:
    """Make a ticket with which others can join a circle."""
    ticket, expires_ms = await circle_of(call).invite(
        body.uses, body.valid_seconds, is_admin=body.admin
    )
    anywhere = works_from_anywhere(parse_ticket(ticket).addresses)
    document = shapes.InviteDocument(
        ticket, format_time(expires_ms), body.uses, anywhere
    )
    return json_response(document, HTTPStatus.CREATED)


@route(
    "DELETE /v1/circles/{id}/invites", "Revoke the tickets for a circle", {204: None}
)
async def delete_invites(call: Call) -> web.Response:
    """End all tickets that this device has given for a circle."""
    await circle_of(call).revoke_tickets()
    return web.Response(status=HTTPStatus.NO_CONTENT)


@route(
    "POST /v1/circles/join",
    "Join a circle with a ticket",
    {201: shapes.CircleDocument, 202: shapes.WaitingCircleDocument},
)
async def join_circle(call: Call, body: shapes.JoinCircleContent) -> web.Response:
    """Join a circle with a ticket.

    If the inviter's device does not answer, the request waits, if the ticket names a
    relay or an ntfy server. Then the answer is 202.
    """
    circles, ticket = call.service.circles, find_invitation(body.ticket)
    try:
        circle = await circles.join(
            ticket,
            body.alias,
            accepts_reader=body.accepts_reader,
            accepts_map=body.accepts_map,
            accepts_guests=body.accepts_guests,
        )
    except NobodyAnswersError:
        waiting = await circles.waiting.add(ticket, body.alias)
        if waiting is None:
            raise
        return json_response(_waiting_document(waiting), HTTPStatus.ACCEPTED)
    return json_response(await circle_document(call, circle), HTTPStatus.CREATED)


@route(
    "POST /v1/circles/{id}/anchors",
    "Anchor the consensus of a circle at a relay",
    {201: shapes.AnchorDocument},
)
async def post_anchor(call: Call, body: shapes.AnchorContent) -> web.Response:
    """Anchor the present consensus at a relay."""
    result_hash, differing = await circle_of(call).anchor(body.relay)
    document = shapes.AnchorDocument(
        result_hash.hex(), [each.hex() for each in differing]
    )
    return json_response(document, HTTPStatus.CREATED)


@route(
    "DELETE /v1/circles/{id}/members/{person}",
    "Remove a member permanently",
    {200: shapes.CircleDocument},
)
async def delete_member(call: Call) -> web.Response:
    """Remove a member permanently; if it is this person, leave the circle."""
    circle = circle_of(call)
    person = named_member(call)
    if person == circle.records.author:
        await circle.leave()
    else:
        await circle.remove(person)
    return json_response(await circle_document(call, circle))


@route(
    "POST /v1/circles/{id}/members/{person}/vouch",
    "Vouch for a member",
    {200: shapes.CircleDocument},
)
async def post_vouch(call: Call) -> web.Response:
    """Vouch for a member, who from then on begins a branch of invitations."""
    circle = circle_of(call)
    await circle.vouch(named_member(call))
    return json_response(await circle_document(call, circle))


@route(
    "POST /v1/circles/{id}/members/{person}/admin",
    "Make a member an admin",
    {200: shapes.CircleDocument},
)
async def post_circle_admin(call: Call) -> web.Response:
    """Give a member all rights of a founder, permanently. Only an admin can."""
    circle = circle_of(call)
    await circle.make_admin(named_member(call))
    return json_response(await circle_document(call, circle))


def circle_of(call: Call) -> Circle:
    """Return the circle that the path names, or raise `NotFoundError`."""
    return call.service.circles.circle(call.path["id"])


async def circle_documents(call: Call) -> list[shapes.CircleDocument]:
    """Return every circle that this person is or was in, as documents."""
    return [await circle_document(call, each) for each in call.service.circles.all()]


async def circle_document(call: Call, circle: Circle) -> shapes.CircleDocument:
    view = circle.overview()
    me = view.member(view.author)
    live = await circle.records.live_counts()
    moderation = circle.records.sets.moderation
    successor = heir(circle.records.roster, view.author)
    return shapes.CircleDocument(
        id=view.id.hex(),
        name=view.name,
        state=view.state,
        preset=_PRESET_NAMES[view.preset],
        mode="blind" if circle.sharing is None else "open",
        reader=_reader(circle),
        threshold=view.preset.value.join / _ONE,
        me=view.author.hex(),
        alias="" if me is None else me.alias,
        is_admin=me is not None and me.role != "member" and me.state == "member",
        counts=_counts(call, view, live),
        fingerprint=view.fingerprint.hex(),
        result_hash=None if view.result_hash is None else view.result_hash.hex(),
        links=view.links,
        in_step=view.is_in_step,
        cause=view.cause,
        fix=view.fix,
        checks=_checks(call, view),
        members=[
            _member_document(each, live.get(each.author, 0))
            for each in sorted(
                view.members, key=lambda each: (each.state != "member", each.alias)
            )
        ],
        question=moderation.question,
        description=moderation.description,
        has_guests=circle.has_guests,
        shows_guest_votes=_shows_guest_votes(circle),
        new_posts=len(circle.records.arrivals.unseen()) if circle.is_active else 0,
        new_replies=len(circle.records.replies.news()) if circle.is_active else 0,
        is_only_admin=successor is not None,
        successor=None if successor is None else circle.alias(successor),
        has_votes=any(
            each.choice is not Choice.WITHDRAW or PASS_MARK in each.names
            for each in circle.records.sets.votes
        ),
        connecting=view.is_connecting,
        language_warning=await circle.language.warning(),
    )


def _waiting_document(waiting: WaitingCircle) -> shapes.WaitingCircleDocument:
    return shapes.WaitingCircleDocument(waiting.id.hex(), waiting.name, waiting.refusal)


def _checks(call: Call, view: CircleView) -> shapes.ChecksDocument:
    checks = call.service.checks(view.id)
    return shapes.ChecksDocument(
        state=checks.state.value,
        unchecked=checks.unchecked,
        forged=checks.forged,
        cause=checks.cause,
    )


def _counts(
    call: Call, view: CircleView, live: Mapping[AuthorKey, int]
) -> shapes.CountsDocument:
    present = [each.author for each in view.members if each.state == "member"]
    known = call.service.bridge.known(view.id)
    return shapes.CountsDocument(
        members=len(present),
        contributions=sum(live.get(author, 0) for author in present),
        mine=live.get(view.author, 0) if view.author in present else 0,
        votes=view.votes,
        consensus=None if known is None else len(known),
        hidden=view.hidden,
        mine_hidden=view.own_hidden,
    )


def _member_document(member: MemberView, contributions: int) -> shapes.MemberDocument:
    return shapes.MemberDocument(
        id=member.author.hex(),
        alias=member.alias,
        is_me=member.is_me,
        role=member.role,
        inviter=None if member.inviter is None else member.inviter.hex(),
        vouched=member.is_vouched,
        state=member.state,
        online=member.links > 0,
        devices=member.devices,
        contributions=contributions,
    )


def named_member(call: Call) -> AuthorKey:
    """Return the member whose id is in the path."""
    text = call.path["person"]
    try:
        found = bytes.fromhex(text)
    except ValueError:
        found = b""
    if len(found) != 32:
        raise InvalidError(
            "person",
            Message(
                "circle.invalid_member_id", "must be a member's id of 64 hex digits"
            ),
        )
    return AuthorKey(found)


def _reader(circle: Circle) -> shapes.ReaderDocument | None:
    sharing = circle.sharing
    if sharing is None:
        return None
    return shapes.ReaderDocument(
        sharing.reader.address,
        sharing.has_everything,
        sharing.cause,
        sharing.reader.is_on_map,
    )


def _shows_guest_votes(circle: Circle) -> bool:
    sets = circle.records.sets
    settings = sets.moderation.guest_round
    return settings is not None and (
        settings.is_report_public or circle.records.author in sets.founders
    )
