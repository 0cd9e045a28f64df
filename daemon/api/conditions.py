"""Conditional requests (RFC 9110, section 13) and `HEAD`, for all routes.

Rule: no condition is ignored. Those of a read are evaluated here. Those of a write must
be evaluated in its transaction, so a route declares them (`Route.conditions`), and all
others are refused here.
"""

import hashlib
from collections.abc import Collection
from http import HTTPStatus
from typing import Final

from aiohttp import hdrs, web

from daemon.api.problems import ProblemError
from fractality_client.messages import Message

READ_METHODS: Final = (hdrs.METH_GET, hdrs.METH_HEAD)
_ANY: Final = "*"
_KEPT_IN_304: Final = (hdrs.ETAG, hdrs.CACHE_CONTROL)
_TAG_DIFFERS: Final = Message(
    "request.tag_differs", "This no longer has the ETag in If-Match."
)


class BodyNotWantedError(Exception):
    """Aborts a streaming handler whose body is not needed; carries the response to
    send.
    """

    def __init__(self, response: web.StreamResponse) -> None:
        super().__init__()
        self.response = response


def etag_header(tag: str) -> dict[str, str]:
    """Return the header for a strong entity tag."""
    return {"ETag": f'"{tag}"'}


def listed_tags(request: web.Request, header: str) -> list[str]:
    """Return the entity tags in a header, without quotes, or `*`.

    Weak tags count as strong ones, because proxies weaken them when they compress.
    """
    listed = ",".join(request.headers.getall(header, ())).split(",")
    return [_opaque(tag) for each in listed if (tag := each.strip())]


def matched_tags(request: web.Request) -> tuple[str, ...]:
    """Return the entity tags in `If-Match`; none if it is absent or `*`.

    Each is cut at its first hyphen, since the rest identifies only the representation.
    """
    tags = listed_tags(request, hdrs.IF_MATCH)
    return () if _ANY in tags else tuple(e.partition("-")[0] or e for e in tags)


def only_creates(request: web.Request) -> bool:
    """Whether a request has `If-None-Match: *`."""
    return _ANY in listed_tags(request, hdrs.IF_NONE_MATCH)


def check_write(request: web.Request, evaluated: Collection[str]) -> None:
    """Refuse a write with a conditional header that is not listed in `evaluated`."""
    wanted = _wanted_tags(request)
    unwanted = listed_tags(request, hdrs.IF_NONE_MATCH)
    # These methods need something that exists, so `*` holds whenever they succeed.
    is_implied = wanted == [_ANY] and request.method in ("PATCH", "DELETE")
    if wanted and not is_implied and hdrs.IF_MATCH not in evaluated:
        raise _unsupported(hdrs.IF_MATCH)
    # The target of a POST has no representation, so none can match.
    if unwanted and request.method != hdrs.METH_POST:
        is_evaluated = unwanted == [_ANY] and hdrs.IF_NONE_MATCH in evaluated
        if wanted or not is_evaluated:
            raise _unsupported(hdrs.IF_NONE_MATCH)


def checked_read(
    request: web.Request, response: web.StreamResponse
) -> web.StreamResponse:
    """Return the response to a read, or 304; raise 412 if `If-Match` does not hold.

    A response that has its whole body but no entity tag gets the hash of that body.
    """
    if response.prepared or response.status not in (200, 206):
        return response
    body = response.body if isinstance(response, web.Response) else None
    if hdrs.ETAG not in response.headers and isinstance(body, bytes):
        response.headers.update(etag_header(hashlib.sha256(body).hexdigest()[:32]))
    matching = {_ANY, _opaque(response.headers.get(hdrs.ETAG, _ANY))}
    wanted = _wanted_tags(request)
    if wanted and matching.isdisjoint(wanted):
        raise ProblemError(HTTPStatus.PRECONDITION_FAILED, _TAG_DIFFERS)
    if matching.isdisjoint(listed_tags(request, hdrs.IF_NONE_MATCH)):
        return response
    kept = {e: response.headers[e] for e in _KEPT_IN_304 if e in response.headers}
    return web.Response(status=HTTPStatus.NOT_MODIFIED, headers=kept)


async def begin_stream(request: web.Request, response: web.StreamResponse) -> None:
    """Send the headers of a streamed response, in place of its `prepare`.

    Raises `BodyNotWantedError` for `HEAD`, and if the client has the body already.
    """
    if request.method in READ_METHODS:
        checked = checked_read(request, response)
        if checked is not response or request.method == hdrs.METH_HEAD:
            raise BodyNotWantedError(checked)
    await response.prepare(request)


def _wanted_tags(request: web.Request) -> list[str]:
    """Return the tags in `If-Match`; raise 412 if it is empty, as nothing can match."""
    tags = listed_tags(request, hdrs.IF_MATCH)
    if not tags and hdrs.IF_MATCH in request.headers:
        raise ProblemError(HTTPStatus.PRECONDITION_FAILED, _TAG_DIFFERS)
    return tags


def _opaque(tag: str) -> str:
    return tag.removeprefix("W/").strip('"') or tag


def _unsupported(header: str) -> ProblemError:
    message = Message(
        "request.condition_unsupported",
        "This request cannot be made to depend on this {header}. Nothing was changed.",
        header=str(header),
    )
    return ProblemError(HTTPStatus.PRECONDITION_FAILED, message)
