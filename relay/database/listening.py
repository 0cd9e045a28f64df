"""Receives PostgreSQL notifications (NOTIFY) from other processes."""

import asyncio
from collections.abc import Callable
from contextlib import suppress
from typing import Final

from crdt.errors import StoreError
from relay.database.connecting import connect, database_errors

_CHECK_SECONDS: Final = 1.0


async def keep_listening(
    dsn: str, channel: str, tell: Callable[[str | None], None]
) -> None:
    """Call `tell` with each notice, and with None if some may have been missed."""
    while True:
        with suppress(StoreError), database_errors():
            connection = await connect(dsn)
            try:
                await connection.add_listener(channel, lambda *x: tell(str(x[-1])))
                tell(None)
                while True:  # listening alone does not detect a broken connection
                    await asyncio.sleep(_CHECK_SECONDS)
                    await connection.execute("SELECT")
            finally:
                connection.terminate()
        await asyncio.sleep(_CHECK_SECONDS)
