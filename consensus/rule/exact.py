"""Computes similarities and centroids of vectors in exact integer arithmetic.

Specification: docs/protocol/consensus.md, section "Arithmetic". Rules of this file:

1. Every value is the integer of the specification, whatever the order of the sums. Some
   are computed as floats, because processors multiply those faster; a comment says why
   the result is exact.
2. `Rows` are int8, `Numbers` int64; a centroid's length is about 2 ** 14.
"""

from collections.abc import Sequence
from math import isqrt
from operator import mul
from typing import Final

import numpy as np
import numpy.typing as npt

type Rows = npt.NDArray[np.int8]
type Numbers = npt.NDArray[np.int64]
type Floats = npt.NDArray[np.float64]
type Products = npt.NDArray[np.float32]

ONE: Final = 10_000
"""The similarity of equal vectors, in basis points."""
_CENTRE_BITS: Final = 28
"""The squared length of a centroid is about 2 to this power."""


def squares(rows: Rows) -> Numbers:
    """Return the square of each row's length."""
    wide = rows.astype(np.float32)
    # A rule has at most 520 numbers. 520 * 127 ** 2 is below 2 ** 24: exact.
    total: Numbers = np.einsum("ij,ij->i", wide, wide).astype(np.int64)
    return total


def products(left: Rows, right: Rows) -> Products:
    """Return the dot products of every left with every right row, exact integers."""
    # No partial sum of 520 products of up to 127 ** 2 reaches 2 ** 24: exact.
    found: Products = left.astype(np.float32) @ right.astype(np.float32).T
    return found


def paired_products(left: Rows, right: Rows) -> Products:
    """Return the dot product of each left row with the right row of the same index."""
    found: Products = np.einsum(
        "ij,ij->i", left.astype(np.float32), right.astype(np.float32)
    )
    return found


def similarities(product: Products, left: Numbers, right: Numbers) -> Floats:
    """Return cosines in basis points, from dot products and squared lengths.

    They are whole numbers.
    """
    # The product of the squares is below 2 ** 46. So the float root is never rounded up
    # to the next whole number, and its floor is the integer square root. The quotient
    # of a number below 2 ** 38 by one below 2 ** 23 is a whole number, or at least
    # 2 ** -23 away from the next. So the floor of the float quotient is exact, too.
    root: Floats = np.multiply(left, right, dtype=np.float64)
    np.floor(np.sqrt(root, out=root), out=root)
    found: Floats = np.multiply(product, float(ONE), dtype=np.float64)
    found /= root
    return np.floor(found, out=found)


def surely_below(
    product: Products,
    left: npt.NDArray[np.float32],
    right: npt.NDArray[np.float32],
    least: int,
) -> npt.NDArray[np.bool_]:
    """Return where a similarity is certainly below `least`, given lengths of vectors.

    This saves the exact division for most pairs. The margin of 4 covers all rounding
    errors, because the product of two lengths is below 2 ** 23.
    """
    below: npt.NDArray[np.bool_] = product < left * (right * (least / ONE)) - 4
    return below


def units(rows: Rows, square: Numbers) -> Floats:
    """Return rows scaled to a length of about 2 ** 14, in whole numbers."""
    # The square times 2 ** 8 is below 2 ** 31. The quotient of a number below 2 ** 26
    # by one below 2 ** 16 is a whole number, or at least 2 ** -16 away from the next.
    length = np.floor(np.sqrt((square << 8).astype(np.float64)))
    found: Floats = np.trunc(rows.astype(np.float64) * 2.0**18 / length[:, None])
    return found


def centre(total: Numbers) -> Numbers:
    """Return a centroid: a sum of unit vectors, scaled to a length of about 2 ** 14."""
    length = isqrt(squared(total))
    found: Numbers = np.sign(total) * ((np.abs(total) << 14) // length)
    return found


def divided(numbers: Numbers, by: Numbers | int) -> Numbers:
    """Divide by positive numbers, and round toward zero."""
    found: Numbers = np.sign(numbers) * np.floor_divide(np.abs(numbers), by)
    return found


def encoded_centre(numbers: Numbers) -> bytes:
    """Return a centroid as bytes, two for each number: none is beyond 2 ** 14."""
    return numbers.astype("<i2").tobytes()


def decoded_centres(centroids: Sequence[bytes]) -> Floats:
    """Return centroids of one model, one in each row, from their bytes."""
    numbers = np.frombuffer(b"".join(centroids), "<i2")
    count = len(centroids)
    rows: Floats = numbers.reshape(count, len(numbers) // (count or 1)).astype(float)
    return rows


def centre_directions(centroids: Sequence[bytes]) -> npt.NDArray[np.float32]:
    """Return centroids of one model, one in each row, scaled to a length of about 1."""
    numbers = np.frombuffer(b"".join(centroids), "<i2").reshape(len(centroids), -1)
    found: npt.NDArray[np.float32] = numbers * np.float32(2.0**-14)
    return found


def squared(values: Numbers) -> int:
    """Return the sum of the squares, without overflow."""
    if np.abs(values).max(initial=0) < 2**26:  # 520 squares stay below 2 ** 62
        return int(values @ values)
    numbers: list[int] = values.tolist()
    total: int = sum(map(mul, numbers, numbers, strict=True))
    return total


def closeness(left: Floats, right: Floats) -> Floats:
    """Return the similarity of every left with every right row, in basis points. Rows
    are fixed-point unit vectors or centroids.
    """
    return _in_basis_points(left @ right.T)


def paired_closeness(left: Floats, right: Floats) -> Floats:
    """Return the similarity of each left row with the right row of the same index."""
    return _in_basis_points(np.einsum("ij,ij->i", left, right))


def _in_basis_points(product: Floats) -> Floats:
    # Products are below 2 ** 29, and 10,000 times that is below 2 ** 53. Dividing by a
    # power of two only changes the exponent: exact.
    product *= ONE / 2.0**_CENTRE_BITS
    return np.floor(product, out=product)
