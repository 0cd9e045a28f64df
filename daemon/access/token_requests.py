"""Holds the requests of apps for a token, until they are answered or expire.

Specification: docs/reference/browser-apps.md. It follows the OAuth device flow (RFC
8628): the app polls with a secret, and the person compares a short code. Anybody can
ask, so requests are few and exist only in memory. Times and randomness come from
outside.
"""

from collections.abc import Callable
from dataclasses import dataclass
from typing import Final, Literal

import msgspec

from crdt.confidential import Confidential
from crdt.errors import NotFoundError, RefusedError
from crdt.graph.scope import NodeScope
from daemon.access.secrets import TOKEN_BYTES, secret_hash, secret_text
from daemon.core.home.public_url import host_name
from fractality_client.messages import Message

REQUEST_MS: Final = 5 * 60 * 1000
"""How long the person has to answer, and then the app to fetch the answer."""
MAX_PENDING: Final = 10
MAX_PER_DOMAIN: Final = 3
"""Maximum token requests per web domain. Declined ones count until they expire, so that
an app cannot keep asking.
"""
_LETTERS: Final = "BCDFGHJKLMNPQRSTVWXZ"
"""Without vowels, so that a code is no word (RFC 8628, section 6.1)."""
_CODE_LETTERS: Final = 8

type TokenRequestState = Literal["pending", "approved", "declined"]


class TooManyRequestsError(RefusedError):
    """No more apps can ask for a token now."""


class WantedAccess(msgspec.Struct, frozen=True):
    """The access that an app requests."""

    name: str
    scope: NodeScope
    can_write: bool = False
    can_replace: bool = False
    sees_matches: bool = False


class GrantedToken(Confidential, frozen=True):
    """The token that an app receives when its request is approved."""

    token: str
    name: str
    folders: tuple[str, ...]
    space: str | None
    """The id of a shared space; None for the personal one."""


@dataclass(repr=False)
class TokenRequest:
    """An app's request for an API token, and the person's decision."""

    code: str
    wanted: WantedAccess
    origin: str | None
    expires_ms: int
    state: TokenRequestState = "pending"
    granted: GrantedToken | None = None


class TokenRequests:
    """The requests that have not expired."""

    def __init__(self, randomness: Callable[[int], bytes]) -> None:
        self._randomness = randomness
        self._held: dict[bytes, TokenRequest] = {}
        """The requests by the hash of the app's secret, oldest first."""

    def add(
        self, wanted: WantedAccess, origin: str | None, now_ms: int
    ) -> tuple[str, TokenRequest]:
        """Return a secret and its new request. Raises `TooManyRequestsError`."""
        pending = self.pending(now_ms)
        of_domain = sum(
            each.state != "approved" and _domain(each.origin) == _domain(origin)
            for each in self._held.values()
        )
        if len(pending) >= MAX_PENDING or of_domain >= MAX_PER_DOMAIN:
            message = Message(
                "token_request.too_many",
                "Too many requests for a token are unanswered or were declined. Try"
                " again in a few minutes.",
            )
            raise TooManyRequestsError(message)
        secret = secret_text(self._randomness(TOKEN_BYTES))
        request = TokenRequest(self._new_code(), wanted, origin, now_ms + REQUEST_MS)
        self._held[secret_hash(secret)] = request
        return secret, request

    def pending(self, now_ms: int) -> list[TokenRequest]:
        """Return the unanswered requests, the oldest first."""
        self._expire(now_ms)
        return [each for each in self._held.values() if each.state == "pending"]

    def find(self, code: str, now_ms: int) -> TokenRequest:
        """Return an unanswered request by its code, or raise `NotFoundError`."""
        for each in self.pending(now_ms):
            if each.code == code:
                return each
        raise _not_found()

    def redeem(self, secret: str, origin: str | None, now_ms: int) -> TokenRequest:
        """Return the request with this secret; an approved one is returned only once.

        Raises `NotFoundError`, also for another origin than the one that asked.
        """
        self._expire(now_ms)
        request = self._held.get(secret_hash(secret))
        if request is None or request.origin != origin:
            raise _not_found()
        if request.granted is not None:
            del self._held[secret_hash(secret)]
        return request

    def _expire(self, now_ms: int) -> None:
        self._held = {
            key: each for key, each in self._held.items() if now_ms < each.expires_ms
        }

    def _new_code(self) -> str:
        taken = {each.code for each in self._held.values()}
        while True:
            random = self._randomness(_CODE_LETTERS)
            letters = "".join(_LETTERS[each % len(_LETTERS)] for each in random)
            if (code := f"{letters[:4]}-{letters[4:]}") not in taken:
                return code


def _domain(origin: str | None) -> str:
    """Return the host's last two labels: one owner can use any subdomain and port."""
    return ".".join(host_name(origin or "").rstrip(".").split(".")[-2:])


def _not_found() -> NotFoundError:
    return NotFoundError(
        Message(
            "token_request.not_found",
            "There is no such request for a token. It has expired or was answered; the"
            " app can ask again.",
        )
    )
