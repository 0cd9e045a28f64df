"""Reads a file that is one JSON value: an array, or an object with nodes and edges.

An object that could be a line of JSON Lines means the same here, except that the id of
a text is its key: edges refer to it.
"""

import re
from collections.abc import Iterable, Iterator
from contextlib import suppress
from itertools import chain
from typing import Any, Final

import msgspec

from crdt.errors import InvalidError, decoder_message
from daemon.formats import jsonl
from daemon.formats.chunks import as_utf8, gathered
from daemon.formats.foreign import canvas
from daemon.formats.foreign.roam import RoamLinks
from daemon.formats.foreign.rows import IDS, FileGraph, taken_ends
from daemon.formats.foreign.whole_file import MAX_FILE_BYTES, ReadOptions, whole
from daemon.formats.graphml_names import found_name
from daemon.formats.json_size import has_too_many_values
from daemon.formats.records import Imported, RecordFailure
from fractality_client.messages import Message

_ARRAY: Final = re.compile(rb"(?:\xef\xbb\xbf)?\s*\[\s*[{\]]")
_LIST: Final = re.compile(rb"\s*\[")
_SECOND_LINE: Final = re.compile(rb"\s*\{[^\n]*\}[ \t\r]*\n\s*\{")
_STRICT: Final = re.compile(
    rb'(?>[^"NI-]++|-(?!I)|"(?>[^"\\\x00-\x1f]++|\\(?!u[dD]).)*+")*+'
)
_LENIENT: Final = re.compile(rb'NaN|-?Infinity|"(?>[^"\\]++|\\.)*+"', re.DOTALL)
"""A constant, or a string with a control character or a surrogate."""
_START_BYTES: Final = 256
_Parts = list[msgspec.Raw] | dict[str, msgspec.Raw]
"""Parts are decoded one by one: all at once would stop other threads for seconds."""
_GRAPH: Final[tuple[str, ...]] = ("nodes", "edges", "links")


def read(chunks: Iterable[bytes], reading: ReadOptions) -> Iterator[Imported]:
    """Yield the commands for a file; raise `InvalidError` if it is no JSON."""
    content = whole(chunks, reading)
    if not content.strip():
        return
    if _SECOND_LINE.match(content):
        yield from jsonl.read((content,))
        return
    parts = _parts(content)
    if isinstance(parts, list):
        yield from _objects({"item": parts}, reading)
        return
    lists = {n: _list(each) for n, each in parts.items() if _is_list(each)}
    graph = {name: lists[name] for name in _GRAPH if name in lists}
    if not graph and len(lists) == 1 and "children" not in lists:
        graph = {n: each for n, each in lists.items() if _ARRAY.match(parts[n])}
    if not graph:
        yield from _objects({"item": [msgspec.Raw(content)]} if parts else {}, reading)
        return
    if others := [name for name in parts if name not in graph]:
        shown = ", ".join(name[:40] for name in others[:10])
        reading.remarks.append(
            Message(
                "import.unknown_parts",
                "These are not nodes or edges, and were left out: {names}.",
                names=shown,
            )
        )
    if canvas.is_canvas(graph.get("nodes", ())):
        yield from canvas.commands(graph.get("nodes", ()), graph.get("edges", ()))
    else:
        yield from _objects(graph, reading)


def read_lines(chunks: Iterable[bytes], reading: ReadOptions) -> Iterator[Imported]:
    """Yield the commands for JSON Lines, or for an array that was saved as such."""
    parts = gathered(as_utf8(chunks), _START_BYTES)
    held = [next(parts, b"")]
    if _ARRAY.match(held[0]):
        size = len(held[0])
        while size <= MAX_FILE_BYTES and (part := next(parts, None)) is not None:
            held.append(part)
            size += len(part)
        try:
            array = _parts(whole(held, reading))
        except InvalidError:
            pass  # only its first line is an array, and is named as a fault
        else:
            yield from _objects({"item": [*map(msgspec.Raw, array)]}, reading)
            return
    yield from jsonl.read(chain(held, parts))


def _parts(content: bytes, *, is_repaired: bool = False) -> _Parts:
    if has_too_many_values(content, depth=1 if _LIST.match(content) else 2):
        raise InvalidError("file", jsonl.TOO_MANY_VALUES)
    try:
        parts: _Parts = msgspec.json.decode(content, type=_Parts)
    except msgspec.ValidationError:
        raise InvalidError(
            "file",
            Message("import.not_array_or_object", "must be a JSON array or object"),
        ) from None
    except RecursionError:
        raise InvalidError(
            "file", Message("import.nested_too_deeply", "it is nested too deeply")
        ) from None
    except msgspec.DecodeError as error:
        if not is_repaired:
            with suppress(InvalidError):
                return _parts(_repaired(content), is_repaired=True)
        byte = re.search(r"byte (\d+)", str(error))
        line = content.count(b"\n", 0, int(byte[1]) if byte else None) + 1
        raise InvalidError(f"line {line}", decoder_message(error)) from None
    return parts


def _repaired(content: bytes) -> bytes:
    """Convert JSON that only Python accepts to strict JSON, without a full decode."""
    repaired, done = bytearray(), 0
    while True:
        strict = _STRICT.match(content, done)
        end = strict.end() if strict else done
        repaired += content[done:end]
        odd = _LENIENT.match(content, end)
        if odd is None:
            return bytes(repaired + content[end:])
        repaired += msgspec.json.encode(jsonl.leniently_decoded(odd[0], ""))
        done = odd.end()


def _is_list(value: msgspec.Raw) -> bool:
    return bytes(memoryview(value)[:1]) == b"["


def _list(value: msgspec.Raw) -> list[msgspec.Raw]:
    return msgspec.json.decode(value, type=list[msgspec.Raw])


def _objects(
    lists: dict[str, list[msgspec.Raw]], reading: ReadOptions
) -> Iterator[Imported]:
    rows, roam = FileGraph(), RoamLinks()
    lines = jsonl.LineReader(rows.edges)
    for name, values in lists.items():
        for number, value in enumerate(values, 1):
            place, text = f"{name} {number}", bytes(value)
            if text.startswith(b'"'):
                text = b'{"text":%b}' % text
            try:
                fields = jsonl.decoded(text)
            except InvalidError as error:
                yield RecordFailure(place, error.detail)
                continue
            if _is_line(fields, is_in_graph=name in _GRAPH) and not _has_own_id(
                rows, fields
            ):
                yield from lines.commands(text, place)
            elif name != "nodes" and (ends := taken_ends(fields)):
                yield from rows.edge(*ends, fields, place)
            else:
                yield from _tree(rows, roam, fields, place)
    yield from roam.add_edges(rows, reading.remarks)
    yield from rows.edges.drain()
    yield from lines.exported_edges.drain()


def _is_line(fields: dict[str, Any], *, is_in_graph: bool) -> bool:
    if _has_children(fields) or ("source" in fields and "target" in fields):
        return False
    names = ("key", "fractality") if is_in_graph else ("key", "fractality", "text")
    return any(name in fields for name in names) or {"from", "to"} <= fields.keys()


def _has_own_id(rows: FileGraph, fields: dict[str, Any]) -> bool:
    """Whether a JSON object is a `text` record with an id that is not yet in `rows`."""
    name = found_name(fields, IDS)
    is_text = "text" in fields and fields.keys().isdisjoint(
        ("key", "from", "fractality")
    )
    return is_text and name is not None and not rows.has(str(fields[name]))


def _has_children(fields: dict[str, Any]) -> bool:
    children = fields.get("children")
    return isinstance(children, list) and all(isinstance(e, dict) for e in children)


def _tree(
    rows: FileGraph, roam: RoamLinks, top: dict[str, Any], place: str
) -> Iterator[Imported]:
    """Yield an object as a node, and its `children` below it."""
    waiting = [(top, "", 0)]
    while waiting:
        fields, parent, order = waiting.pop()
        children = fields.pop("children") if _has_children(fields) else []
        found = rows.node_of({**fields})
        if found is None:
            detail = Message(
                "import.object_without_id",
                "it has no id, key, label, name, title or text, and is not an edge",
            )
            yield RecordFailure(
                place,
                Message(
                    "import.object_skipped",
                    "an object was left out: {reason}",
                    reason=detail,
                ),
            )
        else:
            yield from rows.node(*found, place)
            roam.add(found[0].key, fields)
            if parent:
                yield from rows.child(parent, found[0].key, order)
            parent = found[0].key
        waiting += reversed([(e, parent, at) for at, e in enumerate(children, 1)])
