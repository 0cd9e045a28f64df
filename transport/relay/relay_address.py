"""Addresses of relays, as persons type them and as rosters keep them.

Rule: a `RelayAddress` is always valid and canonical. An access code is never part of
it, so that the address can be shown and stored.
"""

import re
from typing import Final
from urllib.parse import urlsplit

import msgspec

from crdt.confidential import Confidential
from crdt.errors import InvalidError
from fractality_client.messages import Message
from transport.addresses import Address, parse_address

RELAY_PORT: Final = 7375
"""The port on which a relay listens unless it is told another."""
LINK_PATH: Final = "/v1/link"
PASS_PATH: Final = "/v1/pass"  # noqa: S105  # no password
PHONE_PATH: Final = "/v1/phone"
MAX_RELAY_ADDRESS_BYTES: Final = 255
"""Limited because the address is the relay's name in the roster."""
MAX_CODE_CHARACTERS: Final = 128
_HTTPS_PORT: Final = 443
_PATH: Final = re.compile(r"(/[A-Za-z0-9._~-]+)*")
_CODE: Final = re.compile(rf"[!-~]{{0,{MAX_CODE_CHARACTERS}}}")


class RelayAddress(msgspec.Struct, frozen=True):
    """The address of a relay. Make it by `parse_relay_address`."""

    host: Address
    path: str
    """The path prefix under a reverse proxy; empty if there is none."""
    is_https: bool
    """Whether a reverse proxy speaks TLS there."""

    @property
    def url(self) -> str:
        """The URL of the WebSocket for links."""
        scheme = "wss" if self.is_https else "ws"
        return f"{scheme}://{self.host}{self.path}{LINK_PATH}"

    @property
    def web_url(self) -> str:
        """The URL of its pages, without a slash at the end."""
        return str(self) if self.is_https else f"http://{self}"

    @property
    def pass_url(self) -> str:
        """The URL of the WebSocket for a link that the relay passes on."""
        return self.url.removesuffix(LINK_PATH) + PASS_PATH

    def __str__(self) -> str:
        """Return the text that `parse_relay_address` reads."""
        if not self.is_https:
            return str(self.host)
        host = str(self.host).removesuffix(f":{_HTTPS_PORT}")
        return f"https://{host}{self.path}"


class RelayInvitation(Confidential, frozen=True):
    """A relay's address and access code, as its operator hands them out."""

    address: RelayAddress
    code: str
    """The access code, which is needed only to add a space; empty without one."""


def parse_relay_invitation(text: str, field: str = "address") -> RelayInvitation:
    """Return the address and the access code in `ADDRESS#CODE` or `ADDRESS`.

    Raises `InvalidError` with a sentence for the person who typed it.
    """
    address, _, code = text.partition("#")
    if not _CODE.fullmatch(code):
        raise InvalidError(
            field,
            Message(
                "relay.invalid_access_code",
                "it has an invalid access code after the #",
            ),
        )
    return RelayInvitation(parse_relay_address(address, field), code)


def parse_relay_address(text: str, field: str = "address") -> RelayAddress:
    """Return the address in `host:port` or `https://host/path`.

    Raises `InvalidError` with a sentence for the person who typed it.
    """
    if len(text) > MAX_RELAY_ADDRESS_BYTES:
        message = Message(
            "value.too_long",
            "must be at most {limit} characters",
            limit=MAX_RELAY_ADDRESS_BYTES,
        )
        raise InvalidError(field, message)
    if "/" not in text and ":" in text:
        return RelayAddress(parse_address(text, field), "", is_https=False)
    try:
        parts = urlsplit(text)
        host, port = parts.hostname, parts.port
    except ValueError:
        raise InvalidError(field, _COMPLAINT) from None
    path = parts.path.rstrip("/")
    if (
        parts.scheme != "https"
        or host is None
        or "@" in parts.netloc
        or parts.query
        or not _PATH.fullmatch(path)
    ):
        raise InvalidError(field, _COMPLAINT)
    checked = Address.checked(host, port or _HTTPS_PORT, field)
    return RelayAddress(checked, path, is_https=True)


_COMPLAINT: Final = Message(
    "relay.invalid_address",
    "must be HOST:PORT, as in relay.example.org:{port}, or https://HOST/PATH",
    port=RELAY_PORT,
)
