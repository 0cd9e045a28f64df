"""Binds the two ports of a daemon, also beside that of another account.

Rule: a port never changes if a setting names it, or leads to it from outside.
"""

import logging
import secrets
import socket
import time
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path
from typing import Final

from msgspec.structs import replace

from daemon.api.server import bound_socket
from daemon.core.home.config import Config
from daemon.core.home.ports import KeptPorts
from transport.dialing.endpoint import PortInUseError, bind_port

_FREE_PORTS: Final = range(10_000, 20_000)
"""Below the ports that systems give to outgoing connections, so one can be kept."""
_TRIES: Final = 20
logger = logging.getLogger(__name__)


def bind_api_port(home: Path, config: Config) -> socket.socket:
    """Listen for the API, or raise `PortInUseError`."""
    kept = KeptPorts.of(home)
    if config.port is not None or config.public_url is not None:
        return bound_socket(kept.port if config.port is None else config.port)
    port, listening = _bind_some(kept.port, bound_socket)
    if port != kept.port:
        replace(kept, port=port, moved_ms=time.time_ns() // 1_000_000).keep(home)
    return listening


def bind_peer_port(home: Path, config: Config) -> list[socket.socket]:
    """Listen for other devices, or raise `PortInUseError`."""
    kept, named = KeptPorts.of(home), config.peer_port
    if named is not None or config.outer_address is not None:
        return bind_port(kept.peer_port if named is None else named)
    port, listening = _bind_some(kept.peer_port, bind_port)
    if port != kept.peer_port:
        replace(kept, peer_port=port).keep(home)
    return listening


def _bind_some[Bound](usual: int, bind: Callable[[int], Bound]) -> tuple[int, Bound]:
    try:
        return usual, bind(usual)
    except PortInUseError:
        for _ in range(_TRIES):
            with suppress(PortInUseError):
                bound = bind(port := secrets.choice(_FREE_PORTS))
                logger.warning(
                    "Port %d is taken. From now on, %d is used.", usual, port
                )
                return port, bound
        raise
