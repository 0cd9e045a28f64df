"""Routes that list conflicts and settle them."""

import os
from contextlib import suppress
from functools import partial
from http import HTTPStatus
from typing import Final, Literal

import msgspec
from aiohttp import web

from crdt.errors import InvalidError, RefusedError
from crdt.graph.commands import ResolveConflict
from crdt.graph.conflict_copies import CopyCause, cause_of
from crdt.graph.origin import item_in
from crdt.ids import DeviceId, format_id, parse_id
from crdt.merging.results import SideAuthor
from crdt.read_model.conflicts import COPY_ID, OpenConflict, read_conflicts
from crdt.read_model.copy_authors import THIS_DEVICE
from crdt.replica.replica import Replica
from daemon.api import shapes
from daemon.api.cursors import decode_cursor, encode_cursor
from daemon.api.graph.batch import REQUEST_BYTES
from daemon.api.routing import Call, json_response, route
from daemon.formats.timestamps import format_time
from daemon.sync.devices.space_view import SpaceView

_YEAR_10000_MS: Final = 253_402_300_800_000


class ConflictQuery(shapes.Request, frozen=True):
    """Which conflicts to list."""

    key: str | None = None
    """Only those of this node, and its conflict copies."""
    limit: shapes.Limit = shapes.DEFAULT_LIMIT
    cursor: str | None = None
    space: str | None = None


class ConflictAuthor(msgspec.Struct, frozen=True):
    """Who wrote one side of a conflict, and when. What is not known is null."""

    device: str | None
    """The id of a device of this space."""
    name: str | None
    """The device's name; in a shared space it begins with its member's name."""
    member: str | None
    """In a shared space, whose device it is."""
    time: str | None


class ConflictDocument(msgspec.Struct, frozen=True):
    """A place in which two versions contradict each other, or a conflict copy."""

    key: str
    """The node with the conflict, or the copy."""
    id: str
    """The conflict's id, unique within its node."""
    kind: Literal["edits", "stale_save", "copy"]
    label: str
    path: str | None
    """The path of the node's file in its folder."""
    line: int | None
    """The conflict's line in the body, from 1; null for a property or a copy."""
    text: str | None
    """The current text of the conflicting region; null for a conflict copy."""
    first: str | None
    """The resulting text if the first side is kept; null for a copy of a whole file."""
    second: str | None
    """The resulting text if the second side is kept, such as a stale save or a copy."""
    original: str | None
    """The key of the node that a copy was made of, if that still exists."""
    first_author: ConflictAuthor
    second_author: ConflictAuthor
    cause: CopyCause | None
    """Why one of the editor's files has this copy; null for other conflicts."""


class ConflictPage(msgspec.Struct, frozen=True):
    """A page of conflicts."""

    items: list[ConflictDocument]
    next: str | None


class SettledConflicts(msgspec.Struct, frozen=True):
    """The conflicts that a request has settled, as they were listed before."""

    items: list[ConflictDocument]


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
    view = call.service.mesh.view
    items = [_document(each, view) for each in found[: query.limit]]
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


@route(
    "POST /v1/nodes/{key}/conflicts",
    "Settle all conflicts of a node on all devices",
    {200: SettledConflicts},
    phones=True,
)
async def post_choice_for_all(call: Call, body: ConflictChoice) -> web.Response:
    """Keep the same side of all conflicts of a node and its copies, in one step."""
    service = call.service
    key, now_ms = service.reader.node(call.path["key"]).key, service.wall_ms()
    service.owner.check_writable()
    found = await service.owner.run(
        partial(_settle, key=key, choice=body, now_ms=now_ms)
    )
    items = [_document(each, service.mesh.view) for each in found]
    return json_response(SettledConflicts(items))


def _settle(
    replica: Replica, key: str, choice: ConflictChoice, now_ms: int
) -> list[OpenConflict]:
    """Resolve all conflicts of a node, and return them. Raises a `RefusedError`."""
    found = replica.read_store(lambda store: [*read_conflicts(store, key, ("", ""))])
    # Records come first: a copy may replace their text, or go to the trash with them.
    commands = [
        ResolveConflict(key=key, id=None, keep=choice.keep),
        *(
            ResolveConflict(key=each.node.key, id=COPY_ID, keep=choice.keep)
            for each in found
            if each.kind == "copy"
        ),
    ]
    for outcome in replica.apply(commands, now_ms, os.urandom(REQUEST_BYTES)):
        if isinstance(outcome, RefusedError):
            raise outcome
    return found


def _author(author: SideAuthor, view: SpaceView) -> ConflictAuthor:
    """Return the API form of a conflict side's author. Another device wrote the record,
    so invalid fields become None.
    """
    time = format_time(author.time_ms) if 0 < author.time_ms < _YEAR_10000_MS else None
    known = view.member(view.identity.device) if author.device == THIS_DEVICE else None
    with suppress(InvalidError):
        known = view.member(DeviceId(parse_id(author.device)))
    if known is None:
        return ConflictAuthor(None, None, None, time)
    member = view.member_name(known.device)
    return ConflictAuthor(format_id(known.device), view.name(known), member, time)


def _document(conflict: OpenConflict, view: SpaceView) -> ConflictDocument:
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
        first_author=_author(conflict.authors[0], view),
        second_author=_author(conflict.authors[1], view),
        cause=cause_of(node),
    )
