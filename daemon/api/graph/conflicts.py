"""Routes that list conflicts and settle them."""

from http import HTTPStatus
from typing import Literal

import msgspec
from aiohttp import web

from crdt.graph.commands import ResolveConflict
from crdt.graph.origin import item_in
from crdt.read_model.conflicts import OpenConflict
from daemon.api import shapes
from daemon.api.graph.nodes import decode_cursor, encode_cursor
from daemon.api.routing import Call, json_response, route


class ConflictQuery(shapes.Request, frozen=True):
    """Which conflicts to list."""

    key: str | None = None
    """Only those of this node, and its conflict copies."""
    limit: shapes.Limit = shapes.DEFAULT_LIMIT
    cursor: str | None = None
    space: str | None = None


class ConflictDocument(msgspec.Struct, frozen=True):
    """A place in which two versions contradict each other, or a conflict copy."""

    key: str
    """The node with the conflict, or the copy."""
    id: str
    """Unique within that node."""
    kind: Literal["edits", "stale_save", "copy"]
    label: str
    path: str | None
    """The path of the node's file in its folder."""
    line: int | None
    """In the body, from 1; null for a property and for a copy."""
    text: str | None
    """What the node has in that place now; null for a copy."""
    first: str | None
    """What it has there if the first side is kept; null for a copy of a whole file."""
    second: str | None
    """The same for the second side: the stale save, or the copy."""
    original: str | None
    """The key of the node that a copy was made of, if that still exists."""


class ConflictPage(msgspec.Struct, frozen=True):
    """A page of conflicts."""

    items: list[ConflictDocument]
    next: str | None


class ConflictChoice(shapes.Request, frozen=True):
    """Which side to keep. `both` leaves the note, or the copy, as it is."""

    keep: Literal["first", "second", "both"]


@route(
    "GET /v1/conflicts",
    "List conflicts and conflict copies",
    {200: ConflictPage},
    phones=True,
)
async def get_conflicts(call: Call, query: ConflictQuery) -> web.Response:
    """Return the open conflicts, in the order of their keys and lines."""
    key, _, identity = decode_cursor(query.cursor).partition("\n")
    found = await call.service.read(
        lambda reader: reader.conflicts(
            limit=query.limit + 1, key=query.key, after=(key, identity)
        )
    )
    items = [_document(each) for each in found[: query.limit]]
    has_more = len(found) > len(items)
    cursor = encode_cursor(f"{items[-1].key}\n{items[-1].id}") if has_more else None
    return json_response(ConflictPage(items, cursor))


@route(
    "POST /v1/nodes/{key}/conflicts/{id}",
    "Settle a conflict on all devices",
    {204: None},
    phones=True,
)
async def post_choice(call: Call, body: ConflictChoice) -> web.Response:
    """Keep one side of a conflict, or both."""
    command = ResolveConflict(key=call.path["key"], id=call.path["id"], keep=body.keep)
    await call.service.owner.write(command)
    return web.Response(status=HTTPStatus.NO_CONTENT)


def _document(conflict: OpenConflict) -> ConflictDocument:
    node, (first, second) = conflict.node, conflict.sides or (None, None)
    return ConflictDocument(
        key=node.key,
        id=conflict.id,
        kind=conflict.kind,
        label=node.label,
        path=item_in(node.metadata),
        line=conflict.line,
        text=conflict.shown or None,
        first=first,
        second=second,
        original=conflict.original.key if conflict.original else None,
    )
