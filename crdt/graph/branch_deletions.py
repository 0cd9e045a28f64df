"""The shard entry that marks a node as deleted with a branch of a mind map.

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
"""Id prefix of the deletion of a whole mind map, which is also restored as a whole."""
_PREFIX: Final = "d."
_TAG_CHARACTERS: Final = 6
_MAX_TAGS: Final = 20_000
"""Maximum child edges listed in a deletion entry, so that it fits into an envelope."""
_decode: Final = msgspec.json.Decoder(tuple[int, int, str]).decode


def branch_entry(node: Node, deletion: str, edges: Iterable[EdgeId]) -> Entries:
    """Return the entry that marks a node as deleted with a branch. `edges` lead to the
    children that are deleted with it.
    """
    tags = " ".join(map(_tag, islice(edges, _MAX_TAGS)))
    value = msgspec.json.encode((node.updated_ms, node.version, tags))
    return {_PREFIX + deletion: value.decode()}


def branch_deletions(node: Node, entries: Entries) -> dict[str, str]:
    """Return the mind map branch deletions that apply to a node's current version: by
    entry suffix, the short hashes of the child edges deleted with it.
    """
    found: dict[str, str] = {}
    for suffix, value in entries.items():
        if suffix.startswith(_PREFIX) and is_shallow(value):
            with suppress(msgspec.MsgspecError, UnicodeError):
                _, version, tags = _decode(value)
                if version == node.version:
                    found[suffix] = tags
    return found


def map_deletions(node: Node, entries: Entries) -> set[str]:
    """Return the entry suffixes of a node's deletions that covered a whole mind map."""
    found = branch_deletions(node, entries)
    return {each for each in found if each.startswith(_PREFIX + WHOLE_MAP)}


def has_branch_entry(suffixes: Iterable[str]) -> bool:
    """Whether any of a node's entry suffixes marks a branch deletion."""
    return any(suffix.startswith(_PREFIX) for suffix in suffixes)


def is_deletion_pending(
    deletions: dict[str, str], edge: EdgeId, child_entries: Entries
) -> bool:
    """Whether a child was deleted with its parent, in an envelope yet to arrive."""
    return any(
        _tag(edge) in tags and suffix not in child_entries
        for suffix, tags in deletions.items()
    )


def _tag(edge: EdgeId) -> str:
    return edge[-_TAG_CHARACTERS:]
