"""The process of a worker: it does the work of the queue until its parent ends.

The parent writes one line to the standard input, and keeps that open.
"""

import asyncio
import logging
import os
import shutil
import sys
import threading
import time
from contextlib import suppress
from typing import Final

import msgspec

from relay.collective.collective_map import map_jobs
from relay.database.embedded_server import RESERVE_BYTES
from relay.open_circles.circle_job import CircleJob
from relay.open_circles.working import keep_working
from relay.server.workers import WorkerOrder

_NICENESS: Final = 10
"""Lowers a worker's CPU priority, so that envelopes come first."""


def _work() -> None:
    logging.basicConfig(level=logging.INFO, format="%(levelname)s %(name)s %(message)s")
    order = msgspec.json.decode(sys.stdin.buffer.readline(), type=WorkerOrder)
    threading.Thread(target=_end_with_parent, daemon=True).start()
    with suppress(PermissionError):
        os.nice(_NICENESS)

    def has_room() -> bool:
        return order.disk is None or shutil.disk_usage(order.disk).free > RESERVE_BYTES

    jobs = CircleJob(_wall_ms).jobs() | map_jobs(_wall_ms)
    asyncio.run(keep_working(order.dsn, jobs, has_room))


def _end_with_parent() -> None:
    os.read(sys.stdin.fileno(), 1)
    os._exit(0)  # the database rolls back what was begun


def _wall_ms() -> int:
    return time.time_ns() // 1_000_000


if __name__ == "__main__":
    _work()
