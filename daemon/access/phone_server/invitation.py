"""The code by which one phone asks to be paired, and what has come of it."""

from typing import Final, Literal, TypeAlias

from crdt.errors import ConflictError
from crdt.store.phones import Phone
from fractality_client.messages import Message
from transport.phones.frames import PhoneStanding

LIFE_MS: Final = 10 * 60 * 1000
PhoneInvitationState: TypeAlias = Literal["open", "asking", "paired", "over"]


class PhoneInvitation:
    """It is open, then a phone asks, and then the person confirms it or not."""

    def __init__(self, secret: bytes, expires_ms: int) -> None:
        self.secret = secret
        self.expires_ms = expires_ms
        self.phone: Phone | None = None
        """The one that asks; nobody else can, after it."""
        self.check = ""
        self.ending: Literal["paired", "over"] | None = None

    def state(self, now_ms: int) -> PhoneInvitationState:
        """Return how far it is."""
        if self.ending is not None or now_ms >= self.expires_ms:
            return self.ending or "over"
        return "open" if self.phone is None else "asking"

    def asking(self, check: str, now_ms: int) -> Phone:
        """Return the phone that asks with these digits, or raise `ConflictError`."""
        if self.phone is None or (self.state(now_ms), self.check) != ("asking", check):
            message = Message(
                "phone.digits_unknown",
                "No phone is waiting with these digits. Nothing was changed.",
            )
            raise ConflictError(message)
        return self.phone

    def standing(self, now_ms: int) -> PhoneStanding:
        """Return what to tell the phone; its lasting secret only once it is paired."""
        state = self.state(now_ms)
        if state == "paired" and self.phone is not None:
            return PhoneStanding("paired", secret=self.phone.secret)
        return PhoneStanding("asking" if state == "asking" else "ended", self.check)
