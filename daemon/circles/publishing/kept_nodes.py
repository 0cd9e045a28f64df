"""Saves a circle's topics (consensus nodes) in the user's graph, and updates them.

A *kept* node is an ordinary node of type `consensus`. Its metadata name its circle and
hold the topic's last known figures. It syncs between the user's devices like any node.
The functions here only read the graph and build commands; the caller executes them.

Rules of this file:

1. A kept node's key is chosen when it is added, and never changes, even if the topic's
   key does. So edges to it stay valid.
2. A label that the user has changed is never overwritten.
3. An update writes only the values that differ. So two devices that see the same result
   make the same change.
4. A label is another person's text, and can reach a file. So it must not trigger an
   editor's plugin.
"""

from collections.abc import Iterable, Mapping
from typing import Any, Final

import msgspec

from consensus.records.agreement import VoteCount
from consensus.records.published_text import shown_text
from consensus.rule.result import ConsensusNode
from crdt.errors import NotFoundError
from crdt.graph.commands import AddNode, PatchNode
from crdt.graph.records import Node
from crdt.ids import CircleId, NodeKey
from crdt.read_model.graph_reader import GraphReader
from daemon.circles.publishing.placement import PlacedNode
from daemon.formats.escaping import without_commands

NODE_TYPE: Final = "consensus"
EDGE_TYPE: Final = "resonates"
"""The type of the edges from the user's notes to kept nodes."""
FADED: Final = "faded"
"""The status of a kept node whose topic no longer exists."""
MOST_KEPT: Final = 10_000
"""The most kept nodes that are updated, and the most edges read for each."""
_KEY_BYTES: Final = 16
_CIRCLE: Final = "circle"
_CONSENSUS: Final = "consensus"
_LABEL: Final = "label"
_STATUS: Final = "status"
_MOST_HEIRS: Final = 1_000


class ConsensusSummary(msgspec.Struct, frozen=True):
    """The figures of a topic that users see. Subscribers are told when they change."""

    key: bytes
    label: str
    status: str
    score: int
    """Resonance, in basis points."""
    contributor_count: int
    member_count: int
    affirm: int
    dissent: int


class KeptNode(msgspec.Struct, frozen=True):
    """A node in the user's graph that represents a topic of a circle."""

    node: Node
    circle: CircleId
    consensus: bytes
    """The last known key of the topic."""


def summary(node: ConsensusNode, tally: VoteCount) -> ConsensusSummary:
    """Return the figures of a consensus node, with the votes on it."""
    return ConsensusSummary(
        key=node.key,
        label=node.label,
        status=node.status.value,
        score=node.shown_score,
        contributor_count=node.contributor_count,
        member_count=len(node.members),
        affirm=tally.affirm,
        dissent=tally.dissent,
    )


def kept_key(consensus: bytes) -> NodeKey:
    """Return the graph key for a topic, which is the same on all devices."""
    return NodeKey(f"consensus-{consensus[:_KEY_BYTES].hex()}")


def kept_label(published: str) -> str:
    return without_commands(shown_text(published))


def add_command(circle: CircleId, consensus: ConsensusSummary) -> AddNode:
    """Return the command that adds a consensus node to the graph."""
    label = kept_label(consensus.label)
    return AddNode(
        key=kept_key(consensus.key),
        label=label,
        type=NODE_TYPE,
        metadata={_CIRCLE: circle.hex(), **_metadata(consensus, label)},
    )


def kept(node: Node) -> KeptNode | None:
    """Parse a node as a saved topic; return None if it is not one."""
    if node.type != NODE_TYPE:
        return None
    circle = _hash_of(node.metadata.get(_CIRCLE))
    consensus = _hash_of(node.metadata.get(_CONSENSUS))
    if circle is None or consensus is None:
        return None
    return KeptNode(node, CircleId(circle), consensus)


def successor(
    consensus: bytes, present: Mapping[bytes, object], aliases: Mapping[bytes, bytes]
) -> bytes | None:
    """Return the current key of a topic, following its aliases.

    Returns None if the topic has no successor, which means that it has faded.
    """
    key: bytes | None = consensus
    for _ in range(_MOST_HEIRS):
        if key is None or key in present:
            return key
        key = aliases.get(key)
    return None


def update_command(
    kept_node: KeptNode,
    present: Mapping[bytes, ConsensusSummary],
    aliases: Mapping[bytes, bytes],
) -> PatchNode | None:
    """Return the command that updates a saved topic, None if it is up to date."""
    node = kept_node.node
    key = successor(kept_node.consensus, present, aliases)
    if key is None:
        return _patch(node, None, {_STATUS: FADED})
    consensus = present[key]
    label, former = kept_label(consensus.label), node.metadata.get(_LABEL)
    is_label_ours = node.label == former
    return _patch(node, label if is_label_ours else None, _metadata(consensus, label))


def kept_nodes(reader: GraphReader, circle: CircleId) -> list[KeptNode]:
    """Return the topics of a circle that are saved in the graph."""
    found = map(kept, reader.nodes(limit=MOST_KEPT, node_type=NODE_TYPE))
    return [each for each in found if each is not None and each.circle == circle]


def links(reader: GraphReader, circle: CircleId) -> list[PlacedNode]:
    """Return the saved topics of a circle and the nodes with an edge to them."""
    found = []
    for each in kept_nodes(reader, circle):
        key = each.node.key
        found.append(PlacedNode(key, each.consensus, is_kept=True))
        edges = reader.edges(limit=MOST_KEPT, target=key, edge_type=EDGE_TYPE)
        found += [PlacedNode(edge.source, each.consensus) for _, edge in edges]
    return found


def existing(reader: GraphReader, keys: Iterable[NodeKey]) -> list[NodeKey]:
    """Return the keys whose nodes exist and are not in the trash."""
    found = []
    for key in keys:
        try:
            found.append(reader.node(key).key)
        except NotFoundError:
            continue
    return found


def _metadata(consensus: ConsensusSummary, label: str) -> dict[str, Any]:
    return {
        _CONSENSUS: consensus.key.hex(),
        _LABEL: label,
        _STATUS: consensus.status,
        "resonance_score": consensus.score / 10_000,
        "contributor_count": consensus.contributor_count,
        "member_count": consensus.member_count,
        "affirm": consensus.affirm,
        "dissent": consensus.dissent,
    }


def _patch(node: Node, label: str | None, wanted: dict[str, Any]) -> PatchNode | None:
    changed = {
        name: value
        for name, value in wanted.items()
        if node.metadata.get(name) != value
    }
    is_new_label = label is not None and label != node.label
    if not changed and not is_new_label:
        return None
    return PatchNode(
        key=node.key,
        label=label if label is not None and is_new_label else msgspec.UNSET,
        metadata=changed or msgspec.UNSET,
    )


def _hash_of(text: object) -> bytes | None:
    """Decode a 32-byte hash from hexadecimal; return None for anything else."""
    if not isinstance(text, str):
        return None
    try:
        found = bytes.fromhex(text)
    except ValueError:
        return None
    return found if len(found) == 32 else None
