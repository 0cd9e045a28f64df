"""Routes of the address at which this device is reached from other networks."""

from aiohttp import web
from msgspec import UNSET, UnsetType

from daemon.api.routing import Call, json_response, route
from daemon.api.shapes import Request
from daemon.sync.connections.outer_address import OuterAddress
from fractality_client.shapes import WithMessages
from transport.port_mapping.causes import OUTER_FIXES


class OuterDocument(WithMessages, frozen=True):
    """The settings and the status of this device's outer address."""

    outer_address: str | None
    """The address that the person has named, `host:port`."""
    map_port: bool
    """Whether the router is asked to map the peer port."""
    announced: str | None
    """The address that devices and members of circles are told now."""
    protocol: str | None
    """By which the port is mapped: `PCP`, `NAT-PMP` or `UPnP`."""
    cause: str | None
    """Why no address is announced, or no port is mapped, for people."""
    fix: str | None
    """Advice on the problem in `cause`."""


class OuterPatch(Request, frozen=True):
    """Changes to the outer address settings, for the device's current network."""

    outer_address: str | UnsetType | None = UNSET
    """`host:port` of a port that is forwarded by hand; null for none."""
    map_port: bool | UnsetType = UNSET


def outer_document(outer: OuterAddress) -> OuterDocument:
    """Return the API form of the outer address's settings and current state."""
    wish, state = outer.wish, outer.state
    return OuterDocument(
        outer_address=wish.outer_address,
        map_port=wish.map_port,
        announced=None if state.address is None else str(state.address),
        protocol=state.protocol,
        cause=state.cause,
        fix=None if state.cause is None else OUTER_FIXES[state.cause],
    )


@route("GET /v1/peers/outer", "Get the outer address", {200: OuterDocument})
async def get_outer(call: Call) -> web.Response:
    """Return where this device is reached from other networks."""
    return json_response(outer_document(call.service.mesh.outer))


@route(
    "PATCH /v1/peers/outer",
    "Name the outer address, or let the router map a port",
    {200: OuterDocument},
)
async def patch_outer(call: Call, body: OuterPatch) -> web.Response:
    """Change the settings; the answer comes when the router was asked."""
    outer = call.service.mesh.outer
    await outer.change(body.outer_address, map_port=body.map_port)
    return json_response(outer_document(outer))
