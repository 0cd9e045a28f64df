"""The secret keys of one space, and their record in the encrypted store.

Specification: docs/protocol/keys.md.
"""

from typing import Annotated, Final, Literal

import msgspec

from crdt.confidential import Confidential
from crdt.decoding import Bytes16, Bytes32
from crdt.errors import DamagedError
from crdt.ids import SpaceId
from crdt.keys.crypto import derive
from fractality_client.messages import Message

EPOCH_KEY_ID_BYTES: Final = 16


class EpochKey(Confidential, frozen=True, array_like=True, forbid_unknown_fields=True):
    """The secret key of one epoch. `epoch_key` makes it, so that the id is right."""

    id: Bytes16
    """Derived from the secret, so equal ids mean equal keys."""
    secret: Bytes32


class SpaceKeys(Confidential, frozen=True, array_like=True, forbid_unknown_fields=True):
    """All keys that a device needs to read and write a space."""

    version: Literal[1]
    space_id: Bytes16
    shard_secret: Bytes32
    """Decides which shard holds a node. It never changes, as nodes cannot move."""
    digest_key: Bytes32
    """Key of the multiset hash with which devices compare their graphs."""
    epochs: Annotated[tuple[EpochKey, ...], msgspec.Meta(min_length=1)]
    """All epochs that this device can open, the present one last."""

    @property
    def space(self) -> SpaceId:
        return SpaceId(self.space_id)

    @property
    def present_epoch(self) -> EpochKey:
        """The epoch whose key encrypts new envelopes."""
        return self.epochs[-1]

    def epoch(self, key_id: bytes) -> EpochKey | None:
        """Return the epoch key with this id, or None if this device lacks it."""
        return next((epoch for epoch in self.epochs if epoch.id == key_id), None)


def epoch_key(secret: bytes) -> EpochKey:
    """Return the epoch key, with its id, for a secret of 32 random bytes."""
    return EpochKey(derive(secret, "epoch key id")[:EPOCH_KEY_ID_BYTES], secret)


def new_space_keys(randomness: bytes) -> SpaceKeys:
    """Return the keys of a new space, all derived from 32 random bytes.

    The caller must not keep `randomness`, as every key of the space follows from it.
    """
    return space_keys(
        derive(randomness, "shard secret"),
        derive(randomness, "digest key"),
        (epoch_key(derive(randomness, "first epoch key")),),
    )


def space_keys(
    shard_secret: bytes, digest_key: bytes, epochs: tuple[EpochKey, ...]
) -> SpaceKeys:
    """Return the keys of the space that has these constant secrets.

    The id of the space follows from them. So whoever knows the id can check them.
    """
    return SpaceKeys(
        version=1,
        space_id=derive(shard_secret + digest_key, "space id")[:16],
        shard_secret=shard_secret,
        digest_key=digest_key,
        epochs=epochs,
    )


def encode_space_keys(keys: SpaceKeys) -> bytes:
    return msgspec.msgpack.encode(keys)


def decode_space_keys(record: bytes) -> SpaceKeys:
    """Return the keys of a record, or raise `DamagedError`."""
    try:
        return _DECODER.decode(record)
    except msgspec.DecodeError, UnicodeDecodeError:
        detail = Message(
            "store.space_keys_unreadable",
            "The keys of a space cannot be read from the store: restore a backup.",
        )
        raise DamagedError(detail) from None


_DECODER: Final = msgspec.msgpack.Decoder(SpaceKeys)
