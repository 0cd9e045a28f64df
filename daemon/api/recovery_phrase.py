"""Routes of a recovery phrase that was put off at the first start."""

import asyncio
from http import HTTPStatus
from random import Random

import msgspec
from aiohttp import web

from crdt.errors import ConflictError
from crdt.store.unconfirmed_phrase import delete_unconfirmed_phrase
from daemon.api.routing import Call, json_response, route
from daemon.api.shapes import Request
from daemon.core.home.phrase_copy import delete_phrase_copy
from daemon.system.first_run.shown_words import ShownWords
from fractality_client.confidential import Confidential
from fractality_client.messages import Message


class PhraseState(msgspec.Struct, frozen=True):
    """Whether the person has written down the recovery phrase."""

    confirmed: bool


class UnconfirmedPhrase(Confidential, frozen=True):
    """The recovery phrase, which the store keeps until it is confirmed."""

    words: list[str]
    asked: list[int]
    """The numbers of the words to ask the person for, counted from 1."""


class PhraseAnswers(Confidential, Request, frozen=True):
    """The words that the user retyped to confirm the recovery phrase."""

    answers: list[str]
    """The requested words of the recovery phrase, in the order of `asked`."""


@route(
    "GET /v1/recovery-phrase",
    "Find out whether the recovery phrase is confirmed",
    {200: PhraseState},
)
async def get_phrase_state(call: Call) -> web.Response:
    """Return whether the user has confirmed the recovery phrase."""
    return json_response(PhraseState(call.service.unconfirmed_phrase() is None))


@route(
    "POST /v1/recovery-phrase/show",
    "Show the recovery phrase, until it is confirmed",
    {200: UnconfirmedPhrase},
)
async def show_phrase(call: Call) -> web.Response:
    """Return the phrase, and which of its words to ask for."""
    shown = _shown(call)
    return json_response(UnconfirmedPhrase(shown.words.split(), [*shown.asked]))


@route("POST /v1/recovery-phrase/confirm", "Confirm the recovery phrase", {204: None})
async def confirm_phrase(call: Call, body: PhraseAnswers) -> web.Response:
    """Delete the phrase from the home, if the answers are right."""
    _shown(call).check(body.answers)
    await call.service.owner.run(
        lambda replica: replica.delete_secret(delete_unconfirmed_phrase)
    )
    await asyncio.to_thread(delete_phrase_copy, call.service.home)
    return web.Response(status=HTTPStatus.NO_CONTENT)


def _shown(call: Call) -> ShownWords:
    words = call.service.unconfirmed_phrase()
    if words is None:
        message = Message(
            "phrase.confirmed",
            "Your recovery phrase is already confirmed. It cannot be shown again.",
        )
        raise ConflictError(message)
    # The positions are no secret, and must be the same in every window.
    return ShownWords.of(words, Random(call.service.space))  # noqa: S311  # see above
