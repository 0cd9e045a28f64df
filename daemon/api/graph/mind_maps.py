"""Routes that read, edit and export the tree of `child` edges below a node."""

from functools import partial
from typing import Annotated, Final

import msgspec
from aiohttp import web

from crdt.graph.commands import EditTree
from crdt.graph.tree_edits import MAX_EDITS, TreeEdit
from crdt.read_model.graph_reader import GraphReader
from daemon.api import shapes
from daemon.api.graph.nodes import write
from daemon.api.routing import Call, json_response, route
from daemon.api.streaming import send_chunks
from daemon.interchange.map_export import MAP_FORMATS, MapFormatName
from daemon.sources.exported_map import exported_topics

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
    """In ATP."""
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
async def get_mind_map(call: Call) -> web.Response:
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
async def post_map_edits(call: Call, body: MapEditsContent) -> web.Response:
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
