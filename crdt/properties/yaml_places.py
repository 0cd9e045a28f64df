"""Finds where the values of a front matter stand in its text."""

import re
from collections.abc import Iterator
from typing import Final, Literal

import msgspec
import yaml

from crdt.properties.yaml_fields import LOADER

_LINE_END: Final = re.compile("\r\n|[\n\r\x85\u2028\u2029]")
"""All line breaks of YAML."""


class YamlPlace(msgspec.Struct, frozen=True):
    """The text span of a YAML value, without trailing blanks and comments."""

    start: int
    end: int
    kind: Literal["scalar", "list", "mapping"] = "scalar"
    """An alias counts as a scalar."""
    is_flow: bool = False
    """Whether a list or mapping stands in brackets."""
    values: tuple[YamlPlace, ...] = ()
    names: tuple[YamlPlace, ...] = ()


def root_place(text: str) -> YamlPlace | None:
    """Return the root mapping's span, None if empty. `decode` must accept `text`."""
    events = yaml.parse(text, Loader=LOADER)
    first = next((each for each in events if isinstance(each, yaml.NodeEvent)), None)
    return None if first is None else _PlaceReader(text, events).read(first)


class _PlaceReader:
    def __init__(self, text: str, events: Iterator[yaml.Event]) -> None:
        self._text, self._events = text, events
        self._lines = [0, *(each.end() for each in _LINE_END.finditer(text))]

    def read(self, event: yaml.Event) -> YamlPlace:
        """Return the span of the value that a parser event starts."""
        start, end = self._span(event)
        if not isinstance(event, yaml.CollectionStartEvent):
            end = start + len(self._text[start:end].rstrip(" \t\r\n"))
            return YamlPlace(start, end)
        inner: list[YamlPlace] = []
        while not isinstance(last := next(self._events), yaml.CollectionEndEvent):
            inner.append(self.read(last))
        is_flow = bool(event.flow_style)
        end = self._span(last)[1] if is_flow else inner[-1].end
        if isinstance(event, yaml.SequenceStartEvent):
            return YamlPlace(start, end, "list", is_flow, tuple(inner))
        values, names = tuple(inner[1::2]), tuple(inner[::2])
        return YamlPlace(start, end, "mapping", is_flow, values, names)

    def _span(self, event: yaml.Event) -> tuple[int, int]:
        marks = event.start_mark, event.end_mark
        start, end = (self._lines[e.line] + e.column if e else 0 for e in marks)
        return start, end
