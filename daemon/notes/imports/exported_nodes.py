"""Finds the nodes of an export in the graph, and gives them their origins and pins.

Rules of this file:
1. A node keeps its key, unless the graph has its file under another key, or has another
   file under this key. So the order of an import and `folder add` does not matter.
2. A source of the export is matched with the graph's sources by content, like an
   imported folder.
3. A node that has an origin keeps it. Nothing is unpinned, and no template is replaced.

Only the thread that owns the replica uses this.
"""

from collections import defaultdict
from collections.abc import Container, Iterator, Sequence
from functools import partial
from typing import Final

import msgspec
from msgspec.structs import asdict, replace

from crdt.graph.commands import (
    DeleteEdge,
    Executable,
    ImportNode,
    ImportWithOrigin,
    PutEdge,
    PutNode,
    PutUnlisted,
)
from crdt.graph.origin import (
    ORIGIN,
    Origin,
    former_items,
    item_tag,
    origin_of,
    shown_metadata,
)
from crdt.graph.pins import MAX_PINS, decode_pins, encode_pin, encode_template
from crdt.graph.records import SHARED_STATE_KEY, Metadata, Node
from crdt.ids import NodeKey, edge_id, key_hash
from crdt.read_model.graph_view import any_node, body_text, visible_node
from crdt.read_model.origins import item_keys, source_names
from crdt.replica.replica import Replica
from crdt.store.sources.given_items import read_given
from daemon.formats.markdown.attachments import FILE_TYPE, told_by
from daemon.formats.markdown.notes import (
    PLACEHOLDER_TYPE,
    TAG_TYPE,
    is_note,
    key_of,
)
from daemon.formats.records import NodeExtras, NotePlace
from daemon.notes.free_keys import free_key
from daemon.notes.imports.importing import (
    ItemRefusal,
    PassedOverError,
    UnclearSourceError,
)
from daemon.notes.imports.likeness import Sample
from daemon.notes.imports.naming import chosen_source, is_named_after
from daemon.notes.imports.parts import ReadItem
from fractality_client.messages import Message

_NO_SOURCE: Final = "imported"
"""The key prefix for a node without an origin whose key is taken by a file."""


class ExportedNodes:
    """Maps the nodes of one export to nodes of the graph, batch by batch."""

    def __init__(self) -> None:
        self.notes: set[NodeKey] = set()
        """The new nodes that have an origin. Their edges come from the export."""
        self.files: set[str] = set()
        """The hash or label (`told_by`) of each attachment. Some formats lack the bytes
        of files.
        """
        self._items: dict[str, dict[str, NodeKey]] | None = None
        """The nodes of each source that the graph had before."""
        self._sources: dict[str, str] = {}
        """The name in the graph for each source of the export."""
        self._keys: dict[str, NodeKey] = {}
        """Maps exported keys to keys in the graph, where they differ."""
        self._taken: set[NodeKey] = set()
        self._extras: list[NodeExtras] = []

    def key(self, exported: str) -> str:
        """Map an exported key to its graph key, once `placed` has seen the node."""
        return self._keys.get(exported, exported)

    def placed(
        self, replica: Replica, items: Sequence[ReadItem], known: Container[str] = ()
    ) -> list[ReadItem]:
        """Assign graph keys to items (see `key`), and return the items ready for
        writing.

        `known` items were imported before, and may have been unpinned since.
        """
        self.files.update(told_by(e.node) for e in items if e.node.type == FILE_TYPE)
        exported = [each for each in items if each.is_exported]
        if exported:
            self._find_sources(replica, exported)
        self._extras += (
            replace(extras, own={})
            for each in exported
            if (extras := each.extras) and each.name not in known
            if extras.pinned_ms is not None
            or extras.is_template
            or extras.removed_links
        )
        return [self._placed(replica, e) if e.is_exported else e for e in items]

    def finish(
        self, replica: Replica, now_ms: int, request: bytes | None
    ) -> list[ItemRefusal]:
        """Write pins and removed links, after all edges; return refusals for pins over
        the limit.
        """
        extras = [
            replace(each, key=key)
            for each in self._extras
            if replica.index.is_visible(key := NodeKey(self.key(each.key)))
        ]
        commands = [e for each in extras for e in self._removing(replica, each)]
        pins, refusals = _pinning(replica, extras)
        if pins:
            commands.append(PutUnlisted(key=SHARED_STATE_KEY, metadata=pins))
        if commands:
            replica.apply(commands, now_ms, request)
        return refusals

    def _removing(self, replica: Replica, extras: NodeExtras) -> Iterator[Executable]:
        """Yield commands that record a node's removed links as deleted edges, if the
        graph never had them.
        """
        index, source = replica.index, NodeKey(extras.key)
        for kind, end in extras.removed_links:
            target = NodeKey(self.key(end))
            ends = index.keys.number(source), kind, index.keys.number(target)
            if index.is_visible(target) and not index.find_edge(*ends):
                yield PutEdge(source, target, kind)
                yield DeleteEdge(edge_id(source, kind, target))

    def _find_sources(self, replica: Replica, items: Sequence[ReadItem]) -> None:
        if self._items is None:
            self._items = {
                name: replica.read_store(partial(item_keys, source=name))
                for name in replica.read_store(source_names)
            }
        by_source = defaultdict[str, list[ReadItem]](list)
        for item in items:
            if (origin := _origin(item)) and origin.source not in self._sources:
                by_source[origin.source].append(item)
        # A copy of a folder must not take the source that has the name of the other.
        for name in sorted(by_source, key=lambda each: each not in (self._items or ())):
            self._sources[name] = self._source_of(replica, name, by_source[name])

    def _source_of(self, replica: Replica, name: str, items: Sequence[ReadItem]) -> str:
        """Return the source of the graph that these items belong to, or a free name."""
        present, given = self._items or {}, {*self._sources.values()}
        for item in items if name in present and name not in given else ():
            node = visible_node(replica, key_of(item.node.key))
            origin = None if node is None else origin_of(node)
            if node and origin and origin.source == name and _is_same(item, node):
                return name
        sample = Sample(replica, name, [*map(_as_file, items)])
        has_notes = any(is_note(_as_file(each).name) for each in items)
        known = {
            each: sample.likeness(each)
            for each in present.keys() - given
            if has_notes
            or is_named_after(each, name)
            or items[0].node.type == FILE_TYPE
        }
        try:
            return chosen_source(name, known, {*present, *given})
        except UnclearSourceError as error:  # much is equal, and would be there twice
            return name if name in error.sources else error.sources[0]

    def _placed(self, replica: Replica, item: ReadItem) -> ReadItem:
        origin = _origin(item)
        if origin is not None:
            origin = replace(origin, source=self._sources[origin.source])
        key = self._key_for(replica, item, origin)
        if key != key_of(item.node.key):
            self._keys[item.node.key] = key
        if self._items:
            self._taken.add(key)
        node, present = item.node, visible_node(replica, key)
        has_origin = present is not None and origin_of(present) is not None
        if present is not None and has_origin and _only_stands(item):
            metadata = shown_metadata(present.metadata)
            node = replace(
                node, label=present.label, type=present.type, metadata=metadata
            )
        elif origin is not None and item.extras is not None and not has_origin:
            own = item.extras.own | {ORIGIN: msgspec.to_builtins(origin)}
            node = ImportWithOrigin(**asdict(node), own=own)
            if present is None:
                self.notes.add(key)
        # Only the node that was exported has ever been as its note says.
        is_other = key != item.node.key or (
            present is not None
            and (has_origin or present.type == PLACEHOLDER_TYPE)
            and not _is_same(item, present)
        )
        return replace(item, node=node, written=None if is_other else item.written)

    def _key_for(
        self, replica: Replica, item: ReadItem, origin: Origin | None
    ) -> NodeKey:
        key = key_of(item.node.key)
        if not self._items or _only_stands(item):
            return key
        is_free = partial(self._is_free, replica, item, origin)
        node = visible_node(replica, key)
        if node and _is_same(item, node) and is_free(key):
            return key
        for found in self._with_its_file(replica, item, origin):
            if found not in self._taken and replica.index.is_visible(found):
                return found
        return free_key(origin.source if origin else _NO_SOURCE, key, is_free)

    def _with_its_file(
        self, replica: Replica, item: ReadItem, origin: Origin | None
    ) -> Iterator[NodeKey]:
        """Yield the existing nodes that came from an item's original file, or from its
        exported file.
        """
        sources = self._items or {}
        if origin and (key := sources.get(origin.source, {}).get(origin.item)):
            yield key
        written = item.written
        for source, keys in sources.items() if written else ():
            if written and (key := keys.get(written.path)):
                read = partial(read_given, source=source, item=written.path)
                given, node = replica.read_store(read), visible_node(replica, key)
                digests = given and given.content.hex(), node and told_by(node)
                if written.digest in digests:
                    yield key

    def _is_free(
        self, replica: Replica, item: ReadItem, origin: Origin | None, key: NodeKey
    ) -> bool:
        """Whether an imported item may use `key`: unused, or its own node's."""
        if key in self._taken and key != self.key(item.node.key):
            return False
        node = visible_node(replica, key)
        if node is None:
            return True
        present = origin_of(node)
        if present is None:
            return key == key_of(item.node.key) or _is_same(item, node)
        if origin is None or item.extras is None:
            return _is_same(item, node) or node.type == item.node.type
        return present.source == origin.source and (
            present.item == origin.item
            or item_tag(origin.item) in former_items(node.metadata)
            or item_tag(present.item) in former_items(item.extras.own)
            or (_is_same(item, node) and body_text(replica, key) == item.text)
        )


def _origin(item: ReadItem) -> Origin | None:
    value = None if item.extras is None else item.extras.own.get(ORIGIN)
    return None if value is None else msgspec.convert(value, Origin)


def _as_file(item: ReadItem) -> ReadItem:
    """Convert an exported item to the form that it had in its original source."""
    node, origin = item.node, _origin(item)
    name = origin.item if origin else node.key
    plain = PutNode(name, node.label, node.type, node.metadata)
    return ReadItem(plain, item.text, NotePlace(name, "", ""))


def _is_same(item: ReadItem, node: Node) -> bool:
    """Whether `node` is the one that was exported as `item`, by its creation time."""
    exported = item.node
    return isinstance(exported, ImportNode) and exported.created_ms == node.created_ms


def _only_stands(item: ReadItem) -> bool:
    """Whether an item is only a link target, so that a real note may replace it."""
    return item.node.type in (PLACEHOLDER_TYPE, TAG_TYPE) and not (
        item.text or _origin(item)
    )


def _pinning(
    replica: Replica, extras: Sequence[NodeExtras]
) -> tuple[Metadata, list[ItemRefusal]]:
    """Return the metadata for new pins and a first template, and refusals for pins over
    the limit.
    """
    state = any_node(replica, SHARED_STATE_KEY)
    pins = decode_pins({} if state is None else state.metadata)
    entries: Metadata = {}
    refusals: list[ItemRefusal] = []
    for each in sorted(extras, key=lambda e: e.pinned_ms or 0):
        if each.pinned_ms is None or key_hash(each.key) in pins.pinned:
            continue
        if len(pins.pinned) + len(entries) < MAX_PINS:
            entries |= encode_pin(key_hash(each.key), each.pinned_ms)
        else:
            detail = Message(
                "import.not_pinned",
                "It was not pinned: you have {limit} pins already.",
                limit=MAX_PINS,
            )
            refusals.append(ItemRefusal(each.key, PassedOverError(detail)))
    templates = [each.key for each in extras if each.is_template]
    if templates and pins.template is None:
        entries |= encode_template(templates[0])
    return entries, refusals
