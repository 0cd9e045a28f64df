"""Finds and edits the strings of a canvas's cards, and keeps all its other bytes."""

import json
import re
from collections.abc import Iterable, Iterator
from typing import Final

import msgspec

from daemon.formats.markdown.links import replaced

_TOKEN: Final = re.compile(r'("(?>[^"\\]++|\\.)*+")(\s*:)?|[\[\]{}]')
_CHARACTER: Final = re.compile(r"\\u[dD][89abAB]..\\u....|\\u....|\\.|.", re.DOTALL)
_CARD_DEPTH: Final = 3
"""A card is an object in the array `nodes` of the outermost object."""


class CardString(msgspec.Struct, frozen=True):
    """The value of one field of a card."""

    field: str
    value: str
    start: int
    """The character offset in the canvas just after the opening quote."""
    written: str
    """The value as JSON source, with escapes and without quotes."""

    def edited(self, changes: Iterable[tuple[int, int, str]]) -> tuple[int, int, str]:
        """Convert edits (start, end, text) of the decoded value to one of the JSON."""
        starts = [each.start() for each in _CHARACTER.finditer(self.written)]
        starts.append(len(self.written))
        encoded = (
            (starts[start], starts[end], json.dumps(new, ensure_ascii=False)[1:-1])
            for start, end, new in changes
        )
        end = self.start + len(self.written)
        return self.start, end, replaced(self.written, encoded)


def card_strings(canvas: str) -> Iterator[CardString]:
    """Yield the strings of all cards; none if the text is not JSON."""
    try:
        msgspec.json.decode(canvas.removeprefix("\ufeff"))
    except msgspec.MsgspecError, RecursionError:
        return
    names: list[str] = []  # the current field of each open object or array
    for token in _TOKEN.finditer(canvas):
        if token[1] is None:
            names = [*names, ""] if token[0] in "[{" else names[:-1]
        elif token[2]:
            names[-1] = json.loads(token[1])
        elif len(names) == _CARD_DEPTH and names[0] == "nodes":
            value, start = json.loads(token[1]), token.start() + 1
            yield CardString(names[-1], value, start, token[1][1:-1])
