"""Finds the `> [!comment]` callouts of a text, which outsiders must not get.

It reads lines, not the parser's quotes, so that it also finds a callout that was typed
below another quote, in HTML, or too far indented. The web app does the same in
`comment_callouts.ts`; `tests/vectors/comments.json` holds the two together.
"""

import re
from collections.abc import Container, Iterator
from typing import Final

COMMENT_TYPE: Final = r"(?i:\[! *+comment *+[\]|])"
_OPENING: Final = re.compile(
    rf"(?>[ \t]*+(?:>|[-*+](?=\s)|\d{{1,9}}[.)](?=\s)))++(?<=>)[ \t]*+{COMMENT_TYPE}"
)
_BLOCK_START: Final = re.compile(
    r"(?:[-*+]|\d{1,9}[.)]|#{1,6})(?:\s|$)|```|~~~|%%|\$\$|<!--|[-*_ ]{3,}+$"
)
_CODE_INDENT: Final = 4


def comment_lines(lines: list[str], fenced: Container[int]) -> Iterator[range]:
    """Yield the line numbers of each comment. `fenced` are those of fenced code."""
    at = 0
    while at < len(lines):
        start, at = at, at + 1
        if start not in fenced and (opening := _OPENING.match(lines[start])):
            depth, column = opening[0].count(">"), _width(opening[0].rpartition(">")[0])
            is_in_paragraph = True
            while at < len(lines):
                rest = lines[at].lstrip(" \t>")
                marks = lines[at].removesuffix(rest)
                is_lazy = (
                    is_in_paragraph
                    and rest
                    and (
                        _width(marks) >= column + _CODE_INDENT
                        or not _BLOCK_START.match(rest)
                    )
                )
                if marks.count(">") < depth and not is_lazy:
                    break
                is_in_paragraph = bool(rest) and at not in fenced
                at += 1
            yield range(start, at)


def _width(marks: str) -> int:
    return len(marks.replace("\t", " " * _CODE_INDENT))
