"""Passes the requests of a phone on to the API of this daemon, and the answers back.

So a phone meets the same checks and limits as a browser on this machine. Rule: a phone
chooses neither the host nor the token, and only the headers that are named here.
"""

import asyncio
import json
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager, suppress
from typing import Any, Final

import msgspec
from aiohttp import ClientError, ClientSession, ClientTimeout, hdrs
from yarl import URL

from crdt.errors import ConflictError, MalformedError
from fractality_client.messages import Message
from transport.phones.frames import (
    PART_BYTES,
    WINDOW_PARTS,
    FrameKind,
    RequestHead,
    phone_frame,
    read_content,
)

MAX_REQUESTS: Final = 64
"""Concurrent requests per connection."""
OUTBOX: Final = "/v1/phones/outbox"
_ASKED: Final = frozenset({"content-type", "if-match", "idempotency-key", "range"})
_TOLD: Final = ("Content-Type", "ETag")
_UNAVAILABLE: Final = Message(
    "phone.outbox_unavailable", "The outbox of a phone cannot be accepted now."
)
type _Send = Callable[[bytes], Awaitable[None]]


@asynccontextmanager
async def api_as(port: int, token: str) -> AsyncIterator[ClientSession]:
    """Yield an API client that authenticates with a phone's token."""
    async with ClientSession(
        f"http://127.0.0.1:{port}",
        headers={hdrs.AUTHORIZATION: f"Bearer {token}"},
        timeout=ClientTimeout(total=None),
    ) as api:
        yield api


async def hand_in(api: ClientSession, entry: bytes | None) -> int:
    """Submit a personal-space outbox entry, if any; return the last accepted number.

    Raises `MalformedError` for an invalid entry, `ConflictError` to retry later.
    """
    body = None if entry is None else _whole(entry)
    with suppress(ClientError):
        async with api.request("POST" if body else "GET", OUTBOX, data=body) as answer:
            if answer.ok:
                return int((await answer.json())["taken"])
            if answer.status in {400, 413, 422}:
                raise MalformedError("An entry of a phone is malformed.")
    raise ConflictError(_UNAVAILABLE)


async def replay(
    api: ClientSession, request: str, body: str, space: str, idempotency_key: str
) -> dict[str, Any] | None:
    """Send a request that a phone made offline, such as "POST /v1/batch".

    Return the last line of the answer, or None if the request was refused. Raises
    `ConflictError` to retry later.
    """
    method, path = request.split()
    with suppress(ClientError):
        async with api.request(
            method,
            URL(f"{path}?space={space}" if space else path, encoded=True),
            data=_whole(body.encode()),
            headers={"Idempotency-Key": idempotency_key},
        ) as answer:
            if answer.status in {400, 404, 409, 413, 422}:
                return None
            lines = (await answer.read()).splitlines() or [b"{}"]
            if answer.ok and (last := json.loads(lines[-1])).get("done", True):
                return dict(last)
    raise ConflictError(_UNAVAILABLE)


async def offer(api: ClientSession, entry: bytes, space: str) -> None:
    """Submit an outbox entry to a shared space, which may be gone or refuse it.

    The phone keeps it in any case, and learns the result on its next connection.
    """
    with suppress(ClientError):
        async with api.post(OUTBOX, params={"space": space}, data=_whole(entry)):
            pass


async def _whole(entry: bytes) -> AsyncIterator[bytes]:
    yield entry


class Tunnel:
    """The open API requests of one phone connection."""

    def __init__(
        self, api: ClientSession, send: _Send, tasks: asyncio.TaskGroup
    ) -> None:
        self._api = api
        self._send = send
        self._tasks = tasks
        self._open: dict[int, tuple[asyncio.Task[None], asyncio.Queue[bytes]]] = {}

    def receive(self, kind: int, number: int, content: bytes) -> None:
        """Handle a frame from the phone, or raise `MalformedError`."""
        task, parts = self._open.get(number, (None, asyncio.Queue[bytes]()))
        if kind == FrameKind.HEAD:
            if task is not None or len(self._open) >= MAX_REQUESTS:
                raise MalformedError("A phone has too many requests open.")
            head = read_content(content, RequestHead)
            task = self._tasks.create_task(self._serve(number, head, parts))
            self._open[number] = task, parts
        elif kind == FrameKind.PART:
            if parts.qsize() >= WINDOW_PARTS:
                raise MalformedError("A phone sends more than was taken.")
            parts.put_nowait(content)
        elif kind == FrameKind.CANCEL and task is not None:
            del self._open[number]
            task.cancel()

    async def _serve(
        self, number: int, head: RequestHead, parts: asyncio.Queue[bytes]
    ) -> None:
        headers = {name: head.headers[name] for name in _ASKED & head.headers.keys()}
        last = FrameKind.CANCEL
        with suppress(ClientError, ValueError):  # broken response or invalid path
            async with self._api.request(
                head.method,
                URL(head.path, encoded=True),
                headers={**headers, hdrs.CONTENT_LENGTH: str(head.size)},
                data=self._body(number, head.size, parts) if head.size else None,
                allow_redirects=False,
            ) as answer:
                told = {x: answer.headers[x] for x in _TOLD if x in answer.headers}
                said = msgspec.json.encode({"status": answer.status, "headers": told})
                await self._send(phone_frame(FrameKind.HEAD, number, said))
                async for part in answer.content.iter_chunked(PART_BYTES):
                    await self._send(phone_frame(FrameKind.PART, number, part))
                last = FrameKind.END
        self._open.pop(number, None)
        await self._send(phone_frame(last, number))

    async def _body(
        self, number: int, size: int, parts: asyncio.Queue[bytes]
    ) -> AsyncIterator[bytes]:
        """Yield the body of request `number`, acknowledging each part to the phone.
        Bytes beyond `size` are dropped: the API would read them as another request.
        """
        while size > 0:
            part = (await parts.get())[:size]
            size -= len(part)
            yield part
            await self._send(phone_frame(FrameKind.TAKEN, number))
