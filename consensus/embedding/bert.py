"""Computes sentence embeddings by a BERT model, with numpy alone.

Rules of this file:
1. The tokens of all texts go through the dense layers as one matrix, without padding.
   Only attention sees each text by itself.
2. Work that goes number by number runs on blocks that fit the processor's cache.
"""

from collections.abc import Iterator, Mapping, Sequence
from typing import Final, Self

import msgspec
import numpy as np

from consensus.embedding.tensor_file import MatrixRows, Tensor
from consensus.model_tag import POOLING, Pooling

WORDS: Final = "embeddings.word_embeddings.weight"
"""The name of the token embedding matrix, which has most of a model's weights."""
_BLOCK_ROWS: Final = 32
_MAX_TOKENS: Final = 1_024
"""How many tokens go through the layers together, if no single text has more."""
_ERF: Final = (1.061405429, -1.453152027, 1.421413741, -0.284496736, 0.254829592)
_ERF_SCALE: Final = 0.3275911
"""Abramowitz and Stegun, formula 7.1.26: the error is at most 1.5e-7."""


class BertConfig(msgspec.Struct, frozen=True):
    """A model's architecture, from its `config.json`."""

    model_type: str
    hidden_act: str
    hidden_size: int
    num_attention_heads: int
    num_hidden_layers: int
    layer_norm_eps: float
    max_position_embeddings: int
    position_embedding_type: str = "absolute"

    @property
    def first_position(self) -> int:
        """RoBERTa reserves the positions up to that of its padding."""
        return 2 if self.model_type == "xlm-roberta" else 0

    @property
    def is_known(self) -> bool:
        """Whether `Bert` can compute any model of this form."""
        form = (self.model_type, self.hidden_act, self.position_embedding_type)
        return form == ("bert", "gelu", "absolute")


class _Dense:
    """A dense layer: a matrix and an offset."""

    def __init__(self, tensors: Mapping[str, Tensor], name: str) -> None:
        self._weight = tensors[f"{name}.weight"].T
        self._bias = tensors[f"{name}.bias"]

    def __call__(self, rows: Tensor) -> Tensor:
        result: Tensor = rows @ self._weight
        result += self._bias
        return result


class _Normalisation:
    """Gives each row a mean of 0 and a variance of 1, then scales and shifts it."""

    def __init__(
        self, tensors: Mapping[str, Tensor], name: str, epsilon: float
    ) -> None:
        self._weight = tensors[f"{name}.weight"]
        self._bias = tensors[f"{name}.bias"]
        self._epsilon = np.float32(epsilon)

    def __call__(self, rows: Tensor) -> Tensor:
        rows -= rows.mean(axis=1, keepdims=True)
        variance = np.einsum("ij,ij->i", rows, rows) / np.float32(rows.shape[1])
        rows /= np.sqrt(variance + self._epsilon)[:, None]
        rows *= self._weight
        rows += self._bias
        return rows


class _Layer:
    """One layer of the encoder: attention, then two dense layers."""

    def __init__(
        self, tensors: Mapping[str, Tensor], name: str, config: BertConfig
    ) -> None:
        attention = f"{name}.attention"
        self._heads = config.num_attention_heads
        self._query = _Dense(tensors, f"{attention}.self.query")
        self._key = _Dense(tensors, f"{attention}.self.key")
        self._value = _Dense(tensors, f"{attention}.self.value")
        self._attended = _Dense(tensors, f"{attention}.output.dense")
        self._widen = _Dense(tensors, f"{name}.intermediate.dense")
        self._narrow = _Dense(tensors, f"{name}.output.dense")
        epsilon = config.layer_norm_eps
        self._first = _Normalisation(tensors, f"{attention}.output.LayerNorm", epsilon)
        self._last = _Normalisation(tensors, f"{name}.output.LayerNorm", epsilon)

    def __call__(self, rows: Tensor, ends: Sequence[int]) -> Tensor:
        query, key, value = self._query(rows), self._key(rows), self._value(rows)
        query /= np.float32((rows.shape[1] // self._heads) ** 0.5)
        mixed = np.empty_like(rows)
        for begin, end in zip((0, *ends), ends, strict=False):
            mixed[begin:end] = self._attend(
                query[begin:end], key[begin:end], value[begin:end]
            )
        rows = self._first(self._attended(mixed) + rows)
        wide = self._widen(rows)
        for at in range(0, len(wide), _BLOCK_ROWS):
            _gelu(wide[at : at + _BLOCK_ROWS])
        return self._last(self._narrow(wide) + rows)

    def _attend(self, query: Tensor, key: Tensor, value: Tensor) -> Tensor:
        """Return the attention-weighted mean of `value` for each token of one text."""
        shape = (len(query), self._heads, -1)
        by_head = query.reshape(shape).transpose(1, 0, 2)
        weights: Tensor = by_head @ key.reshape(shape).transpose(1, 2, 0)
        weights -= weights.max(axis=2, keepdims=True)
        np.exp(weights, out=weights)
        weights /= weights.sum(axis=2, keepdims=True)
        mixed = weights @ value.reshape(shape).transpose(1, 0, 2)
        result: Tensor = mixed.transpose(1, 0, 2).reshape(query.shape)
        return result


class Bert(msgspec.Struct, frozen=True):
    """A BERT model that embeds a text as the mean of its tokens, or as the first."""

    config: BertConfig
    words: MatrixRows
    positions: Tensor
    normalisation: _Normalisation
    layers: tuple[_Layer, ...]
    pooling: Pooling

    @classmethod
    def from_tensors(
        cls,
        tensors: Mapping[str, Tensor],
        words: MatrixRows,
        config: BertConfig,
        pooling: Pooling = POOLING,
    ) -> Self:
        """Build a model from its weights and the token embedding matrix `words`.

        Raises `KeyError` if a tensor is missing. A wrong shape makes `embed` raise
        `ValueError`.
        """
        name = "embeddings"
        return cls(
            config,
            words,
            tensors[f"{name}.position_embeddings.weight"][config.first_position :]
            + tensors[f"{name}.token_type_embeddings.weight"][0],
            _Normalisation(tensors, f"{name}.LayerNorm", config.layer_norm_eps),
            tuple(
                _Layer(tensors, f"encoder.layer.{number}", config)
                for number in range(config.num_hidden_layers)
            ),
            pooling,
        )

    def embed(self, texts: Sequence[Sequence[int]]) -> Tensor:
        """Return a unit vector for each text, given as token ids.

        No text is empty, or has more tokens than the model has positions.
        """
        return np.concatenate([self._embed(some) for some in _portions(texts)])

    def token_vectors(self, texts: Sequence[Sequence[int]]) -> Tensor:
        """Return the input of the first layer: a row for each token of each text."""
        rows = self.words.read([number for text in texts for number in text])
        rows = rows + np.concatenate([self.positions[: len(text)] for text in texts])
        return self.normalisation(rows)

    def _embed(self, texts: Sequence[Sequence[int]]) -> Tensor:
        ends = np.cumsum([len(text) for text in texts]).tolist()
        rows = self.token_vectors(texts)
        for layer in self.layers:
            rows = layer(rows, ends)
        starts = [0, *ends[:-1]]
        if self.pooling == "cls":
            return unit_rows(rows[starts])
        return unit_rows(np.add.reduceat(rows, starts, axis=0))


def unit_rows(rows: Tensor) -> Tensor:
    """Scale each row to the length 1."""
    unit: Tensor = rows / np.linalg.norm(rows, axis=1, keepdims=True)
    return unit


def _portions(texts: Sequence[Sequence[int]]) -> Iterator[Sequence[Sequence[int]]]:
    """Split texts into batches that go through the layers together."""
    begin = tokens = 0
    for number, text in enumerate(texts):
        if number > begin and tokens + len(text) > _MAX_TOKENS:
            yield texts[begin:number]
            begin, tokens = number, 0
        tokens += len(text)
    yield texts[begin:]


def _gelu(rows: Tensor) -> None:
    """Replace each number n by n * (1 + erf(n / √2)) / 2."""
    size = np.abs(rows)
    size *= np.float32(0.5**0.5)
    nearness = 1 / (1 + np.float32(_ERF_SCALE) * size)
    tail = np.full_like(size, _ERF[0])
    for factor in _ERF[1:]:
        tail *= nearness
        tail += np.float32(factor)
    tail *= nearness
    np.multiply(size, -size, out=size)
    np.exp(size, out=size)
    tail *= size
    # `tail` is 1 - erf(|x| / √2).
    tail *= np.float32(0.5)
    np.subtract(1, tail, out=tail, where=rows > 0)
    rows *= tail
