"""The routes by which a browser signs in, and by which its session ends."""

from http import HTTPStatus
from typing import Annotated, Final

import msgspec
from aiohttp import hdrs, web

from crdt.confidential import Confidential
from crdt.errors import NotFoundError
from crdt.store.browsers import BrowserSession
from crdt.store.phones import Phone
from daemon.api.problems import ProblemError
from daemon.api.routing import Call, json_response, route
from daemon.api.shapes import Request
from daemon.formats.timestamps import format_time
from fractality_client.messages import Message

_CODE_IS_BAD: Final = Message(
    "session.code_invalid",
    "This code is not valid: it was used before, or it is too old. Run 'fractality"
    " open' again. If you have not used it yourself, somebody else has: the session"
    " that it made has ended.",
)


class CodeDocument(Confidential, frozen=True):
    """A code with which one browser can sign in, once."""

    code: str
    expires_ms: int
    """When it is too old: milliseconds since 1970."""
    public_url: str | None = None
    """The address of the web app behind a reverse proxy; null if none is set."""


class CodeContent(Confidential, Request, frozen=True):
    """The one-time sign-in code from the web app's URL."""

    code: Annotated[str, msgspec.Meta(max_length=64)]


class SessionToken(Confidential, frozen=True):
    """A new session. The browser sends the token as `Authorization: Bearer`."""

    token: str
    id: str


class SessionDocument(msgspec.Struct, frozen=True):
    """A browser in which the person is signed in, or a phone."""

    id: str
    name: str
    """Such as `Firefox on Linux`."""
    created_at: str
    used_at: str
    """Time of its last request, exact to an hour."""
    is_this: bool
    """Whether the current request came from this session."""
    is_phone: bool = False
    spaces: tuple[str, ...] = ()
    """Of a phone: the ids of the shared spaces that it may use."""


class SessionList(msgspec.Struct, frozen=True):
    """The browsers in which the person is signed in, the one used last first."""

    items: list[SessionDocument]
    next: str | None = None


@route(
    "POST /v1/sessions",
    "Get a code with which a browser can sign in",
    {201: CodeDocument},
)
async def post_session(call: Call) -> web.Response:
    """Return a code with which a browser can sign in."""
    if call.holder is not None:
        raise ProblemError(
            HTTPStatus.FORBIDDEN,
            Message(
                "session.browser_cannot_sign_in",
                "A browser cannot sign in another one. Run 'fractality open'.",
            ),
        )
    issued = call.service.access.browsers.issue_code(call.service.wall_ms())
    return json_response(
        CodeDocument(issued.code, issued.expires_ms, call.service.public_url),
        HTTPStatus.CREATED,
    )


@route(
    "POST /v1/sessions/redeem",
    "Sign a browser in by its code",
    {201: SessionToken},
    needs_token=False,
)
async def redeem_session(call: Call, body: CodeContent) -> web.Response:
    """Make a session for the browser that has a code."""
    service = call.service
    now_ms = service.wall_ms()
    agent = call.request.headers.get(hdrs.USER_AGENT, "")
    access, connection = service.access, call.request.transport
    signed_in = access.sign_in(body.code, agent, now_ms, connection)
    # On a full disk the session is good until the daemon stops.
    await access.store_if_possible()
    if signed_in is None:
        # Only wrong codes are rate limited. Otherwise other users of this machine could
        # lock the person out by sending wrong codes.
        is_rare = service.bad_codes.take(now_ms)
        raise ProblemError(
            HTTPStatus.FORBIDDEN if is_rare else HTTPStatus.TOO_MANY_REQUESTS,
            _CODE_IS_BAD,
            headers={hdrs.CONNECTION: "close"},
        )
    document = SessionToken(signed_in.token, signed_in.session.id)
    return json_response(document, HTTPStatus.CREATED)


@route(
    "GET /v1/sessions",
    "List the browsers in which you are signed in",
    {200: SessionList},
)
async def list_sessions(call: Call) -> web.Response:
    """List the browsers in which the person is signed in."""
    access = call.service.access
    found: list[BrowserSession | Phone] = [*access.phones.paired]
    found += access.browsers.sessions(call.service.wall_ms())
    found.sort(key=lambda each: each.used_ms, reverse=True)
    return json_response(SessionList([_document(each, call) for each in found]))


@route("DELETE /v1/sessions/{id}", "End the session of a browser", {204: None})
async def delete_session(call: Call) -> web.Response:
    """End the session of a browser, or a phone."""
    access, now_ms = call.service.access, call.service.wall_ms()
    if not (
        access.browsers.end(call.path["id"])
        or access.phones.end(call.path["id"], now_ms)
    ):
        message = Message(
            "session.not_found",
            "There is no such session. 'fractality sessions' lists them.",
        )
        raise NotFoundError(message)
    access.cut_off(call.path["id"], call.request.transport)
    await access.store()
    return web.Response(status=HTTPStatus.NO_CONTENT)


def _document(session: BrowserSession | Phone, call: Call) -> SessionDocument:
    return SessionDocument(
        session.id,
        session.name,
        format_time(session.created_ms),
        format_time(session.used_ms),
        is_this=call.holder is not None and call.holder.id == session.id,
        is_phone=isinstance(session, Phone),
        spaces=session.spaces if isinstance(session, Phone) else (),
    )
