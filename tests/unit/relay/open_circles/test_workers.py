"""Many processes take in records and compute, and none relies on its own memory."""

import asyncio
from collections.abc import AsyncIterator
from contextlib import AsyncExitStack

import pytest

from crdt.circle_records.items import ItemKind
from crdt.errors import StoreError
from crdt.ids import CircleId, SpaceId
from relay.database.connecting import PostgresConnection, connect
from relay.database.mailbox import Mailbox
from relay.open_circles import change_tables, circle_job, work, working
from relay.open_circles.circle_job import CircleJob
from relay.open_circles.preparing import prepare
from relay.open_circles.work import WorkKind, ask_for
from relay.open_circles.working import keep_working, work_once
from tests.support.circles.people import Circle
from tests.support.circles.records import writer
from tests.support.relay.open_circles import Town, thought, town
from tests.support.relay.postgres import run_sql
from tests.unit.relay.open_circles.test_open_circles import result_of
from transport.lifetime import run_with

NODES = "SELECT count(*) FROM open_circles.consensus_node"
TEXTS = "SELECT string_agg(text, ',') FROM open_circles.contribution"


@pytest.fixture
async def connection(dsn: str) -> AsyncIterator[PostgresConnection]:
    """Return the connection of a worker."""
    found = await connect(dsn)
    yield found
    found.terminate()


@pytest.fixture
def whole_reads(monkeypatch: pytest.MonkeyPatch) -> list[CircleId]:
    """Return the circles that were read from the beginning."""
    found: list[CircleId] = []
    read = change_tables.read_whole

    async def counted(connection: PostgresConnection, circle: CircleId) -> object:
        found.append(circle)
        return await read(connection, circle)

    monkeypatch.setattr(change_tables, "read_whole", counted)
    return found


async def test_no_computation_is_forgotten(
    dsn: str, connection: PostgresConnection
) -> None:
    """The relay stops before a worker comes, and the map is made all the same."""
    async with town(dsn) as there:
        await there.circles.compute(there.id)
        await there.say(1)
    assert (await work.measure_queue(connection))[0] == 1

    assert await work_once(connection, CircleJob(there.clock).jobs())
    assert await run_sql(dsn, NODES) == 1
    assert await work.measure_queue(connection) == (0, 0)


async def test_only_changes_are_read(dsn: str, whole_reads: list[CircleId]) -> None:
    """Two processes take turns in both jobs, and agree with the members."""
    async with town(dsn) as one, town(dsn) as two:
        records = []
        for topic, (taker, worker) in enumerate([(one, two), (two, one)] * 2):
            if topic == 2:
                whole_reads.clear()
            records += await taker.say(topic)
            assert await worker.circles.compute(one.id) == result_of(one, records)
            assert await run_sql(dsn, NODES) == topic + 1
        assert whole_reads == []


@pytest.mark.parametrize("kept_changes", [2, 256])
async def test_a_member_leaves_behind_a_workers_back(
    dsn: str, monkeypatch: pytest.MonkeyPatch, kept_changes: int
) -> None:
    """The others learn of it, also when they are too far behind for the changes."""
    monkeypatch.setattr(change_tables, "KEPT_CHANGES", kept_changes)
    async with town(dsn) as one, town(dsn) as two:
        records = await one.say(1)
        await one.circles.compute(one.id)
        records += await two.say(2, ("ada", "bob", "dan"))
        two.circle.say("cleo", "leaves")
        await two.tell()

        late = [thought(writer(one.circle, "cleo"), 3)]
        assert not (await one.circles.keep(one.id, ItemKind.CONTRIBUTION, late)).new
        assert await one.circles.compute(one.id) == result_of(two, records[3:])


async def test_two_processes_replace_one_thought(dsn: str) -> None:
    """Of versions that come at the same moment, only the newest is left."""
    async with town(dsn) as one, town(dsn) as two:
        ada = writer(one.circle, "ada")
        await asyncio.gather(
            *(
                (one, two)[number % 2].circles.keep(
                    one.id,
                    ItemKind.CONTRIBUTION,
                    [thought(ada, 1, number, f"version {number}")],
                )
                for number in range(1, 9)
            )
        )
    assert await run_sql(dsn, TEXTS) == "version 8"


async def test_a_worker_makes_room(dsn: str, whole_reads: list[CircleId]) -> None:
    """What counts is the size of its circles."""
    async with town(dsn) as one:
        two = Town(one.circles, one.clock, Circle.of("eve", "fay", "gus"))
        await two.begin()
        for room, reads in ((1000, 0), (100, 2)):
            one.circles.job = CircleJob(one.clock, room)
            for _ in range(2):
                whole_reads.clear()
                await one.circles.compute(one.id)
                await one.circles.compute(two.id)
            assert len(whole_reads) == reads


@pytest.mark.parametrize("is_dead", [True, False])
async def test_work_waits_for_who_has_it_in_memory(
    dsn: str,
    connection: PostgresConnection,
    monkeypatch: pytest.MonkeyPatch,
    *,
    is_dead: bool,
) -> None:
    """But not if that worker is dead, or does not come."""
    monkeypatch.setattr(circle_job, "LARGE_WEIGHT", 0)
    async with town(dsn) as there:
        first, jobs = await connect(dsn), CircleJob(there.clock).jobs()
        assert await work_once(first, CircleJob(there.clock).jobs())
        await there.say(1)
        assert not await work_once(connection, jobs)
        if is_dead:
            ended = "SELECT pg_terminate_backend($1::integer, 60000)"
            await connection.execute(ended, first.get_server_pid())
        else:
            monkeypatch.setattr(work, "PREFERENCE_SECONDS", 0)
        assert await work_once(connection, jobs)
        first.terminate()
    assert await run_sql(dsn, NODES) == 1


async def test_one_circle_does_not_stop_the_others(
    dsn: str, connection: PostgresConnection
) -> None:
    """Failed work stays in the queue; who watches another circle is told its result."""

    async def fail(*_: object) -> None:
        raise ValueError

    async with asyncio.timeout(60), town(dsn) as there, AsyncExitStack() as parts:
        await ask_for(connection, WorkKind.CELL, [b"fails"])
        jobs = there.circles.job.jobs() | {WorkKind.CELL: fail}
        await run_with(parts, keep_working(dsn, jobs))
        async with there.circles.watching(there.id) as computed:
            await there.say(1)
            while not await run_sql(dsn, NODES):
                await computed.wait()
                computed.clear()
    assert await connection.fetchval("SELECT count(*) FROM job WHERE key = 'fails'")


async def test_a_circle_goes_before_cells_that_were_earlier(
    dsn: str, connection: PostgresConnection
) -> None:
    """Also if it comes while the worker is busy with them."""
    done: list[bytes] = []
    cells, is_over = [each.to_bytes(4) for each in range(40)], asyncio.Event()

    async def job(worker: PostgresConnection, key: bytes) -> None:
        done.append(key)
        if len(done) == 5:
            await ask_for(worker, WorkKind.CIRCLE, [b"late"])
        if len(done) == len(cells) + 2:
            is_over.set()

    await prepare(connection)
    await ask_for(connection, WorkKind.CELL, cells)
    await ask_for(connection, WorkKind.CIRCLE, [b"early"])
    async with asyncio.timeout(60), AsyncExitStack() as parts:
        jobs = {WorkKind.CIRCLE: job, WorkKind.CELL: job}
        await run_with(parts, keep_working(dsn, jobs))
        await is_over.wait()
    assert (done[0], done[5]) == (b"early", b"late")
    assert sorted(done) == sorted([*cells, b"early", b"late"])


async def test_circles_do_not_starve_the_map(
    dsn: str, connection: PostgresConnection, monkeypatch: pytest.MonkeyPatch
) -> None:
    """A cell gets its turn though a circle is always waiting."""
    monkeypatch.setattr(working, "TURN_SECONDS", 0.05)
    has_turn = asyncio.Event()

    async def again(worker: PostgresConnection, key: bytes) -> None:
        await ask_for(worker, WorkKind.CIRCLE, [key])

    async def cell(*_: object) -> None:
        has_turn.set()

    await prepare(connection)
    await ask_for(connection, WorkKind.CIRCLE, [b"busy"])
    await ask_for(connection, WorkKind.CELL, [b"cell"])
    async with asyncio.timeout(20), AsyncExitStack() as parts:
        jobs = {WorkKind.CIRCLE: again, WorkKind.CELL: cell}
        await run_with(parts, keep_working(dsn, jobs))
        await has_turn.wait()
    assert await connection.fetchval("SELECT count(*) FROM job WHERE key = 'busy'")


@pytest.mark.usefixtures("server_dsn")  # Citus has no triggers
async def test_a_stopped_machine_fails_only_its_requests(dsn: str) -> None:
    """Citus tells of a stopped worker as of a lost connection, which it is not."""
    gone, other = SpaceId(b"g" * 16), SpaceId(b"o" * 16)
    async with Mailbox(dsn, patience_seconds=3600) as mailbox, asyncio.timeout(60):
        await run_sql(
            dsn,
            "CREATE FUNCTION fail() RETURNS trigger LANGUAGE plpgsql AS"
            " $$ BEGIN RAISE 'remote node failed' USING ERRCODE = '08006'; END $$",
            "CREATE TRIGGER stopped BEFORE INSERT ON relay.space FOR EACH ROW"
            f" WHEN (new.space_id = '{gone.decode()}') EXECUTE FUNCTION fail()",
        )
        failed, stored = await asyncio.gather(
            *(mailbox.register(each, bytes(32), 1) for each in (gone, other)),
            return_exceptions=True,
        )
        assert isinstance(failed, StoreError)
        assert stored is None
        assert await mailbox.spaces_of(bytes(32)) == [other]
