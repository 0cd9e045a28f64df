"""The addresses of the collective map: its pages, inputs of nodes, and whole cells."""

import asyncio
import base64
import hashlib
import re
from collections.abc import Awaitable, Callable
from typing import Final

from aiohttp import web

from consensus.collective.sampling import sample_of
from consensus.collective.voices import input_lines
from crdt.errors import StoreError
from relay.collective import drawing, reading, voice_tables
from relay.collective.directory import CellDirectory
from relay.collective.node_tables import CellNode
from relay.database.reader import AnyReader
from relay.server.web import Routes

_DRAWN: Final = 100
_KEPT_MS: Final = 2_000
"""So long all visitors get the same page of the whole map."""
_COST_OF_INPUTS: Final = 20
"""In questions: they can have some megabytes."""
_ID: Final = re.compile(r"[0-9a-f]{32}")
_STYLE: Final = base64.b64encode(hashlib.sha256(drawing.STYLE.encode()).digest())
_HEADERS: Final = {
    "Content-Security-Policy": "default-src 'none'; base-uri 'none';"
    f" form-action 'none'; style-src 'sha256-{_STYLE.decode()}'",
    "X-Content-Type-Options": "nosniff",
    "Referrer-Policy": "no-referrer",
}
_Handler = Callable[[web.Request], Awaitable[web.Response]]


class MapWeb:
    """Shows the collective map to everybody."""

    def __init__(
        self,
        reader: AnyReader,
        cells: CellDirectory,
        wall_ms: Callable[[], int],
        charge: Callable[[web.Request], None],
    ) -> None:
        """`charge` counts a question of a visitor, and raises if they are too many."""
        self._reader = reader
        self._cells = cells
        self._wall_ms = wall_ms
        self._charge = charge
        self._drawing = asyncio.Lock()
        self._drawn = (0, "")

    def routes(self) -> Routes:
        """Return the routes to add to those of the relay."""
        return [
            web.get("/map", self._guarded(self._whole, 1)),
            web.get("/map/{id}", self._guarded(self._node, 1)),
            web.get(
                "/v1/map/nodes/{id}/inputs",
                self._guarded(self._inputs, _COST_OF_INPUTS),
            ),
        ]

    def _guarded(self, handler: _Handler, cost: int) -> _Handler:
        async def answer(request: web.Request) -> web.Response:
            for _ in range(cost):
                self._charge(request)
            try:
                return await handler(request)
            except StoreError:
                raise web.HTTPServiceUnavailable from None

        return answer

    async def _whole(self, _: web.Request) -> web.Response:
        async with self._drawing:
            now_ms, read = self._wall_ms(), self._reader.read
            if abs(now_ms - self._drawn[0]) > _KEPT_MS:
                strong = await read(reading.read_highlights, _DRAWN, "strong")
                rising = await read(reading.read_highlights, _DRAWN, "rising")
                page = await asyncio.to_thread(drawing.map_page, strong, rising, now_ms)
                self._drawn = self._wall_ms(), page
        return _html(self._drawn[1])

    async def _node(self, request: web.Request) -> web.Response:
        placed = await self._named(request)
        if placed is None:
            return _html(drawing.gone_page(), status=404)
        near = await self._reader.read(
            reading.read_neighbours, self._cells, placed.node
        )
        others = [each.node for each, _ in near]
        return _html(drawing.node_page(placed.node, others, self._wall_ms()))

    async def _inputs(self, request: web.Request) -> web.Response:
        """Return the sample of the cell's voices: any can have a part in it."""
        placed = await self._named(request)
        if placed is None:
            raise web.HTTPNotFound
        voices = await self._reader.read(voice_tables.read_voices, placed.cell)
        lines = b"".join(input_lines(await asyncio.to_thread(sample_of, voices)))
        return web.Response(
            body=lines, content_type="application/x-ndjson", headers=_HEADERS
        )

    async def _named(self, request: web.Request) -> CellNode | None:
        name = request.match_info["id"]
        if not _ID.fullmatch(name):
            return None
        found = await self._reader.read(reading.read_by_ids, [bytes.fromhex(name)])
        return found.get(bytes.fromhex(name))


def _html(page: str, status: int = 200) -> web.Response:
    return web.Response(
        text=page, status=status, content_type="text/html", headers=_HEADERS
    )
