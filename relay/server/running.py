"""Starts a relay, runs it until it is told to stop, and stops it."""

import asyncio
import gc
import os
import resource
import signal
import sys
import time
from collections.abc import AsyncIterator, Callable, Mapping
from contextlib import AsyncExitStack, asynccontextmanager
from pathlib import Path
from typing import Final

import msgspec

from crdt.confidential import Confidential
from relay.database.connecting import connect, database_errors
from relay.database.leases import Leases
from relay.database.mailbox import open_mailbox
from relay.database.standby import StandbyOptions
from relay.database.writer import PATIENCE_SECONDS, DatabaseWriter
from relay.mailbox.boxes import Boxes
from relay.mailbox.open_space import RelayClocks
from relay.mailbox.spaces import Spaces
from relay.meetings.meetings import RelayMeetings
from relay.meetings.passing import PassedLinks, PassLimits
from relay.server.access_control import AccessControl
from relay.server.dispatching import Dispatcher
from relay.server.relay_home import RelayHome
from relay.server.web import MoreWeb, RelayWeb
from relay.server.workers import WorkerOrder, running_workers

_SWITCH_SECONDS: Final = 0.001
_LOOPBACKS: Final = {"0.0.0.0": "127.0.0.1", "::": "::1"}  # noqa: S104  # not bound here
"""The loopback address for each wildcard host."""


class RelayOptions(msgspec.Struct, frozen=True):
    """The operator's settings for a relay."""

    folder: Path
    """For keys, access code and the embedded database."""
    dsn: str | None
    """Address of a PostgreSQL database; None for the embedded one."""
    host: str
    port: int
    quota_bytes: int
    """The storage limit per space."""
    is_behind_proxy: bool
    programs: Path | None = None
    """Folder of the embedded database's programs; None looks for them."""
    standby: StandbyOptions | None = None
    """A replica of the database at `dsn`, for queries that tolerate lag."""
    attachment_bytes: int = 0
    """The storage limit for one space's attachments; 0 disables them."""
    has_open_circles: bool = False
    """Whether members may bring circles that the relay can read."""
    pass_limits: PassLimits = PassLimits()
    stun_host: str | None = None
    """The address on which the relay answers STUN; None for `host`."""
    stun_port: int | None = None
    """None uses the same number as `port`; 0 disables STUN."""
    workers: int = 1
    """Processes that compute for open circles."""
    inner_address: str | None = None
    """HOST:PORT at which other processes of the relay reach this one; None guesses."""
    phone_app: Mapping[str, Path] | None = None
    """The files of the app for phones by their names, if it is to serve them."""
    guest_page: Path | None = None
    """The folder of the page on which guests of open circles vote."""


class RunningRelay(Confidential, frozen=True):
    """The connection details of a running relay."""

    port: int
    code: str
    stun_port: int = 0


def run_relay(options: RelayOptions, welcome: Callable[[RunningRelay], None]) -> None:
    """Run a relay until SIGINT or SIGTERM; call `welcome` when it answers.

    Raises `StoreError`.
    """
    # The usual soft limit of 1,024 is too low for a hall full of browsers.
    most_files = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
    resource.setrlimit(resource.RLIMIT_NOFILE, (most_files, most_files))
    asyncio.run(_run(options, welcome))


def run_workers(dsn: str, count: int, welcome: Callable[[], None]) -> None:
    """Run workers for the relay of a database, until SIGINT or SIGTERM.

    Raises `StoreError` if the database cannot be used.
    """
    asyncio.run(_work(dsn, count, welcome))


async def _run(options: RelayOptions, welcome: Callable[[RunningRelay], None]) -> None:
    stopped = _stop_signal()
    async with serving_relay(options) as relay:
        # So that neither a validation thread nor garbage collection delays an envelope.
        sys.setswitchinterval(_SWITCH_SECONDS)
        gc.freeze()
        welcome(relay)
        await stopped.wait()


async def _work(dsn: str, count: int, welcome: Callable[[], None]) -> None:
    from relay.open_circles.preparing import prepare

    stopped = _stop_signal()
    writer = DatabaseWriter(dsn, lambda: True, PATIENCE_SECONDS)
    writer.preparations.append(prepare)
    async with writer, running_workers(WorkerOrder(dsn), count):
        welcome()
        await stopped.wait()


def _stop_signal() -> asyncio.Event:
    stopped = asyncio.Event()
    for number in (signal.SIGINT, signal.SIGTERM):
        asyncio.get_running_loop().add_signal_handler(number, stopped.set)
    return stopped


@asynccontextmanager
async def serving_relay(options: RelayOptions) -> AsyncIterator[RunningRelay]:
    """Serve a relay while the context is open. Raises `StoreError`."""
    home = RelayHome(options.folder)
    home.folder.mkdir(mode=0o755, parents=True, exist_ok=True)
    keys, code = home.keys(), home.access_code()
    async with AsyncExitStack() as stack:
        opened = open_mailbox(
            home.database, options.dsn, options.programs, options.standby
        )
        mailbox = await stack.enter_async_context(opened)
        leases = await stack.enter_async_context(mailbox.leases(keys.public_key))
        clocks, quota_bytes = _clocks(), options.quota_bytes
        spaces = Spaces(keys.device, mailbox, clocks)
        boxes = Boxes(mailbox.boxes, quota_bytes, clocks, options.attachment_bytes)
        passing = PassedLinks(options.pass_limits)
        meetings = RelayMeetings(passing, spaces.is_member, _steady_ms)
        access_control = AccessControl(
            keys, code, quota_bytes, spaces, mailbox, boxes, _steady_ms, meetings
        )
        more = None
        if options.has_open_circles:
            more = await stack.enter_async_context(
                _open_circles(options, access_control)
            )
        web = RelayWeb(
            access_control,
            spaces,
            is_behind_proxy=options.is_behind_proxy,
            more=more,
            dispatcher=Dispatcher(keys, leases, passing),
        )
        port, stun_port = await _listen(stack, web, options)
        await leases.announce(await _inner_address(options, port, leases))
        yield RunningRelay(port, code, stun_port)


async def _listen(
    stack: AsyncExitStack, web: RelayWeb, options: RelayOptions
) -> tuple[int, int]:
    """Start listening; return the HTTP port and the STUN port."""
    serving = web.serving(options.host, options.port, options.phone_app)
    port = await stack.enter_async_context(serving)
    stun_port = port if options.stun_port is None else options.stun_port
    if stun_port:
        stun = web.answering_stun(options.stun_host or options.host, stun_port)
        stun_port = await stack.enter_async_context(stun)
    return port, stun_port


async def _inner_address(options: RelayOptions, port: int, leases: Leases) -> str:
    """Return this process's address for other processes, by default as the database
    sees it.
    """
    if options.inner_address is not None:
        return options.inner_address
    host = options.host
    if host in _LOOPBACKS:
        seen = await leases.own_host()
        host = seen if seen and (":" in seen) == (":" in host) else _LOOPBACKS[host]
    return f"[{host}]:{port}" if ":" in host else f"{host}:{port}"


@asynccontextmanager
async def _open_circles(
    options: RelayOptions, access_control: AccessControl
) -> AsyncIterator[MoreWeb]:
    """Serve open circles; yield their routes. Only such a relay loads GraphQL."""
    from relay.guests.guests import Guests
    from relay.open_circles.open_circles import OpenCircles
    from relay.open_circles.tables import OpenCircleTables
    from relay.server.guest_page import guest_page_routes
    from relay.server.guest_web import GuestWeb
    from relay.server.open_web import OpenWeb

    mailbox = access_control.mailbox
    tables = OpenCircleTables(*mailbox.connections, mailbox.standby)
    disk = None if options.dsn else str(options.folder)
    archive = options.folder / "archive"
    async with (
        OpenCircles(tables, _wall_ms, archive=archive) as circles,
        Guests(circles, mailbox.connections, _steady_ms) as guests,
        running_workers(WorkerOrder(mailbox.dsn, disk), options.workers),
    ):
        await _check_database(mailbox.dsn, options.folder)
        is_behind_proxy = options.is_behind_proxy
        web = OpenWeb(access_control, circles, guests, is_behind_proxy=is_behind_proxy)
        routes = [
            *web.routes(_wall_ms),
            *GuestWeb(guests, _steady_ms, is_behind_proxy=is_behind_proxy).routes(),
            *guest_page_routes(options.guest_page),
        ]
        yield MoreWeb(routes, web.figures)


async def _check_database(dsn: str, folder: Path) -> None:
    """Reapply takedowns after a restore, and warn of undistributed tables."""
    from relay.upkeep.distributing import warn_of_undistributed
    from relay.upkeep.takedown_file import settle_takedowns

    with database_errors():
        connection = await connect(dsn)
        try:
            await settle_takedowns(connection, folder)
            await warn_of_undistributed(connection)
        finally:
            await connection.close()


def _clocks() -> RelayClocks:
    return RelayClocks(
        wall_ms=_wall_ms,
        steady_ms=_steady_ms,
        randomness=os.urandom,
    )


def _wall_ms() -> int:
    return time.time_ns() // 1_000_000


def _steady_ms() -> int:
    return time.monotonic_ns() // 1_000_000
