"""The route that parses a pasted invitation: its kind, name, expiry and servers."""

from typing import Annotated, Literal

import msgspec
from aiohttp import web

from crdt.confidential import Confidential
from crdt.roster.statement_kinds import FoundCircle
from daemon.api.routing import Call, json_response, route
from daemon.api.shapes import Request
from daemon.circles.members.joining import founding_of
from daemon.formats.timestamps import format_time
from daemon.sync.pairing.invitation_topics import clients_for, works_from_anywhere
from transport.ntfy.servers import servers_in
from transport.pairing.circle_ticket import PREFIX, parse_ticket
from transport.pairing.invitation_text import (
    MAX_PASTED_CHARACTERS,
    find_invitation,
    parse_invitation,
    parse_pasted,
)

_LAST_MS = 2**47


class PastedText(Confidential, Request, frozen=True):
    """A text with an invitation, a ticket or a pairing code somewhere in it."""

    code: Annotated[str, msgspec.Meta(max_length=MAX_PASTED_CHARACTERS)]


class InvitationDocument(Confidential, frozen=True):
    """What an invitation says of itself."""

    code: str
    """The invitation alone, without the text around it."""
    kind: Literal["device", "space", "circle", "code"]
    """A `code` does not say whether it is for a device or a space."""
    name: str = ""
    """Of the inviting device, the space or the circle."""
    expires_at: str | None = None
    anywhere: bool = False
    """Whether it works from other networks than the inviter's."""
    needed_servers: list[str] = msgspec.field(default_factory=list)
    """Its ntfy servers, if this device uses none of them; see `PATCH /v1/internet`."""
    can_wait: bool = False
    """Whether it is for `POST /v1/spaces/requests`."""
    inviter: str = ""
    member: str = ""
    role: str = ""
    transfer_folder: str = ""
    """The name of the space's transfer folder, which the joiner should add."""


@route("POST /v1/invitations/read", "Read an invitation", {200: InvitationDocument})
async def read_invitation(call: Call, body: PastedText) -> web.Response:
    """Return what an invitation is for, and from where and until when it works."""
    text = find_invitation(body.code)
    if text.startswith(PREFIX):
        ticket = parse_ticket(text)
        founding = founding_of(ticket).body
        name = founding.name if isinstance(founding, FoundCircle) else ""
        until = format_time(min(ticket.expires_ms, _LAST_MS))
        found, places = (
            InvitationDocument(text, "circle", name, until),
            ticket.addresses,
        )
    elif (invitation := parse_invitation(text)) is not None:
        found = InvitationDocument(
            text,
            "space" if invitation.role else "device",
            invitation.name,
            format_time(invitation.expires_ms),
            can_wait=not invitation.code,
            inviter=invitation.inviter,
            member=invitation.member,
            role=invitation.role,
            transfer_folder=invitation.transfer_folder,
        )
        places = (*invitation.addresses, *(f"{each}#" for each in invitation.relays))
    else:
        link = parse_pasted(text)
        found = InvitationDocument(text, "code")
        places = (*link.addresses, *(f"{each}#" for each in link.relays))
    is_served = clients_for(call.service.internet, places)
    return json_response(
        msgspec.structs.replace(
            found,
            anywhere=works_from_anywhere(places),
            needed_servers=[] if is_served else servers_in(places),
        )
    )
