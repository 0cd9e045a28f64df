"""Finds the paths that notes have left lately, at which an editor may still save."""

from collections import defaultdict
from functools import partial
from typing import TypeAlias

from crdt.graph.origin import former_items, item_tag, origin_of
from crdt.graph.records import Node
from crdt.read_model.moved_notes import with_former_paths
from crdt.replica.replica import Replica

FormerHolders: TypeAlias = dict[str, list[Node]]
"""Nodes by the `item_tag` of each path that they have had; the last changed first."""


def former_holders(replica: Replica, source: str, since_ms: int) -> FormerHolders:
    """Return the nodes of a source that were renamed or moved to another space, and
    have changed since a time.
    """
    nodes = replica.read_store(partial(with_former_paths, since_ms=since_ms))
    holders = defaultdict[str, list[Node]](list)
    for node in sorted(nodes, key=lambda each: each.updated_ms, reverse=True):
        if (origin := origin_of(node)) and origin.source == source:
            for tag in {item_tag(origin.item), *former_items(node.metadata)}:
                holders[tag].append(node)
    return dict(holders)
