"""Reads a text for `merge_check`: the content and the parent line of each line.

This is not the parser of the merge, so that the two do not share a mistake.
"""

import re
from collections.abc import Callable, Iterator
from functools import cache
from typing import Final, NamedTuple

import regex

from crdt.yjs.text_difference import UNSPACED

_FRONT_MATTER: Final = re.compile(
    r"\ufeff?---\s*?\n.*?^---\s*?$", re.DOTALL | re.MULTILINE
)
_MARKER: Final = re.compile(
    r"((?>[ \t]*+> ?)*+)"
    r"(?:(#{1,6})\s|([ \t]*+)((?:[-*+]|\d++[.)])\s++(\[.\])?)?)"
)
_BOLD_LABEL: Final = re.compile(r"(\*\*|__)\*?[^*_]++(?<![.!\u3002\uff01])\*?\1:?\s*")
_FENCE: Final = re.compile(r"[\s>]*+(`{3,}+(?!.*`)|~{3,}+|<!--(?!.*-->))")
_KEY: Final = re.compile(r"\s*+(?:[\w.-]++::|\{)")
_DELIMITER_ROW: Final = re.compile(r"(?=.*\|)(?=.*-)[\s>|:-]++")
_CELL_BORDER: Final = re.compile(r"(?<!\\)\|")
_LABEL_DEPTH: Final = 7
_TEXT_DEPTH: Final = 8
_MAX_CHARACTERS: Final = 64 * 1024
"""A longer line is data, and counts as one word."""


class LineContent(NamedTuple):
    """The words, checkbox and key of a line."""

    words: tuple[str, ...]
    """The line's words, sorted."""
    checkbox: str = ""
    key: str = ""
    """The name of an inline property, or the brace of a line of JSON."""


class CheckedLine(NamedTuple):
    """A line that is not empty."""

    number: int
    content: LineContent
    parent: CheckedLine | None
    is_heading: bool
    """Also true for a bold label, and for the title of a callout."""
    is_item: bool
    is_tight: bool
    """Whether no empty line is above it."""


class CheckedCell(NamedTuple):
    """A cell of a table that is not empty."""

    number: int
    """The line number of the cell's row."""
    header: tuple[str, ...]
    column: str
    entry: tuple[str, str]
    """The first cell of its row, and its own text."""


def content_of(line: str) -> LineContent:
    if len(line) > _MAX_CHARACTERS:
        return LineContent((line.strip(),))
    marker, key = _MARKER.match(line), _KEY.match(line)
    words, checkbox = tuple(sorted(words_in(line))), marker and marker[5]
    return LineContent(words, checkbox or "", key[0].strip() if key else "")


def words_in(line: str) -> list[str]:
    """Return a line's words in their order, in lower case."""
    marker = _MARKER.match(line)
    return _word().findall(line[marker.end() if marker else 0 :].casefold())


def read_lines(text: str, read: Callable[[str], LineContent]) -> list[CheckedLine]:
    """Return the lines below the front matter, each with its heading or parent item."""
    front = _FRONT_MATTER.match(text)
    skipped = front[0].count("\n") + 1 if front else 0
    lines, fence, quotes = list[CheckedLine](), "", 0
    # The ancestors of the current line, each with its (quote depth, own depth).
    path: list[tuple[tuple[int, int], CheckedLine]] = []
    for number, each in enumerate(text.split("\n")[skipped:], skipped):
        marker = _MARKER.match(each)
        if marker is None or not each.strip():
            quotes = 0
            continue
        quote, heading, indent, bullet, _ = marker.groups("")
        depth = len(heading) or _TEXT_DEPTH + len(indent.expandtabs(4))
        if quote and each.startswith("[!", len(quote)):
            depth = 0
        elif _BOLD_LABEL.fullmatch(each, len(quote)):
            depth = _LABEL_DEPTH
        place = end = quote.count(">"), depth
        if quote and not quotes:  # to the lines above it, a new quote is a paragraph
            end = 0, _TEXT_DEPTH + quote.expandtabs(4).index(">")
        while not fence and path and path[-1][0] >= end:
            path.pop()
        line = CheckedLine(
            number,
            read(each),
            parent=path[-1][1] if path else None,
            is_heading=not fence and depth < _TEXT_DEPTH,
            is_item=not fence and bool(bullet),
            is_tight=bool(lines) and lines[-1].number + 1 == number,
        )
        lines.append(line)
        quotes = place[0]
        if line.is_heading or line.is_item:
            path.append((place, line))
        if fence:
            fence = "" if each.rstrip().endswith(fence) else fence
        elif opening := _FENCE.match(each, marker.end()):
            fence = opening[1].replace("<!--", "-->")
    return lines


def read_cells(text: str) -> Iterator[CheckedCell]:
    """Yield the body cells of all Markdown tables in a text."""
    lines, header = text.split("\n"), tuple[str, ...]()
    for number, line in enumerate(lines):
        if "|" not in line:
            header = ()
        elif not header and _DELIMITER_ROW.fullmatch(line):
            header = _cells(lines[number - 1])
        elif header:
            cells = _cells(line)
            for column, cell in zip(header, cells, strict=False):
                if cell:
                    yield CheckedCell(number, header, column, (cells[0], cell))


def _cells(row: str) -> tuple[str, ...]:
    inner = row.lstrip(" \t>").removeprefix("- ").removeprefix("|")
    return tuple(each.strip() for each in _CELL_BORDER.split(inner))


@cache
def _word() -> regex.Pattern[str]:
    """Return the pattern of a word. A date or a decimal number is one word."""
    letters = rf"[\w--[_{UNSPACED}]]++"
    number = r"\d++(?>[-.,:/]\d++)++"
    return regex.compile(rf"[{UNSPACED}]|{number}|{letters}", regex.VERSION1)
