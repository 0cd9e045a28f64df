"""Changes single properties in a front matter; all its other bytes stay as they are.

A changed value keeps its style: its quotes, its brackets, and the items that stay. If
the result does not say what it should, that value is written anew, or else all are.
"""

from contextlib import suppress
from typing import Any, Final

from crdt.errors import InvalidError
from crdt.graph.limits import is_metadata_name
from crdt.graph.records import Metadata, is_same
from crdt.properties import front_matter, plain_values

_FENCE: Final = "---\n"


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
    """Return the front matter fields for a node's metadata. Nested values are included
    only if the note had that property `before`.
    """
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
    """Whether a value is a scalar, or a list of scalars."""
    values = value if isinstance(value, list) else [value]
    return not any(isinstance(each, dict | list) for each in values) and (
        plain_values.is_plain(value)
    )


def _patched(front: str, before: dict[str, Any], fields: dict[str, Any]) -> str | None:
    """Return `front` with the changed values replaced, None if that is impossible."""
    from crdt.properties.yaml_edits import edited  # slow to load

    start, end = front.index("\n") + 1, front.rindex("---")
    for keeps_styles in True, False:
        lines = edited(front[start:end], before, fields, keeps_styles=keeps_styles)
        patched = front[:start] + lines + front[end:] if lines.strip() else ""
        with suppress(InvalidError):
            if is_same(fields_of(patched), fields):
                return patched
    return None


def property_text(name: str, value: Any) -> str:
    """Return one property as Obsidian writes it: items on lines of their own."""
    from crdt.properties import yaml_fields  # slow to load

    return yaml_fields.property_text(name, value)
