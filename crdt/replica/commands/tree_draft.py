"""Applies edits to a tree in memory, so that a refused one leaves nothing staged."""

from collections.abc import Callable, Iterable, Iterator

import msgspec

from crdt.errors import ConflictError, InvalidError
from crdt.graph import limits
from crdt.graph.commands import PutNode
from crdt.graph.origin import has_file
from crdt.graph.placements import ATTACHED
from crdt.graph.records import TOPIC_TYPE, UNLISTED, Edge, Node
from crdt.graph.scope import NodeScope
from crdt.graph.sibling_order import edge_rank
from crdt.graph.tree_edits import (
    AddTopic,
    AfterSibling,
    AttachTopic,
    DeleteTopic,
    LinkTopic,
    MoveTopic,
    RenameTopic,
    TreeEdit,
    UnlinkTopic,
)
from crdt.ids import NodeKey
from crdt.read_model.rows import absence_of
from crdt.replica.commands.child_edges import child_edges, parent_edges
from crdt.replica.commands.nodes import absence, checked_node, made_node
from crdt.replica.staging.write_batch import WriteBatch
from fractality_client.messages import Message


class DraftEdge(msgspec.Struct, frozen=True):
    """A `child` edge as the edits leave it."""

    stored: tuple[Edge, ...] = ()
    """The stored edges that it replaces; the first supplies weight and metadata."""
    is_attached: bool = False
    is_placed: bool = False
    """Whether an edit chose its place among its siblings."""


class SiblingList:
    """Keys in order, with insertion and removal in constant time."""

    def __init__(self, keys: Iterable[NodeKey]) -> None:
        """Link the keys in a ring; None stands for both ends."""
        self._next: dict[NodeKey | None, NodeKey | None] = {None: None}
        self._previous: dict[NodeKey | None, NodeKey | None] = {None: None}
        for key in keys:
            self.insert(key, msgspec.UNSET)

    def __iter__(self) -> Iterator[NodeKey]:
        key = self._next[None]
        while key is not None:
            yield key
            key = self._next[key]

    def insert(self, key: NodeKey, after: AfterSibling) -> None:
        """Put a key after another one; last if that is not in the list."""
        if key in self._next:
            if after == key:
                return
            self.remove(key)
        before = NodeKey(after) if isinstance(after, str) else None
        if after is msgspec.UNSET or before not in self._next:
            before = self._previous[None]
        following = self._next[before]
        self._next[before] = self._previous[following] = key
        self._previous[key], self._next[key] = before, following

    def remove(self, key: NodeKey) -> None:
        before, following = self._previous.pop(key), self._next.pop(key)
        self._next[before], self._previous[following] = following, before


class TreeDraft:
    """The part of the graph that some edits have read, with their changes."""

    def __init__(self, batch: WriteBatch, root: str, scope: NodeScope) -> None:
        """Raises `NotFoundError` if the root is not visible."""
        self._batch = batch
        self._scope = scope
        self._nodes: dict[str, Node | None] = {}
        self._parents: dict[NodeKey, dict[NodeKey, DraftEdge]] = {}
        self._children: dict[NodeKey, SiblingList] = {}
        self._stored_children: dict[NodeKey, dict[NodeKey, Edge]] = {}
        self.added: dict[NodeKey, PutNode] = {}
        self.labels: dict[NodeKey, str] = {}
        self.bodies: dict[NodeKey, str] = {}
        self.links: dict[tuple[NodeKey, NodeKey], bool] = {}
        """Whether there is a cross link between these ends."""
        self.trashed: dict[NodeKey, None] = {}
        self.left: dict[tuple[NodeKey, NodeKey], None] = {}
        """(parent, child) of each edge that an edit removed, even if put back later."""
        self.rearranged: dict[NodeKey, None] = {}
        """The nodes below which an edit placed a child."""
        self._root = self._node(root).key

    def apply(self, edit: TreeEdit) -> None:
        """Change the draft by one edit, or raise a `RefusedError`."""
        match edit:
            case AddTopic():
                self._add(edit)
            case RenameTopic():
                limits.check_label(edit.label)
                self.labels[self._node(edit.key).key] = edit.label
            case MoveTopic():
                self._move(edit)
            case AttachTopic():
                self._attach(edit)
            case DeleteTopic():
                self._delete(edit)
            case LinkTopic() | UnlinkTopic():
                ends = self._node(edit.key).key, self._node(edit.to, "to").key
                self.links[ends] = isinstance(edit, LinkTopic)

    def parents(self, key: NodeKey) -> dict[NodeKey, DraftEdge]:
        """Return the edges to a node, by parent."""
        if key not in self._parents:
            self._parents[key] = {
                edge.source: DraftEdge((edge,), edge.metadata.get(ATTACHED) is True)
                for edge in parent_edges(self._batch, key)
            }
        return self._parents[key]

    def children(self, key: NodeKey) -> SiblingList:
        """Return the children of a node, in order."""
        if key not in self._children:
            self._children[key] = SiblingList(self.stored_children(key))
        return self._children[key]

    def stored_children(self, key: NodeKey) -> dict[NodeKey, Edge]:
        """Return the edges from a node before the edits, in order, by child."""
        if key not in self._stored_children:
            edges = sorted(child_edges(self._batch, key), key=edge_rank)
            self._stored_children[key] = {edge.target: edge for edge in edges}
        return self._stored_children[key]

    def placed_edge(self, parent: NodeKey, key: NodeKey) -> DraftEdge | None:
        """Return the edge to a child if an edit set its position among its siblings."""
        edge = self._parents.get(key, {}).get(parent)
        return edge if edge is not None and edge.is_placed else None

    def is_note(self, key: NodeKey) -> bool:
        """Whether a node must stay out of the trash when its branch is deleted."""
        node = self._find(key)
        is_attached = any(edge.is_attached for edge in self.parents(key).values())
        return node is None or is_attached or has_file(node)

    def _add(self, edit: AddTopic) -> None:
        parent = self._node(edit.parent, "parent")
        command = PutNode(edit.key, edit.label, TOPIC_TYPE, {}, parent.network)
        key = checked_node(command)
        stored = self._batch.node(self._batch.index.keys.number(key))
        if self._find(key) is not None and parent.key in self.parents(key):
            return  # a repeated request
        # A node in the trash would lose its text and its edges.
        if stored is not None or key in self.added:
            message = Message(
                "node.exists",
                "The note '{key}' already exists and was not changed.",
                key=key,
            )
            raise ConflictError(message)
        if edit.body is not msgspec.UNSET:
            limits.check_body(edit.body)
            self.bodies[key] = edit.body
        self.added[key] = command
        self._nodes[key] = made_node(command, self._batch.now_ms)
        self._children[key] = SiblingList(())
        self._parents[key] = {}
        self._place(parent.key, key, edit.after, DraftEdge())

    def _move(self, edit: MoveTopic) -> None:
        key, parent = self._node(edit.key).key, self._node(edit.parent, "parent").key
        parents = self.parents(key)
        sources = [e for e in parents if edit.source in (None, e) and self._find(e)]
        if parent not in parents and edit.source is not None and not sources:
            message = Message(
                "mind_map.moved_meanwhile",
                "'{key}' is no longer below '{parent}'. Nothing was changed.",
                key=key,
                parent=edit.source,
            )
            raise ConflictError(message)
        if parent not in parents or any(each != parent for each in sources):
            self._refuse_cycle(key, parent)
        edges = [parents[parent]] if parent in parents else []
        edges += [self._unlink(each, key) for each in sources if each != parent]
        stored = tuple(each for edge in edges for each in edge.stored)
        is_attached = any(edge.is_attached for edge in edges)
        self._place(parent, key, edit.after, DraftEdge(stored, is_attached))

    def _attach(self, edit: AttachTopic) -> None:
        key, parent = self._node(edit.key).key, self._node(edit.parent, "parent").key
        edge = self.parents(key).get(parent)
        if edge is None:
            self._refuse_cycle(key, parent)
        self._place(parent, key, edit.after, edge or DraftEdge(is_attached=True))

    def _delete(self, edit: DeleteTopic) -> None:
        node, source = self._find(edit.key), self._find(edit.source)
        if node is None or source is None or source.key not in self.parents(node.key):
            return  # it has gone from there already
        doomed = self._doomed(source.key, node.key)
        if node.key not in doomed:
            self._unlink(source.key, node.key)
            return
        for key in doomed:
            for child in [each for each in self.children(key) if each not in doomed]:
                self._unlink(key, child)
            self._nodes[key] = None
        self.trashed |= doomed

    def _doomed(self, source: NodeKey, top: NodeKey) -> dict[NodeKey, None]:
        """Return the nodes that go to the trash when `top` is deleted from `source`."""
        doomed: dict[NodeKey, None] = {}
        waiting = [top]
        while waiting:
            key = waiting.pop()
            if not (key in doomed or key in (source, self._root) or self.is_note(key)):
                doomed[key] = None
                waiting += self.children(key)
        waiting = [
            key
            for key in doomed
            if any(
                parent not in doomed and parent not in self.trashed
                for parent in self.parents(key)
                if (parent, key) != (source, top)
            )
        ]
        while waiting:
            key = waiting.pop()
            if key in doomed:
                del doomed[key]
                waiting += self.children(key)
        return doomed

    def _place(
        self, parent: NodeKey, key: NodeKey, after: AfterSibling, edge: DraftEdge
    ) -> None:
        is_gone = isinstance(after, str) and after in self.trashed
        self.children(parent).insert(key, msgspec.UNSET if is_gone else after)
        self.parents(key)[parent] = msgspec.structs.replace(edge, is_placed=True)
        self.rearranged[parent] = None

    def _unlink(self, parent: NodeKey, key: NodeKey) -> DraftEdge:
        self.children(parent).remove(key)
        self.left[parent, key] = None
        return self.parents(key).pop(parent)

    def _refuse_cycle(self, key: NodeKey, parent: NodeKey) -> None:
        # Both walks find a cycle, so the shorter one decides.
        walks = _reached(parent, self.parents), _reached(key, self.children)
        for above, below in zip(*walks, strict=False):
            if above == key or below == parent:
                detail = Message(
                    "mind_map.cycle",
                    "{parent} is {key} or is below it. Nothing was changed",
                    key=key,
                    parent=parent,
                )
                raise InvalidError("parent", detail)

    def _find(self, key: str) -> Node | None:
        """Return a visible node of the scope."""
        if key not in self._nodes:
            node = self._batch.node(self._batch.index.keys.number(key))
            is_shown = (
                node is not None
                and node.deleted_ms is None
                and key not in UNLISTED
                and self._scope.has(node)
            )
            self._nodes[key] = node if is_shown else None
        return self._nodes[key]

    def _node(self, key: str, field: str = "") -> Node:
        node = self._find(key)
        if node is not None:
            return node
        if self._scope != NodeScope() or key in self.trashed:
            raise absence_of(key, field, is_in_trash=False)
        raise absence(self._batch, self._batch.index.keys.number(key), key, field)


def _reached(
    start: NodeKey, following: Callable[[NodeKey], Iterable[NodeKey]]
) -> Iterator[NodeKey]:
    """Lazily yield `start` and all nodes reachable from it, each once."""
    seen, waiting = set[NodeKey](), [iter((start,))]
    while waiting:
        key = next(waiting[-1], None)
        if key is None:
            waiting.pop()
        elif key not in seen:
            seen.add(key)
            yield key
            waiting.append(iter(following(key)))
