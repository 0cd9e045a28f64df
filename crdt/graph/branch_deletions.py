"""The entry by which a node says that it was deleted as a part of a branch.

A plain deletion leaves the children of a node visible on purpose. After the deletion of
a branch, a visible child shows that another device still needs the node. Specification:
docs/protocol/shard.md.
"""

from collections.abc import Iterable
from contextlib import suppress
from itertools import islice
from typing import Final

import msgspec

from crdt.graph.records import Node, is_shallow
from crdt.graph.schema import Entries
from crdt.ids import EdgeId

WHOLE_MAP: Final = "whole-map-"
"""Begins the id of a deletion that is also restored as a whole."""
_PREFIX: Final = "d."
_TAG_CHARACTERS: Final = 6
_MAX_TAGS: Final = 20_000
"""Keeps the entry smaller than an envelope."""
_decode: Final = msgspec.json.Decoder(tuple[int, int, str]).decode


def branch_entry(node: Node, deletion: str, edges: Iterable[EdgeId]) -> Entries:
    """Return the entry of a deleted node; `edges` lead to children that go with it."""
    tags = " ".join(map(_tag, islice(edges, _MAX_TAGS)))
    value = msgspec.json.encode((node.updated_ms, node.version, tags))
    return {_PREFIX + deletion: value.decode()}


def branch_deletions(node: Node, entries: Entries) -> dict[str, str]:
    """Return the tags of edges by suffix, for the deletions of this version."""
    found: dict[str, str] = {}
    for suffix, value in entries.items():
        if suffix.startswith(_PREFIX) and is_shallow(value):
            with suppress(msgspec.MsgspecError, UnicodeError):
                _, version, tags = _decode(value)
                if version == node.version:
                    found[suffix] = tags
    return found


def map_deletions(node: Node, entries: Entries) -> set[str]:
    """Return the suffixes of those deletions that took a whole map."""
    found = branch_deletions(node, entries)
    return {each for each in found if each.startswith(_PREFIX + WHOLE_MAP)}


def has_branch_entry(suffixes: Iterable[str]) -> bool:
    """Whether one of the suffixes of a node is that of such an entry."""
    return any(suffix.startswith(_PREFIX) for suffix in suffixes)


def is_deletion_pending(
    deletions: dict[str, str], edge: EdgeId, child_entries: Entries
) -> bool:
    """Whether a child went with its parent, in an envelope that is still to come."""
    return any(
        _tag(edge) in tags and suffix not in child_entries
        for suffix, tags in deletions.items()
    )


def _tag(edge: EdgeId) -> str:
    return edge[-_TAG_CHARACTERS:]
