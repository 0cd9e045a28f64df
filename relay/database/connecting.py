"""Connects to PostgreSQL, and says what to do if that fails."""

import asyncio
from collections.abc import AsyncIterator, Collection, Iterator
from contextlib import asynccontextmanager, contextmanager
from typing import Final

import asyncpg

from crdt.errors import DiskFullError, StoreError, StoreInUseError

type PostgresConnection = "asyncpg.Connection[asyncpg.Record]"
"""An open connection to the relay's database."""

SCHEMA: Final = "relay"
"""All tables are in a schema of their own, so that they may share a database."""
OPEN_SCHEMA: Final = "open_circles"
"""The tables of circles that the relay may read, if it has any."""
OLDEST_VERSION: Final = 16
OLDEST_VECTOR: Final = (0, 8)
"""Older versions of pgvector cannot search on when a filter leaves too few rows."""
_LOCK: Final = 0x6672616374616C
"""Names the advisory lock that the processes of a relay share as long as they run."""
_START_LOCK: Final = _LOCK + 1
_LOCK_TRIES: Final = 20
SEARCH_PATH: Final = f"{SCHEMA}, {OPEN_SCHEMA}, public"  # extensions are in public
_LOCK_PAUSE_SECONDS: Final = 0.1
_CONNECT_SECONDS: Final = 10.0
_COMMAND_SECONDS: Final = 60.0
_SETTINGS: Final = {
    "search_path": SEARCH_PATH,
    "synchronous_commit": "on",  # what is acknowledged must survive a power cut
    # The server notices within a minute that a relay is gone, and frees its lock.
    "tcp_keepalives_idle": "30",
    "tcp_keepalives_interval": "10",
    "tcp_keepalives_count": "3",
    # Citus hides its shards in the catalog by a slow filter. With it, the driver needs
    # a second for each type of array.
    "citus.override_table_visibility": "off",
}
"""Set after connecting: as startup parameters, PgBouncer would refuse or drop them."""
LOST: Final = (
    OSError,  # includes TimeoutError
    asyncpg.PostgresConnectionError,
    asyncpg.InternalClientError,  # the connection broke in the middle of a query
    asyncpg.OperatorInterventionError,
    asyncpg.TooManyConnectionsError,
    asyncpg.InvalidCatalogNameError,  # the database itself is missing
    asyncpg.UndefinedTableError,
)
"""Errors that a reconnect may resolve; it also recreates missing tables."""


@contextmanager
def database_errors() -> Iterator[None]:
    """Translate PostgreSQL errors into errors with advice for the operator."""
    try:
        yield
    except asyncpg.DiskFullError as error:
        raise full_disk() from error
    except (*LOST, asyncpg.InterfaceError) as error:
        message = (
            f"The relay's database does not answer: {_first_line(error)} Everything"
            " stored before is safe. Check that PostgreSQL runs and can be reached."
        )
        raise StoreError(message) from error
    except asyncpg.PostgresError as error:
        message = f"The relay's database refuses to serve: {_first_line(error)}"
        raise StoreError(message) from error


async def connect(dsn: str) -> PostgresConnection:
    """Return a new connection; its errors are those of asyncpg.

    Raises `StoreError` if the address is not valid.
    """
    try:
        connection = await asyncpg.connect(
            dsn,
            timeout=_CONNECT_SECONDS,
            command_timeout=_COMMAND_SECONDS,
            server_settings={"application_name": "fractality relay"},
        )
    except ValueError:  # its text may quote the password
        message = (
            "The address of the relay's database is not valid. Write it like this:"
            " postgresql://USER:PASSWORD@HOST/NAME"
        )
        raise StoreError(message) from None
    try:
        await connection.execute(
            "; ".join(f"SET {name} = {value}" for name, value in _SETTINGS.items())
        )
    except BaseException:
        connection.terminate()
        raise
    return connection


async def check_server(connection: PostgresConnection) -> None:
    """Raise `StoreError` if the server is too old or has extensions that clash."""
    rows = await connection.fetch("SELECT extname FROM pg_extension")
    version = connection.get_server_version().major
    fault = server_fault(version, {row["extname"] for row in rows})
    if fault is not None:
        raise StoreError(fault)


def server_fault(version: int, extensions: Collection[str]) -> str | None:
    """Return why the relay cannot use a server, None if it can."""
    if version < OLDEST_VERSION:
        return (
            f"The relay needs PostgreSQL {OLDEST_VERSION} or newer, and this server is"
            f" PostgreSQL {version}. Nothing was changed: use a newer server, or let"
            " the relay run its own by leaving out the address of the database."
        )
    if {"citus", "timescaledb"} <= set(extensions):
        return (
            "This database has both TimescaleDB and Citus, which together give wrong"
            " answers. Nothing was changed: use a database with at most one of them."
        )
    return None


async def require_vector(connection: PostgresConnection) -> None:
    """Make sure that the database has the extension pgvector.

    Its names are in the schema `public`, so that a backup of the relay's own schema can
    be restored. Raises `StoreError` if it is missing or too old.
    """
    extension = await connection.fetchrow(
        "SELECT installed_version, default_version FROM pg_available_extensions"
        " WHERE name = 'vector'"
    )
    installed, offered = extension or (None, None)
    fault = vector_fault(installed or offered)
    if fault is None and installed is None:
        try:
            await connection.execute(
                "CREATE EXTENSION IF NOT EXISTS vector SCHEMA public"
            )
        except asyncpg.InsufficientPrivilegeError:
            fault = vector_fault(None)
    if fault is not None:
        raise StoreError(fault)


def vector_fault(version: str | None) -> str | None:
    """Return why a version of pgvector is unusable; None if it is usable."""
    if version is not None:
        major, minor = map(int, version.split(".")[:2])
        if (major, minor) >= OLDEST_VECTOR:
            return None
    oldest = ".".join(map(str, OLDEST_VECTOR))
    return (
        f"The relay needs the extension pgvector {oldest} or newer for this, and its"
        f" database has {version or 'none'}. Nothing was changed: install pgvector for"
        " this PostgreSQL, and let the database's administrator run  CREATE EXTENSION"
        " vector  or  ALTER EXTENSION vector UPDATE  in it."
    )


async def lock(connection: PostgresConnection) -> None:
    """Lock the database against all relay processes until the connection closes.

    Raises `StoreInUseError` if a relay is running.
    """
    if not await _take(connection, "pg_try_advisory_lock"):
        message = (
            "Another relay uses this database. Nothing was changed: stop the other one,"
            " or give this one a database of its own."
        )
        raise StoreInUseError(message)


async def share(connection: PostgresConnection) -> None:
    """Take the shared lock of a relay's processes until the connection closes.

    Raises `StoreInUseError` if the database is locked exclusively.
    """
    if not await _take(connection, "pg_try_advisory_lock_shared"):
        message = (
            "Another program needs this database alone, such as a restore. Nothing was"
            " changed: stop that first."
        )
        raise StoreInUseError(message)


async def _take(connection: PostgresConnection, function: str) -> bool:
    """Retry an advisory lock for some seconds: a killed process frees it late."""
    for _ in range(_LOCK_TRIES):
        if await connection.fetchval(f"SELECT {function}($1)", _LOCK):
            return True
        await asyncio.sleep(_LOCK_PAUSE_SECONDS)
    return False


@asynccontextmanager
async def starting(connection: PostgresConnection) -> AsyncIterator[None]:
    """Hold the exclusive lock for preparing the database. After an error, the caller
    must disconnect to release it.
    """
    await check_server(connection)
    await share(connection)
    # Poll, since a migration may outlast the statement timeout.
    while not await connection.fetchval(  # noqa: ASYNC110  # another process has it
        "SELECT pg_try_advisory_lock($1)", _START_LOCK
    ):
        await asyncio.sleep(_LOCK_PAUSE_SECONDS)
    yield
    await connection.execute("SELECT pg_advisory_unlock($1)", _START_LOCK)


async def end_when_silent(connection: PostgresConnection, seconds: int) -> None:
    """Let the server end a connection, and so its locks, if its process hangs."""
    for setting in ("idle_session_timeout", "idle_in_transaction_session_timeout"):
        await connection.execute(f"SET {setting} = '{seconds}s'")


async def is_of_other_machine(connection: PostgresConnection, error: Exception) -> bool:
    """Whether an error says that a worker of Citus is gone, and not this server."""
    is_about_server = isinstance(
        error, asyncpg.PostgresConnectionError | asyncpg.OperatorInterventionError
    )
    if not is_about_server or connection.is_closed():
        return False
    try:
        await connection.execute("SELECT")
    except (*LOST, asyncpg.InterfaceError, asyncpg.PostgresError):
        return False
    return True


def full_disk() -> DiskFullError:
    """Return the error for a write that has no room on the disk."""
    return DiskFullError(
        "The disk of the relay's database is full. This write was not stored;"
        " everything stored before is safe. Free some space."
    )


def _first_line(error: Exception) -> str:
    """Return what went wrong as a sentence, without the details that name rows."""
    line = str(error).partition("\n")[0] or type(error).__name__
    return line.rstrip(".") + "."
