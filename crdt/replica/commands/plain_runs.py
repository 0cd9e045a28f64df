"""Creates the nodes and edges of many commands at once, as in an import.

All commands of a run are checked first. Then nothing needs to be read or merged, and
each step treats all of them before the next one begins.

Rule: all that comes of a run is as if its commands were carried out one by one. If one
is refused, or does more than create one new node or edge, nothing is staged here.
"""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from itertools import groupby
from typing import Final

from crdt.envelopes.payload import ShardChange
from crdt.errors import InvalidError, RefusedError
from crdt.graph import limits
from crdt.graph.commands import Executable, PutEdge, PutNode
from crdt.graph.energy import KEY_PREFIX
from crdt.graph.records import UNLISTED, Edge, Node
from crdt.graph.schema import (
    edge_prefix,
    new_edge_value,
    new_node_entry,
    node_prefix,
)
from crdt.ids import (
    NodeKey,
    ShardNumber,
    check_key,
    edge_id,
    shard_of,
)
from crdt.index.graph_index import GraphIndex
from crdt.replica.commands.outcome import Outcome
from crdt.replica.commands.source_items import carry_out
from crdt.replica.staging.new_content import (
    hidden_nodes,
    stage_edges,
    stage_unknown_nodes,
)
from crdt.replica.staging.write_batch import PIECE_CHARACTERS, WriteBatch
from crdt.store.entry_masks import Entry
from crdt.yjs.profile import EDGES, NODES

LEAST_RUN: Final = 16
"""Minimum number of commands for the bulk path; fewer are faster one by one."""
_CREATIONS: Final = PutNode, PutEdge
type _EdgeName = tuple[NodeKey, str, NodeKey]
"""(source, type, target)."""


def carry_out_all(
    batch: WriteBatch, commands: Iterable[Executable], request: bytes | None
) -> list[Outcome | RefusedError]:
    """Stage commands in order; those of one `request` are undone together."""
    outcomes: list[Outcome | RefusedError] = []
    for are_creations, found in groupby(
        commands, lambda each: type(each) in _CREATIONS
    ):
        run = list(found)
        if are_creations and request is not None and len(run) >= LEAST_RUN:
            batch.past.begin(request)
            if created := _create_all(batch, run):
                outcomes += created
                continue
        for command in run:
            batch.past.begin(request)
            try:
                outcomes.append(carry_out(batch, command))
            except RefusedError as refusal:
                outcomes.append(refusal)
    return outcomes


def _create_all(batch: WriteBatch, run: Sequence[Executable]) -> list[Outcome] | None:
    """Stage the nodes and edges of all commands, or return None and stage nothing."""
    put_nodes = [each for each in run if isinstance(each, PutNode)]
    put_edges = [each for each in run if isinstance(each, PutEdge)]
    keys = [NodeKey(each.key) for each in put_nodes]
    if not (_are_valid(put_nodes, put_edges) and _are_new(batch.index, keys)):
        return None
    numbers = _earlier_ends(batch, run)
    if numbers is None:
        return None
    now_ms = batch.now_ms
    edges = _new_edges(batch, put_edges, numbers)
    nodes = [
        Node(key, each.label, each.type, each.metadata, each.network, now_ms, now_ms, 1)
        for key, each in zip(keys, put_nodes, strict=True)
    ]
    if edges is None or not _write(batch, nodes, edges):
        return None
    first = len(batch.events)
    numbers |= stage_unknown_nodes(batch, nodes)
    stage_edges(batch, edges, numbers)
    batch.past.note_new_edges([numbers[each.source] for each in edges], edges)
    batch.events[first:] = _in_order(run, batch.events[first:], len(nodes))
    return [Outcome(each.key, is_created=True) for each in batch.events[first:]]


def _in_order[Item](
    run: Sequence[Executable], found: list[Item], nodes: int
) -> list[Item]:
    """Put results that list `nodes` nodes and then the edges into command order."""
    of_nodes, of_edges = iter(found[:nodes]), iter(found[nodes:])
    return [next(of_nodes if isinstance(each, PutNode) else of_edges) for each in run]


def _earlier_ends(
    batch: WriteBatch, run: Sequence[Executable]
) -> dict[str, int] | None:
    """Return the numbers of the existing nodes that the commands' edges connect, by
    key; None if one is missing or not visible.
    """
    made: set[str] = set()
    needed: dict[NodeKey, None] = {}
    for command in run:
        if isinstance(command, PutNode):
            made.add(command.key)
        elif isinstance(command, PutEdge):
            for end in command.source, command.target:
                if end not in made:
                    needed[NodeKey(end)] = None
    numbers = batch.index.keys.find_all(needed)
    is_missing = len(numbers) < len(needed) or hidden_nodes(batch, numbers.values())
    return None if is_missing else numbers


def _new_edges(
    batch: WriteBatch, run: Sequence[PutEdge], numbers: Mapping[str, int]
) -> list[Edge] | None:
    """Return the edges of commands, None if one of them is not new."""
    names = [(NodeKey(each.source), each.type, NodeKey(each.target)) for each in run]
    if _has_edge(batch.index, names, numbers):
        return None
    ids, now_ms = [edge_id(*name) for name in names], batch.now_ms
    if len(set(ids)) < len(ids) or batch.early.has_any(ids):
        return None
    return [
        Edge(
            identity, source, target, kind, each.weight + 0.0, each.metadata, now_ms, 1
        )
        for identity, (source, kind, target), each in zip(ids, names, run, strict=True)
    ]


def _are_valid(nodes: Iterable[PutNode], edges: Iterable[PutEdge]) -> bool:
    """Whether all values are within their limits, but for the ends of edges."""
    try:
        for node in nodes:
            check_key(node.key)
            limits.check_node(node)
        for edge in edges:
            limits.check_name("type", edge.type)
            limits.check_metadata(edge.metadata)
            limits.checked_weight(edge.weight)
    except InvalidError:
        return False
    return True


def _are_new(index: GraphIndex, keys: Sequence[NodeKey]) -> bool:
    """Whether all keys are distinct, unused and not reserved."""
    distinct = dict.fromkeys(keys)
    return (
        len(distinct) == len(keys)
        and distinct.keys().isdisjoint(UNLISTED)
        and not [key for key in keys if key.startswith(KEY_PREFIX)]
        and not index.keys.find_all(distinct)
    )


def _has_edge(
    index: GraphIndex, names: Iterable[_EdgeName], numbers: Mapping[str, int]
) -> bool:
    """Whether the index has one of these edges, in any state."""
    return any(
        index.find_edge(numbers[source], kind, numbers[target])
        for source, kind, target in names
        if source in numbers and target in numbers
    )


def _write(batch: WriteBatch, nodes: Sequence[Node], edges: Sequence[Edge]) -> bool:
    """Write new nodes and edges into their shards. If a shard's update would be too
    large, write nothing and return False.
    """
    found = _entries_by_shard(batch, nodes, edges)
    for entries in found.values():
        if sum(len(name) + len(value) for _, name, value in entries) > PIECE_CHARACTERS:
            return False
    for number, entries in found.items():
        batch.created.append(ShardChange(number, batch.shards.create(number, entries)))
    return True


def _entries_by_shard(
    batch: WriteBatch, nodes: Sequence[Node], edges: Sequence[Edge]
) -> Mapping[ShardNumber, list[Entry]]:
    secret = batch.keys.shard_secret
    found: defaultdict[ShardNumber, list[Entry]] = defaultdict(list)
    for node in nodes:
        suffix, value = new_node_entry(node, batch.client_id)
        name = node_prefix(node.key) + suffix
        found[shard_of(secret, node.key)].append((NODES, name, value))
    for edge in edges:
        name, value = edge_prefix(edge.source, edge.id), new_edge_value(edge)
        found[shard_of(secret, edge.source)].append((EDGES, name, value))
    return found
