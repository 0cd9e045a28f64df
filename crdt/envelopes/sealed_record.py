"""Sealed records: the common format of envelopes and parts of checkpoints.

A record is an array of nine elements: seven in the clear (not encrypted), the encrypted
content, and a signature of all before it. Rules of this file:

1. The clear elements are associated data of the encryption: the content does not open
   if one of them was changed.
2. A key encrypts only one record. The caller derives it from a fresh random salt and
   the place of the record, which are both in the clear.
"""

from typing import Final

import msgspec

from crdt.errors import ForgedError
from crdt.ids import DeviceId
from crdt.keys.crypto import (
    SIGNATURE_BYTES,
    Domain,
    SigningKey,
    device_id,
    open_once,
    seal_once,
    verify_signature,
)

SALT_BYTES: Final = 32
_ARRAY_OF_NINE: Final = b"\x99"
_SIGNATURE_FIELD_BYTES: Final = 2 + SIGNATURE_BYTES

type ClearFields = tuple[int | bytes, ...]
"""The seven clear elements, the version first."""


def seal_record(
    clear: ClearFields, plain: bytes, key: bytes, domain: Domain, signer: SigningKey
) -> bytes:
    """Return the signed record with `plain` encrypted by `key`."""
    start = _encoded(clear)
    signed = start + msgspec.msgpack.encode(seal_once(key, plain, start))
    return signed + msgspec.msgpack.encode(signer.sign(domain, signed))


def verify_record(
    what: str, encoded: bytes, domain: Domain, author: DeviceId, public_key: bytes
) -> None:
    """Raise `ForgedError` unless the key belongs to `author` and signed the record.

    `what` names the record in the error's text, such as "An envelope".
    """
    if device_id(public_key) != author:
        detail = f"{what} names another device than its signer; it was dropped."
        raise ForgedError(detail)
    signed, signature = encoded[:-_SIGNATURE_FIELD_BYTES], encoded[-SIGNATURE_BYTES:]
    verify_signature(domain, public_key, signature, signed)


def open_record(clear: ClearFields, sealed: bytes, key: bytes) -> bytes:
    """Decrypt the content of a record.

    Raises `ForgedError` if the key or one of the clear elements is wrong.
    """
    return open_once(key, sealed, _encoded(clear))


def _encoded(clear: ClearFields) -> bytes:
    return _ARRAY_OF_NINE + b"".join(map(msgspec.msgpack.encode, clear))
