"""The routes by which an app asks for a token, and the person answers.

A request belongs to no space. Its token is for the space in which it is approved.
"""

from contextlib import suppress
from functools import partial
from http import HTTPStatus
from itertools import count
from typing import Annotated, Final

import msgspec
from aiohttp import hdrs, web

from crdt.confidential import Confidential
from crdt.errors import RefusedError, StoreError
from crdt.graph.events import Event
from crdt.graph.scope import NodeScope
from crdt.replica.replica import Replica
from daemon.access.token_requests import (
    REQUEST_MS,
    GrantedToken,
    TokenRequest,
    TokenRequestState,
    TooManyRequestsError,
    WantedAccess,
)
from daemon.api.access.programs import (
    ProgramContent,
    ProgramDocument,
    add_program,
    granted_folders,
)
from daemon.api.origins import other_origin
from daemon.api.problems import ProblemError
from daemon.api.routing import Call, json_response, route
from daemon.api.service import Service
from daemon.api.shapes import Request
from daemon.formats.timestamps import format_time

_POLL_SECONDS: Final = 2
_MAX_REQUEST_BYTES: Final = 16 * 1024
_MAX_NAME: Final = 32


class TokenRequestReceipt(Confidential, frozen=True):
    """What an app needs while it waits for the person's answer."""

    code: str
    """Show it to the person, who sees the same code in Fractality."""
    secret: str
    """Send it to `POST /v1/token-requests/redeem`. Do not show it."""
    expires_at: str
    interval: int
    """Seconds to wait between two polls."""


class TokenRequestSecret(Confidential, Request, frozen=True):
    """The proof that an app made a request."""

    secret: Annotated[str, msgspec.Meta(max_length=64)]


class TokenRequestResult(Confidential, frozen=True):
    """The outcome of a token request. Only an `approved` one has further fields."""

    state: TokenRequestState
    token: str | None = None
    """The program's new token, which is returned only once."""
    name: str | None = None
    """The program's name, with a number if the requested one was taken."""
    folders: tuple[str, ...] | None = None
    """The folders that were granted, which can differ from the requested ones."""
    space: str | None = None
    """The shared space to name in each request; null for the personal one."""


class TokenRequestDocument(Confidential, frozen=True):
    """An unanswered request. Only `origin` is vouched for, by the app's browser."""

    code: str
    name: str
    origin: str | None
    """The `Origin` header of the request; null if it came from no browser."""
    write: bool
    replace: bool
    matches: bool
    types: tuple[str, ...]
    networks: tuple[str, ...]
    folders: tuple[str, ...]
    """The requested folders, as they would be granted in this space."""
    expires_at: str


class TokenRequestList(msgspec.Struct, frozen=True):
    """The unanswered requests, the oldest first."""

    items: list[TokenRequestDocument]
    next: str | None = None


class TokenApproval(Request, frozen=True):
    """How the person changes what an app asked for."""

    folders: (
        Annotated[
            tuple[Annotated[str, msgspec.Meta(min_length=1, max_length=4096)], ...],
            msgspec.Meta(max_length=64),
        ]
        | msgspec.UnsetType
    ) = msgspec.UNSET
    """These folders instead of the requested ones; empty for all nodes."""


@route(
    "POST /v1/token-requests",
    "Ask the person for a program's token",
    {201: TokenRequestReceipt},
    needs_token=False,
    max_body_bytes=_MAX_REQUEST_BYTES,
)
async def post_token_request(call: Call, body: ProgramContent) -> web.Response:
    """Ask for a token, from any origin. It will work from that origin only.

    A request expires after five minutes. While too many are open, the status is 429.
    """
    service = call.service
    wanted = WantedAccess(
        body.name,
        NodeScope(body.types, body.networks, body.folders),
        body.write or body.replace,
        body.replace,
        body.matches,
    )
    origin = other_origin(call.request, service.public_url)
    try:
        secret, request = service.token_requests.add(wanted, origin, service.wall_ms())
    except TooManyRequestsError as error:
        raise ProblemError(
            HTTPStatus.TOO_MANY_REQUESTS,
            error.args[0],
            headers={hdrs.RETRY_AFTER: str(REQUEST_MS // 1000)},
        ) from None
    await _announce(service, request)
    receipt = TokenRequestReceipt(
        request.code, secret, format_time(request.expires_ms), _POLL_SECONDS
    )
    return _closing(json_response(receipt, HTTPStatus.CREATED))


@route(
    "POST /v1/token-requests/redeem",
    "Get the answer to a request for a token",
    {200: TokenRequestResult},
    needs_token=False,
)
async def redeem_token_request(call: Call, body: TokenRequestSecret) -> web.Response:
    """Return the answer so far. The status is 404 once the request has expired."""
    service = call.service
    origin = other_origin(call.request, service.public_url)
    request = service.token_requests.redeem(body.secret, origin, service.wall_ms())
    if request.granted is not None:
        fields = msgspec.structs.asdict(request.granted)
        result = TokenRequestResult("approved", **fields)
    elif request.state == "declined":
        result = TokenRequestResult("declined")
    else:
        result = TokenRequestResult("pending")
    return _closing(json_response(result))


@route(
    "GET /v1/token-requests",
    "List the apps that ask for a token",
    {200: TokenRequestList},
)
async def list_token_requests(call: Call) -> web.Response:
    """List the unanswered requests."""
    pending = call.service.token_requests.pending(call.service.wall_ms())
    items = [await _document(call, each) for each in pending]
    return json_response(TokenRequestList(items))


@route(
    "POST /v1/token-requests/{code}/approve",
    "Give an app the token that it asked for",
    {201: ProgramDocument},
)
async def approve_token_request(call: Call, body: TokenApproval) -> web.Response:
    """Add the app as a program of this space. Only the app gets the token."""
    service = call.service
    request = service.token_requests.find(call.path["code"], service.wall_ms())
    wanted, folders = request.wanted, body.folders
    content = ProgramContent(
        _free_name(service, wanted.name),
        write=wanted.can_write,
        types=tuple(wanted.scope.types),
        networks=tuple(wanted.scope.networks),
        folders=tuple(wanted.scope.folders) if folders is msgspec.UNSET else folders,
        replace=wanted.can_replace,
        matches=wanted.sees_matches,
    )
    # Set before the first await, so that a concurrent answer finds no open request.
    request.state, request.expires_ms = "approved", service.wall_ms() + REQUEST_MS
    try:
        added = await add_program(call, content, request.origin)
    except BaseException:
        request.state = "pending"
        raise
    request.granted = GrantedToken(
        added.token,
        added.program.name,
        tuple(added.program.folders),
        service.space if service.is_shared else None,
    )
    await _announce(service, request)
    return json_response(added.program, HTTPStatus.CREATED)


@route("DELETE /v1/token-requests/{code}", "Decline an app's request", {204: None})
async def decline_token_request(call: Call) -> web.Response:
    """Decline a request for a token."""
    service = call.service
    request = service.token_requests.find(call.path["code"], service.wall_ms())
    request.state, request.expires_ms = "declined", service.wall_ms() + REQUEST_MS
    await _announce(service, request)
    return web.Response(status=HTTPStatus.NO_CONTENT)


async def _document(call: Call, request: TokenRequest) -> TokenRequestDocument:
    wanted = request.wanted
    folders = tuple(wanted.scope.folders)
    with suppress(RefusedError):  # approval reports it, and can grant other folders
        folders = await granted_folders(call, folders)
    return TokenRequestDocument(
        request.code,
        wanted.name,
        request.origin,
        wanted.can_write,
        wanted.can_replace,
        wanted.sees_matches,
        tuple(wanted.scope.types),
        tuple(wanted.scope.networks),
        folders,
        format_time(request.expires_ms),
    )


def _free_name(service: Service, wanted: str) -> str:
    """Return a name that no program has: an app must not replace another one."""
    taken = {each.name for each in service.access.programs.all()}
    numbers, name = count(2), wanted
    while name in taken:
        suffix = f"-{next(numbers)}"
        name = wanted[: _MAX_NAME - len(suffix)] + suffix
    return name


async def _announce(service: Service, request: TokenRequest) -> None:
    """Emit `token_request.changed` in every space, because each open web app subscribes
    to only one.
    """
    events = [Event("token_request.changed", request.code)]
    for space in (service, *service.other_spaces()):
        with suppress(StoreError):  # on a full disk, it is still listed
            await space.owner.run(partial(Replica.note_events, events=events))


def _closing(response: web.Response) -> web.Response:
    """Close the connection after the response: without a token, it soon times out."""
    response.force_close()
    return response
