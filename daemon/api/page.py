"""Serves the web app, which `make page` builds from the folder `page`, and the manual.

The files hold no secret, so they need no token: the page gets its own by a code. Names
in `files/` contain a hash of the content, so a browser may keep them for ever.
"""

import asyncio
import html
from functools import cache
from http import HTTPStatus
from pathlib import Path
from typing import Final

from aiohttp import hdrs, web

import daemon

SITE: Final = Path(daemon.__file__).with_name("page") / "site"
_POLICY: Final = "; ".join(
    (
        "default-src 'none'",
        "script-src 'self'",
        "style-src 'self'",
        "img-src 'self' data: blob:",
        "media-src 'self'",
        "font-src 'self'",
        "connect-src 'self'",
        "worker-src 'self'",
        "frame-src 'self'",
        "base-uri 'none'",
        "form-action 'none'",
        "frame-ancestors 'none'",
        "require-trusted-types-for 'script'",
        "trusted-types fractality",
    )
)
_HEADERS: Final = {
    "Content-Security-Policy": _POLICY,
    "Referrer-Policy": "no-referrer",
    # Else browsers look up the host of each link in a note.
    "X-DNS-Prefetch-Control": "off",
    "Cross-Origin-Opener-Policy": "same-origin",
    "Cross-Origin-Resource-Policy": "same-origin",
}
_SANDBOX_POLICY: Final = "sandbox allow-scripts; frame-ancestors 'self'"
"""The CSP of the frame that draws diagrams. Its own `<meta>` forbids all requests."""
_CHECK_FIRST: Final = "no-cache"
_KEEP: Final = "public, max-age=31536000, immutable"
_TYPES: Final = {
    ".css": "text/css; charset=utf-8",
    ".html": "text/html; charset=utf-8",
    ".jpg": "image/jpeg",
    ".js": "text/javascript; charset=utf-8",
    ".png": "image/png",
    ".svg": "image/svg+xml",
    ".txt": "text/plain; charset=utf-8",
    ".woff2": "font/woff2",
}
_NOTICE: Final = """<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="color-scheme" content="dark light">
<meta name="viewport" content="width=device-width">
<title>Fractality</title>
<h1>{title}</h1>
<p>{why}</p>
</html>
"""


def missing_page(site: Path = SITE) -> str | None:
    """Return why the web app's files are missing and what to do; None if they exist."""
    if (site / "index.html").is_file():
        return None
    from daemon.core.installation import install_command

    return (
        "This installation has no page for the browser: it was not built. Everything"
        " else works: the command line, the API and your other devices. To get it,"
        f" run: {install_command()}"
    )


def add_page(router: web.UrlDispatcher, site: Path = SITE) -> None:
    """Serve the files of the folder `site`, and its `index.html` at `/`."""

    async def get_index(_: web.Request) -> web.StreamResponse:
        if (why := missing_page(site)) is not None:
            return _notice(HTTPStatus.SERVICE_UNAVAILABLE, "The page is not built", why)
        return _file(site / "index.html", _CHECK_FIRST)

    async def get_file(request: web.Request) -> web.StreamResponse:
        path = site / "files" / request.match_info["name"]
        if path.suffix not in _TYPES or not path.is_file():
            raise web.HTTPNotFound
        response = _file(path, _KEEP)
        if path.suffix == ".html":
            response.headers["Content-Security-Policy"] = _SANDBOX_POLICY
            del response.headers["Cross-Origin-Opener-Policy"]  # not with `sandbox`
        return response

    router.add_get("/", get_index)
    # No name has a slash, so none leads out of the folder. A longer one than the system
    # allows would be an error, and anybody could fill the log with those.
    router.add_get("/files/{name:[A-Za-z0-9_][A-Za-z0-9_.-]{0,199}}", get_file)


def add_manual(router: web.UrlDispatcher) -> None:
    """Serve the manual at `/manual/`. It is rendered when it is first asked for."""
    rendering = asyncio.Lock()

    async def get_manual(request: web.Request) -> web.Response:
        name = request.match_info["name"] or "index.html"
        async with rendering:
            files = await asyncio.to_thread(_manual_files)
        if name not in files:
            raise web.HTTPNotFound
        headers = _headers(Path(name), _CHECK_FIRST)
        return web.Response(body=files[name], headers=headers)

    router.add_get("/manual/{name:.*}", get_manual)


@cache
def _manual_files() -> dict[str, bytes]:
    from daemon.system.manual.site import site_files  # slow to load

    return site_files()


def refusal_page(why: str) -> web.Response:
    """Return a page that says why the web app is not served at this address."""
    return _notice(HTTPStatus.FORBIDDEN, "Fractality does not know this address", why)


def _notice(status: HTTPStatus, title: str, why: str) -> web.Response:
    return web.Response(
        text=_NOTICE.format(title=title, why=html.escape(why)),
        status=status,
        headers={**_HEADERS, hdrs.CONTENT_TYPE: _TYPES[".html"]},
    )


def _file(path: Path, caching: str) -> web.FileResponse:
    return web.FileResponse(path, headers=_headers(path, caching))


def _headers(path: Path, caching: str) -> dict[str, str]:
    return {
        **_HEADERS,
        hdrs.CACHE_CONTROL: caching,
        hdrs.CONTENT_TYPE: _TYPES[path.suffix],
    }
