"""Routes for the body of a node: as a whole text, and live for Yjs clients."""

import asyncio
from http import HTTPStatus
from typing import TYPE_CHECKING, Final

from aiohttp import hdrs, web

from crdt.graph.commands import CreateBody, PutBody, text_tag
from crdt.properties.front_matter import may_have_front
from crdt.read_model.text_search.text_index import file_name
from daemon.api import shapes
from daemon.api.conditions import etag_header, matched_tags, only_creates
from daemon.api.graph.writes import write
from daemon.api.problems import ProblemError
from daemon.api.request_texts import read_text
from daemon.api.routing import Call, ScopedCall, route
from daemon.sync.live.editor import LEFT, NOT_BINARY, Editor
from daemon.sync.live.room import Room
from daemon.sync.live.y_protocol import MAX_MESSAGE_BYTES
from fractality_client.messages import Message

if TYPE_CHECKING:
    from daemon.formats.markdown.note_text import NoteText

_HEARTBEAT_SECONDS: Final = 20.0
_GRACE_SECONDS: Final = 1.0
"""Time for a disconnected client to read the last messages, and to confirm the end."""


@route(
    "GET /v1/nodes/{key}/body",
    "Read the body of a node",
    {200: "text/plain"},
    programs="read",
    phones=True,
)
async def get_body(call: ScopedCall) -> web.Response:
    """Return the body of a node."""
    text = await call.service.read(lambda reader: reader.body(call.path["key"]))
    return web.Response(
        text=text,
        content_type="text/plain",
        charset="utf-8",
        headers=etag_header(text_tag(text)),
    )


@route(
    "PUT /v1/nodes/{key}/body",
    "Replace the body of a node",
    {204: None},
    stream="text/plain",
    programs="write",
    is_idempotent=True,
    conditions=("If-Match", "If-None-Match"),
)
async def put_body(call: ScopedCall, query: shapes.BodyQuery) -> web.Response:
    """Replace the body of a node; an empty one removes it.

    `If-Match` with the entity tag of the text that the writer read, or the name of a
    `source`, keeps what others wrote since then.
    """
    text = await read_text(call)
    base = ",".join(matched_tags(call.request))  # several tags match no base: 409
    kind = CreateBody if only_creates(call.request) else PutBody
    service, node = call.service, call.service.reader.node(call.path["key"])
    is_linked = query.links is not None or bool(file_name(node))
    former, given = "", None
    if is_linked or may_have_front(text):
        former = await service.read(lambda reader: reader.body(node.key))
    if may_have_front(text) and (
        given := await _split_off(call, node.key, text, former)
    ):
        text = given.body
    await write(call, kind(node.key, text, base, query.source))
    if given:
        await service.wikilinks.run(lambda each: each.replace_front(node.key, given))
    if is_linked or given:
        await service.wikilinks.link_edited(
            node.key, former, placeholders=query.links != "existing"
        )
    # Return the tag of the text that was sent, not of the merged text. The client has
    # not seen the merged text, so its next write with that tag would delete what others
    # wrote.
    headers = etag_header(text_tag(text))
    return web.Response(status=HTTPStatus.NO_CONTENT, headers=headers)


async def _split_off(
    call: ScopedCall, key: str, text: str, former: str
) -> NoteText | None:
    """Split a new body into front matter and text; return None unless the front matter
    is to become the node's properties.
    """
    from daemon.formats.markdown.notes import text_of  # these are slow to load
    from daemon.notes.moving.given_texts import takes_front

    given = await asyncio.to_thread(text_of, text.encode())
    is_taken = await call.service.wikilinks.run(
        lambda each: takes_front(each.linker.replica, key, given, former)
    )
    return given if is_taken else None


@route(
    "GET /v1/bodies/{key}",
    "Edit the body of a node live, by the y-websocket protocol",
    {101: None},
    takes_ticket=True,
)
async def edit_body(call: Call) -> web.WebSocketResponse:
    """Serve the body of a node over the y-websocket protocol."""
    service = call.service
    key = service.reader.node(call.path["key"]).key
    response = web.WebSocketResponse(
        timeout=_GRACE_SECONDS,
        heartbeat=_HEARTBEAT_SECONDS,
        compress=False,
        max_msg_size=MAX_MESSAGE_BYTES + 1,
    )
    if not response.can_prepare(call.request):
        raise ProblemError(
            HTTPStatus.UPGRADE_REQUIRED,
            Message(
                "request.websocket_needed",
                "This route needs a WebSocket connection from a y-websocket client. A"
                " reverse proxy must pass on the headers Upgrade and Connection.",
            ),
            headers={hdrs.UPGRADE: "websocket"},
        )
    room, editor = service.live_bodies.join(key)
    try:
        text = await service.read(lambda reader: reader.body(key))
        async with service.wikilinks.edited(key, text):
            await response.prepare(call.request)
            await _converse(call.request, response, room, editor)
    finally:
        service.live_bodies.leave(room, editor)
    return response


async def _converse(
    request: web.Request, response: web.WebSocketResponse, room: Room, editor: Editor
) -> None:
    async with asyncio.TaskGroup() as tasks:
        reading = tasks.create_task(_read(response, room, editor))
        writing = tasks.create_task(_write(response, editor))
        ending = await editor.wait_ended()
        reading.cancel()
        await asyncio.wait((writing,), timeout=_GRACE_SECONDS)
        writing.cancel()
    try:
        async with asyncio.timeout(2 * _GRACE_SECONDS):
            await response.close(code=ending.code, message=ending.reason.encode())
    except TimeoutError:
        if request.transport is not None:
            request.transport.abort()


async def _read(response: web.WebSocketResponse, room: Room, editor: Editor) -> None:
    async for message in response:
        if message.type is web.WSMsgType.BINARY:
            await room.receive(editor, message.data)
        else:
            editor.end(NOT_BINARY)
    editor.end(LEFT)


async def _write(response: web.WebSocketResponse, editor: Editor) -> None:
    try:
        while (message := await editor.next_message()) is not None:
            await response.send_bytes(message)
    except ConnectionError:
        editor.end(LEFT)
