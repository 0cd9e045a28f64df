"""The route that exports one node as a Markdown note."""

import asyncio
import posixpath

import msgspec
from aiohttp import web

from crdt.errors import NotFoundError
from crdt.ids import NodeKey
from crdt.read_model.graph_snapshot import GraphSnapshot
from daemon.api.routing import Call, json_response, route
from fractality_client.messages import Message


class MarkdownDocument(msgspec.Struct, frozen=True):
    """The note of a node, as a Markdown export has it."""

    name: str
    """The name of its file, without folders."""
    text: str
    """The whole file, with its front matter, line ends and byte order mark."""


@route(
    "GET /v1/nodes/{key}/markdown",
    "Export one node as a Markdown note",
    {200: MarkdownDocument},
    phones=True,
)
async def get_markdown(call: Call) -> web.Response:
    """Return the note. Its links depend on the names of all nodes, so all are read."""
    service = call.service
    key = service.reader.node(call.path["key"]).key
    async with service.exports.taken(call.request):
        with service.snapshot() as snapshot:
            return json_response(await asyncio.to_thread(_note_of, snapshot, key))


def _note_of(snapshot: GraphSnapshot, key: NodeKey) -> MarkdownDocument:
    # The formats are slow to import.
    from daemon.interchange.markdown.writer import one_note
    from daemon.sources.exported_graph import SnapshotToExport

    graph = SnapshotToExport(snapshot, lambda _: None)
    for each in graph.nodes(with_bodies=False):
        if each.node.key == key:
            body = snapshot.body(key) if each.node.has_body else None
            note = one_note(graph, msgspec.structs.replace(each, body=body))
            return MarkdownDocument(
                posixpath.basename(note.path), note.content.decode()
            )
    raise NotFoundError(Message("node.not_found", "There is no node '{key}'.", key=key))
