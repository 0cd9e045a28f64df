"""The paths at which a relay shows the parts of its collective map."""

from urllib.parse import urlencode

from consensus.collective.collective_nodes import CollectiveNode


def node_path(node: CollectiveNode) -> str:
    """Return the page of a node."""
    return f"/map/{node.id.hex()}"


def inputs_path(node: CollectiveNode) -> str:
    """Return where the relay has the inputs of a node."""
    return f"/v1/map/nodes/{node.id.hex()}/inputs"


def branch_path(branch: int) -> str:
    """Return the page of a branch."""
    return f"/map/topics/{branch}"


def cell_path(cell: int, chosen: CollectiveNode | None = None) -> str:
    """Return the page of a cell, on which one node can be marked."""
    return f"/map/cells/{cell}" + (f"?node={chosen.id.hex()}" if chosen else "")


def search_path(words: str, after: str) -> str:
    """Return a later page of a search."""
    return f"/map/search?{urlencode({'words': words, 'after': after})}"
