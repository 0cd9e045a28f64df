"""Edits the text of a front matter where its values differ from the wanted ones.

A library that keeps comments (ruamel.yaml) would still write indents, quotes and long
lines its own way. The caller must read the result again: YAML has forms, such as
anchors, that these edits do not keep.
"""

import re
from collections.abc import Iterable, Iterator
from difflib import SequenceMatcher
from typing import Any, Final, NamedTuple

from crdt.graph.records import is_same
from crdt.properties.scalar_styles import styled, with_other_words
from crdt.properties.yaml_fields import property_text
from crdt.properties.yaml_places import YamlPlace, root_place

_LINE_START: Final = re.compile(r"^(?=.)", re.MULTILINE)
_DASH: Final = re.compile(r" *- +")
_BLANKS: Final = re.compile(r"[ \t]*(?=\r?\n)|")
"""Matches trailing blanks."""


class _Splice(NamedTuple):
    start: int
    end: int
    text: str


class _Member(NamedTuple):
    """A list item or mapping field of edited YAML, with its old and new value."""

    former: int | None
    """The index of the old member that this one equals or replaces."""
    old: Any
    new: Any
    name: str | None = None


def edited(
    text: str, before: dict[str, Any], fields: dict[str, Any], *, keeps_styles: bool
) -> str:
    """Return the YAML `text`, whose fields are `before`, edited to have `fields`.

    Without `keeps_styles`, the value of a changed field is written anew.
    """
    editor, root = _YamlEditor(text, keeps_styles=keeps_styles), root_place(text)
    if root is None or root.kind != "mapping":
        return text + editor.lines("".join(property_text(*e) for e in fields.items()))
    return editor.applied(editor.collection(root, before, fields), 0, len(text))


class _YamlEditor:
    def __init__(self, text: str, *, keeps_styles: bool) -> None:
        self._text, self._keeps_styles = text, keeps_styles
        self._line_end = "\r\n" if text.endswith("\r\n") else "\n"

    def applied(self, splices: Iterable[_Splice], start: int, end: int) -> str:
        """Return a range of the text with the splices applied."""
        parts: list[str] = []
        for each in sorted(splices, key=lambda each: each[:2]):
            parts += self._text[start : each.start], each.text
            start = each.end
        return "".join(parts) + self._text[start:end]

    def lines(self, text: str, indent: int = 0) -> str:
        """Return new lines with an indentation, and the line ends of the text."""
        return _LINE_START.sub(" " * indent, text).replace("\n", self._line_end)

    def collection(self, place: YamlPlace, old: Any, new: Any) -> list[_Splice]:
        """Return the splices that turn a list or mapping from `old` into `new`."""
        members = [*(_fields(old, new) if isinstance(old, dict) else _items(old, new))]
        if place.is_flow:
            return [_Splice(place.start, place.end, self._flow(place, members))]
        return [*self._block(place, members)]

    def _in_place(
        self, place: YamlPlace, old: Any, new: Any, *, in_flow: bool = False
    ) -> list[_Splice] | None:
        """Return the splices that change a value, None if it needs a full rewrite."""
        if is_same(old, new):
            return []
        kinds: dict[type, str] = {list: "list", dict: "mapping"}
        kind = kinds.get(type(new), "scalar")
        if not self._keeps_styles or kind != place.kind:
            return None
        if kind != "scalar":
            return self.collection(place, old, new) if new or place.is_flow else None
        source = self._source(place)
        if not source or new is None:
            return None
        are_texts = isinstance(old, str) and isinstance(new, str)
        text = with_other_words(source, old, new) if are_texts else None
        text = text or styled(new, source, in_flow=in_flow)
        return [_Splice(place.start, place.end, text)]

    def _flow(self, place: YamlPlace, members: list[_Member]) -> str:
        """Return a list or mapping in brackets, with its own commas and blanks."""
        text, values = self._text, place.values
        starts = [each.start for each in place.names or values]
        gaps = [text[e.end : at] for e, at in zip(values, starts[1:], strict=False)]
        usual = gaps[-1] if gaps and "#" not in gaps[-1] else ", "
        parts: list[str] = []
        model = self._source(values[0]) if values else ""
        for at, old, new, name in members:
            if parts:
                parts.append(gaps[at - 1] if at else usual)
            if at is None:
                head = "" if name is None else f"{styled(name, in_flow=True)}: "
                parts.append(head + styled(new, model, in_flow=True))
                continue
            value, model = values[at], self._source(values[at])
            splices = self._in_place(value, old, new, in_flow=True)
            if splices is None:
                splices = [_Splice(value.start, value.end, styled(new, in_flow=True))]
            parts.append(self.applied(splices, starts[at], value.end))
        if not (values and members):
            return "".join((text[place.start], *parts, text[place.end - 1]))
        opening = text[place.start : starts[0]]
        return "".join((opening, *parts, text[values[-1].end : place.end]))

    def _block(self, place: YamlPlace, members: list[_Member]) -> Iterator[_Splice]:
        """Yield the splices that edit a block collection, preserving its comments."""
        text, values = self._text, place.values
        heads = [each.start for each in place.names] or [
            text.rfind("-", 0, each.start) for each in values
        ]
        starts = [text.rfind("\n", 0, each) + 1 for each in heads]
        ends = [self._next_line(each.end) for each in values]
        indent = heads[0] - starts[0]
        for gone in set(range(len(values))) - {each.former for each in members}:
            yield _Splice(starts[gone], ends[gone], "")
        above, position = 0, starts[0]
        for at, old, new, name in members:
            if at is None and name is not None:
                # After the comments at the end.
                end = ends[-1] if indent else len(text)
                yield _Splice(end, end, self.lines(property_text(name, new), indent))
            elif at is None:
                item = self._item(new, values[above], heads[above], indent)
                yield _Splice(position, position, item)
            else:
                above, position = at, ends[at]
                splices = self._in_place(values[at], old, new)
                if splices is not None:
                    yield from splices
                elif name is not None:
                    yield from self._field(place.names[at], values[at], new, indent)
                else:
                    item = self._item(new, values[at], heads[at], indent)
                    yield _Splice(starts[at], ends[at], item)

    def _item(self, value: Any, model: YamlPlace, dash: int, indent: int) -> str:
        """Return the lines of a new item, like those of `model`."""
        if isinstance(value, dict) and value and not model.is_flow:
            return self.lines(property_text("x", [value]).partition("\n")[2], indent)
        head = self._text[dash : model.start]
        head = head if _DASH.fullmatch(head) else "- "
        return self.lines(f"{head}{styled(value, self._source(model))}\n", indent)

    def _field(
        self, name: YamlPlace, value: YamlPlace, new: Any, indent: int
    ) -> Iterator[_Splice]:
        """Yield the splices that rewrite a field's value, preserving its comment."""
        head, _, below = property_text("x", new).removeprefix("x:").partition("\n")
        if not isinstance(new, list | dict):
            head, below = "" if new is None else f" {styled(new)}", ""
        colon = self._text.find(":", name.end) + 1
        start, end = self._next_line(colon), self._next_line(value.end)
        if value.start < start:
            blanks = _BLANKS.match(self._text, value.end)
            yield _Splice(colon, blanks.end() if blanks else value.end, head)
            start = end
        else:
            yield _Splice(colon, colon, head)
        yield _Splice(start, end, self.lines(below, indent))

    def _source(self, place: YamlPlace) -> str:
        return self._text[place.start : place.end]

    def _next_line(self, at: int) -> int:
        return self._text.find("\n", at) + 1 or len(self._text)


def _fields(old: dict[str, Any], new: dict[str, Any]) -> Iterator[_Member]:
    """Yield the fields that stay, in their order, and then the new ones."""
    for at, (name, value) in enumerate(old.items()):
        if name in new:
            yield _Member(at, value, new[name], name)
    for name, value in new.items():
        if name not in old:
            yield _Member(None, None, value, name)


def _items(old: list[Any], new: list[Any]) -> Iterator[_Member]:
    """Yield the new items, each with the old one that it is or replaces."""
    matcher = SequenceMatcher(None, [*map(repr, old)], [*map(repr, new)])
    for _, start, end, first, last in matcher.get_opcodes():
        for at, value in enumerate(new[first:last], start):
            yield (
                _Member(at, old[at], value) if at < end else _Member(None, None, value)
            )
