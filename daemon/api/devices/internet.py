"""Routes of the setting "Connect over the internet", and of its servers."""

from typing import Annotated

import msgspec
from aiohttp import web
from msgspec import UNSET, UnsetType

from crdt.confidential import Confidential
from daemon.api.routing import Call, json_response, route
from daemon.api.shapes import Request
from daemon.sync.connections.internet import Internet
from daemon.sync.devices.obstacles import NTFY_FIXES
from fractality_client.shapes import WithMessages
from transport.addresses import Address
from transport.ntfy.client import NtfyClient
from transport.ntfy.quota import DAILY_MESSAGES
from transport.ntfy.servers import MAX_SERVERS, parse_server

_Setting = Annotated[str, msgspec.Meta(min_length=1, max_length=1024)]


class NtfyServerDocument(WithMessages, frozen=True):
    """An ntfy server at which this device meets others."""

    url: str
    connected: bool = False
    """False also while there is nobody to meet."""
    sent_today: int = 0
    cause: str | None = None
    """Why it cannot be used."""
    fix: str | None = None


class InternetDocument(msgspec.Struct, frozen=True):
    """Whether this device connects over the internet, and by which servers."""

    enabled: bool
    ntfy_servers: list[NtfyServerDocument]
    stun_server: str
    turn_server: str | None
    """`host:port`, without the password."""
    daily_messages: int
    """How many messages this device sends to each ntfy server in a day, at most."""


class InternetPatch(Confidential, Request, frozen=True):
    """Changes to the settings. For a server, null stands for the default."""

    enabled: bool | UnsetType = UNSET
    ntfy_servers: _Setting | UnsetType | None = UNSET
    """Up to three addresses like `https://HOST#TOKEN`, with spaces between them."""
    stun_server: _Setting | UnsetType | None = UNSET
    """`host:port`."""
    turn_server: _Setting | UnsetType | None = UNSET
    """`turn://USER:PASSWORD@HOST:PORT`, or `turns://` for TLS."""
    invited_at: Annotated[list[_Setting], msgspec.Meta(max_length=MAX_SERVERS)] = (
        msgspec.field(default_factory=list)
    )
    """The ntfy servers of an invitation. This adds them, and turns the setting on."""


@route("GET /v1/internet", "Get the settings for the internet", {200: InternetDocument})
async def get_internet(call: Call) -> web.Response:
    """Return whether this device connects over the internet, and by which servers."""
    return json_response(_document(call.service.internet))


@route(
    "PATCH /v1/internet", "Connect over the internet, or stop", {200: InternetDocument}
)
async def patch_internet(call: Call, body: InternetPatch) -> web.Response:
    """Change the settings for all spaces and circles of this device. Connections that
    exist are kept.
    """
    internet = call.service.internet
    given = {
        "internet": body.enabled,
        "ntfy_servers": body.ntfy_servers,
        "stun_server": body.stun_server,
        "turn_server": body.turn_server,
    }
    changes = {name: value for name, value in given.items() if value is not UNSET}
    settings = internet.settings
    if body.invited_at:  # first, while it shows whether the default was agreed to
        settings = settings.with_servers(parse_server(e).url for e in body.invited_at)
    internet.change(msgspec.structs.replace(settings, **changes))
    return json_response(_document(internet))


def _document(internet: Internet) -> InternetDocument:
    settings = internet.settings
    stun, turn = settings.stun, settings.turn
    return InternetDocument(
        enabled=settings.internet,
        ntfy_servers=[_server(each, internet.wall_ms()) for each in internet.clients]
        or [NtfyServerDocument(each.url) for each in settings.servers],
        stun_server=str(Address(stun.host, stun.port)),
        turn_server=None if turn is None else str(Address(turn.host, turn.port)),
        daily_messages=DAILY_MESSAGES,
    )


def _server(client: NtfyClient, now_ms: int) -> NtfyServerDocument:
    failure = client.failure
    return NtfyServerDocument(
        client.server.url,
        bool(client.served),
        client.quota.sent_today(now_ms),
        failure,
        None if failure is None else NTFY_FIXES[failure],
    )
