"""Routes that preview, post, list and withdraw many notes at once."""

from collections.abc import Container, Mapping, Sequence
from functools import partial
from typing import Final

from aiohttp import web

from crdt.errors import ConflictError, InvalidError, NotFoundError
from crdt.ids import NodeKey, check_key
from crdt.read_model.graph_reader import GraphReader
from daemon.api.circles import note_post_shapes as shapes
from daemon.api.circles.circles import circle_of
from daemon.api.circles.contributions import consent_for
from daemon.api.routing import Call, json_response, route
from daemon.circles.members.circle import Circle
from daemon.circles.publishing.edited_excerpts import digest_of
from daemon.circles.publishing.note_drafts import OfferedPost, offered_posts
from daemon.circles.publishing.note_parts import PostablePart, PostSource
from daemon.circles.publishing.note_posting import WantedPost, room_of
from daemon.circles.publishing.own_posts import OwnPost, OwnPosts
from daemon.circles.publishing.publishing import (
    EXCERPT_CONSENT,
    NO_EXCERPT_AT_RELAY,
    WITHDRAWN,
)
from daemon.formats.timestamps import format_time
from fractality_client.messages import Message

_MAX_BODY_BYTES: Final = 8 * 1024 * 1024
_NOTHING_NAMED: Final = Message(
    "circle.no_notes_named", "name some notes, a folder or a tag"
)
_NO_SUCH_POST: Final = Message(
    "circle.own_post_not_found",
    "One of these posts is not yours, or was replaced or withdrawn meanwhile. Nothing"
    " was withdrawn.",
)


@route(
    "POST /v1/circles/{id}/note-posts/preview",
    "Get every text that posting some notes would send",
    {200: shapes.NotePreview},
    phones=True,
    max_body_bytes=_MAX_BODY_BYTES,
)
async def preview_note_posts(
    call: Call, body: shapes.NotePreviewContent
) -> web.Response:
    """Return a row for each note or heading; nothing is sent yet."""
    circle = circle_of(call)
    if not (_names_notes(body) or body.changed):
        raise InvalidError("keys", _NOTHING_NAMED)
    await call.service.read(partial(_check_notes, keys=body.keys))
    keys = await _named_keys(call, body)
    ticks = {_source(each): True for each in body.ticked}
    ticks |= {_source(each): False for each in body.unticked}

    def preview(own: OwnPosts) -> shapes.NotePreview:
        parts = _parts(own, body, _with_folders(own, body, keys))
        titles = {source: post.title for source, post in own.by_source.items()}
        offered = offered_posts(parts, own.notes.resolve, titles, ticks)
        titles |= {e.draft.source: e.draft.title for e in offered if e.is_ticked}
        items = [_item(own, each, titles, is_update=body.changed) for each in offered]
        return shapes.NotePreview(items, room_of(own), *notices)

    notices = consent_for(circle), _excerpt_consent(circle)
    return json_response(await call.service.note_posting.read(circle.records, preview))


@route(
    "POST /v1/circles/{id}/note-posts",
    "Post notes or headings, or update their posts",
    {200: shapes.NotePostsResult},
    phones=True,
    max_body_bytes=_MAX_BODY_BYTES,
)
async def post_note_posts(call: Call, body: shapes.NotePostsContent) -> web.Response:
    """Send the given texts, or none if one is invalid. It can be repeated."""
    circle = circle_of(call)
    await call.service.read(partial(_check_notes, keys=[e.key for e in body.items]))
    wanted = [
        WantedPost(
            _source(each),
            each.title,
            each.excerpt if body.with_excerpts else None,
            None if each.parent is None else _source(each.parent),
            None if each.links is None else [*map(_source, each.links)],
            each.digest,
        )
        for each in body.items
    ]
    done = await call.service.note_posting.post(circle.records, wanted)
    notice = consent_for(circle)
    if body.with_excerpts:
        notice += f" {_excerpt_consent(circle)}"
    return json_response(
        shapes.NotePostsResult(done.added, done.updated, done.unchanged, notice)
    )


@route(
    "GET /v1/circles/{id}/note-posts",
    "List your posts, and whether their notes have changed",
    {200: shapes.NotePostList},
    phones=True,
)
async def list_note_posts(call: Call, query: shapes.NotePostsQuery) -> web.Response:
    """Return this person's posts with their excerpts."""
    circle = circle_of(call)
    hidden = frozenset(circle.records.sets.moderation.hidden)

    def listed(own: OwnPosts) -> shapes.NotePostList:
        posts = [
            each
            for each in own.by_reference.values()
            if query.key is None or (each.source and each.source.key == query.key)
        ]
        posts.sort(
            key=lambda e: (-e.published.since_ms, e.published.contribution.sequence)
        )
        items = [_document(own, each, hidden) for each in posts]
        return shapes.NotePostList(items, room_of(own))

    return json_response(await call.service.note_posting.read(circle.records, listed))


@route(
    "POST /v1/circles/{id}/note-posts/withdraw",
    "Withdraw several posts",
    {200: shapes.NoteWithdrawal},
    phones=True,
)
async def withdraw_note_posts(
    call: Call, body: shapes.NoteWithdrawalContent
) -> web.Response:
    """Withdraw posts with their excerpts, all or none."""
    circle, posting = circle_of(call), call.service.note_posting
    if not (_names_notes(body) or body.ids):
        raise InvalidError("keys", _NOTHING_NAMED)
    keys, ids = await _named_keys(call, body), frozenset(body.ids)

    def chosen(own: OwnPosts) -> list[OwnPost]:
        notes = {*_with_folders(own, body, keys)}
        return [
            each
            for each in own.by_reference.values()
            if _id(each) in ids
            or each.published.node in notes
            or (each.source and each.source.key in notes)
        ]

    posts = await posting.read(circle.records, chosen)
    if ids - {*map(_id, posts)}:
        raise NotFoundError(_NO_SUCH_POST)
    if not body.dry_run:
        await posting.withdraw(circle.records, [each.reference for each in posts])
    titles = [each.title for each in posts]
    return json_response(shapes.NoteWithdrawal([*map(_id, posts)], titles, WITHDRAWN))


def _excerpt_consent(circle: Circle) -> str:
    if circle.sharing is None:
        return EXCERPT_CONSENT
    return f"{EXCERPT_CONSENT} {NO_EXCERPT_AT_RELAY}"


def _names_notes(chosen: shapes.NoteSelection) -> bool:
    return bool(chosen.keys or chosen.folder or chosen.folders or chosen.tag)


def _check_notes(reader: GraphReader, keys: Sequence[str]) -> None:
    """Raise `NotFoundError` unless all exist."""
    for key in dict.fromkeys(keys):
        reader.node(key)


async def _named_keys(call: Call, chosen: shapes.NoteSelection) -> list[NodeKey]:
    """Return the keys that are given, and those of the notes with the tag."""
    keys = [check_key(each, "keys") for each in chosen.keys]
    if chosen.tag:
        tag = check_key(chosen.tag, "tag").lstrip("#").strip("/").lower()
        found = await call.service.read(lambda r: r.numbered((), r.tagged(tag)))
        keys += sorted(node.key for _, node in found)
    return keys


def _with_folders(
    own: OwnPosts, chosen: shapes.NoteSelection, keys: Sequence[NodeKey]
) -> list[NodeKey]:
    folders = filter(None, [chosen.folder, *chosen.folders])
    inside = [key for each in folders for key in own.notes.in_folder(each)]
    return [*dict.fromkeys([*inside, *keys])]


def _parts(
    own: OwnPosts, body: shapes.NotePreviewContent, keys: Sequence[NodeKey]
) -> list[PostablePart]:
    parts: list[PostablePart] = []
    if body.changed:
        named = {*keys} if _names_notes(body) else None
        for source, post in own.by_source.items():
            part = own.part_of(post) if named is None or source.key in named else None
            if part is not None and own.changes(post, part):
                parts.append(part)
        return sorted(parts, key=lambda each: (each.note.path, each.note.key))
    for key in keys:
        if body.headings:
            parts += own.notes.headings(key)
        elif part := own.notes.part(PostSource(key)):
            parts.append(part)
        if len(parts) > shapes.MAX_ITEMS:
            message = Message(
                "circle.too_many_to_preview",
                "These are more than {limit} notes or headings. Choose fewer.",
                limit=shapes.MAX_ITEMS,
            )
            raise ConflictError(message)
    return parts


def _item(
    own: OwnPosts,
    offered: OfferedPost,
    titles: Mapping[PostSource, str],
    *,
    is_update: bool,
) -> shapes.NotePreviewItem:
    def related(source: PostSource) -> shapes.RelatedPost:
        return shapes.RelatedPost(source.key, source.heading, titles[source])

    part, draft = offered.part, offered.draft
    post = own.by_source.get(part.source)
    changes = [] if post is None else own.changes(post, part)
    posted = None if post is None else post.excerpt
    is_edited = post is not None and post.edit is not None
    is_bare = is_update and posted is None
    return shapes.NotePreviewItem(
        key=part.source.key,
        heading=part.source.heading,
        path=part.note.path or part.note.title,
        title=draft.title,
        excerpt=posted if is_edited or is_bare else draft.excerpt,
        parent=None if is_bare or draft.parent is None else related(draft.parent),
        links=[] if is_bare else [*map(related, draft.links)],
        digest=digest_of(draft.excerpt, part.text),
        ticked=offered.is_ticked,
        reason=offered.reason,
        state="new" if post is None else "changed" if changes else "posted",
        changes=changes,
        posted_title=None if post is None else post.title,
        posted_excerpt=posted,
        edited=is_edited,
        default_excerpt=draft.excerpt,
    )


def _document(
    own: OwnPosts, post: OwnPost, hidden: Container[bytes]
) -> shapes.NotePostDocument:
    part, named = own.part_of(post), _related(post)
    changes = [] if part is None else own.changes(post, part)
    parent, links = own.relatives(post)
    return shapes.NotePostDocument(
        id=_id(post),
        key=named.key,
        heading=named.heading,
        title=post.title,
        excerpt=post.excerpt,
        parent=None if parent is None else _related(parent),
        links=[*map(_related, links)],
        edited=post.edit is not None,
        state="gone" if part is None else "changed" if changes else "posted",
        changes=changes,
        since=format_time(post.published.since_ms),
        hidden=post.published.contribution.id in hidden,
    )


def _related(post: OwnPost) -> shapes.RelatedPost:
    if post.source is None:
        return shapes.RelatedPost(None, None, post.title)
    return shapes.RelatedPost(post.source.key, post.source.heading, post.title)


def _source(named: shapes.NoteOrHeading | shapes.NotePostItem) -> PostSource:
    return PostSource(NodeKey(named.key), named.heading)


def _id(post: OwnPost) -> str:
    return post.published.contribution.id.hex()
