"""Routes that compare the person's notes with the posts of their circles.

Rule: these only read. No member learns that a note was compared.
"""

import asyncio
from collections import defaultdict
from itertools import chain, zip_longest
from typing import TYPE_CHECKING

import msgspec
from aiohttp import web

from crdt.ids import NodeKey
from daemon.api.circles import match_shapes as shapes
from daemon.api.circles.circles import circle_of
from daemon.api.excluded_nodes import excluded_nodes
from daemon.api.paging import page_of
from daemon.api.post_documents import (
    chosen_circles,
    match_document,
    note_matches,
    post_document,
)
from daemon.api.routing import Call, ScopedCall, json_response, route

if TYPE_CHECKING:
    from daemon.circles.matching.comparison import NoteMatch


@route(
    "GET /v1/nodes/{key}/matches",
    "List the posts in circles that match a note",
    {200: shapes.NoteMatchList},
    programs="matches",
    phones=True,
)
async def list_note_matches(
    call: ScopedCall, query: shapes.NoteMatchesQuery
) -> web.Response:
    """Return what other members wrote about the subject of a note."""
    found = msgspec.structs.asdict(await note_matches(call, query.circle))
    return json_response(shapes.NoteMatchList(**found))


@route(
    "GET /v1/circles/{id}/matches",
    "List the person's notes that match posts of a circle",
    {200: shapes.MatchedNoteList},
    phones=True,
)
async def list_circle_matches(
    call: Call, query: shapes.CircleMatchesQuery
) -> web.Response:
    """Return the notes about which other members wrote, too."""
    circle, service = circle_of(call), call.service
    compared = await service.matching().compared(circle)
    by_note = defaultdict[NodeKey, list["NoteMatch"]](list)
    if compared.comparison is not None:
        for match in await asyncio.to_thread(compared.comparison.all_matches):
            by_note[match.note.key].append(match)
    posted = {each.node for each in await service.publishing.ledger.own(circle.records)}
    keys = [key for key in by_note if query.posted in (None, key in posted)]
    excluded = await excluded_nodes(service)
    keys.sort(key=lambda key: (key in excluded, -len(by_note[key])))
    page, following = page_of(keys, str, query.limit, query.cursor)
    items = [
        shapes.MatchedNoteDocument(
            key,
            by_note[key][0].note.title,
            key in posted,
            [match_document(circle, each) for each in by_note[key]],
        )
        for key in page
    ]
    return json_response(
        shapes.MatchedNoteList(
            items, len(keys), following, pending=compared.pending, cause=compared.cause
        )
    )


@route(
    "GET /v1/search/posts",
    "Search the posts of other members",
    {200: shapes.CirclePostList},
    phones=True,
)
async def search_posts(call: Call, query: shapes.PostSearchQuery) -> web.Response:
    """Return posts by their words, and by their meaning if the model is there."""
    found = [
        [
            post_document(circle, post)
            for post in await call.service.matching().search(
                circle, query.q, query.limit
            )
        ]
        for circle in chosen_circles(call, query.circle)
    ]
    items = [*filter(None, chain.from_iterable(zip_longest(*found)))]
    return json_response(shapes.CirclePostList(items[: query.limit]))
