"""Connects aiohttp through an HTTP proxy.

aiohttp's own way makes a tunnel only for TLS, and hardly any proxy passes a WebSocket
without one. With `trust_env` it would also send passwords of `~/.netrc` to relays.
"""

import asyncio
import socket
import ssl
from typing import Any, Final

from aiohttp.client_proto import ResponseHandler
from aiohttp.connector import BaseConnector

from transport.addresses import Address
from transport.dialing.reasons import RelayFailure
from transport.relay.failures import RelayError
from transport.relay.proxies import HttpProxy, check_tunnel

TUNNEL_SECONDS: Final = 5
_MAX_HEAD_BYTES: Final = 16 * 1024


class TunnelConnector(BaseConnector):
    """Tunnels every request through a proxy to one relay, whatever its URL is."""

    def __init__(
        self, proxy: HttpProxy, relay: Address, context: ssl.SSLContext | None
    ) -> None:
        """`context` is for a relay behind TLS."""
        super().__init__()
        self._way = proxy, relay, context

    async def _create_connection(self, *_: Any, **__: Any) -> ResponseHandler:
        """Return the connection, or raise `RelayError` or `OSError`."""
        proxy, relay, context = self._way
        loop = asyncio.get_running_loop()
        try:
            async with asyncio.timeout(TUNNEL_SECONDS):
                tunnel = await _open_tunnel(proxy, relay)
        except OSError, EOFError, UnicodeError, asyncio.LimitOverrunError:
            raise RelayError(RelayFailure.PROXY) from None
        try:
            _transport, handler = await loop.create_connection(
                lambda: ResponseHandler(loop),
                sock=tunnel,
                ssl=context,
                server_hostname=None if context is None else relay.host,
            )
        except ssl.SSLCertVerificationError:
            raise RelayError(RelayFailure.CERTIFICATE) from None
        return handler


async def _open_tunnel(proxy: HttpProxy, relay: Address) -> socket.socket:
    reader, writer = await asyncio.open_connection(
        proxy.host, proxy.port, limit=_MAX_HEAD_BYTES
    )
    try:
        writer.write(proxy.request(relay))
        check_tunnel(await reader.readuntil(b"\r\n\r\n"))
        # Nothing else was read: a relay says nothing before it is asked.
        tunnel: socket.socket = writer.get_extra_info("socket").dup()
        return tunnel
    finally:
        writer.transport.abort()
