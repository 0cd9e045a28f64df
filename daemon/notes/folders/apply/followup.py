"""The work that remains after applying a plan."""

import msgspec

from crdt.ids import NodeKey


class Followup(msgspec.Struct):
    """The files and nodes that the cycle must queue again after applying a plan."""

    nodes: set[NodeKey] = set()
    """Nodes that are reloaded from the graph, and then planned again."""
    replan: set[NodeKey] = set()
    """Nodes that are only planned again, as nothing but their files has changed."""
    changing: list[str] = []
    """Files that are still being written."""
    settled: list[str] = []
    pending: dict[NodeKey, str] = {}
    """Nodes that wait for the attachment worker, each with its path."""
    left_out: dict[str, str | None] = {}
    """By path, why a file cannot be merged into the graph; None while unknown."""
    must_walk: bool = False
    """Whether a full scan is needed: a file was not as expected, perhaps because of a
    rename that was not reported yet.
    """
