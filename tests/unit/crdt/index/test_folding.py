"""The index is folded in bounded steps, and answers rightly between them."""

import random
from collections import defaultdict

import numpy as np
import pytest

from crdt.index import adjacency, folding
from crdt.index.graph_index import GraphIndex

STEP = 16


@pytest.mark.parametrize("seed", range(3))
def test_a_step_copies_no_more_in_a_large_index(monkeypatch, seed):
    """Keys and edges are added and taken back meanwhile; the folds keep up."""
    monkeypatch.setattr(folding, "STEP", STEP)
    monkeypatch.setattr(adjacency, "STEP", STEP)
    monkeypatch.setattr(folding, "_LEAST_RECENT", 50)
    monkeypatch.setattr(folding, "_MOST_RECENT", 100)
    copied, insert = [], np.insert
    monkeypatch.setattr(np, "insert", lambda *e: copied.append(len(e[0])) or insert(*e))
    rng, index = random.Random(seed), GraphIndex()
    outgoing, incoming = defaultdict(list), defaultdict(list)
    for number in range(1, 1_001):
        index.add_node(f"n{number}")
        ends = rng.randint(1, number), rng.choice((1, rng.randint(1, number)))
        outgoing[ends[0]].append(index.edges.add(*ends, 0))
        incoming[ends[1]].append(number)
        index.edges.add(index.add_node("refused"), 1, 0)
        index.truncate(number, number, 0)
        before = len(copied)
        index.fold(3)
        assert len(copied) - before <= 2 * 3
        for each in (number, *ends, rng.randint(1, number)):
            assert index.keys.number(f"n{each}") == each
            assert index.edges.outgoing(each) == outgoing[each]
            assert index.edges.incoming(each) == incoming[each]
    assert max(copied) == STEP
    restored = GraphIndex()
    restored.restore({name: bytearray(e) for name, e in index.columns().items()})
    for each in range(1, 1_001):
        assert restored.keys.number(f"n{each}") == each
        assert restored.edges.outgoing(each) == outgoing[each]
        assert restored.edges.incoming(each) == incoming[each]
