"""Routes about the daemon itself: health, status, metrics and events."""

import asyncio
from collections import Counter
from collections.abc import Iterator, Sequence
from http import HTTPStatus
from typing import Any, Final

import msgspec
from aiohttp import web

from consensus.embedding.published_models import ENGLISH
from crdt.errors import ConflictError, InvalidError
from crdt.graph.digest import format_digest
from crdt.graph.origin import item_in
from crdt.graph.records import OTHER_VERSION
from crdt.ids import format_id
from crdt.read_model.changes import read_node_events
from crdt.store.database import CIPHER
from crdt.store.programs import Program
from daemon.access.programs import NotGrantedError
from daemon.api.attention import attention_documents
from daemon.api.attention_shapes import AttentionDocument
from daemon.api.circles.circles import circle_documents
from daemon.api.circles.shapes import CircleDocument
from daemon.api.conditions import begin_stream
from daemon.api.devices.devices import DeviceDocument, NamedId, device_document
from daemon.api.devices.folders import FolderDocument, folder_document
from daemon.api.graph.changes import program_of
from daemon.api.notes_folders import NotesFolderDocument, notes_folder_document
from daemon.api.problems import NAMED_SPACE, ProblemError
from daemon.api.remnants import trash_notice
from daemon.api.routing import PERSONAL_ONLY, Call, ScopedCall, json_response, route
from daemon.api.shapes import TicketQuery
from daemon.api.space_events import send_all_events
from daemon.api.streaming import watch_connection
from daemon.core import metrics
from daemon.core.event_loop import longest_stall_seconds
from daemon.core.home.config import ConfigError
from daemon.core.home.paused_parts import PausedPart, paused_part
from daemon.core.version import VERSION
from daemon.core.writer.event_log import EventsLost, Numbered
from daemon.formats.timestamps import format_time
from daemon.spaces.membership_report import is_on_own_devices
from daemon.sync.devices.file_status import AttachmentCounts
from daemon.sync.devices.report import DeviceReport
from daemon.system.backups.backups import backed_up_ms
from fractality_client import platform
from fractality_client.messages import Message, message_of
from fractality_client.shapes import WithMessages

_LAST_EVENT_ID: Final = "Last-Event-ID"
_KEEP_ALIVE_SECONDS: Final = 60.0


class AtRest(msgspec.Struct, frozen=True):
    """How the store is protected on this disk."""

    cipher: str
    key_source: str


class SpaceStatus(msgspec.Struct, frozen=True):
    """The size of a space, and whether its devices are in sync."""

    id: str
    name: str
    nodes: int
    edges: int
    digest: str
    state: str
    """`synced`, `syncing`, `behind`, `alone` or `stalled`."""
    attachments: AttachmentCounts
    """The attachments that this device lacks."""
    devices: list[DeviceDocument]
    notes: int
    """The nodes without tags, attachments and the targets of missing links."""


class EmbeddingStatus(WithMessages, frozen=True):
    """Whether search by meaning works."""

    state: str
    model: str | None
    queued: int
    cause: str | None
    progress: float | None
    """The share of the work that is done, from 0 to 1; null if the state is `off`."""
    seconds_left: int | None
    """An estimate; null if nothing is queued or the rate is not known."""
    waits_for: str | None
    """Why embedding is deferred: it waits for mains `power`, or another `device`."""


class RelayStatus(msgspec.Struct, frozen=True):
    """Whether the space has a relay. `/v1/relays` says more."""

    state: str
    """`off` if it has none, `linked` if one is reached now, else `unlinked`."""


class UsedModel(msgspec.Struct, frozen=True):
    """The model that makes new vectors."""

    name: str
    """The name of a built-in embedding model, or the path of a model's folder."""


class Status(msgspec.Struct, frozen=True):
    """The state of this device, its graph, its other devices and its circles."""

    person: NamedId
    device: NamedId
    version: str
    uptime_seconds: float
    at_rest: AtRest
    spaces: list[SpaceStatus]
    embeddings: EmbeddingStatus
    circles: list[CircleDocument]
    folders: list[FolderDocument]
    notes_folders: list[NotesFolderDocument]
    backed_up_at: str | None
    """Time of the last backup of this device, null if there was none."""
    relay: RelayStatus
    pending_erasures: int
    """How many erasures by other devices can still be undone here."""
    after_upgrade: list[str]
    """What the person still has to do after an upgrade, in sentences."""
    other_versions: list[str]
    """The keys of up to 100 conflict copies."""
    conflicts: list[str]
    """The paths or keys of the nodes with the first 100 conflicts, copies included."""
    attention: list[AttentionDocument]
    """As in `/v1/attention`; unlike the other fields, it covers shared spaces too."""
    paused: Sequence[PausedPart] = ()
    """The features paused since a restore or recovery, and sync if it is paused."""
    unsynced_spaces: list[str] = []
    """In the personal space: the ids of the shared spaces that are closed or paused, or
    of which one of the person's own devices lacks something."""


class EventsQuery(TicketQuery, frozen=True):
    """The spaces whose events are wanted."""

    all_spaces: bool = False
    """Stream the events of all spaces that the caller may use, and `spaces.changed`.
    Only those of shared spaces have `space`, and none has an `id`."""


class Health(msgspec.Struct, frozen=True):
    """Says that the daemon is running."""

    status: str
    product: str
    """Always `fractality`, so that an app can tell that it has found the right port."""


@route(
    "GET /healthz", "Check that the daemon is running", {200: Health}, needs_token=False
)
async def get_health(call: Call) -> web.Response:
    """Return 200 while the daemon accepts requests."""
    if not call.service.is_serving:
        raise ProblemError(
            HTTPStatus.SERVICE_UNAVAILABLE,
            Message(
                "daemon.not_ready",
                "Fractality is starting or stopping. Try again in a moment.",
            ),
        )
    return json_response(Health("serving", "fractality"))


@route("GET /v1/status", "Get the state of this device", {200: Status}, phones=True)
async def get_status(call: Call) -> web.Response:
    """Return the state of this device."""
    service = call.service
    identity = service.identity
    attention = await attention_documents(call)
    embedding = await service.meaning.status()
    minor = await service.read(lambda reader: reader.minor_nodes())
    backed_up = backed_up_ms(service.home)
    circles = await circle_documents(call)
    others = await service.read(
        lambda reader: reader.nodes(limit=100, node_type=OTHER_VERSION)
    )
    conflicts = await service.read(lambda reader: reader.conflicts(limit=100))
    names = {e.node.key: item_in(e.node.metadata) or e.node.key for e in conflicts}
    await service.peering.inventory.settle()
    return json_response(
        Status(
            person=NamedId(format_id(identity.person), identity.person_name),
            device=NamedId(format_id(identity.device), identity.device_name),
            version=VERSION,
            uptime_seconds=(service.wall_ms() - service.started_ms) / 1000,
            at_rest=AtRest(CIPHER, service.key_source),
            spaces=[_space_status(call, minor)],
            embeddings=EmbeddingStatus(
                embedding.state,
                embedding.model,
                embedding.queued,
                embedding.cause,
                embedding.progress,
                embedding.seconds_left,
                embedding.waits_for,
            ),
            circles=circles,
            folders=[
                folder_document(call, each)
                for each in service.peering.folders.reports()
            ],
            notes_folders=[
                notes_folder_document(call, each)
                for each in service.notes_folders.reports()
            ],
            backed_up_at=None if backed_up is None else format_time(backed_up),
            relay=_relay_status(service.devices.relays()),
            after_upgrade=[
                *service.devices.steps_after_upgrade([c.name for c in circles]),
                *await trash_notice(service),
            ],
            pending_erasures=await service.read(lambda r: r.pending_erasures()),
            paused=[each.in_space(NAMED_SPACE.get()) for each in _paused(call)],
            other_versions=[node.key for node in others],
            attention=attention,
            conflicts=[*names.values()],
            unsynced_spaces=sorted(
                each.id
                for each in call.shared_spaces()
                if each.served is None
                or not is_on_own_devices(service.coordinator.person, each.served)
            ),
        )
    )


def _paused(call: Call) -> Iterator[PausedPart]:
    service = call.service
    if service.devices.is_paused:
        yield paused_part("sync")
    for shared in service.peering.folders.reports():
        if shared.is_paused:
            yield paused_part("shared_folder", shared.path)
    for notes in service.notes_folders.reports():
        if notes.is_restored:
            yield paused_part("notes_folder", notes.path)
    if service.backups.paused_folder is not None:
        yield paused_part("backup_schedule", service.backups.paused_folder)


def _space_status(call: Call, minor: int) -> SpaceStatus:
    service = call.service
    totals = service.owner.replica.totals
    return SpaceStatus(
        id=service.space,
        name=service.identity.person_name,
        nodes=totals.nodes,
        notes=max(totals.nodes - minor, 0),
        edges=totals.edges,
        digest=format_digest(int.from_bytes(totals.digest)),
        state=service.devices.state(),
        attachments=service.devices.files_here(),
        devices=[device_document(each) for each in service.devices.others()],
    )


def _relay_status(relays: Sequence[DeviceReport]) -> RelayStatus:
    is_linked = any(each.link is not None for each in relays)
    return RelayStatus("linked" if is_linked else "unlinked" if relays else "off")


@route(
    "PUT /v1/model",
    "Use the model for search by meaning that the settings name now",
    {200: UsedModel},
)
async def put_model(call: Call) -> web.Response:
    """Use the model that the settings name now, and embed all texts by it."""
    try:
        name = await call.service.use_present_model()
    except ConfigError as error:
        # 409 would say that there is no device yet.
        raise ProblemError(HTTPStatus.UNPROCESSABLE_ENTITY, message_of(error)) from None
    return json_response(UsedModel(name or ENGLISH.name))


@route("GET /metrics", "Metrics for Prometheus", {200: "text/plain"}, needs_token=False)
async def get_metrics(call: Call) -> web.Response:
    """Return the metrics since the daemon was started."""
    service = call.service
    totals = service.owner.replica.totals
    gauges = {
        "nodes": totals.nodes,
        "edges": totals.edges,
        "resident_bytes": platform.resident_bytes(),
        "store_bytes": service.store_bytes(),
        "event_loop_longest_stall_seconds": longest_stall_seconds(),
        "links": len(service.mesh.connections.linked),
        "sync_pending_envelopes": service.devices.pending(),
        "sync_stalls": service.mesh.view.stalls,
    }
    refusals = Counter[str]()
    for circle in service.circles.all():
        refusals.update(circle.records.refused)
    return web.Response(
        text=metrics.exposition(service.metrics, gauges, refusals),
        headers={"Content-Type": metrics.CONTENT_TYPE},
    )


@route(
    "GET /v1/events",
    "Stream events as they happen",
    {200: "text/event-stream"},
    takes_ticket=True,
    programs="read",
    phones=True,
)
async def get_events(call: ScopedCall, query: EventsQuery) -> web.StreamResponse:
    """Stream events as they happen, until the client disconnects.

    The stream begins with an `id`. Send the last one as `Last-Event-ID` to resume it.
    """
    if query.all_spaces:
        return await _all_events(call, query)
    request, log = call.request, call.service.events
    after = log.last
    given = request.headers.get(_LAST_EVENT_ID)
    if given is not None:
        if not given.isascii() or not given.isdigit() or len(given) > 18:
            raise InvalidError(
                _LAST_EVENT_ID,
                Message("request.invalid_event_id", "must be the id of an event"),
            )
        after = int(given)
    response = await _begin_events(request)
    # The client learns at once that the stream is open, and where to resume it.
    await response.write(b": listening\n\nid: %d\n\n" % after)
    try:
        async with asyncio.TaskGroup() as tasks:
            tasks.create_task(_keep_alive(response))
            # A program's stream holds a database reader open.
            if isinstance(call.holder, Program):
                tasks.create_task(watch_connection(request))
            async for numbered in log.follow(after):
                for each in await _with_stored_events(call, numbered):
                    await response.write(_event(call, each.number, each.event))
    except* ConnectionError:
        pass  # the client has gone
    return response


async def _all_events(call: ScopedCall, query: EventsQuery) -> web.StreamResponse:
    if not isinstance(call, Call) or query.ticket is not None:
        message = Message(
            "events.one_space",
            "A program or a ticket gets the events of one space only.",
        )
        raise NotGrantedError(message)
    if call.service.is_shared:
        raise ConflictError(PERSONAL_ONLY)
    response = await _begin_events(call.request)
    try:
        async with asyncio.TaskGroup() as tasks:
            tasks.create_task(_keep_alive(response))
            await send_all_events(call, response.write)
    except* ConnectionError:
        pass  # the client has gone
    return response


async def _begin_events(request: web.Request) -> web.StreamResponse:
    response = web.StreamResponse(
        headers={"Content-Type": "text/event-stream", "Cache-Control": "no-store"}
    )
    await begin_stream(request, response)
    return response


async def _with_stored_events(
    call: ScopedCall, numbered: Numbered
) -> Sequence[Numbered]:
    """Return the event itself or, if it reports events lost in a restart, the node
    events that the store can replay.
    """
    lost, last = numbered.event, numbered.number
    if numbered.gap is None or not isinstance(lost, EventsLost):
        return (numbered,)
    after, program = lost.first - 1, program_of(call)
    stored = await call.service.read(
        lambda reader: reader.in_snapshot(
            lambda store: read_node_events(store, after, last, program)
        )
    )
    if stored is None:
        return (numbered,)
    found = [Numbered(number, event) for number, event in stored]
    if not numbered.gap.has_others:
        return found
    rest = EventsLost(lost.count - len(found), lost.first, nodes_follow=True)
    return [Numbered(last, rest), *found]


async def _keep_alive(response: web.StreamResponse) -> None:
    """Write a comment each minute, which also shows whether the client has gone."""
    while True:
        await asyncio.sleep(_KEEP_ALIVE_SECONDS)
        await response.write(b": still here\n\n")


def _event(call: ScopedCall, number: int, event: Any) -> bytes:
    if isinstance(event, EventsLost):
        data = msgspec.json.encode(event)
        return b"event: lost\ndata: " + data + b"\n\n"
    kind = event.type.encode()
    named = {
        "space": call.service.space,
        "origin": event.origin,
        **msgspec.to_builtins(event),
    }
    return b"id: %d\nevent: %b\ndata: %b\n\n" % (
        number,
        kind,
        msgspec.json.encode(named),
    )
