"""The transcript of a pairing attempt, and the keys that are derived from it.

Specification: docs/protocol/pairing.md. Rule: every key depends on the agreed key and
on all messages so far. If a message is changed, left out or repeated, the two sides
derive different keys.
"""

import hashlib
import hmac
from typing import Final, Literal

from crdt.errors import ForgedError
from crdt.keys.crypto import derive, open_once, seal_once

type Side = Literal["joiner", "inviter"]
_BEGINNING: Final = hashlib.sha256(b"fractality/1 pairing\0").digest()


class PairingTranscript:
    """The transcript of one attempt, as one side sees it."""

    __slots__ = ("_key", "_transcript")

    def __init__(self) -> None:
        self._transcript = _BEGINNING
        self._key = b""

    def agree(self, key: bytes) -> None:
        """Set the key that SPAKE2 produced; it is not confirmed yet."""
        self._key = key

    def add(self, part: bytes) -> None:
        """Add a part of a message that either side has sent."""
        whole = self._transcript + hashlib.sha256(part).digest()
        self._transcript = hashlib.sha256(whole).digest()

    def confirmation(self, side: Side) -> bytes:
        """Return the proof that `side` has the key. It is valid only at this point."""
        key = derive(self._key, f"pairing confirmation of the {side}")
        return hmac.digest(key, self._transcript, "sha256")

    def confirms(self, side: Side, confirmation: bytes) -> bool:
        """Whether `side` has proved that it has the key."""
        return hmac.compare_digest(self.confirmation(side), confirmation)

    def seal(self, side: Side, plain: bytes) -> bytes:
        """Encrypt `plain` as `side`. Call `add` before encrypting again."""
        return seal_once(self._box_key(side), plain)

    def open(self, side: Side, sealed: bytes) -> bytes:
        """Return the content that `side` sealed, or raise `ForgedError`."""
        if not self._key:
            detail = "Something sealed came before a key was agreed; it was dropped."
            raise ForgedError(detail)
        return open_once(self._box_key(side), sealed)

    def _box_key(self, side: Side) -> bytes:
        return derive(self._key, f"pairing box of the {side}", context=self._transcript)
