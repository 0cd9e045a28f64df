"""Routes for links in texts: resolution, completion, backlinks and renaming.

The note parsers are slow to import, so each handler imports them on use.
"""

from collections.abc import Iterator, Sequence
from functools import partial
from itertools import islice
from typing import TYPE_CHECKING, Annotated, Final

import msgspec
from aiohttp import web

from crdt.graph.records import Node
from crdt.graph.scope import EVERYTHING
from crdt.ids import NodeKey, check_key
from crdt.read_model.graph_reader import GraphReader
from crdt.store.programs import Program
from daemon.api import shapes
from daemon.api.cursors import decode_cursor, encode_cursor
from daemon.api.excluded_nodes import excluded_nodes, ranking_groups
from daemon.api.graph.node_documents import documents
from daemon.api.graph.vaults import (
    foreign_files,
    keeping_links,
    reached_spaces,
    vault_links,
)
from daemon.api.routing import Call, ScopedCall, json_response, route
from daemon.api.service import ScopedService
from daemon.attachments.in_threads import AttachmentsInThreads

if TYPE_CHECKING:
    from daemon.notes.link_tracking.relabelling import NewLabel
    from daemon.notes.link_tracking.requests import LinkRequest
    from daemon.notes.link_tracking.vault_links import VaultLinks
    from daemon.notes.links.names import GraphNames

_MAX_PASSED_OVER: Final = 500
"""The most extra candidates read for link suggestions, to make up for
excluded files.
"""


class MeantQuery(shapes.Request, frozen=True):
    """The target of a link."""

    name: Annotated[str, msgspec.Meta(max_length=1000, pattern=r"\S")]
    """What stands in `[[…]]`, or in the `(…)` of a Markdown link."""


class NodeElsewhere(msgspec.Struct, frozen=True):
    """A note or file of another space in the same vault."""

    space: str
    """The id of that space."""
    key: str
    personal: bool
    """Whether that is the personal space."""


class MeantDocument(msgspec.Struct, frozen=True):
    """The node to which a link resolves."""

    key: str | None
    """The target's key; null if no node has the linked name, or several have."""
    elsewhere: NodeElsewhere | msgspec.UnsetType = msgspec.UNSET
    """Set if the link means a file of another space in the vault. Then `key` is what
    it means for those who have only this space."""


class CompletionsQuery(shapes.Request, frozen=True):
    """The beginning of a link."""

    q: Annotated[str, msgspec.Meta(max_length=1000)] = ""
    limit: Annotated[int, msgspec.Meta(ge=1, le=1000)] = 8


class LinkCompletion(msgspec.Struct, frozen=True):
    """An autocomplete suggestion for a link."""

    node: shapes.NodeDocument
    name: str
    """The text to put in `[[…]]`: the file name, or the path if that is needed."""


class CompletionList(msgspec.Struct, frozen=True):
    """The nodes that fit best."""

    items: list[LinkCompletion]
    next: str | None
    elsewhere: list[LinkCompletion] = []
    """For a personal text: the files in the shared folders of its vault."""
    unshared: list[LinkCompletion] = []
    """For a shared text, if `q` has words: the files of its vault in other spaces.
    The members would read such a link, but could not follow it."""


class BacklinksQuery(shapes.Request, frozen=True):
    """A page of backlinks."""

    limit: Annotated[int, msgspec.Meta(ge=1, le=1000)] = 20
    cursor: str | None = None


class Mention(msgspec.Struct, frozen=True):
    """The sentence with a link, without the signs of Markdown."""

    before: str
    shown: str
    """What the link shows."""
    after: str
    written: str
    """The link as it stands in the text."""


class Backlink(msgspec.Struct, frozen=True):
    """A node that links to another one."""

    node: shapes.NodeDocument
    mention: Mention | None
    """The first sentence with the link; null if the link is not in the text."""


class SpaceBacklinks(msgspec.Struct, frozen=True):
    """The nodes of another space in the vault that name a node."""

    space: str
    items: list[Backlink]
    """The backlinks from this space, up to the query's `limit`."""
    total: int


class BacklinkList(msgspec.Struct, frozen=True):
    """The nodes that name a node, by key."""

    items: list[Backlink]
    total: int
    next: str | None
    elsewhere: list[SpaceBacklinks] = []
    """Only on the first page. `total` does not count them."""


class LabelContent(shapes.Request, frozen=True):
    """Another label for a node."""

    label: str
    links: bool = True
    """Whether the links to the node get its new name."""
    dry_run: bool = False


class RelabelDocument(msgspec.Struct, frozen=True):
    """What another label has changed, or would change."""

    texts: int
    """How many nodes have links that change. A dry run counts no canvases."""
    moves_file: bool
    """Whether a file in a notes folder gets the name. Then links always follow."""


class UnlinkContent(shapes.Request, frozen=True):
    """The node to which a note's links are to be removed."""

    to: str


class UnlinkDocument(msgspec.Struct, frozen=True):
    """What removing a link has changed besides its edge."""

    text_changed: bool


@route(
    "GET /v1/nodes/{key}/meant",
    "Find what a link means",
    {200: MeantDocument},
    phones=True,
)
async def get_meant(call: Call, query: MeantQuery) -> web.Response:
    """Return the node that a link in the text of a node means."""
    writer = call.service.reader.node(call.path["key"])

    def find(names: GraphNames) -> str | None:
        from daemon.formats.markdown.links import possible_links
        from daemon.notes.links.names import scope_of
        from daemon.notes.links.placeholders import only_stands
        from daemon.notes.links.rewriting import dialect_in

        links = possible_links(query.name, dialect_in(writer))
        found = (names.resolve_node(each, scope_of(writer)) for each in links)
        return next((e.key for e in found if e and not only_stands(e)), None)

    space, vault = call.service.space, vault_links(call)
    found = await vault.meant(space, writer, query.name) if vault else None
    if found is not None and found.space == space:
        return json_response(MeantDocument(found.key))
    own = await call.service.link_reader.read(find)
    if found is None:
        return json_response(MeantDocument(own))
    is_personal = found.space == (call.service.personal or call.service).space
    elsewhere = NodeElsewhere(found.space, found.key, is_personal)
    return json_response(MeantDocument(own, elsewhere))


@route(
    "GET /v1/nodes/{key}/completions",
    "List what a link that begins with some words may name",
    {200: CompletionList},
    phones=True,
)
async def get_completions(call: Call, query: CompletionsQuery) -> web.Response:
    """Suggest link targets; for an empty query, the nodes with the most energy."""
    service = call.service
    writer, nodes = (
        service.reader.node(call.path["key"]),
        await _fitting(service, query),
    )
    others = [node for node in nodes if node.key != writer.key]

    def find(names: GraphNames) -> list[str | None]:
        from daemon.notes.links.names import scope_of

        return [names.link_to(node, scope_of(writer)) for node in others]

    names = await service.link_reader.read(find)
    vault = vault_links(call)
    elsewhere: list[LinkCompletion] = []
    unshared: list[LinkCompletion] = []
    if vault is not None and service.is_shared:
        if query.q.strip():
            unshared = await _completions_elsewhere(call, vault, writer, query)
    elif vault is not None:
        for at, node in enumerate(others):
            if file := await vault.file(service.space, node):
                names[at] = (
                    await vault.link_to(file, service.space, writer) or names[at]
                )
        elsewhere = await _completions_elsewhere(call, vault, writer, query)
    items = [
        LinkCompletion(node, name)
        for node, name in zip(documents(call, others), names, strict=True)
        if name is not None
    ]
    return json_response(
        CompletionList(items[: query.limit], None, elsewhere, unshared)
    )


async def _completions_elsewhere(
    call: Call, vault: VaultLinks, writer: Node, query: CompletionsQuery
) -> list[LinkCompletion]:
    found: list[LinkCompletion] = []
    spaces = {each.space for each in vault.parts} - {call.service.space}
    for space in (e for e in reached_spaces(call).values() if e.space in spaces):
        for node in await _fitting(space, query):
            file = await vault.file(space.space, node)
            if file and (name := await vault.link_to(file, call.service.space, writer)):
                found.append(LinkCompletion(_documents(call, space, [node])[0], name))
    return found[: query.limit]


async def _fitting(service: ScopedService, query: CompletionsQuery) -> list[Node]:
    limit, now_ms = query.limit + 1, service.wall_ms()
    if query.q.strip():
        groups = await ranking_groups(service)

        def find(reader: GraphReader) -> Iterator[Node]:
            search = partial(reader.search, all_words=True, excerpts=False)
            for scopes in groups:
                hits = search(query.q, limit=limit, now_ms=now_ms, scopes=scopes)
                yield from (hit.node for hit in hits)

        nodes = await service.search(lambda reader: [*islice(find(reader), limit)])
    else:
        excluded = await excluded_nodes(service)
        count = limit + min(len(excluded), _MAX_PASSED_OVER)
        nodes = await service.read(lambda reader: reader.liveliest_nodes(now_ms, count))
        nodes = sorted(nodes, key=lambda node: node.key in excluded)[:limit]
    return [node for node in nodes if node.type != "tag"]


def _documents(
    call: ScopedCall, space: ScopedService, nodes: Sequence[Node]
) -> list[shapes.NodeDocument]:
    return documents(msgspec.structs.replace(call, service=space), nodes)


@route(
    "GET /v1/nodes/{key}/backlinks",
    "List the nodes whose texts name a node",
    {200: BacklinkList},
    programs="read",
    phones=True,
)
async def get_backlinks(call: ScopedCall, query: BacklinksQuery) -> web.Response:
    """Return the nodes that name a node, each with the sentence in which it does."""
    service, after = call.service, decode_cursor(query.cursor)
    node, vault = service.reader.node(call.path["key"]), vault_links(call)
    file = await vault.file(service.space, node) if vault else None
    linking = await vault.linking(file) if vault and file else {}
    own = linking.pop(service.space, None)
    scope = call.holder.scope if isinstance(call.holder, Program) else EVERYTHING

    def find(names: GraphNames) -> list[NodeKey]:
        from daemon.notes.moving.within_scope import is_hidden

        keys = {e for kind, e in names.graph.index.sources(node.key) if kind == "link"}
        if own is not None and node.type != "file":
            keys = keys.difference(own.meaning_others).union(own.meaning_it)
        return sorted(each for each in keys if not is_hidden(names, scope, each))

    keys = await service.link_reader.read(find)
    later = [each for each in keys if each > after]
    following = encode_cursor(later[query.limit - 1]) if later[query.limit :] else None

    def sentences(names: GraphNames) -> list[tuple[Node, list[str] | None]]:
        from daemon.notes.link_tracking.mentions import first_mention

        nodes = filter(None, map(names.node, later[: query.limit]))
        return [(each, first_mention(names, each, node.key)) for each in nodes]

    if vault is None or file is None:
        items = _backlinks(call, service, await service.link_reader.read(sentences))
        return json_response(BacklinkList(items, len(keys), following))
    found = await vault.mentions(file, service.space, later[: query.limit])
    items, elsewhere = _backlinks(call, service, found), list[SpaceBacklinks]()
    for space in reached_spaces(call).values():
        if not after and (notes := linking.get(space.space)) and notes.meaning_it:
            first = notes.meaning_it[: query.limit]
            theirs = _backlinks(
                call, space, await vault.mentions(file, space.space, first)
            )
            elsewhere.append(SpaceBacklinks(space.space, theirs, len(notes.meaning_it)))
    return json_response(BacklinkList(items, len(keys), following, elsewhere))


def _backlinks(
    call: ScopedCall,
    space: ScopedService,
    found: Sequence[tuple[Node, list[str] | None]],
) -> list[Backlink]:
    shown = _documents(call, space, [node for node, _ in found])
    return [
        Backlink(node, Mention(*parts) if parts else None)
        for node, (_, parts) in zip(shown, found, strict=True)
    ]


@route(
    "POST /v1/nodes/{key}/relabel",
    "Give a node another label, and the links to it its new name",
    {200: RelabelDocument},
    phones=True,
)
async def relabel(call: Call, body: LabelContent) -> web.Response:
    """Change a label and the links in other texts; one undo takes all of it back."""
    return json_response(await relabel_node(call, call.path["key"], body))


async def relabel_node(call: Call, key: str, body: LabelContent) -> RelabelDocument:
    """Change a node's label, with its file and links, or raise a `RefusedError`."""
    node = call.service.reader.node(key)
    files, foreign = AttachmentsInThreads(call.service.files), await foreign_files(call)

    def plan(names: GraphNames) -> NewLabel:
        from daemon.notes.link_tracking.relabelling import NewLabel

        return NewLabel(names, names.node(node.key) or node, body.label, foreign)

    def count(names: GraphNames) -> RelabelDocument:
        new = plan(names)
        return RelabelDocument(new.texts(), new.moves_file)

    def change(request: LinkRequest) -> RelabelDocument:
        request.settle()
        new = plan(request.names)
        texts = new.give(request, files, with_links=body.links)
        return RelabelDocument(texts, new.moves_file)

    if body.dry_run:
        return await call.service.link_reader.read(count)
    done, personal = await keeping_links(
        call, lambda: call.service.wikilinks.run(change)
    )
    return RelabelDocument(done.texts + personal, done.moves_file)


@route(
    "POST /v1/nodes/{key}/unlink",
    "Remove the links to a node from a text, with their edge",
    {200: UnlinkDocument},
    phones=True,
)
async def post_unlink(call: Call, body: UnlinkContent) -> web.Response:
    """Replace a note's links to a node with plain text, and remove the derived edge."""
    call.service.owner.check_writable()
    writer = call.service.reader.node(call.path["key"])
    target = call.service.reader.node(check_key(body.to, "to")).key

    def change(request: LinkRequest) -> bool:
        from daemon.notes.link_tracking.mentions import unlink

        return unlink(request, request.names.node(writer.key) or writer, target)

    return json_response(UnlinkDocument(await call.service.wikilinks.run(change)))
