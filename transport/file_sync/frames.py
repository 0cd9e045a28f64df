"""The frames about attachments: message types, their limits, encoding and decoding.

Specification: docs/protocol/files.md. They travel inside two frames of the session
between devices: `FileNews` and `FilePiece` of `space_sync.frames`.
"""

from typing import Annotated, Final, NewType

import msgspec

from crdt.confidential import Confidential
from crdt.decoding import Bytes16, Bytes32
from transport.file_sync.piece_tree import HASH_BYTES, PIECE_BYTES
from transport.frame_codec import decode_frame, encode_message

VERSION: Final = 1
"""These frames are also stored at relays."""
MAX_FILE_BYTES: Final = 64 * 1024 * 1024 * 1024
MAX_PIECES: Final = MAX_FILE_BYTES // PIECE_BYTES
MAX_PROOF_BYTES: Final = HASH_BYTES * (MAX_PIECES - 1).bit_length()
MAX_TOLD: Final = 1024
MAX_ASKED: Final = 64
MAX_FRAME_BYTES: Final = PIECE_BYTES + MAX_PROOF_BYTES + 1024

FileHash = NewType("FileHash", bytes)
"""The SHA-256 of a file's content. The same file has the same one everywhere."""
type _File = Annotated[
    FileHash, msgspec.Meta(min_length=HASH_BYTES, max_length=HASH_BYTES)
]
type _Files = Annotated[tuple[_File, ...], msgspec.Meta(max_length=MAX_TOLD)]
type _Index = Annotated[int, msgspec.Meta(ge=0, lt=MAX_PIECES)]


class _Frame(msgspec.Struct, frozen=True, array_like=True):
    pass


class FilesHeld(_Frame, frozen=True, tag=0):
    """Files that the sender holds whole and durably."""

    files: _Files
    is_first: bool
    """Whether this frame replaces the sender's earlier list of files."""
    keeps_all: bool
    """Whether the sender removes no file as long as the graph has it."""


class FilesDropped(_Frame, frozen=True, tag=1):
    """Files that the sender does not hold any more."""

    files: _Files


class PiecesWanted(_Frame, frozen=True, tag=2):
    """The sender asks for pieces of a file, in this order."""

    file: _File
    first: _Index
    count: Annotated[int, msgspec.Meta(ge=1, le=MAX_ASKED)]


class PieceGiven(_Frame, frozen=True, tag=3):
    """A piece that the receiver asked for."""

    file: _File
    index: _Index
    proof: Annotated[bytes, msgspec.Meta(max_length=MAX_PROOF_BYTES)]
    """The hashes that lead from the piece to the root of the file's tree."""
    content: Annotated[bytes, msgspec.Meta(max_length=PIECE_BYTES)]


class PipeOpened(Confidential, _Frame, frozen=True, tag=4):
    """Announces a TCP connection (pipe) on which the sender wants to receive pieces."""

    name: Bytes16
    key: Bytes32


class HashesWanted(_Frame, frozen=True, tag=5):
    """The sender asks for the hashes of a file's pieces, from the piece `first` on."""

    file: _File
    first: _Index


class HashesGiven(_Frame, frozen=True, tag=6):
    """Up to `MAX_TOLD` hashes of pieces; none if the sender lacks the file."""

    file: _File
    first: _Index
    hashes: Annotated[tuple[Bytes32, ...], msgspec.Meta(max_length=MAX_TOLD)]


type FileFrame = (
    FilesHeld
    | FilesDropped
    | PiecesWanted
    | PieceGiven
    | PipeOpened
    | HashesWanted
    | HashesGiven
)


def encode(frame: FileFrame) -> bytes:
    return encode_message(frame, version=VERSION)


def decode(encoded: bytes) -> FileFrame:
    """Return the frame, or raise `MalformedError`."""
    return decode_frame(_DECODER, encoded, max_bytes=MAX_FRAME_BYTES, version=VERSION)


_DECODER: Final[msgspec.msgpack.Decoder[FileFrame]] = msgspec.msgpack.Decoder(FileFrame)
