"""Describes errors: the wrong field for a client, the place in the code for a log."""

import re
from typing import Final

import msgspec

from crdt.errors import FractalityError, InvalidError, RefusedError, decoder_message
from fractality_client.messages import Message
from transport.containment import places

_PLACE: Final = re.compile(r" - at `(?:key in )?\$\.?([^`]*)`$")
_NAMED: Final = re.compile(r"field `([^`]+)`")


class NotJsonError(RefusedError):
    """The bytes are not JSON in UTF-8; nothing was changed."""


def decoding_fault(error: Exception) -> RefusedError:
    """Turn an error that msgspec raised while decoding into one for the client."""
    if not isinstance(error, msgspec.ValidationError):
        message = Message(
            "request.not_json",
            "The content is not JSON in UTF-8, or it is nested too deeply.",
        )
        return NotJsonError(message)
    text = str(error)
    place = _PLACE.search(text)
    named = _NAMED.search(text)
    field = place.group(1) if place else ""
    if not field and named:
        field = named.group(1)
    return InvalidError(
        field or "document", decoder_message(text[: place.start()] if place else text)
    )


def logged(error: Exception) -> str:
    """Return the log text for an error that ended a background task.

    This is the name of an expected error, or the traceback (`places`) of a bug.
    """
    is_known = isinstance(error, FractalityError)
    return type(error).__name__ if is_known else places(error)
