"""JSON Lines keeps a graph whole, reads a person's own data and names its faults."""

import json
import tracemalloc
from itertools import chain

import pytest
from hypothesis import given
from hypothesis import strategies as st

from crdt.errors import InvalidError
from crdt.graph.commands import ImportEdge, ImportNode, PutBody, PutEdge, PutNode
from crdt.graph.records import Edge, Node
from crdt.ids import EdgeId, NodeKey
from daemon.formats import jsonl
from daemon.formats.records import ExportedNode, IfAbsent, RecordFailure
from tests.support.replicas.exported_graphs import (
    MemoryGraph,
    content_of,
    graphs,
    imported,
)

HEADER = b'{"fractality": "export", "version": 1}\n'


@given(graphs())
def test_an_import_of_an_export_is_the_same_graph(graph: MemoryGraph) -> None:
    """Nodes, times, versions, energy, bodies and edges come back exactly."""
    assert content_of(graph) == imported(jsonl.read(jsonl.write(graph)))


@given(graphs(), st.integers(1, 50))
def test_chunk_borders_mean_nothing(graph: MemoryGraph, size: int) -> None:
    """However the bytes are cut, the same commands come out."""
    data = b"".join(jsonl.write(graph))
    cut = [data[at : at + size] for at in range(0, len(data), size)]

    assert list(jsonl.read([data])) == list(jsonl.read(cut))


def test_edges_wait_for_the_nodes() -> None:
    """Edges come out after every node, wherever their lines stand."""
    lines = b'{"from": "a", "to": "b"}\n{"key": "a"}\n{"key": "b"}'

    assert [
        PutNode(key="a", label="a"),
        PutNode(key="b", label="b"),
        PutEdge(source="a", target="b"),
    ] == list(jsonl.read([lines]))


def test_a_list_of_edges_has_nodes() -> None:
    """A key that no line has becomes a node, unless the graph has one of this key."""
    lines = b'{"from": "a", "to": "b"}\n{"from": "b", "to": "a"}'

    assert [
        IfAbsent(PutNode("a", "a"), is_item=True),
        IfAbsent(PutNode("b", "b"), is_item=True),
        PutEdge("a", "b"),
        PutEdge("b", "a"),
    ] == list(jsonl.read([lines]))


def test_a_line_of_an_export_keeps_its_history() -> None:
    """The fields of a node and an edge line, as documented."""
    lines = HEADER + (
        b'{"key":"a","label":"A","type":"note","metadata":{"x":1},"network":"work",'
        b'"created_at":"2026-01-02T03:04:05.678Z","updated_at":"2026-01-02T03:04:06Z",'
        b'"version":7,"accumulators":{"dev":1.5},"body":"text","later":true}\n'
        b'{"from":"a","to":"a","type":"sees","weight":2,"metadata":{},'
        b'"created_at":"1970-01-01T01:00:00.001+01:00"}\n'
    )

    assert [
        ImportNode(
            key="a",
            label="A",
            type="note",
            metadata={"x": 1},
            network="work",
            created_ms=1767323045678,
            updated_ms=1767323046000,
            version=7,
            accumulators={"dev": 1.5},
        ),
        PutBody(key="a", text="text", keeps_time=True),
        ImportEdge(source="a", target="a", type="sees", weight=2.0, created_ms=1),
    ] == list(jsonl.read([lines]))


def test_names_of_a_persons_own_file_become_metadata() -> None:
    """Without a header nothing that a line says is dropped."""
    lines = (
        b'\xef\xbb\xbf{"key": "a", "colour": "red", "metadata": {"x": 1}}\r\n\r\n'
        b'{"from": "a", "to": "a", "note": "n"}'
    )

    assert [
        PutNode(key="a", label="a", metadata={"colour": "red", "x": 1}),
        PutEdge(source="a", target="a", metadata={"note": "n"}),
    ] == list(jsonl.read([lines]))


def test_a_text_line_gets_a_key_from_all_it_says() -> None:
    """The same line is the same node; another author's same words are another."""
    said = [{"text": "hi", "by": "x"}, {"by": "x", "text": "hi"}, {"text": "hi"}]
    lines = "\n".join(json.dumps(line) for line in said).encode()

    first, second, third = list(jsonl.read([lines]))

    assert isinstance(first, PutNode)
    assert first == second
    assert first != third
    assert (first.label, first.metadata) == ("hi", {"by": "x"})
    assert first.key.startswith("line-")


def test_a_long_text_keeps_its_whole_in_the_body() -> None:
    """A text that no label can hold is cut there and whole in the body."""
    text = "two\nlines \x07" + "é" * 3000

    node, body = list(jsonl.read([json.dumps({"text": text}).encode()]))

    assert isinstance(node, PutNode)
    assert node.label.startswith("two lines é")
    assert len(node.label.encode()) <= 4096
    assert PutBody(key=node.key, text=text) == body


@pytest.mark.parametrize(
    ("line", "detail"),
    [
        (b'{"what": 1}', "must have 'key'"),
        (b"[1]", "must be a JSON object"),
        (b'{"key": "a",}', "trailing comma"),
        (b"{", "truncated"),
        (b'{"key": [1]}', "Expected `str`"),
        (b'{"key": "\xff"}', "UTF-8"),
        (b'{"key": "a", "metadata": ' + b"[" * 150_000, "nested too deeply"),
        (b'{"text": 1}', "must be a string"),
        (b'{"key": ""}', "its key is empty"),
        (b'{"from": "fine", "to": ""}', "only one end"),
        (b"x" * (jsonl.MAX_LINE_BYTES + 1), "longer"),
    ],
    ids=range(11),
)
def test_a_line_that_cannot_be_read_costs_no_other(line: bytes, detail: str) -> None:
    """It is named with its number and the reason; the lines around it arrive."""
    lines = b'\n{"key": "fine"}\n' + line + b'\n{"key": "too"}'

    first, failure, last = jsonl.read([lines])

    assert (first, last) == (PutNode("fine", "fine"), PutNode("too", "too"))
    assert isinstance(failure, RecordFailure)
    assert failure.place == "line 3"
    assert detail in failure.detail


@pytest.mark.parametrize(
    ("line", "detail"),
    [
        (b'{"fractality": "export", "version": 2}', "Update Fractality"),
        (b'{"fractality": "backup", "version": 1}', "not an exported graph"),
        (b'{"fractality": "export"}', "missing required field"),
    ],
)
def test_a_file_of_another_version_is_refused(line: bytes, detail: str) -> None:
    """The error names the line; what stands before it arrives, edges too."""
    items = jsonl.read([b'{"key":"a"}\n{"from":"a","to":"a"}\n' + line + b"\n{}"])

    assert [PutNode("a", "a"), PutEdge("a", "a")] == [next(items), next(items)]
    with pytest.raises(InvalidError, match=detail) as fault:
        next(items)
    assert fault.value.field == "line 3"


def test_a_file_of_another_kind_is_not_read_to_its_end() -> None:
    """If no line of the beginning can be read, the others are not tried."""
    table = iter([b"name,age\n"] * 1000)

    with pytest.raises(InvalidError, match=r"line 20: .*another kind"):
        list(jsonl.read(table))

    assert next(table, None) is not None


@pytest.mark.parametrize(
    ("line", "metadata"),
    [
        ('{"key": 1, "label": 2.5, "type": "t"}', {}),
        ('{"key": "1", "label": "2.5", "type": "t", "version": "x"}', {"version": "x"}),
        (
            '{"key": "1", "label": "2.5", "type": "t", "created_at": "soon"}',
            {"created_at": "soon"},
        ),
        ('{"key": "1", "label": "2.5", "type": "t", "metadata": 3}', {"metadata": 3}),
        ('{"key": "1", "label": "2.5", "type": "t", "x": NaN}', {"x": "nan"}),
    ],
)
def test_one_odd_field_does_not_cost_the_line(
    line: str, metadata: dict[str, object]
) -> None:
    """In a person's own file, what does not fit a field becomes metadata."""
    expected = PutNode(key="1", label="2.5", type="t", metadata=metadata)

    assert [expected] == list(jsonl.read([line.encode()]))


def test_half_a_character_is_replaced() -> None:
    """Programs that cut texts leave half of a pair; both halves are one character."""
    lines = rb'{"key": "a", "label": "cut \ud83d"}' + b"\n"
    lines += rb'{"key": "b", "label": "\ud83d\ude00 \ud83d"}'

    assert ["cut \ufffd", "😀 \ufffd"] == [
        each.label for each in jsonl.read([lines]) if isinstance(each, PutNode)
    ]


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16", "utf-32"])
@pytest.mark.parametrize("size", [1, 1000])
def test_other_encodings_are_read_by_their_mark(encoding: str, size: int) -> None:
    """Wherever the chunks end."""
    data = '{"key": "é"}\r\n{"key": "😀"}\r\n'.encode(encoding)
    chunks = (data[start : start + size] for start in range(0, len(data), size))

    assert [PutNode("é", "é"), PutNode("😀", "😀")] == list(jsonl.read(chunks))


def test_an_endless_line_is_not_held() -> None:
    """A line above the limit takes no memory while its end is looked for."""
    chunk = b"x" * 1024 * 1024
    endless = chain((chunk for _ in range(200)), [b'\n{"key": "a"}'])
    tracemalloc.start()
    try:
        failure, node = jsonl.read(endless)
        peak = tracemalloc.get_traced_memory()[1]
    finally:
        tracemalloc.stop()

    assert isinstance(failure, RecordFailure)
    assert PutNode("a", "a") == node
    assert peak < 3 * jsonl.MAX_LINE_BYTES


def test_what_an_export_looks_like() -> None:
    """The bytes as documented: they are other programs' to read, and must stay."""
    node = Node(NodeKey("é"), "É\n", "note", {"x": [1]}, "work", 0, 1, 7)
    edge = Edge(EdgeId(""), node.key, node.key, "sees", 0.5, {}, 2, 1)
    graph = MemoryGraph([ExportedNode(node, {"dev": 1.5}, "text")], [edge])

    assert (
        '{"fractality":"export","version":1}\n'
        '{"key":"é","label":"É\\n","type":"note","metadata":{"x":[1]},"network":"work",'
        '"created_at":"1970-01-01T00:00:00.000Z",'
        '"updated_at":"1970-01-01T00:00:00.001Z",'
        '"version":7,"accumulators":{"dev":1.5},"body":"text"}\n'
        '{"from":"é","to":"é","type":"sees","weight":0.5,"metadata":{},'
        '"created_at":"1970-01-01T00:00:00.002Z"}\n'
    ) == b"".join(jsonl.write(graph)).decode()
