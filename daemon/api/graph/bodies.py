"""The WebSocket route on which Yjs clients edit the body of a node live."""

import asyncio
from http import HTTPStatus
from typing import Final

from aiohttp import hdrs, web

from daemon.api.problems import ProblemError
from daemon.api.routing import Call, route
from daemon.sync.live.editor import LEFT, NOT_BINARY, Editor
from daemon.sync.live.room import Room
from daemon.sync.live.y_protocol import MAX_MESSAGE_BYTES
from fractality_client.messages import Message

_HEARTBEAT_SECONDS: Final = 20.0
_GRACE_SECONDS: Final = 1.0
"""Time for a disconnected client to read the last messages, and to confirm the end."""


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
