"""Addresses of ntfy servers, as people type them and as invitations name them."""

import re
from collections.abc import Iterable
from contextlib import suppress
from typing import Final
from urllib.parse import urlsplit

from crdt.confidential import Confidential
from crdt.errors import InvalidError
from fractality_client.messages import Message
from transport.addresses import Address

MAX_SERVERS: Final = 3
_PORTS: Final = {"https": 443, "http": 80}
_SERVER: Final = re.compile(
    r"(https?://[\w.:\[\]-]{1,200})/?(?:#([\w-]{1,128}))?", re.ASCII
)
_AMONG_ADDRESSES: Final = "ntfy+"
"""Marks a server among the addresses of an invitation."""


class NtfyServer(Confidential, frozen=True):
    """An ntfy server. Make it by `parse_server`."""

    url: str
    host: Address
    token: str
    """The access token; empty if the server needs none."""

    @property
    def setting(self) -> str:
        """The text that `parse_server` reads, with the token."""
        return f"{self.url}#{self.token}" if self.token else self.url


def parse_server(text: str) -> NtfyServer:
    """Return the server in `https://HOST#TOKEN`, or raise `InvalidError`."""
    if found := _SERVER.fullmatch(text):
        with suppress(ValueError):
            parts = urlsplit(found[1])
            usual = _PORTS[parts.scheme]
            host = Address.checked(
                parts.hostname or "", parts.port or usual, "ntfy_servers"
            )
            url = f"{parts.scheme}://{str(host).removesuffix(f':{usual}')}"
            return NtfyServer(url, host, found[2] or "")
    raise InvalidError("ntfy_servers", _COMPLAINT)


def parse_servers(text: str) -> list[NtfyServer]:
    """Return the servers in a list with spaces or commas, or raise `InvalidError`."""
    found = {e.url: e for e in map(parse_server, text.replace(",", " ").split())}
    if not 0 < len(found) <= MAX_SERVERS:
        raise InvalidError("ntfy_servers", _COMPLAINT)
    return [*found.values()]


def as_addresses(urls: Iterable[str]) -> tuple[str, ...]:
    """Return the entries by which an invitation names ntfy servers."""
    return tuple(_AMONG_ADDRESSES + each for each in urls)


def servers_in(addresses: Iterable[str]) -> list[str]:
    """Return the URLs of the ntfy servers among the addresses of an invitation."""
    found = []
    for text in addresses:
        if text.startswith(_AMONG_ADDRESSES):
            with suppress(InvalidError):
                found.append(parse_server(text.removeprefix(_AMONG_ADDRESSES)).url)
    return found[:MAX_SERVERS]


_COMPLAINT: Final = Message(
    "internet.invalid_servers",
    "must be 1 to {limit} addresses like https://ntfy.example.org, each with its access"
    " token after a # if it needs one",
    limit=MAX_SERVERS,
)
