"""Finds the nodes that a text names, by the same rules as its edges follow."""

from functools import partial
from typing import TYPE_CHECKING, Annotated, Final

import msgspec
from aiohttp import web

from crdt.graph.records import Node
from crdt.ids import NodeKey
from crdt.read_model.text_search.titles import keys_by_file_name, keys_called
from crdt.store.database import Connection
from daemon.api.graph.vaults import tree_path
from daemon.api.request_texts import read_text
from daemon.api.routing import Call, ScopedCall, json_response, route
from daemon.api.shapes import Request

if TYPE_CHECKING:
    from daemon.notes.links.names import GraphNames

_MOST: Final = 1000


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
    phones=True,
)
async def post_named(call: Call) -> web.Response:
    """Resolve the links and tags in a draft text of a node, without storing it."""
    return await _named(call, call.path["key"])


@route(
    "POST /v1/named",
    "Find the nodes that a new text names, without storing it",
    {200: NamedList},
    stream="text/plain",
    phones=True,
)
async def post_named_by_new(call: Call) -> web.Response:
    """Resolve the links and tags in the text of a new note, without storing it."""
    return await _named(call, None)


class TitleQuery(Request, frozen=True):
    """A title or path by which to look up nodes."""

    name: Annotated[str, msgspec.Meta(pattern=r"\S", max_length=4096)]
    """A title in any case, or a path: `item`, `source/item`, or one on this disk."""
    limit: Annotated[int, msgspec.Meta(ge=1, le=_MOST)] = 3


class TitleMatches(msgspec.Struct, frozen=True):
    """The nodes with a name. A key means only its own node, also a deleted one."""

    keys: list[str]
    similar: list[str]
    """If no node matches: titles with a similar spelling."""


@route(
    "GET /v1/named",
    "Find nodes by their title or path",
    {200: TitleMatches},
    programs="read",
)
async def get_named(call: ScopedCall, query: TitleQuery) -> web.Response:
    """Return the nodes with a name, or else suggestions."""
    name = tree_path(call.service, query.name)
    keys, similar = await call.service.read(
        lambda reader: reader.called(query.name, name, query.limit)
    )
    call.shown.update(keys)
    return json_response(TitleMatches(keys, similar))


class NamesContent(Request, frozen=True):
    """Titles or paths."""

    names: Annotated[
        list[Annotated[str, msgspec.Meta(max_length=4096)]],
        msgspec.Meta(max_length=_MOST),
    ]


class KeysOfNames(msgspec.Struct, frozen=True):
    """The nodes with some titles or paths."""

    keys: list[list[str]]
    """The keys of the matching nodes for each requested name, in order."""


@route(
    "POST /v1/titles",
    "Find nodes by many titles or paths",
    {200: KeysOfNames},
    programs="read",
)
async def post_titles(call: ScopedCall, body: NamesContent) -> web.Response:
    """Return the nodes with each title, file name or path. No name counts as a key."""
    names = [tree_path(call.service, each) for each in body.names]

    def find(store: Connection) -> list[list[str]]:
        return [
            sorted({*keys, *keys_by_file_name(store, name)})
            for name, keys in zip(names, keys_called(store, names), strict=True)
        ]

    found = await call.service.read(lambda reader: reader.in_snapshot(find))
    call.shown.update(*found)
    return json_response(KeysOfNames(found))


async def _named(call: Call, key: str | None) -> web.Response:
    text = await read_text(call)
    writer = None if key is None else call.service.reader.node(key)
    if "#" not in text and "[" not in text:
        return json_response(NamedList([], [], None))
    find = partial(_found, text=text, writer=writer)
    return json_response(await call.service.link_reader.read(find))


def _found(names: GraphNames, text: str, writer: Node | None) -> NamedList:
    # These load what only notes need.
    from daemon.formats.markdown.links import find, normal_tags
    from daemon.formats.markdown.notes import Pointers
    from daemon.notes.links.expected import ExpectedFiles
    from daemon.notes.links.names import scope_of
    from daemon.notes.links.targets import AddedNodes, LinkTargets

    found, scope = find(text), scope_of(writer)
    links = [(each, 1) for each in found.links if not each.is_relative][:_MOST]
    tags = [*normal_tags(found.tags)][:_MOST]
    said = Pointers(scope.path, NodeKey(scope.key), links, tags=tags)
    targets = LinkTargets(names, ExpectedFiles(names), AddedNodes(), placeholders=False)
    edges = targets.of_text(said, scope)
    present = names.graph.index.targets(scope.key)
    items = [
        NamedNode(node.key, node.label, link.type, (link.type, node.key) in present)
        for link in edges.links[:_MOST]
        if (node := edges.missing.get(link.target) or names.node(link.target))
    ]
    sure = (link for link, _ in links if not link.is_tentative)
    unknown = [link.target for link in sure if names.resolve_node(link, scope) is None]
    return NamedList(items, unknown, None)
