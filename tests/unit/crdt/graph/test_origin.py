"""Where a node comes from is known to the program only."""

from typing import Any

import pytest
from msgspec.structs import replace

from crdt.errors import InvalidError
from crdt.graph.limits import check_metadata, is_metadata_name
from crdt.graph.origin import (
    Origin,
    as_become,
    became,
    origin_of,
    program_metadata,
    shown_metadata,
    with_origin,
)
from crdt.graph.records import Node
from crdt.ids import NodeKey


def node(metadata: dict[str, Any]) -> Node:
    return Node(NodeKey("a"), "A", "note", metadata, "default", 1, 1, 1)


def test_an_origin_is_kept_but_not_shown() -> None:
    """An origin comes back as it was set, beside metadata that stay as they are."""
    for origin in (
        Origin("notes", "tea.md"),
        Origin("notes", "tea.md", "a:  1\n", "bom crlf"),
        Origin("notes", "tea.md", ""),
    ):
        metadata = with_origin({"tea": "green"}, origin)
        assert origin_of(node(metadata)) == origin
        assert shown_metadata(metadata) == {"tea": "green"}
        assert {"tea": "green"} | program_metadata(metadata) == metadata
        assert with_origin(metadata, None) == {"tea": "green"}


@pytest.mark.parametrize("value", [1, [], {"source": "a"}, {"source": 1, "item": 2}])
def test_a_strange_origin_is_none(value: object) -> None:
    """What another device wrote in its place is no fault."""
    assert origin_of(node({".fractality/origin": value})) is None


def test_no_node_became_itself() -> None:
    """A node in the trash names another one that has all of it, or none."""
    for key, taker in (("b", "b"), ("a", None)):
        deleted = replace(node(as_become({}, NodeKey(key))), deleted_ms=2)
        assert became(deleted) == taker


def test_nobody_else_sets_what_belongs_to_the_program() -> None:
    """Metadata from outside have no name of the program."""
    with pytest.raises(InvalidError, match="are reserved"):
        check_metadata({".fractality/origin": None})
    assert not is_metadata_name(".fractality/origin")
