"""Sends signs of life to systemd or the supervisor."""

import asyncio
import os

from daemon.system.system_service.notify import (
    ALIVE,
    has_supervisor,
    notify,
    watchdog_interval,
)


async def keep_watchdog(stop: asyncio.Event) -> None:
    """Send heartbeats from the event loop; stop if the supervisor was killed."""
    interval = watchdog_interval(os.environ, os.getpid())
    while interval is not None:
        if not notify(os.environ, ALIVE) and has_supervisor(os.environ):
            stop.set()
        await asyncio.sleep(interval)
