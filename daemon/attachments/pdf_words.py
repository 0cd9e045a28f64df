"""Restores the words of a PDF page that typesetting has split.

TeX's default fonts draw an accent as a character of its own, which PDFium lists before
its letter, after it, or several words away. A hyphen at a line's end may or may not
belong to the word, so both readings are kept.
"""

import re
from collections.abc import Callable
from typing import Final, NamedTuple

_LINE_END_HYPHEN: Final = "\ufffe"
"""PDFium puts this in place of a hyphen and the line break after it."""
_COMBINING: Final = {
    "`": "\u0300",
    "\N{ACUTE ACCENT}": "\u0301",
    "\N{MODIFIER LETTER CIRCUMFLEX ACCENT}": "\u0302",
    "\N{SMALL TILDE}": "\u0303",
    "\N{MACRON}": "\u0304",
    "\N{MODIFIER LETTER MACRON}": "\u0304",
    "\N{BREVE}": "\u0306",
    "\N{DOT ABOVE}": "\u0307",
    "\N{DIAERESIS}": "\u0308",
    "\N{RING ABOVE}": "\u030a",
    "\N{DOUBLE ACUTE ACCENT}": "\u030b",
    "\N{CARON}": "\u030c",
    "\N{CEDILLA}": "\u0327",
    "\N{OGONEK}": "\u0328",
}
_ACCENT: Final = re.compile(f"[{''.join(_COMBINING)}]")
_ACCENT_BEFORE_VOWEL: Final = re.compile(
    "([\xb4\u02c6\u02dc\xa8])([aeiounAEIOUN\u0131])|\xb8c|c\xb8"
)
"""Matches a separate accent beside its letter: the fallback for fonts whose metrics do
not show which letter an accent is on.
"""
_DOTLESS: Final = {"\u0131": "i", "\u0237": "j"}
_GAP: Final = re.compile(f"[ {''.join(_COMBINING)}]+")
_REACH: Final = 120
"""How many characters from its letter PDFium may list an accent: about one line."""
_TOUCHING: Final = 0.1
"""A gap of less than this share of a letter's size is no space between words."""
_CONTEXT: Final = 40
"""Characters repeated on each side of a line-end hyphen, so that phrases match."""
_SEPARATOR: Final = "\n\N{BROKEN BAR} "
"""A search term of its own, so that no phrase matches across it."""


class CharacterBox(NamedTuple):
    """The space that a character takes on its page."""

    left: float
    bottom: float
    right: float
    top: float

    def has_centre_of(self, other: CharacterBox) -> bool:
        """Whether the centre of another box is in this one."""
        x, y = (other.left + other.right) / 2, (other.bottom + other.top) / 2
        return self.left < x < self.right and self.bottom < y < self.top

    def touches(self, other: CharacterBox) -> bool:
        """Whether the two characters are neighbours in a word."""
        gap = max(
            other.left - self.right,
            self.left - other.right,
            other.bottom - self.top,
            self.bottom - other.top,
        )
        return gap < _TOUCHING * max(self.right - self.left, self.top - self.bottom)


def with_accents(text: str, box_at: Callable[[int], CharacterBox]) -> str:
    """Put each separate accent on the letter over which it is drawn."""
    accents = [each.start() for each in _ACCENT.finditer(text)]
    if not accents:
        return text
    characters, placed = [*text], set[int]()
    for accent in accents:
        if (at := _letter_under(text, accent, box_at)) is not None:
            letter = _DOTLESS.get(characters[at], characters[at])
            characters[at], characters[accent] = letter + _COMBINING[text[accent]], ""
            placed.add(accent)
    # PDFium puts spaces around a raised accent, and reads TeX's stroke of ł as a space.
    for gap in _GAP.finditer(text) if placed else ():
        start, end = gap.span()
        is_doubtful = text.startswith("l", end) or not placed.isdisjoint(
            range(start, end)
        )
        is_inside = start > 0 and end < len(text) and text[end] not in "\r\n"
        if is_doubtful and is_inside and box_at(start - 1).touches(box_at(end)):
            characters[start:end] = (each.strip() for each in characters[start:end])
    return _ACCENT_BEFORE_VOWEL.sub(_on_vowel, "".join(characters))


def _letter_under(
    text: str, accent: int, box_at: Callable[[int], CharacterBox]
) -> int | None:
    box = box_at(accent)
    for distance in range(1, _REACH):
        for at in accent + distance, accent - distance:
            is_letter = 0 <= at < len(text) and text[at].isalpha()
            if (
                is_letter
                and text[at] not in _COMBINING
                and box_at(at).has_centre_of(box)
            ):
                return at
    return None


def _on_vowel(found: re.Match[str]) -> str:
    if found[1] is None:
        return "ç"
    return _DOTLESS.get(found[2], found[2]) + _COMBINING[found[1]]


def with_both_readings(text: str) -> str:
    """Join words that are hyphenated at a line's end. Each is also appended with its
    hyphen and nearby words, so that search finds both spellings.
    """
    readings = [text]
    for hyphen in re.finditer(_LINE_END_HYPHEN, text):
        at = hyphen.start()
        start, end = max(0, at - _CONTEXT), at + _CONTEXT
        words = f"{text[start:at]}-{text[at:end]}".split()
        # Drop the words that the context cuts, but never the hyphenated one.
        if start > 0 and f"-{_LINE_END_HYPHEN}" not in words[0]:
            del words[0]
        if end < len(text) and f"-{_LINE_END_HYPHEN}" not in words[-1]:
            del words[-1]
        readings.append(" ".join(words))
    return with_additions(*readings).replace(_LINE_END_HYPHEN, "")


def with_additions(text: str, *additions: str) -> str:
    """Join non-blank texts with a separator that no phrase search matches across."""
    return _SEPARATOR.join(each for each in (text, *additions) if each.strip())
