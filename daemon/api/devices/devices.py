"""Routes of the person's devices: list, rename and remove them, and sync with them."""

from http import HTTPStatus
from typing import Final, Literal

import msgspec
from aiohttp import web

from crdt.confidential import Confidential
from crdt.errors import InvalidError
from crdt.ids import DeviceId, format_id, parse_id
from crdt.roster.member_names import name_of_device
from daemon.api.attention_shapes import AttentionDocument, attention_document
from daemon.api.devices.outer_address import OuterDocument, outer_document
from daemon.api.routing import Call, json_response, route
from daemon.api.shapes import Request
from daemon.attachments.delivery import SyncAttachments
from daemon.formats.timestamps import format_time
from daemon.spaces.person import PersonSpaces
from daemon.spaces.revoking import invited_by, outrank_revoked, pending_revocations
from daemon.sync.devices.file_status import AttachmentCounts
from daemon.sync.devices.report import DeviceReport
from fractality_client.messages import Message
from fractality_client.shapes import WithMessages

_REVOKE_SECONDS: Final = 20.0
_SETTLE_SECONDS: Final = 2.0


class NamedId(msgspec.Struct, frozen=True):
    """A person or device."""

    id: str
    name: str


class DeviceDocument(WithMessages, frozen=True):
    """A device of the person, and whether it is in sync with this one."""

    id: str
    name: str
    role: str
    is_this: bool
    """Whether it is this device, which answers the request."""
    is_removed: bool
    online: bool
    link: str | None
    pending_out: int
    """Number of envelopes that it has not acknowledged as durable."""
    pending_in: int
    """Number of envelopes that it has and this device lacks."""
    last_ack: str | None
    safe: bool
    """Whether it has durably stored all changes and attachments of this device. For a
    relay, only changes count."""
    digest_equal: bool
    """Whether both devices show the same graph."""
    cause: str | None
    """The reason why it is not in sync, for people."""
    fix: str | None
    """Advice on how to get the device in sync."""
    version: str | None
    """The device's Fractality version; null if not reported since this one started."""
    through: str | None = None
    """Without a connection: the relay or folder at which it confirmed being in sync."""
    unknown_to: list[str] = msgspec.field(default_factory=list)
    """Of a relay added here: names of the devices that may not know it yet."""
    keeps_confirmations: bool | None = None
    """True for a connected relay."""
    attachments: AttachmentCounts = AttachmentCounts()


class RevokedInSpace(msgspec.Struct, frozen=True):
    """The progress of removing a revoked personal device from one shared space."""

    id: str
    name: str
    pending: list[AttentionDocument]
    """The obstacles to the removal; empty if no revoked device is left in the space."""
    invited: list[str]
    """Other people's devices that the revoked device added; they stay."""


class RevokedDevice(DeviceDocument, frozen=True):
    """A device that has just been removed."""

    paired: list[str] = msgspec.field(default_factory=list)
    """The person's other devices that the removed device paired; they stay."""
    spaces: list[RevokedInSpace] = msgspec.field(default_factory=list)
    circles: list[NamedId] = msgspec.field(default_factory=list)
    """The person's circles. They refuse the device, but it has the person's keys."""


class DeviceList(msgspec.Struct, frozen=True):
    """Every device of the person, removed ones last."""

    items: list[DeviceDocument]
    next: None = None


class PeerDocument(msgspec.Struct, frozen=True):
    """Another device, with its link and its addresses."""

    id: str
    name: str
    link: str | None
    rtt_ms: float | None
    bytes_out: int
    bytes_in: int
    addresses: list[str]
    """Addresses at which this device looks for it, the best first."""


class PeerList(msgspec.Struct, frozen=True):
    """The devices with which this one tries to keep a link."""

    items: list[PeerDocument]
    outer: OuterDocument
    """Where this device is reached from other networks."""
    next: None = None


class DevicePatch(Request, frozen=True):
    """The new name of a device."""

    name: str


class RemovalPhrase(Confidential, Request, frozen=True):
    """The recovery phrase that signs a removal. It is not stored."""

    words: str


class PeerAddress(Request, frozen=True):
    """An address at which to look for other devices, `host:port`."""

    address: str


class SyncWish(Request, frozen=True):
    """Whether to pause or resume syncing; without `paused`, neither changes."""

    paused: bool | None = None
    wait: bool = False
    """Answer when notes folders are read and relays and folders have everything, or
    cannot get it; at the latest after 20 s."""
    rescan: bool = True
    """With `wait`: whether to scan the notes folders anew, or await the last scan."""
    all_spaces: bool = False
    """With `paused`, in the personal space: the open shared spaces follow. One that was
    paused by itself, or by a restore, stays paused."""


class SyncPlan(WithMessages, frozen=True):
    """What happens next with one device."""

    id: str
    name: str
    plan: str


class SyncPlace(WithMessages, frozen=True):
    """The result of sending pending changes to a relay or a transfer folder."""

    kind: Literal["relay", "folder"]
    name: str
    """The address or the path."""
    complete: bool
    """Whether it durably has all that this device had when it was asked."""
    busy: bool
    """Whether changes are still being sent; if so, repeat the request."""
    cause: str | None
    fix: str | None


class SyncNotesFolder(WithMessages, frozen=True):
    """The result of a full scan of a notes folder."""

    path: str
    complete: bool
    """Whether all files saved before the request are in the graph."""
    busy: bool
    """Whether it is still being read: ask again."""
    cause: str | None
    fix: str | None


class SyncAnswer(msgspec.Struct, frozen=True):
    """Whether syncing is paused, and what happens next with each device."""

    paused: bool
    devices: list[SyncPlan]
    places: list[SyncPlace] = []
    """Only with `wait`."""
    notes_folders: list[SyncNotesFolder] = []
    """Only with `wait`."""
    attachments: SyncAttachments | None = None
    """Only with `wait`."""


def device_document(report: DeviceReport) -> DeviceDocument:
    return DeviceDocument(
        id=format_id(report.device),
        name=report.name,
        role=report.role,
        is_this=report.is_this,
        is_removed=report.is_removed,
        online=report.link is not None,
        link=report.link,
        pending_out=report.pending_out,
        pending_in=report.pending_in,
        last_ack=None
        if report.last_ack_ms is None
        else format_time(report.last_ack_ms),
        safe=report.is_safe,
        digest_equal=report.is_digest_equal,
        cause=report.cause,
        fix=report.fix,
        version=report.version,
        through=report.through,
        unknown_to=list(report.unknown_to),
        keeps_confirmations=True if report.role == "relay" and report.link else None,
        attachments=report.files,
    )


@route(
    "GET /v1/devices", "List the devices of the person", {200: DeviceList}, phones=True
)
async def list_devices(call: Call) -> web.Response:
    """Return every device of the person."""
    await call.service.peering.inventory.settle()
    found = call.service.devices.devices()
    return json_response(DeviceList([device_document(each) for each in found]))


@route("PATCH /v1/devices/{id}", "Rename a device", {200: DeviceDocument})
async def patch_device(call: Call, body: DevicePatch) -> web.Response:
    """Give a device another name."""
    device, name = device_of(call), body.name
    member = call.service.mesh.view.member_name(device)
    if member is not None:
        name = name_of_device(member, name.removeprefix(f"{member}, "))
    report = await call.service.devices.rename(device, name)
    return json_response(device_document(report))


@route("DELETE /v1/devices/{id}", "Remove a device permanently", {200: RevokedDevice})
async def delete_device(call: Call) -> web.Response:
    """Remove a device permanently, a personal one from the shared spaces too."""
    return await _revoke(call, None)


@route(
    "POST /v1/devices/{id}/removal",
    "Remove a device with the recovery phrase",
    {200: RevokedDevice},
)
async def post_removal(call: Call, body: RemovalPhrase) -> web.Response:
    """Remove a device so that it cannot undo that, even if it has removed this one."""
    return await _revoke(call, body.words)


async def _revoke(call: Call, words: str | None) -> web.Response:
    service, device = call.service, device_of(call)
    document = device_document(await service.devices.revoke(device, words=words))
    revoked = RevokedDevice(**msgspec.structs.asdict(document))
    if not service.is_shared and not service.mesh.view.is_relay(device):
        await service.circles.remove_own_devices()
        await service.coordinator.wait_settled(_REVOKE_SECONDS)
        if words is not None:
            async with service.coordinator.changing() as person:
                await outrank_revoked(person, device, words)
            await service.coordinator.wait_settled(_REVOKE_SECONDS)
        person = service.coordinator.person
        revoked.paired.extend(invited_by(person, service, device))
        spaces = {*person.elsewhere(), *(each.id for each in service.spaces.held)}
        revoked.spaces.extend(_revoked_in(person, e, device) for e in sorted(spaces))
        active = (each for each in service.circles.all() if each.is_active)
        revoked.circles.extend(NamedId(each.id.hex(), each.name) for each in active)
    return json_response(revoked)


def _revoked_in(person: PersonSpaces, space: str, device: DeviceId) -> RevokedInSpace:
    opened, name = person.opened(space), person.space_name(space)
    pending = pending_revocations(person, space, opened)
    return RevokedInSpace(
        space,
        name,
        [attention_document(each, space, name) for each in pending],
        invited_by(person, opened, device) if opened else [],
    )


@route("GET /v1/peers", "List the links to other devices", {200: PeerList})
async def list_peers(call: Call) -> web.Response:
    """Return the links to other devices and their addresses."""
    files = call.service.files.exchange
    return json_response(
        PeerList(
            [
                PeerDocument(
                    id=format_id(each.device),
                    name=each.name,
                    link=each.link,
                    rtt_ms=each.rtt_ms,
                    bytes_out=each.bytes_out + files.piped_out[each.device],
                    bytes_in=each.bytes_in + files.piped_in[each.device],
                    addresses=list(each.addresses),
                )
                for each in call.service.devices.peers()
            ],
            outer_document(call.service.mesh.outer),
        )
    )


@route(
    "POST /v1/peers",
    "Add an address at which to look for other devices",
    {202: PeerAddress},
)
async def post_peer(call: Call, body: PeerAddress) -> web.Response:
    """Add an address at which to look for other devices."""
    address = call.service.devices.try_address(body.address)
    return json_response(PeerAddress(address), HTTPStatus.ACCEPTED)


@route(
    "POST /v1/sync",
    "Sync with all devices now; pause or resume syncing",
    {200: SyncAnswer},
)
async def post_sync(call: Call, body: SyncWish) -> web.Response:
    """Connect to every device now, and return what happens next with each."""
    devices = call.service.devices
    if body.paused is not None:
        await call.service.spaces.all()  # some may still be opening
        devices.pause(is_paused=body.paused)
        others = call.service.covered_spaces()[1:] if body.all_spaces else ()
        for shared in others:
            shared.mesh.pause(is_paused=body.paused, with_all=True)
        for space in (call.service, *others):
            await space.mesh.pause_saved()
    if body.rescan or not body.wait:  # a repeated request must not end each backoff
        devices.sync_now()
    call.service.peering.folders.sync_now()
    handover = call.service.peering.handover
    handed, read = (
        await handover.for_person(rescan=body.rescan) if body.wait else ([], [])
    )
    if body.wait:  # the changes of moved notes follow them
        await call.service.coordinator.wait_settled(_SETTLE_SECONDS)
    notes = [SyncNotesFolder(e.path, e.is_read, e.is_busy, *e.trouble) for e in read]
    places = [
        SyncPlace(each.kind, each.name, each.has_all, each.is_busy, *each.trouble)
        for each in handed
    ]
    plans = [
        SyncPlan(format_id(each.device), each.name, each.plan)
        for each in devices.plans()
    ]
    files = call.service.peering.delivery.progress() if body.wait else None
    return json_response(SyncAnswer(devices.is_paused, plans, places, notes, files))


def device_of(call: Call) -> DeviceId:
    """Return the device that the path names, or raise `InvalidError`."""
    try:
        return DeviceId(parse_id(call.path["id"]))
    except InvalidError:
        raise InvalidError(
            "id", Message("device.invalid_id", "must be a device id of 26 characters")
        ) from None
