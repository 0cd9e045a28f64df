"""Says what needs another look after some actions."""

import msgspec

from crdt.ids import NodeKey


class Followup(msgspec.Struct):
    """The cycle queues all of it."""

    nodes: set[NodeKey] = set()
    """Nodes that are reloaded from the graph, and then planned again."""
    replan: set[NodeKey] = set()
    """Nodes that are only planned again, as nothing but their files has changed."""
    changing: list[str] = []
    """Files that have to settle first."""
    settled: list[str] = []
    pending: dict[NodeKey, str] = {}
    """Nodes that wait for the worker, and for which path."""
    left_out: dict[str, str | None] = {}
    """Why files cannot be taken into the graph; None while that is not known."""
    must_walk: bool = False
    """Whether a file was not as expected. It may be another one, and the system has not
    told yet that this has a new name."""
