"""Routes by which a founder sets the question of a circle, and hides texts."""

import msgspec
from aiohttp import web

from daemon.api.circles.circles import circle_document, circle_of
from daemon.api.circles.opinions import IdDigits, named_text
from daemon.api.circles.shapes import CircleDocument
from daemon.api.routing import Call, json_response, route
from daemon.api.shapes import Request
from daemon.circles.publishing.question import question_of
from daemon.circles.records.deciding import check_founder, hiding


class CircleQuestionContent(Request, frozen=True):
    """A circle's question and description. Empty removes a field; null keeps it."""

    question: str | None = None
    """One line of at most 280 bytes."""
    description: str | None = None
    """Plain text of at most 4,000 bytes, which may have several lines."""


class HidingContent(Request, frozen=True):
    """A text to hide, or to show again."""

    contribution: IdDigits
    """The post's id or a prefix of it. A topic's key selects its label post."""
    hidden: bool


class HidingDocument(msgspec.Struct, frozen=True):
    """A text after it was hidden or shown again."""

    id: str
    text: str
    hidden: bool


@route(
    "PUT /v1/circles/{id}/question",
    "Set the question and description of a circle",
    {200: CircleDocument},
)
async def put_question(call: Call, body: CircleQuestionContent) -> web.Response:
    """Set what a circle asks. Only a founder can."""
    circle = circle_of(call)
    former = circle.records.sets.moderation
    await circle.records.decide(
        question_of(
            former.question if body.question is None else body.question,
            former.description if body.description is None else body.description,
        )
    )
    return json_response(await circle_document(call, circle))


@route(
    "POST /v1/circles/{id}/hidden",
    "Hide a text, or show it again",
    {200: HidingDocument},
)
async def post_hidden(call: Call, body: HidingContent) -> web.Response:
    """Hide a text or show it again, with its votes. Only a founder can."""
    circle, bridge = circle_of(call), call.service.bridge
    check_founder(circle.records.sets, circle.records.author)
    opinions = await bridge.reporting.opinions(circle)
    texts = opinions.texts | opinions.hidden
    id_ = await named_text(call, circle, texts, body.contribution)
    if body.hidden != (id_ in opinions.hidden):
        decisions = hiding(circle.records.sets, id_, is_hidden=body.hidden)
        await circle.records.decide(*decisions)
    await bridge.refresh(circle)
    return json_response(HidingDocument(id_.hex(), texts[id_].text, body.hidden))
