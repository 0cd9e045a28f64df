"""Posts and matches as documents, for the routes of nodes and those of circles."""

from collections.abc import Sequence
from typing import TYPE_CHECKING

import msgspec

from consensus.records.reply import post_key
from crdt.ids import AuthorKey
from daemon.api.routing import Call, ScopedCall
from daemon.circles.members.circle import Circle
from daemon.formats.timestamps import format_time
from fractality_client.shapes import CirclePost, PostMatch

if TYPE_CHECKING:
    from consensus.records.contribution import Contribution
    from daemon.circles.matching.comparison import NoteMatch
    from daemon.circles.matching.post_index import IndexedPost


class NoteMatches(msgspec.Struct, frozen=True):
    """The matches of a note in some circles; see `NoteMatchList`."""

    items: list[PostMatch]
    pending: int
    cause: str | None
    saved_from: str | None


async def note_matches(call: ScopedCall, circle: str | None) -> NoteMatches:
    """Return the matches of the note that the path names."""
    key = call.service.reader.node(call.path["key"]).key
    items, pending, causes = list[PostMatch](), 0, list[str | None]()
    saved_from, space = None, call.service
    # Circles belong to the personal space, which a shared space's program cannot read.
    if isinstance(call, Call) and space.personal is not None:
        call = msgspec.structs.replace(call, service=space.personal)
    for each in chosen_circles(call, circle):
        matching = call.service.matching()
        shared = space.shared_notes() if space.is_shared else None
        note = None if shared else (await matching.notes.notes(key)).get(key)
        if note and note.saved and note.saved.is_of(each.id):
            saved_from = each.id.hex()
        found, compared = await matching.matches(each, key, shared)
        items += (match_document(each, match) for match in found)
        pending += compared.pending
        causes.append(compared.cause)
    items.sort(key=lambda each: (not each.post.excerpt, -each.score))
    cause = next(filter(None, causes), None)
    return NoteMatches(items, pending, cause, saved_from)


def post_document(circle: Circle, post: IndexedPost) -> CirclePost:
    """Return a post with its excerpt."""
    return _document(circle, post, post.title, post.excerpt)


async def stored_post_documents(
    circle: Circle, ids: Sequence[bytes]
) -> list[CirclePost]:
    """Read posts and their excerpts in this order; skip withdrawn or hidden ones."""
    records = circle.records
    posts = await records.contributions_by_id(ids)
    texts = {post: each.text for post, each in (await records.excerpts(ids)).items()}
    return [
        _document(circle, each, each.text, texts.get(each.id, ""))
        for each in posts
        if records.arrivals.is_readable(each.id)
    ]


def _document(
    circle: Circle, of: IndexedPost | Contribution, title: str, excerpt: str
) -> CirclePost:
    records, post, author = circle.records, of.id, of.author
    replies = records.replies.of_post(author, of.reference)
    arrived_ms = records.arrivals.time_ms(post)
    return CirclePost(
        id=post.hex(),
        circle=circle.id.hex(),
        circle_name=circle.name,
        alias=circle.alias(AuthorKey(author)),
        mine=author == records.author,
        title=title,
        excerpt=excerpt,
        whole=records.sets.has_whole_note(post),
        new=records.arrivals.is_unseen(post),
        arrived=None if arrived_ms is None else format_time(arrived_ms),
        author=author.hex(),
        key=post_key(author, of.reference).hex(),
        updated=records.arrivals.of(post).is_updated,
        replies=sum(not records.replies.is_hidden(each) for each in replies),
    )


def match_document(circle: Circle, match: NoteMatch) -> PostMatch:
    """Return the API form of a matching post, without the note that it matches."""
    return PostMatch(post_document(circle, match.post), round(match.score, 4))


def chosen_circles(call: ScopedCall, named: str | None) -> list[Circle]:
    """Return the named circle, or else all that the person is in."""
    circles = call.service.circles
    if named is not None:
        return [circles.circle(named)]
    return [each for each in circles.all() if each.is_active]
