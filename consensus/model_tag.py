"""Computes the tag that says which model made a vector: docs/protocol/embedding.md.

Rule: only vectors with equal tags are compared. So a tag depends on everything that
changes a model's vectors, and on nothing else: not on its folder, not on its name.
"""

import hashlib
from typing import Final, Literal

import msgspec

TAG_BYTES: Final = 8
MAX_DIMENSION: Final = 1_024
"""The maximum vector length; dot products of longer vectors would not be exact."""
type Pooling = Literal["mean", "cls"]
POOLING: Final = "mean"
NORMALISATION: Final = "l2"


def model_tag(
    weights_digest: bytes,
    tokenizer_digest: bytes,
    pooling: str = POOLING,
    normalisation: str = NORMALISATION,
) -> bytes:
    """Return the tag of a model (8 bytes); the digests are SHA-256 of its files."""
    parts = (weights_digest, tokenizer_digest, pooling, normalisation)
    return hashlib.sha256(msgspec.msgpack.encode(parts)).digest()[:TAG_BYTES]
