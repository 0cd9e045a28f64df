"""Changes single properties in a front matter; all its other lines stay as they are.

A library that keeps comments (ruamel.yaml) would still write indents, quotes and long
lines its own way. So the lines of a changed property are replaced here, and nothing
else is touched. If the result does not say what it should, all is written anew.
"""

import re
from typing import Any, Final

import msgspec

from crdt.errors import InvalidError
from crdt.graph.limits import is_metadata_name
from crdt.graph.records import Metadata, has_same, is_same
from crdt.properties import front_matter, plain_values

_FENCE: Final = "---\n"
_LINE: Final = re.compile(r"[^\n]*\n|[^\n]+")
_ITEM: Final = re.compile("^- ", re.MULTILINE)
_BETWEEN: Final = re.compile(r"(?:#.*)?\s*")
"""A comment or an empty line: after a property, it belongs to nothing."""
_OTHER_LINE_END: Final = re.compile("[\r\x85\u2028\u2029]")
"""YAML begins a line here, but no editor does."""


class _Entry(msgspec.Struct, frozen=True):
    """The place of a property in the lines of a front matter."""

    start: int
    end: int
    """The line after its last one."""
    columns: tuple[int, int] | None = None
    """Where its value stands in the first line, if it is a single one on this line."""


def fields_of(front: str) -> dict[str, Any]:
    """Return the fields of a front matter with its fences, as `NoteText.front`."""
    inner, _ = front_matter.split(front)
    return {} if inner is None else front_matter.decode(inner)


def with_fields(
    front: str, fields: dict[str, Any], before: dict[str, Any] | None = None
) -> str:
    """Return `front` with exactly these fields; lines of equal ones stay as they are.

    New fields come last. Without fields and comments there is no front matter. `before`
    are the `fields_of(front)`, if the caller has them.
    """
    before = fields_of(front) if before is None else before
    if is_same(before, fields):
        return front
    if front:
        patched = _patched(front, before, fields)
        if patched is not None:
            return patched
    return f"{_FENCE}{''.join(property_text(*each) for each in fields.items())}{_FENCE}"


def shown_fields(before: Metadata, metadata: Metadata) -> dict[str, Any]:
    """Return the properties for metadata; `before` are those that the note had."""
    # The note may have properties that no node can have.
    fields = {
        name: value for name, value in before.items() if not is_metadata_name(name)
    }
    return fields | {
        name: value
        for name, value in metadata.items()
        if name in before or _is_flat(value)
    }


def _is_flat(value: object) -> bool:
    """Whether a value is a single one, or a list of such."""
    values = value if isinstance(value, list) else [value]
    return not any(isinstance(each, dict | list) for each in values) and (
        plain_values.is_plain(value)
    )


def _patched(front: str, before: dict[str, Any], fields: dict[str, Any]) -> str | None:
    """Return `front` with the changed lines replaced, or None if that is impossible."""
    first, *lines, last = _LINE.findall(front)
    entries = _entries(lines)
    if entries is None:
        return None
    for name, entry in reversed(entries.items()):
        if not has_same(before, fields, name):
            written = _changed(lines[entry.start], entry, name, fields)
            lines[entry.start : entry.end] = [written]
    lines += (property_text(*each) for each in fields.items() if each[0] not in before)
    if not any(map(str.strip, lines)):
        return ""
    patched = "".join((first, *lines, last))
    try:
        return patched if is_same(fields_of(patched), fields) else None
    except InvalidError:
        return None


def _changed(line: str, entry: _Entry, name: str, fields: dict[str, Any]) -> str:
    """Return the lines of a property that got another value, or lost it."""
    if name not in fields:
        return ""
    value = fields[name]
    if entry.columns is None or isinstance(value, list | dict):
        return property_text(name, value)
    # A comment behind the value stays.
    start, end = entry.columns
    return line[:start] + property_text("x", value)[len("x: ") : -1] + line[end:]


def property_text(name: str, value: Any) -> str:
    """Return one property as Obsidian writes it: items on lines of their own."""
    text = front_matter.encode({name: value})
    is_flat = isinstance(value, list) and not any(
        isinstance(item, dict | list) for item in value
    )
    return _ITEM.sub("  - ", text) if is_flat else text


def _entries(lines: list[str]) -> dict[str, _Entry] | None:
    """Return the places of the properties, or None if not each begins a line."""
    import yaml  # slow to load

    from crdt.properties.yaml_fields import LOADER

    text = "".join(lines)
    # The front matter was decoded before, so its depth and size are within the limits.
    root = yaml.compose(text, Loader=LOADER)
    if not isinstance(root, yaml.MappingNode) or _OTHER_LINE_END.search(text):
        return {} if root is None else None
    if any(name.start_mark.column for name, _ in root.value):
        return None
    starts = [name.start_mark.line for name, _ in root.value]
    entries = {}
    ends = [*starts[1:], len(lines)]
    for (name, value), start, following in zip(root.value, starts, ends, strict=True):
        end = following
        while end > start + 1 and _BETWEEN.fullmatch(lines[end - 1]):
            end -= 1
        first, last = value.start_mark, value.end_mark
        is_short = isinstance(value, yaml.ScalarNode) and last.line == start
        has_text = first.column < last.column
        columns = (first.column, last.column) if is_short and has_text else None
        entries[name.value] = _Entry(start, end, columns)
    return entries
