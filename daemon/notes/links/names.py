"""Resolves links to nodes, and finds the link name for a node.

In a note from a folder, the files of that folder come first, as in Obsidian; then come
notes without a file. A note without a file can link to the notes of all folders. The
owner's thread and the thread that reads links each have a `GraphNames`.
"""

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from contextlib import ExitStack, contextmanager
from functools import lru_cache, partial
from typing import Final

import msgspec
from msgspec.structs import replace

from crdt.graph.events import LOCAL, Event
from crdt.graph.opaque_keys import opaque_key, spelled_key
from crdt.graph.origin import became, origin_of
from crdt.graph.records import Node
from crdt.ids import NodeKey
from crdt.read_model.graph_view import GraphView, any_node, if_visible, visible_node
from crdt.read_model.origins import note_sources
from crdt.read_model.text_search.names import awaited_names
from daemon.formats.markdown.attachments import FILE_TYPE
from daemon.formats.markdown.links import MarkdownLink, wiki_links
from daemon.formats.markdown.note_index import absolute_target
from daemon.formats.markdown.note_names import folded, last_name
from daemon.formats.markdown.notes import PLACEHOLDER_TYPE, SUFFIX, is_note, key_of
from daemon.notes.links.linked_nodes import LinkedNodes
from daemon.notes.links.source_names import ForeignFile, SourceFile, SourceNames
from daemon.notes.links.thought_names import (
    file_name_of,
    is_named,
    last_names,
    name_forms,
    thoughts_named,
)

MOST_CHANGES: Final = 50_000
"""If more nodes have changed, their keys are not kept, and all names are read anew."""
_CACHED_LABELS: Final = 4096
_CACHED_TEXTS: Final = 8


class LinkScope(msgspec.Struct, frozen=True):
    """The location of a link, relative to which it is resolved."""

    key: str = ""
    """The node that contains the link."""
    source: str = ""
    path: str = ""
    """The linking note's path in its source, without `.md`."""


class NameChange(msgspec.Struct, frozen=True):
    """A node that has other names than before, or may have."""

    is_local: bool
    before: SourceFile | None = None
    had_links: bool = False
    """Whether links may already lead to the node: it was a placeholder or in the trash,
    or its former names are unknown.
    """


class GraphNames:
    """The names of all nodes, read when they are needed, for one thread.

    It must be told of each commit, by `note_events` or by `update`.
    """

    def __init__(self, graph: GraphView) -> None:
        self.graph = graph
        # Many links repeat these two lookups, so they are cached until the next commit.
        self._thoughts_named = lru_cache(_CACHED_LABELS)(partial(thoughts_named, graph))
        self._linked = lru_cache(_CACHED_TEXTS)(partial(LinkedNodes, graph))
        self._sources: dict[str, SourceNames | None] | None = None
        self._absent: defaultdict[str, set[NodeKey]] | None = None
        """Placeholders and nodes in the trash, by their `last_name`."""
        self._absent_names: dict[NodeKey, set[str]] = {}
        self._unread: dict[NodeKey, bool] = {}
        self._changes: dict[NodeKey, NameChange] = {}
        self._has_overflowed = False
        self._assumed: Mapping[str, Node] = {}
        self.foreign: Collection[NodeKey] = ()
        """The synthetic keys of other spaces' files, within an `including` block."""

    def note_events(self, events: Sequence[Event]) -> None:
        """Mark changed nodes, so their names are reloaded and reported as changes."""
        self._clear_caches()
        for event in events:
            if event.type.startswith("node."):
                key = NodeKey(event.key)
                self._unread[key] = event.origin == LOCAL or self._unread.get(
                    key, False
                )
        if len(self._unread) + len(self._changes) > MOST_CHANGES:
            self.forget()

    def update(self, changed: Iterable[NodeKey]) -> None:
        """Reload the link names of the `changed` nodes."""
        self._clear_caches()
        for key in changed:
            self._read(key, is_local=False)

    def forget(self) -> None:
        """Drop all cached names, as any node may have changed."""
        self._sources = self._absent = None
        self._unread, self._changes, self._has_overflowed = {}, {}, True

    @property
    def has_changes(self) -> bool:
        """Whether `take_changes` may return something."""
        return bool(self._unread or self._changes or self._has_overflowed)

    def take_changes(self) -> tuple[dict[NodeKey, NameChange], bool]:
        """Return the name changes since the last call, and whether any are missing."""
        self._refresh()
        found = self._changes, self._has_overflowed
        self._changes, self._has_overflowed = {}, False
        return found

    def node(self, key: str) -> Node | None:
        """Return a visible node."""
        return self._assumed.get(key) or visible_node(self.graph, key)

    @contextmanager
    def assuming(self, moved: Sequence[Node]) -> Iterator[None]:
        """Resolve links in the block as if some nodes had these paths and labels.

        The block must not commit.
        """
        origins = [(node, origin_of(node)) for node in moved]
        sources = [(node, self.source(at.source)) for node, at in origins if at]
        self._assumed = {node.key: node for node in moved}
        try:
            for node, source in sources:
                source.update(node.key, node)
            yield
        finally:
            self._assumed = {}
            for node, source in sources:
                source.update(node.key, self.node(node.key))

    @contextmanager
    def without(self, nodes: Sequence[Node]) -> Iterator[None]:
        """Resolve links in the block as if some nodes had no files.

        The block must not commit.
        """
        origins = [(node, origin_of(node)) for node in nodes]
        sources = [(node, self.source(at.source)) for node, at in origins if at]
        try:
            for node, source in sources:
                source.update(node.key, None)
            yield
        finally:
            for node, source in sources:
                source.update(node.key, node)

    @contextmanager
    def including(self, foreign: Sequence[ForeignFile]) -> Iterator[None]:
        """Resolve links in the block among the files of other spaces, too.

        The block must not commit: no edge may lead to such a file.
        """
        with ExitStack() as added:
            for each in foreign:
                added.enter_context(self.source(each.source).including(each))
            self.foreign = {each.key for each in foreign}
            try:
                yield
            finally:
                self.foreign = ()

    def source(self, name: str) -> SourceNames:
        """Return the up-to-date index of link names for the source `name`."""
        self._refresh()
        sources = self._known_sources()
        found = sources[name] = sources.get(name) or SourceNames(self.graph, name)
        return found

    def absent(self, name: str) -> Collection[NodeKey]:
        """Return the placeholders and the nodes in the trash with a `last_name`."""
        self._refresh()
        return self._known_absent().get(name, ())

    def all_absent(self) -> list[NodeKey]:
        """Return all placeholders, and the last nodes in the trash."""
        self.absent("")
        return [*self._absent_names]

    def resolve_node(self, link: MarkdownLink, scope: LinkScope) -> Node | None:
        """Resolve a link to a node, which may be a placeholder."""
        key = self.resolve(link, scope)
        if key is None:
            key = self.placeholder(absolute_target(link, scope.path), scope)
        return None if key is None else self.node(key)

    def resolve(self, link: MarkdownLink, scope: LinkScope) -> NodeKey | None:
        """Resolve a link to the key of a node that is not a placeholder."""
        name = absolute_target(link, scope.path)
        if scope.source:
            key = self.source(scope.source).index.resolve(link, scope.path)
            if key is not None or link.is_tentative:
                return key
        found = self.by_name(name, scope) if name else None
        return None if found is None else found.key

    def by_name(self, name: str, scope: LinkScope) -> Node | None:
        """Resolve a name that matches no file in the source of `scope`."""
        keys, index = _keys_for(name, scope), self.graph.index
        opaque = (e for e in map(opaque_key, keys) if index.keys.number(e))
        keyed = [
            node
            for node in map(self._with_key, (*keys, *opaque))
            if node is not None and node.type != PLACEHOLDER_TYPE
        ]

        found = [node for node in keyed if origin_of(node) is None]
        found += filter(None, self._in_other_sources(name, scope))
        namesakes = self._namesakes(name, with_files=not scope.source)
        if scope.source:  # it gets into the folder only by its edge
            namesakes = [node for node in namesakes if node.type != FILE_TYPE]
        if len({node.key for node in found + namesakes}) == 1:
            return (found + namesakes)[0]

        def choices() -> Iterator[Node | None]:
            # Of several nodes, a link keeps the one to which its text has an edge.
            linked = self._linked(scope.key)
            yield from (node for node in found + namesakes if node.key in linked.keys)
            yield from (node for node in namesakes if node.key == scope.key)
            yield from found
            yield from (node for node in keyed if node.key in linked.keys)
            yield linked.former_note(name)
            yield from (node for node in keyed if _is_in_reach(node, scope))

        return next(filter(None, choices()), None)

    def placeholder(self, name: str, scope: LinkScope) -> NodeKey | None:
        """Return the placeholder for a name, in whatever case it is spelled."""
        wanted = {*map(folded, _keys_for(name, scope))} if name else set()
        found = [
            (len(spelled), spelled, node.key)
            for node in filter(None, map(self.node, self.absent(last_name(name))))
            if node.type == PLACEHOLDER_TYPE
            and folded(spelled := spelled_key(node)) in wanted
        ]
        return min(found)[-1] if found else None

    def spelled(self, key: NodeKey) -> NodeKey:
        """Return the link target for which the placeholder with this key stands."""
        node = self.node(key)
        return key if node is None else spelled_key(node)

    def deleted(self, name: str, scope: LinkScope) -> NodeKey | None:
        """Return the trashed node `name` to which the linking note has an edge."""
        return self._linked(scope.key).deleted(name)

    def link_to(self, node: Node, scope: LinkScope) -> str | None:
        """Return the shortest link name for a node from `scope`, if there is one."""
        origin = origin_of(node)
        path = origin.item if origin else file_name_of(node)
        if origin and is_note(path):
            path = path[: -len(SUFFIX)]
        is_shared = origin and self.source(origin.source).index.has_namesakes(
            origin.item
        )
        names = [path if is_shared else path.rpartition("/")[2], path, node.key]
        for each in [*names, f"{origin.source}/{path}"] if origin else names:
            link = next(wiki_links(f"[[{each}]]"), None)
            found = link and self.resolve_node(link, scope)
            if found and found.key == node.key:
                return each
        return None

    def _clear_caches(self) -> None:
        self._thoughts_named.cache_clear()
        self._linked.cache_clear()

    def _namesakes(self, name: str, *, with_files: bool) -> list[Node]:
        found = self._thoughts_named(name, with_files=with_files)
        if not self._assumed:
            return found
        moved = self._assumed.values() if with_files else ()
        return [node for node in found if node.key not in self._assumed] + [
            node for node in moved if is_named(node, name)
        ]

    def _with_key(self, key: NodeKey) -> Node | None:
        """Return the visible node with a key, following renames and merges."""
        node, passed = any_node(self.graph, key), {key}
        while node and (heir := became(node)) and heir not in passed:
            passed.add(heir)
            node = any_node(self.graph, heir)
        return (node and self._assumed.get(node.key)) or if_visible(node)

    def _in_other_sources(self, name: str, scope: LinkScope) -> Iterator[Node | None]:
        """Yield matching files of other sources: by `source/path`, or by any name if
        the linking note has no file.
        """
        self._refresh()
        for source in sorted(self._known_sources().keys() - {scope.source}):
            paths = [] if scope.source else [name]
            if name.startswith(f"{source}/"):
                paths.append(name.removeprefix(source))
            for path in paths:
                link = MarkdownLink(path, is_relative=False)
                if (key := self.source(source).index.resolve(link, "")) is not None:
                    yield self.node(key)

    def _known_sources(self) -> dict[str, SourceNames | None]:
        if self._sources is None:
            self._sources = dict.fromkeys(self.graph.read_store(note_sources))
        return self._sources

    def _known_absent(self) -> defaultdict[str, set[NodeKey]]:
        if self._absent is None:
            self._absent, self._absent_names = defaultdict(set), {}
            for key, label in self.graph.read_store(awaited_names):
                self._set_absent(key, {*name_forms(key), *name_forms(label)})
        return self._absent

    def _set_absent(self, key: NodeKey, names: set[str]) -> None:
        absent = self._known_absent()
        for name in self._absent_names.pop(key, ()):
            absent[name].discard(key)
        for name in names:
            absent[name].add(key)
            self._absent_names[key] = names

    def _refresh(self) -> None:
        unread, self._unread = self._unread, {}
        for key, is_local in unread.items():
            change = self._read(key, is_local=is_local)
            if change is not None:
                first = self._changes.get(key, change)
                is_local_at_all = first.is_local or is_local
                self._changes[key] = replace(first, is_local=is_local_at_all)

    def _read(self, key: NodeKey, *, is_local: bool) -> NameChange | None:
        """Reload a node's names; return None if links resolve as before."""
        known = any_node(self.graph, key)
        node = if_visible(known)
        self._known_absent()
        had_links = key in self._absent_names
        is_absent = known is not None and (
            node is None or node.type == PLACEHOLDER_TYPE
        )
        self._set_absent(key, last_names(known) if known and is_absent else set())
        sources, own = self._known_sources(), scope_of(node).source
        if own and sources.setdefault(own, None) is None:
            had_links |= is_local  # its former names are not known
        before = None
        for source in filter(None, sources.values()):
            file = source.update(key, node)
            is_same = file is not None and file == source.files.get(key)
            if is_same and not (had_links or is_absent):
                return None
            before = before or file
        return NameChange(is_local, before, had_links)


def scope_of(node: Node | None) -> LinkScope:
    """Return the location relative to which a node's links are resolved."""
    if node is None:
        return LinkScope()
    origin = origin_of(node)
    if origin is None or not is_note(origin.item):
        return LinkScope(node.key)
    return LinkScope(node.key, origin.source, origin.item[: -len(SUFFIX)])


def _keys_for(name: str, scope: LinkScope) -> list[NodeKey]:
    """Return the candidate keys for a node with this name, the preferred one first."""
    return [key_of(name), *([key_of(f"{scope.source}/{name}")] if scope.source else [])]


def _is_in_reach(node: Node, scope: LinkScope) -> bool:
    """Whether a link may resolve to a node by its key; two folders may have files of
    one name.
    """
    origin = origin_of(node)
    return origin is None or scope.source in ("", origin.source)
