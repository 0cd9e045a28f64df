"""Routes of backups: one now, or one each day."""

import asyncio
import os
from functools import partial
from typing import Final

from aiohttp import web

from daemon.api import shapes
from daemon.api.routing import Call, json_response, route
from daemon.api.streaming import check_connected, send_chunks
from daemon.home.backup_archive import STORE_MEMBER, attachment_chunks, member_chunks
from daemon.interchange.timestamps import format_time
from daemon.operations.backups import back_up, backed_up_ms, note_backup
from fractality_client.shapes import WithMessages

_CHUNK_BYTES: Final = 256 * 1024


class BackupQuery(shapes.NoQuery, frozen=True):
    """What a backup contains."""

    attachments: bool = False
    """Whether it is a tar file that has the attachments, too."""


class BackupFolder(shapes.Request, frozen=True):
    """Where backups go."""

    folder: str | None
    """The path of a folder on this machine; null for no backups by schedule."""


class ScheduleDocument(WithMessages, frozen=True):
    """The backups of this device."""

    folder: str | None
    """It gets a backup each day."""
    backed_up_at: str | None
    """When the last backup was made, by schedule or not."""
    cause: str | None
    """Why the folder has no backup of today, or lacks attachments."""
    paused_folder: str | None = None
    """The folder of the device from whose backup this one was restored."""
    attachments_elsewhere: int = 0
    """How many attachments this device lacks, and so its backups, too."""


@route(
    "GET /v1/backup",
    "Get an encrypted backup of this device",
    {200: "application/octet-stream"},
)
async def get_backup(call: Call, query: BackupQuery) -> web.StreamResponse:
    """Return a verified backup, which can be opened with the person's 24 words."""
    service = call.service
    response = web.StreamResponse(headers={"Content-Type": "application/octet-stream"})
    async with service.backups.lock:
        check_connected(call.request)
        with await service.owner.run(
            lambda replica: back_up(replica, service.home, service.wall_ms())
        ) as file:
            if query.attachments:
                chunks = member_chunks(STORE_MEMBER, file)
            else:
                response.content_length = os.fstat(file.fileno()).st_size
                chunks = iter(partial(file.read, _CHUNK_BYTES), b"")
            # Other backups wait for this one.
            await send_chunks(call.request, response, chunks, lambda: True)
    if query.attachments:
        chunks = attachment_chunks(service.home)
        await send_chunks(call.request, response, chunks, lambda: False)
    await response.write_eof()
    await asyncio.to_thread(note_backup, service.home)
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
    """Change the setting `backup_folder`; the first backup follows the answer."""
    await call.service.backups.change(body.folder)
    return _schedule(call)


def _schedule(call: Call) -> web.Response:
    backups, last_ms = call.service.backups, backed_up_ms(call.service.home)
    last = None if last_ms is None else format_time(last_ms)
    files = call.service.files
    lacking = sum(files.held_size(each) is None for each in files.references)
    return json_response(
        ScheduleDocument(
            backups.folder, last, backups.cause, backups.paused_folder, lacking
        )
    )
