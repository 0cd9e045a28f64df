"""Compares two versions of a node, for people."""

import json
from typing import Literal

import msgspec

from crdt.graph.origin import shown_metadata
from crdt.graph.records import Metadata
from crdt.yjs.text_difference import difference


class DiffPart(msgspec.Struct, frozen=True):
    """A piece of a text that stayed, was removed or was added."""

    kind: Literal["same", "removed", "added"]
    text: str


def diff_parts(old: str, new: str) -> list[DiffPart]:
    """Return both texts in one: without the added parts it is `old`, and vice versa."""
    parts, end = list[DiffPart](), 0
    for change in difference(old, new):
        parts += (
            DiffPart("same", old[end : change.start]),
            DiffPart("removed", old[change.start : change.end]),
            DiffPart("added", change.text),
        )
        end = change.end
    return [each for each in (*parts, DiffPart("same", old[end:])) if each.text]


def property_lines(metadata: Metadata) -> str:
    """Return a line for each property."""
    return "".join(
        f"{name}: {json.dumps(value, ensure_ascii=False)}\n"
        for name, value in sorted(shown_metadata(metadata).items())
    )
