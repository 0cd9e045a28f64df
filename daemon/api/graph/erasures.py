"""Routes that erase permanently. Neither programs nor phones may use them."""

from collections.abc import Iterable
from functools import partial
from http import HTTPStatus
from typing import Final

import msgspec
from aiohttp import web

from crdt.errors import ConflictError, InvalidError
from crdt.graph.schema import MAX_TIME_MS
from crdt.read_model.past.erasure_plan import ErasedNode, ErasureRequest
from crdt.read_model.past.node_past import UNDO_REQUEST
from crdt.replica.erasing.erasures import ErasureState
from crdt.replica.replica import Replica
from crdt.store.erasures import ErasureKind
from daemon.api import shapes
from daemon.api.posted_notes import PostsInCircle, posts_of_notes
from daemon.api.remnants import Remnant, moved_copies, remnants
from daemon.api.routing import Call, json_response, route
from daemon.api.service import Service
from daemon.formats.timestamps import format_time
from fractality_client.messages import Message

_SHOWN: Final = 100
_SETTLE_MS: Final = 10_000
_SILENT_MS: Final = 3_000


class ErasureContent(shapes.Request, frozen=True):
    """What to erase permanently."""

    keys: tuple[str, ...] = ()
    versions: bool = False
    """Erase only the earlier versions of these nodes."""
    trash: bool = False
    """Erase all that is in the trash."""
    related: bool = True
    """Also erase their other versions, and attachments that no other node has."""
    dry_run: bool = False


class ErasureDocument(msgspec.Struct, frozen=True):
    """The nodes of an erasure, and the places where their content may remain."""

    count: int
    items: list[ErasedNode]
    """The first 100 erased nodes."""
    is_scrubbed: bool
    """Whether the content is gone from this disk. If not, scrubbing continues."""
    remains: list[Remnant]
    posts: list[PostsInCircle]
    """The posts of these nodes. An erasure does not withdraw them."""


class PendingDocument(msgspec.Struct, frozen=True):
    """An erasure of which this device still has the content."""

    key: str
    kind: str
    """`node`, `versions` or `expired`."""
    device: str | None
    """The name of the device that erased, if it is known and not this one."""
    due: str | None
    """When the content is scrubbed here; null while `waits_for` is set."""
    waits_for: str | None
    """Why scrubbing is on hold. `edit`: a concurrent edit restored the node. `answer`:
    the user must confirm, as very much was erased or a device was removed since.
    """
    member: str | None
    """In a shared space, whose device erased, if that is known."""


class PendingList(msgspec.Struct, frozen=True):
    """The state of erasures on this device."""

    count: int
    pending: list[PendingDocument]
    """The first 100 erasures whose content is still on this device."""
    is_scrubbed: bool
    remains: list[Remnant]


class PendingAnswer(shapes.Request, frozen=True):
    """Whether to bring back what other devices erased, or to scrub it now."""

    keep: bool
    keys: list[str] | None = None
    """Without it, all pending erasures."""


@route(
    "POST /v1/erasures",
    "Erase nodes, their earlier versions or the trash permanently",
    {200: ErasureDocument},
)
async def post_erasure(call: Call, body: ErasureContent) -> web.Response:
    """Erase on all devices; this cannot be undone here."""
    service = call.service
    if not body.keys and (body.versions or not body.trash):
        raise InvalidError("keys", Message("erasure.no_node", "must name a note"))
    request = ErasureRequest(body.keys, body.versions, body.trash, body.related)
    if not body.dry_run:
        service.owner.check_writable()
        await _settle_notes(service)
        # Conflicts and late edits follow a moved note before its former one is erased.
        await service.coordinator.wait_settled(_SILENT_MS / 1000)
    nodes = await service.read(lambda reader: reader.erasure_plan(request))
    posts = await posts_of_notes(service, [each.key for each in nodes])
    if body.dry_run:
        return json_response(
            ErasureDocument(
                len(nodes), nodes[:_SHOWN], is_scrubbed=False, remains=[], posts=posts
            )
        )
    if not service.owner.replica.may_write:
        raise ConflictError(
            Message(
                "erasure.read_only", "This device may not write. Nothing was erased."
            )
        )
    copies = await moved_copies(service, {each.key for each in nodes})
    kept = set(body.keys if body.versions else ())
    await service.erasing.erase(list(kept), ErasureKind.VERSIONS)
    whole = [each.key for each in nodes if each.key not in kept]
    await service.erasing.erase(whole, ErasureKind.NODE)
    await service.owner.run(partial(_set_aside, whole, service.wall_ms()))
    await _settle_notes(service)
    await service.erasing.scrub()
    is_scrubbed, remains = service.erasing.is_scrubbed, await remnants(service)
    return json_response(
        ErasureDocument(
            len(nodes), nodes[:_SHOWN], is_scrubbed, copies + remains, posts
        )
    )


@route(
    "GET /v1/erasures",
    "List pending erasures, and what remains of erased content",
    {200: PendingList},
)
async def get_erasures(call: Call) -> web.Response:
    """Return what other devices erased and this one can still bring back."""
    service = call.service
    found = await _pending_erasures(service)
    shown = [_pending(service, each) for each in found[:_SHOWN]]
    is_scrubbed, remains = service.erasing.is_scrubbed, await remnants(service)
    return json_response(PendingList(len(found), shown, is_scrubbed, remains))


@route(
    "POST /v1/erasures/pending",
    "Bring back what other devices erased, or scrub it now",
    {204: None},
)
async def post_pending(call: Call, body: PendingAnswer) -> web.Response:
    """Undo other devices' pending erasures (`keep`), or scrub their content now."""
    service, keys = call.service, body.keys
    if keys is None:
        keys = [each.key for each in await _pending_erasures(service)]
    await service.erasing.answer(keys, is_kept=body.keep)
    if not body.keep:
        await service.erasing.scrub()
    return web.Response(status=HTTPStatus.NO_CONTENT)


async def _pending_erasures(service: Service) -> list[ErasureState]:
    """Return the erasures of other devices that are not scrubbed here."""
    found = await service.owner.run(lambda r: r.erasures.pending(service.wall_ms()))
    return [each for each in found if each.due_ms]


def _set_aside(erased: Iterable[str], now_ms: int, replica: Replica) -> None:
    """Remove the placeholders and tags that only erased nodes linked to."""
    from daemon.notes.links.placeholders import unneeded  # slow to load

    keys, edges = replica.index.keys, replica.index.edges
    outgoing = (each for key in erased for each in edges.outgoing(keys.number(key)))
    targets = {keys.key(edges.targets[each]) for each in outgoing}
    replica.apply(unneeded(replica, targets), now_ms, UNDO_REQUEST)


async def _settle_notes(service: Service) -> None:
    """Wait until notes folders are in sync; otherwise the store would keep a copy of an
    erased file.
    """
    service.notes_folders.scan()
    await service.notes_folders.scanned(_SETTLE_MS, _SILENT_MS)


def _pending(service: Service, state: ErasureState) -> PendingDocument:
    view = service.mesh.view
    member = state.device and view.member(state.device)
    due = None if state.waits_for else format_time(min(state.due_ms, MAX_TIME_MS))
    name = view.name(member) if member else None
    person = view.member_name(member.device) if member else None
    return PendingDocument(state.key, state.kind, name, due, state.waits_for, person)
