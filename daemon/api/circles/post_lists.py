"""The route that publishes a list of statements in one step."""

import secrets
from typing import Annotated, Final

import msgspec
from aiohttp import web

from consensus.circle_sets.forms import RECORDS_OF_AN_AUTHOR
from crdt.errors import ConflictError, InvalidError
from crdt.graph.commands import AddNode
from daemon.api.circles.circles import circle_of
from daemon.api.circles.contributions import consent_for
from daemon.api.routing import Call, json_response, route
from daemon.api.shapes import Request
from daemon.circles.publishing.publishing import publishable
from fractality_client.messages import Message
from fractality_client.new_keys import END_BYTES, new_thought_key

MAX_POSTS: Final = 200


class PostsContent(Request, frozen=True):
    """Statements to publish. Each becomes a node, too."""

    texts: Annotated[list[str], msgspec.Meta(min_length=1, max_length=MAX_POSTS)]
    dry_run: bool = False
    """Only check them."""


class PostsDocument(msgspec.Struct, frozen=True):
    """What a list has published, or would publish."""

    texts: list[str]
    """Without repeated ones, and those that the circle has already."""
    notice: str
    """Who can read them."""


@route(
    "POST /v1/circles/{id}/posts", "Publish a list of statements", {200: PostsDocument}
)
async def post_posts(call: Call, body: PostsContent) -> web.Response:
    """Publish each new text, or none if one is invalid. It can be repeated."""
    circle, service = circle_of(call), call.service
    texts = [_checked(text, at) for at, text in enumerate(body.texts, start=1)]
    opinions = await service.bridge.reporting.opinions(circle)
    told = [*opinions.texts.values(), *opinions.hidden.values()]
    known = {each.text for each in told}
    new = [each for each in dict.fromkeys(texts) if each not in known]
    room = RECORDS_OF_AN_AUTHOR - sum(e.author == circle.records.author for e in told)
    if len(new) > room:
        message = Message(
            "circle.too_many_posts",
            "You can have {count} more posts in this circle. Nothing was published.",
            count=room,
        )
        raise ConflictError(message)
    for text in () if body.dry_run else new:
        key = new_thought_key(text, secrets.token_bytes(END_BYTES))
        await service.owner.write(AddNode(key, text))
        await service.publishing.publish(circle.records, service.reader.node(key))
    return json_response(PostsDocument(new, consent_for(circle)))


def _checked(text: str, number: int) -> str:
    try:
        return publishable(text.strip())
    except InvalidError as error:
        raise InvalidError(f"statement {number}", error.detail) from None
