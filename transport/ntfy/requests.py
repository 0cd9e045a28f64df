"""The HTTP requests to one ntfy server. Each raises `NtfyError` if it fails."""

import asyncio
import ssl
import time
from collections.abc import AsyncGenerator, AsyncIterator, Awaitable, Callable, Mapping
from contextlib import AsyncExitStack, asynccontextmanager, suppress
from importlib import import_module
from typing import TYPE_CHECKING, Final

import msgspec

from fractality_client.platform.tls import client_context
from transport.dialing.reasons import RelayFailure
from transport.ntfy.refusals import MAX_RETRY_SECONDS, NtfyError, NtfyRefusal
from transport.ntfy.servers import NtfyServer
from transport.relay.failures import RelayError

if TYPE_CHECKING:
    from aiohttp.client import ClientResponse, ClientSession, ClientWebSocketResponse

REQUEST_SECONDS: Final = 8.0
HEARTBEAT_SECONDS: Final = 30.0
CLOSE_SECONDS: Final = 1.0
"""How long a server may take to notice that a connection is closed."""
STREAM_SECONDS: Final = 150.0
"""A stream that is silent for so long is dead: ntfy sends a keepalive every 45 s."""
_MAX_EVENT_BYTES: Final = 16 * 1024
_HEADERS: Final = {"Cache": "no", "Firebase": "no"}
"""Otherwise the server stores each message, and passes it on to Google."""
_SLOW_IMPORTS: Final = (
    "aiohttp.client",
    "urllib.request",
    "transport.relay.tunnel",
    "transport.relay.websocket",
)


class _ErrorBody(msgspec.Struct, frozen=True):
    code: int


class NtfyRequests:
    """Publishes and subscribes. The first request must be a subscription."""

    def __init__(self, server: NtfyServer) -> None:
        self._server = server
        self._context: ssl.SSLContext | None = None

    async def post(self, topic: str, text: bytes) -> None:
        async def post(session: ClientSession) -> None:
            async with session.post(
                f"{self._server.url}/{topic}",
                data=text,
                headers=_HEADERS,
                ssl=self._context or True,
                allow_redirects=False,
            ) as answer:
                await _check(answer)

        async with self._requested(post):
            pass

    async def websocket(self, topics: str) -> AsyncGenerator[str | bytes]:
        """Yield the events of a WebSocket as JSON, beginning with `open`."""

        async def connect(session: ClientSession) -> ClientWebSocketResponse:
            from aiohttp.client import ClientWSTimeout

            return await session.ws_connect(
                f"{self._server.url}/{topics}/ws",
                ssl=self._context or True,
                timeout=ClientWSTimeout(ws_close=CLOSE_SECONDS),
                heartbeat=HEARTBEAT_SECONDS,
                max_msg_size=_MAX_EVENT_BYTES,
            )

        await self._prepare()
        async with self._requested(connect) as socket, socket:
            event = await socket.receive(REQUEST_SECONDS)
            while isinstance(event.data, str):
                yield event.data
                event = await socket.receive()

    async def stream(self, topics: str) -> AsyncGenerator[str | bytes]:
        """Yield the events of an HTTP stream as JSON, beginning with `open`."""

        async def connect(session: ClientSession) -> ClientResponse:
            return await session.get(
                f"{self._server.url}/{topics}/json",
                ssl=self._context or True,
                allow_redirects=False,
                read_bufsize=_MAX_EVENT_BYTES,
            )

        await self._prepare()
        async with self._requested(connect) as answer, answer:
            await _check(answer)
            if answer.content_type == "text/html":  # a filter's page
                raise NtfyError(NtfyRefusal(answer.status))
            seconds = REQUEST_SECONDS
            while line := await asyncio.wait_for(answer.content.readline(), seconds):
                yield line
                seconds = STREAM_SECONDS

    async def _prepare(self) -> None:
        """Load the libraries and certificates, off the loop."""
        try:
            for name in _SLOW_IMPORTS:
                await asyncio.to_thread(import_module, name)
            if self._server.url.startswith("https:"):
                self._context = await asyncio.to_thread(client_context)
        except OSError:  # no file descriptor is free
            raise NtfyError(NtfyRefusal()) from None

    @asynccontextmanager
    async def _requested[Result](
        self, request: Callable[[ClientSession], Awaitable[Result]]
    ) -> AsyncIterator[Result]:
        """Yield the result of a request while its session is open.

        The system's proxy is tried first.
        """
        from aiohttp.client import (
            ClientError,
            ClientResponseError,
            ClientSession,
            ClientTimeout,
        )
        from aiohttp.http import HttpProcessingError

        from transport.relay.tunnel import TunnelConnector
        from transport.relay.websocket import chosen_proxy

        host, token = self._server.host, self._server.token
        headers = {"Authorization": f"Bearer {token}"} if token else {}
        is_untrusted = False

        async def by(tunnel: TunnelConnector | None) -> Result:
            session = ClientSession(
                connector=tunnel, headers=headers, timeout=ClientTimeout(total=None)
            )
            await sessions.enter_async_context(session)
            async with asyncio.timeout(REQUEST_SECONDS):
                return await request(session)

        async with AsyncExitStack() as sessions:
            try:
                try:
                    proxy = await asyncio.to_thread(chosen_proxy, host)
                    result = await by(
                        None
                        if proxy is None
                        else TunnelConnector(proxy, host, self._context)
                    )
                except RelayError as error:  # the proxy may be that of another network
                    is_untrusted = error.failure is RelayFailure.CERTIFICATE
                    result = await by(None)
                    is_untrusted = False
                yield result
            except ClientResponseError as error:
                seconds = _retry_seconds(error.headers or {})
                raise NtfyError(NtfyRefusal(error.status, 0, seconds)) from None
            except (ClientError, HttpProcessingError, OSError) as error:  # or a timeout
                is_untrusted |= isinstance(error, ssl.SSLCertVerificationError)
                raise NtfyError(NtfyRefusal(is_untrusted=is_untrusted)) from None


async def _check(answer: ClientResponse) -> None:
    """Raise `NtfyError` unless a response has status 200."""
    if answer.status == 200:
        return
    code = 0
    with suppress(msgspec.DecodeError, UnicodeDecodeError, TimeoutError):
        async with asyncio.timeout(REQUEST_SECONDS):
            body = await answer.content.read(_MAX_EVENT_BYTES)
        code = msgspec.json.decode(body, type=_ErrorBody).code
    raise NtfyError(NtfyRefusal(answer.status, code, _retry_seconds(answer.headers)))


def _retry_seconds(headers: Mapping[str, str]) -> int:
    """Return the seconds until `Retry-After`, which is a number or a date; else 0."""
    from email.utils import parsedate_to_datetime

    text, seconds = headers.get("Retry-After", ""), 0
    with suppress(ValueError, OverflowError):
        if text.isdecimal():
            seconds = int(text)
        else:
            seconds = round(parsedate_to_datetime(text).timestamp() - time.time())
    return min(max(0, seconds), MAX_RETRY_SECONDS)
