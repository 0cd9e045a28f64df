"""Measures what one vote in a full circle costs its relay: `python -m bench.one_vote`.

The relay, its worker and its database are real processes with default settings. The 128
members run the device's own code for visits, at its own pace. They share one copy of
the records, as if each change reached all of them at once. Bytes are those of TCP in
both directions, with handshakes and without packet headers. It takes eight minutes.
"""

import argparse
import asyncio
import os
import random
import sys
import time
from collections.abc import AsyncIterator, Callable, Sequence
from contextlib import AsyncExitStack
from typing import TYPE_CHECKING, Final, cast

import apsw
import numpy as np

from bench.mapped_circles import SAYING, MappedCircle
from bench.report import Figure, machine
from bench.running_relay import RelayMeter, RunningRelay, running_relay
from consensus.circle_sets.forms import FORMS
from consensus.records.vote import VOTES_OF_AN_AUTHOR
from crdt.circle_records.items import Item, ItemKind, ItemName
from crdt.circle_records.lww_map import StoredItem
from crdt.ids import DeviceId
from crdt.roster.circle_roster import ReadingRelay
from daemon.circles.members.open_sharing import PACE, OpenSharing, SharingDeps
from daemon.circles.records.changes import RecordsChange
from daemon.core.clocks import Clocks
from relay.collective.collective_map import map_code
from relay.open_circles.change_tables import CircleRevision
from relay.open_circles.held_circle import HeldCircle
from relay.open_circles.record_tables import KeptCircle
from relay.server.relay_home import RelayHome
from transport.relay.sharing import visiting_open_relay

if TYPE_CHECKING:
    from daemon.circles.records.records import CircleRecords


_MEMBERS: Final = 128
_WINDOW_SECONDS: Final = PACE.check_delays[1] + PACE.gather + 1
"""The time after a vote within which all members who check it contact the relay."""
_IDLE_SECONDS: Final = 10
_ALL_DONE: Final = "NOT EXISTS (SELECT FROM job)"


class _Records:
    """The records of the circle and the members' store, in memory."""

    def __init__(self, circle: MappedCircle) -> None:
        kept = KeptCircle(circle.id, circle.founding, circle.statements, (), ())
        self.circle, self.sets = circle.id, HeldCircle(kept, CircleRevision()).sets
        self.roster, self.members = self.sets.membership.roster, self.sets.members
        self._items = {
            each.hash: Item(ItemKind.STATEMENT, ItemName(0, each.hash), each.encoded)
            for each in self.roster.statements
        }
        self._store = apsw.Connection(":memory:")
        self._store.execute("CREATE TABLE setting (name PRIMARY KEY, value)")

    def add(self, kind: ItemKind, contents: Sequence[bytes]) -> list[Item]:
        stored = [StoredItem(kind, FORMS[kind].read(x).placed, x) for x in contents]
        self.sets.load(stored)
        new = [Item(kind, each.entry.name, each.content) for each in stored]
        self._items.update((each.name.id, each) for each in new)
        return new

    async def load(self, kind: ItemKind, identities: Sequence[bytes]) -> list[Item]:
        if kind is ItemKind.STATEMENT:
            ordered = (each.hash for each in self.roster.statements)
            identities = [each for each in ordered if each in identities]
        return [self._items[each] for each in identities]

    async def read[Found](self, read: Callable[[apsw.Connection], Found]) -> Found:
        return read(self._store)

    async def write(self, write: Callable[[apsw.Connection], None]) -> None:
        write(self._store)


def main() -> None:
    """Measure and print the figures."""
    parser = argparse.ArgumentParser("bench.one_vote", description=__doc__)
    parser.add_argument("--contributions", type=int, default=64_000)
    parser.add_argument(
        "--earlier", type=int, default=VOTES_OF_AN_AUTHOR, help="votes of each member"
    )
    parser.add_argument("--votes", type=int, default=2, help="how many are measured")
    sys.stdout.write(machine() + "\n")
    asyncio.run(_print(parser.parse_args()))


async def _print(arguments: argparse.Namespace) -> None:
    async with running_relay() as relay, AsyncExitStack() as stack:
        async for case, unit, value in _measure(relay, stack, arguments):
            figure = Figure(case, arguments.contributions, unit, value)
            sys.stdout.write(figure.line() + "\n")
            sys.stdout.flush()


async def _measure(
    relay: RunningRelay, stack: AsyncExitStack, arguments: argparse.Namespace
) -> AsyncIterator[tuple[str, str, float]]:
    meter, keys = RelayMeter(relay), RelayHome(relay.folder / "relay").keys()
    server = await asyncio.start_server(meter.serve, "127.0.0.1", 0)
    stack.callback(server.close)
    address = f"127.0.0.1:{server.sockets[0].getsockname()[1]}"
    reader = ReadingRelay(address, keys.public_key, is_on_map=True)
    circle = MappedCircle("full", _MEMBERS, reader)
    async with visiting_open_relay(relay.address) as visit:
        await visit.open(circle.founding, map_code(keys, "bench"))
    records = _Records(circle)
    clocks = Clocks(_now_ms, _now_ms, _now_ms, os.urandom, random.Random(1).random)
    deps = SharingDeps(records, clocks, lambda: False)

    def member() -> OpenSharing:
        return OpenSharing(cast("CircleRecords", records), reader, deps)

    nodes = await _fill(relay, circle, records, member, arguments)
    yield "votes in the circle", "", records.sets.sum(ItemKind.VOTE).count
    before = meter.reading()
    await asyncio.sleep(_IDLE_SECONDS)
    idle = meter.reading().since(before).seconds / _IDLE_SECONDS
    yield "CPU of the idle relay, each second", "ms", 1000 * idle

    before, members = meter.reading(), [member() for _ in range(_MEMBERS)]
    for each in members:
        await stack.enter_async_context(each)
        await asyncio.sleep(0.05)  # one address may have 16 connections
    await _confirmed(members)
    timer = meter.reading().since(before)
    yield "all members visit once, as each hour: CPU", "s", timer.seconds
    yield "all members visit once, as each hour: traffic", "kB", timer.kilobytes

    before = meter.reading()
    for number in range(arguments.votes):
        vote = circle.vote(0, nodes[-1 - number], 2 + number)
        await _spread(relay, members, records.add(ItemKind.VOTE, [vote]))
    spent, count = meter.reading().since(before), arguments.votes
    seconds, kilobytes = spent.seconds / count, spent.kilobytes / count
    yield f"one vote, first {_WINDOW_SECONDS:.0f} s: visits", "", spent.visits / count
    yield f"one vote, first {_WINDOW_SECONDS:.0f} s: CPU", "s", seconds
    yield f"one vote, first {_WINDOW_SECONDS:.0f} s: traffic", "kB", kilobytes
    later = _later_visits()
    share = later / timer.visits
    yield "later visits of its author, calculated", "", later
    yield "one vote with those: CPU", "s", seconds + share * timer.seconds
    yield "one vote with those: traffic", "kB", kilobytes + share * timer.kilobytes


async def _fill(
    relay: RunningRelay,
    circle: MappedCircle,
    records: _Records,
    member: Callable[[], OpenSharing],
    arguments: argparse.Namespace,
) -> Sequence[Sequence[bytes]]:
    """Upload the posts, then votes on their topics; return each topic's key and label
    id.
    """

    async def bring(kind: ItemKind, contents: Sequence[bytes]) -> None:
        records.add(kind, contents)
        async with member() as one:
            await _confirmed([one])
        await relay.wait(_ALL_DONE)

    rng = np.random.default_rng(1)
    shape = arguments.contributions // SAYING, records.sets.dimension
    said = rng.standard_normal(shape, np.float32)
    await bring(ItemKind.CONTRIBUTION, circle.records(said, rng))
    nodes = await relay.sql.fetch("SELECT node_key, label_id FROM consensus_node")
    count = min(arguments.earlier, len(nodes))
    votes = [
        circle.vote(who, nodes[at], 1)
        for who in range(_MEMBERS)
        for at in rng.choice(len(nodes), count, replace=False).tolist()
    ]
    await bring(ItemKind.VOTE, votes)
    return cast("Sequence[Sequence[bytes]]", nodes)


async def _spread(
    relay: RunningRelay, members: Sequence[OpenSharing], new: Sequence[Item]
) -> None:
    """Notify all members of the first member's vote, and wait until the relay has
    processed it.
    """
    author, *others = members
    author.changed(RecordsChange(ItemKind.VOTE, new))
    for each in others:
        each.changed(RecordsChange(ItemKind.VOTE, new, DeviceId(bytes(16))))
    await asyncio.sleep(_WINDOW_SECONDS)
    await relay.wait(_ALL_DONE)
    stored = "SELECT count(*) FROM circle_vote WHERE vote_id = $1"
    if not await relay.sql.fetchval(stored, new[0].name.id):
        message = "the vote has not reached the relay"
        raise RuntimeError(message)


async def _confirmed(members: Sequence[OpenSharing]) -> None:
    async with asyncio.timeout(900):
        while not all(each.has_everything for each in members):  # noqa: ASYNC110  # it has no event
            await asyncio.sleep(0.1)


def _later_visits() -> int:
    """Return how often a vote's author polls the relay after the measured window, until
    polling has slowed to hourly.
    """
    quiet, count = 0.0, 0
    while quiet < 2 * PACE.rests[1]:
        quiet += PACE.rest(quiet, lambda: 0.5) + PACE.gather
        count += quiet > _WINDOW_SECONDS
    return count


def _now_ms() -> int:
    return round(1000 * time.monotonic())


if __name__ == "__main__":
    main()
