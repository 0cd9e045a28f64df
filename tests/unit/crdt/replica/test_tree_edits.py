"""Edits of a mind map on one device."""

import random

import pytest

from crdt.graph.commands import MoveNodes, PutEdge, PutNode
from crdt.graph.tree_edits import AddTopic, DeleteTopic, MoveTopic
from crdt.read_model.graph_reader import GraphReader
from crdt.replica.staging.write_batch import WriteBatch
from tests.support.replicas.exchanging import running
from tests.support.replicas.trees import (
    ROOT,
    edit,
    mind_map,
    outline,
    plant,
    undo,
    write,
)


@pytest.fixture
def device():
    with running(1) as (only,):
        yield only


@pytest.mark.parametrize("seed", range(4))
def test_siblings_are_ordered_like_a_list(device, seed):
    """Also if some edges have no number, and a request has several edits."""
    roll, model = random.Random(seed), ["a", "b", "c"]
    write(device, PutNode(ROOT, ROOT))
    for key in model:
        write(device, PutNode(key, key), PutEdge(ROOT, key))
    for _ in range(60):
        edits = []
        for _ in range(roll.choice((1, 1, 4))):
            key = roll.choice([*model, f"t{len(model)}"])
            after = roll.choice([None, "gone", *(e for e in model if e != key)])
            if key in model:
                model.remove(key)
                edits.append(MoveTopic(key, ROOT, ROOT, after))
            else:
                edits.append(AddTopic(key, key, ROOT, after))
            places = {None: 0} | {each: at for at, each in enumerate(model, 1)}
            model.insert(places.get(after, len(model)), key)
        edit(device, *edits)
        assert [each.node.key for each in mind_map(device).topics[1:]] == model


def test_a_child_comes_last_whatever_the_clock_says(device):
    """It gets a number only if its creation time would not put it there."""
    write(device, PutNode(ROOT, ROOT), PutNode("z", "z"), PutEdge(ROOT, "z"))
    write(device, PutNode("y", "y"), MoveNodes(["y"], ROOT))
    assert all(each.rank[0] == float("inf") for each in mind_map(device).topics[1:])
    device.now_ms -= 1000

    write(device, PutNode("x", "x"), MoveNodes(["x"], ROOT))

    assert outline(device) == "rz ry rx"


def test_a_deliberate_cycle_does_not_take_the_root_along(device):
    """Deleting a branch that leads back to the root deletes only the branch."""
    plant([device], "ra ab bc")
    write(device, PutEdge("c", ROOT))

    edit(device, DeleteTopic("b", "a"))

    assert outline(device) == "ra"


def test_a_large_map_is_cut_breadth_first(device):
    """The topics nearest to the root stay, still in pre-order."""
    plant([device], "ra ab bc rd de")
    with GraphReader(device.database, device.replica.index) as reader:
        maps = [reader.mind_map(ROOT, limit) for limit in (4, 6)]
    assert "".join(each.node.key for each in maps[0].topics) == "rabd"
    assert [each.is_truncated for each in maps] == [True, False]


@pytest.mark.parametrize("is_deep", [False, True])
def test_many_edits_take_linear_work(device, monkeypatch, is_deep):
    """Each edge is read a few times, and no depth meets the recursion limit."""
    keys = [f"t{number}" for number in range(1100)]
    above = ["a", *keys] if is_deep else ["a"] * len(keys)
    plant([device], "ra")
    reads, read = [], WriteBatch.edge
    monkeypatch.setattr(WriteBatch, "edge", lambda b, n: reads.append(n) or read(b, n))

    edit(device, *map(AddTopic, keys, keys, above, ["t0"] * len(keys), strict=False))
    assert len(mind_map(device).topics) == len(keys) + 2
    edit(device, *map(MoveTopic, keys, above, [ROOT] * len(keys), strict=False))
    undo(device)
    edit(device, DeleteTopic("a", ROOT))

    assert outline(device) == ""
    assert len(reads) < 100 * len(keys)
