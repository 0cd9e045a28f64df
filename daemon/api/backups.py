"""Routes of backups: one now, or one each day."""

import asyncio
import os

from aiohttp import web

from daemon.api import shapes
from daemon.api.routing import Call, json_response, route
from daemon.api.streaming import check_connected, send_chunks
from daemon.formats.timestamps import format_time
from daemon.system.backups.backups import backed_up_ms, note_backup
from fractality_client.shapes import WithMessages


class BackupQuery(shapes.NoQuery, frozen=True):
    """What a backup contains."""

    attachments: bool = True
    """Whether it has the attachments, too."""


class BackupFolder(shapes.Request, frozen=True):
    """Where backups go."""

    folder: str | None
    """The path of a folder on this machine; null for no backups by schedule."""


class ScheduleDocument(WithMessages, frozen=True):
    """The backups of this device."""

    folder: str | None
    """The folder for daily backups, or null."""
    backed_up_at: str | None
    """When the last backup was made, by schedule or not."""
    cause: str | None
    """Why the folder has no backup of today, or lacks attachments."""
    paused_folder: str | None = None
    """After a restore: the original device's backup folder, which is not written to."""
    attachments_elsewhere: int = 0
    """How many attachments this device lacks, and so its backups, too."""
    automatic_folder: str | None = None
    """The folder of the automatic backups, which are on the home's own disk."""


@route(
    "GET /v1/backup",
    "Get an encrypted backup of this device",
    {200: "application/octet-stream"},
)
async def get_backup(call: Call, query: BackupQuery) -> web.StreamResponse:
    """Return a verified backup of all spaces, or of the named one."""
    service = call.service
    response = web.StreamResponse(headers={"Content-Type": "application/octet-stream"})
    async with service.backups.lock:
        check_connected(call.request)
        async with service.backup_writer.made(service.wall_ms()) as made:
            if (file := made.plain(has_attachments=query.attachments)) is not None:
                response.content_length = os.fstat(file.fileno()).st_size
            if made.omitted:
                response.headers["Fractality-Omitted-Spaces"] = ", ".join(made.omitted)
            if query.attachments and (lacking := _lacking(call)):
                response.headers["Fractality-Omitted-Attachments"] = str(lacking)
            chunks = made.store_chunks(has_attachments=query.attachments)
            # Other backups wait for this one.
            await send_chunks(call.request, response, chunks, lambda: True)
    chunks = made.last_chunks(has_attachments=query.attachments)
    await send_chunks(call.request, response, chunks, lambda: False)
    await response.write_eof()
    for source in made.stores:
        await asyncio.to_thread(note_backup, source.home)
    return response


@route(
    "GET /v1/backup/schedule", "Get where backups go each day", {200: ScheduleDocument}
)
async def get_schedule(call: Call) -> web.Response:
    """Return the folder for backups, and how they went."""
    return _schedule(call)


@route(
    "PUT /v1/backup/schedule",
    "Name the folder that gets a backup each day",
    {200: ScheduleDocument},
)
async def put_schedule(call: Call, body: BackupFolder) -> web.Response:
    """Set `backup_folder`; the first backup is made after the response."""
    await call.service.backups.change(body.folder)
    return _schedule(call)


def _lacking(call: Call) -> int:
    """Count the attachments that this device does not hold."""
    stores = [each.files for each in call.service.covered_spaces()]
    return sum(e.held_size(file) is None for e in stores for file in e.references)


def _schedule(call: Call) -> web.Response:
    backups, last_ms = call.service.backups, backed_up_ms(call.service.home)
    last = None if last_ms is None else format_time(last_ms)
    lacking = _lacking(call)
    automatic = str(backups.automatic.folder) if backups.automatic else None
    return json_response(
        ScheduleDocument(
            backups.folder,
            last,
            backups.cause,
            backups.paused_folder,
            lacking,
            automatic,
        )
    )
