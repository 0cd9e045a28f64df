"""Validates the setting `public_url`: the address at which browsers reach the app."""

import re
from typing import Final
from urllib.parse import urlsplit

from msgspec import ValidationError

LOOPBACK_NAMES: Final = frozenset({"127.0.0.1", "localhost", "[::1]"})
_NAME: Final = re.compile(r"[a-z0-9_-]+(\.[a-z0-9_-]+)*|\[[0-9a-f:]+\]")
_DEFAULT_PORTS: Final = {"http": 80, "https": 443}
_NOT_A_URL: Final = "must be a URL such as https://notes.example.org"


def parse_public_url(text: str) -> str:
    """Return the URL as a browser writes it in `Origin`. Raises `ValidationError`."""
    try:
        parts = urlsplit(text)
        port, name = parts.port, parts.hostname or ""
    except ValueError:
        raise ValidationError(_NOT_A_URL) from None
    if not name.isascii():
        raise ValidationError("must have its name in Punycode (xn--...)")
    name = f"[{name}]" if ":" in name else name
    is_valid = parts.scheme in _DEFAULT_PORTS and _NAME.fullmatch(name) and port != 0
    if not is_valid or "@" in parts.netloc:
        raise ValidationError(_NOT_A_URL)
    if parts.scheme == "http" and name not in LOOPBACK_NAMES:
        detail = "must begin with https://, because the web app needs a secure context"
        raise ValidationError(detail)
    if parts.path not in {"", "/"} or parts.query or parts.fragment:
        detail = "must have no path: give Fractality a name or a port of its own"
        raise ValidationError(detail)
    has_port = port not in {None, _DEFAULT_PORTS[parts.scheme]}
    return f"{parts.scheme}://{name}" + (f":{port}" if has_port else "")


def host_name(host: str) -> str:
    """Return a `Host` header, or an origin, without its scheme and port."""
    host = host.lower().rpartition("://")[2]
    return host if host.endswith("]") else host.rpartition(":")[0] or host
