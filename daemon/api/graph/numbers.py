"""Routes that remember the numbers of a list, for the next command of a terminal."""

from http import HTTPStatus
from typing import Annotated

import msgspec
from aiohttp import web

from crdt.errors import NotFoundError
from crdt.ids import MAX_KEY_BYTES
from daemon.api import shapes
from daemon.api.routing import Call, json_response, route
from daemon.core.shown_numbers import MAX_NUMBERED
from fractality_client.messages import Message

Terminal = Annotated[str, msgspec.Meta(min_length=1, max_length=64)]


class ShownList(shapes.Request, frozen=True):
    """The keys of the nodes that a terminal shows, the first by the number 1."""

    terminal: Terminal
    """Any name that identifies the terminal from one command to the next."""
    keys: Annotated[
        list[Annotated[str, msgspec.Meta(max_length=MAX_KEY_BYTES)]],
        msgspec.Meta(max_length=MAX_NUMBERED),
    ]


class NumberQuery(shapes.Request, frozen=True):
    """A row number in the list of nodes that a terminal printed last."""

    terminal: Terminal
    number: Annotated[int, msgspec.Meta(ge=1, le=MAX_NUMBERED)]


class NumberedKey(msgspec.Struct, frozen=True):
    """The key of the node that has the number."""

    key: str


@route(
    "PUT /v1/numbers",
    "Remember the numbers of a list that a terminal shows",
    {204: None},
)
async def put_numbers(call: Call, body: ShownList) -> web.Response:
    """Store a terminal's latest list of nodes, so that commands accept row numbers."""
    call.service.numbers.show(body.terminal, body.keys)
    # Or an old number would still name a node there.
    for each in call.service.other_spaces():
        each.numbers.show(body.terminal, ())
    return web.Response(status=HTTPStatus.NO_CONTENT)


@route(
    "GET /v1/numbers",
    "Get the key that a terminal shows by a number",
    {200: NumberedKey},
)
async def get_number(call: Call, query: NumberQuery) -> web.Response:
    """Return the key that has a number in the last list of a terminal."""
    key = call.service.numbers.key(query.terminal, query.number)
    if key is None:
        message = Message(
            "list.number_not_found",
            "The last list of this terminal has no number {number}.",
            number=query.number,
        )
        raise NotFoundError(message)
    return json_response(NumberedKey(key))
