"""Reads and writes front matter: the YAML between two lines of `---` in a note.

Rules of this file:
1. Only the types of JSON exist. An unquoted scalar is a number only if JSON writes that
   number so. Dates, `010`, `3.10`, `12:30` and `yes` stay text, letter for letter.
2. The depth and the number of values are limited while parsing. An alias counts as
   often as it is used, so no note can take endless memory ("billion laughs").
"""

import re
from typing import Any, Final

from crdt.errors import InvalidError
from crdt.ids import MAX_METADATA_BYTES
from crdt.properties.plain_values import plain_scalar

_NOTE: Final = re.compile(
    r"\ufeff?---[ \t]*\r?\n((?:.*?\n)??)---[ \t]*(?:\r?\n|\Z)", re.DOTALL
)
_FIELD: Final = re.compile(
    r"^([^\s#\-:][^:\n]{0,99}):((?:[ \t].*)?(?:\n(?:[ \t]+.*|- .*|(?=\n)))*)",
    re.MULTILINE,
)
"""Matches a top-level YAML field with its value, including continuation lines."""
_ANCHOR: Final = re.compile(r"(?:^|[\s\[{,])&\w")
_PLAIN: Final = (
    r"(?:[^-?:,\[\]{}#&*!|>'\"%@` \n]|-(?=\w))"
    r"(?>[^: \n]++|:(?=\S)| ++(?=[^#\n]))*+"
)
_QUOTED: Final = r"\"[^\"\\\n]*+\"|'[^'\n]*+'"
_FLOW_ITEM: Final = re.compile(rf"\w(?> *+[\w./+&()'-]++)*+|{_QUOTED}")
_SIMPLE: Final = re.compile(
    r"(?:(?:(\w[\w ./-]{0,99}+(?<! )):|( *+)-)"
    rf"(?: ++({_PLAIN}|{_QUOTED}"
    rf"|\[ *+(?>(?:{_FLOW_ITEM.pattern}) *+(?:, *+|(?=\])))*+\]))?"
    r"|#.*+)? *+\n"
)
"""Matches a field, list item, comment or blank line that needs no YAML parser."""


def may_have_front(text: str) -> bool:
    """Whether a text begins like front matter; this does not read the rest."""
    return text.startswith(("---", "\ufeff---"))


def split(text: str) -> tuple[str | None, str]:
    """Return (front matter or None, body) of a note's text."""
    match = _NOTE.match(text)
    return (None, text) if match is None else (match[1], text[match.end() :])


def decode(front: str) -> dict[str, Any]:
    """Return the fields of a front matter.

    Raises `InvalidError` with the line in the note if it is not YAML, not a mapping, or
    beyond the limits.
    """
    if (simple := _simple_fields(front)) is not None:
        return simple
    from crdt.properties import yaml_fields  # slow to load

    return yaml_fields.decode(front)


def _simple_fields(front: str) -> dict[str, Any] | None:
    """Return the fields of a front matter that has only simple lines, else None.

    Most are so, and the parser of PyYAML takes five times as long for them.
    """
    if len(front) > MAX_METADATA_BYTES or not front.replace("\n", "").isprintable():
        return None
    fields: dict[str, Any] = {}
    at, last, indent = 0, "", None
    while at < len(front):
        line = _SIMPLE.match(front, at)
        if line is None:
            return None
        at = line.end()
        name, space, value = line.groups()
        if name in fields:
            return None
        if name is not None:
            fields[name] = _simple_value(value)
            last, indent = name, "any" if value is None else None
        elif space is not None:
            if indent == "any":
                fields[last], indent = [], space
            if indent != space:
                return None
            fields[last].append(_simple_value(value))
    return fields


def _simple_value(text: str | None) -> object:
    if text is None:
        return None
    if text[0] == "[":
        return [_simple_value(item) for item in _FLOW_ITEM.findall(text)]
    return text[1:-1] if text[0] in "\"'" else plain_scalar(text)


def salvage(front: str) -> dict[str, Any]:
    """Return the fields of a front matter that `decode` refuses, as far as possible.

    Each field is read alone. What is no YAML is taken as text.
    """
    fields: dict[str, Any] = {}
    for match in _FIELD.finditer(front[:MAX_METADATA_BYTES]):
        try:
            field = None if _ANCHOR.search(match[2]) else decode(match[0])
        except InvalidError:
            field = None
        fields |= {match[1].strip(): _as_text(match[2])} if field is None else field
    return fields


def encode(fields: dict[str, Any]) -> str:
    """Return `fields` as the lines of a front matter; they must be `is_plain`."""
    from crdt.properties import yaml_fields  # slow to load

    return yaml_fields.encode(fields)


def _as_text(value: str) -> str | list[str]:
    """Read an invalid YAML value leniently, as a text or a list of texts."""
    lines = [line.strip() for line in value.splitlines() if line.strip()]
    items = [line[2:].strip() for line in lines if line.startswith("- ")]
    return items or " ".join(lines)
