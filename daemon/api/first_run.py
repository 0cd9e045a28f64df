"""The routes by which a browser gives an empty home its device.

They are served with the others once there is a device, too. Then `GET` says so, and the
others refuse.
"""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from http import HTTPStatus
from typing import Annotated, Final

import msgspec
from aiohttp import web

from crdt.confidential import Confidential
from crdt.errors import ConflictError, DamagedError, InvalidError, WrongKeyError
from crdt.ids import SpaceId, parse_id
from crdt.keys.identity import check_name
from crdt.store.key_sources import KeySource
from daemon.api.devices.pairing import MAX_WAIT_SECONDS
from daemon.api.problems import ProblemError
from daemon.api.routing import Call, json_response, route
from daemon.api.shapes import Request
from daemon.core.home.paused_parts import PausedPart
from daemon.core.home.setup import InitResult, machine_name
from daemon.formats.timestamps import format_time
from daemon.sync.pairing.afar import parse_place
from daemon.sync.pairing.joining import PairingLostError
from daemon.sync.pairing.joining_home import JoinResult
from daemon.system.first_run.first_run import (
    HAS_DEVICE,
    DeviceWishes,
    FirstRun,
    SetupState,
    ready_status,
)
from daemon.system.first_run.restored_files import FoundAttachments
from daemon.system.first_run.restored_spaces import RestoredSpace
from fractality_client.messages import message_of
from fractality_client.shapes import WithMessages
from transport.pairing.invitation_text import parse_pasted

_FIELDS: Final = {"phrase": "words", "id": "belongs_to"}
"""Maps the field names in errors to the field names of these routes."""


class DamageDocument(msgspec.Struct, frozen=True):
    """The automatic backup that can replace a damaged store."""

    backed_up_at: str
    needs_words: bool
    """Whether restoring it takes the recovery phrase; if not, send empty `words`."""


class SetupDocument(WithMessages, frozen=True):
    """Whether this home has its device."""

    state: SetupState
    """`empty`: choose a way. `making`: wait. `starting`: the device is complete, and
    the daemon starts to serve it. `ready`: use the other routes. `locked`: a browser
    must send the passphrase or the recovery phrase. `damaged`: restore the backup."""
    detail: str
    """The setup's state and current activity, as a sentence."""
    revision: int
    name: str
    """The name that the device gets if you send none: that of the machine."""
    key_sources: list[KeySource]
    """The available places for the store's key; the first is the default. While it is
    locked: `passphrase`, or `keyring` if that has lost the key."""
    damage: DamageDocument | None = None


class SetupQuery(Request, frozen=True):
    """Whether to wait for a change of the state (long polling)."""

    after: int | None = None
    """Answer as soon as the revision differs from this one."""
    wait: Annotated[float, msgspec.Meta(ge=0, le=MAX_WAIT_SECONDS)] = 0.0
    """Longest time to wait, in seconds."""
    space: str | None = None


class WordsDocument(Confidential, frozen=True):
    """The 24 words of a new person. They are shown once, and not stored."""

    shown: str
    """The id of this recovery phrase, to send back with the confirming words."""
    words: list[str]
    asked: list[int]
    """The numbers of the words to ask the person for, counted from 1."""


class DeviceContent(Confidential, Request, frozen=True, kw_only=True):
    """How the new device is to be named, and its store to be locked."""

    name: str | None = None
    key_source: KeySource | None = None
    """Where to keep the key of the store; without it, the program chooses."""
    passphrase: str | None = None
    """Locks the store. It is asked for at each start."""

    def wishes(self) -> DeviceWishes:
        """Return the options for the new device; raises `InvalidError` for a
        bad name.
        """
        if self.name is not None:
            check_name(self.name, "name")
        return DeviceWishes(self.name, self.key_source, self.passphrase)


class FoundingContent(DeviceContent, frozen=True, kw_only=True):
    """The recovery phrase words that the user retyped, to create a new identity."""

    shown: str
    answers: list[str]
    """The requested words of the recovery phrase, in the order of `asked`."""


class NewcomerContent(DeviceContent, frozen=True, kw_only=True):
    """The code that another device of the person shows."""

    code: str
    """The code as it was typed, or the link in the QR code."""
    endpoint: str | None = None
    """Address of the other device or its relay; else the local network is searched."""


class RestoreContent(DeviceContent, frozen=True, kw_only=True):
    """The words that open a backup."""

    words: str
    file: str | None = None
    """Path of the backup on this machine; without it, the one that was sent."""


class RecoveryContent(DeviceContent, frozen=True, kw_only=True):
    """The recovery phrase, and the device, relay or transfer folder to recover from."""

    words: str
    place: str
    """Address of another device or a relay, or path of a transfer folder."""
    belongs_to: str | None = None
    """Id of the space, if the place has several with the name of the person."""


class MadeDocument(msgspec.Struct, frozen=True):
    """The new device. The daemon begins to serve it at once."""

    person: str
    device: str
    key_source: KeySource
    paused: Sequence[PausedPart] = ()
    """The features that stay paused after a restore or a recovery."""
    attachments: FoundAttachments | None = None
    """The intact, missing and damaged attachments of a restored backup."""
    spaces: Sequence[RestoredSpace] = ()
    """The shared spaces of a restored backup."""


@route(
    "GET /v1/setup", "Find out whether this home has its device", {200: SetupDocument}
)
async def get_setup(call: Call, query: SetupQuery) -> web.Response:
    """Return the state of the home, at once or after its next change."""
    first_run, key_sources = call.service.first_run, list[KeySource]()
    status = ready_status() if first_run is None else first_run.status()
    if first_run is not None:
        if query.after is not None:
            status = await first_run.wait_changed(query.after, query.wait)
        if status.state is SetupState.EMPTY:
            key_sources += await first_run.key_sources()
    if (unlocking := call.service.unlocking) is not None:
        status = await unlocking.wait_changed(query.after, query.wait)
        key_sources.append(unlocking.source)
    damage = None
    if first_run is not None and (damaged := first_run.damaged) is not None:
        time = format_time(damaged.backups[0].time_ms)
        damage = DamageDocument(time, damaged.needs_words)
    state, told, revision = status.state, status.told, status.revision
    return json_response(
        SetupDocument(state, told, revision, machine_name(), key_sources, damage)
    )


@route(
    "POST /v1/setup/words", "Show the 24 words of a new person", {201: WordsDocument}
)
async def post_words(call: Call) -> web.Response:
    """Return the 24 words of a new person, and which of them to ask for."""
    shown = _first_run(call).show_words()
    document = WordsDocument(shown.id, shown.words.split(), list(shown.asked))
    return json_response(document, HTTPStatus.CREATED)


@route(
    "POST /v1/setup/confirm",
    "Make a new person who has the words that were shown",
    {201: MadeDocument},
)
async def confirm_words(call: Call, body: FoundingContent) -> web.Response:
    """Create a person and this device, if the retyped recovery words are right."""
    wishes, first_run = body.wishes(), _first_run(call)
    return _made(await first_run.found(body.shown, body.answers, wishes))


@route(
    "POST /v1/setup/start",
    "Make a new person who confirms the recovery phrase later",
    {201: MadeDocument},
)
async def start_unconfirmed(call: Call, body: DeviceContent) -> web.Response:
    """Create a person and this device; confirm later at `/v1/recovery-phrase`."""
    wishes, first_run = body.wishes(), _first_run(call)
    return _made(await first_run.start(wishes))


@route(
    "POST /v1/setup/join",
    "Make this home a device of the person who shows a code",
    {201: MadeDocument},
)
async def join_by_code(call: Call, body: NewcomerContent) -> web.Response:
    """Make this a device of the person who shows the code."""
    link, given, wishes = parse_pasted(body.code), body.endpoint, body.wishes()
    address = None if given is None else parse_place(given, "endpoint")
    try:
        joined = await _first_run(call).join(link, address, wishes)
    except PairingLostError as error:
        raise ProblemError(HTTPStatus.SERVICE_UNAVAILABLE, message_of(error)) from None
    return _made(joined)


@route(
    "PUT /v1/setup/backup",
    "Send a backup that is to be restored",
    {204: None},
    stream="application/octet-stream",
)
async def put_backup(call: Call) -> web.Response:
    """Upload a backup, which a later request restores with the recovery phrase."""
    await _first_run(call).keep_backup(call.request.content.iter_any())
    return web.Response(status=HTTPStatus.NO_CONTENT)


@route("POST /v1/setup/restore", "Make a new device from a backup", {201: MadeDocument})
async def restore_backup(call: Call, body: RestoreContent) -> web.Response:
    """Make a new device from a backup."""
    wishes, first_run = body.wishes(), _first_run(call)
    with _words_explained():
        made, found, spaces = await first_run.restore(body.file, body.words, wishes)
    document = MadeDocument(
        made.person, made.device, made.key_source, made.paused, found, spaces
    )
    return json_response(document, HTTPStatus.CREATED)


@route(
    "POST /v1/setup/recover",
    "Make a new device with the words and what another place has",
    {201: MadeDocument},
)
async def recover_by_words(call: Call, body: RecoveryContent) -> web.Response:
    """Create this device from the recovery phrase and a device, relay or folder."""
    wishes, given = body.wishes(), body.belongs_to
    with _words_explained():
        space = None if given is None else SpaceId(parse_id(given))
        return _made(
            await _first_run(call).recover(body.place, body.words, space, wishes)
        )


def _first_run(call: Call) -> FirstRun:
    if call.service.first_run is None:
        raise ConflictError(HAS_DEVICE)
    return call.service.first_run


@contextmanager
def _words_explained() -> Iterator[None]:
    """Attribute errors about the recovery phrase or the backup to their
    request field.
    """
    try:
        yield
    except InvalidError as error:
        field = _FIELDS.get(error.field, error.field)
        raise InvalidError(field, error.detail) from None
    except WrongKeyError as error:
        raise InvalidError("words", message_of(error)) from None
    except DamagedError as error:
        raise InvalidError("file", message_of(error)) from None


def _made(made: InitResult | JoinResult) -> web.Response:
    paused = made.paused if isinstance(made, InitResult) else ()
    document = MadeDocument(made.person, made.device, made.key_source, paused)
    return json_response(document, HTTPStatus.CREATED)
