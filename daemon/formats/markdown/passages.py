"""Splits a note's text into passages: the parts in which links and tags count.

A passage is a paragraph, a heading or a cell of a table. What an editor does not show
as text is left out: code, HTML, and formulas that take whole lines. The comments of
Obsidian, between `%%`, are text: it finds links in them.
"""

import re
from itertools import islice
from typing import Final

import msgspec

_BLANK_LINES: Final = re.compile(r"\A(?>[ \t]*+[\r\n])++")
_TOP_HEADING: Final = re.compile(
    r"(?:\A|[\r\n])[ \t]*+(?:#(?![^ \t\r\n])[^\r\n]*+|=++[ \t]*+(?![^\r\n]))"
)
"""A line that may be a heading of the first level, or may underline one."""
_TWO_LINES: Final = re.compile(r"[^\r\n]*+(?:\r\n?|\n)?[^\r\n]*+")
_UNDER_HEADER: Final = re.compile(
    r"\|?[ \t]*+:?-+:?[ \t]*+(?>\|[ \t]*+:?-+:?[ \t]*+)*+\|?$"
)
_CELL: Final = re.compile(r"(?>\[\[(?>[^\[\]]|\[[^\[\]]*\])*+\]\]|`[^`]*`|\\.|[^|])++")
_DEFINITION: Final = re.compile(r"\[([^\[\]^][^\[\]]*)\]:[ \t]*(?:<([^<>]*)>|(\S+))")
_ATTRIBUTE: Final = (
    r"\s+[A-Za-z_:][\w.:-]*+(?>\s*=\s*(?:[^\s\"'=<>`]++|'[^']*'|\"[^\"]*\"))?+"
)
HTML_TAG: Final = (
    rf"<(?:[A-Za-z][A-Za-z0-9-]*+(?>{_ATTRIBUTE})*+\s*/?|/[A-Za-z][A-Za-z0-9-]*\s*)>"
)


class Passages(msgspec.Struct):
    """The passages of a note's text, with its headings and reference definitions."""

    texts: list[str] = []
    heading: str | None = None
    """The first heading, without its marks."""
    top_headings: int = 0
    """How many headings have the first level, outside of lists and quotes."""
    definitions: dict[str, str] = {}
    """Targets of reference definitions, `[name]: target`, by their names."""

    def add_heading(self, text: str, *, is_top: bool) -> None:
        """Add a heading; `is_top` says whether it counts for `top_headings`."""
        # With several lines it is more likely a paragraph with a rule below it.
        if "\n" in text:
            self.add_paragraph(text)
        elif text:
            self.texts.append(text)
            self.heading = self.heading or text
            self.top_headings += is_top

    def add_paragraph(self, text: str) -> None:
        """Add a paragraph, which may begin with definitions or be a table."""
        if "|" not in text and "]:" not in text:
            self.texts.append(text)
            return
        lines = [line.strip() for line in text.split("\n")]
        at = 0
        while at < len(lines) and (definition := _DEFINITION.match(lines[at])):
            name = reference_name(definition[1])
            self.definitions.setdefault(name, definition[2] or definition[3])
            at += 1
        if at + 1 < len(lines) and begins_table(lines[at], lines[at + 1]):
            while at < len(lines) and "|" in lines[at]:
                self.texts += _CELL.findall(lines[at])
                at += 1
        self.texts.append("\n".join(lines[at:]))

    def extend(self, following: Passages) -> None:
        """Add the passages of the text that follows."""
        self.texts += following.texts
        self.heading = self.heading or following.heading
        self.top_headings += following.top_headings
        for name, target in following.definitions.items():
            self.definitions.setdefault(name, target)


def leading_lines(body: str) -> str:
    """Return the first two lines of `body` if they may hold a heading of level 1."""
    start = _TWO_LINES.match(_BLANK_LINES.sub("", body))
    return start[0] if start and _TOP_HEADING.search(start[0]) else ""


def may_have_top_headings(body: str) -> bool:
    """Whether several lines may be headings of level 1."""
    return len([*islice(_TOP_HEADING.finditer(body), 2)]) > 1


def reference_name(text: str) -> str:
    """Normalise the name of a reference definition, for lookup."""
    return " ".join(text.split()).casefold()


def begins_table(header: str, below: str) -> bool:
    """Whether two lines, without their indentation, are the first ones of a table."""
    return "|" in header and _UNDER_HEADER.match(below) is not None
