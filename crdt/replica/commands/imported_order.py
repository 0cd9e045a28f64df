"""Keeps a person's arrangement of imported children when their file is read again.

One new topic in a file changes the `order` of all that follow it. That must neither
bring back children that were moved away, nor undo a reordering.
"""

from collections.abc import Mapping

from crdt.graph.commands import EditTree
from crdt.graph.items import ItemLink, LinkChanges, LinkPlace
from crdt.graph.records import DEFAULT_EDGE_TYPE
from crdt.graph.sibling_order import ORDER, order_of
from crdt.graph.tree_edits import MoveTopic
from crdt.replica.commands.child_edges import child_edges
from crdt.replica.commands.tree_edits import stage_edits
from crdt.replica.staging.write_batch import WriteBatch


def is_rearranged(
    batch: WriteBatch, key: str, before: Mapping[LinkPlace, ItemLink]
) -> bool:
    """Whether a node's children or their order changed since its last import."""
    given = _orders(before)
    if not given:
        return False
    present = {e.target: order_of(e.metadata) for e in child_edges(batch, key)}
    return given != {child: n for child, n in present.items() if n is not None}


def without_renumbering(
    changes: LinkChanges,
    before: Mapping[LinkPlace, ItemLink],
    now: Mapping[LinkPlace, ItemLink],
) -> LinkChanges:
    """Return an item's link changes, except mere changes of a child's `order`."""

    def is_renumbered(at: LinkPlace) -> bool:
        old, new = before.get(at), now[at]
        return (
            at[0] == DEFAULT_EDGE_TYPE
            and old is not None
            and old.weight == new.weight
            and old.metadata | {ORDER: 0} == new.metadata | {ORDER: 0}
        )

    put = [at for at in changes.put if not is_renumbered(at)]
    return LinkChanges(put, changes.removed)


def follow_order(
    batch: WriteBatch,
    key: str,
    before: Mapping[LinkPlace, ItemLink],
    now: Mapping[LinkPlace, ItemLink],
) -> None:
    """Stage new children after their predecessors in the item.

    If the item has reordered its other children, these follow it, too.
    """
    old, new = _orders(before), _orders(now)
    is_reordered = [c for c in old if c in new] != [c for c in new if c in old]
    present = {edge.target for edge in child_edges(batch, key)}
    children = [child for child in new if child in present]
    edits = [
        MoveTopic(child, key, key, after)
        for after, child in zip([None, *children], children, strict=False)
        if is_reordered or child not in old
    ]
    stage_edits(batch, EditTree(root=key, edits=edits))


def _orders(links: Mapping[LinkPlace, ItemLink]) -> dict[str, float]:
    """Return the `order` of the children that have one, in that order."""
    found = (
        (order, target)
        for (kind, target), link in links.items()
        if kind == DEFAULT_EDGE_TYPE and (order := order_of(link.metadata)) is not None
    )
    return {target: order for order, target in sorted(found)}
