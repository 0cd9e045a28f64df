"""Routes that create, list and delete edges."""

from http import HTTPStatus

from aiohttp import web

from crdt.graph.commands import DeleteEdge, PutEdge
from crdt.ids import EdgeId
from daemon.api import shapes
from daemon.api.cursors import decode_number, encode_cursor
from daemon.api.graph.writes import write
from daemon.api.routing import ScopedCall, json_response, route


@route(
    "PUT /v1/edges",
    "Create or replace an edge",
    {200: shapes.EdgeDocument, 201: shapes.EdgeDocument},
    programs="write",
    is_idempotent=True,
    phones=True,
)
async def put_edge(call: ScopedCall, body: shapes.EdgeContent) -> web.Response:
    """Create or replace an edge between two nodes."""
    outcome = await write(
        call,
        PutEdge(
            body.source,
            body.target,
            body.type,
            body.weight,
            body.metadata,
        ),
    )
    edge = await call.service.read(lambda reader: reader.edge(EdgeId(outcome.key)))
    call.shown.update((edge.source, edge.target))
    status = HTTPStatus.CREATED if outcome.is_created else HTTPStatus.OK
    return json_response(shapes.edge_document(edge), status)


@route(
    "DELETE /v1/edges/{id}",
    "Remove an edge",
    {204: None},
    programs="write",
    is_idempotent=True,
    phones=True,
)
async def delete_edge(call: ScopedCall) -> web.Response:
    """Remove an edge."""
    await write(call, DeleteEdge(call.path["id"]))
    return web.Response(status=HTTPStatus.NO_CONTENT)


@route(
    "GET /v1/edges", "List edges", {200: shapes.EdgeList}, programs="read", phones=True
)
async def list_edges(call: ScopedCall, query: shapes.EdgesQuery) -> web.Response:
    """Return a page of edges, in the order in which this device received them."""
    after = decode_number(query.cursor)
    edges = await call.service.read(
        lambda reader: reader.edges(
            limit=query.limit + 1,
            after=after,
            source=query.source,
            target=query.target,
            edge_type=query.type,
        )
    )
    page = edges[: query.limit]
    call.shown.update(end for _, edge in page for end in (edge.source, edge.target))
    following = encode_cursor(str(page[-1][0])) if len(edges) > len(page) else None
    return json_response(
        shapes.EdgeList([shapes.edge_document(edge) for _, edge in page], following)
    )
