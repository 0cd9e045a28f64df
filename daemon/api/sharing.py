"""Routes that share and unshare a folder, and move files into or out of one."""

from functools import partial
from http import HTTPStatus
from typing import TYPE_CHECKING, Annotated, Final

import msgspec
from aiohttp import web

from crdt.errors import NotFoundError
from daemon.api.problems import ProblemError
from daemon.api.routing import Call, json_response, route
from daemon.api.shapes import Request
from daemon.spaces.open_space import RunningSpace, vault_around
from daemon.spaces.spaces import UNKNOWN_SPACE
from fractality_client.messages import Message

if TYPE_CHECKING:
    from daemon.spaces.sharing import Crossing

_SETTLE_SECONDS: Final = 10.0
_STILL_SHARED: Final = Message(
    "unshare.still_shared",
    "The folder is still shared: members can read what you save there. It becomes"
    " personal as soon as possible; the status says what is in the way.",
)


class ShareContent(Request, frozen=True):
    """A folder in a personal notes folder, and the space that gets it."""

    path: str
    """The folder's path: absolute, or beginning with the name of its source."""
    to: str | None = None
    """The id of a space. Null is the folder's own; a dry run needs none."""
    with_embedded: bool = False
    """Whether attachments that the notes embed from outside are copied in."""
    dry_run: bool = False


class UnshareContent(Request, frozen=True):
    """A shared folder, or a copy or leftover of one."""

    path: str
    """The folder's path: absolute, or beginning with its vault's source name."""


class UnsharedDocument(msgspec.Struct, frozen=True):
    """A folder that no shared space syncs any more."""

    path: str
    space: str | None
    """The id of its former space, if that is known."""
    is_personal: bool
    """Whether it is inside a personal notes folder, which syncs it now."""


class FileMoveContent(Request, frozen=True):
    """Files and folders of a vault, and their new folder in it."""

    paths: Annotated[tuple[str, ...], msgspec.Meta(min_length=1)]
    to: str
    with_embedded: bool = False
    dry_run: bool = False


class CrossingDocument(msgspec.Struct, frozen=True):
    """The files that move to another space, by their paths in the vault."""

    space: str | None
    """The id of the shared space that gets it, if there is one."""
    files: list[str]
    embedded: list[str]
    """Attachments outside the moved files that the moved notes embed."""
    embedded_notes: list[str]
    """Other notes that the moved notes embed; they are not moved."""


@route("POST /v1/spaces/share", "Share a folder of a vault", {200: CrossingDocument})
async def post_share(call: Call, body: ShareContent) -> web.Response:
    """Move a folder's notes to a shared space, on all of the person's devices."""
    from daemon.spaces import pending_moves, sharing

    coordinator = call.service.coordinator
    person = coordinator.person
    await person.spaces.all()
    folder = await sharing.disk_path(person, body.path, "path")
    space = person.opened(body.to) if body.to else sharing.space_at(person, folder)
    if space is None and (body.to or not body.dry_run):
        raise NotFoundError(UNKNOWN_SPACE)
    plan = await sharing.plan_sharing(
        person, folder, space, with_embedded=body.with_embedded
    )
    if space is not None and not body.dry_run:
        if plan.copies:
            async with coordinator.changing():
                await pending_moves.carry_out(person, plan, ())
        await sharing.await_scans([person.personal, space])
        async with coordinator.changing():
            await sharing.share_folder(person, folder, space)
        await sharing.await_scans([space])
        is_pending = partial(sharing.is_unrecorded, person, folder, space)
        await coordinator.wait_settled(_SETTLE_SECONDS, is_pending)
    return _answer(plan, space)


@route("POST /v1/spaces/unshare", "Stop sharing a folder", {200: UnsharedDocument})
async def post_unshare(call: Call, body: UnshareContent) -> web.Response:
    """Make a folder personal on all of the person's devices. Members keep its notes."""
    from daemon.spaces import sharing, unsharing

    coordinator = call.service.coordinator
    await coordinator.person.spaces.all()
    folder = await sharing.disk_path(coordinator.person, body.path, "path")
    if sharing.space_at(coordinator.person, folder) is None:
        # A rename of the folder may be unread; other devices would go on sharing it.
        await sharing.await_scans(call.service.covered_spaces())
        await coordinator.wait_settled(_SETTLE_SECONDS)
    async with coordinator.changing() as person:
        space = await unsharing.request_unshare(person, folder)
    await coordinator.wait_settled(
        _SETTLE_SECONDS,
        lambda: any(e.space == space for e in person.pending_unshares()),
    )
    async with coordinator.changing():  # a large folder may still be changing hands
        is_shared = sharing.space_at(person, folder) is not None
    if is_shared:
        raise ProblemError(HTTPStatus.SERVICE_UNAVAILABLE, _STILL_SHARED)
    await sharing.await_scans([person.personal])
    is_personal = vault_around(person.personal, folder) is not None
    return json_response(UnsharedDocument(str(folder), space, is_personal))


@route(
    "POST /v1/spaces/move",
    "Move files into or out of a shared space's folder",
    {200: CrossingDocument},
)
async def post_file_move(call: Call, body: FileMoveContent) -> web.Response:
    """Move a vault's files on disk, also between spaces; embeds keep working."""
    from daemon.spaces import pending_moves, sharing

    coordinator = call.service.coordinator
    person = coordinator.person
    await person.spaces.all()
    paths = [await sharing.disk_path(person, each, "paths") for each in body.paths]
    to = await sharing.disk_path(person, body.to, "to")
    plan = await sharing.plan_move(person, paths, to, with_embedded=body.with_embedded)
    if not body.dry_run:
        # Conflicts follow the notes only once their embeds are rewritten.
        async with coordinator.changing():
            await pending_moves.carry_out(person, plan, call.service.covered_spaces())
        await coordinator.wait_settled(_SETTLE_SECONDS)
    return _answer(plan, sharing.space_at(person, to))


def _answer(plan: Crossing, space: RunningSpace | None) -> web.Response:
    notes = [each for each in plan.embedded if each.endswith(".md")]
    files = sorted({*plan.embedded} - {*notes})
    return json_response(
        CrossingDocument(space.space if space else None, [*plan.moves], files, notes)
    )
