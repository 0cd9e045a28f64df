"""Serves the requests of programs: each gets a service with its part of the graph.

This is the one place where the rights and the scope of a program take effect, for all
routes. Routes for programs say so themselves (`Route.programs`).
"""

import asyncio
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager

from aiohttp import web
from msgspec.structs import asdict

from crdt.store.programs import Program
from daemon.access.program_view import ProgramEvents, ProgramMeaning, ProgramWriter
from daemon.access.programs import NotGrantedError, ProgramRight
from daemon.api.service import ScopedService, Service
from daemon.attachments.granted_files import GrantedFiles
from daemon.notes.link_tracking.scoped_links import ScopedLinks
from fractality_client.messages import Message


async def serve_program(
    program: Program,
    service: Service,
    request: web.Request,
    needed: ProgramRight | None,
    answer: Callable[[ScopedService, set[str]], Awaitable[web.StreamResponse]],
    *,
    is_endless: bool,
) -> web.StreamResponse:
    """Run a program's request within its scope, and record it in the activity log.

    `needed` is the right that the route requires; None refuses all programs. `answer`
    gets the scoped service, and a set to collect the keys of the nodes in the response.
    An endless response is logged before it starts. Raises `NotGrantedError`.
    """
    keys = {request.match_info["key"]} if "key" in request.match_info else set[str]()
    resource = request.match_info.route.resource
    kind = f"{request.method} {'' if resource is None else resource.canonical}"
    started_ms, is_noted = service.wall_ms(), False

    def note(*, is_refused: bool) -> None:
        nonlocal is_noted
        if not is_noted:
            service.access.note_use(
                program, kind, keys, started_ms, is_refused=is_refused
            )
            is_noted = True

    try:
        check_right(program, needed)
        if is_endless:
            note(is_refused=False)
        async with seen_by(service, program) as seen:
            response = await answer(seen, keys)
    except BaseException:
        note(is_refused=True)
        raise
    note(is_refused=False)
    return response


def check_right(program: Program, needed: ProgramRight | None) -> None:
    """Raise `NotGrantedError` unless the program has this right."""
    if needed is None:
        message = Message(
            "program.route_forbidden",
            "This route is not for programs with a token of their own.",
        )
        raise NotGrantedError(message)
    if needed in {"write", "replace"} and not program.can_write:
        message = Message(
            "program.read_only",
            "This program may only read. To let it write, remove it and add it again"
            " with 'fractality programs add --write'.",
        )
        raise NotGrantedError(message)
    if needed == "replace" and not program.can_replace:
        message = Message(
            "program.may_not_replace",
            "This program may add text, but not replace any. To allow that, remove it"
            " and add it again with 'fractality programs add --replace'.",
        )
        raise NotGrantedError(message)
    if needed == "matches" and not program.sees_matches:
        message = Message(
            "program.no_matches",
            "This program may not read matches from circles. To allow that, remove it"
            " and add it again with 'fractality programs add --matches'.",
        )
        raise NotGrantedError(message)


@asynccontextmanager
async def seen_by(service: Service, program: Program) -> AsyncIterator[ScopedService]:
    """Yield the service as a program sees it: with the nodes of its scope only."""
    loop, threads = asyncio.get_running_loop(), service.access.threads
    reader = await loop.run_in_executor(
        threads, service.access.open_reader, program.scope
    )
    files = GrantedFiles(service.files, reader, service.access.sent_files[program.id])
    links = ScopedLinks(service.wikilinks, service.owner, program.scope)
    seen = ScopedService(**asdict(service))
    seen.reader = seen.slow_reader = reader
    seen.threads, seen.files, seen.wikilinks = threads, files, links
    seen.owner = ProgramWriter(service.owner, reader, files, links.write)
    seen.meaning = ProgramMeaning(service.meaning, reader)
    seen.events = ProgramEvents(service.events, reader, program.id)
    try:
        yield seen
    finally:
        # Close it in its own thread, after any read that a cancelled request left
        # running.
        threads.submit(reader.__exit__)
