"""Names and encrypts the attachment pieces and file lists stored at a relay.

Specification: docs/protocol/files.md, "By a relay". Rule: the relay must not be able to
recognise a file that it knows. So names depend on a secret, and sizes are few: one for
all pieces of larger files, and powers of two for small files.
"""

from enum import IntEnum
from typing import Final

from crdt.circle_records.box_keys import BoxKeys, SealedItem
from crdt.ids import DeviceId
from transport.file_sync.frames import (
    FileFrame,
    FileHash,
    PieceGiven,
    decode,
    encode,
)
from transport.file_sync.piece_tree import PIECE_BYTES, piece_count

FULL_BYTES: Final = PIECE_BYTES + 1024
"""The padded size of a piece and its proof."""
_LEAST_BYTES: Final = 4096


class LeftKind(IntEnum):
    """The kind of an item in a relay's attachment mailbox."""

    HELD = 0
    """`FilesHeld`: files that a device got lately."""
    LACKED = 1
    """`FilesDropped`: files that a device lacks."""
    PIECE = 2
    """`PieceGiven`."""


def news_name(keys: BoxKeys, kind: LeftKind, device: DeviceId) -> bytes:
    """Return the mailbox item name for a device's list of received or missing files."""
    return keys.name(kind, device, is_lasting=False)


def seal_news(
    keys: BoxKeys, name: bytes, kind: LeftKind, said: FileFrame
) -> SealedItem:
    """Encrypt a device's list of received or missing files as a mailbox item.

    Its size seldom changes, so a new list can replace the old one at a full relay.
    """
    return keys.seal(name, kind, encode(said), _LEAST_BYTES)


def piece_names(keys: BoxKeys, file: FileHash, size: int) -> tuple[bytes, ...]:
    """Return the names of all pieces of a file of `size` bytes, in their order."""
    return tuple(
        keys.name(LeftKind.PIECE, file + index.to_bytes(4), is_lasting=False)
        for index in range(piece_count(size))
    )


def seal_piece(keys: BoxKeys, name: bytes, piece: PieceGiven, size: int) -> SealedItem:
    """Encrypt a piece of a file of `size` bytes as a mailbox item."""
    content = encode(piece)
    small = max(_LEAST_BYTES, 1 << (len(content) + 1).bit_length())
    step = FULL_BYTES if size > PIECE_BYTES else min(small, FULL_BYTES)
    return keys.seal(name, LeftKind.PIECE, content, step)


def open_left(keys: BoxKeys, item: SealedItem) -> FileFrame:
    """Decrypt a mailbox item to its frame, or raise a `PeerError`."""
    return decode(keys.open(item).content)
