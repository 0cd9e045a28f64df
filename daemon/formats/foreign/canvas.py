"""Reads JSON Canvas 1.0 (jsoncanvas.org), which Obsidian saves as `.canvas`.

Rule: a card is below the smallest group that lies around it.
"""

import posixpath
from collections.abc import Iterator, Sequence
from typing import Any, Final

import msgspec

from crdt.errors import InvalidError
from crdt.graph.commands import PutEdge, PutNode
from crdt.graph.records import DEFAULT_NODE_TYPE
from daemon.formats import jsonl
from daemon.formats.foreign.rows import NO_TEXT, FileGraph
from daemon.formats.labels import label_of
from daemon.formats.records import Imported, RecordFailure
from fractality_client.messages import Message

MAX_COMPARISONS: Final = 10_000_000
"""Limit on cards times groups in a canvas: each pair is tested for containment."""
_GROUP: Final = "group"
_BOX: Final = ("x", "y", "width", "height")
_DRAWN: Final = (*_BOX, "fromSide", "toSide", "backgroundStyle", "styleAttributes")
_MAX_PIXELS: Final = 1e15


def is_canvas(nodes: Sequence[msgspec.Raw]) -> bool:
    """Whether `nodes` are JSON Canvas cards, not nodes of another graph format."""
    for _, first in _objects(nodes[:1], ""):
        kinds = ("text", "file", "link", _GROUP)
        return isinstance(first, dict) and first.get("type") in kinds and "id" in first
    return False


def commands(
    nodes: Sequence[msgspec.Raw], edges: Sequence[msgspec.Raw]
) -> Iterator[Imported]:
    """Yield the commands for the cards and arrows of a canvas."""
    rows = FileGraph()
    boxes: dict[str, list[float]] = {}
    groups: list[str] = []
    for place, fields in _objects(nodes, "node"):
        if isinstance(fields, RecordFailure):
            yield fields
            continue
        box = [fields.get(name, "") for name in _BOX]
        node, text = _card(fields)
        yield from rows.node(node, text, place)
        is_placed = all(
            isinstance(e, int | float) and abs(e) < _MAX_PIXELS for e in box
        )
        if is_placed and node.key and node.key not in boxes:
            boxes[node.key] = box
            groups += [node.key] * (node.type == _GROUP)
    for place, fields in _objects(edges, "edge"):
        if isinstance(fields, RecordFailure):
            yield fields
        else:
            yield from _arrow(rows, fields, place)
    if len(groups) * len(boxes) > MAX_COMPARISONS:
        detail = Message(
            "import.too_many_groups",
            "there are too many groups and cards, so none was put below its group",
        )
        yield RecordFailure("groups", detail)
    elif groups:
        for group, key in _members(boxes, groups):
            yield from rows.edges.take(PutEdge(source=group, target=key), key)
    yield from rows.edges.drain()


def _objects(
    values: Sequence[msgspec.Raw], name: str
) -> Iterator[tuple[str, dict[str, Any] | RecordFailure]]:
    for number, value in enumerate(values, 1):
        place = f"{name} {number}"
        try:
            yield place, jsonl.decoded(bytes(value))
        except InvalidError as error:
            yield place, RecordFailure(place, error.detail)


def _card(fields: dict[str, Any]) -> tuple[PutNode, str]:
    key, kind = _taken(fields, "id"), _taken(fields, "type")
    text, label = _taken(fields, "text"), _taken(fields, "label")
    if path := _taken(fields, "file"):  # `file` describes an attachment here
        fields["path"] = path
    line = text.lstrip().partition("\n")[0]
    marks, _, heading = line.partition(" ")
    label = (
        label
        or (line if marks.strip("#") else heading)
        or posixpath.basename(path).removesuffix(".md")
        or str(fields.get("url", ""))
    )
    label = label_of(label) or NO_TEXT
    kind = _GROUP if kind == _GROUP else DEFAULT_NODE_TYPE
    node = PutNode(key=key, label=label, type=kind, metadata=_undrawn(fields))
    return node, "" if text == label else text


def _arrow(
    rows: FileGraph, fields: dict[str, Any], place: str
) -> Iterator[RecordFailure]:
    ends = [_taken(fields, "fromNode"), _taken(fields, "toNode")]
    points_back = fields.pop("fromEnd", "none") == "arrow"
    points_on = fields.pop("toEnd", "arrow") == "arrow"
    fields.pop("id", None)
    if points_back == points_on:
        fields["directed"] = False
    elif points_back:
        ends.reverse()
    return rows.edge(ends[0], ends[1], _undrawn(fields), place)


def _taken(fields: dict[str, Any], name: str) -> str:
    value = fields.pop(name, None)
    return "" if value is None else str(value)


def _undrawn(fields: dict[str, Any]) -> dict[str, Any]:
    return {name: value for name, value in fields.items() if name not in _DRAWN}


def _members(
    boxes: dict[str, list[float]], groups: list[str]
) -> Iterator[tuple[str, str]]:
    """Yield (group, card) for each card that lies in a group."""
    areas = {key: boxes[key][2] * boxes[key][3] for key in groups}
    by_size = sorted(groups, key=areas.__getitem__)
    for key, (x, y, width, height) in boxes.items():
        for group in by_size:
            left, top, across, down = boxes[group]
            if (
                left <= x <= left + across - width
                and top <= y <= top + down - height
                and areas[group] > areas.get(key, -1)
            ):
                yield group, key
                break
