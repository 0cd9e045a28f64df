"""Makes keys that do not spell a name, for the notes of shared spaces.

A key outlives every rename, so it would tell later members the note's first name. The
key is a hash, so that two devices that make the same file still make one note.
"""

import hashlib
import re
from typing import Final

from crdt.graph.conflict_copies import copy_mark_in, original_name
from crdt.graph.records import Node
from crdt.ids import NodeKey

_DIGITS: Final = 20
_OPAQUE: Final = re.compile(f"n[0-9a-f]{{{_DIGITS}}}")


def opaque_key(key: str) -> NodeKey:
    """Return the key that stands for `key` in a shared space.

    That of a conflict copy is its original's, with the mark of the copy.
    """
    name = original_name(key) or key
    digest = hashlib.sha256(name.encode(errors="replace")).hexdigest()
    return NodeKey(f"n{digest[:_DIGITS]}{copy_mark_in(key)}")


def is_opaque(key: str) -> bool:
    """Whether `opaque_key` has made a key."""
    return _OPAQUE.match(key) is not None


def spelled_key(node: Node) -> NodeKey:
    """Return the key that a node would have in a personal space, if its label tells.

    A placeholder's label in a shared space is that key, which is the link's target.
    """
    is_hidden = is_opaque(node.key) and opaque_key(node.label) == node.key
    return NodeKey(node.label) if is_hidden else node.key
