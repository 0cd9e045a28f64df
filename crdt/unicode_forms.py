"""Brings a text into a normal form of Unicode in linear time, and names its letters."""

import re
import unicodedata
from itertools import pairwise
from typing import Final, Literal

MARKS: Final = "".join(
    each
    for each in map(chr, range(0x300, 0x1E00))
    if unicodedata.category(each)[0] == "M"
)
"""Accents and vowel signs. The `\\w` of regular expressions takes them for gaps."""
LETTER: Final = rf"(?:[^\W\d_]|[{MARKS}])"
"""A regular expression for one letter of any script, or its vowel sign."""
_PIECE: Final = 256
_LONG_RUN: Final = re.compile(rf"[^\w\x00-\x7f]{{{_PIECE}}}")
"""Matches a long run of possible combining marks; real text has up to 30 (UAX #15)."""


def normalized(form: Literal["NFC", "NFD"], text: str) -> str:
    """Return what `unicodedata.normalize` does, but for absurd runs of marks.

    Python sorts such a run in quadratic time. Here it is sorted in pieces.
    """
    if text.isascii():
        return text
    if len(text) - len(text.encode("ascii", "ignore")) < _PIECE:
        return unicodedata.normalize(form, text)  # the search would take far longer
    cuts = [0, *(run.end() for run in _LONG_RUN.finditer(text)), len(text)]
    pieces = (text[start:end] for start, end in pairwise(cuts))
    return "".join(unicodedata.normalize(form, piece) for piece in pieces)
