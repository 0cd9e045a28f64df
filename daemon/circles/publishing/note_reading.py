"""Reads from the graph the notes that posts are made from."""

from collections.abc import Iterator
from functools import cached_property, partial
from typing import TYPE_CHECKING, Final

from crdt.graph.origin import became, former_items, item_tag, origin_of
from crdt.graph.records import DEFAULT_EDGE_TYPE, MINOR_TYPES, Node
from crdt.ids import NodeKey
from crdt.index.adjacency import PRESENT
from crdt.read_model.graph_view import any_node, body_text, if_visible
from crdt.read_model.origins import read_files, read_item_node, read_predecessors
from daemon.circles.publishing.note_parts import (
    PostableNote,
    PostablePart,
    PostSource,
    folder_notes,
    headings_of,
    whole_note,
)
from daemon.formats.markdown.links import MarkdownLink, wiki_links

if TYPE_CHECKING:
    from daemon.notes.links.names import GraphNames

_PARENT_FIELDS: Final = ("up", "parent")


class NoteReading:
    """Reads each note once, in the thread and the snapshot of `names`."""

    def __init__(self, names: GraphNames) -> None:
        self._names = names
        self._graph = names.graph
        self._notes: dict[NodeKey, PostableNote | None] = {}
        self._headings: dict[NodeKey, list[PostablePart]] = {}
        self._at_paths: dict[tuple[str, str], Node | None] = {}
        self._resolved: dict[tuple[NodeKey, MarkdownLink], NodeKey | None] = {}

    def in_folder(self, folder: str) -> list[NodeKey]:
        """Return the files below a folder, whose path begins with its source."""
        prefix = f"{folder.strip('/')}/"
        files = self._graph.read_store(partial(read_files, prefix=prefix))
        return [key for _, key in sorted(files)]

    def last_key(self, key: NodeKey) -> NodeKey:
        """Return the key of a node after all renames, also if it is deleted."""
        node, passed = any_node(self._graph, key), {key}
        while node and (heir := became(node)) and heir not in passed:
            passed.add(key := heir)
            node = any_node(self._graph, heir)
        return key

    def former_keys(self, key: NodeKey) -> list[NodeKey]:
        """Return the keys that a note had before renames and merges.

        A key that another file has taken since is found by the note's former paths.
        """
        node, found = self._names.node(key), {key: None}
        due = [*self._predecessors.get(key, ())]
        if node is not None and (origin := origin_of(node)):
            paths = ((origin.source, tag) for tag in former_items(node.metadata))
            due += [self._by_path_tag[e] for e in paths if e in self._by_path_tag]
        while due:
            if (each := due.pop()) not in found:
                found[each] = None
                due += self._predecessors.get(each, ())
        return [*found][1:]

    @cached_property
    def _predecessors(self) -> dict[str, list[NodeKey]]:
        return self._graph.read_store(read_predecessors)

    @cached_property
    def _by_path_tag(self) -> dict[tuple[str, str], NodeKey]:
        files = self._graph.read_store(partial(read_files, prefix=""))
        parts = ((path.split("/", 1), key) for path, key in files)
        return {(source, item_tag(item)): key for (source, item), key in parts}

    def present_key(self, key: NodeKey) -> NodeKey | None:
        """Return the key of a node after all renames, None if it is deleted."""
        node = if_visible(any_node(self._graph, self.last_key(key)))
        return None if node is None else node.key

    def note(self, key: NodeKey) -> PostableNote | None:
        """Return a note; None for a tag, an attachment or a missing node."""
        if key not in self._notes:
            node = self._names.node(key)
            is_minor = node is None or node.type in MINOR_TYPES
            self._notes[key] = None if node is None or is_minor else self._read(node)
        return self._notes[key]

    def headings(self, key: NodeKey) -> list[PostablePart]:
        if key not in self._headings:
            note = self.note(key)
            self._headings[key] = [] if note is None else headings_of(note)
        return self._headings[key]

    def part(self, source: PostSource) -> PostablePart | None:
        """Return a note or a heading, None if there is none."""
        if source.heading is not None:
            found = (e for e in self.headings(source.key) if e.source == source)
            return next(found, None)
        note = self.note(source.key)
        return None if note is None else whole_note(note)

    def resolve(self, note: PostableNote, link: MarkdownLink) -> NodeKey | None:
        """Return the existing note to which a link in `note` resolves."""
        asked = note.key, link
        if asked not in self._resolved:
            self._resolved[asked] = self._meant(self._names.node(note.key), link)
        return self._resolved[asked]

    def _meant(self, node: Node | None, link: MarkdownLink) -> NodeKey | None:
        from daemon.notes.links.names import scope_of  # slow to load

        return self._names.resolve(link, scope_of(node))

    def _read(self, node: Node) -> PostableNote:
        origin = origin_of(node)
        parents = [*self._named_parents(node)]
        if origin is not None:
            found = (self._at(origin.source, e) for e in folder_notes(origin.item))
            parents += [each.key for each in found if each is not None]
        index = self._graph.index
        edges, number = index.edges, index.keys.number(node.key)
        child = index.edge_type_number(DEFAULT_EDGE_TYPE)
        parents += [
            index.keys.key(edges.sources[each])
            for each in edges.incoming(number)
            if edges.states[each] == PRESENT and edges.types[each] == child
        ]
        linked = [
            index.keys.key(edges.targets[each])
            for each in edges.outgoing(number)
            if edges.states[each] == PRESENT and edges.types[each] != child
        ]
        return PostableNote(
            node.key,
            node.label,
            body_text(self._graph, node.key) if node.has_body else "",
            "" if origin is None else origin.item,
            parents,
            sorted(linked),
            "" if origin is None else origin.source,
        )

    def _named_parents(self, node: Node) -> Iterator[NodeKey]:
        fields = {name.casefold(): value for name, value in node.metadata.items()}
        for name in _PARENT_FIELDS:
            for text in _texts(fields.get(name)):
                for link in wiki_links(text if "[[" in text else f"[[{text}]]"):
                    if (key := self._meant(node, link)) is not None:
                        yield key

    def _at(self, source: str, path: str) -> Node | None:
        if (source, path) not in self._at_paths:
            read = partial(read_item_node, source=source, item=path)
            self._at_paths[source, path] = self._graph.read_store(read)
        return self._at_paths[source, path]


def _texts(value: object) -> Iterator[str]:
    """Yield the texts in a property. YAML reads `[[a]]` without quotes as lists."""
    if isinstance(value, str):
        yield value
    elif isinstance(value, list):
        for each in value:
            yield from _texts(each)
