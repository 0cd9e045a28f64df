"""Settings of the STUN and TURN servers that help devices to connect.

A STUN server tells a device its public address. A TURN server passes the packets of two
devices that cannot connect directly; it cannot decrypt them.
"""

import base64
import hmac
from contextlib import suppress
from typing import Annotated, Final, Literal
from urllib.parse import unquote, urlsplit

import msgspec

from crdt.confidential import Confidential
from crdt.errors import InvalidError
from fractality_client.messages import Message
from transport.addresses import Address, parse_address

CREDENTIAL_SECONDS: Final = 24 * 3600
DEFAULT_PORT: Final = 3478
_TLS_PORT: Final = 5349

type _Host = Annotated[str, msgspec.Meta(min_length=1, max_length=253)]
type _Port = Annotated[int, msgspec.Meta(ge=1, le=65535)]


class StunServer(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """A STUN server."""

    host: _Host
    port: _Port = DEFAULT_PORT


class TurnServer(Confidential, frozen=True, forbid_unknown_fields=True):
    """A TURN server, with a password or with a secret to derive passwords from."""

    host: _Host
    port: _Port = DEFAULT_PORT
    transports: Annotated[
        tuple[Literal["udp", "tcp", "tls"], ...],
        msgspec.Meta(min_length=1, max_length=3),
    ] = ("udp", "tcp")
    """Transports to the server, tried in this order."""
    username: str = ""
    password: str = ""
    shared_secret: str = ""
    """The secret of coturn's `use-auth-secret`; replaces `password`."""

    def credentials(self, now_seconds: int) -> tuple[str, str]:
        """Return (username, password); valid for a day if derived from the secret."""
        if not self.shared_secret:
            return self.username, self.password
        username = f"{now_seconds + CREDENTIAL_SECONDS}:{self.username or 'device'}"
        secret = self.shared_secret.encode()
        digest = hmac.digest(secret, username.encode(), "sha1")
        return username, base64.b64encode(digest).decode()


def parse_stun_server(text: str, field: str = "stun_server") -> StunServer:
    """Return the server `HOST:PORT` or `stun:HOST[:PORT]`, or raise `InvalidError`."""
    scheme, _, rest = text.partition(":")
    if scheme == "stun" and not rest.isdecimal():  # a host may be named "stun"
        text = rest.removeprefix("//")
        if ":" not in text.rpartition("]")[2]:
            text = f"{text}:{DEFAULT_PORT}"
    address = parse_address(text, field)
    return StunServer(address.host, address.port)


def parse_turn_server(text: str) -> TurnServer:
    """Return the server in `turn://USER:PASSWORD@HOST:PORT`; `turns://` is for TLS.

    Raises `InvalidError`.
    """
    with suppress(ValueError):
        parts = urlsplit(text)
        is_tls = parts.scheme == "turns"
        if (is_tls or parts.scheme == "turn") and parts.username and parts.password:
            port = parts.port or (_TLS_PORT if is_tls else DEFAULT_PORT)
            address = Address.checked(parts.hostname or "", port, "turn_server")
            return TurnServer(
                address.host,
                address.port,
                ("tls",) if is_tls else ("udp", "tcp"),
                unquote(parts.username),
                unquote(parts.password),
            )
    detail = Message(
        "internet.invalid_turn_server",
        "must be like turn://USER:PASSWORD@HOST:PORT, with %3A for a colon and %2F for"
        " a slash in the user or the password",
    )
    raise InvalidError("turn_server", detail)


class IceServers(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """The servers that a device uses; without one for STUN, it asks its relay."""

    stun: StunServer | None = None
    turn: TurnServer | None = None
    is_relay_only: bool = False
    """Whether all links use the TURN server. Signalling still shows our address."""
