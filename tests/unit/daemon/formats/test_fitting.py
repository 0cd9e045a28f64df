"""What other programs wrote is changed only as far as the graph demands."""

from typing import Any, Final

import msgspec
import pytest
from hypothesis import given
from hypothesis import strategies as st

from crdt.graph.commands import PutBody, PutEdge, PutNode
from crdt.graph.limits import check_label, check_metadata, check_name
from crdt.ids import MAX_BODY_BYTES, MAX_LABEL_BYTES, check_key
from daemon.formats.fitting import fitted_edge, fitted_node, fitting_key
from daemon.formats.records import RecordFailure
from tests.support.replicas.exported_graphs import metadatas

PLACE: Final = "line 7"
texts = st.text(st.characters(codec="utf-8"))


@given(
    texts.filter(bool),
    texts,
    texts,
    metadatas | st.dictionaries(texts, st.integers()),
)
def test_whatever_comes_fits(
    key: str, label: str, kind: str, metadata: dict[str, Any]
) -> None:
    """A node of any texts can be applied."""
    node = next(fitted_node(PutNode(key, label, kind, metadata), "", PLACE))

    assert isinstance(node, PutNode)
    check_key(node.key)
    check_label(node.label)
    check_name("type", node.type)
    check_metadata(node.metadata)


def test_what_fits_is_unchanged() -> None:
    """A node within its limits is given back as it is."""
    node = PutNode("a", "A\n", "t", {"x": [1]})

    assert [node, PutBody("a", "text")] == list(fitted_node(node, "text", PLACE))


def test_long_keys_stay_apart() -> None:
    """Keys that differ only far behind are two keys; the same is the same."""
    first, second = fitting_key("é" * 300 + "1"), fitting_key("é" * 300 + "2")

    assert first != second
    assert first == fitting_key("é" * 300 + "1")
    assert first.startswith("é" * 100)


def test_a_long_label_is_whole_in_the_text() -> None:
    """The label is its beginning; beside a text, the whole is in the metadata."""
    long = "é" * MAX_LABEL_BYTES
    short = "é" * (MAX_LABEL_BYTES // 2)
    node = PutNode("a", long)

    alone = list(fitted_node(node, "", PLACE))
    beside = list(fitted_node(node, "text", PLACE))

    assert [PutNode("a", short), PutBody("a", long)] == alone
    with_label = PutNode("a", short, metadata={"label": long})
    assert [with_label, PutBody("a", "text")] == beside


def test_fields_that_are_too_long() -> None:
    """The longest text becomes the body; what is left out is named."""
    text = "word " * 20_000
    metadata = {"x": 1, "vector": [0.123456789] * 9000, "text": text}

    failure, node, body = fitted_node(PutNode("a", "A", "t", metadata), "", PLACE)

    assert PutNode("a", "A", "t", {"x": 1}) == node
    assert PutBody("a", text) == body
    assert isinstance(failure, RecordFailure)
    assert "'vector' was left out" in failure.detail


def test_a_text_that_is_too_long_is_cut_and_named() -> None:
    """Its first part arrives."""
    failure, _, body = fitted_node(PutNode("a", "A"), "x" * 5_000_000, PLACE)

    assert PutBody("a", "x" * MAX_BODY_BYTES) == body
    assert isinstance(failure, RecordFailure)
    assert failure.place == PLACE


@pytest.mark.parametrize("kind", ["", "knows\nwell", "x" * 65])
def test_an_edge_keeps_a_type_that_is_none(kind: str) -> None:
    """A type is one short line; the whole one is in the metadata."""
    (edge,) = fitted_edge(PutEdge("a", "b", kind), PLACE)

    assert isinstance(edge, PutEdge)
    check_name("type", edge.type)
    assert edge.metadata == ({"type": kind} if kind else {})


def test_what_is_nested_deeply_becomes_text() -> None:
    """It is the JSON text of the value."""
    deep: list[object] = []
    for _ in range(70):
        deep = [deep]

    (node,) = fitted_node(PutNode("a", "A", metadata={"x": deep}), "", PLACE)

    assert isinstance(node, PutNode)
    assert deep == msgspec.json.decode(node.metadata["x"])
