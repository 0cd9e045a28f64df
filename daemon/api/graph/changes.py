"""The route that lists what changed on this device since a position."""

from http import HTTPStatus

import msgspec
from aiohttp import web

from crdt.read_model.changes import PositionTooOldError, read_changes
from crdt.store.programs import Program
from daemon.api import shapes
from daemon.api.graph.node_documents import documents
from daemon.api.problems import ProblemError
from daemon.api.routing import ScopedCall, json_response, route
from fractality_client.changes import ChangedNode, ChangeList
from fractality_client.messages import message_of


class FeedQuery(shapes.Request, frozen=True):
    """Where to go on in the feed of changes."""

    since: str | None = None
    """The `position` of an earlier answer, or `now` to skip the past. Without it, all
    nodes are listed."""
    limit: shapes.Limit = shapes.DEFAULT_LIMIT
    """The most items in the answer."""
    space: str | None = None


@route(
    "GET /v1/changes",
    "List the nodes that changed or were deleted since a position",
    {200: ChangeList},
    programs="read",
)
async def list_changed_nodes(call: ScopedCall, query: FeedQuery) -> web.Response:
    """Return each node once, in the order of their last changes on this device.

    A node whose earlier versions were erased comes twice: as `erased`, then as it is.

    Status 410 with the code `changes.position_too_old` means: ask again without
    `since`, and drop the nodes that are not listed.
    """
    program = program_of(call)
    try:
        page = await call.service.read(
            lambda reader: reader.in_snapshot(
                lambda store: read_changes(store, query.since, program, query.limit)
            )
        )
    except PositionTooOldError as error:
        raise ProblemError(HTTPStatus.GONE, message_of(error), field="since") from None
    call.shown.update(each.key for each in page.entries)
    nodes = [each.node for each in page.entries if each.node is not None]
    shown = {each.key: each for each in documents(call, nodes)}
    items = [
        ChangedNode(each.key, each.kind, shown.get(each.key, msgspec.UNSET))
        for each in page.entries
    ]
    return json_response(ChangeList(items, page.position, page.has_more))


def program_of(call: ScopedCall) -> str:
    """Return the id of the program that asks; empty if the person does."""
    return call.holder.id if isinstance(call.holder, Program) else ""
