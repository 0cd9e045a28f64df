"""Routes of the graph view: node positions, region names, and nodes near a text."""

from collections import Counter
from collections.abc import Iterable
from http import HTTPStatus
from typing import Final

from aiohttp import hdrs, web

from consensus.embedding.published_models import near_enough
from consensus.errors import EmbeddingError
from crdt.errors import NotFoundError
from crdt.graph.limits import check_name
from crdt.graph.records import Node
from crdt.graph_layout.plan import Spot
from crdt.ids import AuthorKey
from crdt.vectors import covers
from daemon.api.conditions import etag_header, listed_tags
from daemon.api.devices.devices import device_of
from daemon.api.graph import land_shapes as shapes
from daemon.api.graph.thoughts import check_text
from daemon.api.graph.time_series import bounds
from daemon.api.routing import Call, json_response, route
from daemon.api.shapes import source_of
from daemon.embeddings.meaning import EmbeddedQuestion
from daemon.formats.timestamps import format_time, parse_time
from fractality_client.messages import Message, message_of

_ONE: Final = 10_000
_EDGE_TYPES: Final = 200
_DIGITS: Final = 4
_MOST_MISSING: Final = 300
_NEAR_SECONDS: Final = 1.5
"""The longest wait for the model, including its start: there is no keyword fallback."""


@route(
    "GET /v1/land",
    "Get the place and the light of every node",
    {200: "application/octet-stream", 304: None},
    phones=True,
)
async def get_land(call: Call) -> web.Response:
    """Return each node's graph view position and brightness as binary columns."""
    land = call.service.land
    land.look()
    # Avoids encoding the layout.
    if land.tag in listed_tags(call.request, hdrs.IF_NONE_MATCH):
        return web.Response(
            status=HTTPStatus.NOT_MODIFIED, headers=etag_header(land.tag)
        )
    picture = await land.picture()
    return web.Response(
        body=picture.content,
        content_type="application/octet-stream",
        headers=etag_header(picture.tag),
    )


@route(
    "GET /v1/land/links",
    "Get the links between the nodes of the land",
    {200: "application/octet-stream"},
    phones=True,
)
async def get_land_links(call: Call) -> web.Response:
    """Return the numbers of both ends of each link as binary columns."""
    content = await call.service.land.links()
    return web.Response(body=content, content_type="application/octet-stream")


@route(
    "GET /v1/land/names",
    "List the regions of the land",
    {200: shapes.LandNames},
    phones=True,
)
async def get_land_names(call: Call) -> web.Response:
    """Return the regions of the graph view, and the types of nodes and edges."""
    land = call.service.land
    is_outgrown = await land.is_outgrown()
    land.look()
    regions = await _regions(call)
    placed = await land.count_ways()
    types = list(land.types)  # only now does it include the newest nodes' types
    edge_types = call.service.reader.edge_types(_EDGE_TYPES)
    return json_response(
        shapes.LandNames(regions, None, types, edge_types, *placed, is_outgrown)
    )


@route(
    "PUT /v1/land/names/{region}",
    "Name a region of the land",
    {200: shapes.LandRegionDocument},
)
async def put_region_name(call: Call, body: shapes.RegionName) -> web.Response:
    """Give a region a name that lasts, on all devices."""
    if body.name is not None:
        check_name("name", body.name.strip())
    wanted = call.path["region"]
    region = int(wanted) if wanted.isdecimal() and len(wanted) < _DIGITS else 0
    land = call.service.land
    await land.rename(region, body.name)
    (document,) = [each for each in await _regions(call) if each.id == region]
    return json_response(document)


@route(
    "GET /v1/energy",
    "List the nodes that were most energetic at a time",
    {200: shapes.EnergyList},
    phones=True,
)
async def get_energy(call: Call, query: shapes.EnergyQuery) -> web.Response:
    """Return which nodes were most energetic at a time."""
    time_ms = parse_time(query.at, "at")
    found = await call.service.read(
        lambda reader: reader.energies_at(time_ms, query.limit)
    )
    items = [shapes.NodeEnergy(number, atp) for number, atp in found]
    return json_response(shapes.EnergyList(items, None))


@route(
    "GET /v1/activity",
    "Count the pulses of each day",
    {200: shapes.ActivityList},
    phones=True,
)
async def get_activity(call: Call, query: shapes.ActivityQuery) -> web.Response:
    """Return how many pulses there were on each day, perhaps for each region."""
    since_ms, until_ms = bounds(query.since, query.until)
    is_split = query.by is not None
    days = await call.service.read(
        lambda reader: reader.active_days(since_ms, until_ms, by_node=is_split)
    )
    counts: Counter[tuple[int, int | None]] = Counter()
    regions: dict[int, int] = {}
    if is_split:
        call.service.land.look()
        regions = await call.service.land.regions_of({each.node for each in days})
    for each in days:
        counts[each.start_ms, regions.get(each.node)] += each.count
    items = [
        shapes.ActivityCount(format_time(start_ms), count, region)
        for (start_ms, region), count in counts.items()
    ]
    return json_response(shapes.ActivityList(items, None))


@route(
    "POST /v1/nodes/read",
    "Read what a map shows of some nodes",
    {200: shapes.ShownNodes},
    phones=True,
)
async def read_nodes(call: Call, body: shapes.ReadContent) -> web.Response:
    """Return nodes' labels, energy and graph view positions; skip missing nodes."""
    hashes = [int(each, 16) for each in body.hashes]
    nodes = await call.service.read(
        lambda reader: reader.numbered(body.keys, body.numbers, hashes)
    )
    return json_response(shapes.ShownNodes(await _shown(call, nodes), None))


@route(
    "GET /v1/devices/{id}/missing",
    "List the nodes that a device lacks",
    {200: shapes.MissingNodes},
)
async def get_missing(call: Call) -> web.Response:
    """Return which nodes another device lacks, or has in an earlier version."""
    view, device = call.service.mesh.view, device_of(call)
    if view.member(device) is None:
        message = Message(
            "device.not_found",
            "There is no such device; 'fractality devices' lists them.",
        )
        raise NotFoundError(message)
    held, floor = view.record(device).vector, view.holding.floor
    own = view.identity.device
    nodes = await call.service.read(
        lambda reader: reader.missing_nodes(held, own, _MOST_MISSING)
    )
    is_complete = covers(held, floor or {}) and len(nodes) < _MOST_MISSING
    return json_response(shapes.MissingNodes(await _shown(call, nodes), is_complete))


@route(
    "POST /v1/near",
    "Find what is close in meaning to a text, without storing it",
    {200: shapes.NearDocument},
    phones=True,
)
async def post_near(call: Call, body: shapes.NearContent) -> web.Response:
    """Return what is close in meaning to a text. Nothing is stored or sent."""
    check_text(body.text)
    own: list[shapes.OwnNear] = []
    others: list[shapes.OtherNear] = []
    place = cause = None
    try:
        if body.circle is not None:
            others = await _others(call, body, body.circle)
        question = await call.service.meaning.question(body.text, _NEAR_SECONDS)
        own = await _own(call, question, body.limit)
        place = await call.service.land.place_of(question)
    except EmbeddingError as error:
        cause = message_of(error)
    spot = None if place is None else _place(place)
    return json_response(shapes.NearDocument(own, others, spot, cause))


async def _own(
    call: Call, question: EmbeddedQuestion, limit: int
) -> list[shapes.OwnNear]:
    """Return the person's notes that are closest in meaning to the query,
    best first.
    """
    found = await call.service.meaning.nearest(question, limit)
    near: dict[str, float] = {
        node.key: resonance for node, resonance in found if resonance >= question.least
    }
    nodes = await call.service.read(lambda reader: reader.numbered([*near], ()))
    return [shapes.OwnNear(each, near[each.key]) for each in await _shown(call, nodes)]


async def _others(
    call: Call, content: shapes.NearContent, name: str
) -> list[shapes.OtherNear]:
    """Return other members' posts in the circle `name` that are similar to the text."""
    circle = call.service.circles.circle(name)
    embedding = await call.service.publishing.embed(
        circle.preset, content.text, _NEAR_SECONDS
    )
    found = await circle.consensus.nearest(
        embedding.vector, embedding.model, content.limit, circle.records.author
    )
    return [
        shapes.OtherNear(
            contribution.id.hex(),
            contribution.text,
            circle.alias(AuthorKey(contribution.author)),
            resonance / _ONE,
        )
        for contribution, resonance in found
        if resonance >= near_enough(embedding.model) * _ONE
    ]


async def _shown(
    call: Call, nodes: Iterable[tuple[int, Node]]
) -> list[shapes.ShownNode]:
    service, found = call.service, [*nodes]
    places = await service.land.places([number for number, _ in found])
    now_ms = service.wall_ms()
    return [
        shapes.ShownNode(
            number,
            node.key,
            node.label,
            node.type,
            node.network,
            service.reader.atp(node.key, now_ms),
            None if place is None else _place(place),
            bool(service.bridge.placement.of(node.key)),
            source_of(node),
        )
        for (number, node), place in zip(found, places, strict=True)
    ]


async def _regions(call: Call) -> list[shapes.LandRegionDocument]:
    return [
        shapes.LandRegionDocument(each.id, each.name, _place(each.middle), size)
        for each, size in await call.service.land.regions()
    ]


def _place(place: Spot) -> shapes.PlaceDocument:
    return shapes.PlaceDocument(*place)
