"""Serves a home until a person has given it a device, or entered its passphrase.

Rules of this file:

1. The daemon continues on the same port, which is never free in between: another
   program could take it, and ask the person for the recovery phrase.
2. A person without a browser presses Enter to continue in the terminal.
"""

import asyncio
import logging
import os
import socket
import sys
import time
from collections.abc import Iterator
from contextlib import AsyncExitStack, contextmanager
from enum import Enum, auto
from pathlib import Path
from typing import Final

import msgspec

from crdt.errors import ConflictError, DamagedError, FractalityError
from crdt.store.key_sources import KeySource, StoreKey
from daemon.access.access import access_without_store
from daemon.access.browsers import FIRST_CODE_MS, Browsers
from daemon.access.session_file import read_session_file
from daemon.api.page import SITE
from daemon.api.routes import ROUTES_WHILE_LOCKED, ROUTES_WITHOUT_DEVICE
from daemon.api.server import ApiServer
from daemon.api.service import ServedHome
from daemon.core.event_loop import run_measured
from daemon.core.home.config import Config, load_config
from daemon.core.home.home import (
    OPEN_NAME,
    SESSIONS_NAME,
    RunRecord,
    home_token_check,
    make_private,
    run_record_kept,
)
from daemon.core.home.setup import AskPassphrase, initialise, open_key
from daemon.core.home.words import words_shown
from daemon.core.metrics import Metrics
from daemon.core.terminal import lines_heard
from daemon.sync.connections.internet import Internet
from daemon.sync.pairing.nearby import nearby_deps
from daemon.system.browser import open_address
from daemon.system.first_run.damaged_home import DAMAGED, DamagedHome
from daemon.system.first_run.first_run import FirstRun, SetupState
from daemon.system.first_run.unlocking import LOCKED, Unlocking
from daemon.system.system_service.heartbeat import keep_watchdog
from daemon.system.system_service.notify import (
    has_supervisor,
    is_service,
    notify,
    patience,
    ready,
    status,
)
from daemon.wiring.listening import bind_api_port
from fractality_client import platform
from transport.lifetime import run_with

logger = logging.getLogger(__name__)

_RESTORE: Final = (
    "The database in {home} is damaged.\nRestore its automatic backup in your browser:"
    " {address}\n\nWithout a browser, press Ctrl-C and run 'fractality restore'."
)
_PHRASE_PUT_OFF: Final = "Write down your recovery phrase: fractality words --show"
_INVITATION: Final = (
    "There is no device in {home} yet.\nSet one up in your browser:"
    " {address}\n\nWithout a browser, press Enter to create a new identity with this"
    " as its first device.\nIf you have another device or a backup, press Ctrl-C and"
    " run 'fractality join',\n'fractality restore' or 'fractality recover'."
)


class FirstRunEnd(Enum):
    """How a first run ends."""

    MADE = auto()
    """The home has its device."""
    TYPED = auto()
    """The person pressed Enter, and wants a new device in the terminal."""
    STOPPED = auto()


class FirstStart(msgspec.Struct, frozen=True):
    """The socket, sessions and key that the daemon takes over from the first run."""

    ending: FirstRunEnd
    listening: socket.socket
    """Bound to the port of the API; a browser may wait there."""
    browsers: Browsers
    """The browsers that are signed in."""
    key: StoreKey | None
    """Opens the store, if the device was made or unlocked in the browser."""


def make_device(
    home: Path, config: Config, ask_passphrase: AskPassphrase | None
) -> FirstStart | None:
    """Create an empty home's device; return None if the browser was not used."""
    if has_supervisor(os.environ):  # it has no terminal, so no phrase is printed
        return run_measured(choose_in_browser(home, config))
    if is_service(os.environ, sys.stdout.fileno()):
        message = (
            f"There is no device in {home} yet. Create one with 'fractality init': its"
            " recovery phrase must not end up in the system log."
        )
        raise ConflictError(message)
    first = None
    if can_choose_in_browser(config):
        first = run_measured(choose_in_browser(home, config))
        if first.ending is not FirstRunEnd.TYPED:
            return first
    is_logged = not sys.stdout.isatty()
    made = initialise(home, None, None, ask_passphrase, keeps_words=is_logged)
    phrase = _PHRASE_PUT_OFF if is_logged else words_shown(made.words)
    sys.stdout.write(
        f"Created a new identity and device.\n\n{phrase}\nTo check"
        " what you wrote down: fractality words --check\nFor daily backups on"
        " another disk: fractality backup --schedule FOLDER\n\n"
    )
    sys.stdout.flush()
    return first


def can_choose_in_browser(config: Config) -> bool:
    """Whether to run setup in the browser: by the setting, else if in a terminal."""
    if config.browser is not None:
        return config.browser
    return sys.stdin.isatty() and sys.stdout.isatty() and (SITE / "index.html").exists()


async def choose_in_browser(home: Path, config: Config) -> FirstStart:
    """Serve the routes of the first run until it ends.

    Raises `StoreInUseError` if another process uses the home, and `PortInUseError`.
    """
    make_private(home)
    internet = Internet(
        config, home, lambda: load_config(home, os.environ, {}), _wall_ms
    )
    with FirstRun(home, nearby_deps(internet)) as first_run:
        served = _served(home, config)
        served.first_run, served.internet = first_run, internet
        async with internet:
            ending, listening = await _serve(served, config)
        key = None
        if ending is FirstRunEnd.MADE:
            if first_run.wants_autostart:
                await asyncio.to_thread(_turn_on_autostart, home)
            with _closed_on_error(listening):
                key = open_key(home, first_run.wishes.ask_passphrase)
        return FirstStart(ending, listening, served.access.browsers, key)


def _turn_on_autostart(home: Path) -> None:
    from daemon.system.system_service.service import set_start_at_login, this_manager

    try:
        set_start_at_login(this_manager("user", home), is_on=True)
    except (FractalityError, OSError) as error:  # the settings show that it is off
        logger.warning("could not turn on the start at login: %s", error)


async def restore_in_browser(
    damaged: DamagedHome, config: Config, browsers: Browsers | None
) -> FirstStart:
    """Offer the automatic backup until it is restored, or the daemon is stopped.

    `browsers` are signed in already. Raises `DamagedError` if no browser can come.
    """
    if not (
        is_service(os.environ, sys.stdout.fileno()) or can_choose_in_browser(config)
    ):
        raise DamagedError(DAMAGED)
    home, served = damaged.home, _served(damaged.home, config)
    served.access.browsers = browsers or served.access.browsers
    served.internet = Internet(config, home, lambda: config, _wall_ms)
    with FirstRun(home, nearby_deps(served.internet), damaged=damaged) as first_run:
        served.first_run = first_run
        notify(os.environ, status(DAMAGED))
        ending, listening = await _serve(served, config)
    return FirstStart(ending, listening, served.access.browsers, damaged.key)


async def unlock_in_browser(
    home: Path, config: Config, source: KeySource
) -> FirstStart:
    """Serve the unlock screen until it ends. The caller holds the home's lock."""
    served = _served(home, config)
    served.unlocking = unlocking = Unlocking(home, source)
    earlier = read_session_file(home / SESSIONS_NAME)
    served.access.browsers = browsers = Browsers(earlier, os.urandom)
    notify(os.environ, status(LOCKED))
    ending, listening = await _serve(served, config)
    for each in earlier:  # the store says whether they still count
        browsers.end(each.id)
    return FirstStart(ending, listening, browsers, unlocking.key)


async def _serve(
    served: ServedHome, config: Config
) -> tuple[FirstRunEnd, socket.socket]:
    """Serve the welcome or unlock screen; return its end, and the still bound port."""
    home, first_run, stop = served.home, served.first_run, served.quit_requested
    routes = ROUTES_WITHOUT_DEVICE if first_run else ROUTES_WHILE_LOCKED
    endings: asyncio.Queue[FirstRunEnd] = asyncio.Queue()

    def made() -> None:
        server.stop_accepting()
        endings.put_nowait(FirstRunEnd.MADE)

    def typed(_: bytes) -> None:
        if first_run and first_run.status().state is SetupState.EMPTY:
            endings.put_nowait(FirstRunEnd.TYPED)

    async def stopped() -> None:
        await stop.wait()
        endings.put_nowait(FirstRunEnd.STOPPED)

    if first_run:
        first_run.on_made = made
    if served.unlocking:
        served.unlocking.on_unlocked = made
    listening = bind_api_port(home, config)
    with platform.stop_requests(stop.set), _closed_on_error(listening):
        async with (
            ApiServer(served, routes, listening.dup()) as server,
            AsyncExitStack() as tasks,
        ):
            await run_with(tasks, stopped(), keep_watchdog(stop))
            url = f"http://127.0.0.1:{server.port}"
            record = RunRecord(os.getpid(), server.port, peer_port=0, url=url)
            with run_record_kept(home, record), lines_heard(typed):
                if is_service(os.environ, sys.stdout.fileno()):
                    notify(os.environ, *ready())
                else:
                    text = _RESTORE if first_run and first_run.damaged else _INVITATION
                    address = config.public_url or url
                    await _invite(home, address, served.access.browsers, text)
                ending = await endings.get()
    notify(os.environ, status(""), patience(120))
    return FirstRunEnd.STOPPED if stop.is_set() else ending, listening


def _served(home: Path, config: Config) -> ServedHome:
    return ServedHome(
        home=home,
        is_home_token=home_token_check(home),
        space="",
        access=access_without_store(os.urandom),
        metrics=Metrics(),
        wall_ms=_wall_ms,
        public_url=config.public_url,
    )


async def _invite(home: Path, url: str, browsers: Browsers, text: str) -> None:
    """Open the setup page in a browser, and print the options in the terminal."""
    address = url
    if sys.stdout.isatty():
        code = browsers.issue_code(_wall_ms()).code
        await asyncio.to_thread(open_address, f"{url}/#open={code}", home / OPEN_NAME)
        address += f"/#open={browsers.issue_code(_wall_ms(), FIRST_CODE_MS).code}"
    sys.stdout.write(text.format(home=home, address=address) + "\n")
    sys.stdout.flush()


@contextmanager
def _closed_on_error(listening: socket.socket) -> Iterator[None]:
    try:
        yield
    except BaseException:
        listening.close()
        raise


def _wall_ms() -> int:
    return time.time_ns() // 1_000_000
