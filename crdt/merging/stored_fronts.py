"""Reads and replaces the front matter of a stored note.

Valid front matter is stored as metadata, with its lines in the origin. Any other stays
at the start of the text. A merge must treat both as the same thing.
"""

import msgspec

from crdt.errors import InvalidError
from crdt.graph.limits import check_metadata, is_metadata_name
from crdt.graph.origin import origin_of, shown_metadata, with_origin
from crdt.graph.records import Metadata, Node
from crdt.merging.front_merge import is_valid, split_front
from crdt.properties.property_lines import fields_of, shown_fields, with_fields


def front_of(node: Node) -> str:
    """Render a note's metadata as front matter; "" if the note has no origin."""
    origin = origin_of(node)
    if origin is None:
        return ""
    front = origin.front if origin.front and is_valid(origin.front) else ""
    before = fields_of(front)
    fields = shown_fields(before, shown_metadata(node.metadata))
    return with_fields(front, fields, before)


def front_in(text: str) -> str:
    """Return the invalid front matter with which a text begins, or nothing."""
    front = split_front(text)[0]
    return "" if not front or is_valid(front) else front


def with_front(node: Node, front: str) -> tuple[Metadata, str]:
    """Return a note's metadata after setting its front matter, and the prefix for its
    text: front matter that is invalid stays in the text.
    """
    origin, former = origin_of(node), fields_of(front_of(node))
    rest = {name: each for name, each in node.metadata.items() if name not in former}
    try:
        found = shown_metadata(fields_of(front)).items()
        fields = {name: each for name, each in found if is_metadata_name(name)}
        check_metadata(shown_metadata(rest) | fields)
        start = ""
    except InvalidError:
        fields, front, start = {}, "", front
    origin = origin and msgspec.structs.replace(origin, front=front or None)
    return with_origin(rest | fields, origin), start
