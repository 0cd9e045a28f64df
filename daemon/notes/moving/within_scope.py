"""Keeps the paths and links that a program changes within its scope."""

from collections.abc import Iterator, Sequence

from crdt.graph.commands import SetProgramLinks
from crdt.graph.records import Node
from crdt.graph.scope import EVERYTHING, NodeScope
from crdt.ids import NodeKey
from daemon.formats.markdown.links import MarkdownLink
from daemon.notes.links.linker import Linker
from daemon.notes.links.names import GraphNames, scope_of
from daemon.notes.links.program_pointers import marking


def is_hidden(names: GraphNames, scope: NodeScope, key: NodeKey | None) -> bool:
    """Whether a key is that of a node outside a scope."""
    if key is None or scope == EVERYTHING:
        return False
    node = names.node(key)
    return node is None or not scope.has(node)


def marking_redirected(
    linker: Linker, moved: Sequence[Node], scope: NodeScope
) -> Iterator[SetProgramLinks]:
    """Yield commands that mark links as a program's if its move redirects them out of
    its scope.

    Else it could move a note with `![[scan.png]]` beside another scan.png, and read it.
    """
    names = linker.names
    for node in moved if scope != EVERYTHING else ():
        before = names.node(node.key) or node
        meant = _meanings(linker, before)
        with names.assuming([node]):
            redirected = [
                link
                for link, former in meant.items()
                if (key := names.resolve(link, scope_of(node))) != former
                and is_hidden(names, scope, key)
            ]
        yield from marking(before, scope, redirected)


class LinksToNode:
    """The links from a scope to one node, before a program deletes or changes it.

    If they lose it, they count as the program's. Else it could delete its `scan.png`,
    so that `![[scan.png]]` attaches another one.
    """

    def __init__(self, linker: Linker, key: str, scope: NodeScope) -> None:
        self._names, self._key, self._scope = linker.names, key, scope
        writers = (self._names.node(e) for _, e in linker.replica.index.sources(key))
        self._links = {
            node.key: [
                e for e, meant in _meanings(linker, node).items() if meant == key
            ]
            for node in writers
            if node is not None and scope.has(node)
        }

    def marking_lost(self) -> Iterator[SetProgramLinks]:
        """Yield commands that mark links as the program's if they no longer resolve to
        the node.
        """
        names = self._names
        for node in filter(None, map(names.node, self._links)):
            lost = (
                link
                for link in self._links[node.key]
                if names.resolve(link, scope_of(node)) != self._key
            )
            yield from marking(node, self._scope, lost)


def _meanings(linker: Linker, node: Node) -> dict[MarkdownLink, NodeKey | None]:
    pointers = linker.deriver.read(node).pointers
    links = {e for e, _ in pointers.links} | {e for _, e in pointers.named}
    return {each: linker.names.resolve(each, scope_of(node)) for each in links}
