"""Seals what a phone and its daemon send, whoever carries it.

Specification: docs/protocol/phone.md. Rules of this file:

1. The keys of a link follow from the secret of the two, and from a fresh one that HPKE
   brings to a one-time key of the phone. So no later theft opens a recorded link.
2. Each message has a key of its own, by its number. So none can be changed, repeated,
   left out or sent back unnoticed.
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
    """Return a code to type, such as `k7q2-m9xw-3hfd-p4tb`; it is a first secret."""
    letters = b32encode(randomness).translate(_TYPED).decode()
    return "-".join(letters[at : at + 4] for at in range(0, len(letters), 4))


def ice_password(secret: bytes) -> str:
    """Return the ICE password by which a phone gets an answer from the listener."""
    return derive(secret, "phone door").hex()


class LinkCipher:
    """The daemon's end of one link."""

    def __init__(self, secret: bytes, hello: bytes, fresh: bytes) -> None:
        """Answer the first message of a phone; raises `ForgedError` if it is no key."""
        self.welcome: Final = seal_to(hello, _WELCOME, fresh)
        self._transcript = sha256(hello + self.welcome).digest()
        self._key = derive(secret, "phone link", context=self._transcript, salt=fresh)
        self._sent, self._received = count(), count()

    @property
    def check(self) -> str:
        """Six digits that both ends show to the person."""
        return f"{int.from_bytes(self._transcript[:4]) % 1_000_000:06}"

    def seal(self, plain: bytes) -> bytes:
        """Return the next message to the phone."""
        number = next(self._sent).to_bytes(8)
        return seal_once(derive(self._key, "daemon says", context=number), plain)

    def open(self, sealed: bytes) -> bytes:
        """Return the next message of the phone, or raise `ForgedError`."""
        number = next(self._received).to_bytes(8)
        return open_once(derive(self._key, "phone says", context=number), sealed)

    def verify(self, key: bytes, signature: bytes) -> None:
        """Raise `ForgedError` unless the owner of a key is at this link."""
        verify_signature(Domain.PHONE_LINK, key, signature, self._transcript)


def open_item(secret: bytes, name: bytes, sealed: bytes) -> bytes:
    """Return a part of an entry that was left at a relay, or raise `ForgedError`."""
    salt, rest = sealed[:_SALT_BYTES], sealed[_SALT_BYTES:]
    return open_once(derive(secret, "phone outbox", context=name, salt=salt), rest)
