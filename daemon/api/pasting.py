"""The route that converts pasted HTML, with the converter of imports."""

import asyncio
from typing import Final

from aiohttp import web

from daemon.api import shapes
from daemon.api.routing import Call, json_response, read_limited, route
from fractality_client.shapes import WithMessages

MAX_HTML_BYTES: Final = 4 * 1024 * 1024


class PasteQuery(shapes.Request, frozen=True):
    """Where the Markdown will be inserted."""

    cell: bool = False
    """In a table's cell: tables, headings and code blocks become lines. The caller
    replaces line ends and escapes bars."""


class ConvertedHtml(WithMessages, frozen=True):
    """HTML as Markdown."""

    markdown: str
    remarks: dict[str, str]
    """The parts that were left out or became plain text, numbered from 0."""


@route(
    "POST /v1/html-to-markdown",
    "Convert HTML to Markdown",
    {200: ConvertedHtml},
    stream="text/html",
    phones=True,
)
async def convert_html(call: Call, query: PasteQuery) -> web.Response:
    """Convert at most 4 MiB of HTML in UTF-8. Nothing is stored or fetched."""
    content = await read_limited(call.request, MAX_HTML_BYTES)
    return json_response(await asyncio.to_thread(_converted, content, query))


def _converted(content: bytes, query: PasteQuery) -> ConvertedHtml:
    # The parser is large, so the daemon starts without it.
    from daemon.formats.note_apps.pasted_html import pasted_markdown

    html = content.decode(errors="replace")
    markdown, remarks = pasted_markdown(html, is_cell=query.cell)
    return ConvertedHtml(markdown, {str(at): each for at, each in enumerate(remarks)})
