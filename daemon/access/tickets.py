"""Short-lived access tickets for browsers that cannot send the token in a header.

A ticket gives access to one path of one space for an hour, any number of times, so a
connection that breaks can be made again. Rules of this file:

1. `now_ms` and randomness come from outside.
2. Only the hash of a ticket is kept, and it is compared in constant time.
"""

import hmac
from collections import deque
from collections.abc import Callable
from typing import Final
from urllib.parse import unquote

import msgspec

from crdt.confidential import Confidential
from daemon.access.secrets import TOKEN_BYTES, secret_hash, secret_text

LIFE_MS: Final = 3600 * 1000
MAX_TICKETS: Final = 1024
"""Beyond this the oldest ticket is dropped."""


class AccessTicket(Confidential, frozen=True):
    """A newly issued URL token, as returned to the client."""

    secret: str
    expires_ms: int


class _Issued(msgspec.Struct, frozen=True):
    digest: bytes
    path: str
    expires_ms: int
    holder: str
    space: str


class AccessTickets:
    """Issues and checks tickets."""

    def __init__(self, randomness: Callable[[int], bytes]) -> None:
        self._randomness = randomness
        self._issued: deque[_Issued] = deque(maxlen=MAX_TICKETS)

    def issue(
        self, path: str, now_ms: int, holder: str = "", space: str = ""
    ) -> AccessTicket:
        """Return a new URL token for a path, percent-encoded or not.

        `holder` is the id of the browser that asks, if one does.
        """
        secret = secret_text(self._randomness(TOKEN_BYTES))
        ticket = AccessTicket(secret, now_ms + LIFE_MS)
        self._issued.append(
            _Issued(
                secret_hash(secret), unquote(path), ticket.expires_ms, holder, space
            )
        )
        return ticket

    def holder(
        self, secret: str, path: str, now_ms: int, space: str = ""
    ) -> str | None:
        """Return the id of the browser to which the URL token `secret` was issued.

        Empty if it went to no browser; None if it is invalid for this path and space.
        """
        given, wanted = secret_hash(secret), (unquote(path), space)
        holder = None
        for each in self._issued:
            is_same = hmac.compare_digest(each.digest, given)
            if (
                is_same
                and (each.path, each.space) == wanted
                and now_ms < each.expires_ms
            ):
                holder = each.holder
        return holder

    def end(self, holder: str) -> None:
        """End all tickets of a browser."""
        kept = [each for each in self._issued if each.holder != holder]
        self._issued = deque(kept, maxlen=MAX_TICKETS)
