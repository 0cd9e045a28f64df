"""Normalises and validates a circle's question and description."""

import unicodedata
from typing import Final

from consensus.errors import InvalidRecordError
from consensus.records.moderation import MAX_DESCRIPTION_BYTES, SetQuestion
from consensus.records.published_text import (
    MAX_TEXT_BYTES,
    check_text,
    fitting_characters,
    refuse_direction_controls,
)
from crdt.errors import InvalidError
from fractality_client.messages import Message

_UNFIT: Final = Message(
    "circle.question_unfit",
    "it must have no control characters (only a description can have several lines),"
    " and only characters that all devices know (Unicode 14)",
)


def question_of(question: str, description: str) -> SetQuestion:
    """Normalise a question and its description: Unicode NFC, trimmed, with LF line
    endings.

    Raises `InvalidError` naming the one that cannot be published.
    """
    question = unicodedata.normalize("NFC", question).strip()
    lines = description.replace("\r\n", "\n")
    description = unicodedata.normalize("NFC", lines).strip()
    _check(question, "question", MAX_TEXT_BYTES)
    _check(description.replace("\n", " "), "description", MAX_DESCRIPTION_BYTES)
    return SetQuestion(question, description)


def _check(text: str, field: str, most_bytes: int) -> None:
    if not text:
        return
    if len(text.encode()) > most_bytes:
        detail = Message(
            "circle.question_too_long",
            "it has {size} characters, and a circle takes {limit} of these",
            size=len(text),
            limit=fitting_characters(text, most_bytes),
        )
        raise InvalidError(field, detail)
    try:
        check_text(text, most_bytes)
    except InvalidRecordError:
        raise InvalidError(field, _UNFIT) from None
    refuse_direction_controls(text, field)
