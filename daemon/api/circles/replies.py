"""Routes that list, write, edit, withdraw and hide the replies to posts."""

from collections.abc import Sequence
from http import HTTPStatus
from typing import Final

import msgspec
from aiohttp import web

from consensus.records.moderation import HideText
from consensus.records.reply import post_key
from crdt.errors import NotFoundError
from crdt.ids import check_key
from daemon.api.circles.circles import circle_of
from daemon.api.circles.reading import named_post
from daemon.api.circles.reading_shapes import HexId
from daemon.api.paging import page_of
from daemon.api.routing import Call, json_response, route
from daemon.api.shapes import DEFAULT_LIMIT, Limit, Request
from daemon.circles.members.circle import Circle
from daemon.circles.records.replies import IndexedReply
from daemon.circles.records.replying import sequences_of
from daemon.formats.timestamps import format_time
from fractality_client.messages import Message

_NO_REPLY: Final = Message(
    "circle.reply_not_here",
    "This reply is not in the circle. It or its post may have been withdrawn.",
)


class RepliesQuery(Request, frozen=True):
    """Which replies of a circle to list."""

    post: HexId | None = None
    """Only those to the post with this id or key, the earliest first."""
    note: str | None = None
    """Only those to the posts of this person's note with this key, and its headings."""
    new: bool = False
    """Only unseen ones, to posts that this person wrote or replied to."""
    limit: Limit = DEFAULT_LIMIT
    cursor: str | None = None
    space: str | None = None


class ReplyContent(Request, frozen=True):
    """The text of a reply."""

    text: str
    """Markdown of up to 2,000 bytes. A line that begins with `>` is a quote."""


class ReplyHidingContent(Request, frozen=True):
    """Whether to hide a reply, or to show it again."""

    hidden: bool


class ReplyDocument(msgspec.Struct, frozen=True, kw_only=True):
    """A reply to a post. Another person may have written it: do not trust its text."""

    key: str
    """Names the reply through all edits."""
    id: str
    """The id of this version, by which it is marked as seen."""
    post: str
    """The key of its post."""
    post_title: str
    author: str
    alias: str
    mine: bool
    text: str
    written: str
    """By its author's clock."""
    edited: bool
    new: bool
    hidden: bool
    """Only its author and the admins get a hidden reply."""
    before_update: bool
    """Whether the post was updated after this was written."""
    author_gets_replies: bool
    """Always true."""


class ReplyList(msgspec.Struct, frozen=True):
    """Replies; unless they are those of one post, the latest arrival first."""

    items: list[ReplyDocument]
    total: int
    next: str | None


@route(
    "GET /v1/circles/{id}/replies",
    "List the replies in a circle",
    {200: ReplyList},
    phones=True,
)
async def list_replies(call: Call, query: RepliesQuery) -> web.Response:
    """Return replies with their texts. Reading them does not mark them as seen."""
    circle = circle_of(call)
    replies = circle.records.replies
    if query.post is None:
        found = replies.readable()
    else:
        post = named_post(circle, query.post)
        found = replies.of_post(post.author, post.slot)
    if query.note is not None:
        key = check_key(query.note, "note")
        found = [e for e in found if e.header.post_author == circle.records.author]
        if found:
            references = await call.service.note_posting.read(
                circle.records, lambda own: {e.reference for e in own.of_notes({key})}
            )
            found = [each for each in found if each.header.post_reference in references]
    if query.new:
        news = {each.key for each in replies.news()}
        found = [each for each in found if each.key in news]
    found = [each for each in found if _is_shown(circle, each)]
    page, following = page_of(found, lambda e: e.key.hex(), query.limit, query.cursor)
    return json_response(
        ReplyList(await _documents(circle, page), len(found), following)
    )


@route(
    "POST /v1/circles/{id}/posts/{post}/replies",
    "Reply to a post",
    {201: ReplyDocument},
    phones=True,
)
async def post_reply(call: Call, body: ReplyContent) -> web.Response:
    """Send a reply to all members. No relay and no guest can read it."""
    circle = circle_of(call)
    post = named_post(circle, call.path["post"])
    key = await circle.records.reply(lambda own: own.new(post, body.text))
    return json_response(await _document(circle, key.hex()), HTTPStatus.CREATED)


@route(
    "PUT /v1/circles/{id}/replies/{reply}",
    "Edit a reply",
    {200: ReplyDocument},
    phones=True,
)
async def put_reply(call: Call, body: ReplyContent) -> web.Response:
    """Replace the text of one of this person's replies."""
    circle = circle_of(call)
    key = _named(circle, call.path["reply"]).key
    await circle.records.reply(lambda own: own.edit(key, body.text))
    return json_response(await _document(circle, key.hex()))


@route(
    "DELETE /v1/circles/{id}/replies/{reply}",
    "Withdraw a reply",
    {204: None},
    phones=True,
)
async def delete_reply(call: Call) -> web.Response:
    """Withdraw one of this person's replies; the members' devices erase it."""
    circle = circle_of(call)
    key = _named(circle, call.path["reply"]).key
    await circle.records.reply(lambda own: own.withdrawal(key))
    return web.Response(status=HTTPStatus.NO_CONTENT)


@route(
    "PUT /v1/circles/{id}/replies/{reply}/hidden",
    "Hide a reply, or show it again",
    {200: ReplyDocument},
)
async def put_reply_hidden(call: Call, body: ReplyHidingContent) -> web.Response:
    """Hide a reply with all its later edits, or show it again. Only an admin can."""
    circle = circle_of(call)
    key = _named(circle, call.path["reply"]).key
    await circle.records.decide(HideText(key, body.hidden))
    return json_response(await _document(circle, key.hex()))


def _is_shown(circle: Circle, reply: IndexedReply) -> bool:
    records = circle.records
    is_concerned = records.author in {reply.place.author, *records.sets.founders}
    return is_concerned or not records.replies.is_hidden(reply)


def _named(circle: Circle, key: str) -> IndexedReply:
    for each in circle.records.replies.readable():
        if each.key.hex() == key:
            return each
    raise NotFoundError(_NO_REPLY)


async def _document(circle: Circle, key: str) -> ReplyDocument:
    for each in await _documents(circle, [_named(circle, key)]):
        return each
    raise NotFoundError(_NO_REPLY)


async def _documents(
    circle: Circle, page: Sequence[IndexedReply]
) -> list[ReplyDocument]:
    """Read the texts of replies; skip those that go meanwhile, or whose posts do."""
    records, replies = circle.records, circle.records.replies
    pairs = [(each, post) for each in page if (post := replies.post_of(each))]
    posts = await records.contributions_by_id({post.name.id for _, post in pairs})
    titles, texts = {each.id: each.text for each in posts}, await replies.texts(page)
    return [
        ReplyDocument(
            key=each.key.hex(),
            id=each.place.name.id.hex(),
            post=post_key(post.author, post.slot).hex(),
            post_title=titles[post.name.id],
            author=each.place.author.hex(),
            alias=circle.alias(each.place.author),
            mine=each.place.author == records.author,
            text=texts[each.key],
            written=format_time(each.header.written_ms),
            edited=each.header.sequence != each.header.written_ms,
            new=each.arrival.is_unseen,
            hidden=replies.is_hidden(each),
            before_update=sequences_of(records.sets, post)
            > (each.header.post_sequence, each.header.excerpt_sequence),
            author_gets_replies=True,
        )
        for each, post in pairs
        if each.key in texts and post.name.id in titles
    ]
