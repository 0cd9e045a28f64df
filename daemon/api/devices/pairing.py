"""Routes of pairing: invite another device, or join the devices of a person."""

import asyncio
from collections.abc import Callable
from http import HTTPStatus
from pathlib import PurePath
from typing import TYPE_CHECKING, Annotated, Final, cast

import msgspec
from aiohttp import web

from crdt.confidential import Confidential
from crdt.errors import ConflictError
from crdt.ids import format_id
from crdt.keys.identity import check_name
from crdt.roster.member_names import member_of
from crdt.store.invitations import IssuedInvitation
from daemon.api.devices.devices import NamedId
from daemon.api.problems import ProblemError
from daemon.api.routing import Call, json_response, route
from daemon.api.service import Service
from daemon.api.shapes import Request
from daemon.formats.timestamps import format_time
from daemon.sync.pairing.afar import parse_place
from daemon.sync.pairing.invitation_topics import works_from_anywhere
from daemon.sync.pairing.joining import PairingLostError
from daemon.sync.pairing.nearby import endpoints, own_addresses
from daemon.sync.pairing.pairing import InvitationStatus, MemberOffer, OpenInvitation
from fractality_client.messages import Message, message_of
from fractality_client.shapes import WithMessages
from transport.pairing.invitation_text import (
    PastedInvitation,
    format_invitation,
    parse_pasted,
)

if TYPE_CHECKING:
    from transport.pairing.messages import OfferedRole

MAX_WAIT_SECONDS: Final = 30
_FOLDER_CHARACTERS: Final = 60
_PASTED_ADDRESSES: Final = 4


class Opened(Confidential, frozen=True):
    """A new invitation for one device."""

    code: str
    """The code to type on the new device."""
    qr: str
    """A QR code with `link`, as an SVG image."""
    link: str
    """The code together with the addresses of this device."""
    expires_at: str
    endpoint: str | None
    """Address of this device, needed if the new device does not find it."""
    endpoints: list[str]
    """`endpoint`, and an address in each other network that this device is in."""
    outer: str | None
    """Address of this device for a new device in another home, if it has one."""
    relay: str | None = None
    """Address of a relay at which this device waits, for one in another network."""
    invitation: str = ""
    """The text to paste on the other device, instead of the code and an address."""
    invitation_expires_at: str = ""
    anywhere: bool = False
    """Whether `invitation` works from other networks."""
    transfer_folder: str = ""
    """For a shared space: the name of the transfer folder that `invitation` names."""


class PairingStanding(WithMessages, frozen=True):
    """The status of the last invitation."""

    state: str
    """`none`, `open`, `joining`, `joined` or `ended`."""
    cause: str | None
    """Why the invitation ended, or why the last device could not join."""
    detail: str
    tries_left: int
    device: NamedId | None
    """The device that joined or is joining."""
    revision: int


class StandingQuery(Request, frozen=True):
    """Whether to wait for a change of the status (long polling)."""

    after: int | None = None
    """Answer as soon as the revision differs from this one."""
    wait: Annotated[float, msgspec.Meta(ge=0, le=MAX_WAIT_SECONDS)] = 0.0
    """Longest time to wait, in seconds."""
    space: str | None = None


class JoinContent(Confidential, Request, frozen=True):
    """The code of an invitation."""

    code: str
    """The code as it was typed, the link in the QR code, or a pasted invitation."""
    endpoint: str | None = None
    """Address of the inviter or its relay; else the local network is searched."""
    name: str | None = None
    """New name of this device; without it, the name stays."""
    again: bool = False
    """Whether a device of the same person joins anew, and keeps what it holds."""


class JoinedDocument(msgspec.Struct, frozen=True):
    """The new identity of this device; the daemon restarts with it at once."""

    person: NamedId
    device: NamedId
    """The inviting device."""
    joined_as: NamedId
    """The new id and the name of this device."""
    not_kept: list[str] = []
    """With `again`: a sentence on each part of the set-up that could not be kept."""


def _load_svg() -> Callable[[str], str]:
    """Import the library that draws QR codes; it is slow, so call this in a thread."""
    from daemon.sync.pairing.qr_code import svg

    return svg


@route("POST /v1/pairing", "Invite a device", {201: Opened})
async def post_pairing(call: Call) -> web.Response:
    """Open an invitation, in place of one that is open."""
    if call.service.mesh.view.this_device.is_removed:
        message = Message(
            "pairing.inviter_removed",
            "This device was removed from your devices, so it cannot invite another."
            " Use one of your remaining devices.",
        )
        raise ConflictError(message)
    return json_response(await open_invitation(call.service), HTTPStatus.CREATED)


async def open_invitation(
    service: Service,
    offer: MemberOffer | None = None,
    lasting: IssuedInvitation | None = None,
) -> Opened:
    """Open a pairing invitation for the person's own device or, with `offer`, for a
    member's. Its text to paste is that of `lasting`, if given.
    """
    svg = await asyncio.to_thread(_load_svg)
    opened = await service.peering.pairing.open(offer)
    outer = service.mesh.outer.state.address
    expires_ms = service.wall_ms() + opened.lifetime_ms
    pasted = _pasted(service, offer, lasting or opened, expires_ms)
    return Opened(
        invitation=format_invitation(pasted),
        invitation_expires_at=format_time(pasted.expires_ms),
        anywhere=bool(pasted.relays) or works_from_anywhere(pasted.addresses),
        transfer_folder=pasted.transfer_folder,
        code=opened.code,
        qr=svg(opened.link),
        link=opened.link,
        expires_at=format_time(expires_ms),
        endpoint=opened.endpoint,
        relay=opened.relay,
        endpoints=endpoints(service.mesh.device_addresses.peer_port),
        outer=None if outer is None else str(outer),
    )


def _pasted(
    service: Service,
    offer: MemberOffer | None,
    given: OpenInvitation | IssuedInvitation,
    expires_ms: int,
) -> PastedInvitation:
    mesh, identity = service.mesh, service.identity
    own = own_addresses(mesh.device_addresses.peer_port, mesh.outer)
    pasted = PastedInvitation(
        secret=given.secret,
        expires_ms=expires_ms,
        addresses=(*own[:_PASTED_ADDRESSES], *service.internet.addresses),
        name=identity.person_name if offer else identity.device_name,
        role=cast("OfferedRole", offer.role.value) if offer else "",
        member=offer.member if offer else "",
        inviter=member_of(identity.device_name) if offer else "",
        transfer_folder=_members_folder(service) if offer else "",
    )
    if isinstance(given, IssuedInvitation):
        return msgspec.structs.replace(pasted, expires_ms=given.expires_ms)
    relays = (given.relay,) if given.relay else ()
    return msgspec.structs.replace(pasted, code=given.code, relays=relays)


def _members_folder(service: Service) -> str:
    """Return the name of a shared space's transfer folder, if it has one.

    One for all spaces may be the person's own USB stick, so it counts only once another
    member uses it.
    """
    me = member_of(service.identity.device_name)
    names = (
        PurePath(each.path).name
        for each in service.peering.folders.reports()
        if not each.all_spaces or any(member_of(name) != me for name in each.devices)
    )
    return next(filter(None, names), "")[:_FOLDER_CHARACTERS]


@route("GET /v1/pairing", "Get the status of the invitation", {200: PairingStanding})
async def get_pairing(call: Call, query: StandingQuery) -> web.Response:
    """Return the status of the invitation, at once or after its next change."""
    pairing = call.service.peering.pairing
    if query.after is None:
        return json_response(_document(pairing.status()))
    status = await pairing.wait_changed(query.after, query.wait)
    return json_response(_document(status))


@route("DELETE /v1/pairing", "Cancel the invitation", {204: None})
async def delete_pairing(call: Call) -> web.Response:
    """Cancel the invitation."""
    await call.service.peering.pairing.cancel()
    return web.Response(status=HTTPStatus.NO_CONTENT)


@route(
    "POST /v1/pairing/join",
    "Make this device one of the inviting person's devices",
    {200: JoinedDocument},
)
async def post_join(call: Call, body: JoinContent) -> web.Response:
    """Make this device belong to the person who invited it."""
    link = parse_pasted(body.code)
    given = body.endpoint
    address = None if given is None else parse_place(given, "endpoint")
    name = call.service.identity.device_name if body.name is None else body.name
    check_name(name, "name")
    try:
        joined = await call.service.peering.joiner.join(
            link, address, name, is_again=body.again
        )
    except PairingLostError as error:
        raise ProblemError(HTTPStatus.SERVICE_UNAVAILABLE, message_of(error)) from None
    identity = joined.identity
    return json_response(
        JoinedDocument(
            person=NamedId(format_id(identity.person), identity.person_name),
            device=NamedId(format_id(joined.inviter), joined.inviter_name),
            joined_as=NamedId(format_id(identity.device), identity.device_name),
            not_kept=[*map(str, call.service.peering.joiner.not_kept)],
        )
    )


def _document(status: InvitationStatus) -> PairingStanding:
    return PairingStanding(
        state=status.state,
        cause=status.cause,
        detail=status.told,
        tries_left=status.tries_left,
        device=None if status.device is None else NamedId(*status.device),
        revision=status.revision,
    )
