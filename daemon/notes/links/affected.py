"""Finds the texts whose links may resolve differently after names have changed.

Most are found by their edges: these lead to a placeholder, to a namesake, or to the
node itself. Links without an edge, such as references to blocks, are found by searching
for the names.

If a file only moves or changes its aliases, most of those notes keep their edges. So
they are only *suspects*, and a quick check of the links with those names decides.
"""

from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping
from functools import partial
from typing import Final
from urllib.parse import quote

from crdt.graph.origin import origin_of, shown_metadata
from crdt.graph.records import Node
from crdt.ids import NodeKey
from crdt.read_model.graph_view import body_text
from crdt.read_model.origins import changed_here
from crdt.read_model.text_search.names import labels_with_links, mentioning_any
from daemon.formats.markdown import links, logseq, notes, properties
from daemon.formats.markdown.attachments import FILE_TYPE
from daemon.formats.markdown.edges import tag_key
from daemon.formats.markdown.links import MarkdownLink
from daemon.formats.markdown.note_index import NoteIndex, absolute_target
from daemon.formats.markdown.note_names import last_name
from daemon.notes.links.names import (
    GraphNames,
    LinkScope,
    NameChange,
    scope_of,
)
from daemon.notes.links.source_names import SourceFile
from daemon.notes.links.thought_names import last_names, thoughts_named

_MOST_SOUGHT: Final = 200
"""Beyond this many new names, checking every text or placeholder beats searching."""
_FEW_MOVED: Final = 20


class AffectedTexts:
    """Collects the texts whose links may resolve differently after name changes."""

    def __init__(self, names: GraphNames, current: Collection[NodeKey] = ()) -> None:
        """`current` are notes that got their edges after the changes."""
        self._names = names
        self._graph = names.graph
        self._current = current
        self.found: dict[NodeKey, bool] = {}
        """Maps each affected node to whether a link may have lost its target."""
        self.suspects = defaultdict[NodeKey, set[tuple[str, str]]](set)
        """For each suspect: (a name in doubt, its edge's target with that name)."""

    def add(self, changes: Mapping[NodeKey, NameChange], *, has_more: bool) -> None:
        """Add the texts affected by `changes`, which are incomplete if `has_more`."""
        is_few = len(changes) <= _MOST_SOUGHT and not has_more
        new_files = defaultdict[tuple[str, bool], set[NodeKey]](set)
        moved = defaultdict[tuple[str, bool], dict[NodeKey, set[str]]](dict)
        others: list[Node] = []
        for key, change in changes.items():
            node = self._names.node(key)
            if node is not None and node.type == notes.PLACEHOLDER_TYPE:
                others += [] if change.is_local else [node]
                continue
            source, file = self._file_of(node)
            if change.had_links or change.before not in (None, file):
                self._add_own_sources(key, change, file)
            if file is not None:
                self._add_displaced(key, change, file, source, is_few=is_few)
                before = change.before
                # Another device's folder arrives in many parts, and names are slow.
                is_sought = is_few and (change.is_local or len(changes) <= _FEW_MOVED)
                if before and _is_plain(change, file) and before.item == file.item:
                    if gained := _aliases_beyond(file, before):
                        moved[source, change.is_local][key] = gained
                elif (
                    is_sought
                    or not before
                    or not file.last_names() <= before.last_names()
                ):
                    new_files[source, change.is_local].add(key)
                elif folders := _new_folders(before, file):
                    moved[source, change.is_local][key] = folders
            if (
                node is not None
                and node.type != notes.TAG_TYPE
                and (is_few or not file)
            ):
                others.append(node)
        for (source, is_local), keys in new_files.items():
            self._add_mentions(source, keys, is_local=is_local)
        for (source, is_local), files in moved.items():
            # Only a link with a new folder or alias can have begun to mean such a file.
            names = {name for each in files.values() for name in each}
            self._add_mentions(source, {*files}, is_local=is_local, names=names)
        if is_few:
            for node in others:
                self._add_by_label(node)
        elif others or has_more:
            for key in self._names.all_absent():
                self._if_named(key)

    def add_moved(self, former: Mapping[NodeKey, str]) -> None:
        """Add the moved notes whose links meant something else at `former` paths."""
        for node in filter(None, map(self._names.node, former.keys() - self.found)):
            scope, path = scope_of(node), former[node.key]
            if not scope.source:
                continue
            index = self._names.source(scope.source).index
            if logseq.is_page(path) != logseq.is_page(scope.path) or any(
                _meaning(index, link, path) != _meaning(index, link, scope.path)
                for link in self._likely_links(node, scope.path)
            ):
                self.found[node.key] = False

    def is_cleared(self, key: NodeKey) -> bool:
        """Whether a node is only a suspect, and its links in doubt match its edges."""
        node = self._names.node(key) if key in self.suspects else None
        scope = scope_of(node)
        if node is None or not scope.source or logseq.is_page(scope.path):
            return False
        linked, meant = defaultdict[str, set[str]](set), dict[str, set[str]]()
        for name, target in self.suspects[key]:
            if key in self._names.source(scope.source).called(name):
                return False  # a link to itself has no edge
            linked[name].add(target)
        for link in self._likely_links(node, scope.path):
            for name in linked.keys() & _names_in(link, scope.path):
                found = self._names.resolve_node(link, scope)
                meant.setdefault(name, set()).add(found.key if found else "")
        # With several targets, links may have changed among them.
        return all(len(e) == 1 and e == linked[name] for name, e in meant.items())

    def _file_of(self, node: Node | None) -> tuple[str, SourceFile | None]:
        """Return the source and link names of a node's file, or ("", None)."""
        origin = None if node is None else origin_of(node)
        if node and origin and (notes.is_note(origin.item) or node.type == FILE_TYPE):
            return origin.source, self._names.source(origin.source).files.get(node.key)
        return "", None

    def _add_sources(
        self,
        target: str,
        cause: NodeKey,
        names: Collection[str] | None = None,
        *,
        may_lose: bool = False,
    ) -> None:
        """Queue the nodes that link to the node `target` for deriving their edges anew.

        Nodes that were imported together with the changed node `cause` are skipped. If
        only some link `names` may resolve differently, a note goes to `suspects`, and
        is derived only if such a link no longer matches its edge.
        """
        folder = self._file_of(self._names.node(cause))[0] if names else ""
        files = self._names.source(folder).files if folder else {}
        for _, source in self._graph.index.sources(target):
            if cause in self._current and source in self._current:
                continue
            if names and source in files and files[source].note:
                self.suspects[source].update((name, target) for name in names)
            else:
                self.found[source] = may_lose or self.found.get(source, False)

    def _add_own_sources(
        self, key: NodeKey, change: NameChange, file: SourceFile | None
    ) -> None:
        before = change.before
        if before and file:
            former, names = before.last_names(), file.last_names()
            if file.note and former != names:
                self.found.setdefault(key, False)  # a link to itself has no edge
            is_first_move = file.item != before.item == f"{key}{notes.SUFFIX}"
            if former <= names and is_first_move and not change.had_links:
                return  # its key keeps the old path as a name
        lost = None
        if before and file and _is_plain(change, file) and before.item == file.item:
            lost = _aliases_beyond(before, file)
        if lost != set():
            self._add_sources(key, key, lost, may_lose=before is not None)

    def _add_displaced(
        self,
        key: NodeKey,
        change: NameChange,
        file: SourceFile,
        source: str,
        *,
        is_few: bool,
    ) -> None:
        """Add the texts that link to other nodes with one of this file's names."""
        for name in file.last_names():
            namesakes = self._names.source(source).called(name)
            if len(namesakes) > 1 and change.before and file.note:
                self.found.setdefault(key, False)  # a link to itself has no edge
            others = (
                *(namesakes if len(namesakes) > 1 else ()),
                *self._names.absent(name),
            )
            for each in others:
                self._add_sources(
                    each, key, [name] if _is_plain(change, file) else None
                )
            for node in thoughts_named(self._graph, name) if is_few else ():
                self._add_sources(node.key, key)
        is_page = file.note is not None and logseq.is_page(file.note.path)
        for name in file.note.names if file.note and is_page else ():
            for tag in links.normal_tags([name]):  # in Logseq a tag is a link, too
                self._add_sources(tag_key(tag), key)

    def _add_by_label(self, node: Node) -> None:
        """Add the texts that may mean a node by its key or label."""
        if node.type == notes.PLACEHOLDER_TYPE:
            self._if_named(node.key)  # its author may not have known its node
            return
        for name in last_names(node):
            for each in self._names.absent(name):
                self._add_sources(each, node.key)
        read = partial(labels_with_links, name=node.label)
        for writer in self._graph.read_store(read):
            self.found.setdefault(writer.key, False)

    def _if_named(self, placeholder: NodeKey) -> None:
        """Add the nodes that link to a placeholder whose name now resolves for them."""
        by_source = defaultdict[str, list[NodeKey]](list)
        for _, key in self._graph.index.sources(placeholder):
            by_source[scope_of(self._names.node(key)).source].append(key)
        target = self._names.spelled(placeholder)
        name, link = last_name(target), MarkdownLink(target, is_relative=False)
        for source, keys in by_source.items():
            scope = LinkScope("", source)
            is_named = source and self._names.source(source).called(name)
            if is_named or self._names.resolve(link, scope) is not None:
                for key in keys:
                    self.found.setdefault(key, False)

    def _add_mentions(
        self,
        source: str,
        keys: set[NodeKey],
        *,
        is_local: bool,
        names: set[str] | None = None,
    ) -> None:
        """Add the notes whose links resolve to the files `keys`, but have no edge yet.

        They are found by searching for `names`, by default those of the files. Unless
        `is_local`, only notes written here count: the edges of others may be on their
        way.
        """
        known = self._names.source(source)
        candidates: Collection[NodeKey] = known.files
        sought = len(keys if names is None else names)
        if sought < len(candidates) and sought <= _MOST_SOUGHT:
            names = names or {e for key in keys for e in known.files[key].last_names()}
            names |= {form for name in names for form in _encoded(name)}
            candidates = self._graph.read_store(partial(mentioning_any, names=names))
        if not is_local:
            candidates = self._graph.read_store(partial(changed_here, keys=candidates))
        candidates = [
            key
            for key in candidates
            if key in known.files and known.files[key].note is not None
            if key not in self._current and key not in self.found
        ]
        for node in filter(None, map(self._names.node, candidates)):
            path = scope_of(node).path
            linked = {key for _, key in self._graph.index.targets(node.key)}
            resolved = {
                known.index.resolve(e, path) for e in self._likely_links(node, path)
            }
            if (resolved & keys) - linked - {node.key}:
                self.found.setdefault(node.key, False)

    def _likely_links(self, node: Node, path: str) -> Iterator[MarkdownLink]:
        """Yield everything that looks like a link; much faster than parsing."""
        text, fields = body_text(self._graph, node.key), shown_metadata(node.metadata)
        yield from links.likely_links(text, notes.dialect_of(path, fields))
        yield from properties.links(fields.values())
        for block in logseq.block_references(text):
            yield MarkdownLink(block, is_relative=False)


def _is_plain(change: NameChange, file: SourceFile) -> bool:
    """Whether a file was there before, and links can only mean it by spelling a name.

    A page of Logseq also has tags, blocks and a day.
    """
    if change.before is None or change.had_links:
        return False
    return not any(
        e.note and logseq.is_page(e.note.path) for e in (change.before, file)
    )


def _aliases_beyond(file: SourceFile, other: SourceFile) -> set[str]:
    """Return the `last_name` of each alias of `file` that `other` lacks."""
    own, others = ({*e.note.names} if e.note else set() for e in (file, other))
    return {last_name(name.strip()) for name in own - others}


def _names_in(link: MarkdownLink, path: str) -> set[str]:
    """Return each `last_name` by which a link in the note at `path` can resolve."""
    name = last_name(absolute_target(link, path))
    return {name, name.rpartition(".")[0] or name, last_name(link.otherwise) or name}


def _new_folders(before: SourceFile, file: SourceFile) -> set[str]:
    """Return the names of the folders on a file's path that it was not in before."""
    former, present = (each.item.split("/")[:-1] for each in (before, file))
    if former == present:
        return set()
    return {*map(last_name, {*present} - {*former} or present[-1:])}


def _meaning(index: NoteIndex, link: MarkdownLink, path: str) -> tuple[str, str]:
    """Resolve a link at `path` to a file, or else return its unresolved name."""
    key = index.resolve(link, path)
    return ("", absolute_target(link, path)) if key is None else (key, "")


def _encoded(name: str) -> tuple[str, str]:
    """Return the encoded forms that a name may have in a Markdown link."""
    return name.replace(" ", "%20"), quote(name)
