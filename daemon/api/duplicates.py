"""Routes that list and settle the notes which a person has twice."""

from contextlib import suppress
from functools import partial
from http import HTTPStatus
from typing import TYPE_CHECKING, Final, Literal

import msgspec
from aiohttp import web

from crdt.errors import ConflictError
from crdt.graph.commands import DeleteNode
from crdt.graph.records import Node
from crdt.read_model.graph_view import body_text
from crdt.replica.replica import Replica
from daemon.access.programs import NotGrantedError
from daemon.api import shapes
from daemon.api.routing import Call, json_response, route
from fractality_client.messages import Message

if TYPE_CHECKING:
    from daemon.spaces.duplicates import Duplicate, PlacedNote
    from daemon.spaces.open_space import RunningSpace

_SETTLED: Final = Message(
    "duplicate.settled", "These notes are no duplicates any more. Nothing was changed."
)
_READ_ONLY: Final = Message(
    "duplicate.read_only", "You may only read that space. Nothing was changed."
)


class DuplicateQuery(shapes.Request, frozen=True):
    """How many duplicates to list."""

    limit: shapes.Limit = shapes.DEFAULT_LIMIT


class DuplicateNote(msgspec.Struct, frozen=True):
    """One of two nodes of a note or an attachment."""

    space: str | None
    """The id of a shared space; null for the personal one."""
    key: str
    path: str
    """Its path in the vault or notes folder, or else its label."""
    text: str | None
    """The text of its file; null if it is an attachment or has no file."""


class DuplicateDocument(msgspec.Struct, frozen=True):
    """A note that the person has twice."""

    first: DuplicateNote
    """The node to which it was moved last."""
    second: DuplicateNote


class DuplicateList(msgspec.Struct, frozen=True):
    """The first duplicates. Settle them to see the next."""

    items: list[DuplicateDocument]
    total: int
    next: None = None


class DuplicateKey(shapes.Request, frozen=True):
    """One of two nodes, as the list names it."""

    key: str
    space: str | None = None


class DuplicateChoice(shapes.Request, frozen=True):
    """Two nodes of a note, and which to keep."""

    first: DuplicateKey
    second: DuplicateKey
    keep: Literal["first", "second", "both"]


@route("GET /v1/duplicates", "List the notes that exist twice", {200: DuplicateList})
async def list_duplicates(call: Call, query: DuplicateQuery) -> web.Response:
    """List the notes that moves between spaces have left in two places."""
    pairs = await _find(call)
    items = [
        DuplicateDocument(await _shown(call, e.latest), await _shown(call, e.note))
        for e in pairs[: query.limit]
    ]
    return json_response(DuplicateList(items, len(pairs)))


@route("POST /v1/duplicates", "Settle a note that exists twice", {204: None})
async def settle_duplicate(call: Call, body: DuplicateChoice) -> web.Response:
    """Move one node to the trash of its space, or keep both as separate notes."""
    named = [(each.space or "", each.key) for each in (body.first, body.second)]
    for pair in await _find(call):
        if [(e.space, e.node.key) for e in (pair.latest, pair.note)] == named:
            await _settle(call, pair, body.keep)
            return web.Response(status=HTTPStatus.NO_CONTENT)
    raise ConflictError(_SETTLED)


async def _find(call: Call) -> list[Duplicate]:
    if duplicates := call.service.coordinator.duplicates:
        with suppress(RuntimeError):  # a space closes, and takes no work
            return await duplicates.find()
    return []


async def _settle(call: Call, pair: Duplicate, keep: str) -> None:
    if keep == "both":
        duplicates = call.service.coordinator.duplicates
        if not (duplicates and await duplicates.separate(pair)):
            raise NotGrantedError(_READ_ONLY)
        return
    other = pair.note if keep == "first" else pair.latest
    owner = _space_of(call, other).owner
    if not owner.replica.may_write:
        raise NotGrantedError(_READ_ONLY)
    await owner.write(DeleteNode(other.node.key))


async def _shown(call: Call, note: PlacedNote) -> DuplicateNote:
    text = await _space_of(call, note).owner.run(partial(_text, note.node))
    return DuplicateNote(note.space or None, note.node.key, note.path, text)


def _text(node: Node, replica: Replica) -> str | None:
    from daemon.notes.folders.graph.departures import version_of  # slow to load

    if (now := version_of(replica, node.key)) is None:
        return None if node.type == "file" else body_text(replica, node.key)
    return None if now.content is None else now.content.decode(errors="replace")


def _space_of(call: Call, note: PlacedNote) -> RunningSpace:
    person = call.service.coordinator.person
    if (space := person.opened(note.space) if note.space else person.personal) is None:
        raise ConflictError(_SETTLED)  # the space has just closed
    return space
