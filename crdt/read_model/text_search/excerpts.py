"""Cuts the passage that matched out of a text, and marks the words in it."""

import html
import re
from itertools import islice
from typing import Final, Literal

import msgspec

from crdt.read_model.text_search.plain_text import (
    lines_around,
    plain_text,
    without_pictures,
)
from crdt.read_model.text_search.query_words import Matcher
from crdt.read_model.text_search.terms import count_terms, find_terms
from crdt.unicode_forms import normalized
from fractality_client.shapes import MatchLocation

type FoundIn = Literal["label", "text", "properties"]
_CHARACTERS: Final = 160
_REACH: Final = 200
"""Characters of Markdown around a match that are enough for an excerpt."""
_GAP: Final = 3
_BRACKETS: Final = re.compile(r"[\[\]()<>|`]")
_BLOCK: Final = re.compile(r".{1,400}\S*+", re.DOTALL)


class MatchedPassage(msgspec.Struct, frozen=True):
    """The highlighted excerpt of a search hit, and where it was found."""

    html: str
    found_in: FoundIn
    location: MatchLocation | None = None


def highlight(text: str, matcher: Matcher, begin: int = 0) -> str | None:
    """Return an HTML excerpt of `text` with the words in `mark` elements.

    All other text is escaped, and letters are composed. The excerpt is around the first
    match from `begin` on, or else the last one. None if there is no match.
    """
    text = normalized("NFC", text)
    spans = _spans(text, matcher)
    if not spans:
        return None
    centre = next((first for first, last in spans if last > begin), spans[-1][0])
    start = max(0, min(centre - _CHARACTERS // 4, len(text) - _CHARACTERS))
    end = min(len(text), start + _CHARACTERS)
    if start:  # with a whole word, if the script has spaces
        start = text.find(" ", start - 1, centre) + 1 or start
    shown, at = ["…" if start else ""], start
    for first, last in spans:
        if start <= first < end:
            marked = html.escape(text[first : min(last, end)])
            shown += html.escape(text[at:first]), f"<mark>{marked}</mark>"
            at = last
    shown += html.escape(text[at:end]), "…" if end < len(text) else ""
    return "".join(shown)


def note_excerpt(body: str, offset: int, matcher: Matcher) -> MatchedPassage | None:
    """Return the Markdown around the term at an offset, without its syntax."""
    if (located := _located(body, offset)) is None:
        return None
    text, at = located
    start, end = lines_around(text, at, at + _CHARACTERS, _REACH)
    piece = text[start:end]
    location = MatchLocation(
        _matched(text[at:end], matcher), text.count("\n", 0, at) + 1
    )
    begin = len(plain_text(without_pictures(text[start:at]))) - _CHARACTERS // 4
    # The words may stand where no reader sees them, as in the address of a link.
    for form in without_pictures(piece), piece, _BRACKETS.sub(" ", piece):
        if shown := highlight(plain_text(form), matcher, begin):
            return MatchedPassage(shown, "text", location)
    return None


def file_excerpt(
    chunk: str, offset: int, matcher: Matcher, page: int | None
) -> MatchedPassage | None:
    """Return the plain text around the term at an offset."""
    if (located := _located(" ".join(chunk.split()), offset)) is None:
        return None
    text, at = located
    start, end = max(0, at - _REACH), at + _REACH
    shown = highlight(text[start:end], matcher, at - start)
    location = MatchLocation(_matched(text[at:end], matcher), None, page)
    return MatchedPassage(shown, "text", location) if shown else None


def _located(text: str, offset: int) -> tuple[str, int] | None:
    """Return a text, Unicode-composed around term number `offset`, and that term's
    character position.
    """
    for block in _BLOCK.finditer(text):
        count = count_terms(block[0])  # much faster than to locate each term
        if offset < count:
            rest = normalized("NFC", text[block.start() : block.end() + 2 * _REACH])
            term = next(islice(find_terms(rest), offset, None))
            return text[: block.start()] + rest, block.start() + term.start
        offset -= count
    return None


def _matched(text: str, matcher: Matcher) -> str:
    """Return the adjacent matches with which a text starts."""
    line, end = text[:_CHARACTERS].partition("\n")[0], 0
    for first, last in _spans(line, matcher):
        if first <= end + _GAP:
            end = last
    return line[:end]


def _spans(text: str, matcher: Matcher) -> list[tuple[int, int]]:
    """Return where the words stand, in order. Matches that overlap are one."""
    terms = [*find_terms(text)]
    matches = matcher.find(tuple(each.form for each in terms))
    spans: list[tuple[int, int]] = []
    for first, last in sorted(
        (terms[at].start, terms[at + len(each.terms) - 1].end)
        for at, _, each in matches
    ):
        if spans and first < spans[-1][1]:
            spans[-1] = spans[-1][0], max(last, spans[-1][1])
        else:
            spans.append((first, last))
    return spans
