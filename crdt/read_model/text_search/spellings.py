"""Keeps how words are spelled, as stemmers need the accents that terms lack.

A spelling is a word in lower case that differs from its term: `informação` from
`informacao`. The full-text index has each spelling of a node as an extra term after the
node's properties. So it is replaced and erased with the node's other words.
"""

import re
import unicodedata
from typing import Final

from crdt.read_model.text_search.terms import LONGEST_WORD, index_text
from crdt.unicode_forms import normalized

_PREFIX: Final = "\ue000w"
"""Prefix of spelling terms. Terms for signs have a hexadecimal number for the `w`."""
_WORD: Final = re.compile(r"[^\W_]+")
_IGNORED: Final = re.compile("[\u00ad\u0300-\u036f]")
"""Soft hyphens, and marks that compose with no letter, such as those of stress."""
_STEMMED: Final = re.compile("[a-z\u00df-\u017f\u0430-\u045f]{2,}")
"""Words in the alphabets of the languages that are stemmed."""
_APOSTROPHE: Final = re.compile("['\u2019]")


def spellings_in(text: str) -> dict[str, str]:
    """Map a text's accented words, in lower case, to their accent-free index terms."""
    if text.isascii():
        return {}
    pieces = " ".join({each for each in text.split() if not each.isascii()})
    lower = _IGNORED.sub("", normalized("NFC", pieces).lower())
    words = {
        unicodedata.normalize("NFKC", word)
        for word in _WORD.findall(lower)
        if len(word) <= LONGEST_WORD
    }
    stemmed = sorted(filter(_STEMMED.fullmatch, words))
    terms = ((word, index_text(word)) for word in stemmed)
    return {word: term for word, term in terms if term != word and term.isalpha()}


def parts_at_apostrophes(text: str) -> list[list[str]]:
    """Return the parts of each word that has an apostrophe, in lower case."""
    lower = _IGNORED.sub("", normalized("NFC", text).lower())
    return [_WORD.findall(each) for each in lower.split() if _APOSTROPHE.search(each)]


def spelling_term(spelling: str) -> str:
    """Return the extra full-text index term that records an accented word."""
    return _PREFIX + spelling


def spelling_of(term: str) -> str | None:
    """Return the accented word that an index term records; None for other terms."""
    spelling = term.removeprefix(_PREFIX)
    return spelling if spelling != term and _STEMMED.fullmatch(spelling) else None
