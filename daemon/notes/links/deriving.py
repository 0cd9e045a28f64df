"""Computes the commands that make a node's edges and label match its text."""

from collections.abc import Iterator

import msgspec

from crdt.graph.commands import DeriveEdges, DeriveLabel, Executable, PatchNode
from crdt.graph.items import LinkPlace
from crdt.graph.origin import origin_of, shown_metadata
from crdt.graph.program_links import program_links
from crdt.graph.records import Node
from crdt.graph.scope import NodeScope
from crdt.read_model.graph_view import body_text
from crdt.replica.replica import Replica
from daemon.formats.markdown import links, notes
from daemon.formats.markdown.attachments import ATTACHED, FILE_TYPE
from daemon.formats.markdown.links import Dialect
from daemon.formats.markdown.note_names import last_name
from daemon.formats.markdown.notes import (
    LINK,
    NOTE_TYPE,
    PLACEHOLDER_TYPE,
    TAGGED,
    NoteContent,
    Pointers,
)
from daemon.notes.links.expected import ExpectedFiles
from daemon.notes.links.names import (
    GraphNames,
    LinkScope,
    scope_of,
)
from daemon.notes.links.placeholders import (
    has_placeholder_label,
    only_stands,
)
from daemon.notes.links.program_pointers import (
    forgetting,
    written_by,
    written_by_person,
)
from daemon.notes.links.targets import (
    AddedNodes,
    LinkTargets,
    TextEdges,
)


class LinkOptions(msgspec.Struct, frozen=True):
    """Limits the new edges and nodes that are derived from a text."""

    placeholders: bool = True
    tags: bool = True
    links: bool = True
    """Whether any new edges are created."""
    within: NodeScope | None = None
    """The requesting program's scope, if any, which limits new edges and nodes."""


class Deriver:
    """Computes, but does not apply, commands that derive edges and labels."""

    def __init__(
        self, replica: Replica, names: GraphNames, expected: ExpectedFiles
    ) -> None:
        self._replica = replica
        self._names = names
        self._expected = expected

    def read(
        self, node: Node, text: str | None = None, dialect: Dialect | None = None
    ) -> NoteContent:
        """Parse a node's stored text, or `text` in its place."""
        scope, origin = scope_of(node), origin_of(node)
        body = body_text(self._replica, node.key) if text is None else text
        front = (origin and origin.front) or ""
        stored = notes.stored_text(shown_metadata(node.metadata), body, front)
        said = notes.read(scope.path or node.key, stored, dialect)
        if scope.source:
            return said
        label = "" if origin or is_first_line(node.label, body) else node.label
        found, pointers = links.find(label), said.pointers
        pointers = msgspec.structs.replace(
            pointers,
            path="",
            links=[*found.links.items(), *pointers.links],
            tags=[*links.normal_tags(found.tags), *pointers.tags],
        )
        return msgspec.structs.replace(said, pointers=pointers)

    def edges_of(
        self, pointers: Pointers, scope: LinkScope, *, placeholders: bool = True
    ) -> TextEdges:
        """Return the current edges for a text's links and tags.

        Links and tags that a program wrote create no new edge out of its scope.
        """
        node = self._names.node(scope.key) if scope.key else None
        entries = [] if node is None else [*program_links(node.metadata)]
        own = written_by_person(pointers, entries) if entries else pointers
        found = self._all_edges(own, scope, placeholders=placeholders)
        for entry in entries:
            written = written_by(pointers, entry)
            edges = self._all_edges(written, scope, placeholders=placeholders)
            allowed = self._within(edges, scope.key, entry.scope)
            places = {(link.type, link.target) for link in found.links}
            found.links += [
                link for link in allowed.links if (link.type, link.target) not in places
            ]
            found.missing |= allowed.missing
            found.beyond += allowed.beyond
        return found

    def denied_targets(self, key: str) -> set[str]:
        """Return the nodes that a text names only by a program's out-of-scope links."""
        node = self._names.node(key)
        if node is None or not any(program_links(node.metadata)):
            return set()
        pointers, scope = self.read(node).pointers, scope_of(node)
        named = self._all_edges(pointers, scope, placeholders=True).links
        allowed = self.edges_of(pointers, scope).links
        return {link.target for link in named} - {link.target for link in allowed}

    def _all_edges(
        self, pointers: Pointers, scope: LinkScope, *, placeholders: bool
    ) -> TextEdges:
        targets = LinkTargets(
            self._names,
            self._expected,
            AddedNodes(),
            placeholders=placeholders,
            is_shared=self._replica.is_shared,
        )
        return targets.of_text(pointers, scope)

    def _within(self, edges: TextEdges, key: str, scope: NodeScope) -> TextEdges:
        """Keep the `edges` that the node `key` already has, or that stay within
        `scope`.
        """

        def includes(target: str) -> bool:
            node = self._names.node(target) or edges.missing.get(target)
            if node is not None and node.type == notes.TAG_TYPE:  # it is in no folder
                return scope.admits(node.type, node.network)
            return node is not None and scope.includes(
                node.type, node.network, node.metadata
            )

        present = self._replica.index.targets(key)
        return TextEdges(
            [
                e
                for e in edges.links
                if (e.type, e.target) in present or includes(e.target)
            ],
            {
                target: node
                for target, node in edges.missing.items()
                if includes(target)
            },
            [e for e in edges.beyond if includes(e.source) and includes(e.target)],
        )

    def deriving(
        self,
        node: Node,
        options: LinkOptions,
        former: str | NoteContent | None = None,
        said: NoteContent | None = None,
    ) -> list[Executable]:
        """Return commands that make a node's edges and label match its text.

        `former` is the text before an edit, or what `read` returned then. `said` is
        what it returns now, if known.
        """
        scope, said = scope_of(node), said or self.read(node)
        found = self.edges_of(said.pointers, scope, placeholders=options.placeholders)
        if options.within is not None:
            found = self._within(found, node.key, options.within)
        present = self._replica.index.targets(node.key)
        wanted = [
            link
            for link in found.links
            if (link.type, link.target) in present
            or (options.links and (options.tags or link.type != TAGGED))
        ]
        places = {(link.type, link.target) for link in wanted}
        new = {place for place in places if place[0] != TAGGED}
        gone = self.unmarked(said.pointers, scope, places)
        commands: list[Executable] = []
        if former is not None:
            before = self.read(node, former) if isinstance(former, str) else former
            edges = self.edges_of(before.pointers, scope, placeholders=False).links
            had = {(link.type, link.target) for link in edges}
            new, gone = new | (places - had), gone | (had - places)
            is_told = node.label in before.labels and before.labels != said.labels
            label = said.labels.present
            if scope.source and is_told and options.links and label != node.label:
                commands += [DeriveLabel(key=node.key, label=label, former=node.label)]
            commands += forgetting(node, said.pointers) if options.links else ()
        derive = DeriveEdges(
            key=node.key,
            links=wanted,
            missing=[*found.missing.values()],
            beyond=found.beyond,
            new=new,
            gone=gone,
            may_mark=True,
        )
        return [derive, *commands]

    def restoring(self, node: Node) -> Iterator[PatchNode]:
        """Yield commands that restore a note or file whose fields a placeholder
        overwrote.

        Two devices made them under one key while apart, and the later one's fields won.
        """
        if node.type != PLACEHOLDER_TYPE or origin_of(node) is None:
            return
        if not scope_of(node).source:
            yield PatchNode(node.key, type=FILE_TYPE)
            return
        label = node.label
        if has_placeholder_label(node):
            label = self.read(node).labels.present
        yield PatchNode(node.key, label=label, type=NOTE_TYPE)

    def unmarked(
        self, said: Pointers, scope: LinkScope, wanted: set[LinkPlace]
    ) -> set[LinkPlace]:
        """Return outdated edges that came from links but are not marked as derived.

        Such an edge leads to a placeholder with the name of a link, or to a namesake of
        a target that gets its edge only now.
        """
        present = self._replica.index.targets(scope.key)
        others = {at for at in present - wanted if at[0] in (LINK, ATTACHED)}
        linked = {key for _, key in present}
        keys: set[str] = set()
        for link in said.by_type()[LINK] if others else ():
            resolved = self._names.resolve(link, scope)
            is_moved = resolved is not None and resolved not in linked
            for name in map(last_name, filter(None, (link.target, link.otherwise))):
                nodes = filter(None, map(self._names.node, self._names.absent(name)))
                keys.update(node.key for node in nodes if only_stands(node))
                if is_moved and scope.source:
                    keys.update(self._names.source(scope.source).called(name))
                if resolved is not None:
                    keys.add(resolved)  # a placeholder has become a file
        return {at for at in others if at[1] in keys}


def is_first_line(label: str, body: str) -> bool:
    """Whether a text repeats the label, as that of `fractality add` does."""
    return body.lstrip().partition("\n")[0].lstrip("# ").rstrip() == label
