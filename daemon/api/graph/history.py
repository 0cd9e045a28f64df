"""Routes for the past: what happened to a node, its versions, and undoing."""

import sys
from http import HTTPStatus
from typing import Annotated, Any

import msgspec
from aiohttp import web

from crdt.errors import InvalidError, NotFoundError
from crdt.graph.commands import RestoreVersion, Undo
from crdt.graph.derived import without_mark
from crdt.graph.origin import moved_to, shown_metadata
from crdt.ids import DeviceId, NodeKey, format_id, parse_id
from crdt.read_model.graph_reader import GraphReader
from crdt.read_model.past.diff import DiffPart, diff_parts, property_lines
from crdt.read_model.past.history import HistoryEntry, TextExcerpt
from crdt.replica.replica import Replica
from crdt.store.phones import Phone
from daemon.api import shapes
from daemon.api.graph.node_documents import document
from daemon.api.graph.vaults import keeping_links
from daemon.api.problems import ProblemError
from daemon.api.routing import Call, ScopedCall, json_response, route
from daemon.attachments.described import file_in
from daemon.formats.markdown.attachments import FILE_TYPE
from daemon.formats.timestamps import format_time
from fractality_client.messages import Message

ChangeId = Annotated[int, msgspec.Meta(ge=0, le=2**53)]


class NodeHistoryQuery(shapes.Request, frozen=True):
    """Which part of a history to return."""

    limit: shapes.Limit = shapes.DEFAULT_LIMIT
    cursor: str | None = None
    space: str | None = None
    derived: bool = True
    """Whether links that follow from the text count as changes of `edges`."""


class DiffQuery(shapes.NoQuery, frozen=True):
    """Two versions of a node, each named by the id of the change that replaced it."""

    old: ChangeId | None = None
    new: ChangeId | None = None
    """The newer version; like `old`, it defaults to the current one."""


class DiffDocument(msgspec.Struct, frozen=True):
    """A word diff of two versions of a node, including the unchanged parts."""

    label: list[DiffPart]
    properties: list[DiffPart]
    body: list[DiffPart]


class TrashedDocument(msgspec.Struct, frozen=True):
    """A node in the trash."""

    node: shapes.NodeDocument
    body: str
    is_moved_out: bool
    """Whether a member has moved it out of this shared space."""


class ChangeDocument(msgspec.Struct, frozen=True):
    """One change of a node."""

    id: int
    """`GET …/history/{id}` returns the node as it was before this change."""
    time: str
    """When this device made it or heard of it."""
    device: str | None
    """`local`, or the id of the device that made it; null if that is not known."""
    changed: list[str]
    """`created`, `deleted`, `restored`, `label`, `type`, `network`, `metadata`, `body`
    or `edges`."""
    lost: bool
    """Whether it replaced an edit of this device that was made at the same time."""
    text: TextExcerpt | None
    """What was removed from the text and added to it, at most 80 characters of each.
    Null if the text is the same, or too long to compare."""
    member: str | None
    """In a shared space, whose device made it; null if that is not known."""
    gone: bool = False
    """Whether the version before it is an attachment that is not kept any more."""


class HistoryList(msgspec.Struct, frozen=True):
    """A page of a history, the latest change first."""

    items: list[ChangeDocument]
    next: str | None


class FormerEdge(msgspec.Struct, frozen=True):
    """An edge that began at the node."""

    target: str = msgspec.field(name="to")
    type: str
    weight: float
    metadata: dict[str, Any]


class VersionDocument(msgspec.Struct, frozen=True):
    """A node as it once was."""

    label: str
    type: str
    metadata: dict[str, Any]
    network: str
    body: str
    edges: list[FormerEdge]


class UndoneNode(msgspec.Struct, frozen=True):
    """What an undo does to a node."""

    key: str
    label: str
    effect: str
    """`remove`, `restore` or `change`."""
    source: shapes.NodeSource | msgspec.UnsetType = msgspec.UNSET


class UndoDocument(msgspec.Struct, frozen=True):
    """What an undo of the last step does."""

    step: int
    """Send it to undo exactly this step."""
    time: str
    """When the step was made."""
    nodes: int
    """How many nodes it concerns."""
    edges: int
    """How many edges it removes."""
    first: list[UndoneNode]
    """The first few nodes that the undo affects."""
    redo: int | None = None
    """After an undo: send it as `step` to take that undo back."""
    copies_in: list[str] = msgspec.field(default_factory=list)
    """If it brings back moved notes: the names of the spaces that keep their copies.
    A shared space does not know the name, which is then empty."""


class UndoContent(shapes.Request, frozen=True):
    """The step to undo. If it is not the last one any more, nothing happens."""

    step: int
    selective: bool = False
    """Undo it even if later steps follow. What they changed stays."""


class HeldDocument(msgspec.Struct, frozen=True):
    """A mass deletion by another device that awaits the user's confirmation."""

    device: str
    name: str
    nodes: int
    """How many nodes it deleted, as far as is known."""
    all_nodes: int
    """The number of nodes in the graph before the deletion."""
    member: str | None
    """In a shared space, whose device it is."""
    are_moved: bool
    """Whether it says that it has moved them all to another space."""


class HeldList(msgspec.Struct, frozen=True):
    """All mass deletions that await the user's confirmation."""

    items: list[HeldDocument]


class DeletionAnswer(shapes.Request, frozen=True):
    """Whether to restore mass-deleted nodes everywhere, or delete them here, too."""

    keep: bool


@route(
    "GET /v1/deletions",
    "List mass deletions by other devices that wait for an answer",
    {200: HeldList},
)
async def get_deletions(call: Call) -> web.Response:
    """List other devices' mass deletions that await the user's confirmation."""
    view = call.service.mesh.view
    items = [
        HeldDocument(
            format_id(device),
            view.name(member),
            held.nodes,
            held.all_nodes,
            view.member_name(device),
            held.are_moved,
        )
        for device, held in view.holding.held_deletions.items()
        if (member := view.member(device)) is not None
    ]
    return json_response(HeldList(items))


@route(
    "POST /v1/deletions/{id}", "Accept a mass deletion, or keep the nodes", {204: None}
)
async def post_deletion(call: Call, body: DeletionAnswer) -> web.Response:
    """Accept what a device deleted, or keep it. It can take a minute."""
    device, now_ms = DeviceId(parse_id(call.path["id"])), call.service.wall_ms()

    if body.keep:
        call.service.owner.check_writable()

    def answer(replica: Replica) -> None:
        if device not in replica.state.held_deletions:
            message = Message(
                "deletions.none_pending",
                "No mass deletion by that device is waiting for an answer.",
            )
            raise NotFoundError(message)
        replica.answer_deletion(device, now_ms, is_kept=body.keep)

    await call.service.owner.run(answer)
    return web.Response(status=HTTPStatus.NO_CONTENT)


@route(
    "GET /v1/nodes/{key}/history",
    "List the changes of a node",
    {200: HistoryList},
    programs="read",
    phones=True,
)
async def get_node_history(call: ScopedCall, query: NodeHistoryQuery) -> web.Response:
    """Return what happened to a node, the latest change first."""
    before = sys.maxsize if query.cursor is None else _number(query.cursor)
    if before is None:
        raise InvalidError(
            "cursor",
            Message("history.invalid_cursor", "must be the 'next' of a history"),
        )
    entries = await call.service.read(
        lambda reader: reader.history(
            call.path["key"],
            limit=query.limit + 1,
            before=before,
            with_derived=query.derived,
        )
    )
    page = entries[: query.limit]
    following = str(page[-1].id) if len(entries) > len(page) else None
    changes = [_change(each, call) for each in page]
    return json_response(HistoryList(changes, following))


@route(
    "GET /v1/nodes/{key}/history/{change}",
    "Read a node as it was before a change",
    {200: VersionDocument},
    programs="read",
    phones=True,
)
async def get_version(call: ScopedCall) -> web.Response:
    """Return a node as it was before a change."""
    change = _change_in(call)
    version = await call.service.read(
        lambda reader: reader.version(call.path["key"], change)
    )
    fields = version.fields
    edges = [
        FormerEdge(each.target, each.type, each.weight, without_mark(each.metadata))
        for each in version.edges
    ]
    return json_response(
        VersionDocument(
            fields.label,
            fields.type,
            shown_metadata(fields.metadata),
            fields.network,
            version.text,
            edges,
        )
    )


@route(
    "POST /v1/nodes/{key}/history/{change}/restore",
    "Make a node again what it was before a change",
    {200: shapes.NodeDocument},
    phones=True,
)
async def restore_version(call: Call) -> web.Response:
    """Make a node again what it was before a change; this is a new change."""
    change = _change_in(call)
    key = call.path["key"]
    if await _is_file_gone(call, key, change):
        raise NotFoundError(
            Message(
                "version.file_gone", "This version of the file is not kept any more."
            )
        )
    command = RestoreVersion(key=key, change=change)
    outcome = await call.service.owner.write(command)
    return json_response(document(call, call.service.reader.node(outcome.key)))


@route(
    "GET /v1/nodes/{key}/diff",
    "Compare two versions of a node",
    {200: DiffDocument},
    phones=True,
)
async def get_diff(call: Call, query: DiffQuery) -> web.Response:
    """Return the label, the properties and the body, each with what changed in it."""
    key = call.path["key"]

    def compare(reader: GraphReader) -> DiffDocument:
        old = _texts(reader, key, query.old)
        return DiffDocument(
            *map(diff_parts, old, _texts(reader, key, query.new), strict=True)
        )

    return json_response(await call.service.read(compare))


def _texts(reader: GraphReader, key: str, change: int | None) -> tuple[str, str, str]:
    if change is None:
        node = reader.node(key)
        return node.label, property_lines(node.metadata), reader.body(key)
    version = reader.version(key, change)
    return version.fields.label, property_lines(version.fields.metadata), version.text


@route(
    "GET /v1/trash/{key}",
    "Read a node in the trash",
    {200: TrashedDocument},
    phones=True,
)
async def get_trashed(call: Call) -> web.Response:
    """Return a deleted node with its body."""
    node, body = await call.service.read(
        lambda reader: reader.trashed(call.path["key"])
    )
    is_moved_out = call.service.is_shared and moved_to(node) is not None
    return json_response(TrashedDocument(document(call, node), body, is_moved_out))


@route("GET /v1/undo", "Get what an undo would do", {200: UndoDocument}, phones=True)
async def get_undo(call: Call) -> web.Response:
    """Return what an undo would do now."""
    return json_response(await _plan(call))


@route(
    "POST /v1/undo",
    "Undo the last step of this device",
    {200: UndoDocument},
    phones=True,
)
async def post_undo(call: Call, body: UndoContent) -> web.Response:
    """Undo the last step of this device, and return what was done."""
    call.service.owner.check_writable()
    plan = await _plan(call, body.step, body.step if body.selective else None)
    undo = Undo(step=body.step, selective=body.selective)
    outcome, _ = await keeping_links(call, lambda: call.service.owner.write(undo))
    changed = [NodeKey(each.key) for each in plan.first if each.effect == "change"]
    await call.service.wikilinks.link_reverted(changed)
    if restored := [each.key for each in plan.first if each.effect == "restore"]:
        await call.service.wikilinks.admit_reverted(restored)
    return json_response(msgspec.structs.replace(plan, redo=outcome.step))


async def _plan(call: Call, redo: int = 0, chosen: int | None = None) -> UndoDocument:
    found = await call.service.read(lambda reader: reader.undo_plan(redo, chosen))
    if found is None:
        raise ProblemError(
            HTTPStatus.NOT_FOUND, Message("undo.nothing", "There is nothing to undo.")
        )
    plan, nodes = found
    person = call.service.coordinator.person
    is_named = not (call.service.is_shared or isinstance(call.holder, Phone))
    spaces = {moved_to(node) for node in nodes.values()}
    names = {person.space_name(e) if is_named else "" for e in spaces if e is not None}
    return UndoDocument(
        copies_in=sorted(names),
        step=plan.step,
        time=format_time(plan.time_ms),
        nodes=len(plan.effects),
        edges=plan.shown_edges,
        first=[
            UndoneNode(
                node.key, node.label, plan.effects[number], shapes.source_of(node)
            )
            for number, node in nodes.items()
        ],
    )


async def _is_file_gone(call: Call, key: str, change: int) -> bool:
    try:
        version = await call.service.read(lambda reader: reader.version(key, change))
    except NotFoundError:
        return False  # the command reports that, after it has checked the role
    file = file_in(version.fields.metadata)
    return version.fields.type == FILE_TYPE and call.service.files.is_gone(
        file.hash if file else None
    )


def _change(entry: HistoryEntry, call: ScopedCall) -> ChangeDocument:
    device, view = entry.device, call.service.mesh.view
    author = format_id(device) if isinstance(device, bytes) else device
    time = format_time(entry.time_ms)
    changed = [*entry.changed]
    known = view.identity.device if device == "local" else device
    member = None if known is None else view.member_name(known)
    is_gone = call.service.files.is_gone(entry.former_file)
    return ChangeDocument(
        entry.id, time, author, changed, entry.is_lost, entry.text, member, is_gone
    )


def _change_in(call: ScopedCall) -> int:
    """Return the change id in the URL path; -1, which matches nothing, if it is
    invalid.
    """
    number = _number(call.path["change"])
    return -1 if number is None else number


def _number(text: str) -> int | None:
    is_number = text.isascii() and text.isdecimal() and len(text) < 19
    return int(text) if is_number else None
