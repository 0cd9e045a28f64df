"""Routes that preview, post, list and withdraw many notes at once."""

from collections.abc import Container, Sequence
from contextlib import suppress
from functools import partial
from typing import Final

from aiohttp import web

from crdt.errors import InvalidError, NotFoundError
from crdt.ids import NodeKey, check_key
from crdt.read_model.graph_reader import GraphReader
from daemon.api.circles import note_post_shapes as shapes
from daemon.api.circles.circles import circle_of
from daemon.api.circles.contributions import consent_for
from daemon.api.circles.note_preview import PreviewedNames, preview_items, source_of
from daemon.api.posted_notes import posts_of_notes
from daemon.api.routing import Call, json_response, route
from daemon.circles.members.circle import Circle
from daemon.circles.publishing.note_parts import PostSource
from daemon.circles.publishing.note_posting import WantedPost, room_of
from daemon.circles.publishing.own_posts import OwnPost, OwnPosts
from daemon.circles.publishing.posted_folders import PostExtent, new_notes
from daemon.circles.publishing.publishing import (
    EXCERPT_CONSENT,
    NO_EXCERPT_AT_RELAY,
    WHOLE_NOTE_CONSENT,
    WITHDRAWN,
)
from daemon.circles.publishing.responses import responses_to_own_posts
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
    if not (body.names_notes or body.changed):
        raise InvalidError("keys", _NOTHING_NAMED)
    await call.service.read(partial(_check_notes, keys=body.keys))
    keys = await _named_keys(call, body)
    notice, responses = consent_for(circle), responses_to_own_posts(circle.records)

    def preview(own: OwnPosts) -> shapes.NotePreview:
        names = PreviewedNames(own, body.link_names)
        named = _with_folders(own, body, keys)
        items = preview_items(own, body, named, names, responses)
        more = _excerpt_consent(circle, has_whole=any(each.whole for each in items))
        declined = sum(each.reason == "declined" for each in items)
        return shapes.NotePreview(
            items,
            room_of(own),
            notice,
            more,
            declined,
            names.listed(),
            names.chosen.are_sent,
        )

    return json_response(await call.service.note_posting.read(circle.records, preview))


@route(
    "POST /v1/circles/{id}/note-posts",
    "Post notes or headings, or update their posts",
    {200: shapes.NotePostsResult},
    phones=True,
    max_body_bytes=_MAX_BODY_BYTES,
)
async def post_note_posts(call: Call, body: shapes.NotePostsContent) -> web.Response:
    """Post notes to a circle, or none if one is invalid. Safe to repeat."""
    circle, posting = circle_of(call), call.service.note_posting
    if not (body.items or body.declined or body.unticked):
        raise InvalidError("items", _NOTHING_NAMED)
    unticked = [
        *(PostSource(check_key(each, "declined")) for each in body.declined),
        *(PostSource(check_key(e.key, "unticked"), e.heading) for e in body.unticked),
    ]
    extent: PostExtent = "whole" if body.with_whole_notes else "excerpt"
    extent = extent if body.with_excerpts else "title"
    await call.service.read(partial(_check_notes, keys=[e.key for e in body.items]))
    wanted = [
        WantedPost(
            source_of(each),
            each.title,
            each.excerpt if body.with_excerpts else None,
            None if each.parent is None else source_of(each.parent),
            None if each.links is None else [*map(source_of, each.links)],
            each.digest,
            each.whole if extent == "whole" else None,
        )
        for each in body.items
    ]
    stored = await posting.link_names(circle.records)
    choice = body.link_names or shapes.LinkNameChoice(send=False)
    may_name = stored.after(choice.names, send=choice.send).allows
    done = await posting.post(
        circle.records, wanted, may_name, replace_texts=body.replace_texts
    )
    names = stored.changes(choice.names, send=choice.send) if body.link_names else {}
    posted = [each.source for each in wanted]
    await posting.remember_choices(
        circle.records,
        body.folders,
        extent,
        posted=posted,
        unticked=unticked,
        names=names,
    )
    notice = consent_for(circle)
    if body.with_excerpts:
        notice += f" {_excerpt_consent(circle, has_whole=body.with_whole_notes)}"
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
        new = len(new_notes(own)) if query.key is None else 0
        return shapes.NotePostList(items, room_of(own), new)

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
    if not (body.names_notes or body.ids):
        raise InvalidError("keys", _NOTHING_NAMED)
    keys, ids = await _named_keys(call, body), frozenset(body.ids)

    def chosen(own: OwnPosts) -> list[OwnPost]:
        all_ids = ids | {*map(_id, own.of_notes({*_with_folders(own, body, keys)}))}
        return [each for each in own.by_reference.values() if _id(each) in all_ids]

    posts = await posting.read(circle.records, chosen)
    if ids - {*map(_id, posts)}:
        raise NotFoundError(_NO_SUCH_POST)
    replies = responses_to_own_posts(circle.records).replies
    lost = sum(replies[each.reference] for each in posts)
    if not body.dry_run:
        await posting.withdraw(circle.records, [each.reference for each in posts])
    titles = [each.title for each in posts]
    return json_response(
        shapes.NoteWithdrawal([*map(_id, posts)], titles, WITHDRAWN, lost)
    )


@route(
    "POST /v1/note-posts/find",
    "Find the posts of some notes in all circles",
    {200: shapes.FoundNotePosts},
    phones=True,
)
async def find_note_posts(call: Call, body: shapes.NoteSelection) -> web.Response:
    """Return the posts that would stay if these notes were deleted."""
    folders = [*filter(None, [body.folder, *body.folders])]
    named = await _named_keys(call, body)
    keys = await call.service.read(partial(_with_topics, keys=named))
    found = await posts_of_notes(call.service, keys, folders)
    return json_response(shapes.FoundNotePosts(found))


def _with_topics(reader: GraphReader, keys: Sequence[NodeKey]) -> list[NodeKey]:
    """Return `keys` and their mind maps' nodes, which are deleted with the root."""
    found = [*keys]
    for key in keys:
        with suppress(NotFoundError):
            found += (each.key for each in reader.own_topics(key))
    return found


def _excerpt_consent(circle: Circle, *, has_whole: bool) -> str:
    sentences = [EXCERPT_CONSENT]
    if has_whole:
        sentences.append(WHOLE_NOTE_CONSENT)
    if circle.sharing is not None:
        sentences.append(NO_EXCERPT_AT_RELAY)
    return " ".join(sentences)


def _check_notes(reader: GraphReader, keys: Sequence[str]) -> None:
    """Raise `NotFoundError` unless each key names a node."""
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
        whole=post.whole is not None,
    )


def _related(post: OwnPost) -> shapes.RelatedPost:
    if post.source is None:
        return shapes.RelatedPost(None, None, post.title)
    return shapes.RelatedPost(post.source.key, post.source.heading, post.title)


def _id(post: OwnPost) -> str:
    return post.published.contribution.id.hex()
