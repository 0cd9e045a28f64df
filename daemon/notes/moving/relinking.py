"""Changes the links that would resolve differently after a move, and no others.

Each link is resolved before the move and after it. It is changed if
1. it would resolve to another node, or to none;
2. only Fractality would still resolve it, by a key; or
3. it is a Markdown link with the exact path of its file, and would no longer be one:
   many programs resolve nothing else.

Of a link that has no target, only a path that begins with `./` or `../` is changed, so
that it names the same place.

In a text that the moving program can read, a link out of its scope is treated as one
without a target: the new form would reveal a path, or at least that there is one.
"""

from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import suppress
from functools import partial
from typing import Any, Final

import msgspec
from msgspec.structs import replace

from crdt.errors import ConflictError
from crdt.graph.commands import Executable
from crdt.graph.origin import origin_of, shown_metadata
from crdt.graph.records import Node
from crdt.graph.scope import EVERYTHING, NodeScope
from crdt.ids import NodeKey
from crdt.read_model.graph_view import body_text
from crdt.read_model.text_search.names import labels_with_links, mentioning
from daemon.formats.markdown import link_paths, logseq
from daemon.formats.markdown.links import (
    Dialect,
    MarkdownLink,
    PlacedLink,
    named_places,
)
from daemon.formats.markdown.notes import SUFFIX, is_note
from daemon.notes.links.link_updates import NewTargets
from daemon.notes.links.linker import Linker
from daemon.notes.links.names import GraphNames, LinkScope, scope_of
from daemon.notes.links.rewriting import dialect_in, rewritten
from daemon.notes.links.thought_names import last_names, thoughts_named
from daemon.notes.moving.within_scope import is_hidden
from fractality_client.messages import Message

_MOST_SOUGHT: Final = 500
"""If a move changes more names, all notes are checked instead of searched."""


class LinkLostError(ConflictError):
    """A move would change what a link means."""

    def __init__(self, key: str | None) -> None:
        """`key` is the node with the link; None keeps it out of the message."""
        hidden = Message(
            "tree.hidden_link_lost",
            "A link in another note could not keep its meaning. Nothing was changed.",
        )
        named = Message(
            "tree.link_lost",
            "A link in '{key}' could not keep its meaning. Nothing was changed.",
            key=key or "",
        )
        super().__init__(hidden if key is None else named)
        self.key = key


class _Meaning(msgspec.Struct, frozen=True):
    """How a link resolves."""

    key: NodeKey | None
    path: str = ""
    """The target's path in the link's source; without `.md` for a note."""
    is_portable: bool = False
    """Whether Obsidian finds this file, too."""
    is_exact: bool = False
    """Whether it is a Markdown link that is just the relative path of the file."""

    def is_kept_by(self, after: _Meaning) -> bool:
        return (
            self.key == after.key
            and self.is_portable <= after.is_portable
            and self.is_exact <= after.is_exact
        )


class RelinkedText(msgspec.Struct, frozen=True):
    """The changes of one node's links, as commands and as new targets."""

    commands: Sequence[Executable]
    targets: NewTargets


def relink(
    linker: Linker,
    moved: Sequence[Node],
    follow: Callable[[str], str],
    writers: Iterable[NodeKey],
    within: NodeScope = EVERYTHING,
) -> dict[NodeKey, RelinkedText]:
    """Return the changes that keep the link targets of `writers` when nodes change to
    `moved`.

    `follow` gives the new place of any path that begins with its source. `within` is
    the scope of the program that asks. Raises `LinkLostError`.
    """
    names = linker.names
    texts = [
        _Text(names, node, follow, within if within.has(node) else EVERYTHING)
        for node in filter(None, map(names.node, sorted(writers)))
    ]
    with names.assuming(moved):
        return {
            each.node.key: RelinkedText(commands, [*each.links.targets.items()])
            for each in texts
            if (commands := each.relinked())
        }


def relink_around(
    linker: Linker, arrived: Sequence[Node], within: NodeScope
) -> Iterator[Executable]:
    """Yield the commands that give links the targets that they had before the files
    `arrived`. No edges must have been derived since.
    """
    names, keys = linker.names, {node.key for node in arrived}
    writers = sorted(possible_writers(linker, arrived) - keys)
    with names.without(arrived):
        texts = [
            _Text(names, node, within=within if within.has(node) else EVERYTHING)
            for node in filter(None, map(names.node, writers))
        ]
    for each in texts:
        with suppress(LinkLostError):  # no link can name its former target now
            yield from each.relinked()


def relink_merged(linker: Linker, node: Node, into: Node) -> Iterator[Executable]:
    """Yield the commands that let the links to `node` lead to `into`, and that keep the
    targets of its own links in the text of `into`. They precede the merge.
    """
    names = linker.names
    if origin_of(into) is None and origin_of(node) is not None:
        node, into = into, node  # the merged note keeps the only file
    for writer in filter(None, map(names.node, possible_writers(linker, [node]))):
        text = _Text(names, writer)
        text.links.redirect(node.key, into.key)
        with suppress(LinkLostError):  # it still finds the merged note by its key
            yield from text.relinked(scope_of(into) if writer.key == node.key else None)


def possible_writers(linker: Linker, moved: Sequence[Node]) -> set[NodeKey]:
    """Return the nodes whose links a move may affect.

    Notes are found by their edges. Texts that may lack edges are found by their words:
    notes without a file, texts being edited, and all notes during an import.
    """
    names, graph = linker.names, linker.replica
    nodes = [*moved, *filter(None, (names.node(each.key) for each in moved))]
    origins = filter(None, map(origin_of, moved))
    sources = [names.source(name) for name in {each.source for each in origins}]
    sought = {name for node in nodes for name in last_names(node)}
    targets = {node.key for node in moved}
    targets.update(
        key for each in sources for name in sought for key in each.called(name)
    )
    mentions: set[NodeKey] = set()
    if len(sought) > _MOST_SOUGHT:
        mentions.update(note.key for each in sources for note in each.notes())
    else:
        for name in sought:
            named = thoughts_named(graph, name, with_files=True)
            targets.update(node.key for node in named)
            for form in {name, link_paths.encoded(name)}:
                mentions.update(graph.read_store(partial(mentioning, name=form)))
            labelled = graph.read_store(partial(labels_with_links, name=name))
            mentions.update(node.key for node in labelled)
    # A link to a file of another space has no edge to it.
    has_edges = targets.isdisjoint(names.foreign)
    if has_edges and not linker.is_paused:
        mentions = {
            key
            for key in mentions
            if key in linker.typing or all(key not in each.files for each in sources)
        }
    # A link of a note to itself has no edge.
    return (
        targets | mentions | {e for key in targets for _, e in graph.index.sources(key)}
    )


class _Text:
    """The links of one node."""

    def __init__(
        self,
        names: GraphNames,
        node: Node,
        follow: Callable[[str], str] = str,
        within: NodeScope = EVERYTHING,
    ) -> None:
        self._names, self.node = names, node
        scope, body = scope_of(node), body_text(names.graph, node.key)
        texts = (body, node.label, *strings_in(shown_metadata(node.metadata)))
        self.links = KeptLinks(
            names, scope, texts, dialect_in(node), follow, within=within
        )
        blocks = logseq.block_references(body) if logseq.is_page(scope.path) else ()
        references = (MarkdownLink(each, is_relative=False) for each in blocks)
        self._blocks = {link: names.resolve(link, scope) for link in references}

    def relinked(self, scope: LinkScope | None = None) -> list[Executable]:
        """Return commands that update the node's broken links. Names must already
        reflect the move. `scope` is the text's new place, if that is another node.
        """
        scope = scope or scope_of(self._names.node(self.node.key))
        for link, key in self._blocks.items():
            if key is not None and self._names.resolve(link, scope) != key:
                raise LinkLostError(self.node.key)
        broken = self.links.broken_at(scope)
        if not broken:
            return []
        graph = self._names.graph
        return rewritten(graph, self.node, broken.__contains__, self.links.rewrite)


class KeptLinks:
    """The links in some texts of one file, and what they mean before the move."""

    def __init__(
        self,
        names: GraphNames,
        scope: LinkScope,
        texts: Iterable[str],
        dialect: Dialect,
        follow: Callable[[str], str],
        *,
        within: NodeScope = EVERYTHING,
    ) -> None:
        """Record each link's target before a move; one outside `within` counts as none.
        `follow` maps old paths to new ones.
        """
        self._names, self._follow = names, follow
        self._former = self._scope = scope
        self.targets: dict[MarkdownLink, str] = {}
        """The new target of each link that `rewrite` has repaired."""
        links = {
            place[-1]
            for text in texts
            if "[" in text
            for place in named_places(text, dialect, with_definitions=True)
        }
        meanings = {link: self._meaning(link) for link in links}
        self._before = {
            link: _Meaning(None) if is_hidden(names, within, each.key) else each
            for link, each in meanings.items()
        }

    def redirect(self, key: NodeKey, heir: NodeKey) -> None:
        """Let the links that mean the node `key` count as meaning `heir`."""
        source = scope_of(self._names.node(heir)).source
        is_near = bool(source) and source == self._scope.source
        for link, each in self._before.items():
            if each.key == key:
                is_exact = is_near and each.is_exact
                self._before[link] = _Meaning(heir, "", is_near, is_exact)

    def broken_at(self, scope: LinkScope) -> set[MarkdownLink]:
        """Return the links that the move breaks. `scope` and the names must already
        reflect the move.
        """
        self._scope = scope
        if scope.source != self._former.source:  # no other program finds its targets
            self._before = {link: _Meaning(e.key) for link, e in self._before.items()}
        return {link for link in self._before if not self._is_kept(link)}

    def _meaning(self, link: MarkdownLink) -> _Meaning:
        scope = self._scope
        key = self._names.resolve(link, scope)
        source = self._names.source(scope.source) if scope.source else None
        if key is None or source is None or key not in source.files:
            return _Meaning(key)
        path = _link_path(source.files[key].item)
        return _Meaning(
            key,
            path,
            source.index.resolve(link, scope.path, by_key=False) == key,
            link.is_relative and link_paths.joined(link.target, scope.path) == path,
        )

    def _is_kept(self, link: MarkdownLink) -> bool:
        before = self._before[link]
        if before.key is not None:
            return before.is_kept_by(self._meaning(link))
        place = self._place_of(link)
        return place in (None, link_paths.joined(link.target, self._scope.path))

    def _place_of(self, link: MarkdownLink) -> str | None:
        """Return the path that a `./` or `../` link names after the move; else None."""
        source = self._former.source
        if not source or not link_paths.is_dotted(link.target):
            return None
        path = f"{source}/{link_paths.joined(link.target, self._former.path)}"
        return self._follow(path).removeprefix(f"{source}/")

    def rewrite(self, text: str, place: PlacedLink) -> Iterator[tuple[int, int, str]]:
        """Yield the edits (start, end, text) that repair a broken link, or raise
        `ConflictError`.
        """
        link, before = place.link, self._before[place.link]
        for target in self._targets(link, before):
            new = replace(link, target=target, is_tentative=False)
            is_right = before.key is None or before.is_kept_by(self._meaning(new))
            if is_right and (change := link_paths.retargeted(text, place, target)):
                self.targets[link] = target
                yield change
                return
        if before.key is not None:
            raise LinkLostError(self._former.key)

    def _targets(self, link: MarkdownLink, before: _Meaning) -> Iterator[str]:
        """Yield replacement targets for a link, the most similar first."""
        scope = self._scope
        node = None if before.key is None else self._names.node(before.key)
        source = self._names.source(scope.source) if scope.source else None
        file = source.files.get(before.key) if source and before.key else None
        if source is not None and file is not None:
            yield from link_paths.forms(
                link,
                _link_path(file.item),
                scope.path,
                is_exact=before.is_exact,
                is_unique=not source.index.has_namesakes(file.item),
            )
        elif node is None and (place := self._place_of(link)) is not None:
            yield link_paths.relative(place, scope.path, is_dotted=True)
        if node is None:
            return
        if name := self._names.link_to(node, scope):
            yield name
            yield f"/{name}"


def _link_path(item: str) -> str:
    return item[: -len(SUFFIX)] if is_note(item) else item


def strings_in(value: Any) -> Iterator[str]:
    """Yield the texts in a property, at any depth."""
    if isinstance(value, str):
        yield value
    elif isinstance(value, list | dict):
        for each in value.values() if isinstance(value, dict) else value:
            yield from strings_in(each)
