"""Describes the files of an editor's settings, as fields of the land's node.

They are no nodes. So no list, search or export has them, no token or phone can write
them, and earlier releases pass them on unread. Specification: docs/protocol/files.md.
"""

import hashlib
from typing import Final

import msgspec

from crdt.graph.origin import PROGRAM
from crdt.graph.records import Metadata
from crdt.ids import NodeKey
from daemon.attachments.described import DescribedFile

_FIELD: Final = f"{PROGRAM}editor/"
_KEY: Final = "\teditor/"
"""No key of a node has a control character."""


class EditorFile(msgspec.Struct, frozen=True, omit_defaults=True):
    """One such file."""

    source: str
    item: str
    file: DescribedFile
    time_ms: int
    mode: int
    deleted_ms: int | None = None

    @property
    def key(self) -> NodeKey:
        """What stands for it where attachments have the key of a node."""
        return editor_key(self.source, self.item)


def editor_key(source: str, item: str) -> NodeKey:
    """Return the `key` of a file."""
    name = hashlib.sha256(f"{source}\n{item}".encode()).hexdigest()[:32]
    return NodeKey(_KEY + name)


def is_editor_key(key: str) -> bool:
    """Whether a key is that of such a file."""
    return key.startswith(_KEY)


def encode_editor_file(file: EditorFile) -> Metadata:
    """Return the field of a file."""
    return {_field(file.key): msgspec.json.decode(msgspec.json.encode(file))}


def decode_editor_file(land: Metadata, key: str) -> EditorFile | None:
    """Return a file, also a deleted one, but no nonsense that a device wrote."""
    try:
        found = msgspec.convert(land.get(_field(key)), EditorFile)
    except msgspec.ValidationError:
        return None
    return found if found.key == key else None


def decode_editor_files(land: Metadata) -> list[EditorFile]:
    """Return the files of all sources."""
    keys = (
        _KEY + name.removeprefix(_FIELD) for name in land if name.startswith(_FIELD)
    )
    return [file for key in keys if (file := decode_editor_file(land, key))]


def _field(key: str) -> str:
    return _FIELD + key.removeprefix(_KEY)
