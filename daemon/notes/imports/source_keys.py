"""Maps the items of one source to their nodes, and assigns keys to new items.

Only the thread that owns the replica uses it.
"""

from functools import cached_property, partial

import msgspec

from crdt.graph.origin import is_erased, is_mixture, origin_of, was_moved
from crdt.graph.records import Node
from crdt.ids import NodeKey
from crdt.index.graph_index import TRASHED, UNLISTED_STATE, VISIBLE
from crdt.read_model.graph_view import any_node, body_text, visible_node
from crdt.read_model.origins import item_keys
from crdt.replica.replica import Replica
from crdt.store.sources.given_items import given_names
from daemon.formats.markdown.attachments import FILE_TYPE, told_by
from daemon.formats.markdown.notes import PLACEHOLDER_TYPE, key_of
from daemon.notes.free_keys import free_key
from daemon.notes.imports.parts import ReadItem


class SourceIdentity(msgspec.Struct, frozen=True):
    """Which source a folder or file is."""

    name: str
    has_older_nodes: bool = False
    """Whether nodes without an origin also belong to the source."""


class SourceKeys:
    """The nodes of one source in the graph."""

    def __init__(self, replica: Replica, identity: SourceIdentity) -> None:
        self.source = identity.name
        self._replica = replica
        self.has_older_nodes = identity.has_older_nodes
        self.by_item = replica.read_store(partial(item_keys, source=identity.name))
        self._made: set[NodeKey] = set()
        self.in_other_table: dict[str, NodeKey] = {}
        """The nodes of the companion table, by id;
        see `daemon.notes.imports.tables`.
        """

    @cached_property
    def given(self) -> dict[str, int]:
        """The node row number of each item in this device's last import, by name."""
        return self._replica.read_store(partial(given_names, source=self.source))

    def of_item(self, item: ReadItem) -> NodeKey:
        """Return the key of an item's node; a new one gets a free key."""
        if item.is_exported:
            return key_of(item.node.key)
        if item.name in self.in_other_table:
            self.by_item.setdefault(item.name, self.in_other_table[item.name])
        key = self.by_item.get(item.name)
        if key is None or self._is_retired(key):
            is_file = item.is_note or item.node.type == FILE_TYPE
            key = free_key(
                self.source,
                item.wanted_key,
                partial(self._is_free, item),
                is_opaque=is_file and self._replica.is_shared,
            )
            self.by_item[item.name] = key
            self._made.add(key)
        return key

    def forget(self, item: str) -> None:
        """Drop an item's cached key, so that it is assigned again."""
        self._made.discard(self.by_item.pop(item))

    def of_other(self, key: str) -> NodeKey | None:
        """Resolve a key in the file that names none of its items; None if there is no
        such node.

        Nodes of other sources never match, except those of the companion node or edge
        table.
        """
        if key in self.in_other_table:
            return self.in_other_table[key]
        for each in (key_of(key), key_of(f"{self.source}/{key}")):
            node = self._node(each)
            if node is not None and not self._is_foreign(node):
                return each
        return None

    def _is_foreign(self, node: Node) -> bool:
        origin = origin_of(node)
        return origin is not None and origin.source != self.source

    def _is_retired(self, key: NodeKey) -> bool:
        """Whether a node must stay in the trash, and its key unused.

        Other devices have yet to see that it mixed unrelated files, or may still send
        changes of a note that has left for another space.
        """
        node = self._trashed(key)
        return node is not None and (is_mixture(node) or was_moved(node))

    def _trashed(self, key: NodeKey) -> Node | None:
        index = self._replica.index
        is_trashed = index.states[index.keys.number(key)] == TRASHED
        return any_node(self._replica, key) if is_trashed else None

    def _is_free(self, item: ReadItem, key: NodeKey) -> bool:
        if key in self._made:
            return False
        index = self._replica.index
        state = index.states[index.keys.number(key)]
        if state not in (VISIBLE, UNLISTED_STATE):
            return not (
                self._is_retired(key)
                or self._is_restorable_elsewhere(key)
                or self._was_other_file(item, key)
            )
        node = self._node(key)
        if node is None or origin_of(node) is not None:
            return False
        if self.has_older_nodes or node.type == PLACEHOLDER_TYPE:
            return True
        return self._was_exported(item, node)

    def _is_restorable_elsewhere(self, key: NodeKey) -> bool:
        """Whether the trash has a note under this key that is not of this source."""
        node = self._trashed(key)
        if node is None or is_erased(node):
            return False
        is_own_note = node.has_body and not (origin_of(node) or self.has_older_nodes)
        return is_own_note or self._is_foreign(node)

    def _was_other_file(self, item: ReadItem, key: NodeKey) -> bool:
        """Whether a deleted node may have had another path in this source.

        It stays in the trash, and an absent device may still edit it.
        """
        node = any_node(self._replica, key)
        if node is None or not (item.is_note or item.node.type == FILE_TYPE):
            return False
        if (origin := origin_of(node)) is None:
            return is_erased(node) and node.type == item.node.type
        return origin.source == self.source and origin.item != item.name

    def _was_exported(self, item: ReadItem, node: Node) -> bool:
        """Whether a node is a note or file that came by an export without origins.

        GraphML has no texts, either.
        """
        if node.type != item.node.type or told_by(node) != told_by(item.node):
            return False
        if not item.is_note:
            return node.type == FILE_TYPE
        return body_text(self._replica, node.key) in ("", item.text)

    def _node(self, key: NodeKey) -> Node | None:
        """Return a visible node."""
        return visible_node(self._replica, key)
