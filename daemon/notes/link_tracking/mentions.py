"""Lists and removes the links to a node in other texts."""

import re
from collections.abc import Callable, Iterator
from functools import cache
from typing import Final

from crdt.graph.commands import DeleteEdge
from crdt.graph.records import Node
from crdt.ids import NodeKey, edge_id
from crdt.read_model.graph_view import body_text
from crdt.read_model.text_search.plain_text import (
    lines_around,
    plain_text,
    without_pictures,
)
from daemon.formats.markdown.attachments import ATTACHED
from daemon.formats.markdown.links import MarkdownLink, PlacedLink, link_places
from daemon.formats.markdown.notes import LINK, TAGGED
from daemon.notes.link_tracking.requests import LinkRequest
from daemon.notes.links.names import GraphNames, scope_of
from daemon.notes.links.placeholders import unneeded
from daemon.notes.links.rewriting import dialect_in, rewritten

_REACH: Final = 600
_SHOWN: Final = 120
"""Characters of a sentence on each side of a link."""
_HERE: Final = "\ue002"
_BETWEEN: Final = re.compile(r"(?<=[.!?])\s+(?=[^\W\da-z])|(?<=[。\uff01\uff1f])")


def meaning(
    names: GraphNames, writer: Node, key: NodeKey
) -> Callable[[MarkdownLink], bool]:
    """Return a predicate for whether a link in `writer` resolves to the node `key`."""

    @cache
    def is_match(link: MarkdownLink) -> bool:
        found = names.resolve_node(link, scope_of(writer))
        return found is not None and found.key == key

    return is_match


def first_mention(names: GraphNames, writer: Node, key: NodeKey) -> list[str] | None:
    """Return the `first_sentence` in which a text names a node of its space."""
    return first_sentence(names, writer, meaning(names, writer, key))


def first_sentence(
    names: GraphNames, writer: Node, is_match: Callable[[MarkdownLink], bool]
) -> list[str] | None:
    """Return the sentence around the first link in `writer` that `is_match` accepts.

    The list is [text before, link text, text after, link markup]; None without a match.
    """
    text = body_text(names.graph, writer.key)
    places = link_places(text, is_match, dialect_in(writer))
    if not places:
        return None
    start, end = places[0].whole
    first, last = lines_around(text, start, end, _REACH)
    line = plain_text(without_pictures(text[first:start] + _HERE + text[end:last]))
    before, _, after = line.partition(_HERE)
    before = _BETWEEN.split(f"{before}A")[-1][:-1]
    after = _BETWEEN.split(after)[0]
    if len(before) > _SHOWN:
        before = "…" + before[-_SHOWN:].split(" ", 1)[-1]
    if len(after) > _SHOWN:
        after = after[:_SHOWN].rsplit(" ", 1)[0] + "…"
    return [before, plain_text(text[start:end]), after, text[start:end]]


def unlink(request: LinkRequest, writer: Node, key: NodeKey) -> bool:
    """Replace the links from `writer` to `key` with their plain text, and remove the
    edge.

    Returns whether a text has changed.
    """

    def as_words(text: str, place: PlacedLink) -> Iterator[tuple[int, int, str]]:
        is_embed = text[place.whole[0]] == "!"  # what follows its name may be a width
        start, end = place.name if is_embed else place.shown or place.name
        yield *place.whole, text[start:end]

    names, replica = request.names, request.linker.replica
    is_match = meaning(names, writer, key)
    commands = rewritten(replica, writer, is_match, as_words, with_definitions=False)
    edges = [
        DeleteEdge(edge_id(writer.key, kind, target))
        for kind, target in sorted(replica.index.targets(writer.key))
        if target == key and kind in (LINK, ATTACHED, TAGGED)
    ]
    request.apply([*commands, *edges])
    request.apply(unneeded(replica, [key]))
    return bool(commands)
