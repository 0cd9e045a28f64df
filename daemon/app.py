"""Starts the daemon, runs it until it is told to stop, and stops it."""

import asyncio
import gc
import logging
import os
import random
import socket
import sys
import time
from collections.abc import Awaitable, Callable, Iterator, Mapping
from contextlib import AsyncExitStack, ExitStack, contextmanager
from functools import partial
from getpass import getpass
from pathlib import Path
from typing import Final

import msgspec

from crdt.errors import DamagedError, FractalityError, KeyGoneError
from crdt.store.key_sources import (
    KeySource,
    StoreKey,
    has_store_key,
    key_source_choices,
)
from crdt.store.sealed_store_key import has_sealed_key
from crdt.store.sqlite_errors import store_errors
from crdt.store.store_files import missing_store
from daemon.access.browsers import FIRST_CODE_MS, Browsers
from daemon.api.attention_sources import sync_attention
from daemon.api.page import missing_page
from daemon.api.restore import resume_after_damage
from daemon.api.routes import ROUTES
from daemon.api.server import ApiServer
from daemon.api.service import Service
from daemon.api.status_notes import keep_status_notes
from daemon.core.clocks import Clocks
from daemon.core.event_loop import forget_stalls, run_measured
from daemon.core.home.config import Config, load_config
from daemon.core.home.home import RunRecord, has_store, locked, run_record_kept
from daemon.core.home.home_exchange import install_joined_device
from daemon.core.home.migrations.upgrade import announce_in_terminal, upgrade_home
from daemon.core.home.setup import open_key
from daemon.core.version import VERSION
from daemon.embeddings.model_offer import offer_model
from daemon.system.browser import show_failure
from daemon.system.first_run.damaged_home import (
    DamagedHome,
    check_found_damage,
    damaged_home,
    has_lost_store,
)
from daemon.system.system_service.desktop_notice import announce_questions
from daemon.system.system_service.heartbeat import keep_watchdog
from daemon.system.system_service.keyring_wait import wait_for_key
from daemon.system.system_service.notify import (
    STOPPING,
    is_service,
    notify,
    patience,
    ready,
    status,
)
from daemon.system.watchdog import loop_watched
from daemon.wiring.listening import bind_api_port, bind_peer_port
from daemon.wiring.service import open_daemon
from daemon.wiring.setup_server import (
    FirstRunEnd,
    make_device,
    restore_in_browser,
    unlock_in_browser,
)
from daemon.wiring.store import DaemonStart
from fractality_client import platform
from transport.lifetime import run_with
from transport.links.switchboard import steady_ms

logger = logging.getLogger(__name__)

STOPPED: Final = 0
_STOP_SECONDS: Final = 60
"""Longer than shutdown waits for notes folders, relays and transfer folders."""
_SWITCH_SECONDS: Final = 0.0003
"""The GIL's switch interval. The event loop releases the GIL for each packet that it
receives or sends, so beside a busy thread, Python's default of 5 ms would add up for
each response.
"""

_COLLECT_AFTER: Final = (1_000, 200, 100)
"""Garbage collector thresholds. New objects are collected often, since ten times as
many take up to 5 ms. Full collections are rare: after an import, one blocks the event
loop for 30 ms.
"""


def run(home: Path, flags: Mapping[str, object]) -> int:
    """Serve `home` until SIGTERM or SIGINT; return the exit status.

    A home without a device gets one first, unless systemd runs it.
    Raises a `FractalityError` that says what to do if the daemon cannot start.
    """
    platform.allow_many_files()
    platform.share_heap()
    try:
        return _run_home(home, partial(load_config, home, os.environ, flags))
    except (FractalityError, BaseExceptionGroup) as error:
        cause = _unwrapped(error)
        if not isinstance(cause, FractalityError):
            raise
        notify(os.environ, status(str(cause)))
        raise cause from None


def _run_home(home: Path, read_config: Callable[[], Config]) -> int:
    config = read_config()
    logging.basicConfig(
        level=config.log_level.upper(), format="%(levelname)s %(name)s: %(message)s"
    )
    if config.relay is not None:
        logger.warning("The setting 'relay' has no effect: use 'fractality relay add'.")
    ask_passphrase = _ask_passphrase if sys.stdin.isatty() else None
    first = None
    if not has_store(home) and not has_lost_store(home):
        first = make_device(home, config, ask_passphrase)
        if first is not None and first.ending is FirstRunEnd.STOPPED:
            return STOPPED
        config = read_config()  # the first start may have chosen a model
    while True:
        # Errors of SQLite at the start and the end get a readable text, too.
        with locked(home), ExitStack() as reports, store_errors():
            install_joined_device(home)
            key = None if first is None else first.key
            if key is None and (key := _open_key(home, ask_passphrase)) is None:
                (source,) = key_source_choices(home, os.environ)
                first = run_measured(unlock_in_browser(home, config, source))
                if (key := first.key) is None or first.ending is FirstRunEnd.STOPPED:
                    return STOPPED
            if first is not None and is_service(os.environ, sys.stdout.fileno()):
                reports.enter_context(_failure_shown(home))
            begin = _Start(config, read_config)
            if first is not None:
                begin = _Start(config, read_config, first.browsers, first.listening)
            if (damaged := _serve_unless_damaged(home, key, begin)) is None:
                return STOPPED
        if begin.listening is not None:
            begin.listening.close()
        first = run_measured(restore_in_browser(damaged, config, begin.browsers))
        if first.ending is FirstRunEnd.STOPPED:
            return STOPPED


def _serve_unless_damaged(
    home: Path, key: StoreKey, begin: _Start | None
) -> DamagedHome | None:
    """Serve until stopped. Return a damaged home, if it has an automatic backup."""
    try:
        if not has_store(home):  # opening would make an empty one
            raise missing_store()
        check_found_damage(home, key.key)
        upgrade_home(home, key.key, _announce_upgrade)
        while begin is not None:
            begin = run_measured(_serve(home, key, begin))
            install_joined_device(home)
    except (DamagedError, BaseExceptionGroup) as error:
        is_damage = isinstance(_unwrapped(error), DamagedError)
        if not is_damage or (damaged := damaged_home(home, key)) is None:
            raise
        return damaged
    return None


@contextmanager
def _failure_shown(home: Path) -> Iterator[None]:
    """Show the block's `FractalityError` in a browser, and re-raise it. After the
    welcome or unlock screen, the launcher has exited and cannot report it.
    """
    try:
        yield
    except (FractalityError, BaseExceptionGroup) as error:
        if isinstance(cause := _unwrapped(error), FractalityError):
            show_failure(str(cause), home)
        raise


def _service_needs(home: Path, source: KeySource) -> bool:
    """Whether this process is a service, and the home's key comes from `source`."""
    return (
        is_service(os.environ, sys.stdout.fileno())
        and has_store_key(home)
        and key_source_choices(home, os.environ) == (source,)
    )


def _open_key(home: Path, ask_passphrase: Callable[[], str] | None) -> StoreKey | None:
    """Return the store key; None if a service must ask for it in the browser.

    A service waits for a keyring: nothing would restart it.
    """
    if not ask_passphrase and _service_needs(home, "passphrase"):
        return None
    if not _service_needs(home, "keyring"):
        return open_key(home, ask_passphrase)
    try:
        return wait_for_key(partial(open_key, home, None))
    except KeyGoneError:
        if not has_sealed_key(home):
            raise
        return None


def _announce_upgrade(text: str, has_steps: bool) -> None:  # noqa: FBT001  # a callback
    """Print a store upgrade's notice, and extend systemd's start-up timeout."""
    announce_in_terminal(text, has_steps)
    notify(os.environ, status("Upgrading the store"), patience(6 * 3600))


def _unwrapped(error: BaseException) -> BaseException:
    """Return the original error: task groups wrap it into groups of one."""
    while isinstance(error, BaseExceptionGroup) and len(error.exceptions) == 1:
        error = error.exceptions[0]
    return error


class _Start(msgspec.Struct, frozen=True):
    """The settings and state with which the daemon starts serving."""

    config: Config
    read_config: Callable[[], Config]
    """Returns the settings as they are now."""
    browsers: Browsers | None = None
    """Browsers that are already signed in; None to use only the stored sessions."""
    listening: socket.socket | None = None
    """Bound to the port of the API; None if it is not bound yet."""


async def _serve(home: Path, key: StoreKey, begin: _Start) -> _Start | None:
    """Serve until stopped, or until a newly joined device replaces this one.

    In the second case, return the `_Start` for that device: the same settings, ports
    and browsers.
    """
    stop = asyncio.Event()
    with platform.stop_requests(stop.set), loop_watched():
        return await _serve_until(stop, home, key, begin)


async def _serve_until(
    stop: asyncio.Event, home: Path, key: StoreKey, begin: _Start
) -> _Start | None:
    listening = begin.listening or bind_api_port(home, begin.config)
    clocks = Clocks(
        wall_ms=_wall_ms,
        steady_ms=lambda: int(steady_ms()),
        awake_ms=_monotonic_ms,
        randomness=os.urandom,
        dice=random.random,
    )
    config, for_peers = begin.config, bind_peer_port(home, begin.config)
    start = DaemonStart(
        home, key, config, begin.read_config, clocks, for_peers, begin.browsers
    )
    peer_port = start.peer_port
    async with AsyncExitStack() as parts:
        # After a failed start, the ports are needed again to offer the backup.
        for each in (listening, *for_peers):
            parts.callback(each.close)
        service = await parts.enter_async_context(open_daemon(start))
        async with (
            ApiServer(service, ROUTES, listening) as server,
            service.phones.serving(server.port),
        ):
            url = f"http://127.0.0.1:{server.port}"
            record = RunRecord(os.getpid(), server.port, peer_port, url)
            # Remove `run.json` before freeing the port, so that clients do not send the
            # token to the port's next owner.
            with run_record_kept(home, record):
                await _run(service, url, stop)
        # No client can write any more, so every acknowledged write is handed over.
        notify(os.environ, patience(_STOP_SECONDS))
        await asyncio.gather(
            service.peering.handover.before_stop(), service.spaces.close()
        )
    if not service.peering.joiner.has_joined.is_set():
        return None
    config = msgspec.structs.replace(config, port=server.port, peer_port=peer_port)
    return _Start(config, begin.read_config, service.access.browsers)


async def _run(service: Service, url: str, stop: asyncio.Event) -> None:
    """Run the background work until `stop` is set."""
    # These objects live as long as the daemon, so no collection need see them.
    gc.freeze()
    gc.set_threshold(*_COLLECT_AFTER)
    sys.setswitchinterval(_SWITCH_SECONDS)
    _print(f"Fractality {VERSION} serves {service.home} at {url}")
    app_url = service.public_url or url
    if (why := missing_page()) is not None:
        sys.stderr.write(f"{why}\n")
    elif sys.stdout.isatty():  # only a person can read it
        code = service.access.browsers.issue_code(service.wall_ms(), FIRST_CODE_MS).code
        _print(f"Open it in your browser: {app_url}/#open={code}")
    notify(os.environ, status(""), *ready())
    forget_stalls()
    async with AsyncExitStack() as parts:
        await run_with(
            parts,
            keep_watchdog(stop),
            _stop_after(service.quit_requested.wait, stop),
            _stop_after(service.owner.wait_ended, stop),  # its thread failed
            _stop_after(service.peering.joiner.has_joined.wait, stop),
            service.peering.pairing.keep_time(),
            service.backups.keep(),
            resume_after_damage(service),
            service.coordinator.run(),
            keep_status_notes(service, app_url),
            offer_model(service.downloads),
        )
        if is_service(os.environ, sys.stdout.fileno()):
            await run_with(parts, announce_questions(partial(_has_question, service)))
        await stop.wait()
        notify(os.environ, STOPPING)


def _has_question(service: Service) -> bool:
    found = (e for space in service.covered_spaces() for e in sync_attention(space))
    return any(each.level == "question" for each in found)


async def _stop_after(
    wait: Callable[[], Awaitable[object]], stop: asyncio.Event
) -> None:
    await wait()
    stop.set()


def _print(text: str) -> None:
    sys.stdout.write(text + "\n")
    sys.stdout.flush()


def _wall_ms() -> int:
    return time.time_ns() // 1_000_000


def _monotonic_ms() -> int:
    return time.monotonic_ns() // 1_000_000


def _ask_passphrase() -> str:
    return getpass("Passphrase of the store: ")
