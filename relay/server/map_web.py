"""The HTTP routes of the collective map: its pages, search and node inputs."""

import asyncio
import re
from collections.abc import Awaitable, Callable
from http import HTTPStatus
from typing import Final

from aiohttp import web

from consensus.collective.sampling import sample_of
from consensus.collective.voices import Voice, input_lines
from crdt.errors import InvalidError, StoreError
from relay.collective import browsing, pages, reading, searching, voice_tables
from relay.collective.browsing import MapArea, MapOverview
from relay.collective.directory import CellDirectory
from relay.collective.frame import PAGE_HEADERS
from relay.collective.node_tables import CellNode
from relay.collective.takedowns import is_taken_down
from relay.database.reader import AnyReader
from relay.server.web import Routes, html_response

FOUND: Final = 20
"""Nodes on a page of a search."""
_KEPT_MS: Final = 2_000
"""How long the overview and the page of the whole map are cached."""
_COST_OF_INPUTS: Final = 20
"""The rate-limit cost of a node's inputs, in requests: they can be megabytes."""
_COST_OF_DRAWING: Final = 4
_COST_OF_SEARCH: Final = 2
_ID: Final = re.compile(r"[0-9a-f]{32}")
_NUMBER: Final = "{number:[0-9]{1,10}}"
_NUMBERS: Final = range(2**31)
"""The valid ids of branches and cells."""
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
        """`charge` counts a request against the rate limit, and raises above it."""
        self._reader = reader
        self._cells = cells
        self._wall_ms = wall_ms
        self._charge = charge
        self._reading = asyncio.Lock()
        self._read: tuple[int, MapOverview] | None = None
        self._drawing = asyncio.Lock()
        """Drawings take one thread at most, however many visitors there are."""
        self._drawn: tuple[MapOverview, str] | None = None

    def routes(self) -> Routes:
        handlers: dict[str, tuple[_Handler, int]] = {
            "/": (self._front, 1),
            "/map": (self._whole, 1),
            "/map/": (self._whole, 1),
            "/map/search": (self._search, _COST_OF_SEARCH),
            f"/map/topics/{_NUMBER}": (self._branch, _COST_OF_DRAWING),
            f"/map/cells/{_NUMBER}": (self._cell, _COST_OF_DRAWING),
            "/map/{id:.+}": (self._node, 1),
            "/v1/map/nodes/{id}/inputs": (self._inputs, _COST_OF_INPUTS),
        }
        return [web.get(path, self._guarded(*x)) for path, x in handlers.items()]

    def _guarded(self, handler: _Handler, cost: int) -> _Handler:
        async def answer(request: web.Request) -> web.Response:
            for _ in range(cost):
                self._charge(request)
            try:
                return await handler(request)
            except StoreError:
                raise web.HTTPServiceUnavailable from None

        return answer

    async def _overview(self) -> MapOverview:
        async with self._reading:
            if self._read is None or abs(self._wall_ms() - self._read[0]) > _KEPT_MS:
                overview = await self._reader.read(browsing.read_overview)
                self._read = self._wall_ms(), overview
            return self._read[1]

    async def _front(self, _: web.Request) -> web.Response:
        return html_response(pages.front_page(await self._overview()))

    async def _whole(self, _: web.Request) -> web.Response:
        overview = await self._overview()
        if not overview.roots:
            return html_response(pages.empty_page(overview))
        async with self._drawing:
            if self._drawn is None or self._drawn[0] is not overview:
                root = overview.roots[0].branch
                area = await self._branch_area(root) or MapArea(None)
                page = await asyncio.to_thread(
                    pages.root_page, overview, root, area, self._wall_ms()
                )
                self._drawn = overview, page
            return html_response(self._drawn[1])

    async def _branch(self, request: web.Request) -> web.Response:
        branch = int(request.match_info["number"])
        area = await self._branch_area(branch) if branch in _NUMBERS else None
        if area is None:
            return await self._no_topic()
        if area.parent is None:
            return await self._draw(pages.root_page, branch, area, self._wall_ms())
        return await self._draw(pages.area_page, area)

    async def _branch_area(self, branch: int) -> MapArea | None:
        return await self._reader.read(browsing.read_branch_area, branch)

    async def _cell(self, request: web.Request) -> web.Response:
        cell = int(request.match_info["number"])
        if cell not in _NUMBERS:
            return await self._no_topic()
        area = await self._reader.read(browsing.read_cell_area, cell)
        if area is None:
            return await self._no_topic()
        chosen = _id_in(request.query.get("node", ""))
        return await self._draw(pages.area_page, area, chosen)

    async def _draw(self, write: Callable[..., str], *parts: object) -> web.Response:
        overview = await self._overview()
        async with self._drawing:
            return html_response(await asyncio.to_thread(write, overview, *parts))

    async def _search(self, request: web.Request) -> web.Response:
        words, after = request.query.get("words", ""), request.query.get("after")
        overview = await self._overview()
        try:
            query = searching.word_query(words, FOUND, after)
        except InvalidError as error:
            what = "The search" if error.field == "words" else "`after` in the address"
            text = f"{what} {error.detail}."
            page = pages.notice_page(overview, "Nothing was searched", text, words)
            return html_response(page, HTTPStatus.BAD_REQUEST)
        found = await self._reader.read(searching.read_matches, query)
        return html_response(pages.search_page(overview, words, query.phrases, found))

    async def _node(self, request: web.Request) -> web.Response:
        placed = await self._named(request)
        if placed is None:
            if await self._is_taken_down(request):
                text = "The operator of this relay has taken this topic off the map."
                return await self._notice(HTTPStatus.GONE, "This was removed", text)
            title = "This is not on the map, or not any more"
            text = "A topic leaves the map when fewer than three circles share it."
            return await self._notice(HTTPStatus.NOT_FOUND, title, text)
        near = await self._reader.read(
            reading.read_neighbours, self._cells, placed.node
        )
        others, overview = [each.node for each, _ in near], await self._overview()
        return html_response(pages.node_page(overview, placed, others, self._wall_ms()))

    async def _no_topic(self) -> web.Response:
        title = "This topic is not on the map, or not any more"
        text = "Topics are divided as the map grows. Their nodes keep their addresses."
        return await self._notice(HTTPStatus.NOT_FOUND, title, text)

    async def _notice(self, status: HTTPStatus, title: str, text: str) -> web.Response:
        page = pages.notice_page(await self._overview(), title, text)
        return html_response(page, status)

    async def _inputs(self, request: web.Request) -> web.Response:
        """Respond with the voices from which a node's cell is computed, as
        JSON lines.
        """
        placed = await self._named(request)
        if placed is None:
            is_gone = await self._is_taken_down(request)
            raise web.HTTPGone if is_gone else web.HTTPNotFound
        voices = await self._reader.read(voice_tables.read_voices, placed.cell)
        lines = await asyncio.to_thread(_sampled_lines, voices)
        return web.Response(
            body=lines, content_type="application/x-ndjson", headers=PAGE_HEADERS
        )

    async def _named(self, request: web.Request) -> CellNode | None:
        node = _id_in(request.match_info["id"])
        if node is None:
            return None
        return (await self._reader.read(reading.read_by_ids, [node])).get(node)

    async def _is_taken_down(self, request: web.Request) -> bool:
        node = _id_in(request.match_info["id"])
        return node is not None and await self._reader.read(is_taken_down, node)


def _id_in(text: str) -> bytes | None:
    return bytes.fromhex(text) if _ID.fullmatch(text) else None


def _sampled_lines(voices: list[Voice]) -> bytes:
    return b"".join(input_lines(sample_of(voices)))
