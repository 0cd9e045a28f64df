"""Places for thoughts without vectors, beside a plain definition."""

from collections.abc import Iterable, Mapping, Sequence
from typing import Any, Final

import numpy as np
import pytest
from hypothesis import given
from hypothesis import strategies as some

from crdt.graph_layout.linked_places import places_by_links
from crdt.graph_layout.plan import Spot
from crdt.ids import NodeKey, key_hash
from crdt.index.adjacency import PRESENT, Adjacency
from crdt.index.graph_index import GHOST, VISIBLE, GraphIndex

NODES: Final = 12
Link = tuple[int, int, int]
"""When it was made, and the numbers of its ends."""
_number = some.integers(1, NODES)


@given(
    born=some.lists(some.integers(0, 3), min_size=NODES, max_size=NODES),
    links=some.lists(some.tuples(some.integers(4, 6), _number, _number), max_size=25),
    known=some.dictionaries(_number, some.sampled_from([None, (9, 9), (60_000, 7)])),
    hidden=some.sets(_number, max_size=2),
)
def test_each_stands_beside_the_older_one_linked_first(
    born: Sequence[int],
    links: Sequence[Link],
    known: Mapping[int, Spot | None],
    hidden: set[int],
) -> None:
    """Of equal times the hashes of keys decide, so all devices find the same."""
    keys = [NodeKey(f"n{number}") for number in range(NODES + 1)]
    ages = [(when, key_hash(key)) for when, key in zip([0, *born], keys, strict=True)]
    asked = [n for n in range(1, NODES + 1) if n not in known and n not in hidden]

    expected = dict(known)
    for node in sorted(asked, key=ages.__getitem__):
        older = [
            (when, key_hash(keys[other]), other)
            for when, *ends in links
            for one, other in (ends, ends[::-1])
            if one == node != other and other not in hidden
            if other in known or ages[other] < ages[node]
        ]
        beside = expected[min(older)[2]] if older else None
        expected[node] = _stands(keys[node], beside)

    nodes = zip(keys[1:], born, strict=True)
    found = _found(nodes, links, asked, known, hidden)
    assert found == [expected[number] for number in asked]


class _Fleeting(Adjacency):
    """Loses its last edge just before a column is read for the time number `left`."""

    left = 0

    def __getattribute__(self, name: str) -> Any:
        if name in {"states", "sources", "targets"}:
            self.left -= 1
            if self.left == 0:
                self.truncate(len(self) - 1)
        return super().__getattribute__(name)


@pytest.mark.parametrize("left", range(1, 6))
def test_a_commit_that_fails_meanwhile_makes_no_difference(left: int) -> None:
    """The owner's thread may take back an edge while another thread reads."""
    index = GraphIndex()
    index.edges = edges = _Fleeting()
    index.add_nodes([NodeKey("a"), NodeKey("b"), NodeKey("c")])
    index.states[1:] = bytes([VISIBLE] * 3)
    edges.states[edges.add(1, 2, 0)] = PRESENT

    def places() -> list[Spot]:
        asked = np.array([2, 3], np.intp)
        found = places_by_links(index, asked, lambda *_: iter(()), lambda _: [(9, 9)])
        return [(x, y) for x, y in found.tolist()]

    expected = places()
    edges.add(1, 3, 0)
    edges.left = left
    assert places() == expected


def _stands(key: NodeKey, beside: Spot | None) -> Spot:
    """Return where a thought stands that has one link, to a thought at `beside`."""
    nodes = [(key, 1), (NodeKey("other"), 0)]
    (spot,) = _found(nodes, [(2, 1, 2)], [1], {2: beside}, set())
    return spot


def _found(
    nodes: Iterable[tuple[NodeKey, int]],
    links: Sequence[Link],
    asked: Sequence[int],
    known: Mapping[int, Spot | None],
    hidden: set[int],
) -> list[Spot]:
    index = GraphIndex()
    times: dict[str, dict[int, int]] = {"node": {}, "edge": {}}
    for key, when in nodes:
        number = index.add_node(key)
        index.states[number] = GHOST if number in hidden else VISIBLE
        times["node"][number] = when
    for when, source, target in links:
        edge = index.edges.add(source, target, 0)
        index.edges.states[edge] = PRESENT
        times["edge"][edge] = when
    places = places_by_links(
        index,
        np.array(asked, np.intp),
        lambda table, _: iter(times[table].items()),
        lambda others: [known[each] for each in others],
    )
    return [(x, y) for x, y in places.tolist()]
