"""Computes each post's density (its similarity to other authors' posts) in bounded
memory.

Specification: docs/protocol/consensus.md: the density, and the weight of a label.

Rules of this file:

1. Similarities are computed in blocks and not kept, so memory grows with the number of
   contributions, not with its square.
2. Contributions are ordered by author, and a block has all of an author or none. So the
   most similar contribution of an author is found within one block.
"""

from collections.abc import Iterator
from typing import Final

import msgspec
import numpy as np
import numpy.typing as npt

from consensus.rule.exact import Numbers
from consensus.rule.field import Field, Indices

_ROWS: Final = 1024
"""The least number of rows in a block, except in the last one."""


class _Block(msgspec.Struct, frozen=True):
    """All posts of a range of authors."""

    start: int
    """The block's offset among the posts sorted by author."""
    numbers: Indices
    firsts: Numbers
    """Where each author begins in `numbers`."""
    of_author: Numbers
    """For each of `numbers` the position of its author in `firsts`."""


def densities(field: Field, numbers: Indices, least: int) -> Numbers:
    """Return the density of each post in `numbers`.

    Each other author among them adds the similarity of their closest post minus
    `field.base`, if that similarity is at least `least`.
    """
    order = np.argsort(field.authors[numbers], kind="stable")
    blocks = list(_blocks(numbers[order], field.authors[numbers][order]))
    found = np.zeros(len(numbers), np.int64)
    for at, left in enumerate(blocks):
        for right in blocks[at:]:
            field.check_cancelled()
            near = field.similarities(left.numbers, right.numbers)
            found[_places(left)] += _sums(near, right, left, least, field.base)
            if right is not left:
                turned = np.ascontiguousarray(near.T)
                found[_places(right)] += _sums(turned, left, right, least, field.base)
    result = np.empty_like(found)
    result[order] = found
    return result


def _sums(
    near: npt.NDArray[np.float32], others: _Block, block: _Block, least: int, base: int
) -> Numbers:
    """Return the density that the authors of `others` add to each post of `block`."""
    best = np.maximum.reduceat(near, others.firsts, axis=1)
    if others is block:
        best[np.arange(len(best)), block.of_author] = 0
    sums: Numbers = np.where(best >= least, best - base, 0).sum(axis=1, dtype=np.int64)
    return sums


def _places(block: _Block) -> slice:
    return slice(block.start, block.start + len(block.numbers))


def _blocks(numbers: Indices, authors: Indices) -> Iterator[_Block]:
    """Yield the blocks of contributions that are ordered by author."""
    is_first = np.append([True], authors[1:] != authors[:-1])
    firsts = np.flatnonzero(is_first)
    start = 0
    while start < len(numbers):
        after = firsts[np.searchsorted(firsts, start + _ROWS) :]
        end = int(after[0]) if len(after) else len(numbers)
        of_author = np.cumsum(is_first[start:end]) - 1
        inside = np.flatnonzero(is_first[start:end])
        yield _Block(start, numbers[start:end], inside, of_author)
        start = end
