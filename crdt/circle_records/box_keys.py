"""The keys of a mailbox, in which members of a circle leave items for each other.

Specification: docs/protocol/circle-box.md. Rules of this file:

1. All keys are derived from one secret, whose holders can find, read and fill the
   mailbox. The relay does not have it.
2. Equal items have equal names and bytes, so an item that several devices upload is
   stored once.
"""

import hmac
from collections.abc import Iterable
from hashlib import sha256
from typing import Final, Self

import msgspec

from crdt.confidential import Confidential
from crdt.decoding import Bytes32
from crdt.errors import MalformedError
from crdt.ids import CircleId, SpaceId
from crdt.keys.crypto import SigningKey, derive, open_repeatable, seal_repeatably
from crdt.keys.space_keys import EpochKey

NAME_BYTES: Final = 16
PADDED_BYTES: Final = 512
"""Items are padded to a multiple of this, so that their size reveals little."""
SEAL_BYTES: Final = 16
"""Bytes that encryption adds to an item."""
_LASTING_BIT: Final = 0x80
_TAG_BYTES: Final = 4
_END: Final = b"\x80"
"""Ends the content; zeros follow it (ISO/IEC 7816-4)."""


class SealedItem(msgspec.Struct, frozen=True, array_like=True):
    """An encrypted item, as a relay stores it."""

    name: bytes
    sealed: bytes


class OpenedItem(msgspec.Struct, frozen=True):
    """A decrypted item from a mailbox."""

    kind: int
    content: bytes


class BoxKeys(Confidential, frozen=True):
    """The keys of one mailbox at a relay."""

    signing_seed: Bytes32
    """Seed of the key pair by which the relay knows the box."""
    name_key: Bytes32
    sealing_key: Bytes32

    @classmethod
    def of_epoch(cls, circle: CircleId, epoch: EpochKey) -> Self:
        """Return the keys of the mailbox that a circle's members use in an epoch."""
        return cls._from(derive(epoch.secret, "circle box", context=circle))

    @classmethod
    def of_ticket(cls, circle: CircleId, secret_hash: bytes) -> Self:
        """Return the keys of the mailbox for the join requests of an invitation.

        `secret_hash` is what the inviter stores in place of the ticket's secret.
        """
        return cls._from(derive(secret_hash, "circle ticket box", context=circle))

    @classmethod
    def of_attachments(cls, space: SpaceId, epoch: EpochKey) -> Self:
        """Return the keys of the box in which a person's devices leave attachments."""
        return cls._from(derive(epoch.secret, "attachments box", context=space))

    @classmethod
    def of_phone(cls, device_seed: bytes, phone_key: bytes) -> Self:
        """Return the keys of the mailbox for a phone's outbox; the phone lacks them."""
        return cls._from(derive(device_seed, "phone box", context=phone_key))

    @classmethod
    def _from(cls, secret: bytes) -> Self:
        return cls(
            derive(secret, "box signing key"),
            derive(secret, "box name key"),
            derive(secret, "box sealing key"),
        )

    def signing_key(self) -> SigningKey:
        """Return the key pair of the box. Its public key is the id of the box."""
        return SigningKey(self.signing_seed)

    def name(self, kind: int, identity: bytes, *, is_lasting: bool) -> bytes:
        """Return a mailbox item's name: a keyed hash, with an "undeletable" bit."""
        named = hmac.digest(self.name_key, bytes([kind]) + identity, sha256)
        first = named[0] | _LASTING_BIT if is_lasting else named[0] & ~_LASTING_BIT
        return bytes([first]) + named[1:NAME_BYTES]

    def deferred(self, name: bytes) -> bytes:
        """Return an item name with a tag that makes readers fetch the item last."""
        start = name[:-_TAG_BYTES]
        return start + hmac.digest(self.name_key, start, sha256)[:_TAG_BYTES]

    def is_deferred(self, name: bytes) -> bool:
        """Whether a name has the tag of `deferred`. A relay cannot tell."""
        return name == self.deferred(name)

    def seal(
        self, name: bytes, kind: int, content: bytes, step: int = PADDED_BYTES
    ) -> SealedItem:
        """Encrypt a mailbox item, padded to a multiple of `step` bytes."""
        plain = bytes([kind]) + content + _END
        plain += bytes(-len(plain) % step)
        return SealedItem(name, seal_repeatably(self.sealing_key, plain, name))

    def open(self, item: SealedItem) -> OpenedItem:
        """Decrypt an item, or raise `ForgedError` or `MalformedError`."""
        plain = open_repeatable(self.sealing_key, item.sealed, item.name)
        content = plain.rstrip(b"\0")
        if len(content) < 2 or content[-1:] != _END:
            detail = "An item in a box of a circle is malformed; it was ignored."
            raise MalformedError(detail)
        return OpenedItem(content[0], content[1:-1])


def is_lasting(name: bytes) -> bool:
    """Whether a mailbox item's name marks it as undeletable."""
    return bool(name[0] & _LASTING_BIT)


def xor_of(names: Iterable[bytes]) -> bytes:
    """Return the digest of a set of distinct names, which is their XOR.

    A digest may be passed as a name, which adds its whole set.
    """
    total = 0
    for name in names:
        total ^= int.from_bytes(name)
    return total.to_bytes(NAME_BYTES)
