"""Embeddings quantised to int8 numbers.

Rules of this file:
1. A vector is its int8 bytes, made once where the text was embedded. All results follow
   exactly from these bytes: products and sums stay below 2 ** 24.
2. How many numbers a vector has (its dimension) is a matter of the model.
"""

import numpy as np
import numpy.typing as npt

type Vectors = npt.NDArray[np.int8]
"""One vector per row."""


def quantise(embeddings: npt.NDArray[np.float32]) -> Vectors:
    """Return embeddings, one per row, as small integers; the largest becomes 127."""
    largest = np.abs(embeddings).max(axis=1, keepdims=True)
    scale = np.divide(127.0, largest, out=np.zeros_like(largest), where=largest > 0)
    vectors: Vectors = np.rint(embeddings * scale).astype(np.int8)
    return vectors


def from_bytes(content: bytes, count: int) -> Vectors:
    """Return `count` vectors of one model, whose bytes are concatenated."""
    return np.frombuffer(content, np.int8).reshape(count, len(content) // (count or 1))
