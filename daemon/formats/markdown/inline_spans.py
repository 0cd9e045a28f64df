"""Finds where inline code, a formula or a piece of HTML ends, within one passage.

Rule: all searches in a passage together take linear time.
"""

import re
from bisect import bisect_right
from functools import cached_property
from typing import Final

from daemon.formats.markdown.passages import HTML_TAG

_AUTOLINK: Final = re.compile(r"<[A-Za-z][A-Za-z0-9+.-]*:[^\s<>]*>")
_HTML: Final = re.compile(HTML_TAG)
_BACKTICKS: Final = re.compile("`+")
_FORMULA_END: Final = re.compile(r"(?<![\s\\])\$(?!\d)")
_SPAN_SIGN: Final = re.compile(r"\\.|`++|\$\$?")


def split_at_spans(text: str) -> list[str]:
    """Split a text so that its inline code and formulas have the odd indexes."""
    spans, parts, start, at = InlineSpans(text), list[str](), 0, 0
    while sign := _SPAN_SIGN.search(text, at):
        end = spans.end_of(sign[0], sign.start())
        if end is not None:
            parts += text[start : sign.start()], text[sign.start() : end]
            start = end
        at = end or sign.end()
    return [*parts, text[start:]]


class InlineSpans:
    """Finds the ends of inline code, formulas and HTML, in which no
    Markdown applies.
    """

    def __init__(self, text: str) -> None:
        self._text = text
        self._has_comments = True

    def end_of(self, sign: str, start: int) -> int | None:
        """Return the end of the span that backticks, `$`, `$$` or `<` begin, if any."""
        match sign[0]:
            case "`":
                return self._code_ends.get(start)
            case "$":
                return self._formula_end(sign, start + len(sign))
            case _:
                return self._html_end(start)

    def _formula_end(self, sign: str, end: int) -> int | None:
        if sign == "$$":
            at = self._text.find(sign, end)
            return None if at < 0 else at + 2
        if self._text[end : end + 1].isspace():
            return None
        at = bisect_right(self._formula_ends, end)
        return self._formula_ends[at] if at < len(self._formula_ends) else None

    def _html_end(self, start: int) -> int | None:
        if self._text.startswith("<!--", start):
            at = self._text.find("-->", start) if self._has_comments else -1
            self._has_comments = at >= 0
            return at + 3 if self._has_comments else None
        match = _HTML.match(self._text, start) or _AUTOLINK.match(self._text, start)
        return None if match is None else match.end()

    @cached_property
    def _formula_ends(self) -> list[int]:
        return [match.end() for match in _FORMULA_END.finditer(self._text)]

    @cached_property
    def _code_ends(self) -> dict[int, int]:
        """Where each inline code ends, by the place of its first backtick."""
        following: dict[int, int] = {}
        ends: dict[int, int] = {}
        for run in reversed(list(_BACKTICKS.finditer(self._text))):
            length = run.end() - run.start()
            if length in following:
                ends[run.start()] = following[length]
            following[length] = run.end()
        return ends
