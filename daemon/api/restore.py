"""The route that resumes all that a restore has paused, in all spaces.

Rule: each step acts only on what is still paused, so a refused request can be repeated.
"""

import asyncio
import logging
import os
from collections.abc import Iterator, Mapping
from typing import Literal

import msgspec
from aiohttp import web

from crdt.errors import FractalityError
from daemon.api import shapes
from daemon.api.routing import Call, json_response, route
from daemon.api.service import Service
from daemon.core.faults import logged
from daemon.core.home.home import RESUME_NAME
from daemon.sync.store_and_forward.disk import resolved_place

logger = logging.getLogger(__name__)


class RestoredPlaces(shapes.Request, frozen=True):
    """Where the folders of a backup are on this machine."""

    places: Mapping[str, str | None] = {}
    """The new absolute path by the old one; null stops using that folder. A folder that
    does not exist is created."""


class MissingPlace(msgspec.Struct, frozen=True):
    """A folder that the backup names, and that is not on this machine."""

    kind: Literal["notes_folder", "shared_folder", "backup_schedule"]
    """`shared_folder` is a transfer folder."""
    path: str


class RestoreResumption(msgspec.Struct, frozen=True):
    """The result of resuming after a restore."""

    missing: list[MissingPlace]
    """The folders that need an answer in `places`. If any does, nothing was resumed."""


@route(
    "POST /v1/restore/resume",
    "Resume all that a restore has paused",
    {200: RestoreResumption},
)
async def resume_restored(call: Call, body: RestoredPlaces) -> web.Response:
    """Resume sync, folders and daily backups in all spaces, or list missing folders."""
    return json_response(await _resume(call.service, body))


async def resume_after_damage(service: Service) -> None:
    """Resume all, if a backup has just replaced this home's damaged store."""
    if (due := service.home / RESUME_NAME).exists():
        try:
            await _resume(service, RestoredPlaces())
        except FractalityError as error:  # what stays paused needs attention
            logger.warning("could not resume after the restore: %s", logged(error))
        due.unlink()


async def _resume(service: Service, body: RestoredPlaces) -> RestoreResumption:
    from daemon.spaces import restored_folders as restored  # slow to load

    await service.spaces.all()  # some may still be opening
    notes = restored.independent_paths(service.coordinator.person)
    paused = [*(MissingPlace("notes_folder", e) for e in notes), *_paused(service)]
    unanswered = [e for e in dict.fromkeys(paused) if e.path not in body.places]
    if gone := await asyncio.to_thread(
        lambda: [each for each in unanswered if not os.path.isdir(each.path)]
    ):
        return RestoreResumption(gone)
    places = await asyncio.to_thread(
        lambda: {
            old: None if new is None else resolved_place(new, service.home, "places")
            for old, new in body.places.items()
        }
    )
    folders = restored.RestoredFolders(service.coordinator, places)
    await folders.check_vaults()
    for each in _paused(service):
        if path := places.get(each.path):
            await asyncio.to_thread(restored.make_folder, path)
    for space in service.covered_spaces():
        await _resume_sync(space, places)
    await folders.resume()
    for space in service.covered_spaces():
        if (path := space.backups.paused_folder) is not None:
            await space.backups.change(places.get(path, path))
    return RestoreResumption([])


def _paused(service: Service) -> Iterator[MissingPlace]:
    for space in service.covered_spaces():
        for each in space.peering.folders.reports():
            if each.is_restored:
                yield MissingPlace("shared_folder", each.path)
        if space.backups.paused_folder is not None:
            yield MissingPlace("backup_schedule", space.backups.paused_folder)


async def _resume_sync(space: Service, places: Mapping[str, str | None]) -> None:
    folders = space.peering.folders
    for each in folders.reports():
        if each.is_restored:
            await folders.resume(each.path, places.get(each.path, each.path))
    if space.mesh.view.is_paused_by_restore:
        space.mesh.pause(is_paused=False)
        await space.mesh.pause_saved()
        space.mesh.sync_now()
        folders.sync_now()
