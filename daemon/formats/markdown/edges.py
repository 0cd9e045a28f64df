"""Derives the edges of a text by resolving its links and tags.

Every way into the graph uses this. The weight of a link is how often it occurs. A link
or a tag that has no node gets one of the type `placeholder` or `tag`.
"""

import posixpath
from collections import Counter
from collections.abc import Container, Generator, Iterator
from typing import Protocol

from crdt.graph.commands import ImportEdge, PutEdge, PutNode
from crdt.ids import NodeKey
from daemon.formats.labels import label_of
from daemon.formats.markdown.attachments import ATTACHED
from daemon.formats.markdown.links import MarkdownLink
from daemon.formats.markdown.note_index import absolute_target
from daemon.formats.markdown.notes import (
    LINK,
    PLACEHOLDER_TYPE,
    TAG_TYPE,
    TAGGED,
    Pointers,
    key_of,
)
from daemon.formats.records import IfAbsent


class LinkResolver(Protocol):
    """Resolves links against the existing notes and attachments."""

    @property
    def keys(self) -> Container[str]:
        """The keys of the existing nodes."""

    @property
    def attachments(self) -> Container[str]:
        """The keys of the attachment nodes."""

    def resolve(self, link: MarkdownLink, path: str) -> NodeKey | None:
        """Return the target node of a link in the note at `path`, or None."""


class EdgeFinder:
    """Resolves links and tags to edges, and creates missing target nodes."""

    def __init__(self, names: LinkResolver) -> None:
        self._names = names
        self._made: dict[str, NodeKey] = {}
        """Keys of added placeholders and tags, by their names in lower case."""

    def edges_of(self, pointers: Pointers) -> Iterator[IfAbsent | PutEdge | ImportEdge]:
        """Yield the missing target nodes of a note's links and tags, then its edges.

        The edges come consecutively, so `daemon.notes.imports.read_lines` can group
        them.
        """
        exported = {(edge.type, edge.target) for edge in pointers.edges}
        found: Counter[tuple[str, NodeKey]] = Counter()
        yield from self._find(pointers, found)
        yield from pointers.edges
        for (kind, target), count in found.items():
            if target != pointers.source and (kind, target) not in exported:
                yield PutEdge(pointers.source, target, kind, float(count))

    def _find(
        self, pointers: Pointers, found: Counter[tuple[str, NodeKey]]
    ) -> Iterator[IfAbsent | PutEdge]:
        """Count the targets of links and tags into `found`; yield missing nodes."""
        for kind, links in pointers.by_type().items():
            for link, count in links.items():
                target = self._names.resolve(link, pointers.path)
                if target is not None:
                    is_file = kind == LINK and target in self._names.attachments
                    found[ATTACHED if is_file else kind, target] += count
                elif not link.is_tentative and (
                    name := absolute_target(link, pointers.path)
                ):
                    found[kind, (yield from self._make(_placeholder(name)))] += count
        for tag in pointers.tags:
            found[TAGGED, (yield from self._tag(tag))] = 1

    def _tag(self, tag: str) -> Generator[IfAbsent | PutEdge, None, NodeKey]:
        """Yield the node of a tag, and those that it is part of, if they are new.

        `boat/sail` is part of `boat`, so it is tagged with it.
        """
        below: NodeKey | None = None
        for node in tag_path(tag):
            is_new = node.key not in self._made
            above = yield from self._make(node)
            if below is not None:
                yield PutEdge(source=below, target=above, type=TAGGED)
            if not is_new:
                break
            below = above
        return tag_key(tag)

    def _make(self, node: PutNode) -> Generator[IfAbsent, None, NodeKey]:
        """Yield `node` if it is new, and return its key."""
        name = node.key if node.type == TAG_TYPE else node.key.casefold()
        if node.key not in self._names.keys and name not in self._made:
            yield IfAbsent(node)
        return self._made.setdefault(name, NodeKey(node.key))


def tag_key(tag: str) -> NodeKey:
    """Return the key of the node of a tag."""
    return key_of(f"tag:{tag}")


def tag_path(tag: str) -> Iterator[PutNode]:
    """Yield the node of a tag, then those of the tags that it is part of."""
    while tag:
        yield PutNode(key=tag_key(tag), label=label_of(f"#{tag}"), type=TAG_TYPE)
        tag = tag.rpartition("/")[0].rstrip("/")


def _placeholder(name: str) -> PutNode:
    key = key_of(name)
    label = label_of(posixpath.basename(name)) or key
    return PutNode(key=key, label=label, type=PLACEHOLDER_TYPE)
