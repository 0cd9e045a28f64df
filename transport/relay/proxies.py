"""Selects the configured HTTP proxy for a relay, and requests a tunnel from it."""

import base64
import re
from collections.abc import Mapping
from contextlib import suppress
from ipaddress import ip_address, ip_network
from typing import Final
from urllib.parse import unquote, urlsplit

from crdt.confidential import Confidential
from transport.addresses import Address, Reach
from transport.dialing.reasons import RelayFailure
from transport.relay.failures import RelayError

_STATUS: Final = re.compile(rb"HTTP/1\.[01] ([0-9]{3})")


class HttpProxy(Confidential, frozen=True):
    """A proxy that makes tunnels."""

    host: str
    port: int
    account: str | None
    """`name:password`, if it wants one."""

    def request(self, relay: Address) -> bytes:
        """Return the request for a tunnel to a relay."""
        lines = [f"CONNECT {relay} HTTP/1.1", f"Host: {relay}"]
        if self.account is not None:
            encoded = base64.b64encode(self.account.encode(errors="surrogateescape"))
            lines.append(f"Proxy-Authorization: Basic {encoded.decode()}")
        return "\r\n".join([*lines, "", ""]).encode()


def proxy_for(relay: Address, named: Mapping[str, str]) -> HttpProxy | None:
    """Return the proxy on the way to a relay; None if it is reached directly.

    `named` has `HTTPS_PROXY` and its like, under `https`, `http` and `no`.
    Raises `RelayError` if that is no HTTP proxy.
    """
    text = named.get("https") or named.get("http")
    is_near = relay.reach < Reach.INTERNET
    exceptions = named.get("no", "").lower().replace(",", " ").split()
    if not text or is_near or any(_matches(relay, each) for each in exceptions):
        return None
    try:
        url = urlsplit(text if "://" in text else f"http://{text}")
        host, port = url.hostname, url.port or 80
    except ValueError:
        raise RelayError(RelayFailure.PROXY) from None
    if url.scheme != "http" or not host:
        raise RelayError(RelayFailure.PROXY)
    if url.username is None:
        return HttpProxy(host, port, None)
    return HttpProxy(host, port, unquote(f"{url.username}:{url.password or ''}"))


def _matches(relay: Address, pattern: str) -> bool:
    """Whether an entry of `NO_PROXY` names a relay, as curl or Go would read it."""
    if pattern.count(":") == 1 or "]:" in pattern:
        pattern, _, port = pattern.rpartition(":")
        if port != str(relay.port):
            return False
    pattern, host = pattern.strip("[]").rstrip("."), relay.host.lower().rstrip(".")
    with suppress(ValueError):
        return ip_address(host) in ip_network(pattern, strict=False)
    if pattern == "*" or pattern.startswith("*."):
        return host.endswith(pattern[1:])
    return f".{host}".endswith(f".{pattern.lstrip('.')}")


def check_tunnel(head: bytes) -> None:
    """Raise `RelayError` unless the head of a proxy's answer opens the tunnel."""
    status = _STATUS.match(head)
    if status is None or not status[1].startswith(b"2"):
        raise RelayError(RelayFailure.PROXY)
