"""A real relay with its own database, beside the daemons of a test."""

import asyncio
from collections.abc import Iterator
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Final

import msgspec

from relay.server.running import RelayOptions, serving_relay
from tests.support.relay.postgres import require_postgresql, run_sql

_QUOTA_BYTES: Final = 256 * 1024 * 1024


class ServedRelay(msgspec.Struct, frozen=True):
    """A relay that runs."""

    address: str
    """With the access code."""
    folder: Path

    def dump(self, *, without: str = "") -> str:
        """Return all rows of its database as text, `without` those of one table.

        Bytes are hexadecimal digits.
        """
        database = self.folder / "database"
        password = (database / "password").read_text().strip()
        dsn = f"postgresql://relay:{password}@/postgres?host={database / 'socket'}"
        tables = "SELECT string_agg(tablename, ' ') FROM pg_tables"
        found = asyncio.run(run_sql(dsn, f"{tables} WHERE schemaname = 'relay'"))
        rows = "SELECT coalesce(string_agg(row::text, ' '), '') FROM relay."
        return " ".join(
            asyncio.run(run_sql(dsn, f"{rows}{each} AS row"))
            for each in found.split()
            if each != without
        )


@contextmanager
def served_relay() -> Iterator[ServedRelay]:
    """Serve a relay in a thread, until the block ends."""
    require_postgresql()
    begun: Future[tuple[str, asyncio.AbstractEventLoop, asyncio.Event]] = Future()

    async def serve(folder: Path) -> None:
        is_over = asyncio.Event()
        options = RelayOptions(folder, None, "127.0.0.1", 0, _QUOTA_BYTES, False)  # noqa: FBT003  # no proxy
        async with serving_relay(options) as relay:
            address = f"127.0.0.1:{relay.port}#{relay.code}"
            begun.set_result((address, asyncio.get_running_loop(), is_over))
            await is_over.wait()

    def run(folder: Path) -> None:
        try:
            asyncio.run(serve(folder))
        except BaseException as error:
            if not begun.done():
                begun.set_exception(error)
            raise

    # PostgreSQL must be able to enter the folder, although root runs the tests.
    with TemporaryDirectory(prefix="relay-") as name, ThreadPoolExecutor(1) as threads:
        Path(name).chmod(0o755)
        served = threads.submit(run, Path(name))
        address, loop, is_over = begun.result()
        try:
            yield ServedRelay(address, Path(name))
        finally:
            loop.call_soon_threadsafe(is_over.set)
            served.result(timeout=60)
