"""Finds out who sends a request, and whether they may use the space that it names.

The home's token and browsers reach all spaces. A program and a ticket reach the one for
which they were made, a phone the personal space and those that it was given.
"""

import asyncio
from collections.abc import Callable
from http import HTTPStatus

from aiohttp import hdrs, web

from crdt.store.browsers import BrowserSession
from crdt.store.phones import Phone
from crdt.store.programs import Program
from daemon.access.access import MAX_CONNECTIONS, Access, Holder
from daemon.api.origins import check_sender
from daemon.api.problems import ProblemError
from daemon.api.service import Service
from daemon.spaces.spaces import UNKNOWN_SPACE, SharedSpace
from fractality_client.messages import Message


async def check_access(
    request: web.Request,
    home: Service,
    prove: Callable[[asyncio.Transport | None], None],
    *,
    takes_ticket: bool,
) -> tuple[Holder | None, SharedSpace[Service] | None]:
    """Authenticate a request; return the token's holder and the named shared space.

    The holder is None for the home's token, and the space None for the personal one.
    Raises `ProblemError`; a forbidden space is reported as unknown.
    """
    named, space = await _named_space(request, home)
    access = home.access
    ticket = request.query.get("ticket") if takes_ticket else None
    holder: Holder | None
    if ticket is not None and hdrs.AUTHORIZATION not in request.headers:
        holder, is_given = _check_ticket(request, home, named, ticket), True
    elif space and space.served and (holder := _program_of(space.served, request)):
        access, is_given = space.served.access, True
    else:
        holder = _check_token(request, home)
        is_given = not isinstance(holder, Program) and (
            not isinstance(holder, Phone) or named in holder.spaces
        )
    check_sender(request, home.public_url, holder)
    _note_connection(access, holder, request)
    prove(request.transport)
    if named != home.space and (space is None or not is_given):
        raise ProblemError(HTTPStatus.NOT_FOUND, UNKNOWN_SPACE)
    return holder, space


async def check_space(request: web.Request, home: Service) -> None:
    """Raise `ProblemError` if a request that needs no token names an unknown space."""
    named, space = await _named_space(request, home)
    if named != home.space and space is None and home.unlocking is None:
        raise ProblemError(HTTPStatus.NOT_FOUND, UNKNOWN_SPACE)


async def _named_space(
    request: web.Request, home: Service
) -> tuple[str, SharedSpace[Service] | None]:
    given = request.query.getall("space", ()) if "?" in request.raw_path else ()
    if len(given) != 1:  # a repeated parameter is refused with the query
        return home.space, None
    return given[0], await home.spaces.find(given[0]) if home.has_open_store else None


def _program_of(space: Service, request: web.Request) -> Program | None:
    return space.access.programs.admitted(_token(request))


def _note_connection(
    access: Access, holder: Holder | None, request: web.Request
) -> None:
    if holder is not None and not access.note_connection(holder, request.transport):
        raise ProblemError(
            HTTPStatus.TOO_MANY_REQUESTS,
            Message(
                "program.too_many_connections",
                "This program has {limit} connections open, which is the limit."
                " Close one of them.",
                limit=MAX_CONNECTIONS,
            ),
            headers={hdrs.CONNECTION: "close"},
        )


def _check_ticket(
    request: web.Request, home: Service, space: str, ticket: str
) -> BrowserSession | None:
    access, now_ms = home.access, home.wall_ms()
    holder = access.tickets.holder(ticket, request.rel_url.raw_path, now_ms, space)
    if holder is None:
        raise ProblemError(
            HTTPStatus.UNAUTHORIZED,
            Message(
                "ticket.invalid",
                "The ticket is for another path, or it is older than an hour. Get a"
                " new one with POST /v1/tickets.",
            ),
            headers={hdrs.WWW_AUTHENTICATE: "Bearer"},
        )
    return access.browsers.find(holder, now_ms)


def _token(request: web.Request) -> str:
    """Return the token that was sent, an empty string if there is none."""
    scheme, _, token = request.headers.get(hdrs.AUTHORIZATION, "").partition(" ")
    return token.strip() if scheme.lower() == "bearer" else ""


def _check_token(request: web.Request, service: Service) -> Holder | None:
    given = _token(request)
    if given:
        if service.is_home_token(given):
            return None
        holder = service.access.holder(given, service.wall_ms())
        if holder is not None:
            return holder
    raise ProblemError(
        HTTPStatus.UNAUTHORIZED,
        Message(
            "request.invalid_token",
            "The token is missing or wrong. Send the header 'Authorization: Bearer"
            " TOKEN'. 'fractality token' prints the token.",
        ),
        headers={hdrs.WWW_AUTHENTICATE: "Bearer"},
    )
