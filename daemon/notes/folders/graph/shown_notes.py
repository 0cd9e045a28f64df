"""Renders the nodes of a source as note files, in the owner thread."""

import hashlib
from collections.abc import Iterable
from functools import partial
from posixpath import basename, join
from typing import Final

import msgspec

from crdt.graph.derived import is_derived
from crdt.graph.file_modes import shared_mode
from crdt.graph.origin import (
    CONFLICT,
    Origin,
    folder_renames,
    has_left,
    is_made_in,
    is_mixture,
    is_unused,
    origin_of,
    shown_metadata,
)
from crdt.graph.records import TOPIC_TYPE, Edge, Node
from crdt.ids import NodeKey
from crdt.index.graph_index import VISIBLE
from crdt.read_model.graph_view import any_node, body_text, visible_node
from crdt.read_model.origins import explicit_among, read_origins
from crdt.read_model.rows import read_edges
from crdt.replica.replica import Replica
from crdt.store.bodies import body_hashes
from daemon.formats.markdown.note_bytes import written_note
from daemon.formats.markdown.note_names import NoteNames, last_name
from daemon.formats.markdown.note_paths import (
    label_name,
    note_origin,
    note_paths,
    tag_of,
)
from daemon.formats.markdown.notes import SUFFIX, TAGGED, is_note
from daemon.formats.numbered_names import numbered_names
from daemon.formats.records import ExportedNode
from daemon.notes.folders.baseline import KeysByValue
from daemon.notes.folders.plan.states import NodeNow
from daemon.notes.moving.places import NewFilePlaces, new_note_folder

_DIGEST_BYTES: Final = 16
_NO_NAMES: Final = NoteNames({})
_encode: Final = msgspec.json.Encoder(order="deterministic").encode


class ShownNotes:
    """Renders the nodes of one source as note files."""

    def __init__(self, source: str, *, has_new_thoughts: bool) -> None:
        """With `has_new_thoughts`, nodes without a source are included."""
        self._source = source
        self._has_new_thoughts = has_new_thoughts
        self._items: dict[NodeKey, str] = {}
        self._by_name = KeysByValue[str]()
        self._names: NoteNames | None = None

    def now(self, replica: Replica, key: NodeKey) -> NodeNow | None:
        """Return a note's graph state; None if not visible or of another source."""
        return self.states(replica, [key]).get(key)

    def states(
        self, replica: Replica, keys: Iterable[NodeKey]
    ) -> dict[NodeKey, NodeNow]:
        """Return the state of each of these nodes that has a note in this source."""
        notes: dict[int, tuple[Node, Origin]] = {}
        for key in keys:
            node = visible_node(replica, key)
            origin = self._learn_item(replica, key, node)
            if node and origin and is_note(origin.item):
                notes[replica.index.keys.number(key)] = node, origin
        if not notes:
            return {}
        hashes = replica.read_store(partial(body_hashes, numbers=notes))
        unusual = _unusual_edges(replica, notes).items()
        edges = {at: _edges_beside_text(replica, found) for at, found in unusual}
        return {
            node.key: _state(node, origin, hashes.get(at, b""), edges.get(at))
            for at, (node, origin) in notes.items()
        }

    def _learn_item(
        self, replica: Replica, key: NodeKey, node: Node | None
    ) -> Origin | None:
        """Return a node's origin and cache its path; None if it has no file in this
        source.
        """
        origin = (
            None if node is None else origin_of(node) or self._place_of(replica, node)
        )
        if (
            node is None
            or not origin
            or origin.source != self._source
            or is_mixture(node)
        ):
            origin = None
        if (before := self._items.get(key)) != (origin and origin.item):
            self._names = None
            if before is not None:
                self._by_name.remove(last_name(self._items.pop(key)), key)
            if origin is not None:
                self._items[key] = origin.item
                self._by_name.add(last_name(origin.item), key)
        return origin

    def forget_names(self) -> None:
        """Drop the cached names by which links refer to notes and files."""
        self._names = None

    def all_keys(self, replica: Replica) -> list[NodeKey]:
        """Return the source's node keys; all visible keys if it receives new notes."""
        if self._has_new_thoughts:
            index = replica.index
            numbers = range(1, len(index.keys) + 1)
            return [index.keys.key(n) for n in numbers if index.states[n] == VISIBLE]
        origins = replica.read_store(partial(read_origins, source=self._source))
        return [key for key, _ in origins]

    def _place_of(self, replica: Replica, node: Node) -> Origin | None:
        """Choose the origin (file path) for a note that has no file yet."""
        is_bare_topic = node.type == TOPIC_TYPE and not node.has_body
        if not self._has_new_thoughts or is_bare_topic:
            return None
        path = note_paths([ExportedNode(node)]).get(node.key)
        if path is None:
            return None
        if node.type == TOPIC_TYPE:
            path = label_name(node.label) or path  # nobody has chosen its key
        if "/" in path and NewFilePlaces(replica).is_shared(self._source, path):
            path = basename(path)
        if "/" in path:
            return Origin(self._source, f"{path}{SUFFIX}")
        # With the name of a note in any folder, it could take that note's links.
        names = numbered_names(path, SUFFIX)
        name = next(e for e in names if {*self._by_name[last_name(e)]} <= {node.key})
        return Origin(self._source, join(new_note_folder(replica, self._source), name))

    def content(self, replica: Replica, key: NodeKey) -> bytes:
        """Return the bytes of the note of a visible node."""
        now, exported = self.now(replica, key), self.exported(replica, key)
        return self.render(replica, now, exported) if now and exported else b""

    def render(self, replica: Replica, now: NodeNow, exported: ExportedNode) -> bytes:
        """Return the bytes of a note whose state and text the caller has just read."""
        path = now.item[: -len(SUFFIX)]
        if not now.may_name_others and note_origin(exported) is not None:
            return written_note(exported, (), path, _NO_NAMES, ()).content
        number = replica.index.keys.number(now.key)
        edges, removed = _edges(replica, replica.index.edges.outgoing(number))
        edges = _without_topics(replica, edges)
        if note_origin(exported) is not None and _shows_no_links(edges):
            tags = [
                each for each in edges if each.type == TAGGED and tag_of(each.target)
            ]
            return written_note(exported, tags, path, _NO_NAMES, removed).content
        for edge in edges:
            if edge.target not in self._items:
                # The node may have just arrived, before its change notification.
                self._learn_item(
                    replica, edge.target, visible_node(replica, edge.target)
                )
        if self._names is None:
            self._names = self._read_names(replica)
        return written_note(exported, edges, path, self._names, removed).content

    def exported(self, replica: Replica, key: NodeKey) -> ExportedNode | None:
        """Return a visible node with its body, origin and public metadata."""
        node = visible_node(replica, key)
        if node is None:
            return None
        shown = msgspec.structs.replace(node, metadata=shown_metadata(node.metadata))
        text = body_text(replica, key)
        return ExportedNode(shown, body=text, origin=origin_of(node))

    def _read_names(self, replica: Replica) -> NoteNames:
        origins = replica.read_store(partial(read_origins, source=self._source))
        paths = {origin.item: key for key, origin in reversed(origins)}
        return NoteNames(
            {key: item[: -len(SUFFIX)] for item, key in paths.items() if is_note(item)},
            files={key: item for item, key in paths.items() if not is_note(item)},
        )


def file_text(replica: Replica, node: Node) -> str | None:
    """Return the whole text of a visible node's note, None if it has no such file."""
    if (origin := origin_of(node)) is None:
        return None
    shown = ShownNotes(origin.source, has_new_thoughts=False)
    is_shown = shown.now(replica, node.key) is not None
    return shown.content(replica, node.key).decode() if is_shown else None


def _state(
    node: Node, origin: Origin, text_hash: bytes, edges: list[tuple[str, str]] | None
) -> NodeNow:
    """Return a note's state, with a digest of everything that its file shows."""
    properties, is_new = shown_metadata(node.metadata), origin_of(node) is None
    # If the path says it, the note needs no `title`.
    is_named = origin.item.rpartition("/")[2] == f"{node.label}{SUFFIX}"
    form = origin.front, origin.form
    shown = node.label, properties, form, text_hash.hex(), edges or [], is_named
    return NodeNow(
        node.key,
        origin.item,
        hashlib.sha256(_encode(shown)).digest()[:_DIGEST_BYTES],
        is_new=is_new,
        is_born_as_file=is_made_in(node),
        may_name_others=edges is not None or is_new,
        mode=shared_mode(node.metadata),
        has_properties=bool(properties),
        folder_renames=folder_renames(node.metadata),
        has_left=has_left(node),
        conflicts=tuple(each for each in node.metadata if each.startswith(CONFLICT)),
    )


def _shows_no_links(edges: Iterable[Edge]) -> bool:
    """Whether all edges follow from the text or lead to tags."""
    return all(
        is_derived(each) or (each.type == TAGGED and tag_of(each.target))
        for each in edges
    )


def _without_topics(replica: Replica, edges: Iterable[Edge]) -> list[Edge]:
    """Drop explicit edges to mind map topics without a file: their keys are random."""

    def is_left_out(edge: Edge) -> bool:
        node = None if is_derived(edge) else visible_node(replica, edge.target)
        return node is not None and node.type == TOPIC_TYPE and origin_of(node) is None

    return [each for each in edges if not is_left_out(each)]


def _edges_beside_text(
    replica: Replica, numbers: Iterable[int]
) -> list[tuple[str, str]] | None:
    """Return a node's explicit edges as (type, target), and removed tags as ("", tag).

    None means that all its edges follow from its text.
    """
    unusual, removed = _edges(replica, numbers)
    explicit = [each for each in unusual if not is_derived(each)]
    edges = [(e.type, str(e.target)) for e in _without_topics(replica, explicit)]
    edges += (("", tag) for tag in removed)
    return sorted(edges) if explicit or removed else None


def _unusual_edges(replica: Replica, nodes: Iterable[int]) -> dict[int, list[int]]:
    """Return by node the outgoing edges that are explicit or have no visible target."""
    edges, states = replica.index.edges, replica.index.states
    numbers = [at for node in nodes for at in edges.outgoing(node)]
    explicit = replica.read_store(partial(explicit_among, numbers=numbers))
    found: dict[int, list[int]] = {}
    for at in numbers:
        if at in explicit or states[edges.targets[at]] != VISIBLE:
            found.setdefault(edges.sources[at], []).append(at)
    return found


def _edges(replica: Replica, numbers: Iterable[int]) -> tuple[list[Edge], set[str]]:
    """Return the visible edges among `numbers`, and the tags that a person
    has removed.
    """
    index = replica.index
    edges: list[Edge] = []
    removed: set[str] = set()
    for edge in replica.read_store(lambda store: [*read_edges(store, index, numbers)]):
        tag = tag_of(edge.target) if edge.type == TAGGED else None
        if not edge.is_deleted and index.is_visible(edge.target):
            edges.append(edge)
        elif tag is not None and _is_removed(replica, edge):
            removed.add(tag)
    return edges, removed


def _is_removed(replica: Replica, edge: Edge) -> bool:
    """Whether an invisible edge, or its target, was deleted by a person rather than
    automatically.
    """
    if edge.is_deleted:
        return not is_derived(edge)
    target = any_node(replica, edge.target)
    return target is not None and not is_unused(target)
