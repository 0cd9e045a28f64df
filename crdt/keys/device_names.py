"""Encrypts the names of devices, so that a relay that stores the roster sees none.

Specification: docs/protocol/keys.md. The key follows from a constant secret of the
space. So every member can read all names, also those from before it joined.
"""

from typing import Annotated, Final

import msgspec

from crdt.errors import ForgedError, InvalidError
from crdt.ids import DeviceId
from crdt.keys.crypto import derive, open_repeatable, seal_repeatably
from crdt.keys.identity import MAX_NAME_BYTES, check_name
from crdt.keys.space_keys import SpaceKeys

UNREADABLE_NAME: Final = "(unreadable name)"
"""Shown for a name that a faulty or hostile device wrote."""
_STEP: Final = 32
"""Names are filled up to a multiple of this, so that their length does not show."""
_TAG_BYTES: Final = 16
_MIN_BYTES: Final = _TAG_BYTES + _STEP
_MAX_BYTES: Final = _TAG_BYTES + -(-MAX_NAME_BYTES // _STEP) * _STEP


class SealedName(
    msgspec.Struct, frozen=True, array_like=True, forbid_unknown_fields=True
):
    """The encrypted name of a device."""

    sealed: Annotated[bytes, msgspec.Meta(min_length=_MIN_BYTES, max_length=_MAX_BYTES)]


def seal_name(keys: SpaceKeys, device: DeviceId, name: str) -> SealedName:
    """Return the encrypted name of a device; raises `InvalidError` for a wrong name."""
    plain = check_name(name, "name").encode()
    filled = plain.ljust(-(-len(plain) // _STEP) * _STEP, b"\0")
    return SealedName(seal_repeatably(_key(keys), filled, device))


def open_name(keys: SpaceKeys, device: DeviceId, name: SealedName) -> str:
    """Return the name of a device, or `UNREADABLE_NAME`."""
    try:
        plain = open_repeatable(_key(keys), name.sealed, device).rstrip(b"\0")
        return check_name(plain.decode(), "name")
    except ForgedError, InvalidError, UnicodeDecodeError:
        return UNREADABLE_NAME


def _key(keys: SpaceKeys) -> bytes:
    return derive(keys.shard_secret, "device names")
