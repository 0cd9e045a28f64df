"""The route for small edits of a text, which run in the daemon."""

import asyncio
from contextlib import suppress
from http import HTTPStatus
from typing import Annotated, Final

import msgspec
from aiohttp import web

from crdt.errors import ConflictError
from crdt.graph.commands import EditText, SmallEdits
from crdt.graph.records import Node
from crdt.ids import MAX_BODY_BYTES
from crdt.store.programs import Program
from daemon.api.conditions import etag_header, matched_tags
from daemon.api.graph.writes import write
from daemon.api.program_calls import check_right
from daemon.api.routing import ScopedCall, route
from daemon.api.shapes import Request
from fractality_client.text_edits import ReplaceText, TextEdit

_MAX_EDITS: Final = 50


class TextEdits(Request, frozen=True):
    """Edits of one text, which apply together or not at all."""

    edits: Annotated[list[TextEdit], msgspec.Meta(min_length=1, max_length=_MAX_EDITS)]
    """Each sees the result of those before it."""


@route(
    "POST /v1/nodes/{key}/edits",
    "Append to the body of a node, or replace a string in it",
    {204: None},
    programs="write",
    phones=True,
    is_idempotent=True,
    conditions=("If-Match",),
    max_body_bytes=MAX_BODY_BYTES,
)
async def edit_text(call: ScopedCall, body: TextEdits) -> web.Response:
    """Apply small edits to the present text, and update its links and tags.

    If a string or heading is missing or occurs more than once, the answer is 409 and
    nothing changes. A program needs the right `replace` for edits of that kind.
    """
    replaces = any(isinstance(each, ReplaceText) for each in body.edits)
    if replaces and isinstance(call.holder, Program):
        check_right(call.holder, "replace")
    service, node = call.service, call.service.reader.node(call.path["key"])
    key = node.key
    former = await service.read(lambda reader: reader.body(key))
    edits = await asyncio.to_thread(_prepared, node, former, body.edits)
    outcome = await write(call, EditText(key, edits, matched_tags(call.request)))
    await service.wikilinks.link_edited(key, former, placeholders=True)
    return web.Response(status=HTTPStatus.NO_CONTENT, headers=etag_header(outcome.tag))


def _prepared(node: Node, text: str, edits: list[TextEdit]) -> SmallEdits:
    """Parse a text and its edited version, so that the writer finds both cached.

    The writer applies the edits to the text that it finds, and alone refuses them: the
    text may have changed by then, or the request may be a retry.
    """
    from daemon.formats.markdown import links, notes  # slow to load
    from daemon.formats.markdown.small_edits import NoteEdits
    from daemon.notes.links.names import scope_of

    dialect = notes.dialect_of(scope_of(node).path or node.key, node.metadata)
    prepared = NoteEdits(edits, dialect)
    with suppress(ConflictError):
        for version in (text, prepared.applied(text)):
            links.find(version, dialect)
    return prepared
