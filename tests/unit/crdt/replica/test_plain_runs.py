"""Runs of commands that create nodes or edges have the same effect as each command."""

from collections.abc import Iterator
from itertools import chain

import pytest
from hypothesis import example, given, settings
from hypothesis import strategies as st

from crdt.graph.commands import AnyCommand, DeleteNode, PutEdge, PutNode
from crdt.replica.commands import plain_runs
from crdt.replica.rebuild import rebuild
from crdt.store.database import Database
from tests.support.replicas.histories import (
    KEYS,
    half_lives,
    keys,
    labels,
    metadata,
    names,
    weights,
)
from tests.support.replicas.replicas import (
    SPACE_KEYS,
    START_MS,
    STORE_KEY,
    Device,
    content,
    living,
    scratch_folder,
    told,
)


@pytest.fixture(autouse=True, scope="module")
def _short_runs() -> Iterator[None]:
    """Let even two commands be looked at as a whole."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(plain_runs, "LEAST_RUN", 2)
        yield


_all_keys = st.sampled_from(KEYS)
_plain = st.dictionaries(st.sampled_from("ab"), st.integers() | st.text(max_size=3))
_paces = st.builds(lambda hours: {"half_life_hours": hours}, half_lives)
_networks = st.sampled_from(("default", "child"))
_nodes = st.lists(
    st.builds(
        PutNode,
        _all_keys,
        st.text("a .#é", min_size=1),
        metadata=_plain,
        network=_networks,
    ),
    min_size=2,
    max_size=6,
    unique_by=lambda node: node.key,
)
_edges = st.lists(
    st.builds(PutEdge, _all_keys, _all_keys, st.sampled_from(("child", "日本"))),
    min_size=2,
    max_size=6,
    unique_by=lambda edge: (edge.source, edge.type, edge.target),
)
_others = st.one_of(
    st.builds(PutNode, keys, labels, names, metadata, names),
    st.builds(PutNode, st.just("network/child"), st.just("pace"), metadata=_paces),
    st.builds(DeleteNode, _all_keys | st.just("network/child")),
    st.builds(PutEdge, keys, keys, names, weights, metadata),
)
_runs = st.one_of(_nodes, _edges, _edges, st.lists(_others, min_size=1, max_size=4))
_imports = st.lists(_runs, min_size=1, max_size=4).map(chain.from_iterable).map(list)
"""Runs of several kinds in one commit: the later ones see what the first ones stage."""
_whole_graph = [PutNode(key, "a") for key in KEYS]
_again = [PutEdge("A", "a"), PutEdge("a", "é", weight=2)]
_linked = [PutNode("a", "a"), PutEdge("a", "a"), PutNode("A", "b"), PutEdge("A", "a")]
"""Each node is followed by its edges."""
_cut = [PutNode("long", "l" * 4096), PutNode("a", "a", metadata={"a": "m" * 60_000})]


@settings(max_examples=settings().max_examples // 2)
@given(st.lists(_runs | _imports | _imports.flatmap(st.permutations), max_size=5))
@example([_linked, [PutNode("é", "c"), PutEdge("a", "é"), PutEdge("a", "A")]])
@example([[PutNode("a", "a"), PutEdge("a", "A"), PutNode("A", "comes too late")]])
@example([[*_linked, PutNode("a", "again")]])
@example([[*_whole_graph, PutEdge("a", "A"), PutEdge("a", "a"), DeleteNode("a")]])
@example([_whole_graph, [PutEdge("a", "A", weight=-0.0), PutEdge("a", "é")]])
@example([_whole_graph, [PutEdge("a", "A"), PutEdge("a", "?")], _whole_graph])
@example([_whole_graph, [PutEdge("a", "A"), PutEdge("a", "A", weight=2)]])
@example([_whole_graph, [PutEdge("a", "A"), PutEdge("a", "é", weight=float("inf"))]])
@example([_whole_graph, [PutEdge("a", "A"), PutEdge("a", "é", "x\x1fy")]])
@example([[PutNode("a", "a"), PutNode("a", "b")]])
@example([_whole_graph, [PutEdge("a", "A"), PutEdge("a", "é")], _again])
@example([_cut, [PutNode("b", "\ud800"), PutNode("c", "c")]])
def test_a_run_is_as_good_as_its_commands(runs: list[list[AnyCommand]]) -> None:
    """Outcomes, events, rows, index and shards are those of single commands."""
    with scratch_folder() as folder:
        grouped, single = Device(folder / "grouped"), Device(folder / "single")
        with grouped.running(), single.running():
            for place, commands in enumerate(runs):
                now_ms = START_MS + place
                together = grouped.replica.apply(commands, now_ms, b"import")
                apart = [single.replica.apply([each], now_ms)[0] for each in commands]
                assert list(map(repr, together)) == list(map(repr, apart))
                assert told(grouped.replica).events == told(single.replica).events
            maintained = content(grouped), living(grouped.replica)
            assert maintained == (content(single), living(single.replica))
        with Database(grouped.home, STORE_KEY) as database:
            rebuild(database, grouped.identity, SPACE_KEYS)
        with grouped.running():
            assert (content(grouped), living(grouped.replica)) == maintained
