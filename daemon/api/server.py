"""The HTTP server of the API, which listens on the loopback interface only."""

import asyncio
import logging
import socket
from collections.abc import Sequence
from contextlib import AsyncExitStack
from typing import Final, cast

from aiohttp import web
from aiohttp.http_exceptions import HttpProcessingError
from aiohttp.typedefs import Handler

from daemon.api.accepting import PROVE_SECONDS, Acceptor
from daemon.api.conditions import READ_METHODS
from daemon.api.origins import add_cors_headers
from daemon.api.page import add_manual, add_page
from daemon.api.routing import Route, aiohttp_handler, guard
from daemon.api.service import ServedHome, Service
from fractality_client import platform
from transport.containment import places
from transport.dialing.endpoint import PortInUseError
from transport.lifetime import RunningPart

LOOPBACK: Final = "127.0.0.1"
_GRACE_SECONDS: Final = 1.0
"""Time for open requests to finish when the daemon stops."""
_MAX_URL_BYTES: Final = 64 * 1024
"""Limit of path and query together; the longest search takes much less."""


class ApiServer(RunningPart):
    """Serves the API as long as the context is open."""

    def __init__(
        self,
        service: ServedHome,
        routes: Sequence[Route],
        listening: socket.socket,
        *,
        prove_seconds: float = PROVE_SECONDS,
    ) -> None:
        """Prepare the routes; the server will close the socket `listening`.

        Each connection has `prove_seconds` to send a valid token.
        """
        # The cast is safe: `routes` use only the parts that this service has.
        served = cast("Service", service)
        middlewares = [self._follow, guard(served)]
        application = web.Application(middlewares=middlewares, client_max_size=0)
        self._service = service
        self._requests: set[asyncio.Task[None]] = set()
        self._acceptor = Acceptor(prove_seconds)
        for route in routes:
            # The default pattern of aiohttp would not match braces in a key.
            pattern = route.path.replace("}", ":[^/]+}")
            handler = aiohttp_handler(served, route, self._acceptor.prove)
            for method in READ_METHODS if route.method == "GET" else (route.method,):
                application.router.add_route(method, pattern, handler)
        add_page(application.router)
        add_manual(application.router)
        application.on_response_prepare.append(self._add_headers)
        application.on_shutdown.append(self._end_streams)
        self._listening = listening
        self.port = int(listening.getsockname()[1])
        self._runner = web.AppRunner(
            application,
            access_log=None,
            logger=_http_logger(),
            shutdown_timeout=_GRACE_SECONDS,
            max_line_size=_MAX_URL_BYTES,
        )

    async def _start(self, parts: AsyncExitStack) -> None:
        """Start serving; when `parts` closes, stop accepting and wait for open
        requests.
        """
        await self._runner.setup()
        parts.push_async_callback(self._end_requests)
        parts.push_async_callback(self._runner.cleanup)
        parts.callback(self._listening.close)
        protocol = cast("web.Server", self._runner.server)  # there is one after setup
        tasks = await parts.enter_async_context(asyncio.TaskGroup())
        tasks.create_task(self._acceptor.run(self._listening, protocol))
        parts.callback(self._end)

    def _end(self) -> None:
        self._service.is_serving = False
        self.stop_accepting()

    @web.middleware
    async def _follow(
        self, request: web.Request, handler: Handler
    ) -> web.StreamResponse:
        task = cast("asyncio.Task[None]", asyncio.current_task())
        self._requests.add(task)
        try:
            return await handler(request)
        finally:
            self._requests.discard(task)

    async def _end_requests(self) -> None:
        """Cancel requests whose clients have left: aiohttp lets them outlive the
        server.
        """
        for task in self._requests:
            task.cancel()
        if self._requests:
            await asyncio.wait(self._requests, timeout=_GRACE_SECONDS)

    def stop_accepting(self) -> None:
        """Stop accepting, and leave new connections to the socket's next listener."""
        self._acceptor.stop()

    async def _add_headers(
        self, request: web.Request, response: web.StreamResponse
    ) -> None:
        """Add the headers for caches, proxies and other origins."""
        response.headers["X-Content-Type-Options"] = "nosniff"
        response.headers.setdefault("Cache-Control", "no-store")
        if request.path.startswith("/v1/"):
            # A proxy that compresses would change the ETag.
            response.headers["Cache-Control"] += ", no-transform"
        if response.headers.get("Content-Type") == "text/event-stream":
            response.headers["X-Accel-Buffering"] = "no"  # nginx would hold events back
        add_cors_headers(request, response, cast("Service", self._service))

    async def _end_streams(self, _: web.Application) -> None:
        self._service.end_streams()


def _http_logger() -> logging.Logger:
    """Return a logger for aiohttp that leaves out the content of requests."""
    logger = logging.getLogger(f"{__name__}.http")

    of_clients = (ConnectionError, HttpProcessingError, web.RequestPayloadError)

    def keep_places_only(record: logging.LogRecord) -> bool:
        error = record.exc_info[1] if record.exc_info else None
        if error is not None:
            record.msg, record.args = "a request failed by %s", (places(error),)
            record.exc_info = None
        # Anybody on this machine could fill the log with errors of clients.
        return not isinstance(error, of_clients)

    logger.addFilter(keep_places_only)
    return logger


def bound_socket(port: int) -> socket.socket:
    """Return a socket that listens for the API; port 0 means any free one.

    Clients that connect wait until they are served. Raises `PortInUseError`.
    """
    listening = socket.socket(socket.AF_INET, socket.SOCK_STREAM)
    listening.settimeout(0)
    platform.claim_port(listening)
    try:
        listening.bind((LOOPBACK, port))
        # Until somebody listens, Linux lets several programs bind the same port.
        listening.listen()
    except OSError as error:
        listening.close()
        message = (
            f"Port {port} is used by another program, so the daemon did not start."
            " Close that program if you can. Use '--port 0' for any free port, or set"
            " 'port' in config.toml."
        )
        raise PortInUseError(message) from error
    return listening
