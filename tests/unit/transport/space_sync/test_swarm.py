"""Swarms of devices come into step, whatever networks and crashes do to them.

`SWARM_SEED=1234 pytest tests/unit/transport/space_sync/test_swarm.py` runs one
schedule; `SWARM_SCHEDULES=20000` as many, beginning with seed 0.
"""

from enum import Enum, auto
from functools import partial
from typing import Final

import msgspec

from tests.support.simulation.device import SimDevice, device_id
from tests.support.simulation.model_replica import ModelReplica
from tests.support.simulation.space_swarm import SpaceSwarm
from tests.support.simulation.swarm import BAD_MS, pass_time, scheduled
from transport.space_sync.actions import MemberStatus
from transport.space_sync.frames import Acknowledge, Envelopes, Frame, Hello

type Models = SpaceSwarm[ModelReplica]
type Model = SimDevice[ModelReplica]
CALM_MS: Final = 30_000
"""How long a swarm may take after everything has healed."""


def found_swarm(seed: int, size: int, members: int | None = None) -> Models:
    """Return a swarm whose first device has founded the space for some of them.

    Each knows the founder; not everybody has heard of everybody.
    """
    models = [ModelReplica(device_id(number)) for number in range(1, size + 1)]
    swarm = SpaceSwarm(seed, models)
    founder = swarm.devices[0]
    for device in swarm.devices[:members]:
        founder.replica.state("add", device.me)
    everything = list(founder.replica.statements.items())
    for device in swarm.devices[1:]:
        count = swarm.net.dice.choice([len(everything), 1 + device.me[0] % 3])
        device.replica.statements.update(everything[:count])
        device.replica.state("add", device.me)
    return swarm


async def live_and_settle(swarm: Models, writes: int) -> None:
    """Let a swarm write through some bad seconds, and come into step."""
    swarm.join_some()
    swarm.edit(swarm.devices, writes, BAD_MS)
    await swarm.live()
    await swarm.settle(CALM_MS)


@scheduled(1)
async def test_small_swarms_come_into_step(seed: int) -> None:
    """Three devices lose nothing that was acknowledged and end up the same."""
    await live_and_settle(found_swarm(seed, 3), 8)


@scheduled(0.02)
async def test_large_swarms_come_into_step(seed: int) -> None:
    """So do up to twelve devices, in whatever network."""
    size = 4 + 5 * seed % 9
    await live_and_settle(found_swarm(seed, size), 5 * size)


@scheduled(0.15)
async def test_newcomers_get_what_was_pruned(seed: int) -> None:
    """A device that joins late is given a checkpoint by one device, then the rest."""
    swarm = found_swarm(seed, 4, 3)
    newcomer = swarm.devices[3]
    for device in swarm.devices[:3]:
        swarm.net.after(1500, device.replica.prune)
        swarm.net.after(3000, device.replica.prune)
    inviter = swarm.devices[swarm.net.dice.randrange(3)]
    joined_ms = swarm.net.dice.uniform(1500, 4000)
    swarm.net.after(joined_ms, partial(join, inviter, newcomer))
    await live_and_settle(swarm, 30)


def join(inviter: Model, newcomer: Model) -> None:
    """Add a device to the roster; the inviter gives it what it knows of that."""
    inviter.state("add", newcomer.me)
    newcomer.learn(list(inviter.replica.statements.values()))


@scheduled(0)
async def test_far_behind_means_a_checkpoint(seed: int) -> None:
    """An empty device that lacks hundreds of envelopes is given a checkpoint."""
    swarm = found_swarm(seed, 2)
    writer, newcomer = swarm.devices
    for _ in range(400):
        writer.write(10)
    swarm.join_all()
    swarm.start()

    await swarm.settle(CALM_MS)

    assert newcomer.replica.vector == {writer.me: 400}
    assert newcomer.replica.envelopes == {writer.me: {}}


@scheduled(0.2)
async def test_a_revocation_that_is_heard_late(seed: int) -> None:
    """Whatever anybody had taken of a removed device, all who remain have in the end.

    Whoever took more than the remover knew of extends the cut.
    """
    swarm = found_swarm(seed, 5)
    remover, removed = swarm.devices[0], swarm.devices[4]

    def revoke() -> None:
        held = remover.replica.vector.get(removed.me, 0)
        remover.state("remove", removed.me, held)

    swarm.net.after(swarm.net.dice.uniform(500, 4500), revoke)
    swarm.edit([removed], 15, BAD_MS)
    await live_and_settle(swarm, 15)
    assert removed not in swarm.members()
    await wait_until_told(swarm, removed)


async def wait_until_told(swarm: Models, removed: Model) -> None:
    """Wait until a removed device knows, and nobody talks to it."""

    def is_told() -> bool:
        return removed.replica.standing(removed.me) is MemberStatus.REMOVED

    def is_left_alone() -> bool:
        return not removed.sessions

    await swarm.wait_until(is_told, CALM_MS)
    for ends, way in swarm.net.ways.items():
        # Nobody dials a device that knows it is removed.
        way.is_open = removed.me not in ends
    await swarm.wait_until(is_left_alone, CALM_MS)


@scheduled(0.02)
async def test_a_silent_way_harms_nobody(seed: int) -> None:
    """Two that do not hear each other for 10 s go on by a third, and then directly.

    Neither ends a session for what it hears of the other by the third.
    """
    swarm = found_swarm(seed, 3)
    swarm.join_all()
    swarm.start()
    for number in range(200):
        swarm.net.after(100 * number, partial(swarm.devices[number % 3].write, 10))
    await pass_time(swarm.net.dice.uniform(1000, 5000))
    one, other, _ = swarm.devices
    swarm.net.silence(one.me, other.me, 10_000)
    one.write(10)
    written = one.replica.vector[one.me]
    await pass_time(9000)
    assert other.replica.vector[one.me] >= written
    await pass_time(6000)
    await swarm.settle(CALM_MS)


@scheduled(0.1)
async def test_crossed_links_come_to_rest(seed: int) -> None:
    """Of two links that each side sees in another order one is left, or a new one."""
    swarm = found_swarm(seed, 2)
    swarm.join_all()
    swarm.start()
    one, other = (each.me for each in swarm.devices)
    links = [swarm.net.link(one, other) for _ in range(2)]
    for here, _ in links:
        swarm.net.arrivals[one].put_nowait(here)
    for _, there in reversed(links):
        swarm.net.arrivals[other].put_nowait(there)
    swarm.edit(swarm.devices, 20, BAD_MS)
    await pass_time(BAD_MS)
    await swarm.settle(CALM_MS)

    left = list(swarm.net.wires)
    await pass_time(60_000)
    assert swarm.net.wires == left
    assert len(left) == 1


@scheduled(0.01)
async def test_heavy_loads_keep_to_the_credit(seed: int) -> None:
    """Megabytes in both directions come over, and never more at once than agreed."""
    swarm = found_swarm(seed, 3)
    for device in swarm.devices:
        for _ in range(12):
            device.write(900_000)
    await live_and_settle(swarm, 10)


@scheduled(0.15)
async def test_liars_harm_nobody_else(seed: int) -> None:
    """The others come into step and lose nothing, whatever one device sends."""
    swarm = found_swarm(seed, 4)
    honest, liar = swarm.devices[:3], swarm.devices[3]
    swarm.liars.add(liar.me)
    liar.twist = partial(lie, swarm, swarm.net.dice.choice(list(Lie)))
    swarm.join_all()
    swarm.start()
    swarm.edit(swarm.devices, 20, BAD_MS)
    await pass_time(BAD_MS)
    swarm.edit(honest, 3, 0)
    await settle_honest(swarm)


class Lie(Enum):
    """What a dishonest device does with what it should send."""

    SKIP = auto()
    REPEAT = auto()
    NO_ACKNOWLEDGEMENT = auto()
    BOAST = auto()
    REORDER = auto()


def lie(swarm: Models, kind: Lie, frame: Frame) -> list[Frame]:
    """Return what is sent in place of a frame."""
    match kind, frame:
        case Lie.SKIP, Envelopes():
            return [] if swarm.net.dice.random() < 0.5 else [frame]
        case Lie.REPEAT, Envelopes():
            return [frame] * 3
        case Lie.NO_ACKNOWLEDGEMENT, Acknowledge(received):
            return [frame] if received == 0 else []
        case Lie.BOAST, Hello(vector=vector):
            more = {device: count + 9 for device, count in vector.items()}
            return [msgspec.structs.replace(frame, vector=more)]
        case Lie.REORDER, Envelopes(envelopes):
            return [Envelopes(tuple(reversed(envelopes)))]
        case _:
            return [frame]


async def settle_honest(swarm: Models) -> None:
    """Wait until the honest devices hold the same of each other."""
    names = {each.me for each in swarm.members()}

    def is_same() -> bool:
        held = [
            {device: each.replica.vector.get(device, 0) for device in names}
            for each in swarm.members()
        ]
        return all(each == held[0] for each in held)

    await swarm.wait_until(is_same, CALM_MS)
