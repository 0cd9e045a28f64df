"""Routes for navigation: trees of notes, and pins."""

from collections.abc import Sequence
from http import HTTPStatus

import msgspec
from aiohttp import web

from crdt.errors import ConflictError
from crdt.graph.commands import PutUnlisted
from crdt.graph.pins import MAX_PINS, encode_pin
from crdt.graph.records import SHARED_STATE_KEY, Metadata
from crdt.ids import key_hash
from crdt.read_model.tree import TreeKind, TreePlace
from daemon.api import shapes
from daemon.api.cursors import decode_number, encode_cursor
from daemon.api.graph.node_documents import documents
from daemon.api.routing import Call, ScopedCall, json_response, route
from fractality_client.messages import Message


class BranchQuery(shapes.Request, frozen=True):
    """The folder or node of a navigation tree whose children to list."""

    tree: TreeKind = "folder"
    """`unfiled` has the newest 1,000 mind maps, and as many nodes without a file."""
    below: str = ""
    """Empty for the top; else the `below` of a branch."""
    limit: shapes.Limit = shapes.DEFAULT_LIMIT
    cursor: str | None = None
    space: str | None = None


class TreeEntry(msgspec.Struct, frozen=True):
    """A folder or a node in a tree."""

    name: str
    """The name of a folder or file, or the label of a node."""
    key: str | None
    """Null for a folder."""
    below: str
    """The value of the query parameter `below` that lists this entry's children."""
    count: int
    """How many notes a folder has in all; how many nodes are right below a node."""
    is_empty: bool = False
    """Whether it is a folder without any file."""


class TreeEntries(msgspec.Struct, frozen=True):
    """The children of a folder or node, by name; entries with children come first.

    The children of a node are in the order of its mind map.
    """

    items: list[TreeEntry]
    next: str | None


@route(
    "GET /v1/tree",
    "List folders, parents or tags, and what is in them",
    {200: TreeEntries},
    programs="read",
    phones=True,
)
async def list_branches(call: ScopedCall, query: BranchQuery) -> web.Response:
    """Return a page of the children of a folder or node in a navigation tree."""
    first, place = decode_number(query.cursor), TreePlace(query.tree, query.below)
    branches = await call.service.read(lambda reader: reader.branches(place))
    end = first + query.limit
    items = [
        TreeEntry(b.name, b.key, b.below, b.count, b.is_empty)
        for b in branches[first:end]
    ]
    call.shown.update(each.key for each in items if each.key)
    following = encode_cursor(str(end)) if end < len(branches) else None
    return json_response(TreeEntries(items, following))


@route("GET /v1/pins", "List the pinned nodes", {200: shapes.NodeList}, phones=True)
async def get_pins(call: Call) -> web.Response:
    """Return the pinned nodes that are not in the trash, the oldest pin first."""
    found = await call.service.read(
        lambda reader: reader.numbered((), (), reader.pins().pinned)
    )
    return json_response(shapes.NodeList(documents(call, [n for _, n in found]), None))


@route("PUT /v1/pins/{key}", "Pin a node, on all devices", {204: None}, phones=True)
async def put_pin(call: Call) -> web.Response:
    """Pin a node; it is not changed by that."""
    await set_pin(call, call.path["key"], is_pinned=True)
    return web.Response(status=HTTPStatus.NO_CONTENT)


async def set_pin(call: Call, key: str, *, is_pinned: bool) -> None:
    """Add or remove the pin of a node, or raise a `RefusedError`."""
    reader = call.service.reader
    hashed, pinned = key_hash(reader.node(key).key), reader.pins().pinned
    if is_pinned != (hashed in pinned):
        change = encode_pin(hashed, call.service.wall_ms() if is_pinned else None)
        if is_pinned and len(pinned) >= MAX_PINS:
            change |= _free_pin_slot(call, pinned)
        await call.service.owner.write(
            PutUnlisted(key=SHARED_STATE_KEY, metadata=change)
        )


def _free_pin_slot(call: Call, pinned: Sequence[int]) -> Metadata:
    """Return the metadata change that unpins a deleted node, to free a slot. Raises
    `ConflictError` if no pinned node is deleted.
    """
    for hashed in pinned:
        if not call.service.reader.numbered((), (), [hashed]):
            return encode_pin(hashed, None)
    message = Message(
        "pin.too_many",
        "You have {limit} pins, which is the limit. Remove one first.",
        limit=MAX_PINS,
    )
    raise ConflictError(message)


@route("DELETE /v1/pins/{key}", "Pin a node no longer", {204: None}, phones=True)
async def delete_pin(call: Call) -> web.Response:
    """Remove the pin of a node, if it has one."""
    call.service.owner.check_writable()
    await set_pin(call, call.path["key"], is_pinned=False)
    return web.Response(status=HTTPStatus.NO_CONTENT)
