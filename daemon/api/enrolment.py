"""The route by which an upgraded device gets the 24 words that it needs to sync."""

from http import HTTPMethod
from typing import Final

from aiohttp import web

from crdt.confidential import Confidential
from daemon.api.devices import DeviceDocument, device_document
from daemon.api.routing import Call, Route, json_response
from daemon.api.shapes import NoQuery, Request


class EnrolmentContent(Confidential, Request, frozen=True):
    """The 24 words of the person. They are not stored."""

    words: str


async def put_enrolment(call: Call) -> web.Response:
    """Make this device the first one of its space."""
    given: EnrolmentContent = call.body
    return json_response(device_document(await call.service.devices.enrol(given.words)))


ENROLMENT_ROUTES: Final = (
    Route(
        HTTPMethod.PUT,
        "/v1/enrolment",
        "Let a device sync that was upgraded from the first release",
        put_enrolment,
        NoQuery,
        {200: DeviceDocument},
        body=EnrolmentContent,
    ),
)
