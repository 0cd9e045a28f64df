"""Splits texts into the pieces that models of many languages know (Unigram).

Each piece has a score, the logarithm of how common it is. A word is split so that the
sum of the scores is largest. Languages without spaces need nothing else.
"""

import base64
import math
from array import array
from collections.abc import Iterator, Sequence
from typing import Final

import msgspec

from crdt.unicode_forms import normalized

_WORD_BEGIN: Final = "\u2581"
_UNKNOWN_PENALTY: Final = 10.0
"""How much worse an unknown character is than the worst piece."""
_SIZE_BYTES: Final = 4
_LANGUAGE_FACTOR: Final = 10
"""Roughly how many times more common a piece is in its language than overall."""


class PrecompiledNormaliser(msgspec.Struct, frozen=True, tag="Precompiled"):
    """A table of characters and their replacements, as SentencePiece writes it.

    Table := <size of the trie in bytes (4, little-endian)> <trie> <texts ending in 0>
    """

    precompiled_charsmap: str

    def characters(self) -> _Characters:
        """Return the character replacement table for `str.translate`."""
        table = base64.b64decode(self.precompiled_charsmap)
        end = _SIZE_BYTES + int.from_bytes(table[:_SIZE_BYTES], "little")
        trie = array("I", table[_SIZE_BYTES:end])
        return _Characters(trie, table[end:])


class _Characters(dict[int, str]):
    """A table for `str.translate` that looks up each replacement on first use."""

    def __init__(self, trie: Sequence[int], replacements: bytes) -> None:
        super().__init__()
        self._trie = trie
        self._replacements = replacements

    def __missing__(self, code: int) -> str:
        place = self._place(chr(code).encode(errors="replace"))
        if place is None:
            result = chr(code)
        else:
            end = self._replacements.index(0, place)
            result = self._replacements[place:end].decode()
        self[code] = result
        return result

    def _place(self, key: bytes) -> int | None:
        """Return the offset of a character's replacement, from the
        double-array trie.
        """
        at = _offset(self._trie[0])
        for byte in key:
            at ^= byte
            unit = self._trie[at]
            if unit & 0x8000_00FF != byte:
                return None
            at ^= _offset(unit)
            if unit >> 8 & 1:
                return self._trie[at] & 0x7FFF_FFFF
        return None


def _offset(unit: int) -> int:
    return (unit >> 10) << ((unit & 0x200) >> 6)


class _Piece(msgspec.Struct, frozen=True, array_like=True, gc=False):
    text: str
    score: float


class UnigramVocabulary(msgspec.Struct, frozen=True, tag="Unigram"):
    """A model's Unigram vocabulary; the index of a piece is its token id."""

    vocab: Sequence[_Piece]
    unk_id: int


class UnigramPieces:
    """Splits texts into the pieces of a vocabulary."""

    def __init__(
        self, vocabulary: UnigramVocabulary, normaliser: PrecompiledNormaliser
    ) -> None:
        """Pieces are not kept as separate objects, because there are 250,000."""
        self._characters = normaliser.characters()
        texts = [piece.text for piece in vocabulary.vocab]
        self._numbers = dict(zip(texts, range(len(texts)), strict=True))
        self._scores = array("d", [piece.score for piece in vocabulary.vocab])
        self._longest = max(map(len, texts))
        self._unknown = vocabulary.unk_id
        self._unknown_score = min(self._scores) - _UNKNOWN_PENALTY

    def numbers(self, text: str) -> Iterator[int]:
        """Yield the token ids of a text."""
        composed = normalized("NFC", text)
        for word in composed.translate(self._characters).split():
            yield from self._word(_WORD_BEGIN + word)

    @property
    def space(self) -> int:
        """The token id of a space that no word follows."""
        return self._numbers[_WORD_BEGIN]

    def frequencies(self) -> Sequence[float]:
        """Estimate the share of each piece in a text of its language, by its score."""
        return array("f", (_LANGUAGE_FACTOR * math.exp(e) for e in self._scores))

    def _word(self, word: str) -> list[int]:
        """Return the best split of a word (the Viterbi algorithm)."""
        best: list[tuple[float, int, int]] = [(0.0, 0, 0)]
        best += [(float("-inf"), 0, 0)] * len(word)
        for begin in range(len(word)):
            so_far = best[begin][0]
            for end in range(begin + 1, min(begin + self._longest, len(word)) + 1):
                number = self._numbers.get(word[begin:end])
                if number is not None:
                    score = so_far + self._scores[number]
                elif end == begin + 1:
                    number, score = self._unknown, so_far + self._unknown_score
                else:
                    continue
                if score > best[end][0]:
                    best[end] = score, begin, number
        found: list[int] = []
        end = len(word)
        while end:
            _, end, number = best[end]
            if not (found and found[-1] == number == self._unknown):
                found.append(number)
        return found[::-1]
