"""Routes of the space's relays: list, add and remove them."""

from http import HTTPStatus

from aiohttp import web

from crdt.confidential import Confidential
from daemon.api.devices.devices import (
    DeviceDocument,
    DeviceList,
    device_document,
    device_of,
)
from daemon.api.routing import Call, json_response, route
from daemon.api.shapes import Request


class RelayContent(Confidential, Request, frozen=True):
    """The address of a relay."""

    address: str
    """HOST:PORT or https://HOST/PATH, with `#` and the access code if one is needed."""


@route("GET /v1/relays", "List the relays of the space", {200: DeviceList})
async def list_relays(call: Call) -> web.Response:
    """Return every relay of the space; its name is its address."""
    found = call.service.devices.relays()
    return json_response(DeviceList([device_document(each) for each in found]))


@route("POST /v1/relays", "Let a relay keep the space", {201: DeviceDocument})
async def post_relay(call: Call, body: RelayContent) -> web.Response:
    """Ask a relay to keep this space, and add it for all devices of the person."""
    report = await call.service.devices.add_relay(body.address)
    if not call.service.is_shared and "#" in body.address:
        async with call.service.coordinator.changing() as person:
            person.state.relays[report.device] = body.address  # for new spaces
    return json_response(device_document(report), HTTPStatus.CREATED)


@route("DELETE /v1/relays/{id}", "Remove a relay permanently", {200: DeviceDocument})
async def delete_relay(call: Call) -> web.Response:
    """Remove a relay permanently."""
    report = await call.service.devices.remove_relay(device_of(call))
    return json_response(device_document(report))
