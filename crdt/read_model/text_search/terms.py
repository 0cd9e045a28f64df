"""Cuts texts into terms, the smallest pieces that the text search compares.

A term is a word, a letter of a script that is written without spaces, or a sign. Rules
of this file:

1. What can be typed in several ways gives the same terms: capital letters, composed and
   decomposed letters, accents, vowel points, and the digits of other scripts.
2. `index_text` prepares a text so that the tokenizer of SQLite finds the same terms as
   `find_terms`. That tokenizer splits only at what is neither letter, mark nor digit.
3. Punctuation separates, except where it makes another word: `C#`, `.NET`, `50%`.
"""

import re
import unicodedata
from collections.abc import Iterator
from functools import cache
from typing import Final

import msgspec

from crdt.unicode_forms import normalized

LONGEST_WORD: Final = 48
_SIGN: Final = "\ue000"
"""A term for a sign begins with this character, which SQLite takes for a letter. Then
comes the code point of the sign."""
_SIGN_PATTERNS: Final = {
    ".": re.compile(r"\.(?=\w)(?<![\w.].)"),
    "#": re.compile(r"#(?:(?=\w)|(?<=\w.))"),
    "@": re.compile(r"@(?=\w)"),
    "%": re.compile(r"%(?<=\w.)"),
    **{sign: re.compile(re.escape(sign)) for sign in "+$<=>"},
}
"""ASCII signs that are terms. Some are so only beside a word. Each pattern begins with
its sign, as the library then skips all other characters fast."""
_SIGNS: Final = re.compile("|".join(each.pattern for each in _SIGN_PATTERNS.values()))
_BEYOND_ASCII: Final = re.compile(r"[^\x00-\x7f][^A-Za-z]*")
"""Matches non-ASCII runs to normalise. It spans spaces, as each match costs a call."""
_DIGIT_OR_SIGN: Final = re.compile(f"[0-9{_SIGN}]")
_PIECE: Final = re.compile(r"\S+")
_ASCII_TERM: Final = re.compile(rf"[A-Za-z0-9]+|{_SIGNS.pattern}")
_FORM: Final = re.compile(r"[^\x00-/:-@\[-`{-\x7f]+")
_IN_TERM: Final = bytes(_FORM.match(chr(byte)) is not None for byte in range(256))
_WITHOUT_SPACES: Final = (
    "[\u0e00-\u109f\u1100-\u11ff\u1780-\u17ff\u1950-\u19ff\u1a20-\u1aaf\u1b00-\u1b7f"
    "\u3005-\u3007\u3040-\u31ff\u3400-\u9fff\ua000-\ua4cf\ua980-\ua9ff\uaa60-\uaa7f"
    "\uac00-\ud7ff\uf900-\ufaff\U00016fe0-\U0001b2ff\U00020000-\U0003ffff]"
)
"""Letters of Thai, Lao, Tibetan, Burmese, Khmer, Javanese, Balinese, Chinese, Japanese,
Korean and Yi. Korean has spaces, but its words grow at both ends."""
_PLAIN_LETTERS: Final = {
    **dict(zip("øłđðħıŧ", "olddhit", strict=True)),
    "æ": "ae",
    "œ": "oe",
    "þ": "th",
    "\u0640": "",
}
"""Letters that Unicode does not decompose, as people type them without their marks. The
last one only stretches an Arabic word."""
_POINTS: Final = range(10, 37)
"""Combining classes of the vowel points of Hebrew and Arabic."""
_ACCENTS: Final = 200
"""The least combining class of accents. Smaller ones are parts of letters."""


class Term(msgspec.Struct, frozen=True):
    """A term, and where it stands in a text."""

    form: str
    """The normalised form that the index compares."""
    start: int
    end: int


class _Forms(dict[int, str]):
    """The normalised form of each character, computed on first use.

    A letter becomes a text without spaces, a mark that does not count an empty one.
    What separates, or is a term of its own, has spaces around it.
    """

    def __missing__(self, code: int) -> str:
        character = chr(code)
        plain = unicodedata.normalize("NFKD", character).casefold().lower()
        if len(plain) > 1 and unicodedata.category(character) in {"Sm", "Sc", "So"}:
            form = _spelled(character)
        else:
            marked = "".join(c for c in plain if not _is_optional(c))
            form = "".join(map(_form, unicodedata.normalize("NFC", marked)))
        if " " in form:
            form = f" {' '.join(form.split())} "
        self[code] = form
        return form


_FORMS: Final = _Forms()


def index_text(text: str) -> str:
    """Return a text in which the tokenizer of SQLite finds the terms of `text`."""
    if text.isascii():
        return _with_spelled_signs(text) if _SIGNS.search(text) else text
    composed = normalized("NFC", text)
    return _BEYOND_ASCII.sub(_translate, _with_spelled_signs(composed))


def term_forms(text: str) -> list[str]:
    """Return the normalised terms of a text, in order."""
    return indexed_forms(index_text(text))


def indexed_forms(prepared: str) -> list[str]:
    """Return the terms that the tokenizer of SQLite finds in a prepared text."""
    return _FORM.findall(prepared.lower())


def count_terms(text: str) -> int:
    """Return the number of `term_forms`, several times as fast."""
    prepared = f" {index_text(text)}".encode(errors="replace")
    return prepared.translate(_IN_TERM).count(b"\0\1")


def is_word(form: str) -> bool:
    """Whether an index term is a word, not a sign or a letter of an unspaced script."""
    return not form.startswith(_SIGN) and not _lone_letter().match(form)


def has_forms(form: str) -> bool:
    """Whether a term can be inflected or misspelled, unlike a number or an id."""
    return 1 < len(form) <= LONGEST_WORD and not _DIGIT_OR_SIGN.search(form)


@cache
def _lone_letter() -> re.Pattern[str]:
    """Return a pattern for a letter of a script without spaces; it compiles slowly."""
    return re.compile(_WITHOUT_SPACES)


def is_sign(form: str) -> bool:
    return form.startswith(_SIGN)


def find_terms(text: str) -> Iterator[Term]:
    """Yield the terms of a text in Unicode's composed form (NFC), in order."""
    for piece in _PIECE.finditer(text):
        content, start = piece.group(), piece.start()
        if content.isascii():
            for found in _ASCII_TERM.finditer(content):
                form = found.group()
                if not form.isalnum():
                    form = _spelled(form).strip()
                yield Term(form.lower(), start + found.start(), start + found.end())
        else:
            yield from _terms_of_piece(content, start)


def _terms_of_piece(piece: str, offset: int) -> Iterator[Term]:
    signs = {found.start() for found in _SIGNS.finditer(piece)}
    word, start, end = "", 0, 0
    for at, character in enumerate(piece):
        form = _spelled(character) if at in signs else _FORMS[ord(character)]
        if " " not in form:
            start = start if word else at
            word, end = word + form, at + 1
            continue
        if word:
            yield Term(word, offset + start, offset + end)
            word = ""
        for own in form.split():
            yield Term(own, offset + at, offset + at + 1)
    if word:
        yield Term(word, offset + start, offset + end)


def _translate(found: re.Match[str]) -> str:
    return found.group().translate(_FORMS)


def _with_spelled_signs(text: str) -> str:
    # A pass for each sign is faster than a call for each match.
    for sign, pattern in _SIGN_PATTERNS.items():
        if sign in text:
            text = pattern.sub(_spelled(sign), text)
    return text


def _spelled(sign: str) -> str:
    return f" {_SIGN}{ord(sign):x} "


def _is_optional(character: str) -> bool:
    """Whether a combining mark is commonly omitted or invisible."""
    place = unicodedata.combining(character)
    return (
        place in _POINTS
        or place >= _ACCENTS
        or unicodedata.category(character) in {"Me", "Cf"}
        or "VARIATION SELECTOR" in unicodedata.name(character, "")
    )


def _form(character: str) -> str:
    """Return the normalised form of a character of a decomposed text."""
    if character in _PLAIN_LETTERS:
        return _PLAIN_LETTERS[character]
    kind = unicodedata.category(character)
    if kind == "Nd":
        return str(unicodedata.digit(character))
    if kind[0] in "LMN" or kind == "Co":
        is_alone = _lone_letter().match(character)
        return f" {character} " if is_alone else character
    is_sign = kind in {"Sm", "Sc", "So"} and not character.isascii()
    return _spelled(character) if is_sign or character in "+$<=>" else " "
