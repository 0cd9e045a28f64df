"""A device that receives a checkpoint sends none back, although the sender writes."""

from functools import partial

from msgspec.structs import replace

from tests.support.links.sessions import DIGEST, ME, hello, of_kind, started
from tests.support.simulation.device import device_id
from tests.support.simulation.model_replica import ModelReplica
from tests.support.simulation.space_swarm import SpaceSwarm
from tests.support.simulation.swarm import pass_time, scheduled
from transport.space_sync.actions import Holdings
from transport.space_sync.frames import Acknowledge, CheckpointAccept, CheckpointOffer
from transport.space_sync.sending import MANY_ENVELOPES

WRITING_MS = 1500
CALM_MS = 30_000
MANY = MANY_ENVELOPES + 1


async def join_a_busy_writer(seed, twist=None):
    """Sync a new device with one that keeps writing; return the frames that it sent."""
    swarm = SpaceSwarm(seed, [ModelReplica(device_id(number)) for number in (1, 2)])
    writer, newcomer = swarm.devices
    for device in swarm.devices:
        writer.replica.state("add", device.me)
    newcomer.replica.statements.update(writer.replica.statements)
    for _ in range(MANY):
        writer.write(10)
    for at_ms in range(0, WRITING_MS, 10):
        swarm.net.after(at_ms, partial(writer.write, 10))
    sent = []

    def record(frame):
        sent.append(frame)
        return [frame]

    writer.twist, newcomer.twist = twist, record
    swarm.join_all()
    swarm.start()
    await pass_time(WRITING_MS)
    await swarm.settle(CALM_MS)
    return sent


@scheduled(0.05)
async def test_a_joining_device_sends_no_checkpoint_back(seed):
    """The checkpoint covers envelopes that were written after the Hello."""
    sent = await join_a_busy_writer(seed)

    assert CheckpointAccept() in sent
    assert CheckpointOffer() not in sent


@scheduled(0.05)
async def test_a_checkpoint_shows_what_its_sender_holds(seed):
    """Nothing goes back to an older sender, which does not acknowledge its writes."""

    def without_vector(frame):
        return [replace(frame, vector={}) if isinstance(frame, Acknowledge) else frame]

    sent = await join_a_busy_writer(seed, without_vector)

    assert CheckpointAccept() in sent
    assert CheckpointOffer() not in sent


def acknowledged_after_offer(*, is_relay_there):
    """Return what a session acknowledges when it writes after offering a checkpoint."""
    session = started({ME: MANY}, is_relay_there=is_relay_there)
    assert of_kind(session.receive(hello({}), 0), CheckpointOffer)
    holdings = Holdings({ME: MANY + 1}, DIGEST)
    actions = session.advanced([(ME, MANY + 1, b"later")], holdings, 0)
    return [each.vector for each in of_kind(actions, Acknowledge)]


def test_envelopes_that_wait_for_a_checkpoint_are_acknowledged():
    """The peer may be an older one, or get them by the checkpoint of a third device."""
    assert acknowledged_after_offer(is_relay_there=False) == [{ME: MANY + 1}]


def test_a_relay_hears_of_no_envelope_after_the_offer():
    """It would assume that the checkpoint covers that envelope."""
    assert acknowledged_after_offer(is_relay_there=True) == []
