"""The names of the notes and files of one source, as the graph has them now."""

from collections import defaultdict
from collections.abc import Collection, Iterator
from contextlib import contextmanager
from functools import partial

import msgspec

from crdt.graph.origin import origin_of, shown_metadata
from crdt.graph.records import Node
from crdt.ids import NodeKey
from crdt.read_model.graph_view import GraphView, body_text
from crdt.read_model.origins import read_source_nodes
from crdt.read_model.text_search.names import mentioning_any
from daemon.formats.markdown import logseq, notes
from daemon.formats.markdown.note_index import NoteIndex
from daemon.formats.markdown.note_names import last_name
from daemon.formats.records import KnownNote


class SourceFile(msgspec.Struct, frozen=True):
    """A note or another file, as links see it."""

    item: str
    note: KnownNote | None = None

    def last_names(self) -> set[str]:
        """Return the base name (`last_name`) of each name by which links can refer to
        the file.
        """
        if self.note is None:
            return {last_name(self.item)}
        day = [self.note.day.isoformat()] if self.note.day else []
        names = (name.strip() for name in self.note.names)
        return {*map(last_name, (self.item, self.note.key, *names, *day))}


class ForeignFile(msgspec.Struct, frozen=True):
    """A file of another space, inside the folder of a source."""

    source: str
    key: NodeKey
    """A synthetic key that no node has."""
    file: SourceFile


class SourceNames:
    """The files of a source. `update` must be told of each node that changes."""

    def __init__(self, graph: GraphView, source: str) -> None:
        self._graph = graph
        self._source = source
        self.files: dict[NodeKey, SourceFile] = {}
        self.items: dict[str, NodeKey] = {}
        self._holders: dict[str, tuple[NodeKey, ...]] = {}
        """The nodes of each item, sorted. Devices that were apart can make several."""
        self._by_name = defaultdict[str, set[NodeKey]](set)
        self._index: NoteIndex | None = None
        # Aliases are in the text if the front matter is no valid YAML.
        read = partial(mentioning_any, names=("alias", "aliases"))
        with_aliases = {*graph.read_store(read)}
        for node in graph.read_store(partial(read_source_nodes, source=source)):
            self._put(node.key, self._file_of(node, node.key in with_aliases))

    @property
    def index(self) -> NoteIndex:
        """The index that resolves links among the source's files."""
        if self._index is None:
            self._index = NoteIndex()
            for key, file in sorted(self.files.items()):
                _add(self._index, key, file)
        return self._index

    def notes(self) -> Iterator[KnownNote]:
        return (each.note for each in self.files.values() if each.note is not None)

    def called(self, name: str) -> Collection[NodeKey]:
        """Return the files with this base name (`last_name`)."""
        return self._by_name.get(name, ())

    def update(self, key: NodeKey, node: Node | None) -> SourceFile | None:
        """Update a node's names (`node` is None if it is not visible); return its
        former entry.
        """
        before = self.files.get(key)
        file = None if node is None else self._file_of(node, may_have_aliases=True)
        if file != before:
            self._drop(key)
            self._put(key, file)
        return before

    @contextmanager
    def including(self, foreign: ForeignFile) -> Iterator[None]:
        """Add a file of another space for the duration of the block."""
        self._put(foreign.key, foreign.file)
        try:
            yield
        finally:
            self._drop(foreign.key)

    def _put(self, key: NodeKey, file: SourceFile | None) -> None:
        if file is None:
            return
        # Of nodes with one item, links mean the least key, whichever came first.
        later = [each for each in self._holders.get(file.item, ()) if each > key]
        files = {key: file} | {each: self.files[each] for each in later}
        for each in later:
            self._drop(each)
        for each, its_file in files.items():
            self._append(each, its_file)

    def _append(self, key: NodeKey, file: SourceFile) -> None:
        self.files[key], self.items[file.item] = file, key
        self._holders[file.item] = (*self._holders.get(file.item, ()), key)
        for name in file.last_names():
            self._by_name[name].add(key)
        if self._index is not None:
            _add(self._index, key, file)

    def _drop(self, key: NodeKey) -> None:
        file = self.files.pop(key, None)
        if file is None:
            return
        del self.items[file.item]
        if others := tuple(e for e in self._holders.pop(file.item) if e != key):
            self._holders[file.item], self.items[file.item] = others, others[-1]
        for name in file.last_names():
            self._by_name[name].discard(key)
        if self._index is not None:
            _remove(self._index, key, file)

    def _file_of(self, node: Node, may_have_aliases: bool) -> SourceFile | None:  # noqa: FBT001
        origin = origin_of(node)
        if origin is None or origin.source != self._source:
            return None
        if not notes.is_note(origin.item):
            return SourceFile(origin.item)
        path, metadata = (
            origin.item[: -len(notes.SUFFIX)],
            shown_metadata(node.metadata),
        )
        needs_text = logseq.is_page(path) or (may_have_aliases and not metadata)
        body = body_text(self._graph, node.key) if needs_text else ""
        text = notes.stored_text(metadata, body, origin.front or "")
        return SourceFile(origin.item, notes.known_as(path, node.key, text))


def _add(index: NoteIndex, key: NodeKey, file: SourceFile) -> None:
    if file.note is None:
        index.add_attachment(file.item, key)
    else:
        index.add(file.note.path, key, file.note.names, file.note.day)


def _remove(index: NoteIndex, key: NodeKey, file: SourceFile) -> None:
    if file.note is None:
        index.remove_attachment(file.item, key)
    else:
        index.remove(file.note.path, key, file.note.names, file.note.day)
