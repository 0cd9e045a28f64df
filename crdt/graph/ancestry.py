"""Records from which node of a shared space a personal note or attachment comes.

When a folder is unshared, its notes go on separately in both spaces. The record lets
each of the person's computers find the note, and the last text and path that both had.
"""

from collections.abc import Sequence
from typing import Annotated, Final

import msgspec
from msgspec.structs import replace

from crdt.graph.moves import NoteRef
from crdt.graph.origin import PROGRAM, is_erased, item_tag
from crdt.graph.records import Metadata, Node
from crdt.ids import NodeKey

ANCESTRY: Final = f"{PROGRAM}ancestry"
_ERASED_ANCESTRY: Final = f"{PROGRAM}erased ancestry"
"""Names the shared note of an erased copy. It has no versions, and pairs no file."""
MAX_VERSIONS: Final = 16
_TAG_DIGITS: Final = 12


class Ancestry(msgspec.Struct, frozen=True, array_like=True):
    """A note or attachment of a shared space, as it was at the unsharing."""

    space: str
    key: NodeKey
    unshared: str
    """The id of the request to unshare."""
    versions: Annotated[list[str], msgspec.Meta(min_length=1)]
    """Hash prefixes of the note's file when unshared and before, newest first."""
    item: str = ""
    """Its path in the shared folder; empty if that was not recorded."""
    former: list[str] = []
    """The `item_tag` of the paths that it had before, the last one first."""
    incarnations: list[str] = []
    """The incarnations of the shared node; empty if they were not recorded."""

    @property
    def note(self) -> NoteRef:
        return NoteRef(self.space, self.key, (*self.incarnations,))

    def is_renamed_by(self, item: str, former: Sequence[str]) -> bool:
        """Whether another computer's path for the note, with its `former` ones, has a
        rename that this record lacks.
        """
        if self.item in ("", item):
            return False
        is_later = item_tag(self.item) in former and len(former) > len(self.former)
        return is_later or item_tag(item) not in self.former


def version_tag(digest: bytes | str) -> str:
    """Return the short name of a file with this SHA-256, or its hexadecimal digits."""
    return (digest if isinstance(digest, str) else digest.hex())[:_TAG_DIGITS]


def ancestry_of(node: Node, field: str = ANCESTRY) -> Ancestry | None:
    try:
        return msgspec.convert(node.metadata.get(field), Ancestry)
    except msgspec.ValidationError:
        return None


def with_ancestry(ancestry: Ancestry) -> Metadata:
    return {ANCESTRY: [*msgspec.structs.astuple(ancestry)]}


def ancestry_to_keep(node: Node) -> Metadata:
    """Return the metadata that keep a node's ancestor through an erasure."""
    if (found := ancestry_of(node)) is None:
        return {}
    kept = replace(found, versions=[""], item="", former=[])
    return {_ERASED_ANCESTRY: with_ancestry(kept)[ANCESTRY]}


def erased_ancestry(node: Node) -> Ancestry | None:
    """Return the ancestry that an erased node had, without versions and paths."""
    return ancestry_of(node, _ERASED_ANCESTRY) if is_erased(node) else None
