"""Decides whether to trust a device's vectors, by recomputing a sample of them.

Specification: docs/protocol/vectors.md, section "Checks".
"""

from collections.abc import Callable, Mapping, Sequence
from typing import Final

from consensus.embedding.vector_check import similarity

FIRST_SAMPLES: Final = 8
"""Vectors of a device that are verified before any others are accepted."""
SAMPLE_ONE_IN: Final = 64
MIN_MEAN_SIMILARITY: Final = 9_800
"""Minimum mean similarity to recomputed vectors, in basis points. The float and int8
encoders of one model exceed it.
"""
MIN_SIMILARITY: Final = 9_300
"""Minimum similarity of a single vector to its recomputed one, in basis points."""


class VectorSamples:
    """Spot-checks the vectors that one peer sends, against locally recomputed ones."""

    def __init__(self) -> None:
        self.has_failed = False
        self._count = 0
        self._sum = 0
        self._dimension: int | None = None

    def choose(self, hashes: Sequence[bytes], dice: Callable[[], float]) -> list[bytes]:
        """Return the hashes of the vectors to recompute."""
        drawn = sorted((dice(), each) for each in hashes)
        return [
            each
            for rank, (number, each) in enumerate(drawn)
            if self._count + rank < FIRST_SAMPLES or number < 1 / SAMPLE_ONE_IN
        ]

    def accepts(
        self, received: Mapping[bytes, bytes], own: Mapping[bytes, bytes]
    ) -> bool:
        """Whether the peer's vectors match the recomputed sample `own`, both keyed by
        text hash. False until one was compared, and permanently after a failure.
        """
        for text_hash, vector in own.items():
            if vector:
                near = similarity(received[text_hash], vector)
                self.has_failed |= near < MIN_SIMILARITY
                self._count += 1
                self._sum += near
                self._dimension = len(vector)
        if self._dimension is None:
            return False
        if self._count >= FIRST_SAMPLES:
            self.has_failed |= self._sum < MIN_MEAN_SIMILARITY * self._count
        self.has_failed |= any(len(v) != self._dimension for v in received.values())
        return not self.has_failed
