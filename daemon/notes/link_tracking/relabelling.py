"""Relabels a node and updates the links to it, in one step.

A link that showed the old name shows the new one. Where the file of a note keeps its
name, the link keeps that, too, and gets the new label as its alias.
"""

import posixpath
import re
from collections.abc import Iterator, Sequence
from functools import partial
from typing import Final

from msgspec.structs import replace

from crdt.graph.commands import Executable, PatchNode, PutBody, SetOrigin, text_tag
from crdt.graph.limits import check_label
from crdt.graph.origin import origin_of, shown_metadata, with_origin
from crdt.graph.records import Node
from crdt.read_model.graph_view import body_text
from crdt.store.sources.notes_folders import read_notes_folders
from daemon.formats.markdown.links import Dialect, MarkdownLink, PlacedLink
from daemon.formats.markdown.note_bytes import TITLE
from daemon.formats.markdown.note_names import folded
from daemon.formats.markdown.note_paths import is_file_name, label_name
from daemon.formats.markdown.notes import PLACEHOLDER_TYPE, SUFFIX
from daemon.formats.markdown.relabelling import Relabelling, place_for_label
from daemon.formats.numbered_names import numbered_names
from daemon.formats.records import ExportedNode
from daemon.notes.link_tracking.mentions import meaning
from daemon.notes.link_tracking.requests import LinkRequest
from daemon.notes.links.names import GraphNames, LinkScope, scope_of
from daemon.notes.links.rewriting import dialect_in, renaming, rewritten
from daemon.notes.links.source_names import ForeignFile
from daemon.notes.links.thought_names import file_name_of, thoughts_named
from daemon.notes.moving.canvases import CanvasFiles, relink_canvases

_ENDS_LINK: Final = re.compile(r"[\[\]|\s]+")
_NUMBER: Final = re.compile(r" \d+$")


class NewLabel:
    """A planned change of a node's label, and of the texts that link to it."""

    def __init__(
        self,
        names: GraphNames,
        node: Node,
        label: str,
        foreign: Sequence[ForeignFile] = (),
    ) -> None:
        """Plan the change without applying it, or raise `InvalidError`.

        `foreign` are the files of shared folders in the vault.
        """
        check_label(label)
        self._names, self._foreign = names, foreign
        self._node, self._label = node, label
        self._shown = _ENDS_LINK.sub(" ", label).strip()
        self._in_file = self._place_in_file()
        self._former, self._name = self._link_names()
        sources = self._names.graph.index.sources(node.key)
        keys = dict.fromkeys([node.key, *sorted(key for _, key in sources)])
        self._writers = [*filter(None, map(self._names.node, keys))]

    @property
    def moves_file(self) -> bool:
        """Whether the note's file is renamed too, so that links must be updated."""
        return self._in_file.path is not None

    def texts(self) -> int:
        """Return how many nodes have links that would change."""
        return len(self._relinked())

    def give(
        self, request: LinkRequest, files: CanvasFiles, *, with_links: bool
    ) -> int:
        """Apply the new label; return the number of nodes whose links were updated."""
        changed: list[list[Executable]] = []
        if with_links or self.moves_file:
            changed = self._relinked()
        changed += self._in_canvases(request, files)
        naming = [each.key for each in self._writers if self._names_it(request, each)]
        # Edges that a program has put are known as derived only while the name holds.
        request.derive(naming, placeholders=False)
        request.apply([command for commands in changed for command in commands])
        request.apply([*self._labelling()])
        writers = filter(None, map(self._names.node, naming))
        request.derive(
            [each.key for each in writers if not self._names_it(request, each)]
        )
        request.follow_name(self._node.key)
        return len(changed)

    def _relinked(self) -> list[list[Executable]]:
        with self._names.including(self._foreign):
            return [*filter(None, map(self._relinking, self._writers))]

    def _in_canvases(
        self, request: LinkRequest, files: CanvasFiles
    ) -> list[list[Executable]]:
        """Return commands that update each canvas when the note's file is renamed."""
        node, path = self._node, self._in_file.path
        if path is None or (origin := origin_of(node)) is None:
            return []
        metadata = with_origin(node.metadata, replace(origin, item=path + SUFFIX))
        moved = [replace(node, label=self._label, metadata=metadata)]
        with self._names.including(self._foreign):
            found = relink_canvases(
                request.linker, files, moved, lambda path: path, request.now_ms
            )
        return [*found.values()]

    def _names_it(self, request: LinkRequest, writer: Node) -> bool:
        links = request.linker.deriver.read(writer).pointers.by_type().values()
        is_match = meaning(self._names, writer, self._node.key)
        return any(is_match(link) for each in links for link in each)

    def _labelling(self) -> Iterator[Executable]:
        # Its own links may have changed its text and its front matter.
        key, found = self._node.key, self._place_in_file()
        origin = origin_of(self._names.node(key) or self._node)
        if found.title is not None:
            yield PatchNode(key, metadata={TITLE: found.title})
        elif found.text is not None:
            base = text_tag(body_text(self._names.graph, key))
            yield PutBody(key, found.text, base)
        elif found.path is not None and origin is not None:
            yield SetOrigin(key=key, origin=replace(origin, item=found.path + SUFFIX))
        yield PatchNode(key, label=self._label)

    def _place_in_file(self) -> Relabelling:
        """Return where a note's file gets the new label: title, heading or name."""
        node, graph = self._node, self._names.graph
        scope = scope_of(node)
        folders = graph.read_store(read_notes_folders).values()
        if scope.source not in {each.source for each in folders}:
            return Relabelling()
        shown = replace(node, label=self._label, metadata=shown_metadata(node.metadata))
        note = ExportedNode(
            shown, body=body_text(graph, node.key), origin=origin_of(node)
        )
        found = place_for_label(note, scope.path)
        folder, name = posixpath.split(scope.path)
        is_named = label_name(node.label) in (name, _NUMBER.sub("", name))
        is_unusable = found == Relabelling() and not is_file_name(self._label)
        if found.path is not None or (is_named and is_unusable):
            wanted = posixpath.basename(found.path or "") or label_name(self._label)
            free = (
                e for e in numbered_names(wanted or name) if self._is_free(e, scope)
            )
            path = posixpath.join(folder, next(free))
            return Relabelling(path=None if path == scope.path else path)
        return found

    def _is_free(self, name: str, scope: LinkScope) -> bool:
        """Whether the note's file can have a name, and takes no other file's links."""
        link = MarkdownLink(name, is_relative=False)
        with self._names.including(self._foreign):
            if self._names.resolve(link, scope) in self._names.foreign:
                return False
        other = self._names.resolve_node(link, scope)
        is_other = other is not None and other.key != self._node.key
        return not (is_other and scope_of(other).source == scope.source)

    def _link_names(self) -> tuple[set[str], str]:
        """Return the node's outdated link names, case-folded, and their replacement."""
        node, path = self._node, scope_of(self._node).path
        if self._in_file.path is not None:
            name = posixpath.basename(self._in_file.path)
            return {folded(posixpath.basename(path))}, name
        if origin_of(node) is not None:
            name = self._names.link_to(node, LinkScope()) or node.key
            return {folded(node.label)} - {folded(posixpath.basename(path))}, name
        name = file_name_of(replace(node, label=self._label))
        others = thoughts_named(self._names.graph, name, with_files=True)
        found = self._names.resolve_node(
            MarkdownLink(name, is_relative=False), LinkScope()
        )
        others += [found] if found and found.type != PLACEHOLDER_TYPE else []
        if any(each.key != node.key for each in others):
            name = node.key
        return {folded(node.label), folded(file_name_of(node))} - {node.key}, name

    def _relinking(self, writer: Node) -> list[Executable]:
        is_match = meaning(self._names, writer, self._node.key)
        rewrite = partial(self._rewrite, dialect_in(writer))
        return rewritten(self._names.graph, writer, is_match, rewrite)

    def _rewrite(
        self, dialect: Dialect, text: str, place: PlacedLink
    ) -> Iterator[tuple[int, int, str]]:
        name = posixpath.basename(place.link.target)
        old = {folded(self._node.label), *self._former}
        showed_it = folded(name) in old
        if folded(name) in self._former:
            name = self._name
            yield from renaming(name)(text, place)
        first, last = place.whole
        if place.shown is not None:
            if folded(text[slice(*place.shown)].strip()) in old and text[first] != "!":
                yield *place.shown, self._shown
        elif showed_it and text[first] != "!" and name != self._shown:
            is_cell = text.startswith("|", text.rfind("\n", 0, first) + 1)
            bar = "\\|" if is_cell else "|"
            if dialect is Dialect.DENDRON:
                yield first + 2, first + 2, self._shown + bar
            else:
                yield last - 2, last - 2, bar + self._shown
