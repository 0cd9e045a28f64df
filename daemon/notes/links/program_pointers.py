"""Distinguishes the links and tags that programs wrote into a text from the person's.

A link is known by the last part of its name, so that it stays the same when a move
rewrites its path.
"""

from collections.abc import Callable, Iterable, Iterator

from msgspec.structs import replace

from crdt.graph.commands import ImportEdge, SetProgramLinks
from crdt.graph.program_links import (
    MAX_NAMES,
    ProgramLinks,
    name_digest,
    program_links,
)
from crdt.graph.records import Node
from crdt.graph.scope import NodeScope
from daemon.formats.markdown.links import MarkdownLink
from daemon.formats.markdown.note_names import last_name
from daemon.formats.markdown.notes import Pointers


def written_by(pointers: Pointers, entry: ProgramLinks) -> Pointers:
    """Return the links and tags that the programs of one scope wrote."""
    names = set(entry.names or ())
    return _only(pointers, lambda name: entry.names is None or name in names)


def written_by_person(pointers: Pointers, entries: list[ProgramLinks]) -> Pointers:
    """Return the links and tags that no scoped program wrote."""
    is_all = any(each.names is None for each in entries)
    names = {name for each in entries for name in each.names or ()}
    return _only(pointers, lambda name: not is_all and name not in names)


def noting(
    node: Node, scope: NodeScope, before: Pointers | None, after: Pointers
) -> Iterator[SetProgramLinks]:
    """Yield commands that mark a node's new links and tags as a program's."""
    entry = _entry(node, scope)
    had = {} if before is None else _names(before)
    names = {name for each, name in _names(after).items() if each not in had}
    names.update(_names(written_by(after, entry)).values())
    yield from _storing(node, entry, names)


def marking(
    node: Node, scope: NodeScope, links: Iterable[MarkdownLink]
) -> Iterator[SetProgramLinks]:
    """Yield commands that mark `links` as written by a program with this scope."""
    entry = _entry(node, scope)
    if entry.names is not None:
        yield from _storing(node, entry, {*entry.names, *map(_of_link, links)})


def forgetting(node: Node, pointers: Pointers) -> Iterator[SetProgramLinks]:
    """Yield commands that unmark a program's deleted links, since a person may write
    them again.
    """
    for entry in program_links(node.metadata):
        yield from _storing(
            node, entry, {*_names(written_by(pointers, entry)).values()}
        )


def _entry(node: Node, scope: NodeScope) -> ProgramLinks:
    entries = (each for each in program_links(node.metadata) if each.scope == scope)
    return next(entries, ProgramLinks(scope, ()))


def _storing(
    node: Node, entry: ProgramLinks, names: set[str]
) -> Iterator[SetProgramLinks]:
    kept = tuple(sorted(names)) if len(names) <= MAX_NAMES else None
    if kept != entry.names:
        yield SetProgramLinks(node.key, replace(entry, names=kept))


def _names(pointers: Pointers) -> dict[object, str]:
    """Return the digest of each link, tag and edge, keyed by the fields that determine
    its target.
    """
    links = [link for link, _ in pointers.links] + [link for _, link in pointers.named]
    names: dict[object, str] = {link: _of_link(link) for link in links}
    names.update({tag: _of_tag(tag) for tag in pointers.tags})
    names.update({(e.type, e.target): _of_edge(e) for e in pointers.edges})
    return names


def _only(pointers: Pointers, is_wanted: Callable[[str], bool]) -> Pointers:
    return replace(
        pointers,
        links=[each for each in pointers.links if is_wanted(_of_link(each[0]))],
        named=[each for each in pointers.named if is_wanted(_of_link(each[1]))],
        tags=[each for each in pointers.tags if is_wanted(_of_tag(each))],
        edges=[each for each in pointers.edges if is_wanted(_of_edge(each))],
    )


def _of_link(link: MarkdownLink) -> str:
    return name_digest(f"link {last_name(link.target)}")


def _of_tag(tag: str) -> str:
    return name_digest(f"tag {tag}")


def _of_edge(edge: ImportEdge) -> str:
    return name_digest(f"edge {edge.target}")
