"""Encrypts batches of items so that only members of the circle can read them.

Specification: docs/protocol/circle-seal.md. Rule: each batch has a key of its own,
derived from the epoch's key, the circle and a random salt, so no nonce can repeat.
"""

from typing import Final

from crdt.errors import ConflictError, MalformedError, PeerError
from crdt.ids import CircleId
from crdt.keys.crypto import derive, open_once, seal_once
from crdt.keys.space_keys import EPOCH_KEY_ID_BYTES, EpochKey
from crdt.roster.circle_keys import CircleKeys
from fractality_client.messages import Message

VERSION: Final = 1
SALT_BYTES: Final = 32
TAG_BYTES: Final = 16
OVERHEAD_BYTES: Final = 1 + EPOCH_KEY_ID_BYTES + SALT_BYTES + TAG_BYTES
MAX_SEALED_BYTES: Final = 256 * 1024
_SALT_AT: Final = 1 + EPOCH_KEY_ID_BYTES
_BOX_AT: Final = _SALT_AT + SALT_BYTES


class MissingEpochError(PeerError):
    """A batch is encrypted with a key that this device does not have (yet)."""

    def __init__(self, key_id: bytes) -> None:
        super().__init__("A batch is encrypted with a key that this device lacks.")
        self.key_id = key_id


def seal_items(
    keys: CircleKeys, circle: CircleId, plain: bytes, randomness: bytes
) -> bytes:
    """Encrypt `plain` with the key of the present epoch.

    `randomness` is 32 fresh random bytes. Raises `ConflictError` if the batch is too
    large, or if this device lacks the present key. An older key will not do, because
    former members may have it.
    """
    epoch = keys.present_epoch
    if epoch is None:
        message = Message(
            "circle.key_not_received",
            "This device has not received the circle's key yet. Nothing was sent.",
        )
        raise ConflictError(message)
    if len(randomness) != SALT_BYTES:
        msg = f"a batch takes {SALT_BYTES} random bytes"
        raise ValueError(msg)
    if len(plain) + OVERHEAD_BYTES > MAX_SEALED_BYTES:
        raise ConflictError(
            Message(
                "circle.batch_too_large",
                "A batch of items is too large. Nothing was sent.",
            )
        )
    box = seal_once(_box_key(epoch, circle, randomness), plain)
    return bytes([VERSION]) + epoch.id + randomness + box


def open_items(keys: CircleKeys, circle: CircleId, sealed: bytes) -> bytes:
    """Decrypt what `seal_items` returned.

    Raises `MissingEpochError` if this device lacks the key, `MalformedError` if the
    bytes are no batch, and `ForgedError` if they were changed or belong to another
    circle.
    """
    if not OVERHEAD_BYTES <= len(sealed) <= MAX_SEALED_BYTES:
        detail = "A sealed batch is shorter or longer than allowed; it was dropped."
        raise MalformedError(detail)
    if sealed[0] != VERSION:
        detail = "A sealed batch is of another version: update this program to read it."
        raise MalformedError(detail)
    key_id, salt = sealed[1:_SALT_AT], sealed[_SALT_AT:_BOX_AT]
    epoch = keys.epoch(key_id)
    if epoch is None:
        raise MissingEpochError(key_id)
    return open_once(_box_key(epoch, circle, salt), sealed[_BOX_AT:])


def _box_key(epoch: EpochKey, circle: CircleId, salt: bytes) -> bytes:
    return derive(epoch.secret, "circle items", context=circle, salt=salt)
