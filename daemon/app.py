"""Starts the daemon, runs it until it is told to stop, and stops it."""

import asyncio
import logging
import os
import signal
import socket
import sys
import time
from collections.abc import Callable, Mapping
from functools import partial
from getpass import getpass
from pathlib import Path
from typing import TYPE_CHECKING, Final

import msgspec

from crdt.errors import FractalityError
from crdt.store.database import store_errors
from crdt.store.key_sources import StoreKey
from daemon.access.browsers import Browsers
from daemon.api.server import bound_socket
from daemon.home.config import Config, load_config
from daemon.home.home import has_store, locked
from daemon.home.home_exchange import install_joined_device
from daemon.home.setup import open_key
from daemon.home.upgrade import announce_in_terminal, upgrade_home
from daemon.metrics import run_measured
from daemon.open_store import open_store
from daemon.operations.notify import notify, status
from daemon.operations.watchdog import loop_watched
from daemon.whole import serve_all
from transport.dialing.listening import bind_port

if TYPE_CHECKING:
    from daemon.first_start import FirstStart

logger = logging.getLogger(__name__)

STOPPED: Final = 0
_SWITCH_SECONDS: Final = 0.0003
"""How long a thread keeps the interpreter while others wait. The event loop gives it up
for each packet that it receives or sends. So while another thread works on something
long, Python's 5 ms would add up until an answer goes out."""

_PATIENCE: Final = f"EXTEND_TIMEOUT_USEC={6 * 3600 * 1_000_000}"


def run(home: Path, flags: Mapping[str, object]) -> int:
    """Serve `home` until SIGTERM or SIGINT; return the exit status.

    A home without a device gets one first, unless the output goes to systemd's journal.
    Raises a `FractalityError` that says what to do if the daemon cannot start.
    """
    read_config = partial(load_config, home, os.environ, flags)
    config = read_config()
    logging.basicConfig(
        level=config.log_level.upper(), format="%(levelname)s %(name)s: %(message)s"
    )
    if config.relay is not None:
        logger.warning("The setting 'relay' has no effect: use 'fractality relay add'.")
    ask_passphrase = _ask_passphrase if sys.stdin.isatty() else None
    first: FirstStart | None = None
    if not has_store(home):
        from daemon.first_start import FirstRunEnd, make_device

        first = make_device(home, config, ask_passphrase)
        if first is not None and first.ending is FirstRunEnd.STOPPED:
            return STOPPED
        config = read_config()  # the first start may have chosen a model
    try:
        # Errors of SQLite at the start and the end get a readable text, too.
        with locked(home), store_errors():
            install_joined_device(home)
            key = None if first is None else first.key
            key = key or open_key(home, ask_passphrase)
            upgrade_home(home, key.key, _announce_upgrade)
            begin: _Start | None = _Start(config, read_config)
            if first is not None:
                begin = _Start(config, read_config, first.browsers, first.listening)
            while begin is not None:
                begin = run_measured(_serve(home, key, begin))
                install_joined_device(home)
    except (FractalityError, BaseExceptionGroup) as error:
        cause = _only(error)
        if not isinstance(cause, FractalityError):
            raise
        notify(os.environ, status(str(cause)))
        raise cause from None
    return STOPPED


def _announce_upgrade(text: str, has_steps: bool) -> None:  # noqa: FBT001  # a callback
    """Tell the person, and systemd: it would end a long upgrade again and again."""
    announce_in_terminal(text, has_steps)
    notify(os.environ, status("Upgrading the store"), _PATIENCE)


def _only(error: BaseException) -> BaseException:
    """Return the original error: task groups wrap it into groups of one."""
    while isinstance(error, BaseExceptionGroup) and len(error.exceptions) == 1:
        error = error.exceptions[0]
    return error


class _Start(msgspec.Struct, frozen=True):
    """What the daemon begins to serve with."""

    config: Config
    read_config: Callable[[], Config]
    """Returns the settings as they are now."""
    browsers: Browsers | None = None
    """Those that are signed in already; None if only the store knows them."""
    listening: socket.socket | None = None
    """Bound to the port of the API; None if it is not bound yet."""


async def _serve(home: Path, key: StoreKey, begin: _Start) -> _Start | None:
    """Serve until told to stop, or until a device that joined replaces this one.

    In the second case it returns with what to serve that device: the same settings,
    with the ports that were in use, and the same browsers.
    """
    stop = asyncio.Event()
    for number in (signal.SIGTERM, signal.SIGINT):
        asyncio.get_running_loop().add_signal_handler(number, stop.set)
    with loop_watched():
        return await _serve_until(stop, home, key, begin)


async def _serve_until(
    stop: asyncio.Event, home: Path, key: StoreKey, begin: _Start
) -> _Start | None:
    config = begin.config
    listening = begin.listening or bound_socket(config.port)
    for_peers = bind_port(config.peer_port)
    port, peer_port = (int(each.getsockname()[1]) for each in (listening, for_peers[0]))
    async with open_store(home, key, config, _wall_ms, _monotonic_ms) as store:
        if begin.browsers is not None:
            store.access.take_over(begin.browsers)
        sys.setswitchinterval(_SWITCH_SECONDS)
        has_joined = await serve_all(
            store, listening, for_peers, read_config=begin.read_config, stop=stop
        )
    if not has_joined:
        return None
    config = msgspec.structs.replace(config, port=port, peer_port=peer_port)
    return _Start(config, begin.read_config, store.access.browsers)


def _wall_ms() -> int:
    return time.time_ns() // 1_000_000


def _monotonic_ms() -> int:
    return time.monotonic_ns() // 1_000_000


def _ask_passphrase() -> str:
    return getpass("Passphrase of the store: ")
