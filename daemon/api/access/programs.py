"""The routes by which a person lets programs use the graph, and sees what they did."""

import asyncio
from collections.abc import Sequence
from contextlib import suppress
from http import HTTPStatus
from importlib.util import find_spec
from pathlib import PurePath
from typing import TYPE_CHECKING, Annotated

import msgspec
from aiohttp import web

from crdt.confidential import Confidential
from crdt.errors import InvalidError, StoreError
from crdt.graph.scope import NodeScope
from crdt.store.programs import Program, ProgramUse, read_uses
from daemon.api.access.program_folders import lost_folders, shared_folders
from daemon.api.graph.vaults import tree_path
from daemon.api.routing import Call, ScopedCall, json_response, route
from daemon.api.shapes import DEFAULT_LIMIT, Limit, Request
from daemon.core.home.home import forget_program_token, keep_program_token
from daemon.core.home.space_folders import home_of
from daemon.core.installation import install_command, program_path
from daemon.formats.timestamps import format_time
from fractality_client.messages import Message

if TYPE_CHECKING:
    from daemon.notes.links.names import GraphNames

type _Names = Annotated[
    tuple[Annotated[str, msgspec.Meta(min_length=1, max_length=255)], ...],
    msgspec.Meta(max_length=64),
]
type _Folders = Annotated[
    tuple[Annotated[str, msgspec.Meta(min_length=1, max_length=4096)], ...],
    msgspec.Meta(max_length=64),
]


class ProgramContent(Request, frozen=True):
    """A program, and what it may do."""

    name: Annotated[str, msgspec.Meta(pattern="^[a-z0-9][a-z0-9-]{0,31}$(?!\n)")]
    """Lower-case letters, digits and `-`."""
    write: bool = False
    """Whether it may also change nodes."""
    types: _Names = ()
    """The types of nodes that it may use; empty for all."""
    networks: _Names = ()
    """The networks whose nodes it may use; empty for all."""
    folders: _Folders = ()
    """The folders whose notes and files it may use, such as `notes/Inbox`; empty for
    all nodes. `Inbox` is in the notes folder for new notes. A path on this disk
    works, too."""
    replace: bool = False
    """Whether the program's text edits may replace existing text. Implies `write`."""
    matches: bool = False
    """Whether it may read the posts of circles that match its notes."""


class ProgramDocument(msgspec.Struct, frozen=True):
    """A program that may use the graph."""

    id: str
    name: str
    write: bool
    types: list[str]
    networks: list[str]
    created_at: str
    used_at: str | None
    """Time of its last request, null if there was none."""
    folders: list[str]
    replace: bool
    matches: bool
    origin: str | None
    """The only web origin from which its token works; null if it is bound to none."""
    warnings: list[str]
    """Which of its folders do not exist, or have moved to a shared space."""


class AssistantCommand(msgspec.Struct, frozen=True):
    """The command by which an AI assistant starts the MCP server as this program."""

    command: str
    args: list[str]
    install: str | None
    """The command that installs the MCP server's missing dependencies, or null."""


class ProgramToken(Confidential, frozen=True):
    """A new program. The token is shown only now."""

    token: str
    program: ProgramDocument
    token_file: str
    """The file in the home that has the token, too."""
    assistant: AssistantCommand


class ProgramList(msgspec.Struct, frozen=True):
    """The programs that may use the graph, by name."""

    items: list[ProgramDocument]
    next: str | None = None


class UsesQuery(Request, frozen=True):
    """A page of a program's request log."""

    limit: Limit = DEFAULT_LIMIT
    cursor: str | None = None
    space: str | None = None


class UseDocument(msgspec.Struct, frozen=True):
    """One request of a program."""

    time: str
    request: str
    """Its method and route, such as `GET /v1/search`."""
    refused: bool
    """Whether the answer was an error."""
    keys: list[str]
    """The first keys of the nodes in the request and its response."""
    more: int
    """How many further nodes `keys` omits."""


class UseList(msgspec.Struct, frozen=True):
    """What a program did, the latest request first."""

    items: list[UseDocument]
    next: str | None


class AccessDocument(msgspec.Struct, frozen=True):
    """What the sender of a request may do."""

    name: str | None
    """The name of the program; null for a browser and the command line."""
    write: bool
    types: list[str]
    networks: list[str]
    folders: list[str]
    replace: bool
    matches: bool


@route(
    "GET /v1/access",
    "Get what the sender of this request may do",
    {200: AccessDocument},
    programs="read",
)
async def get_access(call: ScopedCall) -> web.Response:
    """Return what the sender of this request may do."""
    holder = call.holder
    if not isinstance(holder, Program):
        everything = AccessDocument(
            None,
            write=True,
            types=[],
            networks=[],
            folders=[],
            replace=True,
            matches=True,
        )
        return json_response(everything)
    document = AccessDocument(
        holder.name,
        holder.can_write,
        list(holder.scope.types),
        list(holder.scope.networks),
        list(holder.scope.folders),
        holder.can_replace,
        holder.sees_matches,
    )
    return json_response(document)


@route(
    "GET /v1/programs", "List the programs that may use the graph", {200: ProgramList}
)
async def list_programs(call: Call) -> web.Response:
    """List the programs that may use the graph."""
    await call.service.access.store_if_possible()
    items = [await _document(call, each) for each in call.service.access.programs.all()]
    return json_response(ProgramList(items))


@route(
    "POST /v1/programs",
    "Let a program use the graph, or a part of it",
    {201: ProgramToken},
)
async def post_program(call: Call, body: ProgramContent) -> web.Response:
    """Let a program use the graph, or a part of it."""
    return json_response(await add_program(call, body), HTTPStatus.CREATED)


async def granted_folders(call: Call, paths: Sequence[str]) -> tuple[str, ...]:
    """Resolve the folders to grant a program to paths that begin with their source.
    Raises `InvalidError` for one outside the notes folders or in a shared space.
    """
    service = call.service
    named = [tree_path(service, each) for each in paths]

    def find(names: GraphNames) -> tuple[str, ...]:
        from daemon.notes.moving.new_notes import granted_folder  # slow to load

        return tuple(dict.fromkeys(granted_folder(names.graph, e) for e in named))

    if any(PurePath(each).is_absolute() for each in named):
        detail = Message("place.not_a_folder", "must be a folder in a notes folder")
        raise InvalidError("folders", detail)
    found = await service.link_reader.read(find) if paths else ()
    shared = NodeScope(folders=tuple(shared_folders(service)))
    if shared.folders and any(map(shared.covers, found)):
        detail = Message(
            "program.folder_of_space",
            "names a folder of a shared space. Add the program in that space",
        )
        raise InvalidError("folders", detail)
    return found


async def add_program(
    call: Call, content: ProgramContent, origin: str | None = None
) -> ProgramToken:
    """Store a program and its token file. With `origin`, the token works only there."""
    access, home, name = call.service.access, call.service.home, content.name
    folders = await granted_folders(call, content.folders)
    added = access.programs.add(
        name,
        NodeScope(content.types, content.networks, folders),
        call.service.wall_ms(),
        can_write=content.write or content.replace,
        can_replace=content.replace,
        sees_matches=content.matches,
        origin=origin,
    )
    try:
        file = await asyncio.to_thread(keep_program_token, home, name, added.token)
    except StoreError, OSError:
        access.programs.remove(added.program.id)
        raise
    await access.store()
    space = ["--space", call.service.space] if call.service.is_shared else []
    assistant = AssistantCommand(
        str(program_path()),
        ["--home", str(home_of(home)), *space, "mcp", name],
        None if find_spec("mcp") else install_command("mcp"),
    )
    program = await _document(call, added.program)
    return ProgramToken(added.token, program, str(file), assistant)


@route("DELETE /v1/programs/{id}", "End the rights of a program", {204: None})
async def delete_program(call: Call) -> web.Response:
    """End the rights of a program; forget what it did."""
    access = call.service.access
    name = access.programs.find(call.path["id"]).name
    access.programs.remove(call.path["id"])
    access.cut_off(call.path["id"], call.request.transport)
    with suppress(OSError):  # the token in it is void anyway
        forget_program_token(call.service.home, name)
    await access.store()
    return web.Response(status=HTTPStatus.NO_CONTENT)


@route("GET /v1/programs/{id}/uses", "List what a program did", {200: UseList})
async def list_uses(call: Call, query: UsesQuery) -> web.Response:
    """List what a program did, the latest request first."""
    before = query.cursor or str(2**63 - 1)
    if not (before.isascii() and before.isdecimal() and len(before) < 20):
        raise InvalidError(
            "cursor",
            Message(
                "request.invalid_cursor",
                "must be the 'next' value of an earlier answer",
            ),
        )
    access = call.service.access
    program = access.programs.find(call.path["id"])
    await access.store_if_possible()
    found = await _uses(call, program, min(int(before), 2**63 - 1), query.limit + 1)
    page = found[: query.limit]
    following = str(page[-1][0]) if len(found) > len(page) else None
    return json_response(UseList([_use(each) for _, each in page], following))


async def _document(call: Call, program: Program) -> ProgramDocument:
    last = await _uses(call, program, 2**63 - 1, 1)
    return ProgramDocument(
        program.id,
        program.name,
        program.can_write,
        list(program.scope.types),
        list(program.scope.networks),
        format_time(program.created_ms),
        format_time(last[0][1].time_ms) if last else None,
        list(program.scope.folders),
        program.can_replace,
        program.sees_matches,
        program.origin,
        [each.cause for each in await lost_folders(call.service, program)],
    )


async def _uses(
    call: Call, program: Program, before: int, limit: int
) -> list[tuple[int, ProgramUse]]:
    return await call.service.owner.run(
        lambda replica: replica.read_store(
            lambda connection: read_uses(connection, program.id, before, limit)
        )
    )


def _use(use: ProgramUse) -> UseDocument:
    return UseDocument(
        format_time(use.time_ms), use.request, use.is_refused, list(use.keys), use.more
    )
