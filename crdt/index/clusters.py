"""Groups nodes of similar meaning into clusters, by spherical k-means.

The random seed is fixed and vectors come in the order of their nodes, so equal vectors
give equal clusters on every run. The centres are found from an even sample of the
vectors; then each vector belongs to the nearest centre. The API calls a cluster a
region of meaning.
"""

from collections.abc import Sequence
from typing import Final

import msgspec
import numpy as np
import numpy.typing as npt

from crdt.index.quantised_vectors import Vectors

MAX_CLUSTERS: Final = 24
CENTRAL_NODES: Final = 3
"""Number of nodes whose labels name a cluster."""
_SAMPLE: Final = 4_000
"""Approximate maximum number of vectors from which the centres are computed."""
_ATTEMPTS: Final = 4
_CANDIDATES: Final = 12
"""Vectors that are drawn for each first centre; the best one is taken."""
_ROUNDS: Final = 30
_NODES_PER_CLUSTER: Final = 8
"""n nodes give about sqrt(n / this) clusters, at least two."""
type Units = npt.NDArray[np.float32]


class MeaningCluster(msgspec.Struct, frozen=True):
    """Nodes that mean something similar."""

    nodes: Sequence[int]
    """The nearest to the centre first."""

    @property
    def central(self) -> Sequence[int]:
        """The nodes by whose labels the cluster is called."""
        return self.nodes[:CENTRAL_NODES]


def find_clusters(numbers: Sequence[int], vectors: Vectors) -> list[MeaningCluster]:
    """Return the clusters of nodes with these vectors, the largest first."""
    if not len(numbers):
        return []
    units = _units(vectors)
    step = -(-len(units) // _SAMPLE)
    sample = units[::step]
    count = max(2, round((len(units) / _NODES_PER_CLUSTER) ** 0.5))
    centres = _centres(sample, min(count, MAX_CLUSTERS, len(sample)))
    near = units @ centres.T
    belongs = near.argmax(axis=1)
    found: list[MeaningCluster] = []
    for cluster in range(len(centres)):
        members = np.flatnonzero(belongs == cluster)
        order = members[np.argsort(-near[members, cluster], kind="stable")]
        if len(order):
            found.append(MeaningCluster([numbers[at] for at in order.tolist()]))
    return sorted(found, key=lambda each: (-len(each.nodes), each.nodes[0]))


def _units(vectors: Vectors) -> Units:
    floats = vectors.astype(np.float32)
    lengths = np.linalg.norm(floats, axis=1, keepdims=True)
    lengths[lengths == 0] = 1
    units: Units = (floats / lengths).astype(np.float32)
    return units


def _centres(units: Units, count: int) -> Units:
    """Return `count` k-means centres, from the best of several runs."""
    random = np.random.default_rng(0)
    best, least = units[:count], np.inf
    for _ in range(_ATTEMPTS):
        centres = _first_centres(units, count, random)
        loss = np.inf
        for _ in range(_ROUNDS):
            near = units @ centres.T
            belongs = near.argmax(axis=1)
            sums = np.zeros_like(centres)
            np.add.at(sums, belongs, units)
            lengths = np.linalg.norm(sums, axis=1, keepdims=True)
            centres = np.where(
                lengths > 0, sums / np.maximum(lengths, np.float32(1e-9)), centres
            ).astype(np.float32)
            before, loss = loss, float((1 - near.max(axis=1)).sum())
            if loss > before - 1e-4 * len(units):
                break
        if loss < least:
            best, least = centres, loss
    return best


def _first_centres(units: Units, count: int, random: np.random.Generator) -> Units:
    """Choose initial centres by greedy k-means++ (Arthur, Vassilvitskii, 2007).

    Of the candidates drawn for each centre, the one that minimises total distance wins.
    """
    chosen = [int(random.integers(len(units)))]
    apart = np.maximum(1 - units @ units[chosen[0]], 0)
    while len(chosen) < count:
        weights = np.cumsum(apart, dtype=np.float64)
        places = np.searchsorted(weights, random.random(_CANDIDATES) * weights[-1])
        drawn = np.minimum(places, len(units) - 1)
        left = np.minimum(apart[:, None], np.maximum(1 - units @ units[drawn].T, 0))
        best = int(left.sum(axis=0).argmin())
        chosen.append(int(drawn[best]))
        apart = left[:, best]
    return units[chosen]
