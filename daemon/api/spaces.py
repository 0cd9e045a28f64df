"""Routes of spaces: list, make, join and leave them; invite and remove members."""

from collections.abc import AsyncIterator, Iterator
from contextlib import asynccontextmanager, contextmanager
from http import HTTPStatus
from typing import Annotated, Final, Literal, cast

import msgspec
from aiohttp import web

from crdt.confidential import Confidential
from crdt.errors import ConflictError, NotFoundError
from crdt.graph.records import MINOR_TYPES
from crdt.ids import format_id
from crdt.roster.member_names import device_part, member_of
from crdt.roster.roster import Role
from crdt.store.phones import Phone
from daemon.api.devices.pairing import Opened, open_invitation
from daemon.api.graph.vaults import shared_parts
from daemon.api.problems import ProblemError
from daemon.api.routing import Call, json_response, route
from daemon.api.service import Service
from daemon.api.shapes import Request
from daemon.formats.timestamps import format_time
from daemon.spaces import members
from daemon.spaces.choices import choose_to_follow, leave_space
from daemon.spaces.following import wants_to_follow
from daemon.spaces.founding import add_own_relays, found_shared_space
from daemon.spaces.installing import is_stuck_as_reader
from daemon.spaces.invitations import SpaceInvitations
from daemon.spaces.open_space import own_member
from daemon.spaces.roles import change_role
from daemon.spaces.spaces import SharedSpace
from daemon.spaces.waiting_joins import WaitingSpace
from daemon.sync.pairing.afar import parse_place
from daemon.sync.pairing.joining import PairingLostError
from fractality_client.messages import Message, message_of
from fractality_client.shapes import WithMessages
from transport.pairing.invitation_text import find_invitation, parse_pasted

_SETTLE_SECONDS: Final = 5.0


class MemberDevice(msgspec.Struct, frozen=True):
    """A device of a member."""

    id: str
    name: str
    online: bool


class SpaceMemberDocument(msgspec.Struct, frozen=True):
    """A person in a shared space."""

    name: str
    role: str
    """`admin`, `writer` or `reader`."""
    is_me: bool
    devices: list[MemberDevice]


class OpenSpaceInvitation(msgspec.Struct, frozen=True):
    """An invitation of this device that lasts for days, and is not used yet."""

    member: str
    role: str
    expires_at: str


class SpaceRequest(WithMessages, frozen=True):
    """A request to join a space, which waits until its inviter is online."""

    id: str
    name: str
    inviter: str
    expires_at: str
    refusal: str | None
    """Why joining has failed; null while the request waits."""


class SpaceDocument(WithMessages, frozen=True):
    """The personal space, or a shared one."""

    id: str
    name: str
    """The space's name, or its id if its store could not be opened."""
    personal: bool
    role: str | None
    """Of this device: `admin`, `writer`, `reader` or `removed`; null if it is closed,
    or waits to be admitted."""
    me: str | None
    """The name by which the other members know this person."""
    closed: str | None
    """Why the space could not be opened, or has failed."""
    nodes: int
    members: list[SpaceMemberDocument]
    notes: int = 0
    """The number of nodes other than attachments, tags and placeholders."""
    files: int = 0
    """The number of attachments."""
    invitations: list[OpenSpaceInvitation] = msgspec.field(default_factory=list)


class OtherSpace(msgspec.Struct, frozen=True):
    """A space of the person that this device is not in."""

    id: str
    name: str
    following: bool
    """Whether this device has asked to join."""


class SharedVaultFolder(msgspec.Struct, frozen=True):
    """The notes folder of a shared space, inside a personal one."""

    space: str
    source: str
    """The folder's source name in the shared space."""
    path: str
    """Its place in the personal tree; it begins with the source of the vault."""


class SpaceList(msgspec.Struct, frozen=True):
    """The spaces of this device, the personal one first."""

    items: list[SpaceDocument]
    elsewhere: list[OtherSpace]
    next: None = None
    folders: list[SharedVaultFolder] = []
    requests: list[SpaceRequest] = []


class SpaceContent(Request, frozen=True):
    """A new shared space."""

    name: str
    member: str
    """The name by which the other members will know the founder."""
    device: str | None = None
    """The name by which they will know this device; by default `computer`."""
    relays: bool = False
    """Whether it also uses the relays of the personal space."""


class FoundedSpace(Confidential, frozen=True):
    """A new shared space."""

    space: SpaceDocument
    words: str
    """Its own recovery phrase. It need not be kept: the person's covers the space."""
    failed_relays: dict[str, str]
    """Why relays were not added, by their addresses."""


class RoleContent(Request, frozen=True):
    """The new role of a member."""

    role: Literal["admin", "writer", "reader"]


class FollowContent(Confidential, Request, frozen=True):
    """The options for adding this device to a shared space that its person is in."""

    words: str | None = None
    """The person's recovery phrase, if no other device of theirs is in it any more."""
    force: bool = False
    """Whether to first delete the copy left by a removal, with its unsent changes."""


class MemberContent(Request, frozen=True):
    """Whom to invite: a new member, or a further device of one."""

    member: str
    role: Literal["admin", "writer", "reader"] | None = None
    """By default the role that the member has, or else `writer`."""
    days: Annotated[int, msgspec.Meta(ge=1, le=30)] | None = None
    """How long the invitation to paste lasts; by default ten minutes, like the code."""


class SpaceCode(Confidential, Request, frozen=True):
    """The code of an invitation to a shared space."""

    code: str
    endpoint: str | None = None
    """Address of the inviter or its relay; else the local network is searched."""


class SpaceOffer(msgspec.Struct, frozen=True):
    """What an invitation offers. Nothing is joined yet."""

    name: str
    role: str
    member: str
    """The name by which the others will know this person."""
    inviter: str


class AcceptContent(Request, frozen=True):
    """The acceptance of an invitation to a shared space."""

    device: str | None = None
    """The name by which the others will know this device; by default `computer`."""


class RequestContent(Confidential, AcceptContent, frozen=True, kw_only=True):
    """The acceptance of an invitation that lasts for days."""

    code: str


class LeaveQuery(Request, frozen=True):
    """Whether to skip the safety checks when leaving a shared space."""

    force: bool = False
    """Leave even with changes that nobody else has, or as the only admin."""
    space: str | None = None


@route("GET /v1/spaces", "List the spaces", {200: SpaceList}, phones=True)
async def list_spaces(call: Call) -> web.Response:
    """Return the personal space, and the shared ones by name."""
    service, holder = call.service, call.holder
    shared = [
        _document(each)
        for each in await service.spaces.all()
        if not isinstance(holder, Phone) or each.id in holder.spaces
    ]
    personal = SpaceDocument(
        id=service.space,
        name=service.identity.person_name,
        personal=True,
        role=_own_role(service),
        me=None,
        closed=None,
        nodes=service.owner.replica.totals.nodes,
        notes=_count_notes(service),
        files=service.reader.count_of_type("file"),
        members=[],
    )
    shared.sort(key=lambda each: (each.name.casefold(), each.id))
    person = service.coordinator.person
    elsewhere = [
        OtherSpace(space, record.name, wants_to_follow(person, space))
        for space, record in sorted(person.elsewhere().items())
        if not isinstance(holder, Phone)
    ]
    folders = [
        SharedVaultFolder(each.space, each.source, f"{each.vault}/{each.path}")
        for each in shared_parts(call)
    ]
    waiting = (
        () if isinstance(holder, Phone) else service.waiting_spaces.requests.values()
    )
    requests = [*map(_request_document, waiting)]
    return json_response(
        SpaceList([personal, *shared], elsewhere, None, folders, requests)
    )


@route("POST /v1/spaces", "Make a shared space", {201: FoundedSpace})
async def post_space(call: Call, body: SpaceContent) -> web.Response:
    """Make a shared space, with this device as its first admin."""
    coordinator = call.service.coordinator
    space, words = await found_shared_space(
        coordinator, body.name, body.member, body.device
    )
    with space.using() as service:
        failed = (
            await add_own_relays(coordinator.person, service) if body.relays else {}
        )
    await coordinator.wait_settled(_SETTLE_SECONDS)
    return json_response(
        FoundedSpace(_document(space), words, failed), HTTPStatus.CREATED
    )


@route("POST /v1/spaces/joining", "Get what an invitation offers", {200: SpaceOffer})
async def post_joining(call: Call, body: SpaceCode) -> web.Response:
    """Reach the inviter, and return the offer. It waits for at most ten minutes."""
    link, given = parse_pasted(body.code), body.endpoint
    address = None if given is None else parse_place(given, "endpoint")
    with _lost_as_unavailable():
        offer = await call.service.space_joiner.ask(link, address)
    inviter = member_of(offer.device_name)
    return json_response(
        SpaceOffer(offer.person_name, offer.role, offer.member, inviter)
    )


@route("POST /v1/spaces/joining/accept", "Join the offered space", {201: SpaceDocument})
async def post_acceptance(call: Call, body: AcceptContent) -> web.Response:
    """Join the space that was offered last."""
    with _lost_as_unavailable():
        space = await call.service.space_joiner.accept(body.device)
    await call.service.coordinator.wait_settled(_SETTLE_SECONDS)
    return json_response(_document(space), HTTPStatus.CREATED)


@route("POST /v1/spaces/joining/decline", "Decline the offered space", {204: None})
async def post_refusal(call: Call) -> web.Response:
    """Decline the offer, if there is one."""
    await call.service.space_joiner.decline()
    return web.Response(status=HTTPStatus.NO_CONTENT)


@route(
    "POST /v1/spaces/requests",
    "Join a space by an invitation that lasts for days",
    {201: SpaceDocument, 202: None},
)
async def post_request(call: Call, body: RequestContent) -> web.Response:
    """Join the space of an invitation. If its inviter is off, the request waits at an
    ntfy server, and the answer is 202.
    """
    text = find_invitation(body.code)
    with _lost_as_unavailable():
        space = await call.service.waiting_spaces.add(text, body.device)
    if space is None:
        return web.Response(status=HTTPStatus.ACCEPTED)
    await call.service.coordinator.wait_settled(_SETTLE_SECONDS)
    return json_response(_document(space), HTTPStatus.CREATED)


@route("DELETE /v1/spaces/requests/{id}", "Withdraw a request to join", {204: None})
async def delete_request(call: Call) -> web.Response:
    """Stop waiting for an inviter, or forget why joining has failed."""
    waiting = call.service.waiting_spaces
    if call.path["id"] not in waiting.requests:
        raise NotFoundError(Message("space.no_request", "No such request is waiting."))
    await waiting.withdraw(call.path["id"])
    return web.Response(status=HTTPStatus.NO_CONTENT)


@route("POST /v1/spaces/{id}/invitations", "Invite a person to a space", {201: Opened})
async def post_space_invitation(call: Call, body: MemberContent) -> web.Response:
    """Open an invitation for one device, in place of any that is open."""
    async with _using(call) as service:
        role = None if body.role is None else Role(body.role)
        offer = members.offer_for(service.mesh.view, body.member, role)
        await members.prepare_for_newcomer(service, offer.member)
        lasting = (
            await _invitations(service).issue(offer, body.days) if body.days else None
        )
        opened = await open_invitation(service, offer, lasting)
        return json_response(opened, HTTPStatus.CREATED)


@route(
    "DELETE /v1/spaces/{id}/invitations/{name}",
    "Revoke a person's invitation",
    {204: None},
)
async def delete_space_invitation(call: Call) -> web.Response:
    """End the invitation that lasts for days, and the code that was shown with it."""
    async with _using(call) as service:
        await service.peering.pairing.cancel(call.path["name"])
        await _invitations(service).revoke(call.path["name"])
    return web.Response(status=HTTPStatus.NO_CONTENT)


@route(
    "DELETE /v1/spaces/{id}/members/{name}",
    "Remove a person from a space",
    {200: SpaceDocument},
)
async def delete_space_member(call: Call) -> web.Response:
    """Remove all devices of a member; new changes are encrypted with a new key."""
    async with _using(call) as service:
        pairing = service.peering.pairing
        await members.remove_member(service.devices, pairing, call.path["name"])
        return json_response(_open_document(service))


@route(
    "PATCH /v1/spaces/{id}/members/{name}",
    "Change a member's role",
    {200: SpaceDocument},
)
async def patch_space_member(call: Call, body: RoleContent) -> web.Response:
    """Give all devices of a member another role; they keep their copies."""
    async with _using(call) as service:
        await change_role(service, call.path["name"], Role(body.role))
        await service.peering.pairing.cancel(call.path["name"])
        return json_response(_open_document(service))


@route("POST /v1/spaces/{id}/follow", "Join a space of the person's", {204: None})
async def post_follow(call: Call, body: FollowContent) -> web.Response:
    """Start adding this device to one of its person's shared spaces, without a code.
    `/v1/attention` shows what the joining waits for.
    """
    async with call.service.coordinator.changing() as person:
        await choose_to_follow(person, call.path["id"], body.words, discards=body.force)
    return web.Response(status=HTTPStatus.NO_CONTENT)


@route("DELETE /v1/spaces/{id}", "Leave a space", {204: None})
async def delete_space(call: Call, query: LeaveQuery) -> web.Response:
    """Leave a shared space on this device only, and delete its copy here. It does not
    rejoin automatically.
    """
    is_elsewhere = call.path["id"] in call.service.coordinator.person.elsewhere()
    if not is_elsewhere:
        await _named(call)
    if not (query.force or is_elsewhere):
        async with _using(call) as service:
            await service.peering.handover.before_stop()
            await members.check_leaving(service.devices, service.files)
    async with call.service.coordinator.changing() as person:
        await leave_space(person, call.path["id"])
    call.service.access.phones.forget_space(call.path["id"])
    await call.service.access.store_if_possible()
    return web.Response(status=HTTPStatus.NO_CONTENT)


async def _named(call: Call) -> SharedSpace[Service]:
    if call.path["id"] == call.service.space:
        message = Message(
            "space.personal",
            "That is your personal space. It has only your own devices, and you cannot"
            " leave it.",
        )
        raise ConflictError(message)
    return await call.service.spaces.get(call.path["id"])


@asynccontextmanager
async def _using(call: Call) -> AsyncIterator[Service]:
    with (await _named(call)).using() as service:
        yield service


@contextmanager
def _lost_as_unavailable() -> Iterator[None]:
    try:
        yield
    except PairingLostError as error:
        raise ProblemError(HTTPStatus.SERVICE_UNAVAILABLE, message_of(error)) from None


def _invitations(shared: Service) -> SpaceInvitations:
    return cast("SpaceInvitations", shared.invitations)


def _request_document(request: WaitingSpace[Service]) -> SpaceRequest:
    said = request.invitation
    until = format_time(said.expires_ms)
    return SpaceRequest(request.id, said.name, said.inviter, until, request.refusal)


def _count_notes(service: Service) -> int:
    others = sum(map(service.reader.count_of_type, MINOR_TYPES))
    return max(0, service.owner.replica.totals.nodes - others)


def _own_role(service: Service) -> str | None:
    own = service.mesh.view.member(service.identity.device)
    if own is not None and own.is_removed and is_stuck_as_reader(service):
        return "reader"
    return None if own is None else "removed" if own.is_removed else own.role.value


def _document(space: SharedSpace[Service]) -> SpaceDocument:
    if space.served is not None:
        return _open_document(space.served)
    return SpaceDocument(
        id=space.id,
        name=space.id,
        personal=False,
        role=None,
        me=None,
        closed=space.cause,
        nodes=0,
        members=[],
    )


def _open_document(service: Service) -> SpaceDocument:
    view, own = service.mesh.view, service.identity.device
    me = own_member(service)
    online = service.mesh.connections.linked | {own}
    return SpaceDocument(
        id=service.space,
        name=service.identity.person_name,
        personal=False,
        role=_own_role(service),
        me=me,
        closed=None,
        nodes=service.owner.replica.totals.nodes,
        notes=_count_notes(service),
        files=service.reader.count_of_type("file"),
        members=[
            SpaceMemberDocument(
                member.name,
                member.role.value,
                member.name == me,
                [
                    MemberDevice(
                        format_id(x.device),
                        device_part(view.name(x)),
                        x.device in online,
                    )
                    for x in member.devices
                ],
            )
            for member in members.members_of(view)
        ],
        invitations=[
            OpenSpaceInvitation(e.member, e.role.value, format_time(e.expires_ms))
            for e in _invitations(service).open
        ],
    )
