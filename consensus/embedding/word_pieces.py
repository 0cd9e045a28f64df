"""Splits texts into the pieces that English BERT models know (WordPiece).

Accents and capitals are dropped, punctuation marks and Chinese characters are words of
their own, and each word is split into the longest known pieces, from left to right.
"""

import math
import unicodedata
from collections.abc import Iterator, Mapping, Sequence
from typing import Final, Literal

import msgspec

from crdt.unicode_forms import normalized

_REPLACEMENT: Final = "\ufffd"
_KEPT_CONTROLS: Final = "\t\n\r"
_RANK_OF_LETTERS: Final = 10
"""A single letter or digit is taken to be as common as the word of this rank."""
_IDEOGRAPHS: Final = (
    range(0x4E00, 0xA000),
    range(0x3400, 0x4DC0),
    range(0x20000, 0x2A6E0),
    range(0x2A700, 0x2B740),
    range(0x2B740, 0x2B820),
    range(0x2B920, 0x2CEB0),
    range(0xF900, 0xFB00),
    range(0x2F800, 0x2FA20),
)
"""The ranges that BERT treats as Chinese, as its tokenizer has them."""


class BertNormaliser(msgspec.Struct, frozen=True, tag="BertNormalizer"):
    """The only BERT normaliser settings that are supported: all options on."""

    clean_text: Literal[True]
    handle_chinese_chars: Literal[True]
    lowercase: Literal[True]
    strip_accents: Literal[True] | None = None


class WordPieces(msgspec.Struct, frozen=True, tag="WordPiece"):
    """A model's WordPiece vocabulary, which maps each piece to its token id."""

    vocab: Mapping[str, int]
    unk_token: str
    continuing_subword_prefix: str
    max_input_chars_per_word: int

    def numbers(self, text: str) -> Iterator[int]:
        """Yield the token ids of a text."""
        for word in normalized("NFD", text).translate(_CHARACTERS).split():
            yield from self._word(word)

    def frequencies(self) -> Sequence[float]:
        """Estimate the share of each piece in a text, by Zipf's law.

        A vocabulary lists single characters first, and then the most common pieces.
        """
        shares = [0.0] * (max(self.vocab.values()) + 1)
        harmonic, rank = math.log(len(shares)) + 1, 0
        for piece, number in sorted(self.vocab.items(), key=lambda each: each[1]):
            if len(piece) > 1 and not piece.startswith("["):
                rank += 1
                shares[number] = 1 / (rank * harmonic)
            elif piece.isascii() and piece.isalnum():
                shares[number] = 1 / (_RANK_OF_LETTERS * harmonic)
        return shares

    def _word(self, word: str) -> list[int]:
        """Return a word's token ids, or the unknown token if the vocabulary lacks a
        piece.
        """
        unknown = [self.vocab[self.unk_token]]
        if len(word) > self.max_input_chars_per_word:
            return unknown
        found: list[int] = []
        begin, prefix = 0, ""
        while begin < len(word):
            for end in range(len(word), begin, -1):
                number = self.vocab.get(prefix + word[begin:end])
                if number is not None:
                    found.append(number)
                    begin, prefix = end, self.continuing_subword_prefix
                    break
            else:
                return unknown
        return found


class _Characters(dict[int, str]):
    """A table for `str.translate` that normalises each character on first use."""

    def __missing__(self, code: int) -> str:
        character = chr(code)
        category = unicodedata.category(character)
        if character.isspace() or character in _KEPT_CONTROLS:
            result = " "
        elif character == _REPLACEMENT or category[0] == "C" or category == "Mn":
            result = ""
        elif _is_word(character, category):
            result = f" {character} "
        else:
            result = character.lower()
        self[code] = result
        return result


def _is_word(character: str, category: str) -> bool:
    """Whether a character is always a word of its own."""
    is_symbol = character.isascii() and not character.isalnum()
    is_mark = is_symbol or category[0] == "P"
    return is_mark or any(ord(character) in some for some in _IDEOGRAPHS)


_CHARACTERS: Final = _Characters()
