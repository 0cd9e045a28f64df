"""The file format of a transfer folder: opaque names and encrypted contents.

Specification: docs/protocol/folder.md. Rules of this file:

1. A file never changes after it was written: each content has a new random name.
2. All keys follow from the person's secret, hence from the 24 words. So a person who
   has lost every device finds and opens the files again.
3. Whoever lacks that secret sees random names and padded sizes, and cannot tell which
   device wrote a file, or what kind of file it is.
"""

from collections.abc import Sequence
from enum import IntEnum
from typing import Final, Literal

import msgspec

from crdt.confidential import Confidential
from crdt.decoding import read_msgpack
from crdt.envelopes.payload import pack, unpack
from crdt.errors import InvalidError, MalformedError
from crdt.ids import format_id, parse_id
from crdt.keys.crypto import Randomness, derive, open_once, seal_once

FILE_BYTES: Final = 4 * 1024 * 1024
MAX_FILE_BYTES: Final = 9 * 1024 * 1024
NONCE_BYTES: Final = 6
TAG_BYTES: Final = 5
SALT_BYTES: Final = 32
_NAME_LENGTH: Final = 26


class FileKind(IntEnum):
    """The kind of a file in a transfer folder."""

    MANIFEST = 0
    STATEMENTS = 1
    ENVELOPES = 2
    CHECKPOINT = 3
    WISHES = 4
    PART = 5


class FolderKeys(Confidential, frozen=True):
    """The secrets by which a device names and seals files."""

    file_secret: bytes
    name_secret: bytes
    own_secret: bytes
    """Known to one device only: marks the files that it wrote."""


class FileName(msgspec.Struct, frozen=True):
    """The parsed name of a transfer folder's file from one of this person's devices."""

    name: bytes
    is_manifest: bool
    is_own: bool


class _Content(msgspec.Struct, frozen=True, array_like=True):
    version: Literal[1]
    kind: FileKind
    records: tuple[bytes, ...]


def folder_keys(person_secret: bytes, own_secret: bytes) -> FolderKeys:
    """Return the keys of a device. `own_secret` is any secret that only it has.

    With the 24 words alone, any random bytes do: no file counts as its own then.
    """
    return FolderKeys(
        derive(person_secret, "folder files"),
        derive(person_secret, "folder names"),
        derive(own_secret, "own folder names"),
    )


def new_name(keys: FolderKeys, randomness: Randomness, *, is_manifest: bool) -> bytes:
    """Return a new name: a nonce, then two tags that only key holders recognise."""
    nonce = randomness(NONCE_BYTES)
    return (
        nonce
        + _tag(keys.name_secret, nonce, is_manifest=is_manifest)
        + _tag(keys.own_secret, nonce, is_manifest=is_manifest)
    )


def read_name(keys: FolderKeys, text: str) -> FileName | None:
    """Parse the name of a directory entry; return None for a foreign file.

    Ignores case, and the affixes that sync services add to conflict copies and to files
    in transit.
    """
    try:
        name = parse_id(text.lstrip("~.").lower()[:_NAME_LENGTH])
    except InvalidError:
        return None
    nonce, tags = name[:NONCE_BYTES], name[NONCE_BYTES:]
    for is_manifest in (False, True):
        tag = _tag(keys.name_secret, nonce, is_manifest=is_manifest)
        if tags[:TAG_BYTES] == tag:
            own = _tag(keys.own_secret, nonce, is_manifest=is_manifest)
            return FileName(name, is_manifest, tags[TAG_BYTES:] == own)
    return None


def seal_file(
    keys: FolderKeys, name: bytes, kind: FileKind, records: Sequence[bytes], salt: bytes
) -> bytes:
    """Return the content of a file; `salt` is 32 fresh random bytes."""
    plain = msgspec.msgpack.encode(_Content(1, kind, tuple(records)))
    return salt + seal_once(_file_key(keys, name, salt), pack(plain))


def open_file(
    keys: FolderKeys, name: bytes, kind: FileKind, sealed: bytes
) -> tuple[bytes, ...]:
    """Return the records of a file.

    Raises `ForgedError` if it is damaged, cut short or was written under another name,
    and `MalformedError` if it holds something else.
    """
    salt = sealed[:SALT_BYTES]
    plain = unpack(open_once(_file_key(keys, name, salt), sealed[SALT_BYTES:]))
    content = read_msgpack(_DECODER, plain, _NO_FORMAT)
    if content.kind is not kind:
        raise MalformedError(_NO_FORMAT)
    return content.records


def bundles(records: Sequence[bytes]) -> list[list[bytes]]:
    """Divide records into files of up to `FILE_BYTES`; a larger one has its own."""
    found: list[list[bytes]] = []
    size = 0
    for record in records:
        size += len(record)
        if not found or size > FILE_BYTES:
            found.append([])
            size = len(record)
        found[-1].append(record)
    return found


def file_text(name: bytes) -> str:
    """Return a binary name as the file name used on disk."""
    return format_id(name)


def _tag(secret: bytes, nonce: bytes, *, is_manifest: bool) -> bytes:
    kind = b"\x01" if is_manifest else b"\x00"
    return derive(secret, "folder name", context=kind + nonce)[:TAG_BYTES]


def _file_key(keys: FolderKeys, name: bytes, salt: bytes) -> bytes:
    return derive(keys.file_secret, "folder file key", context=name, salt=salt)


_NO_FORMAT: Final = "A file of a folder does not follow its format; it was left alone."
_DECODER: Final = msgspec.msgpack.Decoder(_Content)
