"""Unlisted nodes: what the program keeps for all devices of a person."""

import pytest

from crdt.envelopes.payload import ShardChange
from crdt.errors import RefusedError
from crdt.graph.commands import (
    AddNode,
    AnyCommand,
    DeleteNode,
    PatchNode,
    Pulse,
    PutEdge,
    PutNode,
    PutUnlisted,
    RenameNode,
)
from crdt.graph.records import SHARED_STATE_KEY
from crdt.ids import shard_of
from crdt.read_model.graph_reader import GraphReader
from crdt.yjs.profile import NODES
from crdt.yjs.update import encode_creations
from tests.support.replicas.exchanging import (
    check_equal,
    check_rebuilt,
    checkpoint_of,
    first,
    running,
    settle,
)
from tests.support.replicas.replicas import (
    SPACE_KEYS,
    Device,
    identity,
    next_undo,
    told,
)


def put(device: Device, **metadata: object) -> None:
    device.now_ms += 10
    command = PutUnlisted(key=SHARED_STATE_KEY, metadata=metadata)
    (outcome,) = device.replica.apply([command], device.now_ms)
    assert not isinstance(outcome, Exception)


def held(device: Device) -> object:
    rows = device.database.writer.execute
    return rows(
        "SELECT metadata FROM node WHERE key = ?", (SHARED_STATE_KEY,)
    ).fetchall()


def test_devices_that_write_at_the_same_time_hold_the_same() -> None:
    """One value wins as a whole on all devices, also in a read model built anew."""
    with running(3) as devices:
        for number, device in enumerate(devices):
            put(device, plan={"by": number})
        settle(devices)
        put(devices[2], name="garden")
        settle(devices)

        assert len({str(held(device)) for device in devices}) == 1
        check_equal(devices)
        check_rebuilt(devices[0])


def test_a_deleted_one_does_not_count() -> None:
    """No program deletes it, but a device can: also a new read model leaves it out."""
    made = f"{SHARED_STATE_KEY}\x1f@1", '[5,"land"]'
    deleted = f"{SHARED_STATE_KEY}\x1f!", "[9,2,true]"
    entries = [(NODES, *made), (NODES, *deleted)]
    update = encode_creations(identity(1).client_id, 0, entries)
    change = ShardChange(shard_of(SPACE_KEYS.shard_secret, SHARED_STATE_KEY), update)
    with running(1) as (device,):
        envelope = first(identity(1), change)
        assert device.replica.receive_envelopes([envelope], device.now_ms) == []

        check_rebuilt(device)


def test_a_new_device_gets_it() -> None:
    """A checkpoint of the whole graph brings it, too."""
    with running(2) as (giver, taker):
        put(giver, plan=1)
        for part in checkpoint_of(giver):
            taker.replica.install_checkpoint_parts([part], taker.now_ms)

        assert held(taker) == held(giver)
        check_equal([giver, taker])


def test_nobody_meets_it() -> None:
    """No list, count, search or undo has it; an event tells of it."""
    with running(1) as (device,):
        device.replica.apply([PutNode("mill", "The mill")], device.now_ms)
        undo = next_undo(device)
        told(device.replica)

        put(device, plan="mill")

        assert [each.type for each in told(device.replica).events] == ["land.changed"]
        assert next_undo(device) == undo
        assert device.replica.totals.nodes == 1
        with GraphReader(device.database, device.replica.index) as reader:
            assert [node.key for node in reader.nodes(limit=9)] == ["mill"]
            found = reader.search("mill", limit=9, now_ms=device.now_ms)
            assert [hit.node.key for hit in found] == ["mill"]


@pytest.mark.parametrize(
    "command",
    [
        PutNode(SHARED_STATE_KEY, "mine"),
        AddNode(SHARED_STATE_KEY, "mine"),
        PatchNode(SHARED_STATE_KEY, "mine"),
        DeleteNode(SHARED_STATE_KEY),
        Pulse(SHARED_STATE_KEY),
        PutEdge("mill", SHARED_STATE_KEY),
        RenameNode("mill", SHARED_STATE_KEY),
    ],
    ids=lambda command: type(command).__name__,
)
def test_no_command_of_a_person_reaches_it(command: AnyCommand) -> None:
    """Whoever names its key is refused, and it stays as it is."""
    with running(1) as (device,):
        device.replica.apply([PutNode("mill", "The mill")], device.now_ms)
        put(device, plan=1)
        before = held(device)

        (outcome,) = device.replica.apply([command], device.now_ms)

        assert isinstance(outcome, RefusedError)
        assert held(device) == before
