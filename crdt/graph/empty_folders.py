"""The folders that a person has created, and that may have no file yet.

Like pins, they are fields of the shared state node, so all devices show them.
"""

from typing import Final

from crdt.graph.records import Metadata
from crdt.ids import key_hash

MAX_EMPTY_FOLDERS: Final = 500
_FOLDER: Final = "folder."
"""Field prefix, followed by a path's hash. The value is the path, with its source."""


def decode_empty_folders(metadata: Metadata) -> list[str]:
    """Return the folder paths in the shared state, ignoring invalid values."""
    return sorted(
        path
        for name, path in metadata.items()
        if isinstance(path, str) and name == _name(path) and all(path.split("/"))
    )


def encode_empty_folder(path: str, *, exists: bool) -> Metadata:
    """Return the metadata that add a folder, or remove it."""
    return {_name(path): path if exists else None}


def _name(path: str) -> str:
    return f"{_FOLDER}{key_hash(path):016x}"
