"""The owner's thread: durable before answered, in order, and never in the way."""

import asyncio
import threading
from collections.abc import AsyncIterator, Awaitable, Callable, Sequence
from contextlib import asynccontextmanager, suppress
from functools import cache, partial
from pathlib import Path
from typing import Final

import pytest

from crdt.errors import DiskFullError, NotFoundError, RefusedError, StoreError
from crdt.graph.commands import AnyCommand, PutBody, PutEdge, PutNode
from crdt.graph.events import Event
from crdt.replica.commands.outcome import Outcome
from crdt.replica.replica import Replica
from crdt.replica.results import Committed
from daemon.core.writer.owner import MAX_WAITING, Owner
from tests.support.replicas.exchanging import checkpoint_of
from tests.support.replicas.replicas import START_MS, Device, scratch_folder

MANY: Final = 200


def node(name: str) -> PutNode:
    """Return the command that makes a node."""
    return PutNode(key=name, label=name)


@asynccontextmanager
async def owning(home: Path) -> AsyncIterator[tuple[Owner, list[Committed], Device]]:
    """Run an owner; yield it, what it told, and its device."""
    told: list[Committed] = []
    device = Device(home)
    with device.running(clean=False) as replica:
        owner = Owner(lambda: replica, lambda: START_MS, lambda: 0, told.append)
        async with owner:
            yield owner, told, device


@asynccontextmanager
async def held(owner: Owner) -> AsyncIterator[None]:
    """Keep the thread busy until the block ends."""
    begun, free = threading.Event(), threading.Event()

    def wait(replica: Replica) -> None:
        begun.set()
        free.wait()

    busy = asyncio.ensure_future(owner.run(wait))
    await asyncio.to_thread(begun.wait)
    try:
        yield
    finally:
        free.set()
        await busy


@cache
def elsewhere() -> tuple[list[bytes], list[bytes]]:
    """Return the envelopes and a checkpoint of another device."""
    with scratch_folder() as home:
        other = Device(home, 1)
        with other.running() as replica:
            replica.apply([node("x"), PutBody("x", "text")], START_MS)
            return [each.encoded for each in other.envelopes()], checkpoint_of(other)


async def install_checkpoint(owner: Owner) -> None:
    """Take in a whole checkpoint."""
    for part in elsewhere()[1]:
        await owner.run(
            partial(Replica.install_checkpoint_parts, parts=[part], now_ms=0)
        )


def commit_and_fail(replica: Replica) -> None:
    """Raise an error after a commit."""
    replica.apply([node("a")], START_MS)
    raise ZeroDivisionError


def numbers(told: Sequence[Committed]) -> list[int]:
    """Return the numbers of all events in the order in which they were told."""
    return [
        each.first_event + place for each in told for place, _ in enumerate(each.events)
    ]


WAYS: Final[dict[str, Callable[[Owner], Awaitable[object]]]] = {
    "a command": lambda owner: owner.write(node("a")),
    "commands": lambda owner: owner.write_all([node("a"), PutBody("a", "text")]),
    "a task": lambda owner: owner.run(lambda each: each.apply([node("a")], START_MS)),
    "a task that fails afterwards": lambda owner: owner.run(commit_and_fail),
    "envelopes": lambda owner: owner.run(
        lambda each: each.receive_envelopes(elsewhere()[0], START_MS)
    ),
    "a checkpoint": install_checkpoint,
    "events": lambda owner: owner.run(
        lambda each: each.note_events([Event("peer.online", "")])
    ),
}


@pytest.mark.parametrize("way", WAYS)
async def test_whatever_is_committed_is_told(way: str) -> None:
    """Who gets an answer finds that watchers know all that is durable."""
    with scratch_folder() as home:
        async with owning(home) as (owner, told, _):
            with suppress(ZeroDivisionError):
                await WAYS[way](owner)

            known = list(told)
            holding, last = await owner.run(
                lambda replica: (replica.state, replica.totals.events)
            )
            assert known[-1].state == holding
            assert numbers(known) == list(range(1, last + 1))


async def test_what_upkeep_seals_is_told() -> None:
    """Other devices get what was sealed while nobody asked for anything."""
    with scratch_folder() as home:
        told: asyncio.Queue[Committed] = asyncio.Queue()
        with Device(home).running(clean=False) as replica:
            clocks = (lambda: START_MS), (lambda: 0)
            async with Owner(lambda: replica, *clocks, told.put_nowait) as owner:
                await owner.write(node("a"))
                await owner.write(node("b"))  # too soon to be sealed at once
                async with asyncio.timeout(60):
                    sealed = 0
                    while sealed < 2:
                        sealed += len((await told.get()).envelopes)


async def test_what_is_answered_is_there() -> None:
    """After an awaited write the replica shows it, and watchers were told."""
    with scratch_folder() as home:
        async with owning(home) as (owner, told, _):
            outcome = await owner.write(node("a"))

            assert (outcome.key, outcome.is_created) == ("a", True)
            assert owner.replica.totals.nodes == 1
            assert [event.key for each in told for event in each.events] == ["a"]


async def test_a_refusal_is_raised_and_leaves_the_others() -> None:
    """One command's refusal is its own: what waited with it is carried out."""
    with scratch_folder() as home:
        async with owning(home) as (owner, _, _):
            async with held(owner):
                good = asyncio.ensure_future(owner.write(node("a")))
                bad = asyncio.ensure_future(owner.write(PutEdge("a", "nowhere")))
                all_of = asyncio.ensure_future(
                    owner.write_all([node("b"), PutEdge("b", "x"), node("c")])
                )
                await asyncio.sleep(0)

            assert (await good).is_created
            with pytest.raises(NotFoundError):
                await bad
            kinds = [type(outcome) for outcome in await all_of]
            assert kinds == [Outcome, NotFoundError, Outcome]


async def test_writes_that_wait_share_one_commit() -> None:
    """Under load many writes are made durable together."""
    with scratch_folder() as home:
        async with owning(home) as (owner, told, _):
            async with held(owner):
                writes = [
                    asyncio.ensure_future(owner.write(node(f"n{number}")))
                    for number in range(MANY)
                ]
                await asyncio.sleep(0)
            await asyncio.gather(*writes)

            assert len(told) == 1
            assert len(told[0].events) == MANY


async def test_commits_are_told_in_order() -> None:
    """The numbers of the events are dense, whoever wrote, by write or by task."""
    with scratch_folder() as home:
        async with owning(home) as (owner, told, _):

            def task(name: str) -> Callable[[Replica], object]:
                return lambda replica: replica.apply([node(name)], START_MS)

            await asyncio.gather(
                *(owner.write(node(f"w{number}")) for number in range(MANY)),
                *(owner.run(task(f"t{number}")) for number in range(MANY)),
            )

        assert numbers(told) == list(range(1, 2 * MANY + 1))


async def test_others_have_their_turn_while_a_large_commit_is_told() -> None:
    """Watchers hear of thousands of events piece by piece, and of the rest at last."""
    with scratch_folder() as home:
        async with owning(home) as (owner, told, _):
            commands = [node(f"n{number}") for number in range(5_000)]
            writing = asyncio.ensure_future(
                owner.run(lambda replica: replica.apply(commands, START_MS, b"1"))
            )
            at_turns: set[int] = set()
            while not writing.done():
                at_turns.add(len(told))
                await asyncio.sleep(0)

            assert {1, 2} <= at_turns
            assert numbers(told) == list(range(1, 5_001))
            assert [each.state is not None for each in told] == [False, False, True]


async def test_whoever_leaves_has_told_all() -> None:
    """Watchers hear of the rest of a large commit, and who made it gets the answer."""
    told: list[Committed] = []

    def tell(committed: Committed) -> None:
        told.append(committed)
        for thread in threading.enumerate():
            if thread.name == "owner":
                thread.join()

    with scratch_folder() as home, Device(home).running(clean=False) as replica:
        commands = [node(f"n{number}") for number in range(20_000)]
        async with Owner(lambda: replica, lambda: START_MS, lambda: 0, tell) as owner:
            writing = asyncio.ensure_future(
                owner.run(lambda replica: replica.apply(commands, START_MS, b"1"))
            )
            await asyncio.sleep(0)

        assert numbers(told) == list(range(1, 20_001))
        assert len(await writing) == len(commands)


async def test_a_task_answers_or_raises() -> None:
    """What a task returns or raises reaches whoever asked, and the thread goes on."""
    with scratch_folder() as home:
        async with owning(home) as (owner, _, _):

            def fail(replica: Replica) -> None:
                raise StoreError("no")

            assert await owner.run(lambda replica: replica.totals.nodes) == 0
            with pytest.raises(StoreError, match="no"):
                await owner.run(fail)
            assert (await owner.write(node("a"))).is_created


async def test_who_goes_away_does_not_take_the_write_along() -> None:
    """A write whose asker was cancelled is carried out all the same."""
    with scratch_folder() as home:
        async with owning(home) as (owner, _, _):
            async with held(owner):
                write = asyncio.ensure_future(owner.write(node("a")))
                await asyncio.sleep(0)
                write.cancel()
                with pytest.raises(asyncio.CancelledError):
                    await write

            assert await owner.run(lambda replica: replica.totals.nodes) == 1


async def test_writes_of_one_moment_share_a_commit() -> None:
    """Who writes at the same time as others waits for the same flush as they."""
    with scratch_folder() as home:
        async with owning(home) as (owner, told, _):
            await asyncio.gather(*(owner.write(node(f"n{n}")) for n in range(MANY)))

            assert [len(each.events) for each in told] == [MANY]


async def test_a_full_queue_makes_others_wait() -> None:
    """No more than a bounded number of writes wait in the queue at once."""
    with scratch_folder() as home:
        async with owning(home) as (owner, told, _):
            count = MAX_WAITING + MANY
            async with held(owner):
                writes = [
                    asyncio.ensure_future(owner.write(node(f"n{number}")))
                    for number in range(count)
                ]
                await asyncio.sleep(0)
            await asyncio.gather(*writes)

            assert sum(len(each.events) for each in told) == count
            assert len(told[0].events) <= MAX_WAITING


async def test_a_full_disk_refuses_until_there_is_room() -> None:
    """A write that finds no room raises and leaves nothing; later ones work."""
    with scratch_folder() as home:
        async with owning(home) as (owner, _, device):
            await owner.write(node("before"))
            pages = device.database.writer.pragma("page_count")
            device.database.writer.pragma("max_page_count", pages)
            large = [PutNode(key=f"n{n}", label="x" * 4000) for n in range(500)]
            with pytest.raises(DiskFullError):
                await owner.write_all(large)
            assert owner.replica.totals.nodes == 1

            device.database.writer.pragma("max_page_count", 1 << 30)
            outcomes = await owner.write_all(large)

            assert refusals(outcomes) == []
            assert owner.replica.totals.nodes == 501


async def test_a_question_that_is_not_read_to_its_end_stops_nothing() -> None:
    """SQLite then does not tell how long its log is, and the thread goes on."""
    with scratch_folder() as home:
        async with owning(home) as (owner, _, device):
            await owner.write_all([node("a"), node("b")])
            await owner.run(lambda replica: replica.maintenance.merge_texts())
            writer = device.database.writer
            rows = await owner.run(lambda _: writer.execute("SELECT key FROM node"))
            await owner.write(node("c"))
            await owner.write(node("d"))
            assert owner.replica.totals.nodes == 4
            await owner.run(lambda _: rows.close())


async def test_a_replica_that_does_not_open_is_told() -> None:
    """What keeps the replica from opening is raised to whoever enters."""

    def fail() -> Replica:
        raise StoreError("cannot open")

    with pytest.raises(StoreError, match="cannot open"):
        async with Owner(fail, lambda: 0, lambda: 0, lambda _: None):
            pass


async def test_leaving_finishes_what_was_given() -> None:
    """Writes that wait when the owner is left are carried out before it ends."""
    with scratch_folder() as home:
        commands: Sequence[AnyCommand] = [node(f"n{number}") for number in range(MANY)]
        device = Device(home)
        with device.running(clean=False) as replica:
            owner = Owner(lambda: replica, lambda: START_MS, lambda: 0, lambda _: None)
            async with owner:
                writes = [asyncio.ensure_future(owner.write(c)) for c in commands]
                await asyncio.sleep(0)
            outcomes = await asyncio.gather(*writes)
            assert refusals(outcomes) == []
            with pytest.raises(StoreError, match="stopping"):
                await owner.write(node("too late"))
        with device.running() as replica:
            assert replica.totals.nodes == MANY


async def test_a_bug_in_a_task_is_its_own() -> None:
    """A fault that is no error of ours is raised to its asker; others are served."""
    with scratch_folder() as home:
        async with owning(home) as (owner, _, _):

            def fail(replica: Replica) -> None:
                raise ZeroDivisionError

            with pytest.raises(ZeroDivisionError):
                await owner.run(fail)
            assert (await owner.write(node("a"))).is_created


def refusals(outcomes: Sequence[Outcome | RefusedError]) -> list[RefusedError]:
    """Return what was refused."""
    return [outcome for outcome in outcomes if isinstance(outcome, RefusedError)]


async def test_who_asks_while_the_thread_ends_gets_an_answer(tmp_path: Path) -> None:
    """Else a request would hold up the stop of the daemon."""
    async with owning(tmp_path) as (owner, _, _), held(owner):
        leaving = asyncio.ensure_future(owner.__aexit__(None, None, None))
        late = asyncio.ensure_future(owner.write(node("a")))
        await asyncio.sleep(0)
    with pytest.raises(StoreError, match="stopping"):
        async with asyncio.timeout(60):
            await late
    await leaving
