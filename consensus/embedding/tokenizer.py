"""Turns texts into token ids, as specified by a model's `tokenizer.json`.

Two kinds of files are known: `word_pieces` and `unigram_pieces`. Other kinds are
refused, and so are settings that these two do not implement.
"""

import re
from collections.abc import Iterable, Iterator, Sequence
from itertools import islice, pairwise
from pathlib import Path
from typing import Final, Literal

import msgspec

from consensus.embedding.unigram_pieces import (
    PrecompiledNormaliser,
    UnigramPieces,
    UnigramVocabulary,
)
from consensus.embedding.word_pieces import BertNormaliser, WordPieces

_BORDERS: Final = (("[CLS]", "[SEP]"), ("<s>", "</s>"))
"""The tokens before and after a text, for each kind of file."""


class _AddedToken(msgspec.Struct, frozen=True):
    id: int
    content: str


class _WordPieceFile(msgspec.Struct, frozen=True):
    model: WordPieces
    normalizer: BertNormaliser
    added_tokens: Sequence[_AddedToken]


class _Splitter(msgspec.Struct, frozen=True):
    type: Literal["WhitespaceSplit", "Metaspace"]


class _Splitters(msgspec.Struct, frozen=True, tag="Sequence"):
    pretokenizers: tuple[_Splitter, _Splitter]


class _Metaspace(msgspec.Struct, frozen=True, tag="Metaspace"):
    add_prefix_space: bool


class _SingleSpaces(msgspec.Struct, frozen=True, tag="Replace"):
    pattern: dict[Literal["Regex"], Literal[" {2,}"]]
    content: Literal[" "]


class _Normalisers(msgspec.Struct, frozen=True, tag="Sequence"):
    """With `_Metaspace`, this splits a trimmed text as `_Splitters` do."""

    normalizers: tuple[PrecompiledNormaliser, _SingleSpaces]


class _UnigramFile(msgspec.Struct, frozen=True):
    model: UnigramVocabulary
    normalizer: PrecompiledNormaliser | _Normalisers
    pre_tokenizer: _Splitters | _Metaspace
    added_tokens: Sequence[_AddedToken]


class Tokenizer:
    """Turns texts into token ids, at most `limit` for each text."""

    def __init__(
        self,
        pieces: WordPieces | UnigramPieces,
        added: Sequence[_AddedToken],
        limit: int,
        space: int | None = None,
    ) -> None:
        """`added` has special tokens, which are never split; `limit` is in tokens.

        `space` is the token for a space before a special token, if the model has one.
        """
        self._space = space
        self.pieces: Final = pieces
        self._added = {token.content: token.id for token in added}
        names = "|".join(map(re.escape, self._added))
        self._pattern = re.compile(f"({names})")
        self._limit = limit
        self._first, self._last = next(
            (self._added[first], self._added[last])
            for first, last in _BORDERS
            if first in self._added
        )

    def numbers(self, text: str) -> list[int]:
        """Return the token ids of a text, including the start and end tokens."""
        return self.framed(islice(self._inner(text), self._limit - 2))

    def framed(self, pieces: Iterable[int]) -> list[int]:
        """Return word pieces with a start token before and an end token after."""
        return [self._first, *pieces, self._last]

    def _inner(self, text: str) -> Iterator[int]:
        for before, part in pairwise(["", *self._pattern.split(text)]):
            if part not in self._added:
                yield from self.pieces.numbers(part)
                continue
            if self._space is not None and before[-1:].isspace() and part != "<mask>":
                yield self._space
            yield self._added[part]


def read_tokenizer(path: Path, limit: int) -> Tokenizer:
    """Return the tokenizer in a file.

    Raises `msgspec.ValidationError` if it is of an unknown kind, `ValueError` if it is
    damaged, `OSError` if it cannot be read.
    """
    content = path.read_bytes()
    try:
        words = msgspec.json.decode(content, type=_WordPieceFile)
    except msgspec.ValidationError:
        unigram = msgspec.json.decode(content, type=_UnigramFile)
        normaliser = unigram.normalizer
        if isinstance(normaliser, _Normalisers):
            pieces = UnigramPieces(unigram.model, normaliser.normalizers[0])
            return Tokenizer(pieces, unigram.added_tokens, limit, pieces.space)
        pieces = UnigramPieces(unigram.model, normaliser)
        return Tokenizer(pieces, unigram.added_tokens, limit)
    return Tokenizer(words.model, words.added_tokens, limit)
