"""Routes that arrange notes in folders, and set where new ones go.

The note parsers are slow to import, so each handler imports them on use.
"""

import asyncio
import secrets
from collections.abc import Iterator
from http import HTTPStatus
from typing import TYPE_CHECKING, Annotated, Any, Literal

import msgspec
from aiohttp import web

from crdt.graph.limits import check_metadata
from crdt.ids import MAX_BODY_BYTES, NodeKey
from crdt.replica.replica import Replica
from daemon.api import shapes
from daemon.api.graph.batch import REQUEST_BYTES
from daemon.api.graph.node_documents import document
from daemon.api.graph.vaults import foreign_files, keeping_links
from daemon.api.routing import Call, ScopedCall, json_response, route
from daemon.attachments.attachments import Attachments
from daemon.attachments.granted_files import GrantedFiles
from daemon.attachments.in_threads import AttachmentsInThreads
from fractality_client.new_keys import END_BYTES, new_thought_key

if TYPE_CHECKING:
    from daemon.notes.link_tracking.requests import LinkRequest
    from daemon.notes.links.names import GraphNames
    from daemon.notes.moving.moving import MoveOutcome

TreePath = Annotated[str, msgspec.Meta(min_length=1, max_length=4000)]


class MoveContent(shapes.Request, frozen=True):
    """Notes, files and folders, and where they go. A path begins with its source."""

    keys: tuple[str, ...] = ()
    """The keys of notes and files to move; a note without a file gets one."""
    paths: tuple[TreePath, ...] = ()
    """Folders, files, and notes with or without `.md`."""
    to: TreePath | None = None
    """The target folder, created if missing; null leaves each item where it is."""
    name: str | None = None
    """The new name, if there is one thing to move."""


class MoveDocument(msgspec.Struct, frozen=True):
    """What a move has changed."""

    files: int
    """How many notes and other files have another path."""
    texts: int
    """How many nodes have links that were changed, canvases included."""
    empty_folders: dict[str, str]
    """The new path of each empty folder that moved. An undo does not revert this."""
    former_places: dict[str, str]
    """The previous value of each `/v1/places` setting whose folder moved. An undo does
    not revert this.
    """


class TreeDeletion(shapes.Request, frozen=True):
    """Notes, files and folders that go to the trash."""

    keys: tuple[str, ...] = ()
    paths: tuple[TreePath, ...] = ()
    """Folders, files, and notes with or without `.md`."""
    dry_run: bool = False
    """Only count them."""


class TreeDeletionDocument(msgspec.Struct, frozen=True):
    """What a deletion removes."""

    files: int
    """How many notes and other files."""
    empty_folders: list[str]
    """An undo does not bring these back."""


class TreeFolder(shapes.Request, frozen=True):
    """A folder in the tree."""

    path: TreePath
    """The folder's path, beginning with the name of its source."""


class TreeFolderList(msgspec.Struct, frozen=True):
    """The paths of all folders, sorted."""

    items: list[str]
    next: None = None


class NewNote(shapes.Request, frozen=True):
    """A note in a folder."""

    name: str
    """The file name without `.md`; it may begin with subfolders."""
    folder: TreePath | None = None
    """By default the folder for new notes, or else the first of a program's scope."""
    body: str = ""
    """The text of its file, which may begin with front matter."""
    metadata: dict[str, Any] = msgspec.field(default_factory=dict)
    """Properties to add to the front matter."""


class VaultPlaces(msgspec.Struct, frozen=True):
    """An Obsidian vault's configured folders for new files; empty means its root."""

    source: str
    notes: str
    attachments: str
    daily: str | None
    unusable: tuple[str, ...]
    """Files and settings in `.obsidian` that are ignored, because they are invalid."""


class PlacesDocument(msgspec.Struct, frozen=True):
    """Where new files go: a folder, or `./…` beside a note; null for the default."""

    notes: str | None
    daily: str | None
    attachments: str | None
    vaults: list[VaultPlaces]
    """Each vault's own folders for new files, which are the defaults."""


class PlaceChoice(shapes.Request, frozen=True):
    """Where one kind of new files goes."""

    kind: Literal["notes", "daily", "attachments"]
    folder: TreePath | None
    """A folder, or `./…` beside a note; null for the vault's own setting."""


@route(
    "POST /v1/tree/move",
    "Move or rename notes, files and folders",
    {200: MoveDocument},
    programs="write",
    phones=True,
)
async def post_move(call: ScopedCall, body: MoveContent) -> web.Response:
    """Move or rename notes, files and folders, and update links, as one undo step."""
    return json_response(await move_files(call, body))


async def move_files(call: ScopedCall, body: MoveContent) -> MoveDocument:
    """Carry out a move with its links, or raise a `RefusedError`."""
    call.service.owner.check_writable()
    step = secrets.token_bytes(REQUEST_BYTES)
    files, foreign = _canvas_files(call.service.files), await foreign_files(call)

    def begin(request: LinkRequest) -> Iterator[MoveOutcome | None]:
        from daemon.notes.moving.moving import WantedMove, move

        wanted = WantedMove(
            body.keys, body.paths, body.to, body.name, foreign, request.scope
        )
        return move(request.linker, files, wanted, call.service.wall_ms, step)

    async def change() -> MoveDocument:
        steps, done = await call.service.wikilinks.run(begin, step), None
        while done is None:
            done = await call.service.wikilinks.run(lambda _: next(steps), step)
        return MoveDocument(
            done.files, done.texts, {**done.empty_folders}, {**done.former_places}
        )

    done, personal = await keeping_links(call, change)
    return msgspec.structs.replace(done, texts=done.texts + personal)


def _canvas_files(files: Attachments | GrantedFiles) -> AttachmentsInThreads:
    """Return unscoped access to attachments, so that a program's move also updates
    canvases outside its scope, as it does notes.
    """
    return AttachmentsInThreads(
        files.unscoped if isinstance(files, GrantedFiles) else files
    )


@route(
    "POST /v1/tree/delete",
    "Move notes, files and folders to the trash",
    {200: TreeDeletionDocument},
    phones=True,
)
async def post_tree_deletion(call: Call, body: TreeDeletion) -> web.Response:
    """Move notes, files and folders to the trash atomically, as one undo step."""
    call.service.owner.check_writable()
    step = secrets.token_bytes(REQUEST_BYTES)

    def change(replica: Replica) -> TreeDeletionDocument:
        from daemon.notes.moving.deleting import apply_deletion, plan_deletion
        from daemon.notes.moving.folder_tree import FolderTree

        plan = plan_deletion(FolderTree(replica), body.keys, body.paths)
        if not body.dry_run:
            apply_deletion(replica, plan, call.service.wall_ms(), step)
        return TreeDeletionDocument(len(plan.keys), plan.empty_folders)

    return json_response(await call.service.owner.run(change))


@route(
    "GET /v1/tree/folders",
    "List all folders",
    {200: TreeFolderList},
    programs="read",
    phones=True,
)
async def list_tree_folders(call: ScopedCall) -> web.Response:
    """Return the folders of all sources, at any depth."""
    folders = await call.service.read(lambda reader: reader.folders())
    return json_response(TreeFolderList(folders))


@route("POST /v1/tree/folders", "Make an empty folder", {201: TreeFolder}, phones=True)
async def post_tree_folder(call: Call, body: TreeFolder) -> web.Response:
    """Show a folder on all devices. It is created on disk with its first file."""
    call.service.owner.check_writable()

    def change(replica: Replica) -> str:
        from daemon.notes.moving.folder_tree import FolderTree
        from daemon.notes.moving.moving import apply_whole

        path, commands = FolderTree(replica).making(body.path)
        apply_whole(replica, commands, call.service.wall_ms())
        return path

    path = await call.service.owner.run(change)
    return json_response(TreeFolder(path), HTTPStatus.CREATED)


@route("DELETE /v1/tree/folders", "Remove an empty folder", {204: None}, phones=True)
async def delete_tree_folder(call: Call, query: TreeFolder) -> web.Response:
    """Remove a folder that has no files."""
    call.service.owner.check_writable()

    def change(replica: Replica) -> None:
        from daemon.notes.moving.folder_tree import FolderTree
        from daemon.notes.moving.moving import apply_whole

        commands = FolderTree(replica).removing(query.path)
        apply_whole(replica, commands, call.service.wall_ms())

    await call.service.owner.run(change)
    return web.Response(status=HTTPStatus.NO_CONTENT)


@route(
    "POST /v1/tree/notes",
    "Make a note in a folder",
    {201: shapes.NodeDocument},
    programs="write",
    phones=True,
    max_body_bytes=2 * MAX_BODY_BYTES,
)
async def post_tree_note(call: ScopedCall, body: NewNote) -> web.Response:
    """Make a note with its file, links and tags, unless its name is taken."""
    from daemon.notes.moving.given_texts import GivenNote  # slow to load

    call.service.owner.check_writable()
    check_metadata(body.metadata)
    given = await asyncio.to_thread(GivenNote, body.body, body.metadata)
    step, foreign = secrets.token_bytes(REQUEST_BYTES), await foreign_files(call)

    def change(request: LinkRequest) -> str:
        from daemon.notes.moving.folder_tree import FolderTree
        from daemon.notes.moving.moving import apply_whole
        from daemon.notes.moving.new_notes import checked_note_path, usual_folder

        replica, scope = request.linker.replica, request.scope
        if not scope.admits("note", scope.usual_network):
            raise scope.refusal()
        folder = body.folder or usual_folder(replica, scope)
        label, path = checked_note_path(FolderTree(replica, scope), folder, body.name)
        key = new_thought_key(
            label, secrets.token_bytes(END_BYTES), is_shared=replica.is_shared
        )
        commands = given.creating(replica, key, path, scope.usual_network)
        apply_whole(replica, commands, request.now_ms, step)
        request.admit([key], foreign)
        request.link_created(NodeKey(key))
        return key

    key, _ = await keeping_links(call, lambda: call.service.wikilinks.run(change, step))
    node = call.service.reader.node(key)
    return json_response(document(call, node), HTTPStatus.CREATED)


@route(
    "GET /v1/places",
    "Get where new notes, daily notes and attachments go",
    {200: PlacesDocument},
    phones=True,
)
async def get_places(call: Call) -> web.Response:
    """Return the folders for new files: the person's choices and each vault's own."""

    def read(names: GraphNames) -> PlacesDocument:
        from daemon.notes.moving.places import NewFilePlaces, known_sources

        places = NewFilePlaces(names.graph)
        vaults = {each: places.vault(each) for each in known_sources(names.graph)}
        return PlacesDocument(
            places.chosen("notes"),
            places.chosen("daily"),
            places.chosen("attachments"),
            [
                VaultPlaces(
                    name,
                    each.notes,
                    each.attachments,
                    each.daily_notes.folder if each.daily_notes else None,
                    each.unusable + each.unusable_in_plugins,
                )
                for name, each in vaults.items()
            ],
        )

    return json_response(await call.service.link_reader.read(read))


@route(
    "PUT /v1/places",
    "Choose where new notes, daily notes or attachments go",
    {204: None},
    phones=True,
)
async def put_place(call: Call, body: PlaceChoice) -> web.Response:
    """Set the folder for new notes, daily notes or attachments, on all devices."""

    def change(replica: Replica) -> None:
        from daemon.notes.moving.moving import apply_whole
        from daemon.notes.moving.places import choosing

        command = choosing(replica, body.kind, body.folder)
        apply_whole(replica, [command], call.service.wall_ms())

    await call.service.owner.run(change)
    return web.Response(status=HTTPStatus.NO_CONTENT)
