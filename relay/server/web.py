"""The relay's HTTP server, with routes for devices, phones and the operator."""

import asyncio
import hmac
import logging
from collections import Counter
from collections.abc import AsyncIterator, Awaitable, Callable, Mapping, Sequence
from contextlib import aclosing, asynccontextmanager, suppress
from functools import partial
from http import HTTPStatus
from pathlib import Path
from typing import Any, Final

import msgspec
from aiohttp import web

from crdt.errors import FractalityError, StoreError
from crdt.ids import SpaceId
from relay.collective.frame import PAGE_HEADERS, relay_page
from relay.mailbox.spaces import Spaces
from relay.server.access_control import AccessControl
from relay.server.dispatching import Dispatcher
from relay.server.inner_links import INNER_PATH, inner_token
from relay.server.phones import greet_phone, serve_phone
from relay.server.stun import StunService
from transport.link import Link
from transport.rate_limit import TokenBuckets
from transport.relay.receiving import (
    BoxVisit,
    GreetedVisit,
    MeetingVisit,
    answer_visit,
    greet_visitor,
)
from transport.relay.relay_address import LINK_PATH, PASS_PATH, PHONE_PATH
from transport.relay.websocket import WebSocket

_log: Final = logging.getLogger(__name__)
_NO_LOG: Final = logging.getLogger(f"{__name__}.aiohttp")
"""aiohttp's log would name the address of each visitor whose request fails."""
_NO_LOG.disabled = True
type Routes = Sequence[web.RouteDef]
"""HTTP paths with their handlers."""

VISITS: Final = 60
"""The burst of connections per address; then `VISITS_PER_SECOND` applies."""
VISITS_PER_SECOND: Final = 2.0
MAX_VISITORS: Final = 4096
"""The limit on concurrent connections, including the links of devices."""
MAX_REQUEST_BYTES: Final = 16 * 1024
"""The body limit for a query on an open circle; other requests have no body."""
STOP_SECONDS: Final = 5.0
HEALTH_SECONDS: Final = 5.0
NOBODY: Final = bytes(32)
"""A dummy public key, for the health check's cheap database query."""


class MoreWeb(msgspec.Struct, frozen=True):
    """The routes and metrics that open circles add to the server."""

    routes: Routes
    """These routes include the front page."""
    figures: Callable[[], Awaitable[dict[str, float]]]
    """Returns more counts for `/metrics`, or raises `StoreError`."""


class RelayWeb:
    """Serves links, a front page, `/healthz` and `/metrics`."""

    def __init__(
        self,
        access_control: AccessControl,
        spaces: Spaces,
        *,
        is_behind_proxy: bool,
        more: MoreWeb | None = None,
        dispatcher: Dispatcher | None = None,
    ) -> None:
        """`more` has the routes of open circles, if there are any.

        `is_behind_proxy` takes the visitor's address from the last entry of the header
        `X-Forwarded-For`, which the reverse proxy adds. Without a `dispatcher` this is
        the only process.
        """
        self._access_control = access_control
        self._spaces = spaces
        self._is_behind_proxy = is_behind_proxy
        self._more = more
        self._dispatcher = dispatcher
        self._visits: TokenBuckets[str] = TokenBuckets(VISITS, VISITS_PER_SECOND)
        self._visiting: set[asyncio.Task[Any]] = set()
        self._visits_in_all = 0
        self._refused = 0
        self._linked: Counter[str] = Counter()
        """The addresses from which devices are linked."""
        self._stun_port = 0
        self._serve_phone = partial(serve_phone, access_control)

    @asynccontextmanager
    async def answering_stun(self, host: str, port: int) -> AsyncIterator[int]:
        """Answer STUN while the context is open; yield the port, 0 if it is taken."""
        try:
            transport, _ = await asyncio.get_running_loop().create_datagram_endpoint(
                lambda: StunService(self._linked, self._access_control.steady_ms),
                local_addr=(host, port),
            )
        except OSError as error:
            _log.warning("cannot serve STUN on UDP port %d: %s", port, error.strerror)
            yield 0
            return
        self._stun_port = port
        try:
            yield port
        finally:
            transport.close()

    @asynccontextmanager
    async def serving(
        self, host: str, port: int, phone_app: Mapping[str, Path] | None = None
    ) -> AsyncIterator[int]:
        """Serve while the context is open; yield the port. Port 0 takes a free one.

        `phone_app` has the files of the app for phones by their names, to serve them.
        """
        app = web.Application(client_max_size=MAX_REQUEST_BYTES)
        if self._more is None:
            front = relay_page(has_phone_app=phone_app is not None)
            app.router.add_get("/", partial(_fixed_page, front))
        else:
            app.router.add_routes(self._more.routes)
        app.router.add_get(LINK_PATH, self._link)
        app.router.add_get(PASS_PATH, self._pass)
        app.router.add_get(PHONE_PATH, self._phone)
        if phone_app is not None:
            app.router.add_get("/app", _to_app)
            app.router.add_get("/app/{name:.*}", partial(_app_file, phone_app))
        app.router.add_get(f"{INNER_PATH}{{token}}", self._inner)
        app.router.add_get("/healthz", self._health)
        app.router.add_get("/metrics", self._metrics)
        app.on_shutdown.append(self._end_visits)
        runner = web.AppRunner(
            app,
            access_log=None,
            logger=_NO_LOG,
            shutdown_timeout=STOP_SECONDS,
            handler_cancellation=True,
        )
        await runner.setup()
        try:
            site = web.TCPSite(runner, host, port, backlog=MAX_VISITORS)
            await site.start()
            yield runner.addresses[0][1]
        finally:
            await runner.cleanup()

    async def _end_visits(self, _: web.Application) -> None:
        """End links now: they would not end by themselves."""
        for task in self._visiting:
            task.cancel()

    async def _link(self, request: web.Request) -> web.StreamResponse:
        return await self._admit(request, self._receive)

    async def _pass(self, request: web.Request) -> web.StreamResponse:
        passing = self._access_control.meetings.passing
        elsewhere = self._dispatcher.pass_elsewhere if self._dispatcher else None
        return await self._admit(request, lambda x, _: passing.receive(x, elsewhere))

    async def _phone(self, request: web.Request) -> web.StreamResponse:
        return await self._admit(request, self._receive_phone)

    async def _receive_phone(self, socket: WebSocket, _: str) -> None:
        async with aclosing(socket):
            place = await greet_phone(self._access_control, socket)
            if place is not None and self._dispatcher is not None:
                await self._dispatcher.dispatch_phone(socket, place, self._serve_phone)
            elif place is not None:
                await self._serve_phone(socket, place)

    async def _inner(self, request: web.Request) -> web.StreamResponse:
        """Accept a client that another process of this relay forwards."""
        token, given = (
            inner_token(self._access_control.keys),
            request.match_info["token"],
        )
        dispatcher = self._dispatcher
        if not (dispatcher and given.isascii() and hmac.compare_digest(token, given)):
            raise web.HTTPNotFound
        return await self._admit(
            request,
            lambda x, _: dispatcher.receive(x, self._serve, self._serve_phone),
            is_counted=False,
        )

    async def _admit(
        self,
        request: web.Request,
        receive: Callable[[WebSocket, str], Awaitable[None]],
        *,
        is_counted: bool = True,
    ) -> web.StreamResponse:
        address = self._address(request)
        now_ms = self._access_control.steady_ms()
        is_admitted = not is_counted or self._visits.take(address, now_ms)
        if not is_admitted or len(self._visiting) >= MAX_VISITORS:
            self._refused += 1
            raise web.HTTPTooManyRequests(headers={"Retry-After": "30"})
        task = asyncio.current_task()
        assert task is not None  # noqa: S101  # for the type checker
        self._visiting.add(task)
        self._visits_in_all += is_counted
        try:
            socket, response = await WebSocket.accept(request)
            await receive(socket, address)
        finally:
            self._visiting.discard(task)
        return response

    async def _receive(self, socket: WebSocket, address: str) -> None:
        visit = await greet_visitor(socket, self._access_control.keys)
        if visit is not None and self._dispatcher is not None:
            await self._dispatcher.dispatch(visit, address, self._serve)
        elif visit is not None:
            await self._serve(visit, address)

    async def _serve(self, visit: GreetedVisit, address: str) -> None:
        """Serve a client's request after the handshake, until it disconnects."""
        policy = self._access_control.policy(address, self._stun_port)
        try:
            entered = await answer_visit(visit, self._access_control.keys, policy)
            if isinstance(entered, MeetingVisit):
                await self._access_control.meetings.converse(entered)
            elif entered is not None:
                await self._converse(entered, address)
        except FractalityError as error:
            _log.warning("connection ended: %s", error)
        except Exception:  # noqa: BLE001  # logged here, without the address
            _log.exception("connection ended because of an internal error")

    async def _converse(
        self, entered: tuple[SpaceId, Link] | BoxVisit, address: str
    ) -> None:
        self._linked[address] += 1
        try:
            if isinstance(entered, BoxVisit):
                await self._access_control.boxes.converse(entered)
            else:
                await self._spaces.converse(*entered)
        finally:
            self._linked[address] -= 1
            if not self._linked[address]:
                del self._linked[address]

    def _address(self, request: web.Request) -> str:
        return visitor_address(request, is_behind_proxy=self._is_behind_proxy)

    async def _health(self, _: web.Request) -> web.Response:
        """Answer 200 if the database answers in time, 503 if not.

        A standby does not matter for that: without it, the database does its work.
        """
        try:
            async with asyncio.timeout(HEALTH_SECONDS):
                await self._access_control.mailbox.spaces_of(NOBODY)
        except TimeoutError, StoreError:
            return web.json_response({"database": "does not answer"}, status=503)
        found = {"database": "answers"}
        if (standby := self._access_control.mailbox.standby) is not None:
            found["standby"] = "is in step" if standby.is_in_step else "is not used"
        return web.json_response(found)

    async def _metrics(self, request: web.Request) -> web.Response:
        """Return counts in the text format of Prometheus, to this machine only."""
        is_forwarded = "X-Forwarded-For" in request.headers
        if is_forwarded or request.remote not in {"127.0.0.1", "::1"}:
            raise web.HTTPNotFound
        meetings = self._access_control.meetings
        figures: dict[str, float] = {
            "relay_linked_devices": self._spaces.links,
            "relay_visitors": len(self._visiting),
            "relay_visits_total": self._visits_in_all,
            "relay_refused_visits_total": self._refused,
            "relay_open_spaces": self._spaces.open_spaces,
            "relay_devices_linked_with_boxes": self._access_control.boxes.links,
            "relay_devices_in_meetings": meetings.links,
            "relay_passed_links": meetings.passing.links,
            "relay_passed_bytes_total": meetings.passing.bytes_in_all,
        }
        if self._dispatcher is not None:
            figures["relay_visitors_of_other_processes"] = self._dispatcher.relayed
        if (standby := self._access_control.mailbox.standby) is not None:
            figures |= {
                "relay_standby_lag_seconds": round(standby.lag_seconds, 3),
                "relay_standby_answers_total": standby.answers,
                "relay_standby.fallbacks_total": standby.fallbacks,
            }
        if self._more is not None:
            with suppress(TimeoutError, StoreError):
                figures |= await asyncio.wait_for(self._more.figures(), HEALTH_SECONDS)
        text = "".join(f"{name} {value}\n" for name, value in figures.items())
        return web.Response(text=text, content_type="text/plain")


def html_response(page: str, status: HTTPStatus = HTTPStatus.OK) -> web.Response:
    """Return a public page, with the headers that forbid all scripts."""
    return web.Response(
        text=page, status=status, content_type="text/html", headers=PAGE_HEADERS
    )


async def _fixed_page(page: str, _: web.Request) -> web.Response:
    return html_response(page)


async def _to_app(_: web.Request) -> web.Response:
    """Add the slash that people leave out; relative, as a proxy may add a path."""
    raise web.HTTPFound(location="app/")


async def _app_file(
    files: Mapping[str, Path], request: web.Request
) -> web.FileResponse:
    path = files.get(request.match_info["name"] or "index.html")
    if path is None:
        raise web.HTTPNotFound
    headers = {"Cache-Control": "no-cache", "X-Frame-Options": "DENY"}
    if path.match("files/*.html"):  # the frame in which the app draws diagrams
        # No service worker sees it. Its name has a hash, so the browser may keep it.
        headers["Cache-Control"] = "public, max-age=31536000, immutable"
        headers["X-Frame-Options"] = "SAMEORIGIN"
        headers["Content-Security-Policy"] = "sandbox allow-scripts"
    return web.FileResponse(path, headers=headers)


def visitor_address(request: web.Request, *, is_behind_proxy: bool) -> str:
    """Return the address of a visitor, for limits only; it is not logged."""
    if is_behind_proxy:
        forwarded = request.headers.getall("X-Forwarded-For", [""])
        return forwarded[-1].rpartition(",")[2].strip()
    return request.remote or ""
