"""Manifests: each device says what it holds, and which files it keeps in the folder.

Specification: docs/protocol/folder.md. Only a manifest is signed as such: statements,
envelopes and parts of checkpoints prove themselves.
"""

from collections.abc import Sequence
from typing import Annotated, Final

import msgspec

from crdt.decoding import Bytes16, Bytes32, read_msgpack
from crdt.envelopes.confirmation import Confirmation, ConfirmedFiles
from crdt.errors import MalformedError
from crdt.ids import DeviceId
from crdt.keys.crypto import (
    Domain,
    SigningKey,
    device_id,
    verify_signature,
)
from crdt.vectors import MAX_SEQUENCE, VersionVector
from transport.protocol import PROTOCOL

MAX_HOLDERS: Final = 1024
MAX_FILES: Final = 16_384
MAX_STATEMENT_FILES: Final = 8

type Sequence63 = Annotated[int, msgspec.Meta(ge=1, le=MAX_SEQUENCE)]
type HeldVector = Annotated[
    dict[Bytes16, Sequence63], msgspec.Meta(max_length=MAX_HOLDERS)
]
type _Size = Annotated[int, msgspec.Meta(ge=0, le=2**40)]


class StoredFile(msgspec.Struct, frozen=True, array_like=True):
    """A file of the folder, by its name and its size in bytes."""

    name: Bytes16
    size: _Size


class EnvelopeFile(msgspec.Struct, frozen=True, array_like=True):
    """A file with successive envelopes of one device."""

    name: Bytes16
    size: _Size
    device: Bytes16
    first: Sequence63
    last: Sequence63


class CheckpointFiles(msgspec.Struct, frozen=True, array_like=True):
    """A checkpoint, whose parts are in several files, in order."""

    covered: HeldVector
    """The checkpoint covers at least this version vector."""
    files: Annotated[
        tuple[StoredFile, ...], msgspec.Meta(min_length=1, max_length=MAX_FILES)
    ]

    @property
    def size(self) -> int:
        """The size of all its files in bytes."""
        return sum(each.size for each in self.files)


class ManifestWriter(msgspec.Struct, frozen=True, array_like=True):
    """The first fields of a manifest, which are the same in every protocol."""

    protocol: Annotated[int, msgspec.Meta(ge=1, le=255)]
    """The protocol number of the device. A folder has no other handshake."""
    space: Bytes16
    public_key: Bytes32

    @property
    def device(self) -> DeviceId:
        """The device that wrote the manifest."""
        return device_id(self.public_key)


class Manifest(ManifestWriter, frozen=True):
    """A device's version vector, and the list of its files in the transfer folder."""

    number: Annotated[int, msgspec.Meta(ge=0, le=2**53)]
    """The manifest's version: the time in ms, but at least the previous number
    plus 1.
    """
    held: HeldVector
    """The envelopes that the device has durably in its own store."""
    epoch: Bytes16
    digest: Bytes32 | None
    """The graph's digest, keyed for `epoch`; None while changes are in no envelope."""
    roster: Bytes32
    """Fingerprint of the statements in the files `statements`."""
    statements: Annotated[
        tuple[StoredFile, ...], msgspec.Meta(max_length=MAX_STATEMENT_FILES)
    ]
    checkpoint: CheckpointFiles | None
    envelopes: Annotated[tuple[EnvelopeFile, ...], msgspec.Meta(max_length=MAX_FILES)]
    missing: Annotated[tuple[Bytes16, ...], msgspec.Meta(max_length=MAX_FILES)]
    """Files that other devices list, but that are long overdue at this device."""
    attachments: ConfirmedFiles | None = None

    @property
    def files(self) -> list[StoredFile | EnvelopeFile]:
        """All files that it lists."""
        parts = () if self.checkpoint is None else self.checkpoint.files
        return [*self.statements, *parts, *self.envelopes]


def held_vector(manifest: Manifest) -> VersionVector:
    """Return the version vector that a manifest reports."""
    return {DeviceId(each): count for each, count in manifest.held.items()}


def confirmation_of(manifest: Manifest) -> Confirmation:
    """Return the confirmation that a device's manifest implies."""
    held = dict(held_vector(manifest))
    return Confirmation(
        manifest.number,
        held,
        manifest.roster,
        manifest.epoch,
        manifest.digest,
        manifest.attachments,
        manifest.protocol,
    )


def sign_manifest(manifest: Manifest, signer: SigningKey) -> tuple[bytes, bytes]:
    """Return the records of a manifest's file: the manifest and its signature."""
    encoded = msgspec.msgpack.encode(manifest)
    return encoded, signer.sign(Domain.FOLDER, encoded)


def read_manifest(records: Sequence[bytes]) -> Manifest:
    """Return the manifest of a file, signed by the device that it names.

    Raises `NewerManifestError`, `MalformedError` or `ForgedError`. Whether the device
    is a member is up to the caller.
    """
    if len(records) != 2:
        raise MalformedError(_NO_FORMAT)
    encoded, signature = records
    writer = read_msgpack(_WRITER_DECODER, encoded, _NO_FORMAT)
    verify_signature(Domain.FOLDER, writer.public_key, signature, encoded)
    if writer.protocol > PROTOCOL:
        raise NewerManifestError(writer)
    return read_msgpack(_DECODER, encoded, _NO_FORMAT)


class NewerManifestError(MalformedError):
    """A device with a higher protocol number has written this manifest."""

    def __init__(self, writer: ManifestWriter) -> None:
        super().__init__(
            "A file in the folder is of a later version: update this program."
        )
        self.writer: Final = writer


_NO_FORMAT: Final = "A manifest does not follow its format; it was left alone."
_DECODER: Final = msgspec.msgpack.Decoder(Manifest)
_WRITER_DECODER: Final = msgspec.msgpack.Decoder(ManifestWriter)
