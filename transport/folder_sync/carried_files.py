"""Attachments in a folder, for devices that are never on at the same time.

Specification: docs/protocol/folder.md. Each device lists which files it lacks. Others
write these in parts, and delete them when nobody lacks them any more. Rules of this
file:

1. The name of a part follows from the file. So all see what is there already, and
   whoever writes it writes the same.
2. A removed device can open the folder, so each part is sealed for the members, too.
"""

from collections.abc import Callable, Iterable, Sequence
from typing import Annotated, Final, Literal

import msgspec

from crdt.decoding import Bytes32, read_msgpack
from crdt.errors import MalformedError
from crdt.keys.crypto import derive, open_once, seal_once
from crdt.keys.space_keys import EpochKey
from transport.folder_sync.sealed_file import FILE_BYTES, NONCE_BYTES, FolderKeys

FILES_FOLDER: Final = "files"
"""The subfolder for attachments, which keeps listing the transfer folder fast."""
MAX_WISHES: Final = 1_024
RENEWED_MS: Final = 7 * 86_400_000
"""A list of missing files is rewritten at this age, so it does not look abandoned."""
ABANDONED_MS: Final = 30 * 86_400_000
"""An older list of missing files is ignored: its device is lost, or was removed."""


class Wishes(msgspec.Struct, frozen=True, array_like=True):
    """Which attachments a device lacks, the smallest first."""

    version: Literal[1]
    time_ms: Annotated[int, msgspec.Meta(ge=0, le=2**53)]
    """When it was written, in milliseconds since 1970."""
    files: Annotated[tuple[Bytes32, ...], msgspec.Meta(max_length=MAX_WISHES)]


def encode_wishes(wishes: Wishes) -> bytes:
    """Encode a list of missing attachments as the only record of its file."""
    return msgspec.msgpack.encode(wishes)


def read_wishes(records: Sequence[bytes]) -> Wishes:
    """Decode a list of missing attachments, or raise `MalformedError`."""
    if len(records) != 1:
        raise MalformedError(_NO_FORMAT)
    return read_msgpack(_DECODER, records[0], _NO_FORMAT)


def is_current(own: Wishes, wanted: Wishes) -> bool:
    """Whether the stored list `own` has the `wanted` files and needs no renewal."""
    return own.files == wanted.files and wanted.time_ms - own.time_ms < RENEWED_MS


def wished(lists: Iterable[Wishes], now_ms: int) -> list[bytes]:
    """Return the files that some device lacks, in the order of their lists."""
    current = [each for each in lists if now_ms - each.time_ms < ABANDONED_MS]
    return list(dict.fromkeys(file for each in current for file in each.files))


def part_count(size: int) -> int:
    """Return how many parts a file of `size` bytes has, at least one."""
    return max(1, -(-size // FILE_BYTES))


def part_nonce(keys: FolderKeys, file: bytes, index: int, reset: bytes = b"") -> bytes:
    """Return the file name prefix for part `index` of the attachment with hash `file`.

    `reset` is the id of the epoch that last reset the space's keys, if any: a new
    member cannot read the parts from before it.
    """
    context = file + index.to_bytes(4) + reset
    return derive(keys.name_secret, "attachment in a folder", context=context)[
        :NONCE_BYTES
    ]


def by_nonce(names: Iterable[bytes]) -> dict[bytes, bytes]:
    """Index file names by their nonce prefix; the rest differs between devices."""
    return {name[:NONCE_BYTES]: name for name in names}


def seal_part(epoch: EpochKey, file: bytes, index: int, content: bytes) -> list[bytes]:
    """Encrypt a part of an attachment; return the records for its file."""
    return [epoch.id, seal_once(_part_key(epoch, file, index), content)]


def open_part(
    epoch_of: Callable[[bytes], EpochKey | None],
    file: bytes,
    index: int,
    records: Sequence[bytes],
) -> bytes:
    """Return the content of a part.

    Raises `ForgedError` if no member wrote it, `MalformedError` if it is none or this
    device does not know its epoch yet.
    """
    epoch = epoch_of(records[0]) if len(records) == 2 else None
    if epoch is None:
        raise MalformedError(_NO_FORMAT)
    return open_once(_part_key(epoch, file, index), records[1])


def _part_key(epoch: EpochKey, file: bytes, index: int) -> bytes:
    context = file + index.to_bytes(4)
    return derive(epoch.secret, "attachment in a folder", context=context)


_NO_FORMAT: Final = "A file of a folder does not follow its format; it was left alone."
_DECODER: Final = msgspec.msgpack.Decoder(Wishes)
