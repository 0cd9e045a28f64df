"""Ports for processes that a test stops and starts again at the same address."""

import os
import socket
from contextlib import suppress
from itertools import count

_turns = count(os.getpid())


def lasting_port() -> int:
    """Return a free port that nobody is given by chance while its process is stopped.

    The system hands out ports from 32768 on. Each worker has a range below that.
    """
    worker = int(os.environ.get("PYTEST_XDIST_WORKER", "gw0")[2:])
    while True:
        port = 20_000 + worker % 24 * 500 + next(_turns) % 500
        with suppress(OSError), socket.socket() as probe:
            probe.bind(("", port))
            return port
