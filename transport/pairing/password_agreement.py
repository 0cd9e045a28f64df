"""SPAKE2: two sides with the same short password agree on a strong key.

Somebody who listens learns nothing. Somebody who takes part with a guess learns only
whether it was right: each run allows one guess. With different passwords both sides get
different keys, so they must confirm the key before they use it.

Specification: docs/protocol/pairing.md. Only this file uses the library `spake2`, and
imports it at the first agreement, because most runs of the daemon do not need it.
"""

from typing import Any, Final, Literal

from crdt.errors import MalformedError
from crdt.keys.crypto import Randomness

AGREEMENT_BYTES: Final = 33
"""The size of a SPAKE2 message: a letter for the side, and an Ed25519 point."""
_JOINER: Final = b"fractality/1 joiner"
_INVITER: Final = b"fractality/1 inviter"


def load_spake2() -> Any:
    """Import the library. This takes 20 ms or more: call it in a thread first."""
    import spake2.ed25519_basic  # type: ignore[import-untyped]  # it has none
    import spake2.spake2  # type: ignore[import-untyped]  # it has none

    return spake2


def check_joiner_message(message: bytes) -> None:
    """Raise `MalformedError` for a message that no honest joiner sends.

    This uses no password, so the result tells nothing about one.
    """
    spake2 = load_spake2()
    if message[:1] != spake2.spake2.SideA:
        raise MalformedError(_INVALID)
    try:
        spake2.ed25519_basic.bytes_to_element(message[1:])
    except spake2.ed25519_basic.NotOnCurve, ValueError:
        raise MalformedError(_INVALID) from None


class PasswordAgreement:
    """One side of an agreement: send `message`, then call `finish` with the other's."""

    __slots__ = ("_agreement", "message")

    def __init__(
        self,
        side: Literal["joiner", "inviter"],
        password: bytes,
        randomness: Randomness,
    ) -> None:
        spake2 = load_spake2()
        kind = spake2.SPAKE2_A if side == "joiner" else spake2.SPAKE2_B
        self._agreement = kind(password, _JOINER, _INVITER, entropy_f=randomness)
        self.message: Final[bytes] = self._agreement.start()
        """The message for the other side: 33 bytes."""

    def finish(self, message: bytes) -> bytes:
        """Return a key of 32 bytes: the same on both sides if their passwords are.

        Call this only once. Raises `MalformedError` for a message no honest side sends.
        """
        spake2 = load_spake2()
        refusals = (spake2.spake2.SPAKEError, spake2.ed25519_basic.NotOnCurve)
        try:
            return bytes(self._agreement.finish(message))
        except (*refusals, ValueError):
            raise MalformedError(_INVALID) from None


_INVALID: Final = "A message of a key agreement is not valid; it was dropped."
