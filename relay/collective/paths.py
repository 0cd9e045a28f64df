"""The paths at which a relay shows the parts of its collective map."""

from urllib.parse import urlencode

from consensus.collective.collective_nodes import CollectiveNode


def node_path(node: CollectiveNode) -> str:
    return f"/map/{node.id.hex()}"


def inputs_path(node: CollectiveNode) -> str:
    """Return the URL path of the inputs from which a node was computed."""
    return f"/v1/map/nodes/{node.id.hex()}/inputs"


def branch_path(branch: int) -> str:
    return f"/map/topics/{branch}"


def cell_path(cell: int, chosen: CollectiveNode | None = None) -> str:
    """Return the URL path of a cell's page, with the node `chosen` highlighted."""
    return f"/map/cells/{cell}" + (f"?node={chosen.id.hex()}" if chosen else "")


def search_path(words: str, after: str) -> str:
    """Return the URL path of the search results that follow the cursor `after`."""
    return f"/map/search?{urlencode({'words': words, 'after': after})}"
