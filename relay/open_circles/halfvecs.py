"""Turns vectors into the type `halfvec` of pgvector, and back.

A halfvec has floats of two bytes, which hold whole numbers up to 2,048 exactly.
"""

from typing import Final

import msgspec
import numpy as np

VECTOR: Final = "i1"
"""The NumPy dtype of a record's vector."""
CENTROID: Final = "<i2"
"""The NumPy dtype of a node's centroid."""
_HEAD_BYTES: Final = 4


def to_halfvec(vector: bytes, numbers: str) -> str:
    """Format a vector of the dtype `VECTOR` or `CENTROID` as halfvec text."""
    return msgspec.json.encode(np.frombuffer(vector, numbers).tolist()).decode()


def from_halfvec(sent: bytes, numbers: str) -> bytes:
    """Convert the output of `halfvec_send` to the dtype `VECTOR` or `CENTROID`."""
    return np.frombuffer(sent, ">f2", offset=_HEAD_BYTES).astype(numbers).tobytes()


def as_stored(centroid: bytes) -> bytes:
    """Return a centroid as it comes back from the tables: large numbers are rounded."""
    return np.frombuffer(centroid, CENTROID).astype("f2").astype(CENTROID).tobytes()
