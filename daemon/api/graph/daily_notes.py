"""Routes of the note of a day, and of templates."""

import secrets
from datetime import date
from http import HTTPStatus
from typing import TYPE_CHECKING, Annotated, Any

import msgspec
from aiohttp import web

from crdt.errors import InvalidError
from crdt.graph.commands import PutUnlisted
from crdt.graph.limits import check_metadata
from crdt.graph.pins import encode_template
from crdt.graph.records import LAND_KEY
from crdt.ids import NodeKey
from crdt.store.programs import Program
from daemon.api import shapes
from daemon.api.graph.batch import REQUEST_BYTES
from daemon.api.graph.nodes import document
from daemon.api.program_calls import check_right
from daemon.api.routing import Call, ScopedCall, json_response, route
from fractality_client.messages import Message

if TYPE_CHECKING:
    from daemon.notes.link_tracking.requests import LinkRequest


class DailyNoteContent(shapes.Request, frozen=True):
    """A day, and what its note has if it is made now."""

    day: date
    body: str = ""
    metadata: dict[str, Any] = msgspec.field(default_factory=dict)
    name: Annotated[str, msgspec.Meta(max_length=1000, pattern=r"\S")] | None = None
    """The day in the `format` of `GET /v1/daily-notes/template`. It is needed
    only if that has more than the numbers of year, month and day."""


class DailyTemplate(shapes.Request, frozen=True):
    """The thought whose text and properties a new daily note gets."""

    key: str | None
    """Null for none. Then a note `templates/daily…` is taken, if there is one."""


class DailyTemplateDocument(DailyTemplate, frozen=True, omit_defaults=True):
    """The template, and how daily notes are named."""

    format: str | None = None
    """The vault's format of their names, in the notation of Moment.js."""
    names: list[str] = msgspec.field(default_factory=list)
    """Some names in their folder, which tell the locale of `format`."""


class TemplateEntry(msgspec.Struct, frozen=True):
    """A note that can be inserted into others."""

    key: str
    name: str
    """Its path in the folder of templates, without `.md`."""


class TemplateList(msgspec.Struct, frozen=True):
    """The templates, and the vault's settings for them."""

    items: list[TemplateEntry]
    folder: str
    date_format: str
    """Of `{{date}}`, in the notation of Moment.js; empty if the vault has none."""
    time_format: str
    """The same for `{{time}}`."""


@route(
    "POST /v1/daily-notes",
    "Get the note of a day, or make it",
    {200: shapes.NodeDocument, 201: shapes.NodeDocument},
    programs="read",
    phones=True,
)
async def post_daily_note(call: ScopedCall, body: DailyNoteContent) -> web.Response:
    """Return the note of a day. One that exists is not changed.

    To create it, a program needs the right to write.
    """
    check_metadata(body.metadata)
    service, step = call.service, secrets.token_bytes(REQUEST_BYTES)
    synced = {each.source for each in service.notes_folders.reports()}

    def check_creation(is_named: bool) -> None:  # noqa: FBT001
        if not isinstance(call.holder, Program):
            return
        check_right(call.holder, "write")
        if not is_named:
            detail = Message(
                "daily.name_needed",
                "is needed, because the vault names its daily notes with words or"
                " weeks. Or open the note in the web app first",
            )
            raise InvalidError("name", detail)

    def find(request: "LinkRequest") -> tuple[NodeKey, bool]:
        from daemon.notes.daily_notes import WantedDay, find_or_create  # slow to load

        key, is_created = find_or_create(
            request.linker.replica,
            WantedDay(body.day, body.body, body.metadata, body.name),
            synced=synced,
            now_ms=request.now_ms,
            request=step,
            scope=request.scope,
            check_creation=check_creation,
        )
        if is_created:
            request.link_created(key)
        return key, is_created

    key, is_created = await service.wikilinks.run(find, step)
    node = service.reader.node(key)
    status = HTTPStatus.CREATED if is_created else HTTPStatus.OK
    return json_response(document(call, node), status)


@route(
    "GET /v1/daily-notes/template",
    "Get the template of daily notes",
    {200: DailyTemplateDocument},
    programs="read",
    phones=True,
)
async def get_template(call: ScopedCall) -> web.Response:
    """Return the thought that the person has chosen, or the vault's own template."""
    # It is slow to load.
    from daemon.notes.daily_notes import (
        chosen_template,
        daily_place,
        default_template,
        sample_names,
    )

    def read(request: "LinkRequest") -> DailyTemplateDocument:
        replica, scope = request.linker.replica, request.scope
        place = daily_place(replica)
        node = chosen_template(replica) or default_template(replica, place)
        key = node.key if node and scope.has(node) else None
        form = place.settings.daily_format if place else ""
        if not (place and form):
            return DailyTemplateDocument(key)
        return DailyTemplateDocument(key, form, sample_names(replica, place, scope))

    return json_response(await call.service.wikilinks.run(read))


@route(
    "PUT /v1/daily-notes/template",
    "Choose the template of daily notes",
    {204: None},
    phones=True,
)
async def put_template(call: Call, body: DailyTemplate) -> web.Response:
    """Choose a thought as the template, on all devices."""
    if body.key is not None:
        call.service.reader.node(body.key)
    change = encode_template(body.key)
    await call.service.owner.write(PutUnlisted(key=LAND_KEY, metadata=change))
    return web.Response(status=HTTPStatus.NO_CONTENT)


@route("GET /v1/templates", "List the templates", {200: TemplateList}, phones=True)
async def get_templates(call: Call) -> web.Response:
    """Return the notes in Obsidian's folder of templates, or else in `Templates`."""
    from daemon.notes.templates import USUAL_FOLDER, find_templates  # slow to load

    def read(request: "LinkRequest") -> TemplateList:
        found = find_templates(request.linker.replica)
        items = [TemplateEntry(key, name) for name, key in found.keys_by_name]
        vault = found.settings
        folder = vault.templates or USUAL_FOLDER
        return TemplateList(items, folder, vault.date_format, vault.time_format)

    return json_response(await call.service.wikilinks.run(read))
