"""End-to-end encryption between a phone and its daemon.

Specification: docs/protocol/phone.md.

1. A link's keys derive from the shared secret and from a fresh one, sent by HPKE to a
   one-time key of the phone. So a later key theft cannot decrypt a recorded link.
2. Each message has its own key, derived from its number. So none can be changed,
   replayed, dropped or reflected unnoticed.
"""

from base64 import b32encode
from hashlib import sha256
from itertools import count
from typing import Final

from crdt.keys.crypto import (
    Domain,
    derive,
    open_once,
    seal_once,
    seal_to,
    verify_signature,
)

CODE_BYTES: Final = 10
_SALT_BYTES: Final = 16
_WELCOME: Final = b"fractality/1 phone welcome"
_TYPED: Final = bytes.maketrans(
    b"ABCDEFGHIJKLMNOPQRSTUVWXYZ234567", b"0123456789abcdefghjkmnpqrstvwxyz"
)


def new_code(randomness: bytes) -> str:
    """Return the initial secret as a code to type, such as `k7q2-m9xw-3hfd-p4tb`."""
    letters = b32encode(randomness).translate(_TYPED).decode()
    return "-".join(letters[at : at + 4] for at in range(0, len(letters), 4))


def ice_password(secret: bytes) -> str:
    """Return the ICE password by which a phone gets an answer from the listener."""
    return derive(secret, "phone door").hex()


class LinkCipher:
    """The daemon's end of one link."""

    def __init__(self, secret: bytes, hello: bytes, fresh: bytes) -> None:
        """Derive keys from the shared `secret`, the phone's one-time public key `hello`
        and `fresh` random bytes. Raises `ForgedError` if `hello` is no valid key.
        """
        self.welcome: Final = seal_to(hello, _WELCOME, fresh)
        self._transcript = sha256(hello + self.welcome).digest()
        self._key = derive(secret, "phone link", context=self._transcript, salt=fresh)
        self._sent, self._received = count(), count()

    @property
    def check(self) -> str:
        """A six-digit verification code, which the user compares on both ends."""
        return f"{int.from_bytes(self._transcript[:4]) % 1_000_000:06}"

    def seal(self, plain: bytes) -> bytes:
        """Encrypt the next message to the phone."""
        number = next(self._sent).to_bytes(8)
        return seal_once(derive(self._key, "daemon says", context=number), plain)

    def open(self, sealed: bytes) -> bytes:
        """Decrypt the phone's next message, or raise `ForgedError`."""
        number = next(self._received).to_bytes(8)
        return open_once(derive(self._key, "phone says", context=number), sealed)

    def verify(self, key: bytes, signature: bytes) -> None:
        """Raise `ForgedError` unless the owner of `key` signed for this link."""
        verify_signature(Domain.PHONE_LINK, key, signature, self._transcript)


def open_item(secret: bytes, name: bytes, sealed: bytes) -> bytes:
    """Decrypt an item that a phone left at a relay, or raise `ForgedError`."""
    salt, rest = sealed[:_SALT_BYTES], sealed[_SALT_BYTES:]
    return open_once(derive(secret, "phone outbox", context=name, salt=salt), rest)
