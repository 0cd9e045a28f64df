"""Our OPML namespace, which lets an exported map be imported without loss.

In a document that declares the namespace, `text` and `_note` are plain text, not HTML.
Where an attribute cannot hold a text, an element has all of it as a JSON string.
"""

import json
import re
from typing import Final

import msgspec

NAMESPACE: Final = "xmlns:fractality"
URI: Final = "urn:fractality:opml:1"
ID: Final = "fractality:id"
LINKS: Final = "fractality:links"
LABEL: Final = "fractality:label"
NOTE: Final = "fractality:note"
_MAX_CHARACTERS: Final = 100_000
"""Maximum characters per attribute: even escaped, they fit the parser's tag limit."""
_NOT_XML: Final = re.compile(r"[\x00-\x08\x0b\x0c\x0e-\x1f\ufffe\uffff]")


class OutlineLink(msgspec.Struct, frozen=True, omit_defaults=True):
    """An edge from a topic that is not part of the tree."""

    to: int
    """The `ID` of its target."""
    type: str
    label: str | None = None
    order: float | None = None
    """Of a `child` edge: its place among the subtopics, which count from 1."""


def in_attribute(text: str) -> str:
    """Return as much of a text as an attribute can hold."""
    return _NOT_XML.sub("\ufffd", text[:_MAX_CHARACTERS])


def exact(value: object) -> str:
    """Return a value as JSON in ASCII."""
    return json.dumps(msgspec.to_builtins(value), separators=(",", ":"))


def whole_text(attribute: str, element: str) -> str:
    """Return the full text in `element`, or `attribute` if it was edited since."""
    try:
        text = msgspec.json.decode(element, type=str)
    except msgspec.MsgspecError:
        return attribute
    return text if in_attribute(text) == attribute else attribute


def links_in(attribute: str) -> list[OutlineLink]:
    """Return the links in an attribute `LINKS`, none if it is not valid."""
    try:
        return msgspec.json.decode(attribute, type=list[OutlineLink])
    except msgspec.MsgspecError, RecursionError:
        return []
