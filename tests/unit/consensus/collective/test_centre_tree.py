"""A search in the tree of centres, against a comparison with all cells."""

from itertools import count
from statistics import fmean

import numpy as np

from consensus.collective.cells import SEARCHED, CellCentres, grouped
from consensus.collective.centre_tree import LEAF_BEAM, BranchCentres, TreeSearch
from crdt.index.quantised_vectors import quantise


def clustered(number: int, seed: int) -> list[bytes]:
    middles = np.random.default_rng(0).standard_normal((60, 384), np.float32)
    rng = np.random.default_rng(seed)
    noise = rng.standard_normal((number, 384), np.float32)
    rows = quantise(middles[rng.integers(0, len(middles), number)] + noise)
    return [row.tobytes() for row in rows]


def tree_of(cells: dict[int, bytes], most: int) -> dict[int, BranchCentres]:
    """Return the branches by id; the root has 0."""
    branches, ids, level, height = {}, count(len(cells) + 1), cells, 1
    while len(level) > most:
        names, above = [*level], {}
        for centre, places in grouped([*level.values()], most):
            branch = next(ids)
            children = {names[at]: level[names[at]] for at in places}
            branches[branch], above[branch] = BranchCentres(height, children), centre
        level, height = above, height + 1
    return {0: BranchCentres(height, level), **branches}


def search(branches, vectors) -> tuple[list[list[int]], int]:
    """Return the nearest cells, and how many branches were fetched."""
    running, fetched = TreeSearch(0, vectors, SEARCHED), 0
    while wanted := running.wanted():
        running.descend({each: branches[each] for each in wanted})
        fetched += len(wanted)
    return running.nearest, fetched


def test_a_small_tree_is_searched_exactly() -> None:
    """Also the order of the cells, which tells a voice's primary one."""
    cells, questions = dict(enumerate(clustered(500, 1), 1)), clustered(50, 2)
    branches = tree_of(cells, 40)
    assert 1 < len(branches) <= LEAF_BEAM + 1

    found, _ = search(branches, questions)
    assert found == CellCentres(cells).nearest(questions, SEARCHED)


def test_a_large_tree_is_searched_in_few_branches() -> None:
    """A device, which asks alone, chooses the cells that a relay does for many."""
    cells, questions = dict(enumerate(clustered(6000, 1), 1)), clustered(30, 2)
    branches = tree_of(cells, 16)
    alone = [search(branches, [each]) for each in questions]
    found = [nearest for (nearest,), _ in alone]

    assert found == search(branches, questions)[0]
    assert max(fetched for _, fetched in alone) < len(branches) / 8
    true = CellCentres(cells).nearest(questions, SEARCHED)
    shares = [len({*a} & {*b}) / SEARCHED for a, b in zip(found, true, strict=True)]
    assert fmean(shares) > 0.9


def test_equal_centres_are_grouped_too() -> None:
    """Else a full branch would never be split."""
    groups = [places for _, places in grouped(clustered(1, 1) * 9, 4)]
    assert sorted(at for places in groups for at in places) == [*range(9)]
    assert max(map(len, groups)) <= 4
