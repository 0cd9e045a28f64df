"""The route for batches: executes a stream of commands, and answers failed lines."""

import asyncio
import secrets
import zlib
from collections.abc import AsyncIterator, Callable, Iterator, Sequence
from functools import partial
from http import HTTPStatus
from itertools import takewhile
from typing import TYPE_CHECKING, Any, Final

import msgspec
from aiohttp import web

from crdt.errors import FractalityError
from crdt.graph.commands import MergeNode
from crdt.ids import NodeKey
from crdt.read_model.graph_view import body_text
from crdt.replica.replica import Replica
from daemon.api import shapes
from daemon.api.graph.vaults import foreign_files, keeping_links
from daemon.api.problems import Problem, ProblemError, problem_of
from daemon.api.routing import Call, route
from daemon.core.writer.bulk import (
    GROUP_BYTES,
    LONE_GROUP_BYTES,
    MAX_GROUP_LINES,
    MAX_LINE_BYTES,
    Applied,
    apply_lines,
    may_restore_or_merge,
    restores_and_merges,
    written_keys,
)
from daemon.core.writer.owner import Owner
from fractality_client.messages import Message, message_enc_hook

if TYPE_CHECKING:
    from daemon.notes.link_tracking.requests import LinkRequest
    from daemon.notes.links.source_names import ForeignFile

NDJSON: Final = "application/x-ndjson"
_EARLY_BYTES: Final = 64 * 1024
"""Most bytes that are sent while the request is still coming in. With more, a client
that reads only at the end would cause a deadlock."""
REQUEST_BYTES: Final = 16
"""The size of a request id, which groups the changes that are undone together."""
_PAUSE_SECONDS: Final = 0.1
_BLOCK_BYTES: Final = 64 * 1024
_FASTEST: Final = 1


class LineProblem(msgspec.Struct, frozen=True):
    """A line whose command failed."""

    line: int
    problem: Problem


class Done(msgspec.Struct, frozen=True):
    """The last line of an answer. If it is missing, the connection was interrupted."""

    done: bool
    """False if the daemon had to stop early; the previous line says why."""
    applied: int
    failed: int


def encode_line(document: Any) -> bytes:
    """Return a document as a line of NDJSON."""
    return msgspec.json.encode(document, enc_hook=message_enc_hook) + b"\n"


class Answer:
    """An answer of NDJSON lines, most of which are sent only after the whole request.

    Until then they are held compressed: every line of a large batch may fail, and
    failures are much alike. A short answer that was not started goes in one piece.
    """

    def __init__(self, request: web.Request) -> None:
        self._request = request
        self._response = web.StreamResponse(headers={"Content-Type": NDJSON})
        self._early_room = _EARLY_BYTES
        self._waiting = bytearray()
        self._blocks: list[bytes] = []

    async def start(self) -> None:
        """Send the HTTP headers, if they were not sent yet."""
        if not self._response.prepared:
            await self._response.prepare(self._request)

    async def add(self, lines: bytes) -> None:
        """Append complete NDJSON lines to the response."""
        if self._response.prepared:
            self._early_room -= len(lines)
            if self._early_room >= 0:
                await self._response.write(lines)
                return
        self._waiting += lines
        if len(self._waiting) >= _BLOCK_BYTES:
            self._blocks.append(zlib.compress(self._waiting, _FASTEST))
            self._waiting.clear()

    async def end(self, done: Done) -> web.StreamResponse:
        """Send the buffered lines, then `done` as the last line."""
        if not (self._response.prepared or self._blocks):
            body = bytes(self._waiting) + encode_line(done)
            return web.Response(body=body, headers={"Content-Type": NDJSON})
        await self.start()
        for block in self._blocks:
            await self._response.write(zlib.decompress(block))
        await self._response.write(bytes(self._waiting))
        await self._response.write(encode_line(done))
        await self._response.write_eof()
        return self._response


@route(
    "POST /v1/batch",
    "Execute a stream of commands",
    {200: NDJSON},
    stream=NDJSON,
    phones=True,
)
async def post_batch(call: Call, query: shapes.LinksQuery) -> web.StreamResponse:
    """Execute commands in order; commands that are reported as applied are durable."""
    call.service.owner.check_writable()
    answer = Answer(call.request)
    applied = failed = 0
    line = 1
    request = secrets.token_bytes(REQUEST_BYTES)
    try:
        async for lines in _groups(call.request, call.service.owner):
            if not call.request.content.at_eof():
                await answer.start()  # the client may wait for answers to these lines
            apply = partial(_apply, lines, line, call.service.wall_ms, request)
            changes_names = may_restore_or_merge(lines)
            if query.links is None and not changes_names:
                result, problems = await call.service.owner.run(apply)
            else:
                foreign = await foreign_files(call) if changes_names else ()
                linked = partial(_linked, apply, lines, query.links, foreign)
                run = partial(call.service.wikilinks.run, linked, request)
                result, problems = (
                    (await keeping_links(call, run))[0]
                    if changes_names
                    else await run()
                )
            line += len(lines)
            applied += result.count
            failed += len(result.refusals)
            await answer.add(problems)
    except FractalityError as error:
        await answer.add(encode_line(LineProblem(line, problem_of(error))))
        return await answer.end(Done(done=False, applied=applied, failed=failed + 1))
    return await answer.end(Done(done=True, applied=applied, failed=failed))


def _apply(
    lines: list[bytes],
    first: int,
    wall_ms: Callable[[], int],
    request: bytes,
    replica: Replica,
) -> tuple[Applied, bytes]:
    """Execute a batch's NDJSON commands, numbered from `first`; return the result and a
    response line for each failure.
    """
    applied = apply_lines(replica, lines, first, wall_ms(), request)
    # Encoded in this thread: there may be too many for the event loop.
    problems = b"".join(
        encode_line(LineProblem(refusal.line, problem_of(refusal.error)))
        for refusal in applied.refusals
    )
    return applied, problems


def _linked(
    apply: Callable[[Replica], tuple[Applied, bytes]],
    lines: list[bytes],
    links: str | None,
    foreign: Sequence[ForeignFile],
    request: LinkRequest,
) -> tuple[Applied, bytes]:
    """Run the batch `apply`, whose restores and merges leave links their targets.

    With `links`, then derive properties from the front matter and edges from the links
    of the nodes that `lines` wrote.
    """
    replica = request.linker.replica
    restored, merged = [], []
    for each in restores_and_merges(replica, lines):
        if isinstance(each, MergeNode):
            request.prepare_merge(each.key, each.into)
            merged.append(NodeKey(each.into))
        elif request.names.node(each.key) is None:
            restored.append(each.key)
    keys = written_keys(replica, lines) if links else {}
    former = {
        key: body_text(replica, key) for key, has_front in keys.items() if has_front
    }
    applied = apply(replica)
    request.admit(restored, foreign)
    request.derive(merged)  # a merge copies no edge to a note in the trash
    for key, text in former.items():
        request.lift_front(key, text)
    request.derive(keys, placeholders=links == "all")
    return applied


async def _groups(request: web.Request, owner: Owner) -> AsyncIterator[list[bytes]]:
    """Yield whole lines in groups; the groups are smaller while others write, too.

    When the client pauses, the lines so far are yielded. Raises `ProblemError` for a
    line that is too long, after the lines before it were yielded.
    """
    waiting: list[bytes] = []
    size = 0
    async for chunk in _chunks(request):
        waiting.append(chunk)
        size += len(chunk)
        limit = GROUP_BYTES if owner.is_shared() else LONE_GROUP_BYTES
        if chunk and size < limit:
            continue
        *lines, rest = b"".join(waiting).split(b"\n")
        fitting = _fitting(lines)
        for part in _parts(fitting):
            yield part
        if len(fitting) < len(lines) or len(rest) > MAX_LINE_BYTES:
            raise _too_long()
        waiting, size = [rest], len(rest)
    lines = b"".join(waiting).split(b"\n")
    fitting = _fitting(lines)
    if any(fitting):
        for part in _parts(fitting):
            yield part
    if len(fitting) < len(lines):
        raise _too_long()


def _parts(lines: list[bytes]) -> Iterator[list[bytes]]:
    for first in range(0, len(lines), MAX_GROUP_LINES):
        yield lines[first : first + MAX_GROUP_LINES]


async def _chunks(request: web.Request) -> AsyncIterator[bytes]:
    """Yield the body in chunks as they arrive, and empty bytes once for each pause."""
    pause: float | None = None
    while True:
        try:
            async with asyncio.timeout(pause):
                chunk = await request.content.readany()
        except TimeoutError:
            pause = None
            yield b""
            continue
        if chunk:
            yield chunk
        if request.content.at_eof():
            return
        pause = _PAUSE_SECONDS


def _fitting(lines: list[bytes]) -> list[bytes]:
    """Return the lines before the first one that is too long."""
    if max(map(len, lines), default=0) <= MAX_LINE_BYTES:
        return lines
    return list(takewhile(lambda line: len(line) <= MAX_LINE_BYTES, lines))


def _too_long() -> ProblemError:
    return ProblemError(
        HTTPStatus.REQUEST_ENTITY_TOO_LARGE,
        Message(
            "batch.line_too_long",
            "A line is too long: a batch allows {limit} bytes for each.",
            limit=MAX_LINE_BYTES,
        ),
    )
