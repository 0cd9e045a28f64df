"""Adapts a graph snapshot to the export formats, and counts the data they omit."""

from collections import Counter
from collections.abc import Callable, Collection, Iterator
from functools import cached_property

from msgspec.structs import replace

from crdt.graph.limits import format_accumulator
from crdt.graph.origin import origin_of, program_metadata, shown_metadata
from crdt.graph.pins import Pins, decode_pins
from crdt.graph.records import Edge, Node
from crdt.graph_layout.plan import named_regions
from crdt.ids import NodeKey, key_hash
from crdt.read_model.graph_snapshot import GraphSnapshot
from daemon.formats.markdown.attachments import ATTACHED
from daemon.formats.markdown.note_paths import describes_file
from daemon.formats.markdown.notes import LINK, TAGGED
from daemon.formats.records import ExportedNode, Omission

type OpenFile = Callable[[Node], tuple[int, Iterator[bytes]] | None]
"""Returns the size and bytes of a node's attachment; see `ExportedGraph.attachment`."""


class SnapshotToExport:
    """An `ExportedGraph`. Only one thread at a time may use it."""

    def __init__(self, snapshot: GraphSnapshot, open_file: OpenFile) -> None:
        """The snapshot must be open."""
        self._snapshot = snapshot
        self._open_file = open_file

    def nodes(self, *, with_bodies: bool) -> Iterator[ExportedNode]:
        pins = self._pins
        has_pins = bool(pins.pinned) or pins.template is not None
        for node, landmarks in self._snapshot.nodes():
            has_body = with_bodies and node.has_body
            hashed = key_hash(node.key) if has_pins else -1
            yield ExportedNode(
                replace(node, metadata=shown_metadata(node.metadata)),
                {format_accumulator(*at): value for at, value in landmarks.items()},
                self._snapshot.body(node.key) if has_body else None,
                origin_of(node),
                own=program_metadata(node.metadata),
                pinned_ms=pins.times_ms.get(hashed),
                is_template=hashed == pins.template,
                removed_links=self._removed_links.get(node.key, ()),
            )

    def edges(self) -> Iterator[Edge]:
        return self._snapshot.edges()

    def edges_from(self, key: NodeKey) -> Iterator[Edge]:
        return self._snapshot.edges_from(key)

    def attachment(self, node: Node) -> tuple[int, Iterator[bytes]] | None:
        """Return the size and the bytes of the file that a node describes."""
        return self._open_file(node)

    def left_out(self, kinds: Collection[Omission], now_ms: int) -> dict[Omission, int]:
        """Count the graph's data of each omitted kind, leaving out zero counts."""
        snapshot = self._snapshot
        counts = Counter[Omission](
            {
                "trash": snapshot.count_trash(now_ms),
                "history": snapshot.count_changes(),
                "region_names": named_regions(snapshot.land()),
                "circles": snapshot.count_circles(),
                "attachments": sum(map(describes_file, snapshot.nodes_of_files())),
            }
        )
        is_in_nodes = any(kind not in counts for kind in kinds)
        for each in self.nodes(with_bodies=False) if is_in_nodes else ():
            counts["texts"] += each.node.has_body
            counts["energy"] += bool(each.accumulators)
            counts["origins"] += each.origin is not None
            counts["pins"] += each.pinned_ms is not None
            counts["daily_template"] += each.is_template
        return {kind: counts[kind] for kind in kinds if counts[kind]}

    @cached_property
    def _pins(self) -> Pins:
        return decode_pins(self._snapshot.land())

    @cached_property
    def _removed_links(self) -> dict[NodeKey, list[tuple[str, str]]]:
        """Return the deleted derived edges by node, so that an import does not derive
        them again.
        """
        links: dict[NodeKey, list[tuple[str, str]]] = {}
        for edge in self._snapshot.removed_edges():
            if edge.type in (LINK, TAGGED, ATTACHED):
                links.setdefault(edge.source, []).append((edge.type, edge.target))
        return {key: sorted(each) for key, each in links.items()}
