"""The routes by which the owner's browser unlocks, quits and autostarts the daemon."""

import asyncio
import secrets
import time
from http import HTTPStatus
from typing import Final

import msgspec
from aiohttp import hdrs, web

from crdt.confidential import Confidential
from crdt.errors import (
    ConflictError,
    FractalityError,
    InvalidError,
    KeyUnavailableError,
)
from crdt.store.browsers import BrowserSession
from crdt.store.key_sources import set_passphrase
from daemon.api.problems import ProblemError
from daemon.api.routing import Call, json_response, route
from daemon.api.shapes import Request
from daemon.core.home.machine_home import SYSTEM_HOME
from daemon.system.first_run.unlocking import (
    GUESS_SECONDS,
    Unlocking,
    key_by_passphrase,
)
from fractality_client.messages import Message, message_of

_NO_PASSPHRASE: Final = Message("setup.no_passphrase", "This home has no passphrase.")


class AutostartDocument(msgspec.Struct, frozen=True):
    """Whether the daemon starts when its user logs in."""

    enabled: bool
    is_system_service: bool
    """Whether the daemon is a system service, which a browser cannot manage or quit."""


class AutostartContent(Request, frozen=True):
    """Whether the daemon is to start when its user logs in."""

    enabled: bool


class PassphraseContent(Confidential, Request, frozen=True):
    """The passphrase of the home."""

    passphrase: str


class PassphraseChange(Confidential, Request, frozen=True):
    """The home's new passphrase, and its present one if it has one."""

    new: str
    passphrase: str = ""


class ResetContent(Confidential, Request, frozen=True):
    """The recovery phrase, and how the home is to be locked from now on."""

    words: str
    passphrase: str | None = None
    """The new passphrase. Without it, the key is kept in the keyring."""


@route(
    "GET /v1/autostart",
    "Find out whether the daemon starts at login",
    {200: AutostartDocument},
)
async def get_autostart(call: Call) -> web.Response:
    """Return whether the user's next login starts this daemon."""
    from daemon.system.system_service.service import starts_at_login

    home = call.service.home
    is_system = home == SYSTEM_HOME
    is_wanted = bool(call.service.first_run and call.service.first_run.wants_autostart)
    enabled = is_system or is_wanted or await asyncio.to_thread(starts_at_login, home)
    return json_response(AutostartDocument(enabled, is_system))


@route("PUT /v1/autostart", "Choose whether the daemon starts at login", {204: None})
async def put_autostart(call: Call, body: AutostartContent) -> web.Response:
    """Turn the start at login on or off. The daemon keeps running."""
    from daemon.system.system_service.service import set_start_at_login, this_manager

    _check_may_manage(call)
    if call.service.first_run is not None:
        call.service.first_run.wants_autostart = False  # the person has chosen
    manager = this_manager("user", call.service.home)
    try:
        await asyncio.to_thread(set_start_at_login, manager, is_on=body.enabled)
    except (FractalityError, OSError) as error:
        message = Message(
            "daemon.autostart_failed",
            "The start at login could not be changed: {reason}",
            reason=error,
        )
        raise ConflictError(message) from None
    return web.Response(status=HTTPStatus.NO_CONTENT)


@route("POST /v1/quit", "Stop the daemon", {204: None})
async def post_quit(call: Call) -> web.Response:
    """Stop the daemon in order. A service starts it again only at the next login."""
    _check_may_manage(call)
    call.service.quit_requested.set()
    return web.Response(status=HTTPStatus.NO_CONTENT)


@route("POST /v1/setup/unlock", "Unlock a home with its passphrase", {204: None})
async def post_unlock(call: Call, body: PassphraseContent) -> web.Response:
    """Open the store, if the passphrase is right. Guesses are limited."""
    unlocking = _unlocking(call)
    if unlocking.source != "passphrase":
        raise ConflictError(_NO_PASSPHRASE)
    _count_guess(call)
    await unlocking.unlock(body.passphrase)
    return web.Response(status=HTTPStatus.NO_CONTENT)


@route("POST /v1/setup/reset", "Unlock a home with the recovery phrase", {204: None})
async def post_reset(call: Call, body: ResetContent) -> web.Response:
    """Open the store with the recovery phrase, and lock it anew."""
    try:
        await _unlocking(call).reset(body.words, body.passphrase)
    except InvalidError as error:
        field = "words" if error.field == "phrase" else error.field
        raise InvalidError(field, error.detail) from None
    except KeyUnavailableError as error:
        raise ConflictError(message_of(error)) from None
    return web.Response(status=HTTPStatus.NO_CONTENT)


@route("PUT /v1/passphrase", "Set or change the passphrase of the home", {204: None})
async def put_passphrase(call: Call, body: PassphraseChange) -> web.Response:
    """Set a passphrase; a present one must be right. Guesses are limited."""
    _check_may_manage(call)
    service = call.service.personal or call.service
    if not service.has_open_store or service.key_source == "systemd-credential":
        raise ConflictError(_NO_PASSPHRASE)
    _count_guess(call)
    key = await key_by_passphrase(service.home, body.passphrase)
    await asyncio.to_thread(
        set_passphrase, service.home, key, lambda: body.new, secrets.token_bytes
    )
    for each in service.covered_spaces():
        each.key_source = "passphrase"
    return web.Response(status=HTTPStatus.NO_CONTENT)


def _unlocking(call: Call) -> Unlocking:
    _check_browser(call)
    if call.service.unlocking is None:
        raise ConflictError(Message("setup.not_locked", "Fractality is not locked."))
    return call.service.unlocking


def _count_guess(call: Call) -> None:
    if not call.service.guesses.take(time.monotonic_ns() // 1_000_000):
        message = Message(
            "setup.too_many_guesses",
            "Too many attempts. Wait {seconds} seconds, and try again.",
            seconds=GUESS_SECONDS,
        )
        headers: dict[str, str] = {hdrs.RETRY_AFTER: str(GUESS_SECONDS)}
        raise ProblemError(HTTPStatus.TOO_MANY_REQUESTS, message, headers=headers)


def _check_browser(call: Call) -> None:
    if not isinstance(call.holder, BrowserSession):
        message = Message(
            "daemon.browser_only", "Only a signed-in browser can do this."
        )
        raise ProblemError(HTTPStatus.FORBIDDEN, message)


def _check_may_manage(call: Call) -> None:
    _check_browser(call)
    if call.service.home == SYSTEM_HOME:
        message = Message(
            "daemon.system_service",
            "Only an administrator can manage a system service.",
        )
        raise ConflictError(message)
