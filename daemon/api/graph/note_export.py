"""The route that exports one node as a Markdown note."""

import asyncio
import posixpath

import msgspec
from aiohttp import web

from crdt.graph.origin import origin_of, shown_metadata
from crdt.graph.records import Node
from crdt.read_model.graph_snapshot import GraphSnapshot
from daemon.api.routing import Call, json_response, route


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
    """Return the note of a node."""
    service = call.service
    node = service.reader.node(call.path["key"])
    async with service.exports.taken(call.request):
        with service.snapshot() as snapshot:
            return json_response(await asyncio.to_thread(_note_of, snapshot, node))


def _note_of(snapshot: GraphSnapshot, node: Node) -> MarkdownDocument:
    # The formats are slow to import.
    from daemon.formats.markdown.writer import one_note
    from daemon.formats.records import ExportedNode
    from daemon.notes.imports.exported_graph import SnapshotToExport

    exported = ExportedNode(
        msgspec.structs.replace(node, metadata=shown_metadata(node.metadata)),
        body=snapshot.body(node.key) if node.has_body else None,
        origin=origin_of(node),
    )
    note = one_note(SnapshotToExport(snapshot, lambda _: None), exported)
    return MarkdownDocument(posixpath.basename(note.path), note.content.decode())
