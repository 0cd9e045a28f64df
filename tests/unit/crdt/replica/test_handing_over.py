"""A node with a new key, and duplicates that become one node."""

from collections.abc import Iterator
from contextlib import contextmanager
from itertools import pairwise
from pathlib import Path

import pytest

from crdt.errors import ConflictError, InvalidError
from crdt.graph.commands import (
    AnyCommand,
    DeleteNode,
    MergeNode,
    PatchNode,
    Pulse,
    PutBody,
    PutEdge,
    PutNode,
    RenameNode,
    RestoreNode,
    Undo,
)
from crdt.graph.handovers import Handovers, KeyUse
from crdt.graph.origin import shown_metadata
from crdt.merging.conflict_records import open_conflicts, records_in
from crdt.read_model.graph_reader import GraphReader
from crdt.replica.commands.outcome import Outcome
from tests.support.replicas.exchanging import check_equal, give, running, settle
from tests.support.replicas.replicas import Device, next_undo

GRAPH: tuple[AnyCommand, ...] = (
    PutNode("mill", "The mill", "place", {"built": 1870}),
    PutNode("town", "The town"),
    PutNode("roof", "The roof", metadata={"built": 1990, "red": True}),
    PutEdge("town", "mill", weight=3),
    PutEdge("mill", "roof", "has"),
    PutBody("mill", "It stands by the river."),
    PutBody("roof", "It leaks."),
    Pulse("mill", 5),
)


@contextmanager
def reading(folder: Path) -> Iterator[tuple[Device, GraphReader]]:
    """Run a device that holds the graph."""
    device = Device(folder / "a")
    with device.running() as replica:
        assert None not in write(device, *GRAPH)
        with GraphReader(device.database, replica.index) as reader:
            yield device, reader


def write(device: Device, *group: AnyCommand) -> list[Outcome | Exception]:
    device.now_ms += 10
    return list(device.replica.apply(group, device.now_ms))


def edges(reader: GraphReader) -> set[tuple[str, str, str, float]]:
    return {
        (edge.source, edge.type, edge.target, edge.weight)
        for _, edge in reader.edges(limit=100)
    }


def test_a_renamed_node_keeps_all_that_it_holds(tmp_path: Path) -> None:
    """Links, text and energy follow, and one undo brings all of it back."""
    with reading(tmp_path) as (device, reader):
        before, atp = edges(reader), reader.atp("mill", device.now_ms)

        write(device, RenameNode("mill", "old-mill"))

        node = reader.node("old-mill")
        assert (node.label, node.type) == ("The mill", "place")
        assert node.metadata == {"built": 1870}
        assert reader.body("old-mill") == "It stands by the river."
        assert reader.atp("old-mill", device.now_ms) == pytest.approx(atp)
        assert edges(reader) == {
            ("town", "child", "old-mill", 3.0),
            ("old-mill", "has", "roof", 1.0),
        }
        plan = next_undo(device)
        assert plan is not None
        device.replica.apply([Undo(step=plan.step)], device.now_ms + 1)
        assert edges(reader) == before
        assert reader.body("mill") == "It stands by the river."


def test_numbers_of_any_size_follow_a_node(tmp_path: Path) -> None:
    """JSON has longer integers than most formats, so nodes have them, too."""
    with reading(tmp_path) as (device, reader):
        write(device, PatchNode("mill", metadata={"built": 10**30}))

        write(device, RenameNode("mill", "old-mill"), MergeNode("old-mill", "town"))

        assert reader.node("town").metadata == {"built": 10**30}


def test_a_key_in_use_is_never_taken(tmp_path: Path) -> None:
    """A new key that a node has is refused, and so is a node merged with itself."""
    with reading(tmp_path) as (device, reader):
        before = edges(reader)

        outcomes = write(device, RenameNode("mill", "town"), MergeNode("mill", "mill"))

        assert list(map(type, outcomes)) == [ConflictError, InvalidError]
        assert edges(reader) == before


def test_merged_duplicates_lose_nothing(tmp_path: Path) -> None:
    """Texts and links are joined; a second value is in a conflict copy."""
    with reading(tmp_path) as (device, reader):
        write(device, MergeNode("roof", "mill"))

        assert reader.node("mill").metadata == {"built": 1870, "red": True}
        assert reader.body("mill") == (
            "It stands by the river.\n\nThe roof\n\nIt leaks."
        )
        ((_, _, copy, _),) = edges(reader) - {("town", "child", "mill", 3.0)}
        assert reader.node(copy).metadata["built"] != 1870
        (last, *_) = reader.history("roof", limit=9)
        assert last.changed == ["deleted"]  # not what the program notes for itself
        write(device, RestoreNode("roof"))
        assert reader.body("roof") == "It leaks."
        assert ("mill", "has", "roof", 1.0) in edges(reader)


def test_an_edit_follows_a_node_to_its_new_key() -> None:
    """Its author did not know the new key. What somebody restores stays beside it."""
    with running(2) as (one, other):
        write(one, PutNode("mill", "The mill"), PutBody("mill", "old\n\nred\n"))
        give(one, other)
        write(one, RenameNode("mill", "weir"), PutBody("weir", "old\n\nred\n\nnew\n"))
        write(
            other,
            PatchNode("mill", label="The weir", metadata={"built": 1870}),
            PutBody("mill", "very old\n\nred\n"),
        )

        give(other, one)
        give(one, other)

        for each in (one, other):
            with GraphReader(each.database, each.replica.index) as reader:
                (node,) = reader.nodes(limit=9)
                assert (node.key, node.label) == ("weir", "The weir")
                assert shown_metadata(node.metadata) == {"built": 1870}
                assert reader.body("weir") == "very old\n\nred\n\nnew\n"
        write(other, RestoreNode("mill"))
        give(other, one)
        assert one.replica.totals.nodes == 2


def test_a_renamed_node_stays_when_its_former_one_is_restored() -> None:
    """Also if that one had got a late edit, deleted meanwhile on another device."""
    with running(3) as devices:
        one, other, third = devices
        write(one, PutNode("copy", "The mill"), PutNode("mill", "The mill"))
        settle(devices)
        write(one, MergeNode("copy", "mill"))
        write(third, PatchNode("copy", label="The weir"))
        write(other, RenameNode("mill", "weir"))
        give(third, one)
        write(one, DeleteNode("mill"))
        settle(devices)

        write(one, RestoreNode("mill"))
        settle(devices)

        check_equal(devices)
        with GraphReader(one.database, one.replica.index) as reader:
            assert {node.key for node in reader.nodes(limit=9)} == {"mill", "weir"}


def renames(*keys: str) -> list[AnyCommand]:
    return [RenameNode(*pair) for pair in pairwise(("mill", *keys))]


@pytest.mark.parametrize(
    ("first", "second"),
    [
        (("a",), ("b",)),
        (("a",), ("a",)),
        (("a", "mill"), ("b",)),
        (("a", "mill"), ("b", "mill")),
        (("a", "b"), ("b", "a")),
        (("a", "b", "c"), ("b",)),
    ],
)
@pytest.mark.parametrize("is_swapped", [False, True])
def test_renames_that_cross_leave_one_node_with_all_changes(
    first: tuple[str, ...], second: tuple[str, ...], *, is_swapped: bool
) -> None:
    """Also what was changed or removed before the renames, and after them."""
    with running(2) as devices:
        one, other = devices[::-1] if is_swapped else devices
        write(one, PutNode("mill", "The mill"), PutBody("mill", "1\n\n2\n\n3\n\n4\n"))
        settle(devices)
        write(one, PutBody("mill", "one\n\n2\n\n3\n\n4\n"))
        write(one, PatchNode("mill", metadata={"built": 1870}))
        write(one, *renames(*first))
        write(other, *renames(*second))
        write(other, PatchNode(second[-1], metadata={"red": True}))
        write(other, PutBody(second[-1], "1\n\n2\n\n3\n\n4\n\n5\n"))

        settle(devices)

        check_equal(devices)
        with GraphReader(one.database, one.replica.index) as reader:
            (node,) = reader.nodes(limit=9)
            assert shown_metadata(node.metadata) == {"built": 1870, "red": True}
            words = set(reader.body(node.key).split())
            # A key that both have made begins with the lines of both.
            is_made_twice = bool({*first} & {*second})
            assert words - ({"1"} if is_made_twice else set()) == {"one", *"2345"}


def test_renames_that_cross_without_a_known_base_list_a_conflict() -> None:
    """One side has rewritten most of the text, so it may be another note."""
    with running(2) as devices:
        one, other = devices
        write(one, PutNode("mill", "The mill"), PutBody("mill", "Dose\n1\n2\n3\n"))
        settle(devices)
        write(one, RenameNode("mill", "a"), PutBody("a", "Dose\n2.5 ml\n"))
        write(other, RenameNode("mill", "b"), PutBody("b", "Dose\n3.0 ml\n"))

        settle(devices)

        check_equal(devices)
        with GraphReader(one.database, one.replica.index) as reader:
            (node,) = reader.nodes(limit=9)
            assert reader.body(node.key) == "Dose\n2.5 ml\n3.0 ml\n"
            text = reader.body(node.key)
        found = open_conflicts(records_in(node.metadata), text=text, front="")
        assert [{*each.sides} for each in found.values()] == [{"2.5 ml\n", "3.0 ml\n"}]


def test_a_key_that_is_used_again_has_nothing_to_do_with_its_past() -> None:
    """Its new node goes its own way, also if others hear of all that at once."""
    with running(2) as devices:
        one, other = devices
        write(one, PutNode("mill", "The mill"), RenameNode("mill", "weir"))
        settle(devices)
        write(other, PutNode("mill", "A new mill"), RenameNode("mill", "new"))
        write(other, PutNode("mill", "A third mill"))
        settle(devices)
        assert one.replica.totals.nodes == 3


@pytest.mark.parametrize(
    "value",
    [
        "",
        "[1,1]",
        "[" * 5000,
        '[1,1,[-1,"a",0,1]]',
        '[1,1,[0,"",0,1]]',
        '[1,1,[0,"a",0,1,[2]]]',
    ],
    ids=range(6),
)
def test_an_invalid_entry_of_a_handover_counts_as_absent(value: str) -> None:
    """Another device may have written anything."""
    entries = dict.fromkeys(("h.1", "g.1.1", "!"), value)
    handovers = Handovers(lambda _: entries, lambda _: None)
    assert handovers.end(handovers.use("mill")) == ("mill", 0)


def test_a_way_without_end_is_not_followed() -> None:
    """So no device can keep another one busy with it."""
    handovers = Handovers(
        lambda key: {"h.1": f'[1,1,[0,"{int(key) + 1}",0,1]]'}, lambda _: None
    )
    assert handovers.end(KeyUse("0", 0)) is None
