"""Edits beside deletions, and edits that lose: what stays, and what is told."""

from collections.abc import Sequence
from typing import Final

import pytest
from hypothesis import given
from hypothesis import strategies as st

from crdt.graph.commands import (
    AnyCommand,
    DeleteEdge,
    DeleteNode,
    PatchNode,
    PutBody,
    PutEdge,
    PutNode,
    RestoreNode,
)
from crdt.ids import NodeKey, edge_id
from crdt.read_model.past.node_past import changes_of
from tests.support.replicas.exchanging import (
    check_equal,
    check_rebuilt,
    give,
    running,
    settle,
)
from tests.support.replicas.replicas import Device, content, told

EDGE: Final = edge_id(NodeKey("a"), "child", NodeKey("b"))
_acts = st.lists(st.sampled_from(("edit", "remove")), max_size=3)
_meetings = st.lists(st.tuples(st.integers(0, 2), st.integers(0, 2)), max_size=6)


def write(device: Device, *commands: AnyCommand) -> None:
    device.now_ms += 10
    outcomes = device.replica.apply(commands, device.now_ms)
    assert not [each for each in outcomes if isinstance(each, Exception)]
    device.replica.seal()


def meet(devices: Sequence[Device], meetings: list[tuple[int, int]]) -> None:
    """Let devices hear each other in this order, and then all of all."""
    for giver, taker in meetings:
        if giver != taker:
            assert give(devices[giver], devices[taker]) == []
    settle(devices)
    check_equal(devices)


def metadata_of(device: Device) -> bytes:
    return content(device).nodes["a"][0].split(b'"metadata":')[1].split(b"}")[0] + b"}"


@given(acts=st.tuples(_acts, _acts, _acts), meetings=_meetings)
def test_an_edit_outlives_the_removal_of_its_name(
    acts: tuple[list[str], ...], meetings: list[tuple[int, int]]
) -> None:
    """What one device edits last and others remove stays; what all remove is gone."""
    with running(3) as devices:
        write(devices[0], PutNode("a", "a", metadata={"x": 0}))
        settle(devices)
        for device, each in zip(devices, acts, strict=True):
            for number, act in enumerate(each):
                value = 10 * device.number + number + 1 if act == "edit" else None
                write(device, PatchNode("a", metadata={"x": value}))
        meet(devices, meetings)

        editors = [number for number, each in enumerate(acts) if "edit" in each]
        if not any(acts):
            assert metadata_of(devices[0]) == b'{"x":0}'
        elif all(each[-1] == "remove" for each in acts if each):
            assert metadata_of(devices[0]) == b"{}"
        elif len(editors) == 1:
            (editor,) = editors
            value = 10 * editor + len(acts[editor])
            assert metadata_of(devices[0]) == b'{"x":%d}' % value
        check_rebuilt(devices[0])


@given(editor=st.integers(0, 2), meetings=_meetings)
def test_an_edit_outlives_the_removal_of_its_edge(
    editor: int, meetings: list[tuple[int, int]]
) -> None:
    """An edge that others remove stays if somebody changes it at the same time."""
    with running(3) as devices:
        write(devices[0], PutNode("a", "a"), PutNode("b", "b"), PutEdge("a", "b"))
        settle(devices)
        for device in devices:
            if device.number == editor:
                write(device, PutEdge("a", "b", weight=3))
            else:
                write(device, DeleteEdge(EDGE))
        meet(devices, meetings)
        assert content(devices[0]).counts == (2, 1)
        check_rebuilt(devices[0])

        write(devices[0], DeleteEdge(EDGE))
        meet(devices, meetings)
        assert content(devices[0]).counts == (2, 0)


@given(editor=st.integers(0, 2), meetings=_meetings)
def test_a_node_outlives_its_deletion_by_a_new_edge(
    editor: int, meetings: list[tuple[int, int]]
) -> None:
    """Who puts a thought below another one keeps both, whoever deletes that one."""
    with running(3) as devices:
        write(devices[0], PutNode("a", "a"), PutNode("b", "b"), PutEdge("a", "b"))
        settle(devices)
        for device in devices:
            if device.number == editor:
                write(device, PutNode("c", "c"), PutEdge("a", "c"))
            else:
                write(device, DeleteNode("a"))
        meet(devices, meetings)
        assert content(devices[0]).counts == (3, 2)
        check_rebuilt(devices[0])

        write(devices[0], DeleteNode("a"))
        meet(devices, meetings)
        assert content(devices[0]).counts == (2, 0)
        check_rebuilt(devices[0])


@given(
    editor=st.integers(0, 2),
    edit=st.sampled_from(
        (
            PatchNode("a", label="new"),
            PatchNode("a", metadata={"x": 1}),
            PutBody("a", "Some words."),
            PutEdge("a", "b", weight=3),
            PutEdge("a", "b", type="other"),
        )
    ),
    meetings=_meetings,
)
def test_what_all_delete_is_deleted(
    editor: int, edit: AnyCommand, meetings: list[tuple[int, int]]
) -> None:
    """Also if one of them edited it before: it comes back only by a restoration."""
    is_of_edge = edit == PutEdge("a", "b", weight=3)
    deletion = DeleteEdge(EDGE) if is_of_edge else DeleteNode("a")
    with running(3) as devices:
        write(devices[0], PutNode("a", "a"), PutNode("b", "b"), PutEdge("a", "b"))
        settle(devices)
        for device in devices:
            if device.number == editor:
                write(device, edit)
            write(device, deletion)
        meet(devices, meetings)
        assert content(devices[0]).counts == (1 + is_of_edge, 0)
        check_rebuilt(devices[0])

        write(devices[1], edit if is_of_edge else RestoreNode("a"))
        meet(devices, meetings)
        assert content(devices[0]).counts == (
            2,
            1 + (edit == PutEdge("a", "b", type="other")),
        )


def lost(device: Device) -> list[str]:
    """Return the labels that the device's lost edits had."""
    number = device.replica.index.keys.number("a")
    changes = changes_of(device.database.writer, number)
    found = [each.before.fields for each in changes if each.is_lost]
    return [fields.label for fields in found if fields is not None]


def loser_of(devices: Sequence[Device]) -> Device:
    """Return the only device that was told of a lost edit."""
    (loser,) = [each for each in devices if lost(each)]
    assert "edit.lost" in {each.type for each in told(loser.replica).events}
    return loser


def test_a_lost_edit_is_told_of_after_others_of_the_same_node() -> None:
    """It does not matter what else the device changed, or heard, since that edit."""
    with running(3) as devices:
        write(devices[0], PutNode("a", "a"))
        settle(devices)
        for device in devices[:2]:
            write(device, PatchNode("a", label=f"by {device.number}"))
            write(device, PatchNode("a", metadata={f"x{device.number}": 1}))
        write(devices[2], PatchNode("a", network="far"))
        for device in devices[:2]:
            give(devices[2], device)
            told(device.replica)
        settle(devices)
        check_equal(devices)

        loser = loser_of(devices)
        assert lost(loser) == [f"by {loser.number}"]


def test_who_made_the_same_node_is_told_of_a_lost_label() -> None:
    """Of two nodes with one key only one label is left, and its loser is told."""
    with running(2) as devices:
        for device in devices:
            write(device, PutNode("a", f"by {device.number}"))
            told(device.replica)
        settle(devices)
        assert lost(loser_of(devices)) == ["by 0"]


@pytest.mark.parametrize("is_patched", [False, True])
def test_what_is_replaced_on_purpose_is_not_lost(*, is_patched: bool) -> None:
    """Who knew an edit may replace it, whatever else it did not know."""
    with running(2) as (here, there):
        write(here, PutNode("a", "a", metadata={"x": 1}))
        settle((here, there))
        if is_patched:
            write(here, PatchNode("a", label="seen"))
            settle((here, there))
        write(here, PatchNode("a", type="unseen"))
        write(there, PatchNode("a", label="better", metadata={"x": None}))
        settle((here, there))
        check_equal((here, there))
        assert not lost(here)
        assert not lost(there)


def test_a_lost_edit_of_an_edge_is_told_of() -> None:
    """Of two weights given apart one is left, and who gave the other one is told."""
    with running(2) as devices:
        write(devices[0], PutNode("a", "a"), PutNode("b", "b"), PutEdge("a", "b"))
        settle(devices)
        for device in devices:
            write(device, PutEdge("a", "b", weight=3 + device.number))
            told(device.replica)
        settle(devices)
        check_equal(devices)
        assert len([device for device in devices if has_lost_edge(device)]) == 1

        write(devices[0], PutEdge("a", "b", weight=9))
        settle(devices)
        write(devices[1], PutEdge("a", "b", weight=10))
        told(devices[0].replica)
        settle(devices)
        assert "edit.lost" not in {e.type for e in told(devices[0].replica).events}


def has_lost_edge(device: Device) -> bool:
    """Whether a device was told of a lost edit, and which weight it had."""
    number = device.replica.index.keys.number("a")
    changes = changes_of(device.database.writer, number)
    lost_weights = [e.weight for c in changes if c.is_lost for e in c.before.edges]
    assert lost_weights in ([], [3 + device.number])
    is_told = "edit.lost" in {each.type for each in told(device.replica).events}
    assert is_told == bool(lost_weights)
    return is_told
