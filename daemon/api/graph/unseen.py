"""Routes that list a shared space's unseen changes, mark them seen, or revert them."""

from http import HTTPStatus
from typing import Annotated, Literal

import msgspec
from aiohttp import web

from crdt.graph.commands import RevertChanges
from crdt.ids import NodeKey
from crdt.read_model.graph_reader import GraphReader
from crdt.read_model.past.diff import diff_parts, property_lines
from crdt.read_model.past.history import NodeVersion, TextExcerpt
from crdt.read_model.past.revert_plan import NodeRevert
from daemon.api import shapes
from daemon.api.graph.history import DiffDocument
from daemon.api.graph.vaults import keeping_links
from daemon.api.routing import Call, ScopedCall, json_response, route
from daemon.api.unseen_changes import UnseenChanges
from daemon.attachments.described import file_in
from daemon.spaces.seen_marks import decode_vector
from fractality_client.unseen import UnseenList


class SeenContent(shapes.Request, frozen=True):
    """The changes that the person has seen."""

    position: str
    """The `position` of the list of unseen changes that the person has read."""


class RevertContent(shapes.Request, frozen=True):
    """Which unseen changes to revert."""

    member: str
    """The name of the member who made the changes."""
    keys: Annotated[list[str], msgspec.Meta(min_length=1, max_length=2000)]
    position: str
    """The `position` of the list in which the keys were chosen. Later changes stay."""
    dry_run: bool = False
    """Only say what would be done."""


class RevertedNode(msgspec.Struct, frozen=True):
    """The effect that reverting a member's changes has on one node."""

    key: str
    effect: Literal["remove", "restore", "change", "keep"]
    """`keep`: the member's changes cannot go without other people's, or are gone."""
    text: TextExcerpt | None = None
    """The first 80 characters that the revert removes from the body, and adds."""
    conflict: bool = False
    """Whether a later edit changed the same words. Then both versions are kept."""


class RevertList(msgspec.Struct, frozen=True):
    """The effects of a revert on its nodes, in the order of the request's keys."""

    items: list[RevertedNode]


@route(
    "GET /v1/unseen",
    "List what other members changed since the person last looked",
    {200: UnseenList},
    programs="read",
    phones=True,
)
async def get_unseen(call: ScopedCall) -> web.Response:
    """Return each note and attachment once. The list of the personal space is empty."""
    found = await UnseenChanges(call.service).all()
    call.shown.update(each.key for each in found.items)
    return json_response(found)


@route(
    "GET /v1/unseen/{key}",
    "Compare a node with the version that the person last saw",
    {200: DiffDocument},
    programs="read",
    phones=True,
)
async def get_unseen_diff(call: ScopedCall) -> web.Response:
    """Return the difference. A new node was empty before, and a deleted one is now."""
    key, seen = call.path["key"], UnseenChanges(call.service).seen

    def compare(reader: GraphReader) -> DiffDocument:
        old, new = map(_texts, reader.since_seen(key, seen))
        return DiffDocument(*map(diff_parts, old, new, strict=True))

    found = await call.service.read(compare)
    call.shown.add(key)
    return json_response(found)


@route("POST /v1/seen", "Mark unseen changes as seen", {204: None}, phones=True)
async def post_seen_changes(call: Call, body: SeenContent) -> web.Response:
    """Mark changes as seen on all the person's devices. No member learns of it."""
    position = decode_vector(body.position)
    await UnseenChanges(call.service).mark(call.service, position)
    return web.Response(status=HTTPStatus.NO_CONTENT)


@route(
    "POST /v1/reverts",
    "Revert a member's unseen changes, and keep later edits",
    {200: RevertList},
    phones=True,
)
async def post_revert(call: Call, body: RevertContent) -> web.Response:
    """Revert the changes as one step, which `POST /v1/undo` can undo."""
    service, position = call.service, decode_vector(body.position)
    service.owner.check_writable()
    changes = UnseenChanges(service).of_member(body.member, position)
    plans = await service.read(lambda e: [e.revert_plan(k, changes) for k in body.keys])
    items = [_outcome(call, *each) for each in zip(body.keys, plans, strict=True)]
    keys = [each.key for each in items if each.effect != "keep"]
    if keys and not body.dry_run:
        command = RevertChanges(
            keys=keys, seen={**changes.seen}, through={**changes.through}
        )
        await keeping_links(call, lambda: service.owner.write(command))
        changed = [NodeKey(each.key) for each in items if each.effect == "change"]
        await service.wikilinks.link_reverted(changed)
    return json_response(RevertList(items))


def _outcome(
    call: Call, key: str, found: tuple[NodeRevert, TextExcerpt] | None
) -> RevertedNode:
    if found is None:
        return RevertedNode(key, "keep")
    plan, text = found
    file = file_in(plan.fields.metadata) if plan.fields else None
    if file and plan.effect != "remove" and call.service.files.is_gone(file.hash):
        return RevertedNode(key, "keep")  # the former attachment is not kept any more
    return RevertedNode(key, plan.effect, text, plan.has_conflict)


def _texts(version: NodeVersion | None) -> tuple[str, str, str]:
    if version is None:
        return "", "", ""
    return version.fields.label, property_lines(version.fields.metadata), version.text
