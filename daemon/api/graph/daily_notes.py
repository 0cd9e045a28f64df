"""Routes of the note of a day, and of its template."""

import secrets
from datetime import date
from functools import partial
from http import HTTPStatus
from typing import Annotated, Any

import msgspec
from aiohttp import web

from crdt.graph.commands import PutUnlisted
from crdt.graph.limits import check_metadata
from crdt.graph.pins import encode_template
from crdt.graph.records import LAND_KEY
from crdt.replica.replica import Replica
from daemon.api import shapes
from daemon.api.graph.batch import REQUEST_BYTES
from daemon.api.graph.nodes import document
from daemon.api.routing import Call, json_response, route


class DailyNoteContent(shapes.Request, frozen=True):
    """A day, and what its note has if it is made now."""

    day: date
    body: str = ""
    metadata: dict[str, Any] = msgspec.field(default_factory=dict)
    name: Annotated[str, msgspec.Meta(max_length=1000, pattern=r"\S")] | None = None
    """The day in the `format` of `GET /v1/daily-notes/template`."""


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


@route(
    "POST /v1/daily-notes",
    "Get the note of a day, or make it",
    {200: shapes.NodeDocument, 201: shapes.NodeDocument},
    phones=True,
)
async def post_daily_note(call: Call, body: DailyNoteContent) -> web.Response:
    """Return the note of a day. One that exists is not changed."""
    from daemon.sources.daily_notes import find_or_create  # slow to load

    check_metadata(body.metadata)
    service, request = call.service, secrets.token_bytes(REQUEST_BYTES)
    key, is_created = await service.owner.run(
        partial(
            find_or_create,
            day=body.day.isoformat(),
            text=body.body,
            metadata=body.metadata,
            synced={each.source for each in service.notes_folders.reports()},
            now_ms=service.wall_ms(),
            request=request,
            name=body.name,
        )
    )
    node = service.reader.node(key)
    if is_created:
        await service.wikilinks.run(lambda each: each.derive([key]), request)
    status = HTTPStatus.CREATED if is_created else HTTPStatus.OK
    return json_response(document(call, node), status)


@route(
    "GET /v1/daily-notes/template",
    "Get the template of daily notes",
    {200: DailyTemplateDocument},
    phones=True,
)
async def get_template(call: Call) -> web.Response:
    """Return the thought that the person has chosen, or the vault's own template."""
    # It is slow to load.
    from daemon.sources.daily_notes import daily_place, default_template, sample_names

    reader = call.service.reader
    hashed = reader.pins().template
    chosen = [] if hashed is None else reader.numbered((), (), [hashed])

    def read(replica: Replica) -> DailyTemplateDocument:
        place = daily_place(replica)
        node = chosen[0][1] if chosen else default_template(replica, place)
        form = place.settings.daily_format if place else ""
        names = sample_names(replica, place) if place and form else []
        return DailyTemplateDocument(
            None if node is None else node.key, form or None, names
        )

    return json_response(await call.service.owner.run(read))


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
