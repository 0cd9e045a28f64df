"""Finds the nodes of a whole graph that have the most energy."""

import numpy as np

from crdt.graph import energy
from crdt.index.graph_index import VISIBLE, GraphIndex


def liveliest(index: GraphIndex, now_ms: int, count: int) -> list[int]:
    """Return the numbers of up to `count` visible nodes, the most energetic first."""
    # The owner's thread cannot add nodes while an array shares their memory: copy it.
    states = np.frombuffer(bytes(index.states), np.uint8)
    levels = np.frombuffer(index.landmarks[: len(states)]).copy()
    for node in [each for each in list(index.shares) if each < len(levels)]:
        atp = index.atp(node, now_ms)
        levels[node] = energy.add_pulse(energy.EMPTY_LANDMARK, atp, now_ms)
    levels[states[: len(levels)] != VISIBLE] = -np.inf
    first = np.argpartition(-levels, min(count, len(levels) - 1))[:count]
    chosen: list[int] = first[np.argsort(-levels[first], kind="stable")].tolist()
    return [node for node in chosen if levels[node] > -np.inf]
