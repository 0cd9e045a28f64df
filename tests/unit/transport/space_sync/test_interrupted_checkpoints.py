"""A desktop stops during a laptop's first sync, and a tablet pairs with the laptop."""

from itertools import permutations

import pytest

from crdt.envelopes.checkpoint_part import (
    CheckpointAuthorship,
    CoveredChain,
    WrittenDocument,
)
from crdt.graph.commands import PutBody, PutNode
from crdt.replica.checkpoint_reader import CheckpointInstaller
from daemon.sync.devices.roster_upkeep import remove_device
from tests.support.replicas.exchanging import check_equal, checkpoint_of, give, running
from tests.support.replicas.replicas import START_MS, content, dice
from tests.support.simulation.swarm import BAD_MS, scheduled
from tests.unit.crdt.replica.test_checkpoint import header, made
from tests.unit.transport.space_sync.test_swarm_of_stores import CALM_MS, stores
from transport.space_sync.actions import Holdings
from transport.space_sync.checkpoint_requests import REQUEST_MS, CheckpointRequests

PEER, OTHER = b"p" * 16, b"o" * 16
TEXT, EDITED = "Boil the water.\n", "Boil fresh water.\n"


def write(device, key, text):
    device.replica.apply([PutNode(key, text.strip()), PutBody(key, text)], START_MS)
    device.replica.seal()


def install(giver, taker, end=None):
    parts = checkpoint_of(giver)[:end]
    assert taker.replica.install_checkpoint_parts(parts, START_MS).cause is None


def pass_on_half(desktop, laptop, tablet, *, is_recorded=True):
    write(desktop, "tea", TEXT)
    if not is_recorded:  # as if it had no peers yet
        desktop.database.writer.execute("DELETE FROM authorship")
    install(desktop, laptop, -1)
    write(laptop, "cup", "Blue.\n")
    install(laptop, tablet)


def tea(device):
    return content(device).nodes["tea"][1]


@pytest.mark.parametrize("editor", [1, 2], ids=["laptop", "tablet"])
def test_an_edit_of_passed_on_content_is_accepted(editor):
    """The past of its author names the desktop's changes, on all devices."""
    with running(3) as devices:
        pass_on_half(*devices)
        write(devices[editor], "tea", EDITED)
        install(devices[0], devices[1])

        for giver, taker in permutations(devices, 2):
            assert give(giver, taker) == []

        check_equal(devices)
        assert tea(devices[0]) == EDITED


def test_the_author_accepts_edits_of_what_comes_back_to_it():
    """The envelope in which the laptop named the desktop is inside the checkpoint."""
    with running(3) as (desktop, laptop, tablet):
        pass_on_half(desktop, laptop, tablet)
        install(laptop, desktop)
        write(laptop, "tea", EDITED)

        assert give(laptop, desktop) == []
        assert tea(desktop) == EDITED


@pytest.mark.parametrize("is_recorded", [True, False])
def test_the_tablet_names_the_head_of_the_desktop(is_recorded):
    """Also if no record says what the desktop wrote."""
    with running(3) as (desktop, laptop, tablet):
        pass_on_half(desktop, laptop, tablet, is_recorded=is_recorded)
        write(tablet, "tea", EDITED)

        assert give(tablet, laptop) == []

        awaited = laptop.replica.state.awaited
        assert awaited == {tablet.identity.device: (desktop.identity.device, 1)}


def test_nobody_waits_for_what_a_removal_has_cut_off():
    """So no checkpoint is needed, which a relay or a folder could not ask for."""
    with running(3) as (laptop, desktop, tablet):
        pass_on_half(desktop, laptop, tablet)
        remove_device(laptop.replica, desktop.identity.device, dice("x"), START_MS)
        write(tablet, "tea", EDITED)

        assert give(tablet, laptop) == []
        assert tea(laptop) == EDITED


def test_a_checkpoint_cannot_claim_to_know_the_future_of_its_receiver():
    """Its giver could then delete what is yet to be written."""
    with running(2) as (giver, taker):
        head = CoveredChain(giver.identity.device, 1, bytes(32))
        future = WrittenDocument(99, bytes(16), -1, 0, 0)
        claim = CheckpointAuthorship(taker.identity.device, (future,))

        parts = made(0, header(head)), made(1, claim)
        assert taker.replica.install_checkpoint_parts(parts, START_MS).cause is None

        assert list(taker.database.writer.execute("SELECT * FROM past")) == []


@pytest.mark.parametrize("end", ["envelopes", "removal"])
def test_nothing_waits_for_a_checkpoint_that_nobody_will_finish(end):
    """Merges of texts, links and erasures pause while one is installed."""
    with running(2) as (laptop, desktop):
        write(desktop, "tea", TEXT)
        *parts, last = checkpoint_of(desktop)
        laptop.replica.install_checkpoint_parts(parts, START_MS)
        assert laptop.replica.installation is not None

        if end == "envelopes":
            give(desktop, laptop)
        else:
            remove_device(laptop.replica, desktop.identity.device, dice("x"), START_MS)

        assert laptop.replica.installation is None
        late = laptop.replica.install_checkpoint_parts([last], START_MS)
        assert late.is_finished == (end == "envelopes")


@scheduled(0.08, failed=(297,))
async def test_all_edits_arrive(seed):
    """Whoever edits, whether the desktop returns, and also after a stored refusal."""
    editor, is_lost, is_unnamed = 1 + seed % 2, seed & 2, seed & 4
    with stores(seed) as swarm:
        devices = [each.replica.device for each in swarm.devices]
        with pytest.MonkeyPatch.context() as patch:
            if is_unnamed:  # as 0.6.0 installs a checkpoint
                patch.setattr(CheckpointInstaller, "_uncovered", lambda *_: {})
            pass_on_half(*devices)
        write(devices[editor], "tea", EDITED)
        if is_unnamed:
            assert give(devices[editor], devices[3 - editor])
            swarm.liars.add(OTHER)  # without any, the swarm tolerates no refusal
        for each in swarm.devices:
            each.replica.crash()
        if is_lost:
            del swarm.devices[0], devices[0]
        swarm.join_some()
        swarm.edit(swarm.devices, seed // 8 % 8, BAD_MS)

        await swarm.live()
        await swarm.settle(2 * CALM_MS)

        for each in devices:
            assert (tea(each), each.replica.state.misbehaved) == (EDITED, set())
            assert is_lost or each.replica.installation is None


@pytest.mark.parametrize(
    ("here", "there", "asked"),
    [
        ({}, {PEER: 9}, []),
        ({"unfounded": {PEER}}, {}, [0, 2, 4]),
        ({"unfounded": {OTHER}}, {}, []),
        ({"unfounded": {OTHER}}, {OTHER: 1}, [0, 2, 4]),
        ({"awaited": {PEER: (OTHER, 2)}}, {OTHER: 1}, [2, 4]),
        ({"awaited": {PEER: (OTHER, 2)}}, {OTHER: 2}, []),
    ],
)
def test_a_peer_is_asked_only_if_nothing_else_of_it_helps(here, there, asked):
    """It has the envelope, and cannot send what that waits for."""
    requests, holdings = CheckpointRequests(PEER), Holdings({}, None, **here)

    found = [n for n in range(5) if requests.pump(holdings, there, n * REQUEST_MS // 2)]

    assert found == asked


def test_no_checkpoint_is_requested_while_one_arrives():
    """Two devices in a long first sync would send each other the whole graph."""
    requests = CheckpointRequests(PEER)
    for part in range(5):
        here = Holdings({}, None, awaited={PEER: (OTHER, 2)}, installed_parts=part)
        assert requests.pump(here, {}, part * REQUEST_MS) == []
