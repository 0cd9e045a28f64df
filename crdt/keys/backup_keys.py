"""Seals the key of a backup, so that only recovery phrases open it.

Specification: docs/protocol/backup.md. The secrets that devices hold would not do:
removed ones keep them. They only authenticate it.
"""

from typing import Final

import msgspec

from crdt.decoding import Bytes32
from crdt.errors import ForgedError
from crdt.keys.crypto import (
    PersonKeys,
    derive,
    open_repeatable,
    open_sealed,
    seal_repeatably,
    seal_to,
)
from crdt.keys.identity import Identity
from fractality_client.confidential import Confidential

_INFO: Final = b"fractality/1 space backup\0"


class SpaceBackupKey(Confidential, frozen=True, array_like=True):
    """The key material that opens the backup of one store."""

    key: Bytes32
    sponsor: Identity | None
    """The identity of the device that wrote the backup, if this key is encrypted for
    its person's recovery phrase; None if for the space's phrase, or a personal space.
    """


def seal_backup_key(key: SpaceBackupKey, recovery_key: bytes, secret: bytes) -> bytes:
    """Encrypt a backup key for the phrase with this recovery key and person secret."""
    inner = seal_repeatably(_inner_key(secret), msgspec.msgpack.encode(key), b"")
    return seal_to(recovery_key, _INFO, inner)


def open_backup_key(sealed: bytes, person: PersonKeys) -> SpaceBackupKey | None:
    """Decrypt a backup key; None if it is for another recovery phrase, or damaged."""
    try:
        inner = open_sealed(person.recovery_seed, _INFO, sealed)
        plain = open_repeatable(_inner_key(person.secret), inner, b"")
        return msgspec.msgpack.decode(plain, type=SpaceBackupKey)
    except ForgedError, msgspec.DecodeError:
        return None


def _inner_key(person_secret: bytes) -> bytes:
    return derive(person_secret, "space backup key")
