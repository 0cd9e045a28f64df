"""The route that publishes a list of statements in one step."""

import secrets
from collections.abc import Iterable, Sequence
from typing import Annotated, Final

import msgspec
from aiohttp import web

from consensus.circle_sets.forms import RECORDS_OF_AN_AUTHOR
from consensus.records.published_text import shown_text
from crdt.errors import ConflictError, InvalidError
from crdt.graph.commands import AddNode
from crdt.unicode_forms import normalized
from daemon.api.circles.circles import circle_of
from daemon.api.circles.contributions import consent_for
from daemon.api.routing import Call, json_response, route
from daemon.api.shapes import Request
from daemon.circles.publishing.publishing import publishable
from fractality_client.messages import Message
from fractality_client.new_keys import END_BYTES, new_thought_key

MAX_POSTS: Final = 200


class PostsContent(Request, frozen=True):
    """Texts to post to a circle. Each becomes a node, too."""

    texts: Annotated[list[str], msgspec.Meta(min_length=1)]
    """The texts to post, of which up to 200 may be new to the circle."""
    dry_run: bool = False
    """Whether to validate the texts without posting them."""


class PostsDocument(msgspec.Struct, frozen=True):
    """The result of posting a list of texts, or of a dry run."""

    texts: list[str]
    """The new texts, without duplicates and those already in the circle."""
    notice: str
    """A notice on who can read the posts."""


@route(
    "POST /v1/circles/{id}/posts", "Publish a list of statements", {200: PostsDocument}
)
async def post_posts(call: Call, body: PostsContent) -> web.Response:
    """Publish all new texts or none. It can be repeated."""
    circle, service = circle_of(call), call.service
    opinions = await service.bridge.reporting.opinions(circle)
    told = [*opinions.texts.values(), *opinions.hidden.values()]
    new = _new_texts(body.texts, (each.text for each in told))
    room = RECORDS_OF_AN_AUTHOR - sum(e.author == circle.records.author for e in told)
    if len(new) > room:
        message = Message(
            "circle.too_many_posts",
            "You can have {count} more posts in this circle. Nothing was published.",
            count=room,
        )
        raise ConflictError(message)
    if new:
        notes = {
            number: AddNode(new_thought_key(text, secrets.token_bytes(END_BYTES)), text)
            for number, text in new.items()
        }
        posting = service.note_posting
        await posting.post_statements(circle.records, notes, dry_run=body.dry_run)
    return json_response(PostsDocument([*new.values()], consent_for(circle)))


def _new_texts(texts: Sequence[str], posted: Iterable[str]) -> dict[int, str]:
    """Return the texts not posted yet, by position from 1, or raise `InvalidError`."""
    known = {*map(_compared, posted)}
    new = {}
    for number, text in enumerate(texts, start=1):
        if (form := _compared(text)) not in known:
            known.add(form)
            new[number] = text
    if len(new) > MAX_POSTS:
        message = Message(
            "circle.list_too_long",
            "The list has {count} new statements, and {limit} can be published at"
            " once. Split it. Nothing was published.",
            count=len(new),
            limit=MAX_POSTS,
        )
        raise InvalidError("texts", message)
    return {number: _checked(text, number) for number, text in new.items()}


def _compared(text: str) -> str:
    """Normalise a text, so that a post equals its line in an export."""
    return " ".join(shown_text(normalized("NFC", text)).split())


def _checked(text: str, number: int) -> str:
    try:
        return publishable(text.strip())
    except InvalidError as error:
        raise InvalidError(f"statement {number}", error.detail) from None
