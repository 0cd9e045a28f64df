"""Writes and reads JSON Lines. Each line is one record.

    header  {"fractality": "export", "version": 1}
    node    {"key", "label", "type", "metadata", "network", "created_at",
             "updated_at", "version", "accumulators", "body"}, and its `extras`
    edge    {"from", "to", "type", "weight", "metadata", "created_at"}
    text    {"text", ...}: data from elsewhere, without keys

Rules of this file:
1. The names in a line decide its kind: `key` is a node, `from` and `to` are an edge,
   `text` is a text.
2. After a header, unknown names are ignored, because a later version may have added
   them. Without a header the file comes from elsewhere, and unknown names are metadata.
3. Nodes are yielded at once; edges wait until the end.
4. A line that cannot be read is named, and the others are read.
"""

import hashlib
import json
import math
from collections.abc import Callable, Iterable, Iterator
from typing import Any, Final

import msgspec

from crdt.errors import InvalidError, decoder_message
from crdt.graph.commands import ImportEdge, ImportNode, PutEdge, PutNode
from crdt.graph.derived import DERIVED, is_derived, without_mark
from crdt.graph.records import (
    DEFAULT_EDGE_TYPE,
    DEFAULT_NETWORK,
    DEFAULT_NODE_TYPE,
    Edge,
)
from daemon.formats import extras, field_times
from daemon.formats.chunks import as_utf8, numbered_lines
from daemon.formats.edges import HeldEdges
from daemon.formats.fitting import EdgeCommand, NodeCommand, node_commands
from daemon.formats.held import HeldRecords
from daemon.formats.json_size import has_too_many_values
from daemon.formats.labels import label_of
from daemon.formats.records import (
    ExportedGraph,
    ExportedNode,
    Imported,
    RecordFailure,
)
from daemon.formats.timestamps import format_time, parse_time
from fractality_client.messages import Message, message_of

VERSION: Final = 1
MAX_LINE_BYTES: Final = 32 * 1024 * 1024
"""Room for a body of 4 MiB in which every byte is escaped and takes six."""
TOO_MANY_VALUES: Final = Message(
    "import.too_many_values",
    "it has too many small values, which would take too much memory",
)
_CHUNK_BYTES: Final = 64 * 1024
_MOST_FAULTS: Final = 20
"""A file whose first lines fail this many times is not JSON Lines."""
_LINE: Final = "line"
_EDGES: Final = msgspec.json.Decoder(list[EdgeCommand])
_TIMES: Final = frozenset(("created_at", "updated_at"))
_OTHER_TIMES: Final = ("timestamp", "datetime", "time", "createdAt", "create-time")


class JsonlHeader(msgspec.Struct, frozen=True):
    """The first line of an export."""

    fractality: str
    version: int


class NodeLine(msgspec.Struct, frozen=True):
    """A node in JSON Lines. Its times are imported only if it has `created_at`."""

    key: str
    label: str | None = None
    type: str = DEFAULT_NODE_TYPE
    metadata: dict[str, Any] = {}
    network: str = DEFAULT_NETWORK
    created_at: str | None = None
    updated_at: str | None = None
    version: int = 1
    accumulators: dict[str, float] = {}
    body: str | None = None


class EdgeLine(msgspec.Struct, frozen=True):
    """An edge between two keys."""

    source: str = msgspec.field(name="from")
    target: str = msgspec.field(name="to")
    type: str = DEFAULT_EDGE_TYPE
    weight: float = 1.0
    metadata: dict[str, Any] = {}
    created_at: str | None = None
    version: int | msgspec.UnsetType = msgspec.UNSET
    """Left out for edges that never changed, which are most."""
    derived: bool | msgspec.UnsetType = msgspec.UNSET
    """True for an edge that follows from a text; else it is left out."""


_NODE_NAMES: Final = frozenset(NodeLine.__struct_encode_fields__)
_EDGE_NAMES: Final = frozenset(EdgeLine.__struct_encode_fields__) - {
    "version",
    "derived",
}
"""Fields of a line without a header; `version` has a meaning only in exports."""


def write(graph: ExportedGraph) -> Iterator[bytes]:
    """Yield `graph` as chunks of whole lines: header, nodes, edges."""
    encoder = msgspec.json.Encoder()
    chunk = bytearray(encoder.encode(JsonlHeader("export", VERSION)) + b"\n")
    for line in _lines(graph):
        chunk += encoder.encode(line)
        chunk += b"\n"
        if len(chunk) >= _CHUNK_BYTES:
            yield bytes(chunk)
            chunk.clear()
    yield bytes(chunk)


def read(chunks: Iterable[bytes]) -> Iterator[Imported]:
    """Yield the commands that import the lines, all nodes before all edges.

    A line that cannot be read is named and skipped. If the file is of a later version
    or of another kind, this raises `InvalidError`, whose field names the line, after
    everything that stands before it.
    """
    reader = LineReader(HeldEdges(are_distinct=False))
    fault: InvalidError | None = None
    for number, line in numbered_lines(as_utf8(chunks), MAX_LINE_BYTES):
        place = f"line {number}"
        try:
            yield from reader.commands(line, place)
        except InvalidError as error:
            fault = InvalidError(place, error.detail)
            break
    yield from reader.edges.drain()
    yield from reader.exported_edges.drain()
    if fault is not None:
        raise fault


class LineReader:
    """The parser state for one JSON Lines file."""

    def __init__(self, edges: HeldEdges) -> None:
        self.edges = edges
        self.exported_edges: HeldRecords[EdgeCommand] = HeldRecords(_EDGES)
        """Edges of an export: their ends are there, and they are within all limits."""
        self._is_export = False
        self._faults: int | None = 0
        """How many lines could not be read, or None after one that could."""

    def commands(self, line: bytes | None, place: str) -> Iterator[Imported]:
        """Yield the commands for a node; hold an edge until the nodes are there.

        Raises `InvalidError` if no further line should be read.
        """
        try:
            fields = decoded(line)
            is_header = "fractality" in fields
            found = None if is_header else _command(fields, is_export=self._is_export)
        except InvalidError as error:
            yield RecordFailure(place, _reason(error))
            self._count_fault()
            return
        self._faults = None
        if found is None:
            _check_header(fields)
            self._is_export = True
        elif isinstance(found, ImportEdge | PutEdge):
            if self._is_export:
                self.exported_edges.add(found)
            else:
                yield from self.edges.take(found, place)
        elif self._is_export:
            yield from _extras(found[0].key, fields, place)
            yield from node_commands(*found)
        else:
            yield from self.edges.with_node(*found, place)

    def _count_fault(self) -> None:
        if self._faults is None:
            return
        self._faults += 1
        if self._faults == _MOST_FAULTS:
            detail = Message(
                "import.wrong_format",
                "the file is of another kind: no line so far could be read",
            )
            raise InvalidError("line", detail)


def _extras(key: str, fields: dict[str, Any], place: str) -> Iterator[Imported]:
    try:
        if found := extras.read(key, fields):
            yield found
    except InvalidError as error:
        detail = Message(
            "import.origin_dropped",
            "{reason}. The node was kept, without its origin and pin",
            reason=_reason(error),
        )
        yield RecordFailure(place, detail)


def _lines(graph: ExportedGraph) -> Iterator[NodeLine | EdgeLine | dict[str, Any]]:
    for exported in graph.nodes(with_bodies=True):
        line, more = _node_line(exported), extras.fields_of(exported)
        yield msgspec.structs.asdict(line) | more if more else line
    for edge in graph.edges():
        yield _edge_line(edge)


def _node_line(exported: ExportedNode) -> NodeLine:
    node = exported.node
    return NodeLine(
        key=node.key,
        label=node.label,
        type=node.type,
        metadata=node.metadata,
        network=node.network,
        created_at=format_time(node.created_ms),
        updated_at=format_time(node.updated_ms),
        version=node.version,
        accumulators=exported.accumulators,
        body=exported.body or None,
    )


def _edge_line(edge: Edge) -> EdgeLine:
    return EdgeLine(
        source=edge.source,
        target=edge.target,
        type=edge.type,
        weight=edge.weight,
        metadata=without_mark(edge.metadata),
        created_at=format_time(edge.created_ms),
        version=msgspec.UNSET if edge.version == 1 else edge.version,
        derived=is_derived(edge) or msgspec.UNSET,
    )


def _check_header(fields: dict[str, Any]) -> None:
    try:
        header = msgspec.convert(fields, JsonlHeader)
    except msgspec.ValidationError as error:
        raise InvalidError("fractality", decoder_message(error)) from None
    if header.fractality != "export":
        raise InvalidError(
            "fractality",
            Message(
                "import.not_an_export",
                'must be "export": this is not an exported graph',
            ),
        )
    if header.version > VERSION:
        raise InvalidError(
            "version",
            Message(
                "import.newer_format",
                "it is newer than this program can read. Update Fractality, then"
                " import again",
            ),
        )


def _reason(error: InvalidError) -> str:
    return error.detail if error.field == _LINE else message_of(error)


def decoded(line: bytes | None) -> dict[str, Any]:
    """Return the fields of a line, or raise `InvalidError`."""
    if line is None:
        raise InvalidError(
            _LINE,
            Message(
                "import.line_too_long",
                "it is longer than the allowed {limit} bytes",
                limit=MAX_LINE_BYTES,
            ),
        )
    if line in (b"{", b"["):
        detail = Message(
            "import.line_truncated",
            "it is truncated: JSON Lines has one whole object on each line",
        )
        raise InvalidError(_LINE, detail)
    if has_too_many_values(line):
        raise InvalidError(_LINE, TOO_MANY_VALUES)
    try:
        fields = msgspec.json.decode(line)
    except UnicodeError:
        raise InvalidError(
            _LINE, Message("import.line_not_utf8", "it is not UTF-8")
        ) from None
    except RecursionError:
        raise InvalidError(
            _LINE, Message("import.nested_too_deeply", "it is nested too deeply")
        ) from None
    except msgspec.MsgspecError as error:
        fields = leniently_decoded(line, str(error))
    if not isinstance(fields, dict):
        raise InvalidError(
            _LINE, Message("import.line_not_an_object", "must be a JSON object")
        )
    return fields


def leniently_decoded(line: bytes, fault: str) -> Any:
    """Decode a line with Python's `json`, which accepts lone surrogates and NaN.

    Raises `InvalidError` with the message `fault` if that fails, too.
    """
    try:
        return _whole(json.loads(line, strict=False))
    except ValueError, RecursionError:
        raise InvalidError(_LINE, decoder_message(fault)) from None


def _whole(value: Any) -> Any:
    """Return a value with U+FFFD for lone surrogates, and infinity as text."""
    match value:
        case str():
            return value.encode("utf-16", "surrogatepass").decode("utf-16", "replace")
        case float():
            return value if math.isfinite(value) else str(value)
        case list():
            return [_whole(each) for each in value]
        case dict():
            return {_whole(name): _whole(each) for name, each in value.items()}
        case _:
            return value


def _command(
    fields: dict[str, Any], *, is_export: bool
) -> EdgeCommand | tuple[NodeCommand, str]:
    """Return an edge, or a node and its text; raise `InvalidError` if it is neither."""
    if "key" in fields:
        return _converted(fields, NodeLine, _node_command, is_export=is_export)
    if "from" in fields and "to" in fields:
        return _converted(fields, EdgeLine, _edge_command, is_export=is_export)
    if "text" in fields and not is_export:
        return _text_command(fields)
    detail = Message(
        "import.line_of_unknown_kind",
        "must have 'key' (a node), 'from' and 'to' (an edge), or 'text'",
    )
    raise InvalidError(_LINE, detail)


def _converted[Line: (NodeLine, EdgeLine), Command](
    fields: dict[str, Any],
    kind: type[Line],
    command: Callable[[Line], Command],
    *,
    is_export: bool,
) -> Command:
    """Return the command for a line.

    Without a header, one odd field does not cost the line: it becomes metadata.
    """
    known = fields if is_export else _with_extras(fields, kind)
    try:
        return command(msgspec.convert(known, kind))
    except (msgspec.ValidationError, InvalidError) as error:
        fault = InvalidError(_LINE, decoder_message(error))
    if is_export:
        raise fault
    try:
        return command(msgspec.convert(_softened(known, kind), kind))
    except msgspec.ValidationError, InvalidError:
        raise fault from None


def _with_extras[Line: (NodeLine, EdgeLine)](
    fields: dict[str, Any], kind: type[Line]
) -> dict[str, Any]:
    """Return `fields` with the names unknown to `kind` moved into the metadata."""
    known = _EDGE_NAMES if kind is EdgeLine else _NODE_NAMES
    extras = {name: value for name, value in fields.items() if name not in known}
    metadata = fields.get("metadata", {})
    if not extras or not isinstance(metadata, dict):
        return fields
    return {**fields, "metadata": {**extras, **metadata}}


def _softened[Line: (NodeLine, EdgeLine)](
    fields: dict[str, Any], kind: type[Line]
) -> dict[str, Any]:
    """Return the fields that have the types of `kind`, and the others as metadata."""
    types = {each.encode_name: each.type for each in msgspec.structs.fields(kind)}
    metadata = fields.get("metadata", {})
    extras = dict(metadata) if isinstance(metadata, dict) else {"metadata": metadata}
    softened: dict[str, Any] = {"metadata": extras}
    for name in types.keys() & fields.keys() - {"metadata"}:
        value = fields[name]
        if isinstance(value, int | float) and types[name] in (str, str | None):
            value = str(value)
        try:
            softened[name] = msgspec.convert(value, types[name], strict=False)
            if name in _TIMES and value is not None:
                parse_time(value, name)
        except msgspec.ValidationError, InvalidError:
            softened.pop(name, None)
            extras.setdefault(name, value)
    return softened


def _node_command(line: NodeLine) -> tuple[NodeCommand, str]:
    label = line.key if line.label is None else line.label
    text = line.body or ""
    if line.created_at is None:
        node = PutNode(
            key=line.key,
            label=label,
            type=line.type,
            metadata=line.metadata,
            network=line.network,
        )
        return node, text
    imported = ImportNode(
        key=line.key,
        label=label,
        type=line.type,
        metadata=line.metadata,
        network=line.network,
        created_ms=parse_time(line.created_at, "created_at"),
        updated_ms=parse_time(line.updated_at or line.created_at, "updated_at"),
        version=line.version,
        accumulators=line.accumulators,
    )
    return imported, text


def _edge_command(line: EdgeLine) -> EdgeCommand:
    if line.created_at is None:
        return PutEdge(
            source=line.source,
            target=line.target,
            type=line.type,
            weight=line.weight,
            metadata=line.metadata,
        )
    return ImportEdge(
        source=line.source,
        target=line.target,
        type=line.type,
        weight=line.weight,
        metadata=line.metadata | (DERIVED if line.derived is True else {}),
        created_ms=parse_time(line.created_at, "created_at"),
        version=1 if line.version is msgspec.UNSET else line.version,
    )


def _text_command(fields: dict[str, Any]) -> tuple[NodeCommand, str]:
    """Return a node for a line without a key; equal lines always get the same key."""
    text = fields["text"]
    if not isinstance(text, str):
        raise InvalidError("text", Message("value.not_a_string", "must be a string"))
    ordered = msgspec.json.encode(fields, order="deterministic")
    key = f"line-{hashlib.sha256(ordered).hexdigest()[:16]}"
    metadata = {name: value for name, value in fields.items() if name != "text"}
    title = fields.get("title")
    label = (isinstance(title, str) and label_of(title)) or label_of(text) or key
    node = PutNode(key=key, label=label, metadata=metadata)
    return dated(node), "" if label == text else text


def dated(node: PutNode) -> NodeCommand:
    """Give a node the creation and modification times found in its metadata, if any."""
    metadata = node.metadata
    if not metadata:
        return node
    others = (metadata[name] for name in _OTHER_TIMES if name in metadata)
    times = field_times.times(metadata, "", 0) or field_times.times(
        {"date": next(others, ""), "updated": metadata.get("edit-time", "")}, "", 0
    )
    if times is None:
        return node
    return ImportNode(
        key=node.key,
        label=node.label,
        type=node.type,
        metadata=metadata,
        created_ms=times[0],
        updated_ms=times[1],
        is_item=True,
    )
