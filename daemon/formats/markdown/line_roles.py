"""Classifies each line of a Markdown block, including Obsidian's extensions."""

import re
from collections.abc import Container, Iterator, Sequence
from enum import Enum, auto
from itertools import pairwise
from typing import Final

import msgspec

from daemon.formats.markdown.passages import begins_table

_ANNOTATION: Final = re.compile(r"\^[\w-]++\s*+\Z|<!-- ?TBLFM:")
_DEFINITION: Final = re.compile(
    r" {0,3}\[(?:\^[^\[\]]++\]:|[^\[\]]++\]:\s*+\S++\s*+\Z)"
)
_DASHES: Final = re.compile(r" {0,3}-{3,}+\s*+\Z")
_INLINE_CODE: Final = re.compile(r"(?<!`)(`{1,9}+)[^`]++\1")


class LineKind(Enum):
    """The kind of top-level block that a line belongs to."""

    BLANK = auto()
    TEXT = auto()
    HEADING = auto()
    ITEM = auto()
    QUOTE = auto()
    ROW = auto()
    RULE = auto()
    CODE = auto()
    """Code or a formula."""
    HTML = auto()
    ANNOTATION = auto()
    """A block id or a table's formula. Other comments of one line are text: they may
    end a list that a plugin rewrites."""
    DEFINITION = auto()
    """A footnote, or the target of a reference link."""
    HIDDEN = auto()
    """A `%%` comment of several lines, a plugin's data, or a block that never ends."""


class LineRole(msgspec.Struct, frozen=True, gc=False):
    """The meaning of one line."""

    kind: LineKind
    begins_block: bool = False
    level: int = 0
    """The heading level on the first line of a heading, else 0."""
    name: str = ""
    comment_marks: int = 0
    """How often it has `%%` outside of code."""


BLANK: Final = LineRole(LineKind.BLANK)
HIDDEN: Final = LineRole(LineKind.HIDDEN)
_WITH_PARAGRAPHS: Final = (LineKind.TEXT, LineKind.ITEM, LineKind.HTML)


def block_roles(
    lines: Sequence[str], first: LineRole, code: Container[int]
) -> Iterator[LineRole]:
    """Yield a role for each line of a top-level block, or of a top-level list item.

    `first` is what the parser says of it, and `code` has the indexes of its code lines.
    """
    kind, further = first.kind, LineRole(first.kind)
    for at, (line, below) in enumerate(pairwise([*lines, ""])):
        if is_blank(line):
            yield BLANK
            continue
        role = further if at else first
        if at not in code and first.kind in _WITH_PARAGRAPHS:
            kind = _kind(line, below, kind, first.kind)
            role = role if kind is role.kind else LineRole(kind, begins_block=at == 0)
        elif at in code and first.kind is LineKind.QUOTE:
            role = LineRole(LineKind.CODE)
        if "%%" in line and at not in code:
            marks = _INLINE_CODE.sub("", line).count("%%")
            role = msgspec.structs.replace(role, comment_marks=marks)
        yield role


def is_blank(line: str) -> bool:
    return not line.strip(" \t\r\n")


def _kind(line: str, below: str, above: LineKind, block: LineKind) -> LineKind:
    """Return the kind of a line that the parser leaves in a paragraph or in HTML."""
    if _ANNOTATION.match(line):
        return LineKind.ANNOTATION
    if block is LineKind.HTML:
        return block
    if above is LineKind.DEFINITION or _DEFINITION.match(line):
        return LineKind.DEFINITION
    if block is LineKind.ITEM:
        return block
    if "|" in line and (above is LineKind.ROW or begins_table(line, below.strip())):
        return LineKind.ROW
    return LineKind.RULE if _DASHES.match(line) else block
