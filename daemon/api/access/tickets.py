"""The route that issues tickets, for clients that cannot send the token in a header."""

import re
from http import HTTPStatus
from typing import Annotated, Final

import msgspec
from aiohttp import web

from crdt.confidential import Confidential
from crdt.errors import InvalidError
from daemon.api.routing import Call, json_response, route
from daemon.api.shapes import Request
from daemon.formats.timestamps import format_time
from fractality_client.messages import Message

_PATH: Final = re.compile(r"/v1/(?:events|bodies/[^/?#]+|files/[0-9a-f]{64})")


class TicketContent(Request, frozen=True):
    """The path for which a ticket is wanted."""

    path: Annotated[str, msgspec.Meta(max_length=4096)]
    """`/v1/events`, `/v1/bodies/KEY` or `/v1/files/HASH`."""


class TicketDocument(Confidential, frozen=True):
    """A ticket. Send it as `?ticket=` with its path, until it expires."""

    ticket: str
    expires_at: str


@route(
    "POST /v1/tickets",
    "Get a ticket for a client that cannot send the token",
    {201: TicketDocument},
)
async def post_ticket(call: Call, body: TicketContent) -> web.Response:
    """Return a new ticket for one path, in the space that this request names."""
    if _PATH.fullmatch(body.path) is None:
        raise InvalidError(
            "path",
            Message(
                "ticket.invalid_path",
                "must be /v1/events, /v1/bodies/KEY or /v1/files/HASH",
            ),
        )
    service = call.service
    holder = "" if call.holder is None else call.holder.id
    ticket = service.access.tickets.issue(
        body.path, service.wall_ms(), holder, service.space
    )
    document = TicketDocument(ticket.secret, format_time(ticket.expires_ms))
    return json_response(document, HTTPStatus.CREATED)
