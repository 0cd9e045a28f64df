"""Decides which host names and web origins may use the API, and answers CORS.

Specification: docs/reference/security.md, "Other origins". Rules of this file:

1. `Host` is a loopback name or that of `public_url`. This stops DNS rebinding.
2. Another origin needs a program's token, except to find the daemon and ask for one.
3. A refusal never contains `public_url`: a page that rebinds its name can read it.
"""

import re
from http import HTTPStatus
from typing import Final

from aiohttp import hdrs, web

from crdt.store.programs import Program
from daemon.access.access import Holder
from daemon.api.conditions import READ_METHODS
from daemon.api.problems import ProblemError
from daemon.api.service import Service
from daemon.core.home.public_url import LOOPBACK_NAMES, host_name
from fractality_client.messages import Message

_OPEN_PATHS: Final = frozenset(
    {"/healthz", "/v1/token-requests", "/v1/token-requests/redeem"}
)
"""The paths that every origin may use without a token."""
_TOKEN_CHECK: Final = "/v1/access"  # noqa: S105  # a path
"""A path whose 401 every origin may read, so that an app can detect revocation."""
_ORIGIN: Final = re.compile(
    r"[a-z][a-z0-9+.-]{0,31}://([a-z0-9_.-]{1,253}|\[[0-9a-f:]{2,45}\])(:\d{1,5})?",
    re.ASCII,
)
_EXTENSIONS: Final = (
    "chrome-extension://",
    "moz-extension://",
    "safari-web-extension://",
)
_OTHER_SITES: Final = frozenset({"cross-site", "same-site"})
"""`Sec-Fetch-Site` of requests by pages of others; another port is `same-site`."""
_EXPOSED: Final = "ETag, Location, Retry-After, Content-Disposition, Content-Range"
_PREFLIGHT_SECONDS: Final = 600
_MAX_SHOWN: Final = 255


def check_host(request: web.Request, public_url: str | None) -> None:
    """Raise `ProblemError` unless the request names this daemon as its host."""
    name = host_name(request.headers.get(hdrs.HOST, ""))
    if name in LOOPBACK_NAMES or (public_url and name == host_name(public_url)):
        return
    if public_url is not None:
        raise _wrong_address(name[:_MAX_SHOWN].encode("ascii", "replace").decode())
    message = Message(
        "request.foreign_host",
        "The API can only be reached as 127.0.0.1 or localhost. Behind a reverse proxy,"
        " set public_url in config.toml to the proxy's https:// address, and restart"
        " Fractality.",
    )
    raise ProblemError(HTTPStatus.FORBIDDEN, message)


def other_origin(request: web.Request, public_url: str | None) -> str | None:
    """Return the `Origin` of a request, None if it has none or that of the web app."""
    origin = request.headers.get(hdrs.ORIGIN)
    if origin is None:
        return None
    origin, host = origin.lower(), request.headers.get(hdrs.HOST, "").lower()
    is_local = origin == f"http://{host}" and host_name(host) in LOOPBACK_NAMES
    return None if is_local or origin == public_url else origin


def check_origin(request: web.Request, public_url: str | None) -> None:
    """Refuse cross-origin requests that are forbidden regardless of their token.

    The web app's files are public. Serving them lets it explain a wrong proxy.
    """
    origin, path = other_origin(request, public_url), request.path
    is_api = path.startswith("/v1")
    if origin is None:
        # Browsers send Sec-Fetch-Site for images and links, too, which have no Origin.
        # Links from elsewhere may lead to the web app itself, which is not below /v1.
        if is_api and _site(request) in _OTHER_SITES:
            raise _foreign()
    elif path != "/" and not path.startswith("/files/"):
        if _ORIGIN.fullmatch(origin) is None:  # such as `null`, which anybody can have
            raise _foreign()
        if _site(request) == "same-origin" and not origin.startswith(_EXTENSIONS):
            raise _wrong_proxy(origin, public_url)
        may_have_token = request.headers.get(hdrs.AUTHORIZATION) or is_preflight(
            request
        )
        if path not in _OPEN_PATHS and not (is_api and may_have_token):
            raise _refusal(origin, public_url)


def check_sender(
    request: web.Request, public_url: str | None, holder: Holder | None
) -> None:
    """Refuse a request from an origin that its token, or lack of one, does
    not allow.
    """
    origin = other_origin(request, public_url)
    if not isinstance(holder, Program):
        is_own = origin is None and not _is_extension_read(request)
        if not is_own:
            raise _refusal(origin, public_url)
    elif holder.origin is None:
        if origin is not None and not origin.startswith(_EXTENSIONS):
            raise _refusal(origin, public_url)
    elif origin != holder.origin:
        # Browsers send no Origin when an extension reads.
        is_read = request.method in READ_METHODS and hdrs.ORIGIN not in request.headers
        if not (is_read and holder.origin.startswith(_EXTENSIONS)):
            message = Message(
                "program.other_origin",
                "This token works only from the origin that asked for it.",
            )
            raise ProblemError(HTTPStatus.FORBIDDEN, message)


def is_open(request: web.Request) -> bool:
    """Whether every origin may send this request without a token."""
    return request.path in _OPEN_PATHS


def is_preflight(request: web.Request) -> bool:
    return request.method == hdrs.METH_OPTIONS and hdrs.ORIGIN in request.headers


def answer_preflight(request: web.Request, service: Service) -> web.Response:
    """Answer a CORS preflight: allow it if its origin has a token or the path needs
    none.

    The web app sends one too, to test a proxy. Raises `ProblemError`, and
    `HTTPNotFound` for an unknown path.
    """
    origin = other_origin(request, service.public_url)
    if origin is not None and not _may_read(request, service, origin):
        raise _foreign()
    if isinstance(request.match_info.http_exception, web.HTTPNotFound):
        raise web.HTTPNotFound
    headers = {
        "Access-Control-Allow-Methods": "GET, HEAD, POST, PUT, PATCH, DELETE",
        # The wildcard covers all headers but this one.
        "Access-Control-Allow-Headers": (
            "Authorization, Content-Type, If-Match, If-None-Match, *"
        ),
        "Access-Control-Allow-Private-Network": "true",
        "Access-Control-Max-Age": str(_PREFLIGHT_SECONDS),
    }
    return web.Response(status=HTTPStatus.NO_CONTENT, headers=headers)


def add_cors_headers(
    request: web.Request, response: web.StreamResponse, service: Service
) -> None:
    """Let another origin read an answer that is meant for it."""
    origin = other_origin(request, service.public_url)
    if origin is not None and _may_read(request, service, origin):
        response.headers["Access-Control-Allow-Origin"] = request.headers[hdrs.ORIGIN]
        response.headers["Access-Control-Expose-Headers"] = _EXPOSED
        response.headers.add(hdrs.VARY, hdrs.ORIGIN)


def _may_read(request: web.Request, service: Service, origin: str) -> bool:
    if _ORIGIN.fullmatch(origin) is None:
        return False
    if is_open(request) or request.path == _TOKEN_CHECK:
        return True
    if not request.path.startswith("/v1/") or not service.has_open_store:
        return False
    return origin.startswith(_EXTENSIONS) or any(
        program.origin == origin
        for space in service.covered_spaces()
        for program in space.access.programs.all()
    )


def _site(request: web.Request) -> str:
    return request.headers.get("Sec-Fetch-Site", "").lower()


def _is_extension_read(request: web.Request) -> bool:
    """Whether a request is a browser extension's `fetch`: it comes from no page, and is
    not a navigation to a typed address.
    """
    return _site(request) == "none" and request.headers.get("Sec-Fetch-Mode") == "cors"


def _refusal(origin: str | None, public_url: str | None) -> ProblemError:
    """Return the error for a refused origin; a specific one if it is the proxy's host
    name over plain HTTP.
    """
    if origin and public_url and origin.startswith("http://"):
        name = host_name(origin)
        if name == host_name(public_url) and name not in LOOPBACK_NAMES:
            return _wrong_address(origin)
    return _foreign()


def _wrong_proxy(origin: str, public_url: str | None) -> ProblemError:
    """Return the error for a page that this daemon served under an unknown address."""
    if public_url is not None:
        return _wrong_address(origin)
    message = Message(
        "proxy.no_public_url",
        "This request came through a reverse proxy, but public_url is not set. Add"
        ' public_url = "{origin}" to config.toml, and restart Fractality.',
        origin=origin,
    )
    return ProblemError(HTTPStatus.FORBIDDEN, message)


def _wrong_address(address: str) -> ProblemError:
    message = Message(
        "proxy.wrong_address",
        "Fractality was reached as {address}, but its setting public_url has another"
        " name, port or scheme. Use the address that 'fractality open' prints, or"
        " correct public_url and restart Fractality.",
        address=address,
    )
    return ProblemError(HTTPStatus.FORBIDDEN, message)


def _foreign() -> ProblemError:
    message = Message(
        "request.foreign_origin",
        "Web pages of other origins can use this API only with a token that they asked"
        " for. If this is Fractality's web app behind a reverse proxy, set public_url.",
    )
    return ProblemError(HTTPStatus.FORBIDDEN, message)
