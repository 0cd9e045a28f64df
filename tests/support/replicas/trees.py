"""Edits of a mind map on replicas, and the tree that each of them shows."""

from crdt.errors import RefusedError
from crdt.graph.commands import DeleteEdge, EditTree, PutEdge, PutNode, Undo
from crdt.graph.tree_edits import AddTopic
from crdt.ids import edge_id
from crdt.read_model.graph_reader import GraphReader
from tests.support.replicas.exchanging import settle
from tests.support.replicas.replicas import Device, next_undo

ROOT = "r"


def write(device: Device, *commands):
    """Apply commands as one step, and return their outcomes."""
    device.now_ms += 10
    request = b"%d" % device.now_ms if len(commands) > 1 else None
    return device.replica.apply(commands, device.now_ms, request)


def edit(device: Device, *edits):
    """Apply edits that must succeed, and return their step."""
    (outcome,) = write(device, EditTree(root=ROOT, edits=edits))
    assert not isinstance(outcome, RefusedError), outcome
    return outcome.step


def undo(device: Device, step=None):
    """Undo a step, by default the last one; return the step that takes that back."""
    (outcome,) = write(device, Undo(step=step or next_undo(device).step))
    assert not isinstance(outcome, RefusedError), outcome
    return outcome.step


def plant(devices, edges):
    """Give all devices a map; `edges` are like "ra ab", one letter for each node."""
    write(devices[0], PutNode(ROOT, ROOT))
    edit(devices[0], *(AddTopic(child, child, up) for up, child in edges.split()))
    settle(devices)


def parents(device: Device, key):
    """Return the visible parents of a node."""
    sources = device.replica.index.sources(key)
    return sorted(source for kind, source in sources if kind == "child")


def plain_move(device: Device, key, parent):
    """Move a node with the commands that `fractality move` of 0.5.0 sends."""
    left = [each for each in parents(device, key) if each != parent]
    deletions = [DeleteEdge(edge_id(each, "child", key)) for each in left]
    write(device, PutEdge(parent, key), *deletions)


def mind_map(device: Device, root=ROOT):
    with GraphReader(device.database, device.replica.index) as reader:
        return reader.mind_map(root)


def outline(device: Device):
    """Return the tree as `plant` takes it, then further `child` edges after a `+`."""
    found = mind_map(device)
    tree = [f"{each.parent}{each.node.key}" for each in found.topics[1:]]
    return " ".join(tree + [f"+{each.source}{each.target}" for each in found.links])
