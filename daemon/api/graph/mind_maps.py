"""Routes that read, edit and export the tree of `child` edges below a node."""

import secrets
from functools import partial
from typing import TYPE_CHECKING, Annotated, Final

import msgspec
from aiohttp import web

from crdt.graph.commands import EditTree
from crdt.graph.tree_edits import MAX_EDITS, TreeEdit
from crdt.read_model.graph_reader import GraphReader
from daemon.api import shapes
from daemon.api.graph.batch import REQUEST_BYTES
from daemon.api.graph.writes import write
from daemon.api.routing import Call, ScopedCall, json_response, route
from daemon.api.streaming import send_chunks
from daemon.formats.map_export import MAP_FORMATS, MapConversion, MapFormatName
from daemon.notes.imports.exported_map import exported_topics

if TYPE_CHECKING:
    from daemon.notes.link_tracking.requests import LinkRequest

_MAX_EDITS_BYTES: Final = 16 * 1024 * 1024


class MapParentDocument(msgspec.Struct, frozen=True):
    """The node above the root of a mind map."""

    key: str
    label: str


class MapTopicDocument(msgspec.Struct, frozen=True):
    """A node in a mind map."""

    key: str
    label: str
    parent: str | None
    """Null for the root."""
    energy: float
    """The node's current energy, in ATP."""
    has_body: bool
    is_note: bool
    """Whether it has a file or was attached. Deleting it removes only its edge."""
    type: str


class MapLinkDocument(msgspec.Struct, frozen=True):
    """An edge between two topics that is not part of the tree."""

    source: str = msgspec.field(name="from")
    target: str = msgspec.field(name="to")
    type: str
    label: str | None


class MindMapDocument(msgspec.Struct, frozen=True):
    """A node and its descendants."""

    parent: MapParentDocument | None
    topics: list[MapTopicDocument]
    """In pre-order with siblings in order; the root first, each node once."""
    links: list[MapLinkDocument]
    is_truncated: bool
    """Whether it was cut, breadth first, after 10,000 topics."""


class MapEditsContent(shapes.Request, frozen=True):
    """Edits to apply in order."""

    edits: Annotated[list[TreeEdit], msgspec.Meta(max_length=MAX_EDITS)]


class MapEditsDocument(msgspec.Struct, frozen=True):
    """The result of edits."""

    step: int | None
    """For `POST /v1/undo`; null if nothing changed."""


class OwnTopicsDocument(msgspec.Struct, frozen=True):
    """The mind map nodes that are deleted, restored and moved with a node."""

    keys: list[str]
    is_subtopic: bool
    """Whether the node itself belongs to another node's mind map."""


class ConversionContent(shapes.Request, frozen=True):
    """A request to turn a mind map into a note."""

    dry_run: bool = False
    """Only say what the note cannot hold."""


class MapExportQuery(shapes.Request, frozen=True):
    """The format of an exported mind map."""

    format: MapFormatName = "opml"
    space: str | None = None


@route(
    "GET /v1/mind-maps/{key}",
    "Read a node and its descendants as a mind map",
    {200: MindMapDocument},
    programs="read",
    phones=True,
)
async def get_mind_map(call: ScopedCall) -> web.Response:
    """Return the tree below a node, and the other edges inside it."""
    read = partial(_document, key=call.path["key"], now_ms=call.service.wall_ms())
    document = await call.service.read(read)
    call.shown.update(topic.key for topic in document.topics)
    return json_response(document)


@route(
    "POST /v1/mind-maps/{key}/edits",
    "Edit a mind map",
    {200: MapEditsDocument},
    programs="write",
    phones=True,
    is_idempotent=True,
    max_body_bytes=_MAX_EDITS_BYTES,
)
async def post_map_edits(call: ScopedCall, body: MapEditsContent) -> web.Response:
    """Apply all edits or none, as one step for undo."""
    outcome = await write(call, EditTree(root=call.path["key"], edits=body.edits))
    call.shown.update(edit.key for edit in body.edits)
    return json_response(MapEditsDocument(outcome.step))


@route(
    "GET /v1/mind-maps/{key}/export",
    "Export a mind map as OPML or Markdown",
    {200: "text/*"},
)
async def get_map_export(call: Call, query: MapExportQuery) -> web.StreamResponse:
    """Return the whole map with its texts as a file."""
    topics = await call.service.read(partial(exported_topics, key=call.path["key"]))
    file_format = MAP_FORMATS[query.format]
    response = web.StreamResponse(
        headers={
            "Content-Type": file_format.media_type,
            "Content-Disposition": f'attachment; filename="map{file_format.suffix}"',
        }
    )
    await send_chunks(call.request, response, file_format.write(topics), lambda: False)
    await response.write_eof()
    return response


@route(
    "GET /v1/mind-maps/{key}/topics",
    "List the topics that belong only to a mind map",
    {200: OwnTopicsDocument},
    phones=True,
)
async def get_own_topics(call: Call) -> web.Response:
    """Return the keys of all mind map nodes that are deleted and moved with a node."""

    def read(reader: GraphReader) -> OwnTopicsDocument:
        node = reader.node(call.path["key"])
        keys: list[str] = [each.key for each in reader.own_topics(node.key)]
        return OwnTopicsDocument(keys, reader.is_subtopic(node))

    return json_response(await call.service.read(read))


@route(
    "POST /v1/mind-maps/{key}/convert",
    "Turn a mind map of nodes into one note",
    {200: MapConversion},
)
async def post_conversion(call: Call, body: ConversionContent) -> web.Response:
    """Write the map as a list and move its topics to the trash, as one step."""
    call.service.owner.check_writable()
    root = call.service.reader.node(call.path["key"])
    step = secrets.token_bytes(REQUEST_BYTES)

    def convert(request: LinkRequest) -> MapConversion:
        from daemon.notes.moving.map_conversion import MapAsNote  # slow to load
        from daemon.notes.moving.moving import apply_whole

        note = MapAsNote(request.names, root, is_shared=call.service.is_shared)
        if not body.dry_run:
            commands = [*note.commands()]
            apply_whole(request.linker.replica, commands, request.now_ms, step)
            request.derive([note.key], placeholders=False)
            request.follow_name(note.key)
        return note.summary()

    return json_response(await call.service.wikilinks.run(convert, step))


def _document(reader: GraphReader, key: str, now_ms: int) -> MindMapDocument:
    found = reader.mind_map(key)
    parent = found.parent
    topics = [
        MapTopicDocument(
            topic.node.key,
            topic.node.label,
            topic.parent,
            round(reader.atp(topic.node.key, now_ms), 9),
            topic.node.has_body,
            topic.is_note,
            topic.node.type,
        )
        for topic in found.topics
    ]
    return MindMapDocument(
        None if parent is None else MapParentDocument(parent.key, parent.label),
        topics,
        [MapLinkDocument(e.source, e.target, e.type, e.label) for e in found.links],
        found.is_truncated,
    )
