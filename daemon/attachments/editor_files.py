"""Describes an editor's settings files as fields of the shared state node.

They are not nodes. So no list, search or export has them, and no token or phone can
write them. Specification: docs/protocol/files.md.
"""

from typing import Final

import msgspec

from crdt.graph.editor_fields import EDITOR_FIELD, editor_name
from crdt.graph.file_modes import SHARED
from crdt.graph.records import Metadata
from crdt.ids import NodeKey
from daemon.attachments.described import DescribedFile

_KEY: Final = "\teditor/"
"""No key of a node has a control character."""
_MODE: Final = "/mode"
"""Suffix of the field with a file's changed mode. If `chmod` wrote the description, it
could undo a concurrent edit or deletion, or be undone by one.
"""


class EditorFile(msgspec.Struct, frozen=True, omit_defaults=True):
    """A settings file of an editor, such as Obsidian."""

    source: str
    item: str
    file: DescribedFile
    time_ms: int
    mode: int
    deleted_ms: int | None = None

    @property
    def key(self) -> NodeKey:
        """The pseudo-key that stands in for the node key of an attachment."""
        return editor_key(self.source, self.item)


def editor_key(source: str, item: str) -> NodeKey:
    """Return the `EditorFile.key` of a settings file."""
    return NodeKey(_KEY + editor_name(source, item))


def is_editor_key(key: str) -> bool:
    """Whether a key is an `EditorFile.key` rather than a node's."""
    return key.startswith(_KEY)


def encode_editor_file(file: EditorFile) -> Metadata:
    """Return the field of the shared state node that describes a settings file."""
    return {_field(file.key): msgspec.json.decode(msgspec.json.encode(file))}


def encode_editor_mode(key: str, mode: int) -> Metadata:
    """Return the field that replaces the mode in the description of a file."""
    return {_field(key) + _MODE: mode}


def decode_editor_file(state: Metadata, key: str) -> EditorFile | None:
    """Return a settings file, even a deleted one; None if missing or malformed."""
    try:
        found = msgspec.convert(state.get(_field(key)), EditorFile)
    except msgspec.ValidationError:
        return None
    if type(mode := state.get(_field(key) + _MODE)) is int:
        found = msgspec.structs.replace(found, mode=mode & SHARED)
    return found if found.key == key else None


def decode_editor_files(state: Metadata) -> list[EditorFile]:
    """Return the editor's settings files of all sources."""
    keys = editor_fields(state)
    return [file for key in keys if (file := decode_editor_file(state, key))]


def editor_fields(state: Metadata) -> dict[NodeKey, object]:
    """Return each editor settings file's unvalidated (description, mode) fields from
    the shared state node, by `EditorFile.key`.
    """
    return {
        NodeKey(_KEY + name.removeprefix(EDITOR_FIELD)): (
            value,
            state.get(name + _MODE),
        )
        for name, value in state.items()
        if name.startswith(EDITOR_FIELD) and not name.endswith(_MODE)
    }


def _field(key: str) -> str:
    return EDITOR_FIELD + key.removeprefix(_KEY)
