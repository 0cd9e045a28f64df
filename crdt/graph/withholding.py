"""Takes the content of trashed nodes out of a shared space, before a new member joins.

The shards then have a blank node, which stays in the trash whatever is edited. A device
that had the content keeps a copy, which its trash shows and a restore writes again.
Specification: docs/protocol/shard.md, "Withheld trash".
"""

from typing import Final

import msgspec
from msgspec.structs import replace

from crdt.graph.erasure import ERASED_LABEL
from crdt.graph.origin import (
    as_erased,
    is_erased,
    is_unused,
    shown_metadata,
    trash_marks,
    without_blank_marks,
)
from crdt.graph.records import TAG_PREFIX, Edge, Metadata, Node
from crdt.graph.schema import (
    WITHHELD,
    Entries,
    is_edit_entry,
    new_node_entry,
    node_changes,
    stamp_of,
)


class WithheldFields(msgspec.Struct, frozen=True):
    """A device's copy of the label and metadata of a withheld node."""

    label: str
    metadata: Metadata
    is_edited: bool = False
    """Whether it has an edit that the withholding device did not know."""
    tags: tuple[Edge, ...] = ()
    """Its edges to tags, which left the shard with it."""

    @classmethod
    def of(
        cls, node: Node, tags: tuple[Edge, ...], *, is_edited: bool = False
    ) -> WithheldFields:
        """Copy the fields of a node, but for those that the blank node keeps."""
        kept = trash_marks(node.metadata)
        metadata = {name: e for name, e in node.metadata.items() if name not in kept}
        return cls(node.label, metadata, is_edited, tags)

    def shown(self, blank: Node) -> Node:
        """Return the node as it was, with the changes that `blank` has had since."""
        metadata = self.metadata | without_blank_marks(blank.metadata)
        return replace(blank, label=self.label, metadata=metadata)


def withheld_entries(node: Node, held: Entries, client: int, written: int) -> Entries:
    """Return the entries of a trashed node without its label and properties.

    `written` is as for `node_changes`. Its version and times stay. An erased node has
    only the name of its file left, and needs no copy.
    """
    metadata = as_erased(trash_marks(node.metadata))
    if not is_erased(node):
        metadata[WITHHELD] = node.deleted_ms
    blank = replace(node, label=ERASED_LABEL, metadata=metadata, deleted_ms=None)
    deleted = replace(blank, deleted_ms=node.deleted_ms)
    kept = {
        suffix: value
        for suffix, value in held.items()
        if not (suffix.startswith(_BASE) or is_edit_entry(suffix))
    }
    base = dict([new_node_entry(blank, client)])
    return kept | base | node_changes(blank, deleted, written)


def is_bare_tag(node: Node) -> bool:
    """Whether a node is a tag that has nothing but its name."""
    is_tag = node.key.startswith(TAG_PREFIX)
    return is_tag and not (node.has_body or shown_metadata(node.metadata))


def is_former_tag(node: Node) -> bool:
    """Whether a node is a bare tag that no note has. An invitation deletes it."""
    return is_bare_tag(node) and is_unused(node)


def has_unknown_edit(before: Node, entries: Entries) -> bool:
    """Whether a node that was visible here has an edit that outlived its withholding.

    The withholding deletes the entries of all edits that its author knew.
    """
    stamps = (stamp_of(e) for suffix, e in entries.items() if is_edit_entry(suffix))
    return before.deleted_ms is None and any(
        time_ms <= before.updated_ms and version <= before.version
        for time_ms, version in filter(None, stamps)
    )


_BASE: Final = "@"
