"""The WebSockets that carry links with relays, at both ends."""

import asyncio
import ssl
from importlib import import_module
from typing import TYPE_CHECKING, Final, Self
from urllib.parse import urlsplit

from aiohttp import web
from aiohttp.client_exceptions import (
    ClientConnectorCertificateError,
    ClientError,
    WSServerHandshakeError,
)

from fractality_client.platform.tls import client_context
from transport.addresses import Address
from transport.dialing.reasons import RelayFailure
from transport.relay.failures import RelayError
from transport.relay.proxies import HttpProxy, proxy_for
from transport.streams.connection import MAX_SOCKET_MESSAGE_BYTES

if TYPE_CHECKING:
    from aiohttp.client import ClientSession, ClientWebSocketResponse

    from transport.relay.tunnel import TunnelConnector

CONNECT_SECONDS: Final = 10
CLOSE_SECONDS: Final = 1
"""The other end has this time to answer that it closes, too."""
_STATUSES: Final = {
    429: RelayFailure.TOO_MANY,
    **dict.fromkeys((502, 503, 504), RelayFailure.GATEWAY),
}


class WebSocket:
    """A WebSocket that carries binary messages only."""

    def __init__(
        self,
        socket: ClientWebSocketResponse | web.WebSocketResponse,
        session: ClientSession | None = None,
    ) -> None:
        """Use an open socket; `session` is closed with it."""
        self._socket = socket
        self._session = session

    @classmethod
    async def connect(cls, url: str) -> Self:
        """Return a socket to the relay at `url`, or raise `RelayError`.

        A proxy that the environment or the system names is tried first. It may be that
        of another network, or refuse the port; then the relay is asked directly.
        """
        # The client is only for relays, and takes a tenth of a second to import.
        for name in ("aiohttp.client", "urllib.request", "transport.relay.tunnel"):
            await asyncio.to_thread(import_module, name)
        from transport.relay.tunnel import TunnelConnector

        context, relay = await _certificates(url), _address(url)
        try:
            proxy = await asyncio.to_thread(chosen_proxy, relay)
            tunnel = None if proxy is None else TunnelConnector(proxy, relay, context)
            return await cls._connect(url, context, tunnel)
        except RelayError as error:
            if error.failure is not RelayFailure.PROXY:
                raise
        try:
            return await cls._connect(url, context, None)
        except RelayError as direct:
            if direct.failure is RelayFailure.UNREACHABLE:
                raise RelayError(RelayFailure.PROXY) from None
            raise

    @classmethod
    async def connect_directly(cls, url: str) -> Self:
        """Return a socket without TLS or a proxy, or raise `RelayError`."""
        return await cls._connect(url, None, None)

    @classmethod
    async def _connect(
        cls, url: str, context: ssl.SSLContext | None, tunnel: TunnelConnector | None
    ) -> Self:
        from aiohttp.client import ClientSession, ClientTimeout, ClientWSTimeout

        session = ClientSession(connector=tunnel, timeout=ClientTimeout(total=None))
        try:
            async with asyncio.timeout(CONNECT_SECONDS):
                socket = await session.ws_connect(
                    url,
                    ssl=context or True,
                    timeout=ClientWSTimeout(ws_close=CLOSE_SECONDS),
                    max_msg_size=MAX_SOCKET_MESSAGE_BYTES,
                )
            return cls(socket, session)
        except (ClientError, OSError) as error:  # a TimeoutError is an OSError
            await session.close()
            raise RelayError(_failure(error)) from None
        except BaseException:
            await session.close()
            raise

    @classmethod
    async def accept(cls, request: web.Request) -> tuple[Self, web.WebSocketResponse]:
        """Accept a WebSocket; return it with the response that the handler must return.

        Raises an HTTP error if the request does not ask for a WebSocket.
        """
        socket = web.WebSocketResponse(
            timeout=CLOSE_SECONDS, max_msg_size=MAX_SOCKET_MESSAGE_BYTES, compress=False
        )
        await socket.prepare(request)
        return cls(socket), socket

    async def send(self, message: bytes) -> None:
        """Send a message, or raise `ConnectionError`."""
        try:
            await self._socket.send_bytes(message)
        except ClientError:
            raise ConnectionError from None

    async def receive(self) -> bytes:
        """Wait for the next message, or raise `ConnectionError`."""
        message = await self._socket.receive()
        if message.type is not web.WSMsgType.BINARY:
            raise ConnectionError
        data: bytes = message.data
        return data

    async def aclose(self) -> None:
        """Close the socket; may be called twice."""
        try:
            await self._socket.close()
        finally:
            if self._session is not None:
                await self._session.close()


def chosen_proxy(relay: Address) -> HttpProxy | None:
    """Return the proxy of the environment, or else of the settings of Windows or macOS.

    This may wait for the system. Raises `RelayError` if that is no HTTP proxy.
    """
    from urllib import request

    if named := request.getproxies_environment():
        return proxy_for(relay, named)
    proxy = proxy_for(relay, request.getproxies())
    return None if proxy is None or request.proxy_bypass(relay.host) else proxy


async def _certificates(url: str) -> ssl.SSLContext | None:
    """Return a TLS context with the certificates that this machine trusts now.

    aiohttp's default context has only those that were trusted at import time.
    """
    if not url.startswith("wss:"):
        return None
    return await asyncio.to_thread(client_context)


def _address(url: str) -> Address:
    parts = urlsplit(url)
    return Address(parts.hostname or "", parts.port or 443)


def _failure(error: Exception) -> RelayFailure:
    if isinstance(error, WSServerHandshakeError):
        return _STATUSES.get(error.status, RelayFailure.NO_RELAY)
    if isinstance(error, ClientConnectorCertificateError):
        return RelayFailure.CERTIFICATE
    return RelayFailure.UNREACHABLE
