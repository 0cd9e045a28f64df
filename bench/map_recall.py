"""Simulates the recall of a search in a full map: `python -m bench.map_recall FOLDER`.

The map has the cells and the nodes of a billion contributions, all around real vectors.
Each node lies in the cell that the tree finds for it. No database takes part.
"""

import sys
from collections.abc import Mapping, Sequence
from statistics import fmean
from typing import Final

import numpy as np

from bench.cells import real_texts_parser, real_vectors
from bench.map_searches import CELLS_OF_A_BILLION
from bench.mapped_circles import subjects
from consensus.collective.cells import SEARCHED, grouped
from consensus.collective.centre_tree import MAX_CHILDREN, BranchCentres, TreeSearch
from crdt.index.quantised_vectors import Vectors, quantise

_NODES: Final = 6_000_000
_AT_ONCE: Final = 50_000
_QUESTIONS: Final = 100
_NEAR: Final = 20


def main() -> None:
    """Print the share of the nearest nodes that a search finds."""
    parser = real_texts_parser("bench.map_recall")
    real, rng = real_vectors(parser, parser.parse_args()), np.random.default_rng(1)
    tree = tree_of(_rows(subjects(real, CELLS_OF_A_BILLION, rng)))
    questions = subjects(real, _QUESTIONS, rng)
    shares = []
    for question, nodes in zip(
        _rows(questions), nearest_nodes(real, questions, rng), strict=True
    ):
        (asked,) = search(tree, [question], SEARCHED)
        shares += [home in asked for (home,) in search(tree, _rows(nodes), 1)]
    sys.stdout.write(
        f"recall of the {_NEAR} nearest of {_NODES:,}: {fmean(shares):.3f}\n"
    )


def tree_of(centres: Sequence[bytes]) -> dict[int, BranchCentres]:
    """Return the branches of the search tree over cell centres, as a relay's upgrade
    builds them; the root comes last.
    """
    tree: dict[int, BranchCentres] = {}
    level, height = dict(enumerate(centres, 1)), 1
    while len(level) > 1:
        ids, vectors = [*level], [*level.values()]
        level = {}
        for centre, places in grouped(vectors, MAX_CHILDREN):
            children = {ids[at]: vectors[at] for at in places}
            tree[len(tree) + 1] = BranchCentres(height, children)
            level[len(tree)] = centre
        height += 1
    return tree


def search(
    tree: Mapping[int, BranchCentres], vectors: Sequence[bytes], count: int
) -> list[list[int]]:
    """Return the nearest cells of each vector."""
    found = TreeSearch(len(tree), vectors, count)
    while found.wanted():
        found.descend(tree)
    return found.nearest


def nearest_nodes(
    real: Vectors, questions: np.ndarray, rng: np.random.Generator
) -> np.ndarray:
    """Return the vectors of the nearest nodes of each question, by a scan of all."""
    kept = questions[:0]
    for _ in range(_NODES // _AT_ONCE):
        nodes = np.concatenate((kept, subjects(real, _AT_ONCE, rng)))
        best = np.argpartition(questions @ nodes.T, -_NEAR)[:, -_NEAR:]
        kept = nodes[np.unique(best)]
    found: np.ndarray = nodes[best]
    return found


def _rows(units: np.ndarray) -> list[bytes]:
    return [row.tobytes() for row in quantise(units)]


if __name__ == "__main__":
    main()
