"""Resolves a former key of a consensus node to the current node.

The key of a node follows from the dates of its contributions, which nobody can check.
So a key in a link, in the graph or at a subscriber may be a former one.

Rules of this file:

1. If this device saw the node under that key, the node is found by its members.
2. Otherwise the key still belongs to one contribution: it leads to the node that has
   this contribution now. This follows from the shared records alone.
"""

import asyncio
from collections.abc import Collection, Sequence

from consensus.rule.result import ConsensusNode, nodes_by_member_keys
from crdt.store.circles.circle_notes import SeenNode
from daemon.circles.members.circle import Circle
from daemon.circles.publishing.kept_nodes import successor


async def successors_of(
    circle: Circle, keys: Collection[bytes], nodes: Sequence[ConsensusNode | SeenNode]
) -> dict[bytes, bytes]:
    """Map the keys of consensus nodes to those of their current successors.

    A key of `nodes` is its own successor. Keys of nodes that have faded are left out.
    """
    present = {node.key: node for node in nodes}
    found = {key: key for key in keys if key in present}
    former = frozenset(keys) - found.keys()
    if not former:
        return found
    aliases = await circle.history.aliases()
    for key in former:
        heir = successor(key, present, aliases)
        if heir is not None:
            found[key] = heir
    unknown = former - found.keys()
    computed = [node for node in nodes if isinstance(node, ConsensusNode)]
    if unknown and computed:
        found |= await asyncio.to_thread(
            nodes_by_member_keys, unknown, circle.id, circle.preset, computed
        )
    return found
