"""Routes that list a circle's posts by arrival, show one, and mark posts as seen.

Rule: no member learns which posts were read.
"""

import asyncio
from collections import Counter
from collections.abc import Sequence
from contextlib import suppress
from typing import Final

import msgspec
from aiohttp import web

from consensus.records.whole_note import linked_references
from crdt.circle_records.items import ItemKind
from crdt.circle_records.lww_map import LwwEntry
from crdt.errors import InvalidError, NotFoundError
from crdt.ids import AuthorKey
from daemon.api.circles import reading_shapes as shapes
from daemon.api.circles.circles import circle_of
from daemon.api.paging import page_of
from daemon.api.post_documents import stored_post_documents
from daemon.api.routing import Call, json_response, route
from daemon.circles.members.circle import Circle
from fractality_client.messages import Message

NO_POST: Final = Message(
    "circle.post_not_here",
    "This post is not in the circle. It may have been withdrawn or hidden, or it"
    " has not arrived yet.",
)


@route(
    "GET /v1/circles/{id}/posts",
    "List the posts of a circle by their arrival",
    {200: shapes.ArrivedPostList},
    phones=True,
)
async def list_arrived_posts(
    call: Call, query: shapes.ArrivedPostsQuery
) -> web.Response:
    """Return posts with their excerpts, the latest arrival on this device first."""
    circle = circle_of(call)
    arrivals = circle.records.arrivals
    posts, mark = arrivals.latest_first(), arrivals.latest_ms
    author = None if query.author is None else bytes.fromhex(query.author)
    ids = [
        each.name.id
        for each in posts
        if author in (None, each.author)
        and query.new in (None, arrivals.is_unseen(each.name.id))
    ]
    if query.q and query.q.strip():
        found = {
            e.id for e in await call.service.matching().with_words(circle, query.q)
        }
        ids = [each for each in ids if each in found]
    if query.matches_first and ids:
        matching = await _matching_posts(call, circle)
        ids.sort(key=lambda each: each not in matching)
    page, following = page_of(ids, bytes.hex, query.limit, query.cursor)
    items, members = await stored_post_documents(circle, page), _members(circle, posts)
    return json_response(
        shapes.ArrivedPostList(items, len(ids), following, mark, members)
    )


@route(
    "POST /v1/circles/{id}/posts/seen",
    "Mark posts as seen",
    {200: shapes.SeenPostsDocument},
    phones=True,
)
async def post_seen(call: Call, body: shapes.SeenPostsContent) -> web.Response:
    """Mark posts and replies as seen, on the person's devices. Ignores unknown ids."""
    circle = circle_of(call)
    arrivals = circle.records.arrivals
    if (body.ids is None) == (body.up_to is None):
        detail = Message("circle.seen_ids_or_mark", "give either 'ids' or 'up_to'")
        raise InvalidError("ids", detail)
    if body.up_to is None:
        ids = {bytes.fromhex(each) for each in body.ids or ()}
    else:
        unseen = (each.name.id for each in arrivals.unseen())
        ids = {each for each in unseen if (arrivals.time_ms(each) or 0) <= body.up_to}
    await circle.mark_seen(ids)
    return json_response(shapes.SeenPostsDocument(len(arrivals.unseen())))


@route(
    "GET /v1/circles/{id}/posts/{post}",
    "Get a post with its whole note",
    {200: shapes.WholePostDocument},
    phones=True,
)
async def get_whole_post(call: Call) -> web.Response:
    """Return one post. Reading it does not mark it as seen."""
    return json_response(await whole_post_of(call))


async def whole_post_of(call: Call) -> shapes.WholePostDocument:
    """Return the post that the path names, or raise `NotFoundError`."""
    circle = circle_of(call)
    identity = named_post(circle, call.path["post"]).name.id
    found = await stored_post_documents(circle, [identity])
    if not found:
        raise NotFoundError(NO_POST)
    text = (await circle.records.whole_notes([identity])).get(identity)
    post = msgspec.structs.replace(found[0], whole=text is not None)
    author = AuthorKey(bytes.fromhex(post.author))
    fields = msgspec.structs.asdict(post)
    return shapes.WholePostDocument(
        **fields,
        text=text,
        links=_links(circle, author, text or ""),
        author_gets_replies=True,
    )


def named_post(circle: Circle, name: str) -> LwwEntry:
    """Return the readable post with an id, key or former id; else `NotFoundError`."""
    with suppress(ValueError):
        if post := circle.records.arrivals.find(bytes.fromhex(name)):
            return post
    raise NotFoundError(NO_POST)


def _links(circle: Circle, author: AuthorKey, text: str) -> dict[str, str]:
    held = circle.records.sets.maps[ItemKind.CONTRIBUTION]
    targets = (held.get(author, each) for each in sorted(linked_references(text)))
    return {
        each.slot.hex(): each.name.id.hex()
        for each in targets
        if each is not None and circle.records.arrivals.is_readable(each.name.id)
    }


async def _matching_posts(call: Call, circle: Circle) -> set[bytes]:
    """Return the ids of posts that have an excerpt and match a note of the person."""
    comparison = (await call.service.matching().compared(circle)).comparison
    matches = await asyncio.to_thread(comparison.all_matches) if comparison else []
    return {each.post.id for each in matches if each.post.excerpt}


def _members(
    circle: Circle, posts: Sequence[LwwEntry]
) -> list[shapes.PostingMemberDocument]:
    me = circle.records.author
    members = [
        shapes.PostingMemberDocument(
            author.hex(), circle.alias(author), author == me, count
        )
        for author, count in Counter(each.author for each in posts).items()
    ]
    return sorted(members, key=lambda each: (each.alias.casefold(), each.author))
