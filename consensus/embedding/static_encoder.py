"""Embeds a text as a weighted sum of the vectors of its word pieces: a static vector.

The transformer runs once for each piece, when that is first met, as in Model2Vec
(Tulkens, van Dongen, 2024). Common pieces weigh less (Arora, Liang, Ma, "A simple but
tough-to-beat baseline for sentence embeddings", 2017). The result can be compared with
the transformer's vector of a query.

Rule: the vectors of pieces stay in memory. On disk, they would tell which words an
erased note had.
"""

import re
from collections.abc import Callable, Sequence
from functools import lru_cache
from typing import Final

import numpy as np

from consensus.embedding.bert import unit_rows
from consensus.embedding.tensor_file import Tensor
from consensus.embedding.tokenizer import Tokenizer
from crdt.index.quantised_vectors import from_bytes, quantise

MOST_PIECES: Final = 60_000
"""The maximum number of cached word piece vectors, about 30 MB. The English model has
half as many pieces.
"""
_HALF_WEIGHT_SHARE: Final = 0.001
"""A word piece with this relative frequency has half the weight of a rare one."""
_MEAN_OF: Final = 255
"""The sample size for estimating the mean vectors of all pieces and of all texts. Both
are subtracted, because a common component carries no information.
"""
_AT_ONCE: Final = 64
_CACHED_WORDS: Final = 8_192
_PUNCTUATION: Final = re.compile(r"[!-/:-@\[-`{-~«·»\u2010-\u2bff\u3001-\u3003]")


class StaticEncoder:
    """Embeds a text as a weighted sum of cached word piece vectors."""

    def __init__(
        self, tokenizer: Tokenizer, embed_pieces: Callable[[Sequence[int]], Tensor]
    ) -> None:
        self._embed_pieces = embed_pieces
        self._split = lru_cache(_CACHED_WORDS)(
            lambda word: tuple(tokenizer.pieces.numbers(word))
        )
        shares = np.asarray(tokenizer.pieces.frequencies(), np.float32)
        self._weights = _HALF_WEIGHT_SHARE / (_HALF_WEIGHT_SHARE + shares)
        spread = np.linspace(len(shares) // 15, len(shares) - 1, _MEAN_OF, dtype=int)
        self._mean_piece = self._embed(spread.tolist()).mean(axis=0)
        self._vectors: dict[int, bytes] = {}
        # Sample pieces in proportion to frequency times weight.
        counted = np.cumsum(shares * self._weights, dtype=np.float64)
        draws = (np.arange(_MEAN_OF) + 0.5) / _MEAN_OF * counted[-1]
        usual = np.searchsorted(counted, draws).tolist()
        self._cache_pieces(set(usual))
        self._mean_text = self._read(usual).mean(axis=0)
        self.dimension = len(self._mean_text)

    def encode(self, texts: Sequence[str]) -> bytes:
        """Return the vectors of texts, one after the other, as int8 numbers."""
        split = [self._pieces(text) for text in texts]
        self._cache_pieces({piece for pieces in split for piece in pieces})
        sums = np.zeros((len(texts), self.dimension), np.float32)
        for row, pieces in enumerate(split):
            if pieces:
                vectors = self._read(pieces) - self._mean_text
                sums[row] = self._weights[pieces] @ vectors
        return quantise(sums).tobytes()

    def _read(self, pieces: Sequence[int]) -> Tensor:
        held = b"".join(self._vectors[piece] for piece in pieces)
        return unit_rows(from_bytes(held, len(pieces)).astype(np.float32))

    def _pieces(self, text: str) -> list[int]:
        words = _PUNCTUATION.sub(" ", text).split()
        return [piece for word in words for piece in self._split(word)]

    def _cache_pieces(self, pieces: set[int]) -> None:
        """Compute and cache the vectors of the word pieces that are not cached yet."""
        if len(self._vectors) > MOST_PIECES:
            self._vectors.clear()
        if new := sorted(each for each in pieces if each not in self._vectors):
            vectors = quantise(self._embed(new) - self._mean_piece)
            self._vectors.update(zip(new, map(bytes, vectors), strict=True))

    def _embed(self, pieces: Sequence[int]) -> Tensor:
        batches = (pieces[at : at + _AT_ONCE] for at in range(0, len(pieces), _AT_ONCE))
        return unit_rows(np.concatenate([self._embed_pieces(each) for each in batches]))
