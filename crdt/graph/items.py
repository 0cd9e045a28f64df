"""Merges the changes of a source's item into its node.

Rule: the merge is three-way, between the item as last read, the item now, and the node.
Only fields that changed in the item are applied, so local edits are preserved.
"""

from collections.abc import Mapping, Sequence

import msgspec

from crdt.graph.records import Metadata, has_same, is_same

type LinkPlace = tuple[str, str]
"""(type, key of the target) of an edge that begins at the node of an item."""


class ItemFields(msgspec.Struct, frozen=True, array_like=True):
    """The node fields of an item, apart from its text and links."""

    label: str
    type: str
    network: str
    metadata: Metadata


class ItemLink(msgspec.Struct, frozen=True, array_like=True):
    """An edge that an item defines."""

    weight: float
    metadata: Metadata
    is_shared: bool = False
    """Whether the edge existed before, so that it outlives the item's link."""


class LinkChanges(msgspec.Struct, frozen=True):
    """What an item changes in the edges of its node."""

    put: Sequence[LinkPlace]
    removed: Sequence[LinkPlace]


def merged_fields(
    before: ItemFields, now: ItemFields, present: ItemFields
) -> ItemFields:
    """Return the three-way merge of an item's fields into its node.

    `before` is the item as last read, `now` its new state, and `present` the node.
    """
    return ItemFields(
        present.label if before.label == now.label else now.label,
        present.type if before.type == now.type else now.type,
        present.network if before.network == now.network else now.network,
        _merged_metadata(before.metadata, now.metadata, present.metadata),
    )


def _merged_metadata(before: Metadata, now: Metadata, present: Metadata) -> Metadata:
    merged = dict(present)
    for name in {**before, **now}:
        if not has_same(before, now, name):
            merged.pop(name, None)
            if name in now:
                merged[name] = now[name]
    return merged


def link_changes(
    before: Mapping[LinkPlace, ItemLink], now: Mapping[LinkPlace, ItemLink]
) -> LinkChanges:
    """Return which edges are new or different in an item, and which left it."""
    return LinkChanges(
        [
            place
            for place, link in now.items()
            if place not in before or not _is_same_link(before[place], link)
        ],
        [
            place
            for place, link in before.items()
            if place not in now and not link.is_shared
        ],
    )


def _is_same_link(left: ItemLink, right: ItemLink) -> bool:
    return left.weight == right.weight and is_same(left.metadata, right.metadata)
