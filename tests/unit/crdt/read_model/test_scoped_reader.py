"""For a scoped reader, only the nodes of its scope exist."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import Any, Final

import pytest

from crdt.errors import NotFoundError
from crdt.graph.commands import (
    DeleteNode,
    PatchNode,
    Pulse,
    PutBody,
    PutEdge,
    PutNode,
)
from crdt.graph.records import DEFAULT_EDGE_TYPE
from crdt.graph.scope import NodeScope
from crdt.ids import NodeKey, edge_id
from crdt.index.nearness import NearbyQuery
from crdt.read_model.graph_reader import GraphReader
from crdt.read_model.node_lists import RecentQuery
from crdt.read_model.scoped_reader import ScopedReader
from crdt.read_model.tree import TreePlace
from crdt.store.database import StoreReader
from tests.support.replicas.replicas import Device, scratch_folder

LATE: Final = 10**15
SCOPE: Final = NodeScope(types=("task",), networks=("work",))
NOT_SCOPED: Final = {
    "active_days",
    "count_of_type",
    "edge_types",
    "energies_at",
    "missing_nodes",
    "network_days",
    "networks",
    "conflicts",
    "erasure_plan",
    "has_queued_bodies",
    "load_some_words",
    "is_english",
    "shared_state",
    "own_topics",
    "pending_erasures",
    "minor_nodes",
    "pins",
    "device_ids",
    "revert_plan",
    "trash_start_ms",
    "trashed",
    "trends",
    "unconfirmed_phrase",
    "undo_plan",
    "unread_files",
}
"""Readings of the whole graph; no program may ask for them."""

READS: Final[dict[str, Callable[[GraphReader, str], Any]]] = {
    "node": lambda reader, key: reader.node(key),
    "numbered": lambda reader, key: reader.numbered([key], range(1, 99)),
    "nodes": lambda reader, _: reader.nodes(limit=99),
    "nodes of a type": lambda reader, _: reader.nodes(limit=99, node_type="diary"),
    "nodes in the trash": lambda reader, _: reader.nodes(limit=99, in_trash=True),
    "recent_nodes": lambda reader, _: reader.recent_nodes(
        RecentQuery("updated", 0, LATE), limit=99
    ),
    "recent_nodes of a network": lambda reader, _: reader.recent_nodes(
        RecentQuery("created", 0, LATE, network="home"), limit=99
    ),
    "liveliest_nodes": lambda reader, _: reader.liveliest_nodes(LATE, 2),
    "branches": lambda reader, key: [
        reader.branches(TreePlace(kind, below))
        for kind in ("folder", "parent", "tag", "unfiled")
        for below in ("", key)
    ],
    "folders": lambda reader, _: reader.folders(),
    "called": lambda reader, key: reader.called(key, "private water", 9),
    "history": lambda reader, key: reader.history(key, limit=99),
    "version": lambda reader, key: [
        reader.version(key, entry.id)
        for entry in reader.history(key, limit=99)
        if entry.id
    ],
    "edge": lambda reader, key: reader.edge(
        edge_id(NodeKey("mill"), DEFAULT_EDGE_TYPE, NodeKey(key))
    ),
    "edges": lambda reader, _: reader.edges(limit=99),
    "edges of a node": lambda reader, key: reader.edges(limit=99, source=key),
    "edges_between": lambda reader, key: reader.edges_between(
        key, map(NodeKey, ("mill", "weir", "private-1", "private-2"))
    ),
    "attached": lambda reader, key: reader.attached(key, "attachment", limit=99),
    "neighbours": lambda reader, key: reader.neighbours(key, limit=99, depth=6),
    "most_energetic": lambda reader, key: reader.most_energetic(
        key, NearbyQuery(depth=6), network=None, limit=99, now_ms=LATE
    ),
    "mind_map": lambda reader, key: reader.mind_map(key),
    "path": lambda reader, key: reader.path("mill", key, LATE, None),
    "search": lambda reader, _: reader.search("water", limit=99, now_ms=LATE),
    "body": lambda reader, key: reader.body(key),
    "file_text": lambda reader, key: reader.file_text(key),
    "body_updates_since": lambda reader, key: reader.body_updates_since(key, b"\0"),
    "stream": lambda reader, key: reader.stream(
        key, since_ms=0, until_ms=LATE, bucket="raw", limit=99
    ),
}


@contextmanager
def graph() -> Iterator[Callable[[NodeScope], ScopedReader]]:
    """Yield what opens readers of a graph in which most nodes are private.

    mill — weir are tasks at work. Between mill and dam, and beside weir, there are
    private nodes, all with the word "private" in them.
    """
    with scratch_folder() as folder:
        device = Device(folder)
        with device.running() as replica:
            replica.apply(
                [
                    *(PutNode(k, f"{k} water", "task", {}, "work") for k in _TASKS),
                    PutNode("private-1", "private water", "diary", {}, "work"),
                    PutNode("private-2", "private water", "task", {}, "home"),
                    PutNode("private-3", "private water"),
                    PutNode("private-4", "private water"),
                    DeleteNode("private-4"),
                    PutBody("private-1", "private water"),
                    PutEdge("mill", "weir"),
                    PutEdge("mill", "private-1"),
                    PutEdge("private-1", "dam"),
                    PutEdge("weir", "private-2"),
                    Pulse("private-1", 9),
                    PutNode("moved", "private water"),
                    PutBody("moved", "private water"),
                    PutBody("moved", ""),
                ],
                1,
            )
            replica.apply([PatchNode("moved", "moved", "task", {}, "work")], 2)
            readers = []

            def reader(scope: NodeScope) -> ScopedReader:
                readers.append(ScopedReader(device.database, replica.index, scope))
                return readers[-1]

            yield reader
            for each in readers:
                each.__exit__()


_TASKS: Final = ("mill", "weir", "dam")


def test_every_reading_is_tried() -> None:
    """A new method of the reader is tried here, or no program may use it."""
    methods = {
        name
        for reader in set(GraphReader.__mro__) - set(StoreReader.__mro__)
        for name, each in vars(reader).items()
        if callable(each) and not name.startswith("_")
    }
    by_key = {"figures", "atp", "is_subtopic"}  # facts of a node already read
    beyond = {"attached"}  # what belongs to a node that may be read, wherever it is
    scoped = {name.split()[0] for name in READS}
    # These have their own tests.
    scoped |= {"tagged", "matching", "has_title", "tasks", "unseen", "since_seen"}
    assert methods == scoped | by_key | beyond | NOT_SCOPED


@pytest.mark.parametrize("name", READS)
def test_nothing_private_is_read(name: str) -> None:
    """No reading shows a private node, whether it begins at one or at another."""
    with graph() as open_reader:
        reader = open_reader(SCOPE)
        for key in (*_TASKS, "moved", *(f"private-{n}" for n in range(1, 5))):
            try:
                found = READS[name](reader, key)
            except NotFoundError:
                continue
            assert "private" not in repr(found)
            assert not key.startswith("private") or name.startswith(_LISTS)


_LISTS: Final = (
    *("nodes", "recent_nodes", "liveliest", "edges", "numbered", "search"),
    *("branches", "folders", "called"),
)


def test_what_is_granted_is_read() -> None:
    """Lists, searches and walks find nodes of the scope; hidden ones part them."""
    with graph() as open_reader:
        reader = open_reader(SCOPE)

        assert [node.key for node in reader.nodes(limit=99)] == [
            "dam",
            "mill",
            "moved",
            "weir",
        ]
        assert len(reader.liveliest_nodes(LATE, 4)) == 4
        hits = reader.search("water", limit=99, now_ms=LATE)
        assert {hit.node.key for hit in hits} == {*_TASKS}
        near = reader.neighbours("mill", limit=9, depth=6)
        assert [node.key for node, _ in near] == ["weir"]
        assert reader.path("mill", "weir", LATE, None) is not None
        assert reader.path("mill", "dam", LATE, None) is None


def test_a_tag_has_only_nodes_of_the_scope() -> None:
    """Not even the number of a private node is told."""
    nodes = {"tag:w": "task", "mill": "task", "private": "diary"}
    commands = [PutNode(key, key, kind, {}, "work") for key, kind in nodes.items()]
    commands += [PutEdge(key, "tag:w", "tagged") for key in ("mill", "private")]
    with scratch_folder() as folder:
        device = Device(folder)
        with device.running() as replica:
            replica.apply(commands, 1)
            with ScopedReader(device.database, replica.index, SCOPE) as reader:
                assert reader.tagged("w") == [replica.index.keys.number("mill")]


def test_a_scope_without_limits_has_everything() -> None:
    """It is like the reader of the person."""
    with graph() as open_reader:
        reader = open_reader(NodeScope())

        assert len(reader.nodes(limit=99)) == 7
        assert len(reader.edges(limit=99)) == 4
        assert reader.path("mill", "dam", LATE, None) is not None


def test_hidden_and_absent_are_told_apart() -> None:
    """So that a program cannot overwrite what it does not see."""
    with graph() as open_reader:
        reader = open_reader(SCOPE)

        assert reader.is_hidden("private-1")
        assert reader.is_hidden("private-4")
        assert not reader.is_hidden("mill")
        assert not reader.is_hidden("nobody")
        assert reader.has("mill")
        assert not reader.has("private-1")
        assert not reader.has("nobody")


def test_only_edges_within_the_scope_are_there() -> None:
    """An edge with one private end is like one that never was."""
    mill = NodeKey("mill")
    with graph() as open_reader:
        reader = open_reader(SCOPE)

        assert reader.has_edge(edge_id(mill, DEFAULT_EDGE_TYPE, NodeKey("weir")))
        for other in ("private-1", "nobody"):
            assert not reader.has_edge(edge_id(mill, DEFAULT_EDGE_TYPE, NodeKey(other)))
