"""Stages nodes and edges that are new to the store, many at once.

A new device does this with its whole graph. So each step treats all nodes or all edges
before the next one begins. `write_batch` does the same for single ones,
whatever the store has of them.

Rule: a node that is staged here may have a row already, but only as a ghost.
"""

from collections.abc import Iterable, Sequence
from functools import cache, partial
from itertools import chain
from typing import Final

from crdt.envelopes.parsed_changes import ParsedShardChange
from crdt.graph import digest, energy
from crdt.graph.events import Event
from crdt.graph.records import UNLISTED, Edge, Node
from crdt.graph.schema import fold_edge, fold_node
from crdt.graph.shard_content import ShardContent, shard_content, split_key
from crdt.ids import NodeKey, is_edge_id
from crdt.index.adjacency import PRESENT
from crdt.index.graph_index import VISIBLE
from crdt.read_model.rows import node_state, read_edges
from crdt.replica.staging.write_batch import WriteBatch
from crdt.store.shards import new_shard
from crdt.yjs.profile import EDGES

_NO_ACCUMULATORS: Final = ()


def stage_new_shards(batch: WriteBatch, wholes: Sequence[ParsedShardChange]) -> None:
    """Stage shards that were empty until now, with all their nodes and edges."""
    shards = [new_shard(e.change.shard, e.change.update, e.creations) for e in wholes]
    batch.shards.install([shard for shard, _ in shards])
    nodes: dict[NodeKey, Node | None] = {}
    edges: list[Edge] = []
    for (shard, entries), whole in zip(shards, wholes, strict=True):
        content = shard_content(entries, shard.number, batch.keys.shard_secret)
        if whole.creations is None:
            _add_deleted(content, whole)
        counts = cache(content.edge_counts)
        for key, group in content.nodes.items():
            nodes[key] = fold_node(key, group, partial(_written, batch, key), counts)
        for (source, identity), group in content.edges.items():
            if (edge := fold_edge(source, identity, group)) is not None:
                edges.append(edge)
            elif is_edge_id(identity):
                batch.early.add(identity)
    # Keys with entries but no node get a row too, to record that the entries exist.
    batch.ensure_numbers([key for key, node in nodes.items() if node is None])
    found = [node for node in nodes.values() if node is not None]
    stage_edges(batch, edges, _stage_nodes(batch, found))


def _add_deleted(content: ShardContent, whole: ParsedShardChange) -> None:
    """Add the edges whose entries were all deleted, as by an erasure.

    If such an edge is made again, its entry has to be written after the deleted one.
    """
    places = (split_key(name, key) for name, key in whole.touched if name == EDGES)
    for source, identity, _ in filter(None, places):
        if identity is not None:
            content.edges.setdefault((source, identity), {})


def _written(batch: WriteBatch, key: NodeKey) -> int:
    """Return how many characters were ever written into the body of a node."""
    return batch.written(batch.ensure_number(key))


def _stage_nodes(batch: WriteBatch, nodes: Sequence[Node]) -> dict[str, int]:
    """Stage nodes; return their numbers."""
    known = len(batch.index.keys)
    plain: dict[int, Node] = {}
    others: list[tuple[int, Node]] = []
    numbers = batch.ensure_numbers([node.key for node in nodes])
    for node in nodes:
        number = numbers[node.key]
        if _is_plain(node) and not (number <= known and batch.has_more(number)):
            plain[number] = node
        else:
            others.append((number, node))
    _stage_plain(batch, plain)
    _count_revealed(batch, [number for number in plain if number <= known])
    for number, node in others:
        batch.set_new_node(number, node)
    return numbers


def stage_unknown_nodes(batch: WriteBatch, nodes: Sequence[Node]) -> dict[str, int]:
    """Stage ordinary visible nodes with distinct new keys; return their numbers."""
    keys = [node.key for node in nodes]
    numbers = batch.add_ghosts(keys)
    _stage_plain(batch, dict(zip(numbers, nodes, strict=True)))
    return dict(zip(keys, numbers, strict=True))


def _is_plain(node: Node) -> bool:
    """Whether a node is visible, and nothing but its own row depends on it."""
    return (
        node.deleted_ms is None
        and node.key not in UNLISTED
        and energy.network_of(node.key) is None
    )


def _stage_plain(batch: WriteBatch, nodes: dict[int, Node]) -> None:
    """Bulk-stage rows, energy, digest and events of new, ordinary visible nodes."""
    rows, totals = batch.rows, batch.totals_change
    rows.nodes.update(nodes)
    rows.changed_nodes.update(nodes)
    rows.texts.update(nodes)
    rows.authors.update(dict.fromkeys(nodes, batch.past.device))
    batch.past.note_new_nodes(nodes)
    if batch.origin is not None:
        batch.origins.update(dict.fromkeys(nodes, batch.origin))
    networks = {node.network for node in nodes.values()}
    half_lives = {name: batch.energy.half_life(name) for name in networks}
    now_ms = batch.now_ms
    rows.landmarks.update(
        {
            number: energy.total_landmarks(
                node.created_ms, half_lives[node.network], _NO_ACCUMULATORS, now_ms
            )
            for number, node in nodes.items()
        }
    )
    totals.nodes += len(nodes)
    key = batch.keys.digest_key
    totals.added += sum(digest.node_element(key, node) for node in nodes.values())
    batch.events += [Event("node.changed", node.key) for node in nodes.values()]


def _count_revealed(batch: WriteBatch, numbers: Sequence[int]) -> None:
    """Add to count and digest the edges that arrived before these nodes did."""
    edges, is_visible, totals = batch.index.edges, batch.is_visible, batch.totals_change
    found: set[int] = set()
    for number in numbers:
        count, total, end = batch.awaited.take(number)
        totals.edges += count
        totals.added += total
        if end > 1:
            both = *edges.outgoing(number), *edges.incoming(number)
            found.update([edge for edge in both if edge < end])
    staged = batch.rows.edges
    shown = [
        number
        for number in found
        if is_visible(edges.sources[number]) and is_visible(edges.targets[number])
    ]
    stored = [n for n in shown if n not in staged and edges.states[n] == PRESENT]
    counted = [staged[number] for number in shown if number in staged]
    counted += read_edges(batch.connection, batch.index, stored)
    present = [edge for edge in counted if not edge.is_deleted]
    totals.edges += len(present)
    totals.added += sum(digest.edge_element(batch.keys.digest_key, e) for e in present)


def stage_edges(
    batch: WriteBatch, edges: Sequence[Edge], numbers: dict[str, int]
) -> None:
    """Stage new edges. `numbers` maps keys to node numbers, and is extended."""
    unknown = [key for e in edges for key in (e.source, e.target) if key not in numbers]
    if unknown:
        # A checkpoint brings the nodes of these ghosts in the order of their shards. So
        # rows that are filled together lie side by side, and fewer pages change.
        numbers |= batch.ensure_numbers(unknown, is_by_shard=True)
    types = dict.fromkeys([edge.type for edge in edges], 0)
    types = {name: batch.ensure_edge_type(name) for name in types}
    sources = [numbers[edge.source] for edge in edges]
    targets = [numbers[edge.target] for edge in edges]
    new = batch.index.edges.add_all(sources, targets, [types[e.type] for e in edges])
    rows = batch.rows
    rows.new_edges += new
    rows.edges.update(zip(new, edges, strict=True))
    rows.changed_edges.update(new)
    _count_new_edges(batch, edges, sources, targets)
    batch.events += [
        Event(
            "edge.deleted" if edge.is_deleted else "edge.changed",
            edge.id,
            edge.source,
            edge.target,
            edge.type,
        )
        for edge in edges
    ]


def _count_new_edges(
    batch: WriteBatch,
    edges: Sequence[Edge],
    sources: Sequence[int],
    targets: Sequence[int],
) -> None:
    """Count edges whose two nodes are visible, and note which wait for a node."""
    hidden = hidden_nodes(batch, {*sources, *targets})
    elements = [digest.edge_element(batch.keys.digest_key, edge) for edge in edges]
    ends = [
        (element, source, target)
        for edge, element, source, target in zip(
            edges, elements, sources, targets, strict=True
        )
        if not edge.is_deleted
    ]
    shown = [e for e, s, t in ends if s not in hidden and t not in hidden]
    batch.totals_change.edges += len(shown)
    batch.totals_change.added += sum(shown)
    if len(shown) < len(ends):
        batch.awaited.add(
            (s if s in hidden else t, e)
            for e, s, t in ends
            if (s in hidden) != (t in hidden)
        )
        between = [(s, t) for _, s, t in ends if s in hidden and t in hidden]
        batch.awaited.forget(chain.from_iterable(between))


def hidden_nodes(batch: WriteBatch, numbers: Iterable[int]) -> set[int]:
    """Return those nodes that are not visible, with the changes of the batch."""
    staged, states = batch.rows.nodes, batch.index.states
    return {
        number
        for number in numbers
        if (node_state(staged[number]) if number in staged else states[number])
        != VISIBLE
    }
