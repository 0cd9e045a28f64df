"""The names of former tags and properties do not reach a new member."""

import random

import pytest

from crdt.graph.commands import (
    AddNode,
    DeleteEdge,
    DeleteNode,
    PatchNode,
    PutEdge,
    RestoreNode,
    SetAside,
)
from crdt.ids import edge_id
from tests.support.replicas.exchanging import check_rebuilt, give
from tests.support.replicas.remains import in_device
from tests.unit.crdt.replica.test_erasing import do, shown
from tests.unit.crdt.replica.test_withheld_trash import (
    family,
    give_checkpoint,
    sync,
    withhold,
)

TAG, PROPERTY = "tag:zzzlayoffs", "zzzdebtor"
TAGGING = AddNode(TAG, "#zzzlayoffs", "tag"), PutEdge("b", TAG, "tagged")
UNTAGGING = DeleteEdge(edge_id("b", "tagged", TAG)), SetAside(TAG)


def set_property(value):
    return PatchNode("b", metadata={PROPERTY: value})


def prepare_invitation(device):
    withhold(device)
    erasures = device.replica.erasures
    erasures.drop_first_values(erasures.edited_shards(), device.now_ms)
    device.replica.seal()


def tags(device):
    return [key for _, key in device.replica.index.targets("b")]


def test_a_new_member_can_use_a_name_that_was_kept_from_her():
    """Both others wrote the property at once, so one of the entries was shadowed."""
    with family() as (ada, bob, new):
        for each in (ada, bob):
            do(each, *TAGGING, set_property(1))
        sync(ada, bob)
        do(bob, *UNTAGGING, set_property(None))
        sync(ada, bob)

        prepare_invitation(ada)

        give(ada, bob)
        give_checkpoint(bob, new)
        hashed = edge_id("b", "tagged", TAG)
        assert in_device(new, "zzzlayoffs", PROPERTY, hashed) == set()
        assert new.replica.digest == bob.replica.digest == ada.replica.digest
        do(new, *TAGGING, set_property(3))
        for each in (ada, bob):
            give(new, each)
            assert (tags(each), shown(each, "b")[1]) == ([TAG], {PROPERTY: 3})
            assert each.replica.digest == new.replica.digest
            check_rebuilt(each)


def test_a_note_returns_from_the_trash_with_a_tag_that_is_not_in_its_text():
    """The edge is in each member's copy of the withheld note."""
    with family() as (ada, bob, new):
        do(ada, *TAGGING)
        sync(ada, bob)
        do(ada, DeleteNode("b"))
        prepare_invitation(ada)
        give(ada, bob)
        give_checkpoint(ada, new)
        assert in_device(new, edge_id("b", "tagged", TAG)) == set()

        do(bob, RestoreNode("b"))

        for each in (ada, new):
            give(bob, each)
            assert tags(each) == [TAG]
            assert each.replica.digest == bob.replica.digest


def test_two_first_values_of_a_property_are_both_kept():
    """They are stored under two masks, and still count as concurrent."""
    with family() as (ada, bob, _):
        for each, guest in ((ada, "Cy"), (bob, "Di")):
            do(each, set_property([guest]))

        sync(ada, bob)

        assert sorted(shown(ada, "b")[1][PROPERTY]) == ["Cy", "Di"]


@pytest.mark.parametrize("seed", range(60))
def test_devices_converge_whenever_names_are_dropped(seed):
    """Rows and digests agree after tags and properties came and went in any order."""
    dice = random.Random(seed)
    with family() as devices:
        sync(*devices)
        for number in range(40):
            one, other = dice.sample(devices, 2)
            one.now_ms += 120_000
            changes = (
                *(TAGGING, TAGGING, UNTAGGING, UNTAGGING[:1], [RestoreNode(TAG)]),
                *([set_property(number)], [set_property(None)]),
                *([DeleteNode("b")], [RestoreNode("b")]),
            )
            match dice.randrange(7):
                case 0:
                    prepare_invitation(one)
                case 1:
                    give_checkpoint(one, other)
                case 2 | 3:
                    give(one, other)
                case _:
                    one.replica.apply(dice.choice(changes), one.now_ms)
        for giver in (*devices, *devices):
            for taker in devices:
                if giver is not taker:
                    give_checkpoint(giver, taker)

        assert len({each.replica.digest for each in devices}) == 1
        for each in devices:
            check_rebuilt(each)
