"""The fields of an exported node beside its content: origin, pin, removed links.

They are optional names in the line of the node, so that a program which knows only
nodes and edges passes over them.
"""

from typing import Annotated, Any, Final

import msgspec

from crdt.errors import InvalidError, decoder_message
from crdt.graph.limits import check_name
from crdt.graph.origin import ORIGIN, PROGRAM, Origin
from crdt.graph.records import Metadata
from crdt.graph.schema import MAX_TIME_MS
from crdt.ids import check_key
from daemon.formats.records import ExportedNode, NodeExtras
from daemon.formats.timestamps import format_time, parse_time

_Name = Annotated[str, msgspec.Meta(min_length=1, max_length=4096)]
_Tag = Annotated[str, msgspec.Meta(max_length=64)]
_Tags = Annotated[list[_Tag], msgspec.Meta(max_length=64)]
_FILE_FIELDS: Final = ("private", "executable", "time", "former", "replaced")
"""Stored as internal metadata under the same names, prefixed with `PROGRAM`."""


class _OriginFields(msgspec.Struct, frozen=True, omit_defaults=True):
    """A node's `Origin` and file attributes, as written in a JSON Lines export."""

    source: _Name
    item: _Name
    front: Annotated[str, msgspec.Meta(max_length=4 * 1024 * 1024)] | None = None
    form: _Tag = ""
    private: Annotated[int, msgspec.Meta(ge=0, le=0o777)] | None = None
    executable: bool | None = None
    time: tuple[_Tag, Annotated[int, msgspec.Meta(ge=0, le=MAX_TIME_MS)]] | None = None
    former: _Tags | None = None
    replaced: _Tags | None = None


class _Fields(msgspec.Struct, frozen=True):
    origin: _OriginFields | None = None
    pinned_at: str | None = None
    daily_template: bool = False
    removed_links: list[tuple[str, str]] = []


_NAMES: Final = frozenset(_Fields.__struct_fields__)


def fields_of(exported: ExportedNode) -> dict[str, Any]:
    """Return the optional fields of a node's line in an export."""
    fields: dict[str, Any] = {}
    if exported.origin is not None:
        fields["origin"] = msgspec.to_builtins(exported.origin) | _file_fields(exported)
    if exported.pinned_ms is not None:
        fields["pinned_at"] = format_time(exported.pinned_ms)
    if exported.is_template:
        fields["daily_template"] = True
    if exported.removed_links:
        fields["removed_links"] = exported.removed_links
    return fields


def _file_fields(exported: ExportedNode) -> dict[str, Any]:
    """Return the node's valid `_FILE_FIELDS`; another device may have written junk."""
    found = {
        n: exported.own[PROGRAM + n]
        for n in _FILE_FIELDS
        if PROGRAM + n in exported.own
    }
    return {name: value for name, value in found.items() if _is_valid(name, value)}


def _is_valid(name: str, value: object) -> bool:
    try:
        msgspec.convert({"source": "-", "item": "-", name: value}, _OriginFields)
    except msgspec.ValidationError:
        return False
    return True


def read(key: str, line: dict[str, Any]) -> NodeExtras | None:
    """Parse origin, pin, template flag and removed links from a node's export line;
    None if it has none.

    Raises `InvalidError` if they are damaged.
    """
    if _NAMES.isdisjoint(line):
        return None
    try:
        fields = msgspec.convert(line, _Fields)
    except msgspec.ValidationError as error:
        raise InvalidError("line", decoder_message(error)) from None
    for kind, target in fields.removed_links:
        check_name("removed_links", kind)
        check_key(target)
    pinned_at = fields.pinned_at
    return NodeExtras(
        key,
        {} if fields.origin is None else _own_metadata(fields.origin),
        None if pinned_at is None else parse_time(pinned_at, "pinned_at"),
        fields.daily_template,
        fields.removed_links,
    )


def _own_metadata(fields: _OriginFields) -> Metadata:
    origin = Origin(fields.source, fields.item, fields.front, fields.form)
    values = {name: getattr(fields, name) for name in _FILE_FIELDS}
    return {ORIGIN: msgspec.to_builtins(origin)} | {
        PROGRAM + name: list(value) if isinstance(value, tuple) else value
        for name, value in values.items()
        if value is not None
    }
