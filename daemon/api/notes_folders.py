"""Routes of the folders with notes that are kept in sync with the graph."""

import asyncio
import os
from collections.abc import Mapping, Sequence
from contextlib import nullcontext
from functools import partial
from http import HTTPStatus
from pathlib import Path
from typing import Final

import msgspec
from aiohttp import web

from daemon.api import shapes
from daemon.api.routing import Call, json_response, route
from daemon.api.service import Service
from daemon.core.home.space_folders import home_of
from daemon.formats.ignore_rules import add_patterns
from daemon.notes.folders.browsing import DirectoryListing, list_directories
from daemon.notes.folders.editor_paths import EditorChoice
from daemon.notes.folders.notes_folders import NotesFolders
from daemon.notes.folders.report import NotesFolderReport
from daemon.spaces.choices import forget_folders
from daemon.spaces.open_space import CATCH_UP_SECONDS, may_catch_up, wait_while
from daemon.sync.store_and_forward.disk import resolved_place
from fractality_client.shapes import WithMessages

_PLACING_SECONDS: Final = 10.0


class NotesFolderDocument(WithMessages, frozen=True):
    """A folder with notes that this device keeps in sync with the graph."""

    path: str
    source: str
    """The name by which all devices know its notes."""
    notes: int
    in_step: bool
    paused: bool
    new_thoughts: bool
    """Whether thoughts that were made in the graph get a file there, too."""
    gone: int
    """How many files are gone, if the person must say whether they were deleted."""
    left_out: Mapping[str, str]
    """Files that are not in the graph, with the reasons."""
    remarks: Mapping[str, str]
    """Notes that are synced, but have something to mend, such as invalid YAML."""
    cause: str | None
    """The reason why it is not in sync, for people."""
    fix: str | None
    """Advice on how to get the notes folder in sync."""
    stalled_with: Sequence[str] = ()
    """Devices and relays with which synchronising is stalled. `in_step` compares the
    folder with this device only, so its changes may not get any further."""
    gone_files: Sequence[str] = ()
    """The paths of the files that `gone` counts."""
    erased_files: Sequence[str] = ()
    """Files that wait for an answer, as they may be old copies of erased ones."""
    settings: bool = False
    """Whether this device syncs Obsidian's settings, themes and CSS snippets."""
    plugins: bool = False
    """Whether it syncs Obsidian's community plugins, which are code."""
    status_note: bool = False
    """Whether a note at its top lists what needs attention. For a shared folder inside
    a vault, only the vault's choice counts."""


class NotesFolderList(msgspec.Struct, frozen=True):
    """The folders with notes that this device keeps in sync."""

    items: list[NotesFolderDocument]
    next: None = None


class NewNotesFolder(shapes.Request, frozen=True):
    """A folder on this machine."""

    path: str
    """Its absolute path; `~` is the person's home."""
    source: str | None = None
    """The folder's source name on all devices; by default inferred from its notes."""
    new_thoughts: bool = False
    ignore: tuple[str, ...] = ()
    """Patterns as in gitignore, which are added to its `.fractalityignore`."""
    share_existing: bool = False
    """For a shared space's folder inside a personal one: whether it may have files."""
    settings: bool = False
    """Whether this device syncs Obsidian's settings, themes and CSS snippets."""
    plugins: bool = False
    """Whether it syncs Obsidian's community plugins, which are code."""
    status_note: bool | None = None
    """Whether a note at its top lists what needs attention. By default it does, unless
    that was turned off before the folder was moved or removed."""
    deleted: bool = False
    """For a folder that was removed: whether the files that are missing since then are
    deleted on all devices. Else they are written again."""


class NotesFolderChange(shapes.Request, frozen=True):
    """The choices of this device for a folder; null changes nothing."""

    path: str
    settings: bool | None = None
    plugins: bool | None = None
    status_note: bool | None = None


class NotesFolderPlace(shapes.Request, frozen=True):
    """The absolute path of a folder on this machine."""

    path: str


class NotesFolderPreview(msgspec.Struct, frozen=True):
    """A folder, and the number of its files that would enter a space."""

    path: str
    """Its absolute path."""
    files: int
    """The number of its notes and attachments that are not ignored."""


class NotesFolderResumption(shapes.Request, frozen=True):
    """A folder that was paused, or that waits for an answer."""

    path: str
    deleted: bool | None = None
    """Whether files that are gone were deleted on purpose; null if none are."""
    delete_erased: bool | None = None
    """Whether to delete the `erased_files` permanently, or to sync them again."""
    sync_ignored: bool = False
    """Whether to share the files that were ignored, and that no pattern covers now."""


class DirectoryQuery(shapes.Request, frozen=True):
    """A directory on this machine."""

    path: str = "~"
    """Its absolute path; `~` is the person's home."""


def notes_folder_document(call: Call, report: NotesFolderReport) -> NotesFolderDocument:
    return NotesFolderDocument(
        path=report.path,
        source=report.source,
        notes=report.notes,
        in_step=report.is_in_step,
        paused=report.is_paused,
        new_thoughts=report.has_new_thoughts,
        gone=len(report.gone),
        gone_files=report.gone,
        erased_files=report.erased,
        left_out=report.left_out,
        remarks=report.remarks,
        cause=report.cause,
        fix=report.fix,
        settings=report.syncs_settings,
        plugins=report.syncs_plugins,
        status_note=report.has_status_note,
        stalled_with=[each.name for each in call.service.devices.stalled()],
    )


async def _placed(service: Service, path: str) -> NotesFolderReport | None:
    """Return the shared notes folder at `path` if the daemon added it automatically.

    Each is returned only once, so that adding it by hand as well succeeds.
    """
    await service.coordinator.wait_settled(_PLACING_SECONDS)
    real = path if "\0" in path else await asyncio.to_thread(os.path.realpath, path)
    person, folders = service.coordinator.person, service.notes_folders
    local = person.state.of(service.space)
    if any(
        (each.space, each.vault) == (service.space, vault.source)
        and Path(vault.path, each.path) == Path(real)
        and each.source not in local.paths
        for each in person.folders
        for vault in person.personal.notes_folders.reports()
    ):  # personal files may still be moving out of the folder
        await wait_while(lambda: real not in folders.paths, _PLACING_SECONDS)
    async with service.coordinator.changing():
        for each in folders.reports():
            if each.path == real and each.source in local.placed:
                local.placed.remove(each.source)
                return each
    return None


async def _of_other_spaces(call: Call) -> list[NotesFolders]:
    await call.service.spaces.all()  # some may still be opening
    return [each.notes_folders for each in call.service.other_spaces()]


@route(
    "GET /v1/notes-folders",
    "List the folders with notes that are kept in sync",
    {200: NotesFolderList},
)
async def list_notes_folders(call: Call) -> web.Response:
    """Return the folders that this device keeps in sync."""
    reports = call.service.notes_folders.reports()
    return json_response(
        NotesFolderList([notes_folder_document(call, e) for e in reports])
    )


@route(
    "GET /v1/directories",
    "List the directories in one of this machine",
    {200: DirectoryListing},
)
async def get_directories(_: Call, query: DirectoryQuery) -> web.Response:
    """Return the names of directories, so that a person can choose a folder."""
    return json_response(await asyncio.to_thread(list_directories, query.path))


@route(
    "POST /v1/notes-folders",
    "Sync a notes folder with the graph",
    {201: NotesFolderDocument},
)
async def post_notes_folder(call: Call, body: NewNotesFolder) -> web.Response:
    """Keep a folder in sync from now on."""
    path = await asyncio.to_thread(os.path.expanduser, body.path)
    if call.service.is_shared and (placed := await _placed(call.service, path)):
        await asyncio.to_thread(add_patterns, Path(placed.path), body.ignore)
        return json_response(notes_folder_document(call, placed), HTTPStatus.CREATED)
    report = await call.service.notes_folders.add(
        path,
        body.source,
        has_new_thoughts=body.new_thoughts,
        others=await _of_other_spaces(call),
        ignore=body.ignore,
        shares_existing=body.share_existing,
        editor=EditorChoice(body.settings, body.plugins),
        has_status_note=body.status_note,
        deletes_missing=body.deleted,
    )
    return json_response(notes_folder_document(call, report), HTTPStatus.CREATED)


@route(
    "POST /v1/notes-folders/preview",
    "Count the files that a folder would bring into the space",
    {200: NotesFolderPreview},
)
async def preview_notes_folder(call: Call, body: NotesFolderPlace) -> web.Response:
    """Count the existing files that adding a folder would sync. Nothing is changed."""
    from daemon.notes.folders.folder_checks import existing_files  # slow to load

    def preview() -> NotesFolderPreview:
        path = resolved_place(body.path, home_of(call.service.home))
        files = existing_files(Path(path), is_shared=call.service.is_shared)
        return NotesFolderPreview(path, len(files))

    return json_response(await asyncio.to_thread(preview))


@route(
    "PATCH /v1/notes-folders",
    "Choose what a folder syncs, and whether it has a status note",
    {200: NotesFolderDocument},
)
async def patch_notes_folder(call: Call, body: NotesFolderChange) -> web.Response:
    """Turn a folder's settings sync, plugin sync or status note on or off, on this
    device. No synced file is deleted.
    """
    folders = call.service.notes_folders
    if body.status_note is not None:
        await folders.choose_status_note(body.path, is_wanted=body.status_note)
    report = await folders.configure(
        body.path, settings=body.settings, plugins=body.plugins
    )
    return json_response(notes_folder_document(call, report))


@route(
    "DELETE /v1/notes-folders",
    "Stop syncing a notes folder",
    {204: None},
)
async def delete_notes_folder(call: Call, query: NotesFolderPlace) -> web.Response:
    """Stop syncing a folder. Its files and their thoughts stay."""
    await call.service.notes_folders.remove(query.path)
    if call.service.is_shared:
        async with call.service.coordinator.changing() as person:
            await forget_folders(person, call.service)
    return web.Response(status=HTTPStatus.NO_CONTENT)


@route(
    "POST /v1/notes-folders/pause",
    "Leave a folder with notes alone for now",
    {200: NotesFolderDocument},
)
async def pause_notes_folder(call: Call, body: NotesFolderPlace) -> web.Response:
    """Leave a folder alone until it is resumed."""
    report = await call.service.notes_folders.pause(
        body.path, is_paused=True, others=()
    )
    return json_response(notes_folder_document(call, report))


@route(
    "POST /v1/notes-folders/resume",
    "Go on with a folder with notes, and say what happened to missing files",
    {200: NotesFolderDocument},
)
async def resume_notes_folder(call: Call, body: NotesFolderResumption) -> web.Response:
    """Resume a notes folder, and decide on its missing, erased or ignored files."""
    folders = call.service.notes_folders
    others = await _of_other_spaces(call)
    if is_restored := any(each.is_restored for each in folders.reports()):
        await wait_while(partial(may_catch_up, call.service), CATCH_UP_SECONDS)
    # The coordinator resumes restored shared folders too.
    needs_lock = is_restored and call.service.is_shared
    async with call.service.coordinator.changing() if needs_lock else nullcontext():
        report = await folders.pause(body.path, is_paused=False, others=others)
    if body.delete_erased is not None:
        await folders.answer_erased(report.path, are_deleted=body.delete_erased)
    if body.sync_ignored:
        await folders.share_withheld(report.path)
    if body.deleted is not None:
        report = await folders.answer(report.path, are_deleted=body.deleted)
    return json_response(notes_folder_document(call, report))
