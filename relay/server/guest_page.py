"""Serves the page on which guests vote. It is the same for all rounds."""

import gzip
import mimetypes
from collections.abc import Mapping
from functools import partial
from pathlib import Path
from typing import Final

import msgspec
from aiohttp import hdrs, web

from consensus.guests.access import PAGE_PATH
from relay.server.web import Routes

_DOCUMENT: Final = "index.html"
_HEADERS: Final = {
    "Content-Security-Policy": (
        "default-src 'none'; script-src 'self'; style-src 'self'; font-src 'self';"
        " img-src 'self' data:; connect-src 'self'; base-uri 'none';"
        " form-action 'none'; frame-ancestors 'none'"
    ),
    "Referrer-Policy": "no-referrer",
    "Vary": "Accept-Encoding",
    "X-Content-Type-Options": "nosniff",
    "X-Robots-Tag": "noindex",
}
_FOR_EVER: Final = "max-age=31536000, immutable"
_NOT_BUILT: Final = "This relay has no page for guests: its web app was not built."


class _File(msgspec.Struct, frozen=True):
    plain: bytes
    gzipped: bytes
    media_type: str


def guest_page_routes(folder: Path | None) -> Routes:
    """Return the routes of the page that was built into a folder.

    Its few files are kept in memory, so that a crowd costs no thread and no disk.
    """
    paths = [] if folder is None else [folder / _DOCUMENT, *folder.glob("files/*")]
    files = {each.name: _read(each) for each in paths if each.is_file()}
    return [
        web.get(f"{PAGE_PATH}/files/{{name}}", partial(_file, files)),
        web.get(f"{PAGE_PATH}/{{link}}", partial(_document, files)),
        web.get(f"{PAGE_PATH}/{{link:[A-Za-z0-9_-]+}}/", _without_slash),
    ]


def _read(path: Path) -> _File:
    plain, media_type = path.read_bytes(), mimetypes.guess_type(path.name)[0]
    return _File(plain, gzip.compress(plain), media_type or "application/octet-stream")


async def _document(files: Mapping[str, _File], request: web.Request) -> web.Response:
    if _DOCUMENT not in files:
        raise web.HTTPServiceUnavailable(text=_NOT_BUILT)
    return _response(request, files[_DOCUMENT], "no-cache")


async def _file(files: Mapping[str, _File], request: web.Request) -> web.Response:
    name = request.match_info["name"]
    if name not in files:
        raise web.HTTPNotFound
    # All other names have the hash of their content.
    caching = "no-cache" if name.endswith((".txt", ".html")) else _FOR_EVER
    return _response(request, files[name], caching)


async def _without_slash(request: web.Request) -> web.Response:
    """Remove the slash that people add; relative, as a proxy may add a path."""
    raise web.HTTPFound(location=f"../{request.match_info['link']}")


def _response(request: web.Request, file: _File, caching: str) -> web.Response:
    headers, body = {**_HEADERS, "Cache-Control": caching}, file.plain
    if "gzip" in request.headers.get(hdrs.ACCEPT_ENCODING, ""):
        headers["Content-Encoding"], body = "gzip", file.gzipped
    charset = "utf-8" if file.media_type.startswith("text/") else None
    return web.Response(
        body=body, content_type=file.media_type, charset=charset, headers=headers
    )
