"""Routes of the note of a day, and of templates."""

import asyncio
import os
import secrets
from datetime import UTC, date, datetime, timedelta, timezone
from functools import partial
from http import HTTPStatus
from typing import TYPE_CHECKING, Annotated, Any, Final

import msgspec
from aiohttp import web

from crdt.errors import NotFoundError
from crdt.graph.commands import Executable, PutBody, PutNode, PutUnlisted
from crdt.graph.limits import check_metadata
from crdt.graph.origin import shown_metadata
from crdt.graph.pins import encode_template
from crdt.graph.records import SHARED_STATE_KEY, Node
from crdt.graph.scope import EVERYTHING
from crdt.ids import MAX_BODY_BYTES, NodeKey
from crdt.properties.property_lines import shown_fields, with_fields
from crdt.read_model.graph_view import body_text
from crdt.replica.replica import Replica
from crdt.store.programs import Program
from daemon.api import shapes
from daemon.api.graph.batch import REQUEST_BYTES
from daemon.api.graph.node_documents import document
from daemon.api.program_calls import check_right
from daemon.api.routing import Call, ScopedCall, json_response, route
from daemon.core.home.config import system_language
from fractality_client.messages import Message

if TYPE_CHECKING:
    from daemon.notes.link_tracking.requests import LinkRequest

_COMING_DAYS: Final = 14
_Language = Annotated[str, msgspec.Meta(max_length=50)]


class Whereabouts(shapes.Request, frozen=True, kw_only=True):
    """The clock and the languages of the person, for the dates in a template."""

    utc_offset: Annotated[int, msgspec.Meta(gt=-1440, lt=1440)] | None = None
    """In minutes east of Greenwich; by default that of the daemon."""
    languages: Annotated[tuple[_Language, ...], msgspec.Meta(max_length=50)] = ()
    """Such as `de-AT`, the preferred one first; by default that of the daemon."""


class DailyNoteContent(Whereabouts, frozen=True):
    """The day of a daily note, and its content in case it has to be created."""

    day: date
    body: str = ""
    """The text of its file. Without it and `metadata`, it gets the filled template."""
    metadata: dict[str, Any] = msgspec.field(default_factory=dict)
    name: Annotated[str, msgspec.Meta(max_length=1000, pattern=r"\S")] | None = None
    """The note's name; by default the day in the vault's date format."""


class DayQuery(shapes.Request, frozen=True):
    """The day of a daily note."""

    day: date


class ComingDaysQuery(shapes.Request, frozen=True):
    """The first day for which a phone prepares a daily note."""

    day: date
    utc_offset: Annotated[int, msgspec.Meta(gt=-1440, lt=1440)] | None = None
    language: _Language = "en"
    space: str | None = None


class ComingDailyNote(msgspec.Struct, frozen=True):
    """The note of a day as it is, or as it would be created."""

    day: date
    key: str
    name: str
    """Its path in the folder of daily notes, without `.md`."""
    source: shapes.NodeSource | None = None
    text: str | None = None
    """The filled template; null if the note exists."""
    body: str = ""
    """The `text` without its front matter, which is `metadata`."""
    metadata: dict[str, Any] = msgspec.field(default_factory=dict)


class ComingDailyNotes(msgspec.Struct, frozen=True):
    """The daily notes of the next two weeks."""

    items: list[ComingDailyNote]


class TemplateUse(Whereabouts, frozen=True):
    """The note into which a template is inserted."""

    title: Annotated[str, msgspec.Meta(max_length=10_000)]


class InsertedText(shapes.Request, frozen=True):
    """A text to insert into a note."""

    text: str


class DailyTemplate(shapes.Request, frozen=True):
    """The thought whose text and properties a new daily note gets."""

    key: str | None
    """The template's key. Null selects the vault's own or, outside a vault, a note
    `templates/daily…`.
    """


class DailyTemplateDocument(DailyTemplate, frozen=True, omit_defaults=True):
    """The template, and how daily notes are named."""

    format: str | None = None
    """The vault's date format for daily note names, in the notation of Moment.js."""
    names: list[str] = msgspec.field(default_factory=list)
    """Sample names from the daily notes folder, to infer the locale of `format`."""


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
    """The Moment.js format of `{{date}}`; empty if the vault has none."""
    time_format: str
    """The Moment.js format of `{{time}}`; empty if the vault has none."""


@route(
    "POST /v1/daily-notes",
    "Get the note of a day, or make it",
    {200: shapes.NodeDocument, 201: shapes.NodeDocument},
    programs="read",
    phones=True,
)
async def post_daily_note(call: ScopedCall, body: DailyNoteContent) -> web.Response:
    """Return the note of a day. One that exists is not changed.

    To create it, a program needs the right to write. The template need not be in its
    scope.
    """
    # They are slow to load.
    from daemon.notes.daily_notes import DailyNote
    from daemon.notes.moving.given_texts import GivenNote
    from daemon.notes.moving.moving import apply_whole

    check_metadata(body.metadata)
    service, step = call.service, secrets.token_bytes(REQUEST_BYTES)
    synced = {each.source for each in service.notes_folders.reports()}
    time = _time(call, body, body.day)

    def find(request: LinkRequest) -> tuple[NodeKey, bool]:
        replica, scope = request.linker.replica, request.scope
        note = DailyNote(replica, time, _languages(body), body.name)
        if (found := note.find()) and scope.has(found):
            return found.key, False
        if isinstance(call.holder, Program):
            check_right(call.holder, "write")
        if body.body or body.metadata:
            given = GivenNote(body.body, body.metadata)
        else:
            given = GivenNote(
                note.filled_template(partial(_template_text, replica)), {}
            )
        key, commands = note.creating(given, synced, scope)
        apply_whole(replica, commands, request.now_ms, step)
        request.admit([key])
        request.link_created(key)
        return key, True

    key, is_created = await service.wikilinks.run(find, step)
    node = service.reader.node(key)
    status = HTTPStatus.CREATED if is_created else HTTPStatus.OK
    return json_response(document(call, node), status)


@route(
    "GET /v1/daily-notes",
    "Get the note of a day",
    {200: shapes.NodeDocument},
    programs="read",
)
async def get_daily_note(call: ScopedCall, query: DayQuery) -> web.Response:
    """Return the note of a day, or 404. Nothing is created."""
    from daemon.notes.daily_notes import DailyNote  # slow to load

    time, languages = _time(call, Whereabouts(), query.day), _languages(Whereabouts())

    def find(request: LinkRequest) -> NodeKey:
        found = DailyNote(request.linker.replica, time, languages).find()
        if found is None or not request.scope.has(found):
            raise NotFoundError(Message("daily.none", "This day has no daily note."))
        return found.key

    node = call.service.reader.node(await call.service.wikilinks.run(find))
    return json_response(document(call, node))


@route(
    "GET /v1/phones/daily-notes",
    "List the daily notes that a phone may need offline",
    {200: ComingDailyNotes},
    phones=True,
)
async def get_coming_daily_notes(call: Call, query: ComingDaysQuery) -> web.Response:
    """Return the notes of two weeks, as they would be created. Nothing is created."""
    from daemon.notes.daily_notes import DailyNote  # these are slow to load
    from daemon.notes.moving.given_texts import GivenNote

    synced = {each.source for each in call.service.notes_folders.reports()}
    where = Whereabouts(utc_offset=query.utc_offset)

    def coming(day: date, replica: Replica) -> ComingDailyNote:
        note = DailyNote(replica, _time(call, where, day), [query.language])
        if found := note.find():
            return ComingDailyNote(day, found.key, note.name)
        text = note.filled_template(partial(_template_text, replica))
        key, commands = note.creating(GivenNote(text, {}), synced, EVERYTHING)
        at = note.origin(synced)
        source = shapes.NodeSource(at.source, at.item) if at else None
        body = next(each.text for each in commands if isinstance(each, PutBody))
        fields = next(each.metadata for each in commands if isinstance(each, PutNode))
        return ComingDailyNote(day, key, note.name, source, text, body, fields)

    last = min(query.day.toordinal() + _COMING_DAYS, date.max.toordinal())
    days = map(date.fromordinal, range(query.day.toordinal(), last))
    # One by one, so that writes get their turns in between.
    items = [await call.service.owner.run(partial(coming, day)) for day in days]
    return json_response(ComingDailyNotes(items))


def creating_daily_note(
    call: Call, day: date, name: str, text: str, replica: Replica
) -> tuple[str, list[Executable]]:
    """Return the key of the note of a day, and commands that create it if need be.

    `name` and `text` are those of a `ComingDailyNote`; without a name, the template is
    filled now.
    """
    from daemon.notes.daily_notes import DailyNote  # these are slow to load
    from daemon.notes.moving.given_texts import GivenNote

    where = Whereabouts()
    note = DailyNote(replica, _time(call, where, day), _languages(where), name or None)
    if found := note.find():
        return found.key, []
    text = text if name else note.filled_template(partial(_template_text, replica))
    synced = {each.source for each in call.service.notes_folders.reports()}
    key, commands = note.creating(GivenNote(text, {}), synced, EVERYTHING)
    return key, [*commands]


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
    from daemon.notes.daily_notes import daily_place, daily_template, sample_names

    def read(request: LinkRequest) -> DailyTemplateDocument:
        replica, scope = request.linker.replica, request.scope
        place = daily_place(replica)
        node = daily_template(replica, place)
        key = node.key if node and scope.has(node) else None
        form = place.settings.format if place else ""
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
    await call.service.owner.write(PutUnlisted(key=SHARED_STATE_KEY, metadata=change))
    return web.Response(status=HTTPStatus.NO_CONTENT)


@route("GET /v1/templates", "List the templates", {200: TemplateList}, phones=True)
async def get_templates(call: Call) -> web.Response:
    """Return the notes in Obsidian's folder of templates, or else in `Templates`."""
    from daemon.notes.templates import USUAL_FOLDER, find_templates  # slow to load

    def read(request: LinkRequest) -> TemplateList:
        found = find_templates(request.linker.replica)
        items = [TemplateEntry(key, name) for name, key in found.keys_by_name]
        vault = found.settings
        folder = vault.templates or USUAL_FOLDER
        return TemplateList(items, folder, vault.date_format, vault.time_format)

    return json_response(await call.service.wikilinks.run(read))


@route("POST /v1/templates/{key}", "Fill a template", {200: InsertedText}, phones=True)
async def fill_template(call: Call, body: TemplateUse) -> web.Response:
    """Return the whole text of a template, with its variables replaced."""
    from daemon.core.date_formats import date_locale  # these are slow to load
    from daemon.notes.templates import TemplateValues, find_templates

    node = call.service.reader.node(call.path["key"])

    def read(replica: Replica) -> tuple[str, TemplateValues]:
        vault, locale = find_templates(replica).settings, date_locale(_languages(body))
        formats = vault.date_format, vault.time_format
        values = TemplateValues(body.title, _time(call, body), locale, *formats)
        return _template_text(replica, node), values

    text, values = await call.service.owner.run(read)
    return json_response(InsertedText(await asyncio.to_thread(values.filled, text)))


@route(
    "POST /v1/nodes/{key}/front-matter",
    "Give a note the properties of a template",
    {200: InsertedText},
    phones=True,
    max_body_bytes=2 * MAX_BODY_BYTES,
)
async def post_front_matter(call: Call, body: InsertedText) -> web.Response:
    """Add the properties in a text's front matter; return the rest of the text.

    They fill missing and empty properties, and add items to lists.
    """
    from daemon.formats.markdown.notes import text_of  # these are slow to load
    from daemon.notes.moving.given_texts import inserting_front
    from daemon.notes.moving.moving import apply_whole

    call.service.owner.check_writable()
    key = call.service.reader.node(call.path["key"]).key
    given = await asyncio.to_thread(text_of, body.text.encode())

    def insert(request: LinkRequest) -> None:
        replica = request.linker.replica
        if node := request.names.node(key):
            commands = inserting_front(replica, node, given)
            apply_whole(replica, commands, request.now_ms, request.id)
            request.derive([key])

    await call.service.wikilinks.run(insert)
    return json_response(InsertedText(given.body))


def _time(call: ScopedCall, where: Whereabouts, day: date | None = None) -> datetime:
    """Return the person's current local time, moved to `day` if that is given."""
    offset = where.utc_offset
    zone = None if offset is None else timezone(timedelta(minutes=offset))
    now = datetime.fromtimestamp(call.service.wall_ms() / 1000, UTC).astimezone(zone)
    return datetime.combine(day or now.date(), now.timetz())


def _languages(where: Whereabouts) -> list[str]:
    return [*where.languages] or [system_language(os.environ)]


def _template_text(replica: Replica, node: Node) -> str:
    """Return a template's file text; if it has no file, its text without the label."""
    from daemon.notes.folders.graph.shown_notes import file_text  # slow to load

    if (text := file_text(replica, node)) is not None:
        return text
    fields = shown_fields({}, shown_metadata(node.metadata))
    return with_fields("", fields) + body_text(replica, node.key)
