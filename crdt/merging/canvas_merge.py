"""Merges two versions of a JSON Canvas by the ids of their cards and edges.

Rules of this file:

1. A position, a size and an end of an edge are each merged atomically.
2. An edit, or a new edge, wins against the deletion of its card.
3. Conflicts produce two results, which differ only in the conflicting values.
"""

import codecs
from collections.abc import Container
from typing import Any, Final, NamedTuple

import msgspec

from crdt.merging.text_merge import merge_texts

MAX_CANVAS_BYTES: Final = 4 * 1024 * 1024
_TOGETHER: Final = (
    ("x", "y"),
    ("width", "height"),
    ("fromNode", "fromSide"),
    ("toNode", "toSide"),
    ("file", "subpath"),
)
_GROUPS: Final = {name: group for group in _TOGETHER for name in group}
type _Fields = dict[str, Any]
type _ById = dict[str, _Fields]


class MergedCanvas(NamedTuple):
    """The result of a merge."""

    content: bytes
    other: bytes | None
    """The result with the second side of each conflict; None without conflicts."""


class _Canvas(NamedTuple):
    cards: _ById
    edges: _ById
    rest: _Fields


def is_canvas(path: str) -> bool:
    """Whether a file has the name of a canvas."""
    return path.lower().endswith(".canvas")


def merge_canvases(base: bytes, one: bytes, two: bytes) -> MergedCanvas | None:
    """Merge two edits of a canvas; return None if a version is not a valid canvas."""
    try:
        before, first, second = map(_parse, (base or b"{}", one, two))
        merge = _CanvasMerge(0)
        content = other = _encode(merge.canvas(before, first, second))
        if merge.has_conflict:
            other = _encode(_CanvasMerge(1).canvas(before, first, second))
        same = {_encode(second): two, _encode(first): one}
    except ValueError, RecursionError, msgspec.MsgspecError:
        return None
    return MergedCanvas(
        same.get(content, content), None if other == content else same.get(other, other)
    )


class _CanvasMerge:
    """Merges the parts of a canvas, and records whether any had a conflict."""

    def __init__(self, side: int) -> None:
        """`side` wins the conflicts: 0 for the first one, 1 for the second."""
        self._side = side
        self.has_conflict = False

    def canvas(self, base: _Canvas, one: _Canvas, two: _Canvas) -> _Canvas:
        edges = self.by_id(base.edges, one.edges, two.edges, ())
        changed = (each for key, each in edges.items() if each != base.edges.get(key))
        linked = {str(e.get(end)) for e in changed for end in ("fromNode", "toNode")}
        cards = self.by_id(base.cards, one.cards, two.cards, linked)
        return _Canvas(cards, edges, self.fields(base.rest, one.rest, two.rest))

    def by_id(
        self, base: _ById, one: _ById, two: _ById, needed: Container[str]
    ) -> _ById:
        merged: _ById = {}
        for key, fields in (two | one).items():
            if key in one and key in two:
                merged[key] = self.fields(base.get(key, {}), one[key], two[key])
            elif fields != base.get(key) or key in needed:
                merged[key] = fields
        # The order determines which card is in front. A side that changed it wins.
        is_second = _is_reordered(base, two) and not _is_reordered(base, one)
        order = [*two, *one] if is_second else [*one, *two]
        return {key: merged[key] for key in order if key in merged}

    def fields(self, base: _Fields, one: _Fields, two: _Fields) -> _Fields:
        merged: _Fields = {}
        for name in one | two:
            group = _GROUPS.get(name, (name,))
            before, first, second = (
                {each: side[each] for each in group if each in side}
                for side in (base, one, two)
            )
            if first == before or second in (before, first):
                merged |= second if first == before else first
            elif (
                both := self._both(name, *(e.get(name) for e in (base, one, two)))
            ) is not None:
                merged[name] = both
            else:
                merged |= (first, second)[self._side]
                self.has_conflict = True
        return merged

    def _both(self, name: str, base: Any, one: Any, two: Any) -> Any:
        """Merge a field that both sides changed; return None on a conflict."""
        if isinstance(one, dict) and isinstance(two, dict):
            return self.fields(base if isinstance(base, dict) else {}, one, two)
        if name != "text" or not all(isinstance(e, str) for e in (base, one, two)):
            return None
        merged = merge_texts(base, one, two)
        if merged.other is not None:
            return None
        parts, end = list[str](), 0
        for each in sorted(merged.conflicts):
            if each.start < end:
                return None
            parts += merged.text[end : each.start], each.sides[self._side]
            end, self.has_conflict = each.start + len(each.passage), True
        text = "".join(parts) + merged.text[end:]
        # The sides of a conflict are whole lines, also at the end of the text.
        if end > len(merged.text) and not (one, two)[self._side].endswith("\n"):
            return text.removesuffix("\n").removesuffix("\r")
        return text


def _is_reordered(base: _ById, side: _ById) -> bool:
    return [key for key in side if key in base] != [key for key in base if key in side]


def _parse(content: bytes) -> _Canvas:
    text = content.removeprefix(codecs.BOM_UTF8)
    rest = msgspec.json.decode(text, type=_Fields)
    return _Canvas(
        _with_ids(rest.pop("nodes", [])), _with_ids(rest.pop("edges", [])), rest
    )


def _with_ids(values: Any) -> _ById:
    listed = msgspec.convert(values, list[_Fields])
    found = {msgspec.convert(each.get("id"), str): each for each in listed}
    if len(found) != len(listed):
        message = "An id is there twice."
        raise ValueError(message)
    return found


def _encode(canvas: _Canvas) -> bytes:
    """Return a canvas as Obsidian writes it, with a line for each card and edge."""
    encode, lines = msgspec.json.encode, list[bytes]()
    for name, values in (b"nodes", canvas.cards), (b"edges", canvas.edges):
        listed = b",".join(b"\n\t\t" + encode(each) for each in values.values())
        lines.append(b'\t"%s":[%s]' % (name, listed and listed + b"\n\t"))
    lines += (b"\t%s:%s" % (encode(name), encode(e)) for name, e in canvas.rest.items())
    return b"{\n%s\n}" % b",\n".join(lines)
