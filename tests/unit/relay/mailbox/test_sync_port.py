"""What devices of one person bring to a relay reaches the others; nothing else does.

The relay has no key. The devices are real replicas, and the database is PostgreSQL.
"""

from collections.abc import AsyncIterator, Iterator

import pytest

from crdt.envelopes.checkpoint_part import decode_part
from crdt.errors import ForgedError, MalformedError
from crdt.roster.authoring import remove
from crdt.vectors import EMPTY_CHAIN
from relay.mailbox.open_space import OpenSpace
from tests.support.relay.keeping import (
    fetch,
    give_checkpoint,
    kept_space,
    port,
    written,
)
from tests.support.replicas.exchanging import missing, running
from tests.support.replicas.replicas import Device, content
from transport.space_sync.actions import KeepCheckpointParts, MemberStatus
from transport.space_sync.frames import RefusalCode


@pytest.fixture
def devices() -> Iterator[list[Device]]:
    """Return two running devices of one person."""
    with running(2) as found:
        yield found


@pytest.fixture
async def space(dsn: str, devices: list[Device]) -> AsyncIterator[OpenSpace]:
    """Return the devices' space at a relay that has their statements."""
    async with kept_space(dsn, devices[0]) as found:
        yield found


async def test_a_device_gets_what_another_left(
    space: OpenSpace, devices: list[Device]
) -> None:
    """They are never on at the same time; what comes twice is kept once."""
    ada, ben = devices
    envelopes = written(ada, "mill", "river")

    first = await port(space, ada).keep(envelopes)
    again = await port(space, ada).keep(envelopes)
    await fetch(space, ben)

    assert (first.accepted, again.accepted) == (2, 0)
    assert first.refusals == again.refusals == ()
    assert content(ben) == content(ada)


async def test_a_gap_is_asked_for(space: OpenSpace, devices: list[Device]) -> None:
    """An envelope without the one before it is refused, so that both come again."""
    _, second = written(devices[0], "mill", "river")

    kept = await port(space, devices[0]).keep([second])

    assert kept.accepted == 0
    author = devices[0].identity.device
    assert list(kept.refusals) == [(author, 2, RefusalCode.GAP)]


async def test_nobody_fills_a_space_in_another_name(
    space: OpenSpace, devices: list[Device]
) -> None:
    """A changed envelope does not have its author's signature."""
    (envelope,) = written(devices[0], "mill")
    forged = envelope[:-1] + bytes([envelope[-1] ^ 1])

    with pytest.raises(ForgedError):
        await port(space, devices[1]).keep([forged])
    assert not space.state.vector


async def test_a_removed_device_leaves_nothing(
    space: OpenSpace, devices: list[Device]
) -> None:
    """After its removal nothing of it is kept."""
    ada, ben = devices
    gone = ben.identity.device
    change = ada.replica.make_statement(
        lambda roster, me, keys: remove(
            roster, me, keys, gone, cut=EMPTY_CHAIN, new_epoch_secret=b"\x05" * 32
        ),
        ada.now_ms,
    )
    await port(space, ada).keep_statements(change.statements)

    kept = await port(space, ben).keep(written(ben, "mill"))

    assert kept.refusals[0][2] is RefusalCode.REMOVED
    assert space.state.roster_state(gone).peer is MemberStatus.REMOVED


async def test_a_checkpoint_stands_for_what_it_covers(
    space: OpenSpace, devices: list[Device]
) -> None:
    """A device that has nothing gets it, and the envelopes after it."""
    ada, ben = devices
    written(ada, "mill", "river")
    await give_checkpoint(space, ada)
    await port(space, ada).keep(written(ada, "bridge"))

    there = port(space, ben)
    checkpoint = await there.write_checkpoint(None)
    for index in range(checkpoint.total):
        part = (await there.load_checkpoint_part(checkpoint.id, index)).part
        assert ben.replica.install_checkpoint_parts([part], ben.now_ms).cause is None
    await fetch(space, ben)

    assert space.state.vector == {ada.identity.device: 3}
    assert content(ben) == content(ada)
    assert not missing(ada, ben)


async def test_a_checkpoint_has_to_be_that_of_its_giver(
    space: OpenSpace, devices: list[Device]
) -> None:
    """Nobody passes on parts in another device's name, or at another place."""
    ada, ben = devices
    written(ada, "mill")
    part, *_ = ada.replica.begin_checkpoint()
    name = decode_part(part).place.checkpoint

    with pytest.raises(MalformedError):
        await port(space, ben).keep_checkpoint_parts(
            KeepCheckpointParts(name, 0, 1, [part])
        )
    with pytest.raises(MalformedError):
        await port(space, ada).keep_checkpoint_parts(
            KeepCheckpointParts(name, 1, 2, [part])
        )
