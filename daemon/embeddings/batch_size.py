"""Limits background batches, because a search waits until the current one is done."""

from collections.abc import Sequence
from typing import Final

from consensus.embedding.worker_messages import MAX_TEXTS

BATCH_SECONDS: Final = 0.1
MIN_BYTES: Final = 384
"""About 100 tokens. Smaller batches cost much more for each token."""
MAX_BYTES: Final = 16_384
"""Maximum bytes of text per batch; only static embeddings are fast enough for it."""
_READ_BYTES: Final = 1024
"""Bytes of a text that count toward a batch: the built-in models read no further."""
_OVERHEAD_BYTES: Final = 8
"""Stands for the two tokens that begin and end each text."""


class BatchSize:
    """How many bytes the model embeds in `BATCH_SECONDS` on this machine."""

    def __init__(self) -> None:
        self._bytes: float = MIN_BYTES

    def fitting(self, texts: Sequence[str]) -> int:
        """Return how many of the first texts make a batch: at least one."""
        total = 0
        for count, text in enumerate(texts[:MAX_TEXTS]):
            total += _cost(text)
            if count and total > self._bytes:
                return count
        return min(len(texts), MAX_TEXTS)

    def measured(self, texts: Sequence[str], seconds: float) -> None:
        """Adapt to the time that a batch took."""
        fitting = sum(map(_cost, texts)) * BATCH_SECONDS / max(seconds, 1e-3)
        # It shrinks at once, but grows slowly.
        self._bytes = max(MIN_BYTES, min(fitting, 1.25 * self._bytes, MAX_BYTES))


def _cost(text: str) -> int:
    return min(len(text.encode()), _READ_BYTES) + _OVERHEAD_BYTES
