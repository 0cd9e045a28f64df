"""Finds the consensus nodes that are most similar to a vector, by exact search.

Rule: the similarity is that of the vector's unit and the node's centroid, as in step 7
of the rule rc1. So a text that is similar enough to join a node is shown as such.
"""

from collections.abc import Container, Mapping, Sequence
from operator import itemgetter
from typing import Final

import numpy as np

from consensus.rule.exact import Floats, closeness, decoded_centres, squares, units
from consensus.rule.result import ConsensusNode

type Related = tuple[tuple[bytes, int], ...]
"""Pairs of a topic's key and a similarity in basis points."""
_PAIRS_AT_ONCE: Final = 2**20


class NodesNear:
    """An exact nearest-neighbour search over the centroids of topics."""

    def __init__(self, nodes: Sequence[ConsensusNode]) -> None:
        self._models: Final[dict[bytes, tuple[list[ConsensusNode], Floats]]] = {
            model: (some, decoded_centres([node.centroid for node in some]))
            for model, some in _by_model(nodes).items()
        }

    def nearest(
        self, vector: bytes, model: bytes, limit: int
    ) -> list[tuple[ConsensusNode, int]]:
        """Return the nodes most similar to a vector by `model`, in basis points.

        The most similar comes first; of equally similar ones the smaller key.
        """
        row = np.frombuffer(vector, np.int8)[None]
        square = squares(row)
        if model not in self._models or not square[0]:
            return []
        nodes, centroids = self._models[model]
        near = closeness(units(row, square), centroids)[0].astype(int).tolist()
        found = sorted(
            zip(near, nodes, strict=True), key=lambda pair: (-pair[0], pair[1].key)
        )
        return [(node, each) for each, node in found[:limit]]


class RelatedNodes:
    """Tracks the most similar topics of each topic across successive results.

    Only topics that a change can affect are compared again.
    """

    def __init__(self, limit: int, least: int) -> None:
        """Find at most `limit` others with at least `least` basis points for a node."""
        self._limit = limit
        self._least = least
        self._centroids: dict[bytes, bytes] = {}
        self._related: dict[bytes, Related] = {}

    def of(self, nodes: Sequence[ConsensusNode]) -> Mapping[bytes, Related]:
        """Return for each node of a result, by its key, the nodes most similar to it.

        The most similar comes first; of equally similar ones the smaller key.
        """
        centroids = {node.key: node.centroid for node in nodes}
        changed = {key for key, _ in centroids.items() ^ self._centroids.items()}
        self._centroids = centroids
        self._related = {
            key: related
            for key, related in self._related.items()
            if key not in changed and changed.isdisjoint(map(itemgetter(0), related))
        }
        if changed:
            for some in _by_model(nodes).values():
                self._complete(sorted(node.key for node in some), changed)
        return self._related

    def _complete(self, keys: Sequence[bytes], changed: Container[bytes]) -> None:
        """Recompute the missing or outdated lists of related topics, for one model."""
        centroids = decoded_centres([self._centroids[key] for key in keys])
        new = [at for at, key in enumerate(keys) if key in changed]
        nearest_new = self._compare(keys, centroids, new).tolist()
        outdated = [
            at
            for at, (key, near) in enumerate(zip(keys, nearest_new, strict=True))
            if key not in changed and near >= self._entry_threshold(key)
        ]
        self._compare(keys, centroids, outdated)

    def _entry_threshold(self, key: bytes) -> float:
        """Return the minimum similarity at which a new topic can enter the list of
        topics related to `key`.
        """
        related = self._related.get(key)
        if related is None:
            return -np.inf
        return related[-1][1] if len(related) == self._limit else self._least

    def _compare(
        self, keys: Sequence[bytes], centroids: Floats, places: Sequence[int]
    ) -> Floats:
        """Store the related topics of the topics at the indices `places`; return every
        topic's highest similarity to any of them.
        """
        nearest = np.full(len(keys), -np.inf)
        at_once = max(1, _PAIRS_AT_ONCE // len(keys))
        for start in range(0, len(places), at_once):
            some = places[start : start + at_once]
            block = closeness(centroids[some], centroids)
            for at, near in zip(some, block, strict=True):
                near[at] = -np.inf
                close = np.flatnonzero(near >= self._least)
                best = close[np.argsort(-near[close], kind="stable")[: self._limit]]
                self._related[keys[at]] = tuple(
                    (keys[other], int(near[other])) for other in best.tolist()
                )
            np.maximum(nearest, block.max(axis=0), out=nearest)
        return nearest


def _by_model(nodes: Sequence[ConsensusNode]) -> dict[bytes, list[ConsensusNode]]:
    found: dict[bytes, list[ConsensusNode]] = {}
    for node in nodes:
        found.setdefault(node.model, []).append(node)
    return found
