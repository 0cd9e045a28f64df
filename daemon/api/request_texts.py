"""Reads a note's text from a request."""

import json
from http import HTTPStatus

from crdt.ids import MAX_BODY_BYTES
from daemon.api.problems import ProblemError
from daemon.api.routing import ScopedCall, read_limited
from fractality_client.messages import Message


async def read_text(call: ScopedCall) -> str:
    """Return the text in a request. Generated clients may send it as a JSON string.

    Anything else is the text itself, even if it is declared as JSON: some clients
    declare every body so.
    """
    content = await read_limited(call.request, MAX_BODY_BYTES)
    media_type = call.request.content_type
    try:
        text = content.decode()
        if media_type == "application/json" or media_type.endswith("+json"):
            decoded = _json_string(text.strip(" \t\r\n"))
            # JSON can hold half a surrogate pair.
            return text if decoded is None else decoded.encode().decode()
    except UnicodeError:
        raise ProblemError(
            HTTPStatus.BAD_REQUEST,
            Message("request.body_not_utf8", "The body must be text in UTF-8."),
        ) from None
    # A quotation is a JSON string, too. But nobody writes its line ends as `\n`.
    if media_type.startswith("text/") and "\n" in (_json_string(text) or ""):
        raise ProblemError(
            HTTPStatus.BAD_REQUEST,
            Message(
                "request.text_is_json",
                "The text is a JSON string, but was not sent as JSON. Nothing was"
                " changed. Send it as application/json, or as application/octet-stream"
                " to keep its quotes and backslashes.",
            ),
        )
    return text


def _json_string(text: str) -> str | None:
    if not (text.startswith('"') and text.endswith('"')):
        return None
    try:
        return str(json.loads(text))
    except ValueError:
        return None
