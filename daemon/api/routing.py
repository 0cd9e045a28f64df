"""Validates and decodes each request, calls its handler, and maps errors to responses.

Every request passes these steps in this order: host and origin, URL, token, space,
query, body, conditions, handler. If a step fails, the response is a problem document
(RFC 9457) and no later step runs. So a handler only sees authorised, well-typed
requests.
"""

import asyncio
import logging
import re
from collections.abc import Awaitable, Callable, Mapping
from http import HTTPStatus
from typing import Any, Concatenate, Final, Literal, overload
from urllib.parse import unquote_to_bytes

import msgspec
from aiohttp import hdrs, web
from aiohttp.typedefs import Middleware

from crdt.errors import ConflictError, FractalityError
from crdt.store.browsers import BrowserSession
from crdt.store.phones import Phone
from crdt.store.programs import Program
from daemon.access.access import Holder
from daemon.access.programs import NotGrantedError, ProgramRight
from daemon.api import conditions, origins, program_calls
from daemon.api.credentials import check_access, check_space
from daemon.api.page import refusal_page
from daemon.api.problems import NAMED_SPACE, ProblemError, problem_response
from daemon.api.service import ScopedService, Service
from daemon.api.shapes import NoQuery, TicketQuery
from daemon.core.faults import decoding_fault
from daemon.core.home.space_commands import with_space
from daemon.core.writer.named_keys import with_real_keys
from daemon.spaces.spaces import SharedSpace
from fractality_client.messages import Message, message_enc_hook
from transport.containment import places

logger = logging.getLogger(__name__)

MAX_BODY_BYTES: Final = 256 * 1024
"""The limit of a JSON body: it fits the longest label, metadata and names, escaped."""
PERSONAL_ONLY: Final = Message(
    "space.personal_only",
    "This is only possible in your personal space, not in a shared one.",
)
_BROKEN_ESCAPE: Final = re.compile("%(?![0-9A-Fa-f]{2})")


class ScopedCall(msgspec.Struct, frozen=True):
    """One request that has passed all checks, and may be a program's."""

    service: ScopedService
    request: web.Request
    path: Mapping[str, str]
    holder: Holder | None
    """The browser, phone or program whose token was sent; None for the home's token."""
    shown: set[str]
    """The keys of the nodes in the response, for the activity log of programs."""


class Call(ScopedCall, frozen=True):
    """One request that has passed all checks, and is not a program's."""

    service: Service

    def shared_spaces(self) -> list[SharedSpace[Service]]:
        """Return the shared spaces that the caller may use; none if it named one."""
        holder, held = self.holder, self.service.spaces.held
        if self.service.is_shared:
            return []
        return [
            e for e in held if not isinstance(holder, Phone) or e.id in holder.spaces
        ]


type _Handle = Callable[[web.Request], Awaitable[web.StreamResponse]]
type Handler = Callable[..., Awaitable[web.StreamResponse]]
"""Takes a `Call`, and `query` or `body` or both if it needs them."""
type ScopedHandler = Callable[
    Concatenate[ScopedCall, ...], Awaitable[web.StreamResponse]
]


class Route(msgspec.Struct, frozen=True):
    """An HTTP method and path, with its handler, types and access rules."""

    method: str
    path: str
    summary: str
    handler: Handler
    query: type[msgspec.Struct]
    answers: Mapping[int, Any]
    """The struct or media type of the response, by status."""
    body: type[msgspec.Struct] | str | None = None
    """The struct of a JSON body, or the media type of a body that the handler reads."""
    needs_token: bool = True
    takes_ticket: bool = False
    """Whether `?ticket=` is accepted in place of the token."""
    programs: ProgramRight | None = None
    """The permission that a program's token needs; None means no program may call."""
    phones: bool = False
    """Whether a paired phone may use it.

    A phone reads and edits notes and takes part in circles. It cannot add a device,
    member or token, or export the graph.
    """
    is_idempotent: bool = False
    """Whether a request with an `Idempotency-Key` is executed only once.

    Other routes run in several transactions, or do something new each time.
    """
    conditions: tuple[str, ...] = ()
    """The conditional headers that a write evaluates. It refuses all others."""
    max_body_bytes: int = MAX_BODY_BYTES
    scope: Literal["space", "personal", "daemon"] = "space"
    """Which space the route acts on.

    "space" is the one that the request names, "personal" refuses shared spaces, and
    "daemon" behaves the same for all spaces.
    """
    needs_phrase: bool = False
    """Whether a browser must confirm the recovery phrase first. Scripts need not."""


@overload
def route(
    request: str,
    summary: str,
    answers: Mapping[int, Any],
    *,
    stream: str | None = None,
    takes_ticket: bool = False,
    programs: ProgramRight,
    phones: bool = False,
    is_idempotent: bool = False,
    conditions: tuple[str, ...] = (),
    max_body_bytes: int = MAX_BODY_BYTES,
) -> Callable[[ScopedHandler], Route]: ...


@overload
def route(
    request: str,
    summary: str,
    answers: Mapping[int, Any],
    *,
    stream: str | None = None,
    needs_token: bool = True,
    takes_ticket: bool = False,
    phones: bool = False,
    is_idempotent: bool = False,
    conditions: tuple[str, ...] = (),
    max_body_bytes: int = MAX_BODY_BYTES,
) -> Callable[[Handler], Route]: ...


def route(
    request: str,
    summary: str,
    answers: Mapping[int, Any],
    *,
    stream: str | None = None,
    needs_token: bool = True,
    takes_ticket: bool = False,
    programs: ProgramRight | None = None,
    phones: bool = False,
    is_idempotent: bool = False,
    conditions: tuple[str, ...] = (),
    max_body_bytes: int = MAX_BODY_BYTES,
) -> Callable[[Handler], Route]:
    """Declare the decorated handler as the route for `request`, such as "GET /v1/path".

    The annotations of its parameters `query` and `body` define what a request may
    contain. If the handler reads the body itself, `stream` is its media type.

    A route for `programs` takes a `ScopedCall`, so the type checker knows its limits.
    """
    method, path = request.split()

    def declare(handler: Handler) -> Route:
        kinds = handler.__annotations__
        return Route(
            method,
            path,
            summary,
            handler,
            kinds.get("query", TicketQuery if takes_ticket else NoQuery),
            answers,
            body=kinds.get("body", stream),
            needs_token=needs_token,
            takes_ticket=takes_ticket,
            programs=programs,
            phones=phones,
            is_idempotent=is_idempotent,
            conditions=conditions,
            max_body_bytes=max_body_bytes,
        )

    return declare


def json_response(document: Any, status: int = HTTPStatus.OK) -> web.Response:
    return web.Response(
        body=msgspec.json.encode(document, enc_hook=_message_text),
        status=status,
        content_type="application/json",
    )


def _message_text(value: object) -> str:
    if isinstance(value, Message):
        return str(with_space(value, NAMED_SPACE.get()))
    return message_enc_hook(value)


async def read_limited(request: web.Request, limit: int) -> bytes:
    """Return the body; refuse it as soon as it is larger than `limit` bytes."""
    if (request.content_length or 0) > limit:
        raise _too_large(limit)
    body = bytearray()
    async for chunk in request.content.iter_any():
        body += chunk
        if len(body) > limit:
            raise _too_large(limit)
    return bytes(body)


def aiohttp_handler(
    service: Service,
    route: Route,
    prove: Callable[[asyncio.Transport | None], None],
) -> _Handle:
    """Wrap a route's handler in access checks and decoding, for aiohttp.

    `prove` is called with each connection that has sent a valid token or ticket.
    """
    kind = route.body
    decode = msgspec.json.Decoder(kind).decode if isinstance(kind, type) else None
    without_query = _without_query(route.query)
    takes_query = "query" in route.handler.__annotations__

    async def answer(
        seen: ScopedService,
        shown: set[str],
        request: web.Request,
        holder: Holder | None,
    ) -> web.StreamResponse:
        query = without_query
        if query is None or "?" in request.raw_path:
            query = _decoded_query(request, route.query)
        given = {"query": query} if takes_query else {}
        if decode is not None:
            given["body"] = await _decoded_body(request, decode, route.max_body_bytes)
        path: Mapping[str, str] = request.match_info
        if isinstance(seen, ScopedService) and seen.is_shared:  # not at a first run
            resolve = seen.real_key
            given = {name: with_real_keys(e, resolve) for name, e in given.items()}
            path = {
                name: resolve(e) if name == "key" else e for name, e in path.items()
            }
        rest = request, path, holder, shown
        call = (
            Call(seen, *rest) if isinstance(seen, Service) else ScopedCall(seen, *rest)
        )
        if request.method not in conditions.READ_METHODS:
            conditions.check_write(request, route.conditions)
            return await route.handler(call, **given)
        try:
            return conditions.checked_read(request, await route.handler(call, **given))
        except conditions.BodyNotWantedError as ended:
            return ended.response

    async def handle(request: web.Request) -> web.StreamResponse:
        if not route.needs_token:
            if not origins.is_open(request):
                origins.check_sender(request, service.public_url, None)
            await check_space(request, service)
            return await serve(service, request, None)
        holder, space = await check_access(
            request, service, prove, takes_ticket=route.takes_ticket
        )
        _check_route(route, holder, is_shared=space is not None)
        if route.needs_phrase and isinstance(holder, BrowserSession):
            _check_phrase(service)
        # A program that belongs to a shared space must never get the personal space's
        # service, not even for daemon-wide routes.
        is_of_daemon = route.scope == "daemon" and not isinstance(holder, Program)
        if space is None or is_of_daemon:
            return await serve(service, request, holder)
        NAMED_SPACE.set(space.id)
        with space.using() as shared:
            return await serve(shared, request, holder)

    async def serve(
        chosen: Service, request: web.Request, holder: Holder | None
    ) -> web.StreamResponse:
        if isinstance(holder, Program):
            return await program_calls.serve_program(
                holder,
                chosen,
                request,
                route.programs,
                lambda seen, shown: answer(seen, shown, request, holder),
                is_endless="text/event-stream" in route.answers.values(),
            )
        return await answer(chosen, set(), request, holder)

    return handle


def guard(service: Service) -> Middleware:
    """Return the middleware that counts requests and turns errors into responses."""

    @web.middleware
    async def guarded(request: web.Request, handler: _Handle) -> web.StreamResponse:
        NAMED_SPACE.set(None)  # reset it: a connection carries many requests
        response = await _answered(request, handler, service)
        resource = request.match_info.route.resource
        pattern = "none" if resource is None else resource.canonical
        service.metrics.requests[request.method, pattern, response.status] += 1
        if not service.has_open_store:
            # During setup or unlocking, the next request may be for the daemon that
            # takes over this port.
            response.force_close()
        elif hdrs.X_FORWARDED_FOR in request.headers and not response.prepared:
            # A proxy would reuse the connection for other clients, but limits and
            # revocations apply per connection.
            response.force_close()
        return response

    return guarded


async def _answered(
    request: web.Request, handler: _Handle, service: Service
) -> web.StreamResponse:
    """Check host, origin and URL, run the handler, and turn errors into responses."""
    try:
        origins.check_host(request, service.public_url)
    except ProblemError as error:
        is_visit = "text/html" in request.headers.get(hdrs.ACCEPT, "")
        return (
            refusal_page(error.problem.detail) if is_visit else problem_response(error)
        )
    try:
        origins.check_origin(request, service.public_url)
        _check_address(request)
        if origins.is_preflight(request):
            return origins.answer_preflight(request, service)
        return await handler(request)
    except web.HTTPException as refusal:
        return problem_response(_refused(refusal))
    except ConnectionError, TimeoutError:
        raise
    except Exception as error:  # noqa: BLE001  # a bug in one request ends only that
        if isinstance(error, web.RequestPayloadError):
            error = _unreadable()
        if not isinstance(error, FractalityError):
            fault = places(error)
            logger.error("request failed: %s", fault)  # noqa: TRY400  # see there
        if request.writer.output_size:
            # Part of the response was sent, so the only way left to signal the error is
            # to close the connection.
            message = "an answer was interrupted"
            raise ConnectionError(message) from None
        return problem_response(error)


def _check_address(request: web.Request) -> None:
    """Refuse a URL that cannot be decoded, because it could name a wrong node."""
    if "%" not in request.raw_path and request.raw_path.isascii():
        return
    try:
        unquote_to_bytes(request.raw_path).decode()
        is_broken = _BROKEN_ESCAPE.search(request.raw_path) is not None
    except UnicodeError:
        is_broken = True
    if is_broken:
        raise ProblemError(
            HTTPStatus.BAD_REQUEST,
            Message(
                "request.invalid_url",
                "The URL is not valid UTF-8 with percent-encoding.",
            ),
        )


def _check_route(route: Route, holder: Holder | None, *, is_shared: bool) -> None:
    if isinstance(holder, Phone) and not route.phones:
        message = Message(
            "phone.forbidden", "A phone may not do this. Do it on your computer."
        )
        raise NotGrantedError(message)
    if is_shared and route.scope == "personal":
        raise ConflictError(PERSONAL_ONLY)


def _check_phrase(service: Service) -> None:
    if service.unconfirmed_phrase() is not None:
        message = Message(
            "phrase.unconfirmed",
            "Write down your recovery phrase first. Nothing was changed.",
        )
        raise ConflictError(message)


def _without_query(kind: type[msgspec.Struct]) -> msgspec.Struct | None:
    """Return the query struct with its defaults; None if it has a required field."""
    try:
        return msgspec.convert({}, kind)
    except msgspec.ValidationError:
        return None


def _decoded_query(request: web.Request, kind: type[msgspec.Struct]) -> msgspec.Struct:
    given = request.query
    if len(given) != len(set(given)):
        raise ProblemError(
            HTTPStatus.BAD_REQUEST,
            Message(
                "request.repeated_parameter",
                "A query parameter is given more than once.",
            ),
        )
    rest = {name: value for name, value in given.items() if name != "space"}
    try:
        return msgspec.convert(rest, kind, strict=False)
    except msgspec.ValidationError as error:
        raise decoding_fault(error) from None


async def _decoded_body(
    request: web.Request, decode: Callable[[bytes], Any], limit: int
) -> Any:
    body = await read_limited(request, limit)
    try:
        return decode(body)
    except (msgspec.MsgspecError, UnicodeError, RecursionError) as error:
        raise decoding_fault(error) from None


def _too_large(limit: int) -> ProblemError:
    return ProblemError(
        HTTPStatus.REQUEST_ENTITY_TOO_LARGE,
        Message(
            "request.body_too_large",
            "The request body is too large: at most {limit} bytes are allowed here.",
            limit=limit,
        ),
        headers={hdrs.CONNECTION: "close"},
    )


def _unreadable() -> ProblemError:
    return ProblemError(
        HTTPStatus.BAD_REQUEST,
        Message(
            "request.body_encoding",
            "The request body is not encoded as its headers say.",
        ),
        headers={hdrs.CONNECTION: "close"},
    )


def _refused(refusal: web.HTTPException) -> ProblemError:
    """Convert an error of aiohttp itself (no route, wrong method) to a problem."""
    status = HTTPStatus(refusal.status)
    details = {
        HTTPStatus.NOT_FOUND: Message("request.no_route", "There is no such route."),
        HTTPStatus.METHOD_NOT_ALLOWED: Message(
            "request.method_not_allowed", "This route does not support this method."
        ),
    }
    headers = {
        name: value for name, value in refusal.headers.items() if name == hdrs.ALLOW
    }
    return ProblemError(
        status, details.get(status, status.description), headers=headers
    )
