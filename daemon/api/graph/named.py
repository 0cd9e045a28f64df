"""Finds the nodes that a text names, by the same rules as in notes, and links them."""

from collections.abc import Iterable, Iterator
from typing import Final

import msgspec
from aiohttp import web

from crdt.errors import NotFoundError
from crdt.graph.commands import AddNode, PutEdge
from crdt.graph.records import Node
from crdt.ids import NodeKey, edge_id
from crdt.read_model.graph_reader import GraphReader
from daemon.api.graph.nodes import read_text
from daemon.api.routing import Call, json_response, route

_MOST: Final = 1000
_MOST_SOUGHT: Final = 20
"""Names that are no keys are sought among all labels, which takes some ms for each."""
_NAMESAKES: Final = 20
"""Results of a search in which a label is sought. Equal labels come first."""
_TAG: Final = "tag:"


class NamedNode(msgspec.Struct, frozen=True):
    """A node that a text names by `[[key]]` or `[[label]]`, or a tag.

    A tag may not exist yet. A label counts only if no other node has the same.
    """

    key: str
    label: str
    type: str
    """The type that an edge to it has: `link`, `attachment` or `tagged`."""
    linked: bool
    """Whether there is such an edge."""


class NamedList(msgspec.Struct, frozen=True):
    """The first nodes that a text names."""

    items: list[NamedNode]
    unknown: list[str]
    """Names in `[[…]]` that no node has, or several have."""
    next: str | None


@route(
    "POST /v1/nodes/{key}/named",
    "Find the nodes that a text for a node names, without storing it",
    {200: NamedList},
    stream="text/plain",
)
async def post_named(call: Call) -> web.Response:
    """Return what a text names, perhaps the text of a node, without storing it."""
    return await _named(call, call.path["key"])


@route(
    "POST /v1/named",
    "Find the nodes that a new text names, without storing it",
    {200: NamedList},
    stream="text/plain",
)
async def post_named_by_new(call: Call) -> web.Response:
    """Return what the text of a new thought names, without storing it."""
    return await _named(call, None)


async def _named(call: Call, key: str | None) -> web.Response:
    text, now_ms = await read_text(call), call.service.wall_ms()
    found = await call.service.read(lambda reader: named_in(reader, text, now_ms, key))
    return json_response(found)


def named_in(
    reader: GraphReader, text: str, now_ms: int, key: str | None = None
) -> NamedList:
    """Return what a text names; with `key` it is that of a node."""
    source = None if key is None else reader.node(key).key
    if "#" not in text and "[[" not in text:
        return NamedList([], [], None)
    # These load what only notes need.
    from daemon.interchange.markdown.attachments import ATTACHED, FILE_TYPE
    from daemon.interchange.markdown.links import find, normal_tags
    from daemon.interchange.markdown.notes import LINK, TAGGED

    found = find(text)
    sure = (each for each in found.links if not each.is_relative | each.is_tentative)
    names = list(dict.fromkeys(each.target for each in sure))[:_MOST]
    meant = _meant(reader, names, now_ms)
    named = [
        (node.key, node.label, ATTACHED if node.type == FILE_TYPE else LINK)
        for node in meant.values()
    ]
    named += [
        (NodeKey(f"{_TAG}{tag}"), f"#{tag}", TAGGED) for tag in normal_tags(found.tags)
    ]
    items = [
        NamedNode(
            target,
            label,
            kind,
            source is not None and _is_linked(reader, source, kind, target),
        )
        for target, label, kind in dict.fromkeys(named[:_MOST])
        if target != source
    ]
    return NamedList(items, [name for name in names if name not in meant], None)


def linking(key: str, named: Iterable[NamedNode]) -> Iterator[AddNode | PutEdge]:
    """Yield the commands that link a node with what its text names."""
    for each in named:
        if each.key.startswith(_TAG):
            yield from _tag(each.key.removeprefix(_TAG), each.type)
        yield PutEdge(key, each.key, each.type)


def _tag(name: str, tagged: str) -> Iterator[AddNode | PutEdge]:
    """Yield the commands that add a tag: `boat/sail` is part of `boat`."""
    above = ""
    for part in name.split("/"):
        tag = f"{above}/{part}" if above else part
        yield AddNode(f"{_TAG}{tag}", f"#{tag}", "tag")
        if above:
            yield PutEdge(f"{_TAG}{tag}", f"{_TAG}{above}", tagged)
        above = tag


def _meant(reader: GraphReader, names: list[str], now_ms: int) -> dict[str, Node]:
    """Return the node with each name as its key, or else the only one so labelled."""
    meant: dict[str, Node] = {}
    sought = 0
    for name in names:
        if (node := _with_key(reader, name)) is not None:
            meant[name] = node
        elif sought < _MOST_SOUGHT:
            sought += 1
            namesakes = _with_label(reader, name, now_ms)
            if len(namesakes) == 1:
                meant[name] = namesakes[0]
    return meant


def _with_key(reader: GraphReader, key: str) -> Node | None:
    try:
        return reader.node(key)
    except NotFoundError:
        return None


def _with_label(reader: GraphReader, label: str, now_ms: int) -> list[Node]:
    from daemon.interchange.markdown.note_names import folded

    hits = reader.search(label, limit=_NAMESAKES, now_ms=now_ms, all_words=True)
    return [hit.node for hit in hits if folded(hit.node.label) == folded(label)]


def _is_linked(reader: GraphReader, source: NodeKey, kind: str, target: str) -> bool:
    try:
        reader.edge(edge_id(source, kind, NodeKey(target)))
    except NotFoundError:
        return False
    return True
