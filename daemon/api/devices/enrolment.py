"""The route by which an upgraded device gets the 24 words that it needs to sync."""

from aiohttp import web

from crdt.confidential import Confidential
from daemon.api.devices.devices import DeviceDocument, device_document
from daemon.api.routing import Call, json_response, route
from daemon.api.shapes import Request


class EnrolmentContent(Confidential, Request, frozen=True):
    """The 24 words of the person. They are not stored."""

    words: str


@route(
    "PUT /v1/enrolment",
    "Let a device sync that was upgraded from the first release",
    {200: DeviceDocument},
)
async def put_enrolment(call: Call, body: EnrolmentContent) -> web.Response:
    """Enrol an upgraded device with the recovery phrase, as the first in its roster."""
    return json_response(device_document(await call.service.devices.enrol(body.words)))
