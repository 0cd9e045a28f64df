"""API routes for nodes: create, read, change, delete, restore, neighbours and paths.

A handler that writes builds a command, and awaits the writer thread (`owner`), so the
change is durable before the response is sent. A single node is read on the event loop,
and lists are read in a reader thread (`service.read`).
"""

import zlib
from collections.abc import Iterator, Sequence
from http import HTTPStatus
from itertools import islice
from typing import TYPE_CHECKING

import msgspec
from aiohttp import web

from crdt.errors import InvalidError, RefusedError
from crdt.graph.commands import (
    CreateNode,
    DeleteExpected,
    DeleteNode,
    PatchExpected,
    PatchNode,
    Pulse,
    PutExpected,
    PutNode,
    RestoreNode,
    node_tag,
)
from crdt.graph.records import Node
from crdt.ids import NodeKey, check_key
from crdt.index.nearness import NearbyQuery
from crdt.read_model.graph_reader import GraphReader
from crdt.read_model.node_lists import RecentQuery, TimeOrder, TimePlace
from crdt.read_model.past.node_past import TRASH_MS
from crdt.replica.commands.outcome import Outcome
from daemon.api import shapes
from daemon.api.conditions import etag_header, listed_tags, matched_tags, only_creates
from daemon.api.cursors import (
    decode_cursor,
    decode_time_position,
    encode_cursor,
)
from daemon.api.graph.node_documents import document, documents
from daemon.api.graph.time_series import bounds, stream_document
from daemon.api.graph.vaults import foreign_files, keeping_links
from daemon.api.graph.writes import asked, write
from daemon.api.problems import ProblemError
from daemon.api.routing import Call, ScopedCall, json_response, route
from daemon.formats.timestamps import parse_time
from fractality_client.messages import Message

if TYPE_CHECKING:
    from daemon.notes.link_tracking.requests import LinkRequest


@route(
    "GET /v1/nodes/{key}",
    "Read a node",
    {200: shapes.NodeDocument},
    programs="read",
    phones=True,
)
async def get_node(call: ScopedCall) -> web.Response:
    """Return one node that is not in the trash."""
    return _node_response(call, call.path["key"])


@route(
    "PUT /v1/nodes/{key}",
    "Create or replace a node",
    {200: shapes.NodeDocument, 201: shapes.NodeDocument},
    programs="write",
    is_idempotent=True,
    conditions=("If-Match", "If-None-Match"),
)
async def put_node(call: ScopedCall, body: shapes.NodeContent) -> web.Response:
    """Create or replace a node."""
    key = check_key(call.path["key"])
    fields = key, body.label, body.type, body.metadata, body.network
    command = (CreateNode if only_creates(call.request) else PutNode)(*fields)
    if listed_tags(call.request, "If-Match"):
        command = PutExpected(*fields, matched_tags(call.request))
    return _written(call, await write(call, command))


@route(
    "PATCH /v1/nodes/{key}",
    "Change fields of a node",
    {200: shapes.NodeDocument},
    programs="write",
    is_idempotent=True,
    conditions=("If-Match",),
)
async def patch_node(call: ScopedCall, body: shapes.NodePatch) -> web.Response:
    """Change the given fields of a node."""
    fields = call.path["key"], body.label, body.type, body.metadata, body.network
    tags = matched_tags(call.request)
    command = PatchExpected(*fields, tags) if tags else PatchNode(*fields)
    return _written(call, await write(call, command))


@route(
    "DELETE /v1/nodes/{key}",
    "Move a node to the trash",
    {204: None},
    programs="write",
    is_idempotent=True,
    phones=True,
    conditions=("If-Match",),
)
async def delete_node(call: ScopedCall) -> web.Response:
    """Move a node to the trash."""
    key, tags = call.path["key"], matched_tags(call.request)
    await write(call, DeleteExpected(key, tags) if tags else DeleteNode(key))
    return web.Response(status=HTTPStatus.NO_CONTENT)


@route(
    "POST /v1/nodes/{key}/restore",
    "Restore a node from the trash",
    {200: shapes.NodeDocument},
    is_idempotent=True,
)
async def restore_node(call: Call) -> web.Response:
    """Restore a node from the trash."""
    key, foreign = call.path["key"], await foreign_files(call)
    command = asked(call, RestoreNode(key))

    def restore(request: LinkRequest) -> str:
        is_trashed = request.names.node(key) is None
        (outcome,) = request.linker.replica.apply([command], request.now_ms, request.id)
        if isinstance(outcome, RefusedError):
            raise outcome
        request.admit([outcome.key] if is_trashed else (), foreign)
        return outcome.key

    restored, _ = await keeping_links(call, lambda: call.service.wikilinks.run(restore))
    node = call.service.reader.node(restored)
    return json_response(document(call, node))


@route(
    "POST /v1/nodes/{key}/pulse",
    "Add energy to a node",
    {200: shapes.Energy},
    programs="write",
    is_idempotent=True,
    phones=True,
)
async def pulse(call: ScopedCall, body: shapes.PulseContent) -> web.Response:
    """Add energy to a node; return its new energy."""
    outcome = await write(call, Pulse(call.path["key"], body.energy))
    service = call.service
    return json_response(
        shapes.Energy(service.reader.atp(outcome.key, service.wall_ms()))
    )


@route(
    "GET /v1/nodes",
    "List nodes by key, by time or by energy",
    {200: shapes.NodeList},
    programs="read",
    phones=True,
)
async def list_nodes(call: ScopedCall, query: shapes.NodesQuery) -> web.Response:
    """Return a page of nodes, sorted by key or by time."""
    if query.order == "energy":
        return await _liveliest(call, query)
    if query.order != "key":
        return await _recent(call, query, query.order)
    for name, value in (("since", query.since), ("until", query.until)):
        if value is not None:
            raise InvalidError(
                name,
                Message(
                    "list.needs_time_order", "it needs the order 'updated' or 'created'"
                ),
            )
    if query.written:
        raise InvalidError(
            "written",
            Message(
                "list.needs_time_or_energy_order",
                "it needs an order by time or by energy",
            ),
        )
    after = decode_cursor(query.cursor)
    since = query.updated_since
    since_ms = None if since is None else parse_time(since, "updated_since")
    trash_ms = call.service.wall_ms() - TRASH_MS
    nodes = await call.service.read(
        lambda reader: reader.nodes(
            limit=query.limit + 1,
            after=after,
            prefix=query.prefix,
            node_type=query.type,
            network=query.network,
            updated_since_ms=since_ms,
            in_trash=query.trash,
            deleted_since_ms=trash_ms,
        )
    )
    page = nodes[: query.limit]
    following = encode_cursor(page[-1].key) if len(nodes) > len(page) else None
    return json_response(shapes.NodeList(documents(call, page), following))


async def _liveliest(call: ScopedCall, query: shapes.NodesQuery) -> web.Response:
    plain = shapes.NodesQuery(order="energy", limit=query.limit, written=query.written)
    if query != plain:
        raise InvalidError(
            "order",
            Message(
                "list.energy_order_parameters",
                "the order 'energy' can only be combined with 'limit' and 'written'",
            ),
        )
    now_ms = call.service.wall_ms()
    nodes = await call.service.read(
        lambda reader: reader.liveliest_nodes(
            now_ms, query.limit, is_written=query.written
        )
    )
    return json_response(shapes.NodeList(documents(call, nodes), None))


async def _recent(
    call: ScopedCall, query: shapes.NodesQuery, order: TimeOrder
) -> web.Response:
    if query.updated_since is not None:
        raise InvalidError(
            "updated_since",
            Message(
                "list.needs_key_order", "it needs the order 'key'; use 'since' here"
            ),
        )
    since_ms, until_ms = bounds(query.since, query.until)
    wanted = RecentQuery(
        order,
        since_ms,
        until_ms,
        prefix=query.prefix,
        node_type=query.type,
        network=query.network,
        in_trash=query.trash,
        deleted_since_ms=call.service.wall_ms() - TRASH_MS,
        is_written=query.written,
    )
    after = decode_time_position(query.cursor)

    def listed(reader: GraphReader) -> Iterator[tuple[TimePlace, Node]]:
        place = after
        while rows := reader.recent_nodes(wanted, limit=query.limit + 1, after=place):
            yield from (
                e for e in rows if query.subtopics or not reader.is_subtopic(e[1])
            )
            if len(rows) <= query.limit:
                return
            place = rows[-1][0]

    found = await call.service.read(lambda e: [*islice(listed(e), query.limit + 1)])
    page = found[: query.limit]
    following = None
    if len(found) > len(page):
        following = encode_cursor("{} {}".format(*page[-1][0]))
    return json_response(
        shapes.NodeList(documents(call, [node for _, node in page]), following)
    )


@route(
    "GET /v1/nodes/{key}/neighbours",
    "List the nodes linked with a node",
    {200: shapes.NeighbourList},
    programs="read",
    phones=True,
)
async def neighbours(call: ScopedCall, query: shapes.NeighboursQuery) -> web.Response:
    """Return the nodes linked with a node, sorted by distance or by energy."""
    if query.order == "energy":
        return await _energetic(call, query)
    found = await call.service.read(
        lambda reader: reader.neighbours(
            call.path["key"],
            limit=query.limit,
            depth=query.depth,
            direction=query.direction,
            edge_type=query.type,
            network=query.network,
        )
    )
    shown = documents(call, [node for node, _ in found])
    edges = await _edges_of(call, query, shown)
    items = [
        shapes.Neighbour(each, steps, edges=edges.get(each.key, msgspec.UNSET))
        for each, (_, steps) in zip(shown, found, strict=True)
    ]
    return json_response(shapes.NeighbourList(items, None))


async def _energetic(call: ScopedCall, query: shapes.NeighboursQuery) -> web.Response:
    now_ms = call.service.wall_ms()
    found, is_complete = await call.service.read(
        lambda reader: reader.most_energetic(
            call.path["key"],
            NearbyQuery(query.depth, query.direction, query.type),
            network=query.network,
            limit=query.limit,
            now_ms=now_ms,
        )
    )
    shown = documents(call, [node for node, _ in found])
    edges = await _edges_of(call, query, shown)
    items = [
        shapes.Neighbour(
            each, near.distance, near.score, edges.get(each.key, msgspec.UNSET)
        )
        for each, (_, near) in zip(shown, found, strict=True)
    ]
    return json_response(shapes.NeighbourList(items, None, is_complete))


async def _edges_of(
    call: ScopedCall,
    query: shapes.NeighboursQuery,
    neighbours: Sequence[shapes.NodeDocument],
) -> dict[str, list[shapes.EdgeDocument]]:
    """Return the edges to each neighbour, by its key, if the query asks for them."""
    if not query.edges:
        return {}
    keys = [each.key for each in neighbours]
    found = await call.service.read(
        lambda reader: reader.edges_between(call.path["key"], map(NodeKey, keys))
    )
    return {
        key: [shapes.edge_document(each) for each in found.get(NodeKey(key), ())]
        for key in keys
    }


@route(
    "GET /v1/path",
    "Find the cheapest path between two nodes",
    {200: shapes.PathDocument},
    programs="read",
)
async def find_path(call: ScopedCall, query: shapes.PathQuery) -> web.Response:
    """Return the cheapest path between two nodes."""
    now_ms = call.service.wall_ms()
    found = await call.service.read(
        lambda reader: reader.path(
            query.source, query.target, now_ms, query.max_cost, query.network
        )
    )
    if found is None:
        raise ProblemError(
            HTTPStatus.NOT_FOUND,
            Message(
                "path.not_found",
                "There is no path between these nodes, or it costs more than allowed.",
            ),
        )
    nodes, cost = found
    return json_response(shapes.PathDocument(documents(call, nodes), cost))


@route(
    "GET /v1/nodes/{key}/stream",
    "Get the history of a node's energy",
    {200: shapes.StreamDocument},
    programs="read",
    phones=True,
)
async def get_stream(call: ScopedCall, query: shapes.StreamQuery) -> web.Response:
    """Return the energy history of a node."""
    since_ms, until_ms = bounds(query.since, query.until)
    points = await call.service.read(
        lambda reader: reader.stream(
            call.path["key"],
            since_ms=since_ms,
            until_ms=until_ms,
            bucket=query.bucket,
            limit=query.limit,
        )
    )
    return json_response(stream_document(points))


def _written(call: ScopedCall, outcome: Outcome) -> web.Response:
    status = HTTPStatus.CREATED if outcome.is_created else HTTPStatus.OK
    return _node_response(call, outcome.key, status)


def _node_response(
    call: ScopedCall, key: str, status: HTTPStatus = HTTPStatus.OK
) -> web.Response:
    node = call.service.reader.node(key)
    shown = document(call, node)
    # Energy and replication change by themselves. They count for 304, not for writes.
    rounded = shapes.Energy(float(f"{shown.energy.atp:.2g}"))
    steady = msgspec.structs.replace(shown, energy=rounded)
    checksum = zlib.crc32(msgspec.json.encode(steady))
    response = json_response(shown, status)
    response.headers.update(etag_header(f"{node_tag(node)}-{checksum:08x}"))
    return response
