"""Changes the links in the text, the label and the properties of a node."""

from collections.abc import Callable, Iterator
from typing import Any
from urllib.parse import quote

from crdt.graph.commands import Executable, PatchNode, PutBody, text_tag
from crdt.graph.origin import origin_of, shown_metadata
from crdt.graph.records import Node
from crdt.read_model.graph_view import GraphView, body_text
from daemon.formats.markdown.links import (
    Dialect,
    MarkdownLink,
    PlacedLink,
    link_places,
    replaced,
)
from daemon.formats.markdown.notes import dialect_of
from daemon.notes.links.names import scope_of

type Rewriting = Callable[[str, PlacedLink], Iterator[tuple[int, int, str]]]
"""Yields (start, end, new text) for a link in a text."""


def dialect_in(node: Node) -> Dialect:
    """Return the Markdown dialect of a node's text."""
    return dialect_of(scope_of(node).path or node.key, node.metadata)


def renaming(name: str) -> Rewriting:
    """Return a rewriter that changes only the target name of a link."""

    def rewrite(_: str, place: PlacedLink) -> Iterator[tuple[int, int, str]]:
        yield *place.name, quote(name) if place.link.is_relative else name

    return rewrite


def rewritten(
    graph: GraphView,
    writer: Node,
    is_match: Callable[[MarkdownLink], bool],
    rewrite: Rewriting,
    *,
    may_be_merged: bool = False,
    with_definitions: bool = True,
) -> list[Executable]:
    """Return commands that rewrite a node's matching links, but no text that only
    resembles one.

    If two devices gave a note two names, a merge has kept its links with each. With
    `may_be_merged`, two passages or two entries of a list that become equal are one.
    """

    def changed(value: Any, dialect: Dialect = Dialect.OBSIDIAN) -> Any:
        if isinstance(value, list):
            items = [changed(each) for each in value]
            is_one = len(items) == 2 and items[0] == items[1] and value[0] != value[1]
            return items[0] if may_be_merged and is_one else items
        if isinstance(value, dict):
            return {name: changed(each) for name, each in value.items()}
        if not isinstance(value, str) or "[" not in value:
            return value
        places = link_places(
            value, is_match, dialect, with_definitions=with_definitions
        )
        new = replaced(value, (e for place in places for e in rewrite(value, place)))
        return _without_doubles(value, new) if may_be_merged else new

    commands: list[Executable] = []
    text = body_text(graph, writer.key)
    if (new := changed(text, dialect_in(writer))) != text:
        commands.append(PutBody(writer.key, new, text_tag(text)))
    if origin_of(writer) is None and (new := changed(writer.label)) != writer.label:
        commands.append(PatchNode(writer.key, label=new))
    fields = {
        name: new
        for name, value in shown_metadata(writer.metadata).items()
        if (new := changed(value)) != value
    }
    return [*commands, PatchNode(writer.key, metadata=fields)] if fields else commands


def _without_doubles(text: str, new: str) -> str:
    """Return `new` without passages that the rewrite made equal to the one above."""
    before, after = text.split("\n"), new.split("\n")
    if len(before) != len(after):
        return new
    places: dict[str, int] = {}
    doubles: set[int] = set()
    for at, line in enumerate(after):
        start, places[line] = places.get(line, at), at
        if at in doubles or before[start] == before[at]:
            continue
        end, shift = start, at - start
        while end < min(at, len(after) - shift) and after[end] == after[end + shift]:
            if before[end] == before[end + shift]:
                break
            end += 1
        if not any(after[each].strip() for each in range(end, at)):
            doubles.update(range(end, end + shift))
    return "\n".join(line for at, line in enumerate(after) if at not in doubles)
