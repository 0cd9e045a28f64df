"""Routes about one path of this machine, in whichever space and notes folder it is."""

import asyncio
import os
from collections.abc import Sequence
from contextlib import suppress
from http import HTTPStatus
from pathlib import Path
from typing import TYPE_CHECKING, Literal

import msgspec
from aiohttp import web

from crdt.errors import InvalidError, NotFoundError
from crdt.store.sources.notes_folders import NotesFolder
from daemon.api import shapes
from daemon.api.attention import attention_documents
from daemon.api.routing import Call, json_response, route
from daemon.api.service import Service
from daemon.core.home.space_commands import with_space
from daemon.notes.folders.disk.errors import MISSING_DISK
from daemon.notes.folders.report import report_of, stopping_trouble
from daemon.notes.foreign_files import ODD_NAME, shown_name
from fractality_client.messages import Message
from fractality_client.shapes import WithMessages

if TYPE_CHECKING:
    from daemon.notes.folders.kept_folder import KeptFolder


class PathStateQuery(shapes.Request, frozen=True):
    """A file or folder on this machine."""

    path: str
    """Its absolute path; `~` is the person's home. It need not exist."""


class GoneDisk(shapes.Request, frozen=True):
    """A disk that was mounted inside a notes folder, and will not come back."""

    path: str
    """The absolute path of its mount point."""
    deleted: bool = False
    """Whether its files count as deleted. Else they are written into that folder."""


class PathStateDocument(WithMessages, frozen=True):
    """Whether a file or folder syncs, and if not, why."""

    path: str
    state: Literal["synced", "left_out", "attention", "missing", "outside"]
    """`left_out`: by a `rule`. `attention`: it waits, or cannot sync. `missing`:
    neither the disk nor the graph has it. `outside`: it is in no notes folder."""
    exists: bool
    """Whether the disk has it."""
    cause: str
    fix: str | None
    folder: str | None = None
    """The notes folder that it is in."""
    space: str | None = None
    """The id of that folder's shared space; null for the personal one."""
    space_name: str | None = None
    rule: str | None = None
    """`ignored`, `hidden`, `helper`, `unfinished`, `editor_off`, `editor_local`,
    `link`, `special` or `status_note`."""
    ignore_file: str | None = None
    pattern: str | None = None
    """The line of `ignore_file` that matches."""
    remark: str | None = None
    """What there is to mend in a file that syncs."""


class _Place(msgspec.Struct, frozen=True):
    """A path in a notes folder."""

    service: Service
    folder: NotesFolder
    kept: KeptFolder | None
    inner: str = ""


@route("GET /v1/path-state", "Tell whether a file syncs", {200: PathStateDocument})
async def get_path_state(call: Call, query: PathStateQuery) -> web.Response:
    """Return the state of a file or folder, and what to do about it."""
    # These read files, so a daemon without a notes folder does not import them.
    from daemon.notes.folders.path_states import OUTSIDE, NotesFolderView, path_state

    path, place = await _find(call, query.path)
    shown = shown_name(str(path))
    exists = await asyncio.to_thread(os.path.lexists, path)
    if place is None:
        return json_response(
            PathStateDocument(shown, "outside", exists, OUTSIDE.cause, OUTSIDE.fix)
        )
    service, kept = place.service, place.kept
    space = service.space if service.is_shared else None
    report = report_of(place.folder, kept)
    view = NotesFolderView(
        place.folder,
        space,
        None if kept is None else kept.cycle,
        report.left_out,
        report.is_idle,
        stopping_trouble(report),
    )
    found = await asyncio.to_thread(path_state, view, place.inner)
    cause, fix = found.cause, found.fix
    if found.marked is not None:
        cause, fix = await _of_marked(call, place, found.marked) or (cause, fix)
    elif found.state == "attention" and kept is not None and report.is_in_step:
        kept.runner.files_changed(None)  # the system has not reported that change
    document = PathStateDocument(
        shown,
        found.state,
        exists or cause == ODD_NAME,  # a request cannot spell such a name
        cause,
        fix,
        folder=place.folder.path,
        space=space,
        space_name=space and service.coordinator.person.space_name(space),
        rule=None if found.rule is None else found.rule.name.lower(),
        ignore_file=None if found.pattern is None else found.pattern[0],
        pattern=None if found.pattern is None else found.pattern[1],
        remark=report.remarks.get(place.inner) or report.remarks.get(f"{place.inner}/"),
    )
    if fix is not None and found.state == "attention":  # `messages` keeps its code
        msgspec.structs.force_setattr(document, "fix", with_space(fix, space))
    return json_response(document)


@route(
    "POST /v1/notes-folders/forget-disk",
    "Say that a disk inside a notes folder is gone for good",
    {204: None},
)
async def forget_disk(call: Call, body: GoneDisk) -> web.Response:
    """Stop waiting for a missing disk: treat its mount point as a normal subfolder."""
    _, place = await _find(call, body.path)
    if (
        place is None
        or place.kept is None
        or place.kept.runner.left_out.get(f"{place.inner}/") != MISSING_DISK
    ):
        message = Message(
            "notes_folder.no_missing_disk",
            "No notes folder is waiting for a disk at that path: see 'fractality"
            " folder list'.",
        )
        raise NotFoundError(message)
    if body.deleted:
        place.service.owner.check_writable()
    place.kept.runner.forget_disk(place.inner, are_deleted=body.deleted)
    return web.Response(status=HTTPStatus.NO_CONTENT)


async def _find(call: Call, text: str) -> tuple[Path, _Place | None]:
    """Return a path, and the innermost notes folder of any open space that has it."""
    if "\0" not in text:
        text = await asyncio.to_thread(os.path.expanduser, text)
    if "\0" in text or not os.path.isabs(text):
        detail = Message("path_state.not_absolute", "must be an absolute path")
        raise InvalidError("path", detail)
    await call.service.spaces.all()  # some may still be opening
    folders = [
        _Place(service, folder, kept)
        for service in (call.service, *call.service.other_spaces())
        for folder, kept in service.notes_folders.running()
    ]
    return await asyncio.to_thread(_locate, Path(text), folders)


def _locate(path: Path, folders: Sequence[_Place]) -> tuple[Path, _Place | None]:
    """Return a path, and its position in the innermost notes folder that contains it.

    Symlinks inside a notes folder are not followed: the request is about the link
    itself.
    """
    if ".." in path.parts:
        path = Path(os.path.realpath(path.parent), path.name)
        path = Path(os.path.normpath(path))
    roots = [Path(each.folder.path) for each in folders]
    for start in (*reversed(path.parents), path):
        real = _spelt_as_root(Path(os.path.realpath(start)), roots)
        if any(map(real.is_relative_to, roots)):
            whole = real / path.relative_to(start)
            around = [e for e in folders if whole.is_relative_to(e.folder.path)]
            place = max(around, key=lambda each: len(each.folder.path))
            inner = "/".join(whole.relative_to(place.folder.path).parts)
            return path, msgspec.structs.replace(place, inner=inner)
    return path, None


def _spelt_as_root(path: Path, roots: Sequence[Path]) -> Path:
    """Return the notes folder that a path names in another case, or else the path."""
    for root in roots:
        with suppress(OSError):
            if str(path).casefold() == str(root).casefold() and path.samefile(root):
                return root
    return path


async def _of_marked(
    call: Call, place: _Place, marked: str
) -> tuple[str, str | None] | None:
    """Return the cause and fix of the attention item for the nearest folder that
    contains `place`, at or below the folder `marked`.
    """
    path = Path(place.folder.path, place.inner)
    entries = [
        each
        for each in await attention_documents(call)
        if Path(each.subject).is_relative_to(marked)
        and path.is_relative_to(each.subject)
    ]
    nearest = max(entries, key=lambda each: len(each.subject), default=None)
    return None if nearest is None else (nearest.cause, nearest.fix)
