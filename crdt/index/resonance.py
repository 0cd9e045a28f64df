"""Combines the vectors of a note's digest and passages into one resonance.

There is no I/O here. Rule: every resonance has the scale of the cosine of two labels,
so that a threshold means the same for all nodes. docs/quality/search.md names the vault
on which the numbers were tuned.
"""

from typing import Final

import numpy as np
import numpy.typing as npt

from crdt.index.quantised_vectors import from_bytes

DIGITS: Final = 6
"""Cosines are computed with 32 bits; further digits of a resonance would be noise."""

Direction = npt.NDArray[np.float32]


def with_static_passage(digest: float, passage: float, weight: float = 1 / 3) -> float:
    """Return a note's resonance, from the cosines of its digest and best passage.

    The share `weight` of the digest's is added, as static vectors have smaller cosines.
    """
    return round(min(1.0, max(digest, passage + weight * digest)), DIGITS)


def whole_note(digest: bytes, count: int = 0, passages: bytes = b"") -> Direction:
    """Return the sum of a note's digest and its mean passage, with the length 1.

    `passages` has `count` vectors, concatenated.
    """
    total = _unit(from_bytes(digest, 1).astype(np.float32))[0]
    if count:
        rows = _unit(from_bytes(passages, count).astype(np.float32))
        total += _unit(rows.sum(axis=0))
    return _unit(total)


def between_notes(one: Direction, other: Direction) -> float:
    """Return the cosine of two notes' unit vectors, clamped to 0 to 1."""
    return round(min(1.0, max(0.0, float(one @ other))), DIGITS)


def _unit(vectors: Direction) -> Direction:
    length = np.linalg.norm(vectors, axis=-1, keepdims=True)
    unit = np.zeros_like(vectors)
    np.divide(vectors, length, out=unit, where=length > 0)
    return unit
