"""The route that lists a note's related notes in all spaces of this device.

Rules of this file:

1. It only reads stored vectors, so no member learns that a note was compared.
2. A link between spaces is offered only for the text of a personal note. In a shared
   note, all members would read the title of the other one.
"""

from collections.abc import Callable
from functools import cache, partial
from typing import Annotated, Final

import msgspec
from aiohttp import web
from msgspec.structs import replace

from crdt.graph.origin import origin_of
from crdt.graph.records import LINKED_TYPES, MINOR_TYPES, Node
from crdt.ids import format_id
from crdt.read_model.meaning.vector_search import NoteVector, VectorSearch
from crdt.read_model.node_lists import OtherTypes
from daemon.api import shapes
from daemon.api.excluded_nodes import ranking_groups
from daemon.api.graph.node_documents import document
from daemon.api.graph.vaults import reached_spaces, vault_links
from daemon.api.routing import Call, json_response, route
from daemon.api.service import ScopedService, Service
from daemon.spaces.open_space import own_member

LEAST_RELATED: Final = 0.2
SPARE_RELATED: Final = 20
"""The number of extra related nodes read, to make up for templates, which rank last."""
_NOT_ELSEWHERE: Final = OtherTypes(excluded=LINKED_TYPES)
"""Each space has its own tags, and a link to another space leaves a placeholder."""


class RelatedQuery(shapes.Request, frozen=True):
    """The number of related notes."""

    limit: Annotated[int, msgspec.Meta(ge=1, le=100)] = 20


class RelatedNote(msgspec.Struct, frozen=True):
    """A note of any space that is close in meaning."""

    node: shapes.NodeDocument
    resonance: float
    """The similarity to the queried note, 0 to 1."""
    space: str
    """The id of its space."""
    personal: bool
    """Whether the note is in the personal space."""
    member: str | None
    """The member who changed a shared note last."""
    link: str | None
    """If one of the two notes is personal and the other shared: the text to put in
    `[[…]]` in the personal one. Null if it has that link, or cannot have it."""


class RelatedList(msgspec.Struct, frozen=True):
    """The related notes of all spaces, the closest first."""

    items: list[RelatedNote]
    next: None = None


class _Found(msgspec.Struct, frozen=True):
    space: Service
    node: Node
    resonance: float
    rank: tuple[int, bool, bool]
    """Whether it is an excluded file, a template, and without text."""


@route(
    "GET /v1/nodes/{key}/related",
    "List the notes of all spaces that are close in meaning to a note",
    {200: RelatedList},
    phones=True,
)
async def get_related(call: Call, query: RelatedQuery) -> web.Response:
    """Return the closest notes in the spaces that the caller may use.

    Notes without text, templates and excluded files come last.
    """
    service, reached = call.service, reached_spaces(call)
    note = service.reader.node(call.path["key"])
    vector = await service.meaning.note_vector(note.key)
    found = await _nearest(service, vector, query.limit, note.key)
    for other in service.other_spaces():
        if other.space in reached:
            found += await _nearest(other, vector, query.limit)
    found.sort(key=lambda each: (each.rank, -each.resonance))
    items = [await _related_note(call, note, each) for each in found[: query.limit]]
    return json_response(RelatedList(items))


def template_check(service: ScopedService) -> Callable[[Node], bool]:
    """Return a function that tells whether a node is in a folder of templates."""
    from daemon.notes.moving.places import NewFilePlaces  # these are slow to load
    from daemon.notes.templates import template_name

    settings_of = cache(NewFilePlaces(service.settings_view).vault)

    def is_template(node: Node) -> bool:
        origin = origin_of(node)
        return origin is not None and bool(
            template_name(origin.item, settings_of(origin.source).templates)
        )

    return is_template


async def _nearest(
    space: Service, vector: NoteVector, limit: int, own_key: str = ""
) -> list[_Found]:
    """Return the candidates of one space; `own_key` is the note's, if it is there."""
    found, is_template = list[_Found](), template_check(space)
    for group, scopes in enumerate(await ranking_groups(space)):
        if len(found) >= limit:
            break
        read = partial(
            VectorSearch.related,
            note=vector,
            limit=limit + SPARE_RELATED,
            threshold=LEAST_RELATED,
            scopes=scopes if own_key else [*scopes, _NOT_ELSEWHERE],
            without=own_key,
        )
        found += (
            _Found(space, e.node, e.resonance, (group, is_template(e.node), e.is_blank))
            for e in await space.meaning.read(read)
        )
    return found


async def _related_note(call: Call, note: Node, found: _Found) -> RelatedNote:
    space, link = found.space, None
    if space.is_shared and not call.service.is_shared:
        link = await _link(call, note, space, found.node)
    elif call.service.is_shared and not space.is_shared:
        link = await _link(call, found.node, call.service, note)
    shown = document(replace(call, service=space), found.node)
    member = _member(space, shown.changed_by) if space.is_shared else None
    is_personal = not space.is_shared
    return RelatedNote(shown, found.resonance, space.space, is_personal, member, link)


def _member(space: Service, device: str | None) -> str | None:
    """Return the member of a device, which is given as in `changed_by`."""
    if device == "local":
        return own_member(space)
    members = space.mesh.view.member_devices.members
    return next((name for e, name in members.items() if format_id(e) == device), None)


async def _link(call: Call, private: Node, space: Service, shared: Node) -> str | None:
    """Return the name by which a personal note can get a link to a shared one."""
    vault, personal = vault_links(call), (call.service.personal or call.service).space
    if vault is None or private.type in MINOR_TYPES:
        return None
    if (file := await vault.file(space.space, shared)) is None:
        return None
    mentions = await vault.mentions(file, personal, [private.key])
    is_linked = any(sentence for _, sentence in mentions)
    return None if is_linked else await vault.link_to(file, personal, private)
