"""A relay is backed up, restored and distributed, on whichever engine the tests run."""

import asyncio
import gzip
import json
import stat
from collections.abc import AsyncIterator
from hashlib import sha256
from pathlib import Path
from typing import Final

import pytest

from consensus.records.moderation import SetQuestion
from crdt.circle_records.items import ItemKind
from crdt.errors import DamagedError, NewerStoreError, StoreError, StoreInUseError
from crdt.ids import SpaceId
from relay.database.connecting import connect
from relay.database.mailbox import Mailbox
from relay.server.relay_home import CODE_FILE, KEYS_FILE, RelayHome
from relay.server.upkeep_jobs import RelayPlace, back_up, distribute, restore
from relay.upkeep.backup_folder import CONTENTS_FILE, RowSum
from relay.upkeep.catalog import has_citus, read_distributed, read_tables
from tests.support.circles.contributions import vector
from tests.support.circles.records import writer
from tests.support.relay.collective import world
from tests.support.relay.engines import new_database
from tests.support.relay.open_circles import town
from tests.support.relay.postgres import run_sql

ARCHIVED: Final = "archive/activity-2025-01.csv.gz"
LABEL: Final = "the \\N mill \\. ü"
"""What the text format of COPY has to escape."""


@pytest.fixture
async def place(dsn: str, tmp_path: Path) -> RelayPlace:
    """Return a stopped relay with a space, circles, a collective node, an archive."""
    home = RelayHome(tmp_path / "relay")
    (home.folder / "archive").mkdir(parents=True)
    (home.folder / ARCHIVED).write_bytes(gzip.compress(b"old"))
    home.keys()
    home.access_code()
    async with Mailbox(dsn) as mailbox:
        await mailbox.register(SpaceId(bytes(16)), bytes(32), 1000)
    async with town(dsn) as there:
        asked = writer(there.circle, "ada").decides(SetQuestion("Why?", ""))
        await there.circles.keep(there.id, ItemKind.MODERATION, [asked])
        for topic in (1, 2):
            await there.say(topic)
            await there.circles.compute(there.id)
            there.clock.now_ms += 40 * 86_400_000
    async with world(dsn) as map_:
        await map_.hold("a\tb\r\n\\.\n", {}, sponsor=None)
        for circle in "abc":
            await map_.hold(circle, {LABEL: vector(1)})
        await map_.settle()
    return RelayPlace(home.folder, dsn)


@pytest.fixture
async def other(engine_dsn: str, tmp_path: Path) -> AsyncIterator[RelayPlace]:
    """Return the place for a new relay."""
    async with new_database(engine_dsn, is_distributed=False) as dsn:
        yield RelayPlace(tmp_path / "other", dsn)


async def everything(place: RelayPlace) -> dict[str, object]:
    """Return all rows and files of a relay, and how its tables are cut."""
    assert place.dsn is not None
    connection = await connect(place.dsn)
    found: dict[str, object] = {"distributed": await read_distributed(connection)}
    for table in await read_tables(connection):
        rows = await connection.fetch(f"SELECT t::text FROM {table.sql} AS t")
        if table.name not in {"process", "lease"}:
            found[table.path] = table.is_partitioned, sorted(row[0] for row in rows)
    found["parts of the history"] = await connection.fetchval(
        "SELECT count(*) > 1 FROM pg_inherits WHERE inhparent = to_regclass('activity')"
    )
    await connection.close()
    return found | files(place.folder)


def files(folder: Path) -> dict[str, bytes]:
    """Return the files that a backup must have."""
    names = (KEYS_FILE, CODE_FILE, ARCHIVED)
    return {
        each: (folder / each).read_bytes() for each in names if (folder / each).exists()
    }


async def test_all_comes_back(
    place: RelayPlace, other: RelayPlace, tmp_path: Path
) -> None:
    """In a new relay and in the old one; history and shards are cut as they were."""
    before, backup = await everything(place), tmp_path / "backups" / "monday"
    contents = await back_up(place, backup)
    await run_sql(
        place.dsn, "DELETE FROM open_circles.activity", "DELETE FROM relay.space"
    )

    await restore(other, backup, may_replace=False)
    await restore(place, backup, may_replace=True)

    assert await everything(other) == await everything(place) == before
    assert before["parts of the history"]
    assert contents.tables["open_circles.collective_node"].rows == 1
    assert contents.tables["open_circles.circle_moderation"].rows == 1
    assert contents.tables["open_circles.activity"].rows == 2
    for path in (backup, *backup.rglob("*"), other.folder / KEYS_FILE):
        assert stat.S_IMODE(path.stat().st_mode) & 0o077 == 0


async def test_a_backup_is_of_one_moment(place: RelayPlace, tmp_path: Path) -> None:
    """What one transaction writes to several tables and machines is all in, or not."""
    connection = await connect(place.dsn)
    has_begun, is_over = asyncio.Event(), asyncio.Event()

    async def write() -> None:
        number = 0
        while not is_over.is_set():
            number += 1
            async with connection.transaction():
                for statement in (
                    "INSERT INTO statement VALUES (int8send($1), '', 0, '')",
                    "INSERT INTO anchor VALUES (int8send(-$1::bigint), '', 0, '')",
                    "INSERT INTO job (slice, kind, key) VALUES ('', 99, int8send($1))",
                ):
                    await connection.execute(statement, number)
            has_begun.set()

    waiting = await run_sql(place.dsn, "SELECT count(*) FROM open_circles.job")
    async with asyncio.TaskGroup() as tasks:
        tasks.create_task(write())
        await has_begun.wait()
        saved = (await back_up(place, tmp_path / "backup")).tables
        is_over.set()
    written = await connection.fetchval("SELECT count(*) FROM statement")
    await connection.close()

    assert 0 < saved["relay.statement"].rows < written
    assert saved["relay.statement"].rows == saved["open_circles.anchor"].rows
    assert saved["relay.statement"].rows == saved["open_circles.job"].rows - waiting


async def test_a_refusal_changes_nothing(place: RelayPlace, tmp_path: Path) -> None:
    """No relay is replaced by mistake or while it runs, and no backup at all."""
    backup = tmp_path / "backup"
    await back_up(place, backup)
    await run_sql(place.dsn, "DELETE FROM open_circles.activity")
    before = await everything(place)
    stranger = RelayHome(tmp_path / "stranger")
    stranger.folder.mkdir()
    stranger.keys()

    with pytest.raises(StoreError, match="already exists"):
        await back_up(place, backup)
    with pytest.raises(StoreError, match="No relay has run"):
        await back_up(RelayPlace(tmp_path), tmp_path / "none")
    with pytest.raises(StoreError, match="no database of its own"):
        await back_up(RelayPlace(place.folder), tmp_path / "none")
    with pytest.raises(StoreError, match="is not a relay backup"):
        await restore(place, place.folder, may_replace=True)
    with pytest.raises(StoreError, match=r"not empty.*--replace"):
        await restore(place, backup, may_replace=False)
    with pytest.raises(StoreError, match="keys of another relay"):
        await restore(RelayPlace(stranger.folder), backup, may_replace=False)
    async with Mailbox(place.dsn):
        with pytest.raises(StoreInUseError, match="The relay is running"):
            await restore(place, backup, may_replace=True)
    await check_damage(place, backup)

    assert await everything(place) == before
    assert not (tmp_path / "none").exists()


async def check_damage(place: RelayPlace, backup: Path) -> None:
    """Check that a changed file, changed rows and a newer version are refused."""
    name = "tables/open_circles.consensus_node.gz"
    rows = gzip.decompress((backup / name).read_bytes())
    (backup / name).write_bytes(gzip.compress(rows.replace(b"topic", b"topiC")))
    with pytest.raises(DamagedError, match=f"{name} is damaged"):
        await restore(place, backup, may_replace=True)

    contents = json.loads((backup / CONTENTS_FILE).read_text())
    contents["files"][name] = sha256((backup / name).read_bytes()).hexdigest()
    (backup / CONTENTS_FILE).write_text(json.dumps(contents))
    with pytest.raises(DamagedError, match="consensus_node differs after the restore"):
        await restore(place, backup, may_replace=True)

    contents["versions"]["relay"] += 1
    (backup / CONTENTS_FILE).write_text(json.dumps(contents))
    with pytest.raises(NewerStoreError):
        await restore(place, backup, may_replace=True)

    contents["files"]["archive/../../outside"] = ""
    (backup / CONTENTS_FILE).write_text(json.dumps(contents))
    with pytest.raises(DamagedError, match=f"{CONTENTS_FILE} is damaged"):
        await restore(place, backup, may_replace=True)


async def test_only_citus_distributes(other: RelayPlace) -> None:
    """It takes all tables with their rows, once; another engine gets no table."""
    connection = await connect(other.dsn)
    if not await has_citus(connection):
        with pytest.raises(StoreError, match="does not have Citus"):
            await distribute(other.dsn, has_open_circles=True)
        assert await read_tables(connection) == []
    else:
        async with town(other.dsn) as there:
            await there.say(1)
            await there.circles.compute(there.id)
        before = await everything(other)
        first = await distribute(other.dsn, has_open_circles=False)
        second = await distribute(other.dsn, has_open_circles=False)
        after = await everything(other)

        assert (first.new, second.new) == (len(after["distributed"]) - 1, 0)  # a month
        assert after | {"distributed": {}} == before
    await connection.close()


def test_a_sum_of_rows_knows_no_order() -> None:
    """Nor does it matter where the bytes are cut; but each row counts, also twice."""

    def digest(*parts: bytes) -> tuple[int, str]:
        found = RowSum()
        for part in parts:
            found.add(part)
        return found.rows, found.digest

    assert digest(b"ab\nc", b"d\n") == digest(b"cd\nab\n") != digest(b"ac\nbd\n")
    assert digest(b"a\na\n") != digest(b"b\nb\n")
