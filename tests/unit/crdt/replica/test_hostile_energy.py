"""Energy that a hostile device claims: what it can do, and what is left of it."""

from typing import Final

import pytest

from crdt.envelopes.payload import energy_change
from crdt.graph.commands import ImportNode, Pulse, PutNode
from crdt.graph.energy import (
    EMPTY_LANDMARK,
    HALF_LIFE,
    HOUR_MS,
    MAX_FORMER_ATP,
    MAX_HALF_LIFE,
    MAX_PULSE,
    add_pulse,
)
from crdt.ids import NodeKey
from crdt.keys.identity import Identity
from crdt.read_model.saved_index import load_index
from crdt.roster.authoring import remove
from crdt.vectors import EMPTY_CHAIN
from tests.support.replicas.exchanging import (
    check_equal,
    checkpoint_of,
    first,
    give,
    running,
)
from tests.support.replicas.replicas import START_MS, Device, content, identity

A: Final = NodeKey("a")
THIEF: Final = identity(5)
VICTIM: Final = identity(6)
YEAR_MS: Final = 365 * 24 * HOUR_MS


def landmark(energy: float, time_ms: int, half_life: int = HALF_LIFE) -> float:
    return add_pulse(EMPTY_LANDMARK, energy, time_ms, half_life)


def atp(device: Device, key: str = A, after_ms: int = 0) -> float:
    index = device.replica.index
    return index.atp(index.keys.number(key), START_MS + after_ms)


def atp_after_start(device: Device) -> float:
    index = load_index(device.database.writer)
    return index.atp(index.keys.number(A), START_MS)


def remove_thief(device: Device) -> None:
    """Remove the thief, and do all maintenance that follows."""
    replica = device.replica
    head = replica.heads.get(THIEF.device, EMPTY_CHAIN)
    replica.make_statement(
        lambda roster, own, keys: remove(
            roster, own, keys, THIEF.device, cut=head, new_epoch_secret=bytes(32)
        ),
        device.now_ms,
    )
    while replica.maintenance.weigh_energy(device.now_ms):
        pass


def steal(
    device: Device, *provisioning_cache: tuple[int, float], giver: Identity = THIEF
) -> None:
    """Deliver energy, as (half-life, landmark), that the thief says `giver` gave."""
    changes = [
        energy_change(giver.device, hours, ((A, each),))
        for hours, each in provisioning_cache
    ]
    envelope = first(THIEF, *changes)
    assert device.replica.receive_envelopes([envelope], device.now_ms) == []


@pytest.mark.parametrize("half_life", [1, HALF_LIFE, MAX_HALF_LIFE])
def test_a_pulse_of_the_future_counts_for_nothing_yet(half_life: int) -> None:
    """Dated far ahead, energy does not outshine what people give until then."""
    with running(1) as (here,):
        here.replica.apply([PutNode(A, "a"), Pulse(A, 3)], START_MS)
        ahead_ms = max(10 * YEAR_MS, 3 * half_life * HOUR_MS)
        steal(here, (half_life, landmark(MAX_PULSE, START_MS + ahead_ms, half_life)))

        assert atp(here) == pytest.approx(4)
        assert atp(here, after_ms=YEAR_MS) < 1e-3
        assert atp(here, after_ms=ahead_ms) <= 2 * MAX_PULSE


def test_a_node_of_the_future_counts_for_nothing_yet() -> None:
    """A node whose creation is dated to 2099 has no energy but what it is given."""
    with running(1) as (here,):
        made_ms = START_MS + 72 * YEAR_MS
        future = ImportNode(key=A, label="a", created_ms=made_ms, updated_ms=made_ms)
        here.replica.apply([future, Pulse(A, 3)], START_MS)

        assert atp(here) == pytest.approx(3)
        assert atp(here, after_ms=72 * YEAR_MS) == pytest.approx(1, rel=1e-3)
        assert atp_after_start(here) == pytest.approx(3)


def test_little_is_left_of_a_removed_device() -> None:
    """A removed device leaves a node at most what attention halves at, and it fades."""
    with running(1) as (here,):
        here.replica.apply([PutNode(A, "a"), Pulse(A, 3)], START_MS)
        now = landmark(MAX_PULSE, START_MS)
        for_ever = landmark(MAX_PULSE, START_MS, MAX_HALF_LIFE)
        steal(here, (HALF_LIFE, now), (MAX_HALF_LIFE, for_ever))
        assert atp(here) > MAX_PULSE

        remove_thief(here)

        assert atp(here) == pytest.approx(4 + MAX_FORMER_ATP)
        assert atp(here, after_ms=YEAR_MS) < 1e-3
        here.replica.maintenance.save_index(at_least=0)
        assert atp_after_start(here) == pytest.approx(4 + MAX_FORMER_ATP)


def test_the_energy_of_an_old_phone_stays() -> None:
    """Of a removed device, a node keeps what people usually give."""
    with running(1) as (here,):
        here.replica.apply([PutNode(A, "a")], START_MS)
        steal(here, (HALF_LIFE, landmark(7, START_MS)))

        remove_thief(here)

        assert atp(here) == pytest.approx(8)


@pytest.mark.parametrize("by_checkpoint", [False, True])
def test_claims_about_others_go_with_their_author(*, by_checkpoint: bool) -> None:
    """Energy claimed in the name of another device is gone once its author is."""
    with running(2) as (here, there):
        here.replica.apply([PutNode(A, "a")], START_MS)
        give(here, there)
        steal(here, (HALF_LIFE, landmark(1e5, START_MS)), giver=VICTIM)
        if by_checkpoint:
            for part in checkpoint_of(here):
                there.replica.install_checkpoint_parts([part], there.now_ms)
        else:
            give(here, there)
        check_equal((here, there))

        for device in (here, there):
            assert atp(device) == pytest.approx(1e5 + 1)
            remove_thief(device)
            assert atp(device) == pytest.approx(1)


def test_pulses_count_after_a_clock_was_years_ahead() -> None:
    """Energy given once the clock is right again counts, whatever was given before."""
    with running(1) as (here,):
        here.replica.apply([PutNode(A, "a")], START_MS)
        here.replica.apply([Pulse(A, 5)], START_MS + 20 * YEAR_MS)
        here.replica.apply([Pulse(A, 3)], START_MS)

        assert atp(here) == pytest.approx(4)


def test_energy_for_nodes_that_do_not_exist_leaves_nothing() -> None:
    """Energy for keys without a node is left out, and nothing is refused for it."""
    with running(1) as (here,):
        here.replica.apply([PutNode(A, "a")], START_MS)
        spent = tuple((NodeKey(f"{number}"), 1.0) for number in range(1000))
        envelope = first(
            THIEF, energy_change(THIEF.device, HALF_LIFE, (*spent, (A, 1.0)))
        )

        assert here.replica.receive_envelopes([envelope], START_MS) == []

        assert len(here.replica.index.keys) == 1
        assert content(here).energy.keys() == {(A, THIEF.device, HALF_LIFE)}
