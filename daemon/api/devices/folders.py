"""Routes of the folders through which this device synchronises."""

from collections.abc import Sequence
from http import HTTPStatus

import msgspec
from aiohttp import web

from crdt.errors import ConflictError
from daemon.api import shapes
from daemon.api.routing import PERSONAL_ONLY, Call, json_response, route
from daemon.formats.timestamps import format_time
from daemon.sync.transfer_folders.report import FolderReport
from fractality_client.shapes import WithMessages


class FolderDocument(WithMessages, frozen=True):
    """A transfer folder and its sync status."""

    path: str
    complete: bool
    """Whether it has all changes of this device, and the attachments that are only
    here or that another device lacks."""
    last_read: str | None
    devices: list[str]
    """Names of the other devices that use it."""
    cause: str | None
    """The reason why it is not in sync, for people."""
    fix: str | None
    """Advice on how to get the transfer folder in sync."""
    paused: bool = False
    """Whether writing is paused after a restore or recovery. Add it again to resume."""
    all_spaces: bool = False
    """Whether it carries all spaces. In the personal one, `complete` covers all."""
    left_out: Sequence[str] = ()
    """In the personal space: the ids of the shared spaces that it does not carry."""


class FolderList(msgspec.Struct, frozen=True):
    """The folders that this device uses."""

    items: list[FolderDocument]
    next: None = None


class TransferFolderQuery(shapes.Request, frozen=True):
    """The absolute path of a folder on this machine."""

    path: str


class FolderPlace(TransferFolderQuery, frozen=True):
    """A transfer folder on this machine."""

    all_spaces: bool = False
    """In the personal space: it carries all shared spaces too, also later ones."""


def folder_document(call: Call, report: FolderReport) -> FolderDocument:
    parts, left_out = [report], list[str]()
    for space in call.shared_spaces():
        served = space.served
        reports = served.peering.folders.reports() if served else []
        same = [each for each in reports if each.path == report.path]
        if served is None or not (same or report.all_spaces):
            left_out.append(space.id)
        elif report.all_spaces and not served.mesh.view.this_device.is_removed:
            parts += same
    troubled = next((each for each in parts if each.cause), report)
    lacks_space = report.all_spaces and bool(left_out)
    return FolderDocument(
        path=report.path,
        complete=not lacks_space and all(each.is_complete for each in parts),
        last_read=None if report.last_ms is None else format_time(report.last_ms),
        devices=list(report.devices),
        cause=troubled.cause,
        fix=troubled.fix,
        paused=report.is_paused,
        all_spaces=report.all_spaces,
        left_out=sorted(left_out),
    )


@route(
    "GET /v1/folders",
    "List the folders through which this device syncs",
    {200: FolderList},
)
async def list_folders(call: Call) -> web.Response:
    """Return the folders that this device uses."""
    reports = call.service.peering.folders.reports()
    return json_response(FolderList([folder_document(call, e) for e in reports]))


@route(
    "POST /v1/folders",
    "Sync through a folder that something carries between machines",
    {201: FolderDocument},
)
async def post_folder(call: Call, body: FolderPlace) -> web.Response:
    """Use a folder from now on."""
    if body.all_spaces and call.service.is_shared:
        raise ConflictError(PERSONAL_ONLY)
    folders = call.service.peering.folders
    report = await folders.add(body.path, all_spaces=body.all_spaces)
    return json_response(folder_document(call, report), HTTPStatus.CREATED)


@route("DELETE /v1/folders", "Sync through a folder no longer", {204: None})
async def delete_folder(call: Call, query: TransferFolderQuery) -> web.Response:
    """Use a folder no longer. Its files stay, for the other devices."""
    await call.service.peering.folders.remove(query.path)
    return web.Response(status=HTTPStatus.NO_CONTENT)
