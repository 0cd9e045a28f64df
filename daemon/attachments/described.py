"""Reads and writes the metadata by which a node describes an attachment.

The node has the type `file`, the name of the file as its label, and under `file` in its
metadata: `hash` (SHA-256), `size` in bytes, `type` (media type), and `tree`, by which
pieces are checked. A file of one piece needs no `tree`: it is the hash.
"""

import hashlib
import re
from collections.abc import Iterable, Mapping
from typing import Annotated, Any, Final

import msgspec

from crdt.errors import NotFoundError
from crdt.graph.records import Metadata, Node
from daemon.formats.chunks import ByteReader
from daemon.formats.markdown.attachments import FILE_TYPE
from fractality_client.messages import Message
from transport.file_sync.fetching import WantedFile
from transport.file_sync.frames import MAX_FILE_BYTES, FileHash
from transport.file_sync.piece_tree import PIECE_BYTES, PieceTree

FILE_FIELD: Final = "file"
UNKNOWN_TYPE: Final = "application/octet-stream"
_MEDIA_TYPE: Final = re.compile(r"[a-z0-9!#$&^_.+-]{1,64}/[a-z0-9!#$&^_.+-]{1,64}")
MAX_COUNTER: Final = 2**53 - 1
_Counter = Annotated[int, msgspec.Meta(ge=0, le=MAX_COUNTER)]
_Hex32 = Annotated[str, msgspec.Meta(pattern="^[0-9a-f]{64}$(?!\n)")]


class BaseFile(msgspec.Struct, frozen=True, omit_defaults=True):
    """The result of a file merge that took the first side of each conflict. It is
    recorded on the conflict copy, which took the second.
    """

    hash: _Hex32
    size: Annotated[int, msgspec.Meta(ge=0, le=MAX_FILE_BYTES)]
    version: dict[str, _Counter]
    """The version vectors of the two sides, joined."""
    tree: _Hex32 | None = None


class DescribedFile(msgspec.Struct, frozen=True, omit_defaults=True):
    """An attachment's description, as stored in its node's metadata."""

    hash: _Hex32
    size: Annotated[int, msgspec.Meta(ge=0, le=MAX_FILE_BYTES)]
    type: str = UNKNOWN_TYPE
    tree: _Hex32 | None = None
    before: tuple[str, ...] = ()
    """The first digits of the hashes of files that this one replaced, newest first."""
    version: dict[str, _Counter] = {}
    """A version vector, if a notes folder has replaced the file."""
    base: BaseFile | None = None
    """In a merge's conflict copy: the same merge, resolved to the other side."""

    @property
    def wanted(self) -> WantedFile | None:
        """The file as devices exchange it, None if its tree is missing."""
        tree = self.hash if self.size <= PIECE_BYTES else self.tree
        if tree is None:
            return None
        return WantedFile(hash_of(self.hash), self.size, bytes.fromhex(tree))


def describe(file: WantedFile, media_type: str) -> DescribedFile:
    tree = None if file.size <= PIECE_BYTES else file.root.hex()
    return DescribedFile(file.hash.hex(), file.size, safe_type(media_type), tree)


def file_metadata(file: WantedFile, media_type: str) -> Metadata:
    """Return the metadata of a node that describes a file."""
    return {FILE_FIELD: msgspec.to_builtins(describe(file, media_type))}


def describe_unkept(
    chunks: Iterable[bytes], media_type: str, _likely: str = ""
) -> Metadata:
    """Hash a file without storing it, and return the metadata for its node."""
    reader, whole, size = ByteReader(chunks), hashlib.sha256(), 0
    pieces: list[bytes] = []
    while (piece := reader.read(PIECE_BYTES)) or not pieces:
        whole.update(piece)
        pieces.append(hashlib.sha256(piece).digest())
        size += len(piece)
    root = PieceTree(pieces).root
    return file_metadata(WantedFile(FileHash(whole.digest()), size, root), media_type)


def described_file(node: Node) -> DescribedFile | None:
    """Return the file that a node describes, None if it describes none."""
    return file_in(node.metadata) if node.type == FILE_TYPE else None


def file_in(metadata: Mapping[str, Any]) -> DescribedFile | None:
    """Return the file that these metadata describe in a node of type `file`."""
    try:
        return msgspec.convert(metadata.get(FILE_FIELD), DescribedFile)
    except msgspec.ValidationError:
        return None


def hash_of(text: str) -> FileHash:
    """Return a hash from its 64 hexadecimal digits, or raise `NotFoundError`."""
    if re.fullmatch("[0-9a-f]{64}", text) is None:
        message = Message(
            "file.invalid_hash",
            "No file has such a hash: it is a SHA-256, with 64 digits of 0-9a-f.",
        )
        raise NotFoundError(message)
    return FileHash(bytes.fromhex(text))


def safe_type(media_type: str) -> str:
    """Return a media type without parameters, `UNKNOWN_TYPE` if it is invalid."""
    kind = media_type.partition(";")[0].strip().lower()
    return kind if _MEDIA_TYPE.fullmatch(kind) else UNKNOWN_TYPE
