"""Says what a failed request to an ntfy server means, and how long to wait after it.

Specification: docs/protocol/ntfy.md, "Refusals". Rule: a server bans an address that it
refuses often, and a whole class may share one. So all pauses grow, and have jitter.
"""

from typing import Final

import msgspec

from crdt.errors import FractalityError
from fractality_client.messages import Message, MessageEnum

MAX_RETRY_SECONDS: Final = 24 * 3600


class NtfyFailure(MessageEnum):
    """The reason why an ntfy server cannot be used."""

    UNREACHABLE = Message("ntfy.unreachable", "the ntfy server does not answer")
    CERTIFICATE = Message(
        "ntfy.certificate", "the certificate of the ntfy server is not trusted"
    )
    FORBIDDEN = Message("ntfy.forbidden", "the ntfy server needs a valid access token")
    BLOCKED = Message(
        "ntfy.blocked", "a web filter or a proxy refuses requests to the ntfy server"
    )
    REJECTED = Message("ntfy.rejected", "the ntfy server rejects this device's request")
    BUSY = Message(
        "ntfy.busy", "the ntfy server gets too many requests from this network (429)"
    )
    CROWDED = Message(
        "ntfy.crowded",
        "the ntfy server takes no more connections from this network (429)",
    )
    TOO_MANY = Message(
        "ntfy.rate_limited",
        "the ntfy server takes no more messages from this network today (429)",
    )
    SPENT = Message(
        "ntfy.budget_used", "this device has used up today's budget of ntfy messages"
    )


_LIMITS: Final = {42903: NtfyFailure.CROWDED, 42908: NtfyFailure.TOO_MANY}


class NtfyRefusal(msgspec.Struct, frozen=True):
    """The answer to a failed request; all zero if there was none."""

    status: int = 0
    code: int = 0
    """ntfy's own error code. A proxy sends none, nor does a refused WebSocket."""
    retry_seconds: int = 0
    """From the header `Retry-After`."""
    is_untrusted: bool = False
    """Whether the server's certificate was refused."""

    @property
    def failure(self) -> NtfyFailure:
        if self.is_untrusted:
            return NtfyFailure.CERTIFICATE
        if self.status == 429:
            return _LIMITS.get(self.code, NtfyFailure.BUSY)
        if not 0 < self.status < 500:
            return NtfyFailure.UNREACHABLE
        if self.status == 401 or (self.status == 403 and self.code):
            return NtfyFailure.FORBIDDEN
        return NtfyFailure.REJECTED if self.code else NtfyFailure.BLOCKED

    @property
    def is_binding(self) -> bool:
        """Whether the pause must pass even if there is something new to send."""
        return 0 < self.status < 500 or self.retry_seconds > 0

    def pause(self, earlier: int, chance: float) -> float:
        """Return the seconds to wait after `earlier` other failures in a row.

        `chance` is a random number from 0 to 1.
        """
        if self.status == 429:
            first, longest = 60, 300
        elif 0 < self.status < 500:
            first, longest = 120, 1800
        else:
            first, longest = 1, 60
        backoff = min(first << min(earlier, 16), longest)
        return self.retry_seconds + backoff * (1 + chance) / 2


class NtfyError(FractalityError):
    """A request to an ntfy server has failed."""

    def __init__(self, refusal: NtfyRefusal) -> None:
        self.refusal: Final = refusal
