"""What a relay does with chains that do not count any more."""

from collections.abc import AsyncIterator, Iterator

import pytest

from crdt.roster.authoring import remove
from crdt.vectors import ChainHead
from relay.mailbox.open_space import OpenSpace
from tests.support.hostile.honest_acts import create_node, put_body, read_body
from tests.support.hostile.laws import visible
from tests.support.hostile.space import HostileSpace, hostile_space
from tests.support.relay.keeping import (
    fetch,
    give_checkpoint,
    kept_space,
    port,
    tell_statements,
    written,
)
from tests.support.replicas.exchanging import running
from tests.support.replicas.replicas import Device, content
from transport.space_sync.frames import RefusalCode


@pytest.fixture
def split() -> Iterator[HostileSpace]:
    """Return a space whose hostile device gave each of two devices another history."""
    with hostile_space(3) as space:
        space.dice.seed(5)  # with some others a device never meets the second history
        create_node(space, space.hostile, "")
        (key,) = visible(space.hostile)
        for device in space.honest:
            space.give(space.hostile, device)
        for device in space.honest:
            space.use_twin()
            put_body(space, space.hostile, key)
            space.give(space.hostile, device)
            put_body(space, device, key)
            device.replica.seal()
        yield space


@pytest.fixture
async def relay(dsn: str, split: HostileSpace) -> AsyncIterator[OpenSpace]:
    """Return that space at a relay."""
    async with kept_space(dsn, split.honest[0]) as found:
        yield found


async def test_two_histories_come_together_at_a_relay(
    relay: OpenSpace, split: HostileSpace
) -> None:
    """After the statement nothing from before is kept, and checkpoints bring all."""
    first, second = split.honest
    for device in (split.hostile, first):
        device.replica.seal()
        await port(relay, device).keep([each.encoded for each in device.envelopes()])
    await give_checkpoint(relay, first)
    gone = split.hostile.identity.device
    assert gone in relay.state.vector

    split.expel(first, gone)
    split.settle()
    await tell_statements(relay, first)

    assert relay.state.vector == {}
    assert relay.state.checkpoint is None
    assert relay.state.roster_state(first.identity.device).chainless == {gone}
    kept = await port(relay, first).keep(
        [each.encoded for each in split.hostile.envelopes()]
    )
    assert {each[2] for each in kept.refusals} == {RefusalCode.REMOVED}

    await give_checkpoint(relay, first)
    split.pair(first)
    newcomer = split.honest[-1]
    await take_all(relay, newcomer)
    (key,) = visible(second)
    assert read_body(newcomer, key) == read_body(second, key)
    assert newcomer.replica.digest == first.replica.digest


async def take_all(space: OpenSpace, device: Device) -> None:
    """Let a new device take the checkpoint, and the envelopes after it."""
    there = port(space, device)
    checkpoint = await there.write_checkpoint(None)
    for index in range(checkpoint.total):
        part = (await there.load_checkpoint_part(checkpoint.id, index)).part
        assert (
            device.replica.install_checkpoint_parts([part], device.now_ms).cause is None
        )
    await fetch(space, device)


async def test_the_checkpoint_of_a_removed_device_is_replaced(dsn: str) -> None:
    """Any member's is better, even if only the removed device had everything."""
    with running(3) as (ada, ben, cleo):
        async with kept_space(dsn, ada) as space:
            written(ben, "mill")
            written(cleo, "only cleo has this", "and this")
            cleo.replica.receive_envelopes(
                [each.encoded for each in ben.envelopes()], cleo.now_ms
            )
            await give_checkpoint(space, cleo)
            gone = cleo.identity.device
            assert space.state.vector[gone] == 2

            cut = ChainHead(1, b"\x01" * 32)
            change = ada.replica.make_statement(
                lambda roster, me, keys: remove(
                    roster, me, keys, gone, cut=cut, new_epoch_secret=b"\x05" * 32
                ),
                ada.now_ms,
            )
            await port(space, ada).keep_statements(change.statements)
            assert not space.state.holdings.has_checkpoint
            assert space.state.vector == {gone: 1, ben.identity.device: 1}

            await port(space, ada).note_acknowledged({})
            assert space.state.giver_of_checkpoint([ada.identity.device])
            written(ada, "river")
            await give_checkpoint(space, ada)

            assert space.state.holdings.has_checkpoint
            assert space.state.vector == {ada.identity.device: 1}
            assert not space.state.giver_of_checkpoint([ada.identity.device])
            ben.replica.receive_statements(change.statements, ben.now_ms)
            await take_all(space, ben)
            assert "river" in content(ben).nodes
