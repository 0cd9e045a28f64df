"""The pairing code for one phone, and the state of its pairing."""

from typing import Final, Literal

from crdt.errors import ConflictError
from crdt.store.phones import Phone
from fractality_client.messages import Message
from transport.phones.frames import PhoneStanding

LIFE_MS: Final = 10 * 60 * 1000
type PhoneInvitationState = Literal["open", "asking", "paired", "over"]


class PhoneInvitation:
    """A pairing code: first open, then used by a phone, then confirmed or declined."""

    def __init__(self, secret: bytes, expires_ms: int) -> None:
        self.secret = secret
        self.expires_ms = expires_ms
        self.phone: Phone | None = None
        """The phone that used the code; no other can use it afterwards."""
        self.check = ""
        self.ending: Literal["paired", "over"] | None = None

    def state(self, now_ms: int) -> PhoneInvitationState:
        if self.ending is not None or now_ms >= self.expires_ms:
            return self.ending or "over"
        return "open" if self.phone is None else "asking"

    def asking(self, check: str, now_ms: int) -> Phone:
        """Return the phone that awaits pairing and shows the confirmation digits
        `check`. Raises `ConflictError` if there is none.
        """
        if self.phone is None or (self.state(now_ms), self.check) != ("asking", check):
            message = Message(
                "phone.digits_unknown",
                "No phone is waiting with these digits. Nothing was changed.",
            )
            raise ConflictError(message)
        return self.phone

    def standing(self, now_ms: int) -> PhoneStanding:
        """Return the pairing state to send; it has the permanent secret once paired."""
        state = self.state(now_ms)
        if state == "paired" and self.phone is not None:
            return PhoneStanding("paired", secret=self.phone.secret)
        return PhoneStanding("asking" if state == "asking" else "ended", self.check)
