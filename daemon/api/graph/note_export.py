"""The route that exports one node as a Markdown note."""

import asyncio
import posixpath

import msgspec
from aiohttp import web

from crdt.errors import NotFoundError
from crdt.graph.origin import origin_of, shown_metadata
from crdt.graph.records import Node
from crdt.read_model.graph_snapshot import GraphSnapshot
from crdt.read_model.text_search.text_index import file_name
from crdt.store.programs import Program
from daemon.api.routing import ScopedCall, json_response, route
from fractality_client.messages import Message


class MarkdownDocument(msgspec.Struct, frozen=True):
    """The note of a node, as its file or a Markdown export has it."""

    name: str
    """The name of its file, without folders."""
    text: str
    """The whole file, with its front matter, line ends and byte order mark."""


@route(
    "GET /v1/nodes/{key}/markdown",
    "Export one node as a Markdown note",
    {200: MarkdownDocument},
    programs="read",
    phones=True,
)
async def get_markdown(call: ScopedCall) -> web.Response:
    """Return the note of a node. A program gets only notes that have a file."""
    from daemon.notes.folders.graph.shown_notes import file_text  # slow to load

    service = call.service
    node = service.reader.node(call.path["key"])
    text = await service.wikilinks.run(lambda e: file_text(e.linker.replica, node))
    if text is not None:
        return json_response(MarkdownDocument(file_name(node), text))
    if isinstance(call.holder, Program):  # the export could name any linked node
        raise NotFoundError(
            Message("note.no_file", "There is no Markdown file for it.")
        )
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
