"""Runs background texts through the model, in batches that hardly delay a search.

If a batch crashes the embedding process, its texts are tried one by one. So a text that
causes crashes is found and skipped after some tries, and the others go on.
"""

import logging
import time
from collections import Counter
from collections.abc import Mapping
from typing import Final

from consensus.embedding.embedder import Embedder
from consensus.embedding.worker_messages import MAX_TEXTS
from consensus.errors import WorkerLostError
from crdt.read_model.meaning.embeddings import NO_VECTOR
from daemon.embeddings.batch_size import BatchSize

logger = logging.getLogger(__name__)

TRIES: Final = 3
"""How often a text may crash the process before it is left without a vector."""


class TextBatches:
    """Embeds texts in batches. Texts and vectors are keyed by the text's hash.

    Raises `NoModelError`, or `WorkerLostError` if the texts are to be tried again.
    """

    def __init__(self, embedder: Embedder, *, is_static: bool = False) -> None:
        self._embedder = embedder
        self._is_static = is_static
        self._size = BatchSize()
        self._one_by_one = 0
        self._crashes: Counter[bytes] = Counter()

    async def embed_all(self, texts: Mapping[bytes, str]) -> dict[bytes, bytes]:
        """Return the vectors of all texts."""
        made: dict[bytes, bytes] = {}
        while rest := {each: texts[each] for each in texts if each not in made}:
            made |= await self.embed_first(rest)
        return made

    async def embed_first(self, texts: Mapping[bytes, str]) -> dict[bytes, bytes]:
        """Return the vectors of as many of the first texts as make one batch."""
        count = 1 if self._one_by_one else self._size.fitting([*texts.values()])
        hashes = [*texts][:count]
        batch, started = [texts[each] for each in hashes], time.monotonic()
        try:
            vectors = await self._embedder.embed(batch, is_static=self._is_static)
        except WorkerLostError:
            self._one_by_one = MAX_TEXTS
            if count > 1:
                raise
            self._crashes[hashes[0]] += 1
            if self._crashes[hashes[0]] < TRIES:
                raise
            logger.warning("a text crashed the embedding process and is skipped")
            vectors = [NO_VECTOR]
        else:
            self._size.measured(batch, time.monotonic() - started)
            self._one_by_one = max(0, self._one_by_one - 1)
        self._crashes.pop(hashes[0], None)
        return dict(zip(hashes, vectors, strict=True))
