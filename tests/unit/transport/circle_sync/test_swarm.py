"""Devices of a circle come to hold the same, whatever networks and crashes do to them.

`SWARM_SEED=1234 pytest tests/unit/transport/circle_sync/test_swarm.py` runs one
schedule; `SWARM_SCHEDULES=20000` as many, beginning with seed 0.
"""

from collections import Counter
from functools import partial
from statistics import mean
from typing import Final

from crdt.circle_records.items import ItemKind
from tests.support.simulation.circle_swarm import CircleSwarm
from tests.support.simulation.loop import simulate
from tests.support.simulation.swarm import BAD_MS, pass_time, scheduled
from transport.circle_sync.comparing import MAX_BACK_OFF_MS

CALM_MS: Final = 90_000
MINUTE_MS: Final = 60_000


def found(seed: int, size: int) -> CircleSwarm:
    """Return a circle in which nobody has heard of anybody."""
    swarm = CircleSwarm(seed, size)
    for device in swarm.devices:
        device.make(ItemKind.STATEMENT, 300)
        device.make(ItemKind.CARD, 200)
    return swarm


def make(swarm: CircleSwarm, count: int) -> None:
    """Let members make things, pause and go on at random times."""
    dice = swarm.net.dice
    for _ in range(count):
        kind = dice.choice([*ItemKind, ItemKind.CONTRIBUTION, ItemKind.VOTE])
        size = dice.choice([10, 300, 2000, 60_000])
        device = dice.choice(swarm.devices)
        swarm.net.after(dice.uniform(0, BAD_MS), partial(device.make, kind, size))
    for _ in range(2):
        device, at_ms = dice.choice(swarm.devices), dice.uniform(0, BAD_MS)
        swarm.net.after(at_ms, partial(device.pause, is_paused=True))
        end_ms = dice.uniform(at_ms, BAD_MS)
        swarm.net.after(end_ms, partial(device.pause, is_paused=False))


async def live_and_settle(swarm: CircleSwarm, writes: int) -> None:
    """Run a circle through some bad seconds, then let it come to hold the same."""
    swarm.join_some()
    make(swarm, writes)
    await swarm.live()
    await swarm.settle(CALM_MS)
    check_nothing_lost(swarm)
    await check_quiet(swarm)


def check_nothing_lost(swarm: CircleSwarm) -> None:
    """Everything that was made is held, but for cards: of those the newest."""
    for device in swarm.devices:
        for kind, name in swarm.made:
            if kind is not ItemKind.CARD:
                assert name in device.records.items[kind]
        cards = device.records.items[ItemKind.CARD].values()
        assert {each.author for each in cards} == device.records.members


async def check_quiet(swarm: CircleSwarm, at_most: int = 0) -> None:
    """In a minute in which nothing happens, hardly anything is said."""
    await pass_time(2000)
    before = Counter(swarm.frames)
    await pass_time(MINUTE_MS)

    assert (swarm.frames - before).total() <= at_most


@scheduled(0.025)
async def test_small_circles_come_to_hold_the_same(seed: int) -> None:
    """Three devices lose nothing, end up with the same, and then are quiet."""
    await live_and_settle(found(seed, 3), 20)


@scheduled(0.01)
async def test_large_circles_come_to_hold_the_same(seed: int) -> None:
    """So do up to twelve devices, in whatever network."""
    size = 4 + 5 * seed % 9
    await live_and_settle(found(seed, size), 8 * size)


@scheduled(0.025)
async def test_devices_that_never_meet_come_to_hold_the_same(seed: int) -> None:
    """Two that are never there at one time exchange all by a third."""
    swarm = found(seed, 3)
    first, second, third = swarm.devices
    swarm.join(first, third)
    swarm.join(second, third)
    third.start()
    for turn in range(6):
        away, there = (first, second) if turn % 2 else (second, first)
        away.crash()
        there.start()
        if turn < 4:
            for _ in range(5):
                there.make(ItemKind.CONTRIBUTION, 500)
                there.make(ItemKind.VOTE, 50)
        await pass_time(10_000)

    assert first.records.state().sets == second.records.state().sets
    check_nothing_lost(swarm)


@scheduled(0.01)
async def test_refused_items_never_keep_devices_busy(seed: int) -> None:
    """What one refuses is tried again ever more seldom; all else comes through."""
    swarm = found(seed, 4)
    for at, device in enumerate(swarm.devices):
        swarm.join(device, swarm.devices[at - 1])
    swarm.start()
    await pass_time(5000)
    giver, refuser = swarm.devices[0], swarm.devices[1]
    for _ in range(20):
        giver.make(ItemKind.CONTRIBUTION, 2000)
        refuser.records.refuses.add(swarm.made[-1][1])
    await pass_time(2 * MINUTE_MS)
    refused = refuser.records.refused
    giver.make(ItemKind.VOTE, 50)
    await pass_time(4 * MINUTE_MS)

    vote = swarm.made[-1][1]
    assert all(vote in each.records.items[ItemKind.VOTE] for each in swarm.devices)
    assert refuser.records.refused - refused <= 20 * 2 * 4
    await check_quiet(swarm, at_most=40)


@scheduled(0)
async def test_what_is_over_the_rate_comes_in_time(seed: int) -> None:
    """A device that takes little at a time gets all, and is not asked often."""
    swarm = found(seed, 2)
    giver, taker = swarm.devices
    for _ in range(1000):
        giver.make(ItemKind.CONTRIBUTION, 500)
    taker.records.tokens = 100

    def refill() -> None:
        taker.records.tokens = min(taker.records.tokens + 100, 100)
        swarm.net.after(MINUTE_MS, refill)

    swarm.net.after(MINUTE_MS, refill)
    swarm.join_all()
    swarm.start()
    await swarm.settle(10 * MAX_BACK_OFF_MS)

    check_nothing_lost(swarm)
    assert swarm.frames["Compare"] <= 120


def test_what_many_give_is_mostly_given_once() -> None:
    """What seven devices could give a newcomer it gets less than twice, on average.

    Senders do not coordinate, and hear late of what has arrived. So one schedule can
    be worse: with seed 1, each item comes three times.
    """
    assert mean(simulate(doubles_of_a_newcomer(seed)) for seed in range(6)) <= 500


async def doubles_of_a_newcomer(seed: int) -> int:
    swarm = found(seed, 8)
    swarm.join_all()
    giver, *others, newcomer = swarm.devices
    for device in (giver, *others):
        device.start()
    await pass_time(3000)
    for _ in range(500):
        giver.records.make(ItemKind.CONTRIBUTION, 20_000)
    for made in giver.records.items[ItemKind.CONTRIBUTION].values():
        for each in others:
            each.records.take(made)
    for device in (giver, *others):
        device.renew()
    newcomer.start()
    await swarm.settle(CALM_MS)

    assert len(newcomer.records.items[ItemKind.CONTRIBUTION]) == 500
    return newcomer.records.doubles


@scheduled(0)
async def test_a_live_item_goes_to_each_device_about_once(seed: int) -> None:
    """Where all are linked, who made an item gives it; the others only tell of it."""
    swarm = found(seed, 9)
    swarm.join_all()
    swarm.start()
    await swarm.settle(CALM_MS)
    before = Counter(swarm.frames)
    swarm.devices[3].make(ItemKind.CONTRIBUTION, 2000)
    await pass_time(5000)

    sent = swarm.frames - before
    assert sent["Give"] <= 8 + 2
    assert sent["Compare"] == 0
    assert swarm.is_in_step()
