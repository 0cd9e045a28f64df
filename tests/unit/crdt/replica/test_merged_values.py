"""Concurrent changes of a node without a file are merged or listed."""

import random

import pytest

from crdt.graph.commands import PatchNode, PutNode, PutUnlisted, ResolveConflict
from crdt.graph.records import SHARED_STATE_KEY
from crdt.read_model.conflicts import read_conflicts
from crdt.read_model.graph_view import any_node
from tests.support.replicas.exchanging import check_equal, give, running, settle
from tests.unit.crdt.replica.test_lost_edits import write


def meet(devices, first, *changes):
    """Return the conflicts after each device has changed a synced node."""
    write(devices[0], first)
    settle(devices)
    for device, change in zip(devices, changes, strict=True):
        write(device, change)
    settle(devices)
    check_equal(devices)
    return conflicts(devices[0])


def conflicts(device):
    return [*read_conflicts(device.database.writer, None, ("", ""))]


@pytest.mark.parametrize("seed", range(20))
def test_lists_are_merged_by_items(seed):
    """Three devices add guests and hear each other in any order; one removes one."""
    roll, added = random.Random(seed), []
    with running(3) as devices:
        write(devices[0], PutNode("a", "a", metadata={"guests": ["Ada", "Ben"]}))
        settle(devices)
        write(roll.choice(devices), PatchNode("a", metadata={"guests": ["Ben"]}))
        for guest in ("Cleo", "Dan", "Eve", "Finn"):
            device = roll.choice(devices)
            guests = any_node(device.replica, "a").metadata["guests"]
            write(device, PatchNode("a", metadata={"guests": [*guests, guest]}))
            added.append(guest)
            if roll.random() < 0.5:
                give(*roll.sample(devices, 2))
        settle(devices)
        check_equal(devices)
        guests = any_node(devices[0].replica, "a").metadata["guests"]
        assert sorted(guests) == ["Ben", *added]
        assert conflicts(devices[0]) == []


@pytest.mark.parametrize("keep", ["first", "second"])
@pytest.mark.parametrize("name", ["place", "label", "type", "network"])
def test_two_values_are_listed_and_either_can_be_kept(name, keep):
    """The label, type and network count like a property."""

    def patch(value):
        values = {name: value}
        return PatchNode("a", **{"metadata": values} if name == "place" else values)

    with running(2) as devices:
        (conflict,) = meet(devices, PutNode("a", "a"), patch("mill"), patch("weir"))
        assert {*conflict.sides} == {f"{name}: mill\n", f"{name}: weir\n"}
        write(devices[1], ResolveConflict(key=conflict.node.key, id="copy", keep=keep))
        settle(devices)
        node = any_node(devices[0].replica, "a")
        value = node.metadata[name] if name == "place" else getattr(node, name)
        assert f"{name}: {value}\n" == conflict.sides[keep == "second"]
        assert conflicts(devices[0]) == []


def test_an_attachment_that_both_replaced_gets_a_copy():
    """Also if it is in no notes folder."""
    files = [{"file": {"hash": each * 64, "size": 1}} for each in "abc"]
    with running(2) as devices:
        first = PutNode("scan.png", "scan.png", "file", files[0])
        changes = (PatchNode("scan.png", metadata=each) for each in files[1:])
        (conflict,) = meet(devices, first, *changes)
        both = conflict.node, conflict.original
        assert sorted(each.metadata["file"]["hash"][0] for each in both) == ["b", "c"]


@pytest.mark.parametrize("kind", ["consensus", "collective", "network", None])
def test_what_the_daemon_writes_is_no_conflict(kind):
    """One value of a circle's figures, a setting or the shared state wins."""
    commands = [
        PutNode("a", f"{n}", kind, {"count": n})
        if kind
        else PutUnlisted(key=SHARED_STATE_KEY, metadata={"count": n})
        for n in range(3)
    ]
    with running(2) as devices:
        assert meet(devices, *commands) == []
