"""Finds the passages with links or tags in one pass over the lines, without tokens.

This is a fast path for `block_parser`, and must give the same passages: all devices
derive their edges from them. A text with doubtful indentation is left to that parser.
"""

import re
from collections.abc import Sequence
from functools import cache
from typing import Final

from daemon.formats.markdown.passages import Passages

_BLOCK_START: Final = re.compile(
    r"(?P<heading>#{1,6}+)(?![^ \t])"
    r"|(?P<rule>(?P<sign>[-*_])[ \t]*+(?>(?P=sign)[ \t]*+){2,}+$)"
    r"|(?P<item>[-*+]|(?P<number>[0-9]{1,9}+)[.)])(?:[ \t]++|$)"
    r"|(?P<quote>>)"
    r"|(?P<fence>`{3,}+(?!.*`)|~{3,}+)"
    r"|(?P<formula>\$\$(?!.*\$\$))"
    r"|(?P<html><)"
)
_UNDERLINE: Final = re.compile(r"(?:=++|-++)[ \t]*+$")
_FORMULA_END: Final = re.compile(r"\$\$\s*+$")
_INDENTING_TAB: Final = re.compile(r"[-*+>0-9.) ]*+\t")
_BLANKS: Final = " \t"
_TAB: Final = 4
"""Columns of a tab, and of the indentation of code."""
_MAX_DEPTH: Final = 20
"""Maximum nesting of lists and quotes; well below the full parser's limit."""


class _DoubtError(Exception):
    """The text needs the full parser."""


def scan(text: str, *, has_indented_code: bool) -> tuple[Passages, bool] | None:
    """Return a text's passages and whether it begins with a title; None if in doubt.

    Paragraphs without `[` and `#` are left out.
    """
    if "\r" in text:
        text = text.replace("\r\n", "\n").replace("\r", "\n")
    passages = Passages()
    scanner = _Scanner(passages, depth=0, has_indented_code=has_indented_code)
    try:
        scanner.read(text.replace("\0", "\ufffd").split("\n"))
    except _DoubtError:
        return None
    return passages, scanner.begins_with_title


class _Scanner:
    """Reads the lines of a text, or those of a quote without their `>`."""

    def __init__(self, found: Passages, *, depth: int, has_indented_code: bool) -> None:
        self.begins_with_title = False
        self._found = found
        self._depth = depth
        self._has_code = has_indented_code
        self._block_count = 0
        self._margins = [0]
        """0, then the column of the content of each open list item."""
        self._open: str | None = None
        """The kind of the block that the next line may continue."""
        self._lines: list[str] = []
        """The lines of the open paragraph or quote."""
        self._fence = ""
        self._last_line = _FORMULA_END
        """Finds the end of the open formula or HTML."""

    def read(self, lines: Sequence[str]) -> None:
        for line in lines:
            text = line.lstrip(_BLANKS)
            column = 0 if text == line else _width(line[: len(line) - len(text)])
            if self._open:
                if self._continue_block(line, text, column):
                    continue
                self._end_block()
            if text:
                self._begin_block(text, column)
        self._end_block()

    def _begin_block(self, text: str, column: int) -> None:
        self._block_count += 1
        while column < self._margins[-1]:
            self._margins.pop()
        if column and self._is_code(column):
            return
        start = _BLOCK_START.match(text)
        if start is None:
            self._open, self._lines = "paragraph", [text]
            return
        match kind := start.lastgroup:
            case "item":
                self._begin_item(start, column)
            case "heading":
                self._add_heading(_heading_text(text[start.end() :]), start.end())
            case "html":
                self._begin_html(text)
            case "quote":
                self._open, self._lines = kind, [_unquoted(text)]
            case "fence" | "formula":
                self._open, self._fence, self._last_line = kind, start[0], _FORMULA_END
            case _:
                pass  # a rule

    def _begin_item(self, start: re.Match[str], column: int) -> None:
        self._inner_depth()
        text, marker_end = start.string[start.end() :], column + start.end("item")
        content = _width(" " * column + start[0])
        is_near = text and content - marker_end <= _TAB
        self._margins.append(content if is_near else marker_end + 1)
        if text:
            self._begin_block(text, content)
        else:
            self._open = "empty item"

    def _begin_html(self, text: str) -> None:
        for first_line, last_line, _ in _html_blocks():
            if first_line.match(text):
                if not last_line.search(text):
                    self._open, self._last_line = "html", last_line
                return
        self._open, self._lines = "paragraph", [text]

    def _continue_block(self, line: str, text: str, column: int) -> bool:
        """Add a line to the open block; return False if it is no part of that."""
        if self._open == "paragraph":
            return bool(text) and self._continue_paragraph(line, text, column)
        if text and column < self._margins[-1]:
            return False
        match self._open:
            case "fence":
                if text.startswith(self._fence) and not self._is_code(column):
                    rest = text.lstrip(text[0]).strip(_BLANKS)
                    self._open = "fence" if rest else None
            case "formula" | "html":
                if self._last_line.search(text):
                    self._open = None
            case "quote" if text.startswith(">") and not self._is_code(column):
                self._lines.append(_unquoted(text))
            case "empty item" if not text:
                self._margins.pop()
                self._open = None
            case _:
                return False
        return True

    def _continue_paragraph(self, line: str, text: str, column: int) -> bool:
        margin = self._margins[-1]
        if column < margin + _TAB:
            if column >= margin and _UNDERLINE.match(text):
                self._add_heading("\n".join(self._lines), 1 if text[0] == "=" else 2)
                self._open = None
                return True
            start = _BLOCK_START.match(text)
            if start and self._interrupts_paragraph(start, column):
                return False
        self._lines.append(text if column <= margin else _dedented(line, margin))
        return True

    def _interrupts_paragraph(self, start: re.Match[str], column: int) -> bool:
        text = start.string
        if start.lastgroup == "html":
            return any(may and first.match(text) for first, _, may in _html_blocks())
        if start.lastgroup != "item":
            return True
        if column < self._margins[-1]:
            return column < self._margins[-2] + _TAB
        return start.end() < len(text) and int(start["number"] or 1) == 1

    def _end_block(self) -> None:
        if self._open == "paragraph":
            text = "\n".join(self._lines)
            if "[" in text or "#" in text:
                self._found.add_paragraph(text.rstrip(_BLANKS))
        elif self._open == "quote":
            depth = self._inner_depth()
            inner = _Scanner(self._found, depth=depth, has_indented_code=self._has_code)
            inner.read(self._lines)
        self._open = None

    def _add_heading(self, text: str, level: int) -> None:
        is_top = level == 1 and self._depth == 0 and len(self._margins) == 1
        self._found.add_heading(text.strip(_BLANKS), is_top=is_top)
        if self._block_count == 1:
            self.begins_with_title = self._found.top_headings == 1

    def _is_code(self, column: int) -> bool:
        return self._has_code and column >= self._margins[-1] + _TAB

    def _inner_depth(self) -> int:
        """Return the depth inside a new item or quote, or raise `_DoubtError`."""
        depth = self._depth + len(self._margins)
        if depth > _MAX_DEPTH:
            raise _DoubtError
        return depth


@cache
def _html_blocks() -> Sequence[tuple[re.Pattern[str], re.Pattern[str], bool]]:
    """Return (first line, last line, may interrupt a paragraph) for each kind."""
    from markdown_it.rules_block.html_block import HTML_SEQUENCES  # slow to load

    return HTML_SEQUENCES


def _heading_text(text: str) -> str:
    """Return the text of a heading without its closing `#`."""
    shorter = text.rstrip(_BLANKS).rstrip("#")
    return shorter if shorter.endswith((" ", "\t")) else text


def _unquoted(text: str) -> str:
    if "\t" in text and _INDENTING_TAB.match(text):
        raise _DoubtError  # its width depends on all quotes around it
    return text[1:].removeprefix(" ")


def _width(text: str) -> int:
    return len(text.expandtabs(_TAB))


def _dedented(line: str, margin: int) -> str:
    """Return a line without `margin` columns; the rest of a tab becomes spaces."""
    at = column = 0
    while column < margin:
        column += _TAB - column % _TAB if line[at] == "\t" else 1
        at += 1
    return " " * (column - margin) + line[at:]
