"""Converts the 24 words of a person (recovery phrase) to and from 32 bytes.

The words are a BIP 39 mnemonic in English. Specification: docs/protocol/keys.md.
Rule: no error text repeats a word, as even a mistyped one reveals most of the word.
"""

import re
from collections.abc import Sequence
from functools import lru_cache
from typing import Final

from mnemonic import Mnemonic

from crdt.errors import InvalidError
from crdt.keys.crypto import derive
from fractality_client.messages import Message

ENTROPY_BYTES: Final = 32
WORD_COUNT: Final = 24
_MARK_BYTES: Final = 8
_IDENTIFYING_LETTERS: Final = 4
_LETTERS: Final = re.compile(r"[^\W\d_]+")
_NUMBERED: Final = re.compile(
    r"\b([0-9]{1,2})[.):]?\s*(?!words\b)([a-z]+)(?=[^\w\n]*(?:[0-9\n]|$))"
)
"""Matches a numbered word of a recovery phrase, but not the text "24 words"."""


def word_list() -> Sequence[str]:
    """Return the 2048 words in order. The first four letters identify each word."""
    return _english().wordlist


def new_phrase(entropy: bytes) -> str:
    """Return the 24 words that encode 32 fresh random bytes."""
    if len(entropy) != ENTROPY_BYTES:
        msg = f"a phrase takes {ENTROPY_BYTES} bytes of entropy, not {len(entropy)}"
        raise ValueError(msg)
    return _english().to_mnemonic(entropy)


def marked_as_shared(entropy: bytes) -> bytes:
    """Return entropy whose last bytes mark its phrase as that of a shared space."""
    random = entropy[:-_MARK_BYTES]
    return random + derive(random, "shared space mark")[:_MARK_BYTES]


def is_marked_as_shared(entropy: bytes) -> bool:
    """Whether a recovery phrase is a shared space's, which no roster records."""
    return entropy == marked_as_shared(entropy)


def words_in(text: str) -> list[str]:
    """Return the words of a phrase in what a person typed or pasted.

    If all 24 have their numbers, these give the order, and other text is left out.
    """
    text = Mnemonic.normalize_string(text).lower()
    return _numbered_words(text) or _LETTERS.findall(text)


def is_all_typed(text: str) -> bool:
    """Whether a typed recovery phrase is complete, so no more lines are expected."""
    if f"{WORD_COUNT} words" in text:  # the sentence above the numbered words
        return bool(_numbered_words(text.lower()))
    return len(words_in(text)) >= WORD_COUNT


def _numbered_words(text: str) -> list[str]:
    found = {int(number): word for number, word in reversed(_NUMBERED.findall(text))}
    words = [found.get(number, "") for number in range(1, WORD_COUNT + 1)]
    return words if all(words) else []


def whole_word(typed: str) -> str | None:
    """Return the BIP 39 word that was typed in full or to four letters, or None."""
    word = _by_beginning().get(typed[:_IDENTIFYING_LETTERS])
    return word if word is not None and word.startswith(typed) else None


def parse_phrase(text: str) -> bytes:
    """Return the 32 bytes that the 24 words encode, from text that a person typed.

    Case, white space, commas and numbers do not matter, and four letters of a word are
    enough. Raises `InvalidError`, which gives the position of the first unknown word,
    or says that the checksum of the words is wrong.
    """
    words = [whole_word(each) or "" for each in words_in(text)]
    if len(words) != WORD_COUNT:
        detail = Message(
            "phrase.wrong_length",
            "it has {count} words, but a recovery phrase has {expected}",
            count=len(words),
            expected=WORD_COUNT,
        )
        raise InvalidError("phrase", detail)
    for place, word in enumerate(words, start=1):
        if not word:
            detail = Message(
                "phrase.unknown_word",
                "word {position} is not in the word list; check its spelling",
                position=place,
            )
            raise InvalidError("phrase", detail)
    try:
        return bytes(_english().to_entropy(words))
    except ValueError:
        detail = Message(
            "phrase.wrong_checksum",
            "this recovery phrase is not valid; a word is wrong or out of order",
        )
        raise InvalidError("phrase", detail) from None


@lru_cache(maxsize=1)
def _english() -> Mnemonic:
    return Mnemonic("english")


@lru_cache(maxsize=1)
def _by_beginning() -> dict[str, str]:
    return {word[:_IDENTIFYING_LETTERS]: word for word in word_list()}
