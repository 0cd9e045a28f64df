"""Reads a graph: runs each query of this package with a connection and the index.

The queries themselves are in the files beside it, and meaning has a reader of its own.
A reader has a connection of its own and sees only committed states. Give each thread a
reader of its own. A thread that must not wait, such as an event loop, should only read
by key.
"""

from collections.abc import Iterable, Iterator
from itertools import islice

from crdt.errors import NotFoundError
from crdt.graph.pins import Pins, decode_pins
from crdt.graph.records import SHARED_STATE_KEY, Edge, Metadata, Node
from crdt.graph.scope import NodeScope
from crdt.ids import DeviceId, EdgeId, NodeKey
from crdt.index import traversal
from crdt.index.graph_index import VISIBLE
from crdt.index.nearness import NearbyNode, NearbyQuery, most_energetic
from crdt.read_model import tree
from crdt.read_model.conflicts import OpenConflict, read_conflicts
from crdt.read_model.history_reader import HistoryReader
from crdt.read_model.map_topics import is_subtopic, own_topics
from crdt.read_model.mind_map import MAX_TOPICS, MindMap, read_mind_map
from crdt.read_model.networks import (
    Network,
    check_network,
    read_days,
    read_networks,
)
from crdt.read_model.node_figures import (
    NodeFigures,
    numbers_of_missing,
    read_figures,
)
from crdt.read_model.node_lists import (
    RecentQuery,
    TimePlace,
    count_of_type,
    read_by_key,
    read_liveliest,
    read_recent,
)
from crdt.read_model.origins import count_minor
from crdt.read_model.past.undo_plan import StoredGraph
from crdt.read_model.past_energy import ActiveDay, active_days, energies_at
from crdt.read_model.rows import (
    read_edge,
    read_node,
    read_weight,
)
from crdt.read_model.search_reader import SearchReader
from crdt.read_model.stream_history import Trend, read_history, read_trends
from crdt.read_model.streams import Bucket, Point, mean_points
from crdt.store.bodies import body_updates_since, load_text
from crdt.store.sqlite_errors import store_errors
from crdt.store.unconfirmed_phrase import read_unconfirmed_phrase
from crdt.vectors import VersionVector
from fractality_client.messages import Message


class GraphReader(HistoryReader, SearchReader):
    """Reads one graph; each method sees one committed state."""

    def figures(self, keys: Iterable[str], now_ms: int) -> list[NodeFigures]:
        """Return the energy and last change of each node, including trashed ones."""
        with store_errors():
            return read_figures(self._connection, self._index, keys, now_ms)

    def missing_nodes(
        self, held: VersionVector, own: DeviceId, limit: int
    ) -> list[tuple[int, Node]]:
        """Return up to `limit` nodes whose last change is not covered by `held`.

        Each comes with its number, the latest change first. `own` is this device.
        """
        with store_errors():
            numbers = numbers_of_missing(self._connection, held, own, limit)
        found = self.numbered((), numbers)
        return sorted(found, key=lambda each: each[1].updated_ms, reverse=True)

    def atp(self, key: str, now_ms: int) -> float:
        """Return the energy of a node, 0 for an unknown one."""
        return self._index.atp(self._index.keys.number(key), now_ms)

    def nodes(
        self,
        *,
        limit: int,
        after: str = "",
        prefix: str = "",
        node_type: str | None = None,
        network: str | None = None,
        updated_since_ms: int | None = None,
        in_trash: bool = False,
        deleted_since_ms: int = 0,
    ) -> list[Node]:
        """Return nodes in key order, beginning after the key `after`.

        With `in_trash`, these are deleted ones, of whose deletion this device heard
        since `deleted_since_ms`.
        """
        with store_errors():
            return read_by_key(
                self._connection,
                NodeScope.of(node_type, network),
                (after, prefix),
                limit,
                updated_since_ms=updated_since_ms,
                deleted_since_ms=deleted_since_ms if in_trash else None,
            )

    def recent_nodes(
        self, query: RecentQuery, *, limit: int, after: TimePlace | None = None
    ) -> list[tuple[TimePlace, Node]]:
        """Return (cursor, node) pairs after the cursor `after`, the latest first."""
        with store_errors():
            return read_recent(
                self._connection, query, after, limit, has_indexes=self._has_indexes
            )

    def liveliest_nodes(
        self, now_ms: int, limit: int, *, is_written: bool = False
    ) -> list[Node]:
        """Return the most energetic nodes, in order. `is_written` excludes tags,
        placeholders and attachments.
        """
        with store_errors():
            return read_liveliest(
                self._connection, self._index, now_ms, limit, is_written=is_written
            )

    def branches(self, place: tree.TreePlace) -> list[tree.TreeBranch]:
        """Return the direct children of a folder or node in a tree, sorted by name."""
        with store_errors():
            return tree.read_branches(self._connection, self._index, place)

    def folders(self) -> list[str]:
        """Return the folders of all sources, at any depth."""
        with store_errors():
            return tree.read_folders(self._connection)

    def mind_map(self, key: str, limit: int | None = MAX_TOPICS) -> MindMap:
        """Return the tree below a visible node, or raise `NotFoundError`."""
        with store_errors(), self._connection:
            found = read_mind_map(self._connection, self._index, self.node(key), limit)
        return found  # noqa: RET504  # mypy assumes that a transaction hides errors

    def own_topics(self, key: str) -> list[Node]:
        """Return the topics that only a node's mind map has; raises `NotFoundError`."""
        number = self._index.keys.number(self.node(key).key)
        with store_errors():
            graph = StoredGraph(self._connection, self._index)
            return [*own_topics(graph, number).values()]

    def is_subtopic(self, node: Node) -> bool:
        """Whether a node is a topic of a mind map, but not its centre."""
        with store_errors():
            graph = StoredGraph(self._connection, self._index)
            return is_subtopic(graph, self._index.keys.number(node.key), node)

    def pins(self) -> Pins:
        """Return which nodes the person has pinned, and the template of a day."""
        return decode_pins(self.shared_state())

    def shared_state(self) -> Metadata:
        with store_errors():
            node = read_node(
                self._connection, self._index.keys.number(SHARED_STATE_KEY)
            )
        return {} if node is None else node.metadata

    def energies_at(self, time_ms: int, limit: int) -> list[tuple[int, float]]:
        """Return (number, ATP) of the nodes that were most energetic at a time."""
        with store_errors():
            return energies_at(self._connection, self._index, time_ms, limit)

    def active_days(
        self, since_ms: int, until_ms: int, *, by_node: bool
    ) -> list[ActiveDay]:
        """Return the days on which there were pulses, for each node or for all."""
        with store_errors():
            return active_days(self._connection, since_ms, until_ms, by_node=by_node)

    def unconfirmed_phrase(self) -> str | None:
        """Return the recovery phrase, None once the person has confirmed it."""
        with store_errors():
            return read_unconfirmed_phrase(self._connection)

    def conflicts(
        self, *, limit: int, key: str | None = None, after: tuple[str, str] = ("", "")
    ) -> list[OpenConflict]:
        """Return open conflicts after a (key, id): all, or those of one node."""
        with store_errors():
            return [*islice(read_conflicts(self._connection, key, after), limit)]

    def minor_nodes(self) -> int:
        """Return how many visible nodes are tags, placeholders and attachments."""
        with store_errors():
            return count_minor(self._connection)

    def edge(self, identity: EdgeId) -> Edge:
        """Return a visible edge, or raise `NotFoundError`."""
        number = self._index.edge_number(identity)
        if number and self._matches(number, (None, None), None):
            with store_errors():
                edge = read_edge(self._connection, self._index, number)
            if edge is not None:
                return edge
        message = Message("edge.not_found", "There is no edge '{id}'.", id=identity)
        raise NotFoundError(message)

    def count_of_type(self, node_type: str) -> int:
        """Return the number of visible nodes of a type other than the default one."""
        return count_of_type(self._connection, node_type)

    def edge_types(self, limit: int) -> list[str]:
        """Return up to `limit` edge types ever used, in order of first use."""
        return self._index.edge_types[1 : limit + 1]

    def edges(
        self,
        *,
        limit: int,
        after: int = 0,
        source: str | None = None,
        target: str | None = None,
        edge_type: str | None = None,
    ) -> list[tuple[int, Edge]]:
        """Return (number, edge) of visible edges numbered above `after`, in order."""
        index = self._index
        wanted = None if edge_type is None else index.edge_type_number(edge_type)
        if edge_type is not None and wanted is None:
            return []
        ends = tuple(
            None if key is None else index.keys.number(key) for key in (source, target)
        )
        found: list[tuple[int, Edge]] = []
        for number in self._edge_numbers(ends, after):
            if len(found) == limit:
                break
            if self._matches(number, ends, wanted):
                with store_errors():
                    edge = read_edge(self._connection, index, number)
                if edge is not None:
                    found.append((number, edge))
        return found

    def edges_between(
        self, key: str, others: Iterable[NodeKey]
    ) -> dict[NodeKey, list[Edge]]:
        """Map each of `others` to its visible edges from or to the node `key`."""
        wanted = {self._index.keys.number(other): other for other in others}
        found: dict[NodeKey, list[Edge]] = {}
        for number, other in self._index.links(self._visible(key)):
            if other in wanted and self._matches(number, (None, None), None):
                with store_errors():
                    edge = read_edge(self._connection, self._index, number)
                if edge is not None:
                    found.setdefault(wanted[other], []).append(edge)
        return found

    def attached(
        self, key: str, edge_type: str, *, limit: int, after: int = 0
    ) -> list[tuple[int, Node]]:
        """Return the nodes to which edges of one type lead from a visible node.

        Each comes with the number of its edge, in order, beginning after `after`.
        """
        self._visible(key)
        edges = self.edges(source=key, edge_type=edge_type, limit=limit, after=after)
        return [(number, self.node(edge.target)) for number, edge in edges]

    def neighbours(
        self,
        key: str,
        *,
        limit: int,
        depth: int = 1,
        direction: traversal.Direction = "both",
        edge_type: str | None = None,
        network: str | None = None,
    ) -> list[tuple[Node, int]]:
        """Return (node, distance), nearest first, or raise `NotFoundError`."""
        walk = traversal.nearby(
            self._index,
            self._visible(key),
            depth=depth,
            direction=direction,
            edge_type=edge_type,
            may_show=self._shown(network),
        )
        found: list[tuple[Node, int]] = []
        for number, distance in walk:
            if len(found) == limit:
                break
            found += [(node, distance) for node in self._present([number])]
        return found

    def most_energetic(
        self,
        key: str,
        walk: NearbyQuery,
        *,
        network: str | None,
        limit: int,
        now_ms: int,
    ) -> tuple[list[tuple[Node, NearbyNode]], bool]:
        """Return the most energetic nodes near a node, and whether that is all.

        Raises `NotFoundError`.
        """
        start = self._visible(key)
        with store_errors():
            found, is_complete = most_energetic(
                self._index,
                start,
                walk,
                weight=lambda edge: read_weight(self._connection, edge),
                may_show=self._shown(network) or (lambda _: True),
                now_ms=now_ms,
                limit=limit,
            )
        return [
            (node, near) for near in found for node in self._present([near.node])
        ], is_complete

    def networks(self, now_ms: int) -> list[Network]:
        """Return all networks, the default one first."""
        with store_errors():
            return read_networks(self._connection, self._index, now_ms)

    def network_days(
        self, network: str, since_ms: int, until_ms: int, limit: int
    ) -> list[Point]:
        """Return a network's mean energy per day, or raise `NotFoundError`."""
        with store_errors():
            check_network(self._connection, self._index, network)
            sums = read_days(self._connection, network, since_ms, until_ms, limit)
        return mean_points(sums)

    def path(
        self,
        start: str,
        goal: str,
        now_ms: int,
        max_cost: float | None,
        network: str | None = None,
    ) -> tuple[list[Node], float] | None:
        """Return (nodes from start to goal, cost), or None if there is no path.

        Raises `NotFoundError` if an end does not exist, `SearchBudgetError` if the
        search looked at too many nodes.
        """
        found = traversal.cheapest_path(
            self._index,
            self._visible(start),
            self._visible(goal),
            now_ms,
            max_cost=max_cost,
            may_show=self._shown(network),
        )
        return None if found is None else (self._present(found[0]), found[1])

    def body(self, key: str) -> str:
        """Return the long text of a visible node, empty if it has none."""
        number = self._visible(key)
        with store_errors():
            return load_text(self._connection, number)

    def body_updates_since(self, key: str, state_vector: bytes) -> tuple[bytes, bytes]:
        """Return a body's Yjs update since `state_vector`, and its own state vector.

        Raises `NotFoundError`, or `MalformedError` for an invalid `state_vector`.
        """
        number = self._visible(key)
        with store_errors():
            return body_updates_since(self._connection, number, state_vector)

    def stream(
        self, key: str, *, since_ms: int, until_ms: int, bucket: Bucket, limit: int
    ) -> list[Point]:
        """Return the energy history of a visible node, oldest first."""
        number = self._visible(key)
        with store_errors():
            return read_history(
                self._connection,
                self._home,
                number,
                since_ms,
                until_ms,
                bucket=bucket,
                limit=limit,
            )

    def trends(self, window_ms: int, now_ms: int) -> tuple[list[Trend], int]:
        """Return the nodes that rise, fall or burst, and how many tests were made."""
        with store_errors():
            return read_trends(self._connection, self._index, window_ms, now_ms)

    def _edge_numbers(self, ends: tuple[int | None, ...], after: int) -> Iterator[int]:
        source, target = ends
        edges = self._index.edges
        if source is not None:
            yield from (n for n in edges.outgoing(source) if n > after)
        elif target is not None:
            yield from (n for n in edges.incoming(target) if n > after)
        else:
            yield from range(after + 1, len(edges) + 1)

    def _matches(
        self, number: int, ends: tuple[int | None, ...], wanted: int | None
    ) -> bool:
        edges, states = self._index.edges, self._index.states
        source, target = edges.sources[number], edges.targets[number]
        return (
            edges.states[number] == 1
            and states[source] == VISIBLE
            and states[target] == VISIBLE
            and ends[0] in (None, source)
            and ends[1] in (None, target)
            and wanted in (None, edges.types[number])
        )
