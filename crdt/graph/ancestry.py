"""Records from which note of a shared space a personal note comes.

When a folder is unshared, its notes go on separately in both spaces. The record lets
each of the person's computers find the note, and the last text that both had.
"""

from typing import Annotated, Final

import msgspec

from crdt.graph.origin import PROGRAM
from crdt.graph.records import Metadata, Node
from crdt.ids import NodeKey

ANCESTRY: Final = f"{PROGRAM}ancestry"
MAX_VERSIONS: Final = 16
_TAG_DIGITS: Final = 12


class Ancestry(msgspec.Struct, frozen=True, array_like=True):
    """A note of a shared space, as it was when its folder was unshared."""

    space: str
    key: NodeKey
    unshared: str
    """The id of the request to unshare."""
    versions: Annotated[list[str], msgspec.Meta(min_length=1)]
    """Hash prefixes of the note's file when unshared and before, newest first."""


def version_tag(digest: bytes) -> str:
    """Return the short name of a file with this SHA-256."""
    return digest.hex()[:_TAG_DIGITS]


def ancestry_of(node: Node) -> Ancestry | None:
    try:
        return msgspec.convert(node.metadata.get(ANCESTRY), Ancestry)
    except msgspec.ValidationError:
        return None


def with_ancestry(ancestry: Ancestry) -> Metadata:
    return {ANCESTRY: [*msgspec.structs.astuple(ancestry)]}
