"""Routes that save single posts as notes, and update these."""

from collections.abc import Sequence
from http import HTTPStatus
from typing import TYPE_CHECKING, Final

from aiohttp import web

from consensus.records.reply import post_key
from crdt.errors import ConflictError, NotFoundError
from daemon.api.circles import match_shapes as shapes
from daemon.api.circles.circles import circle_of, named_member
from daemon.api.circles.reading import NO_POST, named_post
from daemon.api.circles.topics import save_note
from daemon.api.routing import Call, json_response, route
from daemon.circles.members.circle import Circle
from fractality_client.messages import Message

if TYPE_CHECKING:
    from daemon.circles.matching.post_index import IndexedPost
    from daemon.circles.matching.topics import SavedNote

_OWN: Final = Message("circle.own_post_saved", "This post is yours. Nothing was saved.")


@route(
    "POST /v1/circles/{id}/posts/{post}/note",
    "Save a post as a note",
    {200: shapes.SavingDocument, 201: shapes.SavingDocument},
    phones=True,
)
async def post_post_note(call: Call) -> web.Response:
    """Write a note with another member's post, or update the saved one."""
    circle, matching = circle_of(call), call.service.matching()
    async with matching.saving:
        id_ = named_post(circle, call.path["post"]).name.id
        posts = [each for each in await matching.posts(circle) if each.id == id_]
        if not posts:
            raise NotFoundError(NO_POST)
        saved = (await _saved(call, circle, posts)).get(id_)
        answer = await _save(call, circle, posts[0], saved)
    return json_response(answer, HTTPStatus.OK if saved else HTTPStatus.CREATED)


@route(
    "POST /v1/circles/{id}/members/{person}/notes",
    "Save all posts of a member as notes",
    {200: shapes.SavedMemberPosts},
    phones=True,
)
async def post_member_notes(call: Call) -> web.Response:
    """Write a note for each post into a new folder, and update those saved before."""
    circle, matching, author = (
        circle_of(call),
        call.service.matching(),
        named_member(call),
    )
    async with matching.saving:
        posts = [each for each in await matching.posts(circle) if each.author == author]
        saved = await _saved(call, circle, posts)
        due = [e for e in posts if e.id not in saved or saved[e.id].later_posts]
        for each in due:
            await _save(call, circle, each, saved.get(each.id), circle.alias(author))
    added = len(posts) - len(saved)
    return json_response(
        shapes.SavedMemberPosts(added, len(due) - added, len(posts) - len(due))
    )


@route(
    "GET /v1/circles/{id}/saved-posts",
    "List the notes that were saved from posts",
    {200: shapes.SavedPostList},
    phones=True,
)
async def list_saved_posts(call: Call) -> web.Response:
    """Return each saved post's note, and whether an update is on offer."""
    circle = circle_of(call)
    posts = await call.service.matching().posts(circle)
    saved = await _saved(call, circle, posts)
    items = [
        shapes.SavedPostDocument(
            found.note.key,
            found.note.title,
            found.later_posts,
            found.updated_posts,
            post=post_key(each.author, each.reference).hex(),
        )
        for each in posts
        if (found := saved.get(each.id))
    ]
    return json_response(shapes.SavedPostList(items))


async def _saved(
    call: Call, circle: Circle, posts: Sequence[IndexedPost]
) -> dict[bytes, SavedNote]:
    from daemon.circles.matching.topics import notes_of_posts

    notes = await call.service.matching().notes.notes()
    return notes_of_posts(circle, notes.values(), posts)


async def _save(
    call: Call,
    circle: Circle,
    post: IndexedPost,
    saved: SavedNote | None,
    folder: str = "",
) -> shapes.SavingDocument:
    from daemon.api.circles.saving import SavedPart, whole_quotes

    if post.author == circle.records.author:
        raise ConflictError(_OWN)
    part = SavedPart(post.title, await whole_quotes(circle, [post]), folder=folder)
    return await save_note(call, circle, "post", [part], saved)
