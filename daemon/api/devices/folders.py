"""Routes of the folders through which this device synchronises."""

from http import HTTPStatus

import msgspec
from aiohttp import web

from daemon.api import shapes
from daemon.api.routing import Call, json_response, route
from daemon.formats.timestamps import format_time
from daemon.sync.transfer_folders.report import FolderReport
from fractality_client.shapes import WithMessages


class FolderDocument(WithMessages, frozen=True):
    """A transfer folder and its sync status."""

    path: str
    complete: bool
    """Whether the transfer folder has all changes that this device has."""
    last_read: str | None
    devices: list[str]
    """Names of the other devices that use it."""
    cause: str | None
    """The reason why it is not in sync, for people."""
    fix: str | None
    """Advice on how to get the transfer folder in sync."""
    paused: bool = False
    """Whether writing is paused after a restore or recovery. Add it again to resume."""


class FolderList(msgspec.Struct, frozen=True):
    """The folders that this device uses."""

    items: list[FolderDocument]
    next: None = None


class FolderPlace(shapes.Request, frozen=True):
    """The absolute path of a folder on this machine."""

    path: str


def folder_document(report: FolderReport) -> FolderDocument:
    return FolderDocument(
        path=report.path,
        complete=report.is_complete,
        last_read=None if report.last_ms is None else format_time(report.last_ms),
        devices=list(report.devices),
        cause=report.cause,
        fix=report.fix,
        paused=report.is_paused,
    )


@route(
    "GET /v1/folders",
    "List the folders through which this device syncs",
    {200: FolderList},
)
async def list_folders(call: Call) -> web.Response:
    """Return the folders that this device uses."""
    reports = call.service.peering.folders.reports()
    return json_response(FolderList([folder_document(each) for each in reports]))


@route(
    "POST /v1/folders",
    "Sync through a folder that something carries between machines",
    {201: FolderDocument},
)
async def post_folder(call: Call, body: FolderPlace) -> web.Response:
    """Use a folder from now on."""
    report = await call.service.peering.folders.add(body.path)
    return json_response(folder_document(report), HTTPStatus.CREATED)


@route("DELETE /v1/folders", "Sync through a folder no longer", {204: None})
async def delete_folder(call: Call, query: FolderPlace) -> web.Response:
    """Use a folder no longer. Its files stay, for the other devices."""
    await call.service.peering.folders.remove(query.path)
    return web.Response(status=HTTPStatus.NO_CONTENT)
