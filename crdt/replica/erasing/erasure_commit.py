"""Stages an erasure: one ordinary commit that deletes entries and letters."""

from collections import defaultdict
from collections.abc import Container, Iterable, Iterator

from crdt.envelopes.payload import ShardChange
from crdt.graph.derived import is_derived
from crdt.graph.erasure import (
    MARKER,
    PLAIN_MARKER,
    erased_entries,
    present_edge_entries,
    present_entries,
    without_first_values,
)
from crdt.graph.records import TAG_PREFIX, Node
from crdt.graph.schema import SEPARATOR, edge_prefix, fold_edge, node_prefix
from crdt.graph.shard_content import AllEntries, ShardContent, shard_content
from crdt.graph.withholding import is_former_tag, withheld_entries
from crdt.ids import NodeKey, ShardNumber, shard_of
from crdt.replica.merge import stage_difference
from crdt.replica.staging.write_batch import WriteBatch
from crdt.store.entry_masks import EntryKey
from crdt.store.erasures import ErasureKind
from crdt.yjs.profile import EDGES, NODES


def stage_erasure(batch: WriteBatch, nodes: Iterable[Node], kind: ErasureKind) -> None:
    """Stage the erasure of nodes. The batch has staged nothing else."""
    by_shard = defaultdict[ShardNumber, list[Node]](list)
    targets = defaultdict[ShardNumber, set[tuple[NodeKey, str]]](set)
    for node in nodes:
        by_shard[shard_of(batch.keys.shard_secret, node.key)].append(node)
        if kind is not ErasureKind.VERSIONS:
            for place in _incoming(batch, node):
                targets[shard_of(batch.keys.shard_secret, place[0])].add(place)
    for shard in sorted({*by_shard, *targets}):
        before = batch.held_entries(shard)
        content = shard_content(before, shard, batch.keys.shard_secret)
        held = _flat(content)
        for node in by_shard.get(shard, ()):
            _erase(batch, content, node, kind)
            # Even an unchanged base is written anew: a concurrent erasure deletes the
            # old one, and would leave the node without any.
            for suffix in (e for e in content.nodes[node.key] if e.startswith("@")):
                held.pop((NODES, node_prefix(node.key) + suffix), None)
        for edge in [each for each in content.edges if each in targets[shard]]:
            del content.edges[edge]
            content.nodes[edge[0]].setdefault(f"{MARKER}0", PLAIN_MARKER)
        _write(batch, shard, before, held, _flat(content))
    if kind is not ErasureKind.VERSIONS:
        for node in (each for some in by_shard.values() for each in some):
            batch.write_text(batch.index.keys.number(node.key), node.key, lambda _: "")


def stage_new_bases(batch: WriteBatch, shard: ShardNumber) -> None:
    """Rewrite a shard's nodes without their former labels, properties and tags."""
    before = batch.held_entries(shard)
    content = shard_content(before, shard, batch.keys.shard_secret)
    held = _flat(content)
    nodes = (batch.node(batch.index.keys.number(key)) for key in content.nodes)
    former = {node.key for node in nodes if node and is_former_tag(node)}
    _drop_tags(content, former)
    for key in former:
        del content.nodes[key]
    for key, entries in content.nodes.items():
        new = content.nodes[key] = without_first_values(key, entries, batch.client_id)
        # As in an erasure: another device may delete the old base at the same time.
        for suffix in (e for e in new if e.startswith("@") and new != entries):
            held.pop((NODES, node_prefix(key) + suffix), None)
    _write(batch, shard, before, held, _flat(content))


def stage_withholding(batch: WriteBatch, nodes: Iterable[Node]) -> None:
    """Take the content of trashed nodes out of the shards and bodies."""
    by_shard = defaultdict[ShardNumber, list[Node]](list)
    for node in nodes:
        by_shard[shard_of(batch.keys.shard_secret, node.key)].append(node)
    for shard, some in sorted(by_shard.items()):
        before = batch.held_entries(shard)
        content = shard_content(before, shard, batch.keys.shard_secret)
        held, edges = _flat(content), content.edge_counts()
        for node in some:
            written = batch.written(batch.index.keys.number(node.key)) + edges[node.key]
            entries = content.nodes[node.key]
            content.nodes[node.key] = withheld_entries(
                node, entries, batch.client_id, written
            )
        _drop_tags(content, {node.key for node in some})
        _write(batch, shard, before, held, _flat(content))
        for node in some:
            batch.empty_withheld_body(batch.index.keys.number(node.key), node.key)


def _drop_tags(content: ShardContent, sources: Container[NodeKey]) -> None:
    """Remove the edges to tags that are deleted, or begin at one of `sources`."""
    for place, entries in [*content.edges.items()]:
        edge = fold_edge(*place, entries)
        is_tag = edge is not None and edge.target.startswith(TAG_PREFIX)
        if edge and is_tag and (edge.is_deleted or edge.source in sources):
            del content.edges[place]


def _incoming(batch: WriteBatch, node: Node) -> Iterator[tuple[NodeKey, str]]:
    """Yield the edges to a node, but for those that follow from the texts of others."""
    for number in batch.index.edges.incoming(batch.index.keys.number(node.key)):
        edge = batch.edge(number)
        if edge is not None and not is_derived(edge):
            yield edge.source, edge.id


def _erase(
    batch: WriteBatch, content: ShardContent, node: Node, kind: ErasureKind
) -> None:
    """Change the content of a shard to what it is after the erasure of a node."""
    held = content.nodes[node.key]
    outgoing = [place for place in content.edges if place[0] == node.key]
    if kind is ErasureKind.VERSIONS:
        content.nodes[node.key] = present_entries(node, held, batch.client_id)
        for place in outgoing:
            content.edges[place] = present_edge_entries(place, content.edges[place])
        return
    content.nodes[node.key] = erased_entries(
        node,
        held,
        client=batch.client_id,
        now_ms=batch.now_ms,
        written=batch.written(batch.index.keys.number(node.key)),
        expired=kind is ErasureKind.EXPIRED,
    )
    for place in outgoing:
        del content.edges[place]


def _flat(content: ShardContent) -> dict[EntryKey, str]:
    """Return the entries of nodes and edges by their map and key."""
    flat = {
        (NODES, node_prefix(key) + suffix): value
        for key, entries in content.nodes.items()
        for suffix, value in entries.items()
    }
    for place, entries in content.edges.items():
        for suffix, value in entries.items():
            flat[EDGES, edge_prefix(*place) + (suffix and SEPARATOR + suffix)] = value
    return flat


def _write(
    batch: WriteBatch,
    shard: ShardNumber,
    before: AllEntries,
    held: dict[EntryKey, str],
    wanted: dict[EntryKey, str],
) -> None:
    """Change a shard's entries from `held` to `wanted`, and stage the affected rows."""
    new = [(*key, value) for key, value in wanted.items() if held.get(key) != value]
    gone = sorted(held.keys() - wanted.keys())
    if new or gone or batch.shards.thaw(shard).has_shadowed():
        batch.created.append(ShardChange(shard, batch.shards.write(shard, new, gone)))
        stage_difference(batch, shard, before)
