"""All visible edges of one type at once, for trees of a whole graph."""

import numpy as np
from numpy.typing import ArrayLike

from crdt.index.adjacency import PRESENT
from crdt.index.graph_index import VISIBLE, GraphIndex


class EdgesOfType:
    """The edges of one type, oriented from parents to children."""

    def __init__(
        self,
        index: GraphIndex,
        edge_type: str,
        *,
        leads_up: bool,
        among: ArrayLike | None = None,
    ) -> None:
        """With `leads_up`, the target of an edge is the parent.

        With `among`, only edges between the nodes with these numbers count.
        """
        edges = index.edges
        # The owner's thread cannot add edges while an array shares their memory: copy.
        is_present = np.frombuffer(bytes(edges.states), np.uint8) == PRESENT
        columns = [each[:] for each in (edges.sources, edges.targets, edges.types)]
        count = min(len(is_present), *map(len, columns))
        sources, targets, types = (np.array(each[:count], np.intp) for each in columns)
        is_visible = np.frombuffer(bytes(index.states), np.uint8) == VISIBLE
        chosen = is_present[:count] & (types == index.edge_type_number(edge_type))
        chosen &= np.maximum(sources, targets) < len(is_visible)
        sources, targets = sources[chosen], targets[chosen]
        shown = is_visible[sources] & is_visible[targets] & (sources != targets)
        if among is not None:
            shown &= np.isin(sources, among) & np.isin(targets, among)
        ends = sources[shown], targets[shown]
        self._above, self._below = ends[::-1] if leads_up else ends
        self._counts = np.bincount(self._above)

    def tops(self) -> list[int]:
        """Return the nodes that have children but no parent."""
        return self.without_above(np.flatnonzero(self._counts))

    def without_above(self, nodes: ArrayLike) -> list[int]:
        """Return the given nodes that have no parent, in the same order."""
        given = np.asarray(nodes, np.intp)
        found: list[int] = given[~np.isin(given, self._below, kind="table")].tolist()
        return found

    def below(self, node: int) -> list[int]:
        """Return the children of a node."""
        found: list[int] = self._below[self._above == node].tolist()
        return found

    def count(self, node: int) -> int:
        """Return how many children a node has."""
        return int(self._counts[node]) if node < len(self._counts) else 0
