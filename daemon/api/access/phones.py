"""The routes by which a phone is paired, and by which it hands in its outbox."""

import asyncio
from collections.abc import AsyncIterator, Iterator
from contextlib import suppress
from datetime import UTC, datetime
from functools import partial
from http import HTTPStatus
from typing import TYPE_CHECKING, Annotated, Final, get_args

import msgspec
from aiohttp import web

from crdt.confidential import Confidential
from crdt.errors import (
    ConflictError,
    InvalidError,
    PeerError,
    RefusedError,
    decoder_message,
)
from crdt.graph.commands import AddNode, Executable, PutEdge
from crdt.store.database import Connection
from crdt.store.phones import Phone, read_erasure_tag, read_outcomes, read_taken
from daemon.access.phone_server.app_files import app_address, check_host, zipped_app
from daemon.access.phone_server.invitation import PhoneInvitationState
from daemon.access.phone_server.outbox import (
    MAX_ENTRY_BYTES,
    ArrangementKind,
    OutboxEntry,
    TakenEntry,
    is_next,
    read_entry,
    take_entry,
    undo_step,
)
from daemon.access.programs import NotGrantedError
from daemon.api.access.phone_arranging import take_arrangement
from daemon.api.files import key_of_file
from daemon.api.graph.arranging import MoveContent, move_files
from daemon.api.graph.daily_notes import creating_daily_note
from daemon.api.graph.links import LabelContent, relabel_node
from daemon.api.routing import Call, json_response, read_limited, route
from daemon.api.shapes import Request
from daemon.attachments.described import UNKNOWN_TYPE, file_metadata
from daemon.formats.markdown.attachments import ATTACHED, FILE_TYPE
from daemon.formats.timestamps import format_time
from fractality_client.messages import Message

if TYPE_CHECKING:
    from daemon.notes.link_tracking.requests import LinkRequest

_MOST_ADDRESSES: Final = 4
"""The maximum number of addresses in a QR code; more would make it hard to scan."""
_ZIP: Final = "application/zip"
_NO_HOST: Final = Message(
    "phone.no_app_address",
    "A phone installs the app from an HTTPS address, and none is set. A relay of your"
    " own can serve it: see 'fractality manual relay'. Or write the app with"
    " 'fractality phone files FOLDER', put the files on a web host that you trust, and"
    " give its address: fractality phone add --app URL",
)


class PhoneInvitationContent(Request, frozen=True):
    """The URL of the phone app; optional if one is already set."""

    app: Annotated[str, msgspec.Meta(max_length=256)] | None = None


class PhoneCode(Confidential, frozen=True):
    """A code with which one phone can ask to be paired."""

    app: str
    """The address from which the phone installs the app."""
    address: str
    """This device's address, which the user types on the phone with the code."""
    code: str
    link: str
    """The app's URL with the pairing code and this device's addresses."""
    qr: str
    """A QR code of `link`, as SVG."""
    expires_at: str


class PhoneInvitationDocument(msgspec.Struct, frozen=True):
    """The status of the latest invitation to pair a phone."""

    state: PhoneInvitationState
    """`asking` while a phone awaits confirmation; `over` if no code is valid."""
    name: str | None
    """The name of the phone that asks to pair, or was paired."""
    check: str | None
    """Six digits that this phone shows, too."""
    app: str | None


class PhoneHostsDocument(msgspec.Struct, frozen=True):
    """Where the person's relays serve the phone app."""

    items: list[str]
    """Each can be the `app` of an invitation, if the person trusts that relay."""


class PhoneConfirmation(Request, frozen=True):
    """The digits that the person has compared with those on the phone."""

    check: Annotated[str, msgspec.Meta(max_length=6)]


class OutboxDocument(msgspec.Struct, frozen=True):
    """The number of a phone's last outbox entry that is stored here, for one space."""

    taken: int
    skipped: list[int]
    """The numbers of recent entries that were not applied, or only in part."""


class ErasureTagDocument(msgspec.Struct, frozen=True):
    """Tells a phone whether the answers that it keeps may hold erased content."""

    tag: int
    """Another number after each erasure; 0 before the first one."""


@route("POST /v1/phones/invitation", "Get a code for a phone", {201: PhoneCode})
async def post_invitation(call: Call, body: PhoneInvitationContent) -> web.Response:
    """Return a new code for pairing a phone, and invalidate the previous one."""
    from daemon.sync.pairing.qr_code import svg

    phones = call.service.phones
    app = phones.app.address if body.app is None else app_address(body.app)
    if app is None:
        raise ConflictError(_NO_HOST, "app")
    if app != phones.app.address:
        await asyncio.to_thread(check_host, app)
        phones.app.keep(app)
        phones.app.address = app
    code, expires_ms = await phones.invite()
    addresses = phones.addresses()[:_MOST_ADDRESSES]
    link = f"{app}#pair={','.join((code, *addresses))}"
    found = PhoneCode(app, addresses[0], code, link, svg(link), format_time(expires_ms))
    return json_response(found, HTTPStatus.CREATED)


@route(
    "GET /v1/phones/invitation",
    "Get what has come of the code for a phone",
    {200: PhoneInvitationDocument},
)
async def get_invitation(call: Call) -> web.Response:
    """Return whether a phone asks to be paired."""
    phones = call.service.phones
    last = phones.invitation
    name = None if last.phone is None else last.phone.name
    state = last.state(call.service.wall_ms())
    found = PhoneInvitationDocument(state, name, last.check or None, phones.app.address)
    return json_response(found)


@route(
    "GET /v1/phones/hosts",
    "Find the phone app at the person's relays",
    {200: PhoneHostsDocument},
)
async def get_hosts(call: Call) -> web.Response:
    """Ask each relay with an HTTPS address for the app. This changes no setting."""
    return json_response(PhoneHostsDocument(await call.service.phones.apps_at_relays()))


@route("GET /v1/phones/app", "Download the phone app", {200: _ZIP})
async def get_app(_: Call) -> web.Response:
    """Return the files of the phone app, to put on a web host with HTTPS."""
    return web.Response(body=await asyncio.to_thread(zipped_app), content_type=_ZIP)


@route("POST /v1/phones", "Pair the phone that asks", {204: None})
async def post_phone(call: Call, body: PhoneConfirmation) -> web.Response:
    """Pair the phone that shows these digits. To unpair it, delete its session."""
    await call.service.phones.confirm(body.check)
    return web.Response(status=HTTPStatus.NO_CONTENT)


@route("DELETE /v1/phones/invitation", "End the code for a phone", {204: None})
async def delete_invitation(call: Call) -> web.Response:
    """Invalidate the pairing code, and refuse a phone that awaits confirmation."""
    call.service.phones.cancel()
    return web.Response(status=HTTPStatus.NO_CONTENT)


@route(
    "PUT /v1/phones/{id}/spaces/{space_id}",
    "Let a phone use a shared space",
    {204: None},
)
async def put_phone_space(call: Call) -> web.Response:
    """Let a phone do in a shared space what this device's role allows."""
    access = call.service.access
    space = await call.service.spaces.get(call.path["space_id"])
    access.phones.allow(call.path["id"], space.id, is_allowed=True)
    call.service.spaces.tell_change()
    await access.store()
    return web.Response(status=HTTPStatus.NO_CONTENT)


@route(
    "DELETE /v1/phones/{id}/spaces/{space_id}",
    "Take a shared space from a phone",
    {204: None},
)
async def delete_phone_space(call: Call) -> web.Response:
    """Refuse a phone a shared space from now on, and end its open requests."""
    access = call.service.access
    access.phones.allow(call.path["id"], call.path["space_id"], is_allowed=False)
    call.service.spaces.tell_change()
    access.cut_off(call.path["id"], call.request.transport)
    await access.store()
    return web.Response(status=HTTPStatus.NO_CONTENT)


@route(
    "GET /v1/phones/outbox",
    "Get how much of a phone's outbox is taken",
    {200: OutboxDocument},
    phones=True,
)
async def get_outbox(call: Call) -> web.Response:
    """Return the number of the asking phone's last entry that is on the disk."""
    return json_response(await _progress(call))


@route(
    "POST /v1/phones/outbox",
    "Hand in the next entry of a phone's outbox",
    {200: OutboxDocument},
    stream="application/octet-stream",
    phones=True,
)
async def post_outbox(call: Call) -> web.Response:
    """Apply a phone's signed offline change, if it is the next in its outbox."""
    service, phone = call.service, _phone(call)
    signed = await read_limited(call.request, MAX_ENTRY_BYTES)
    service.owner.check_writable()
    space = service.space if service.is_shared else ""
    try:
        entry, file = await asyncio.to_thread(read_entry, phone, signed, space)
    except PeerError as error:
        raise InvalidError("entry", decoder_message(error)) from None
    async with service.phones.taking:
        if await service.owner.run(partial(is_next, phone=phone, entry=entry)):
            if entry.kind in get_args(ArrangementKind):
                await take_arrangement(call, phone, entry)
            else:
                await _take_content(call, phone, entry, file)
    return json_response(await _progress(call))


async def _take_content(
    call: Call, phone: Phone, entry: OutboxEntry, file: bytes
) -> None:
    """Apply an entry that writes a note, and derive the note's edges."""
    service = call.service
    files = [await _file(call, entry, file)] if entry.kind == "file" else []

    def further(key: str) -> Iterator[Executable]:
        for node in files:
            yield from (node, PutEdge(key, node.key, ATTACHED))

    day = entry.day or datetime.fromtimestamp(service.wall_ms() / 1000, UTC).date()
    daily = partial(creating_daily_note, call, day, entry.name, entry.text)

    def take(request: LinkRequest) -> TakenEntry:
        replica, now_ms = request.linker.replica, request.now_ms
        taken = take_entry(replica, phone, entry, further, now_ms, daily=daily)
        if taken.is_newcomer:
            request.admit([taken.key])
        return taken

    if entry.kind == "label" and not entry.name:
        await _relabel(call, entry.key, entry.label)  # while it has its former label
    run, step = service.wikilinks.run, undo_step(phone, entry)
    taken = await run(take, step)
    key = taken.key
    if entry.kind == "text":
        await service.wikilinks.link_edited(key, entry.read, placeholders=True)
    elif entry.kind == "thought":
        await service.wikilinks.link_new(key, entry.label, step, placeholders=False)
    elif entry.kind == "daily":
        await run(lambda each: each.link_created(key), step)
    elif entry.kind == "property" and (former := taken.former):
        await run(lambda each: each.follow_properties(former), step)
    elif entry.kind == "label" and entry.name:
        await _rename_file(call, key, entry.name)


async def _rename_file(call: Call, key: str, name: str) -> None:
    """Rename a node's file. A name that is refused becomes its label instead."""
    try:
        await move_files(call, MoveContent(keys=(key,), name=name))
    except RefusedError:
        await _relabel(call, key, name)


async def _relabel(call: Call, key: str, label: str) -> None:
    with suppress(RefusedError):
        await relabel_node(call, key, LabelContent(label=label, links=True))


@route(
    "GET /v1/phones/erasures",
    "Get a number that changes with each erasure",
    {200: ErasureTagDocument},
    phones=True,
)
async def get_erasure_tag(call: Call) -> web.Response:
    """Return a number that changes with each erasure, to invalidate phones' caches."""
    tag = await call.service.owner.run(lambda each: each.read_store(read_erasure_tag))
    return json_response(ErasureTagDocument(tag))


async def _file(call: Call, entry: OutboxEntry, file: bytes) -> AddNode:
    """Store the file of a phone's outbox entry; return the command that adds
    its node.
    """

    async def whole() -> AsyncIterator[bytes]:
        yield file

    added, name = await call.service.files.add(whole()), entry.name.strip() or "file"
    metadata = file_metadata(added, entry.type or UNKNOWN_TYPE)
    return AddNode(key_of_file(call, name, added.hash), name, FILE_TYPE, metadata)


async def _progress(call: Call) -> OutboxDocument:
    phone = _phone(call)

    def read(store: Connection) -> OutboxDocument:
        skipped = read_outcomes(store, phone).skipped
        return OutboxDocument(read_taken(store, phone), skipped)

    return await call.service.owner.run(lambda replica: replica.read_store(read))


def _phone(call: Call) -> Phone:
    if not isinstance(call.holder, Phone):
        message = Message("phone.outbox_only_for_phones", "Only a phone has an outbox.")
        raise NotGrantedError(message)
    return call.holder
