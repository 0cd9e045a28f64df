"""Identifies the attachments of a vault: pictures, documents, audio and video.

Each becomes a node of type `file`. A note that links to it, or shows it, gets an edge
of type `attachment`.
"""

import mimetypes
import posixpath
import unicodedata
from typing import Final

import msgspec

from crdt.graph.commands import ImportNode, PutNode
from crdt.graph.records import Metadata, Node
from crdt.ids import NodeKey
from daemon.formats.fitting import fitting_key
from daemon.formats.labels import label_of

FILE_TYPE: Final = "file"
"""The type of a node that describes an attachment."""
ATTACHED: Final = "attachment"
"""The type of the edge from a note to its attachment."""
_NOTE: Final = ".md"
_UNKNOWN_TYPE: Final = "application/octet-stream"


class KeptFile(msgspec.Struct, frozen=True):
    """An attachment whose bytes are stored already."""

    path: str
    metadata: Metadata


def is_attachment(path: str) -> bool:
    """Whether a file is no note, and no part of its path is hidden."""
    is_hidden = any(part.startswith(".") for part in path.split("/"))
    return not path.lower().endswith(_NOTE) and not is_hidden


def media_type_of(path: str) -> str:
    """Guess the media type from a file name."""
    return mimetypes.guess_type(posixpath.basename(path))[0] or _UNKNOWN_TYPE


def told_by(node: Node | ImportNode | PutNode) -> str:
    """Return an attachment node's file hash, or any other node's label."""
    described = node.metadata.get("file") if node.type == FILE_TYPE else None
    digest = described.get("hash") if isinstance(described, dict) else None
    return digest if isinstance(digest, str) else node.label


def attachment_key(path: str) -> NodeKey:
    """Return the key of a file among those of its folder.

    It begins with `/`, as no key of a note does: `tea.png` may stand beside the note
    `tea.png.md`. In the graph the node gets its path as key, if that is free.
    """
    return fitting_key("/" + unicodedata.normalize("NFC", path))


def attachment_node(path: str, metadata: Metadata) -> PutNode:
    """Return the node for a file; `metadata` describes its bytes."""
    name = unicodedata.normalize("NFC", posixpath.basename(path))
    key = attachment_key(path)
    return PutNode(
        key=key, label=label_of(name) or key, type=FILE_TYPE, metadata=metadata
    )
