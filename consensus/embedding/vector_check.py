"""Checks whether a vector belongs to its text, so that nobody can forge a meaning.

Specification: docs/protocol/consensus.md, section "A vector and its text".

Rule: each device decides this for itself, and only with the model that made the vector.
The answer decides which records the device holds, never how the rule rc1 treats them.
"""

from math import isqrt
from typing import Final

MIN_SIMILARITY: Final = 9_900
"""Basis points. Honest vectors of other machines were never measured below 9,999."""
_ONE: Final = 10_000


def is_of_text(vector: bytes, embedded: bytes) -> bool:
    """Whether a record's vector is close enough to the local embedding of its text.

    Both have to be made by the same model.
    """
    return similarity(vector, embedded) >= MIN_SIMILARITY


def similarity(left: bytes, right: bytes) -> int:
    """Return the cosine of two vectors in basis points.

    It is 0 if one is all zeros, or if their dimensions (and so their models) differ.
    """
    if len(left) != len(right):
        return 0
    one, other = memoryview(left).cast("b"), memoryview(right).cast("b")
    product = sum(a * b for a, b in zip(one, other, strict=True))
    length = isqrt(sum(a * a for a in one) * sum(b * b for b in other))
    return product * _ONE // length if length else 0
