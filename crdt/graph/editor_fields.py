"""Names the fields of the shared state node that describe the editor's files."""

import hashlib
from typing import Final

from crdt.graph.origin import PROGRAM

EDITOR_FIELD: Final = f"{PROGRAM}editor/"
"""Field prefix, followed by a file's `editor_name`."""


def editor_name(source: str, item: str) -> str:
    """Return the hash that identifies a file in its field name."""
    return hashlib.sha256(f"{source}\n{item}".encode()).hexdigest()[:32]
