"""Finds candidates for a vector search by the signs of all vectors, kept in memory.

This is binary quantisation. The signs of a vector of 384 numbers take 48 bytes; the
number of bits that differ (Hamming distance) tells roughly how far apart two vectors
point. A search through 100,000 nodes takes a millisecond, and
`crdt.read_model.meaning.ranking` then ranks the candidates.

Rules of this file:
1. One thread writes, any may read: columns are replaced whole when they grow.
2. Results are candidates only: a reader may see a vector half written.
"""

from collections.abc import Iterable
from typing import Final

import numpy as np
import numpy.typing as npt

from crdt.index.quantised_vectors import Vectors, from_bytes

_WORD_BYTES: Final = 8
_FIRST_CAPACITY: Final = 1_024


class SignIndex:
    """Signs of vectors of one model, by node number."""

    def __init__(self) -> None:
        self._signs = np.zeros((0, _FIRST_CAPACITY), np.uint64)
        """A row for each 64 numbers of a vector; none before the first vector."""
        self._is_held = np.zeros(_FIRST_CAPACITY, np.bool_)
        self.count = 0
        """Number of nodes that have a vector."""

    def put(self, numbers: Iterable[int], vectors: bytes) -> None:
        """Add or replace the vectors of nodes; `vectors` has them concatenated."""
        rows = np.fromiter(numbers, np.int64)
        if not len(rows):
            return
        signs = _signs(from_bytes(vectors, len(rows))).T
        if not len(self._signs):
            self._signs = np.zeros((len(signs), len(self._is_held)), np.uint64)
        self._grow(int(rows.max()))
        self._signs[:, rows] = signs
        self._is_held[rows] = True
        self.count = int(self._is_held.sum())

    def remove(self, numbers: Iterable[int]) -> None:
        rows = np.fromiter(numbers, np.int64)
        self._is_held[rows[rows < len(self._is_held)]] = False
        self.count = int(self._is_held.sum())

    def candidates(self, query: bytes, states: bytes, count: int) -> list[int]:
        """Return the numbers of at most `count` nodes that are probably the nearest.

        `states` has one byte per node number: 1 if the node may be found.
        """
        if not self.count:
            return []
        is_held, columns = self._is_held, self._signs
        size = min(len(is_held), columns.shape[1], len(states))
        allowed = is_held[:size] & (np.frombuffer(states, np.uint8)[:size] == 1)
        differing = np.zeros(size, np.uint16)
        for column, word in zip(columns, _signs(from_bytes(query, 1))[0], strict=True):
            differing += np.bitwise_count(column[:size] ^ word)
        # Nodes that must not be found are farther than two vectors can be.
        beyond = 8 * _WORD_BYTES * len(columns) + 1
        differing[~allowed] = beyond
        # Counting distances is faster than any way to sort them.
        nearer = np.bincount(differing, minlength=beyond + 1).cumsum()
        last = min(int(np.searchsorted(nearer, count)), beyond - 1)
        sure = np.flatnonzero(differing < last)
        tied = np.flatnonzero(differing == last)[: count - len(sure)]
        found: list[int] = np.concatenate((sure, tied)).tolist()
        return sorted(found)

    def _grow(self, number: int) -> None:
        capacity = len(self._is_held)
        if number < capacity:
            return
        while capacity <= number:
            capacity *= 2
        signs = np.zeros((len(self._signs), capacity), np.uint64)
        signs[:, : self._signs.shape[1]] = self._signs
        is_held = np.zeros(capacity, np.bool_)
        is_held[: len(self._is_held)] = self._is_held
        self._signs, self._is_held = signs, is_held


def _signs(vectors: Vectors) -> npt.NDArray[np.uint64]:
    """Return the signs of vectors, a row of words for each."""
    packed = np.packbits(vectors > 0, axis=1)
    missing = -packed.shape[1] % _WORD_BYTES
    padded = np.pad(packed, ((0, 0), (0, missing))) if missing else packed
    signs: npt.NDArray[np.uint64] = padded.view(np.uint64)
    return signs
