"""The relay's own server starts after every kind of end, and lets nobody else in."""

import asyncio
import os
import signal
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path
from urllib.parse import urlsplit

import asyncpg
import pytest

from crdt.errors import DiskFullError, StoreError, StoreInUseError
from crdt.ids import DeviceId, SpaceId
from relay.database.embedded_server import EmbeddedServer
from relay.database.mailbox import Mailbox, open_mailbox
from relay.database.server_programs import server_account
from relay.database.stored_space import NewEnvelope
from tests.support.relay.postgres import require_postgresql, run_sql
from tests.support.replicas.replicas import scratch_folder

RELAY = """
import asyncio, sys
from pathlib import Path
from relay.database.embedded_server import EmbeddedServer

async def main():
    async with EmbeddedServer(Path(sys.argv[1])) as dsn:
        print(dsn, flush=True)
        await asyncio.Event().wait()

asyncio.run(main())
"""


@pytest.fixture(scope="module", autouse=True)
def _postgresql() -> None:
    require_postgresql()


@pytest.fixture(scope="module")
def folder() -> Iterator[Path]:
    """Return the folder that these tests use one after another."""
    with scratch_folder() as path:
        path.chmod(0o755)
        yield path / "database"


async def test_a_server_keeps_its_data(folder: Path) -> None:
    """What was written before an ordinary end is there at the next start."""
    async with EmbeddedServer(folder) as dsn:
        await run_sql(dsn, "CREATE TABLE kept AS SELECT 7 AS number")

    async with EmbeddedServer(folder) as dsn:
        assert await run_sql(dsn, "SELECT number FROM kept") == 7


async def test_only_the_password_opens(folder: Path) -> None:
    """There is no way in by network or without password, and files are private."""
    async with EmbeddedServer(folder) as dsn:
        assert await run_sql(dsn, "SHOW listen_addresses") == ""
        address = urlsplit(dsn)
        for password in ("", "wrong"):
            wrong = address._replace(netloc=f"relay:{password}@").geturl()
            with pytest.raises(asyncpg.InvalidPasswordError):
                await run_sql(wrong, "SELECT 1")

    user = server_account().user
    for name, mode in (("data", 0o700), ("socket", 0o700), ("password", 0o600)):
        status = (folder / name).stat()
        assert (status.st_uid, status.st_mode & 0o777) == (user, mode)


async def test_a_folder_has_one_relay(folder: Path) -> None:
    """A second relay is refused, and the first one's server goes on."""
    async with EmbeddedServer(folder) as dsn:
        with pytest.raises(StoreInUseError, match="Another relay"):
            await EmbeddedServer(folder).__aenter__()

        assert await run_sql(dsn, "SELECT 1") == 1


@pytest.mark.parametrize("is_server_killed", [False, True])
async def test_a_killed_relay_leaves_a_usable_folder(
    folder: Path, *, is_server_killed: bool
) -> None:
    """The next relay ends the server that is left behind, and has all its data."""
    relay, dsn = await asyncio.to_thread(start_relay, folder)
    await run_sql(
        dsn, "DROP TABLE IF EXISTS left_behind", "CREATE TABLE left_behind (id int)"
    )
    if is_server_killed:
        os.kill(server_process(folder), signal.SIGKILL)
    relay.kill()
    relay.wait()

    async with EmbeddedServer(folder) as dsn:
        assert await run_sql(dsn, "SELECT count(*) FROM left_behind") == 0


async def test_an_old_process_id_is_of_no_account(folder: Path) -> None:
    """The server starts although its last process id belongs to another program."""
    async with EmbeddedServer(folder):
        names = ("data/postmaster.pid", "socket/.s.PGSQL.5432.lock")
        lock_files = {folder / name: (folder / name).read_text() for name in names}
        old = str(server_process(folder))
    other = start_other_program()
    for path, content in lock_files.items():
        path.write_text(content.replace(old, str(other.pid), 1))

    async with EmbeddedServer(folder) as dsn:
        assert await run_sql(dsn, "SELECT 1") == 1

    assert other.poll() is None
    other.kill()
    other.wait()


async def test_an_older_database_is_refused(folder: Path) -> None:
    """One sentence names the version that it needs, and nothing is changed."""
    async with EmbeddedServer(folder):
        pass
    version = folder / "data" / "PG_VERSION"
    before = version.read_text()
    version.write_text("9\n")

    with pytest.raises(StoreError, match=r"made by PostgreSQL 9, .* has PostgreSQL \d"):
        await EmbeddedServer(folder).__aenter__()

    assert version.read_text() == "9\n"
    version.write_text(before)


async def test_a_server_that_cannot_start_says_why(folder: Path) -> None:
    """The error quotes the server's last complaint."""
    async with EmbeddedServer(folder):
        pass
    settings = folder / "data" / "postgresql.auto.conf"
    before = settings.read_bytes()
    settings.write_text("port = nonsense\n")

    with pytest.raises(StoreError, match="does not start: configuration file"):
        await EmbeddedServer(folder).__aenter__()

    settings.write_bytes(before)


async def test_a_nearly_full_disk_can_be_read(folder: Path) -> None:
    """Envelopes are refused before PostgreSQL has no room to run; the rest goes on."""
    space, device = SpaceId(bytes(16)), DeviceId(bytes(16))
    first, second = (NewEnvelope(device, each, bytes(32), b"x") for each in (1, 2))
    async with open_mailbox(folder) as mailbox:
        await mailbox.register(space, bytes(32), 1000)
        await mailbox.append(space, [first])

    server = EmbeddedServer(folder, reserve_bytes=2**60)
    async with server as dsn, Mailbox(dsn, server.has_room) as mailbox:
        with pytest.raises(DiskFullError, match="Free some space"):
            await mailbox.append(space, [second])

        assert await mailbox.envelopes(space, device, 0, 1000) == [b"x"]
        await mailbox.note_acknowledged(space, device, {device: 1})
        await mailbox.empty(space)


async def test_a_long_path_is_refused(folder: Path) -> None:
    """A socket's path has a limit, and the error says so before anything is made."""
    long = folder.parent / ("x" * 100)

    with pytest.raises(StoreError, match="too long"):
        await EmbeddedServer(long).__aenter__()

    assert not long.exists()


async def test_a_folder_below_a_closed_one(folder: Path) -> None:
    """Root is told to choose another folder, and no folder above is opened."""
    closed = folder.parent / "closed"
    closed.mkdir(mode=0o700)

    if server_account().is_other:
        with pytest.raises(StoreError, match="closed to other accounts"):
            await EmbeddedServer(closed / "database").__aenter__()
    else:
        async with EmbeddedServer(closed / "database") as dsn:
            assert await run_sql(dsn, "SELECT 1") == 1

    assert closed.stat().st_mode & 0o777 == 0o700


def start_relay(folder: Path) -> tuple[subprocess.Popen[str], str]:
    """Start a relay's server in a process of its own; return its address, too."""
    relay = subprocess.Popen(
        [sys.executable, "-c", RELAY, folder], stdout=subprocess.PIPE, text=True
    )
    assert relay.stdout is not None
    with relay.stdout:
        return relay, relay.stdout.readline().strip()


def start_other_program() -> subprocess.Popen[bytes]:
    """Start a program that waits, under the account of the server."""
    return subprocess.Popen(["sleep", "1000"], **server_account().options())


def server_process(folder: Path) -> int:
    """Return the process id of the running server."""
    return int((folder / "data" / "postmaster.pid").read_text().splitlines()[0])
