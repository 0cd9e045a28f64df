"""Names the fields of the shared state node that describe the editor's files."""

import hashlib
from typing import Final

from crdt.graph.origin import PROGRAM

EDITOR_FIELD: Final = f"{PROGRAM}editor/"
"""Prefix of the shared state fields for Obsidian's files; `editor_name` follows."""


def editor_name(source: str, item: str) -> str:
    """Return the hash that names an Obsidian settings file in the shared state node."""
    return hashlib.sha256(f"{source}\n{item}".encode()).hexdigest()[:32]
