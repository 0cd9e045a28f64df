"""Routes that list networks, set their half-life and return their history."""

from http import HTTPStatus
from typing import Annotated

import msgspec
from aiohttp import web

from crdt.errors import NotFoundError
from crdt.graph.commands import PatchNode, PutNode
from crdt.graph.energy import HALF_LIFE_NAME, MAX_HALF_LIFE, SETTINGS_TYPE, settings_key
from crdt.graph.limits import check_name
from crdt.read_model.networks import Network
from daemon.api import shapes
from daemon.api.graph.time_series import bounds, stream_document
from daemon.api.routing import Call, json_response, route


class NetworkSettings(shapes.Request, frozen=True):
    """The settings of a network."""

    half_life_hours: Annotated[int, msgspec.Meta(ge=1, le=MAX_HALF_LIFE)] | None
    """Half-life of energy from new pulses, in hours; null means a week."""


class NetworkDocument(msgspec.Struct, frozen=True):
    """A network with its current energy and its settings."""

    name: str
    nodes: int
    energy: shapes.Energy
    """Energy of all its nodes together."""
    half_life_hours: int
    settings: str
    """Key of the node that holds the settings; it exists once something is set."""


class NetworkList(msgspec.Struct, frozen=True):
    """All networks, the default one first."""

    items: list[NetworkDocument]
    next: str | None


@route("GET /v1/networks", "List all networks", {200: NetworkList}, phones=True)
async def list_networks(call: Call) -> web.Response:
    """Return all networks."""
    found = await _networks(call)
    return json_response(NetworkList([_document(each) for each in found], None))


@route(
    "PUT /v1/networks/{name}",
    "Set how fast the energy of a network decays",
    {200: NetworkDocument},
)
async def put_settings(call: Call, body: NetworkSettings) -> web.Response:
    """Change the settings of a network, on all devices of the person."""
    name = call.path["name"]
    check_name("name", name)
    key, owner = settings_key(name), call.service.owner
    metadata = {HALF_LIFE_NAME: body.half_life_hours}
    try:
        call.service.reader.node(key)
    except NotFoundError:
        label = f"Settings of the network {name}"
        await owner.write(PutNode(key, label, SETTINGS_TYPE, metadata, name))
    else:
        await owner.write(PatchNode(key, metadata=metadata))
    (network,) = [each for each in await _networks(call) if each.name == name]
    return json_response(_document(network), HTTPStatus.OK)


@route(
    "GET /v1/networks/{name}/stream",
    "Get the daily history of a network",
    {200: shapes.StreamDocument},
)
async def get_network_stream(call: Call, query: shapes.DaysQuery) -> web.Response:
    """Return the daily history of a network, as means over its nodes."""
    since_ms, until_ms = bounds(query.since, query.until)
    points = await call.service.read(
        lambda reader: reader.network_days(
            call.path["name"], since_ms, until_ms, query.limit
        )
    )
    return json_response(stream_document(points))


async def _networks(call: Call) -> list[Network]:
    now_ms = call.service.wall_ms()
    return await call.service.read(lambda reader: reader.networks(now_ms))


def _document(network: Network) -> NetworkDocument:
    return NetworkDocument(
        network.name,
        network.nodes,
        shapes.Energy(round(network.atp, 9)),
        network.half_life,
        settings_key(network.name),
    )
