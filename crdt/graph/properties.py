"""Says which values of a node are merged when two devices change them concurrently.

These are the metadata that people set, and the label, type and network. What the daemon
writes by itself is never merged, so it causes no conflict.
"""

from collections.abc import Iterable
from typing import Final

from crdt.graph.energy import SETTINGS_TYPE
from crdt.graph.origin import (
    ORIGIN,
    PROGRAM,
    has_file,
    has_outlived_erasure,
    is_erased,
    is_program_name,
)
from crdt.graph.records import MINOR_TYPES, OTHER_VERSION, Metadata, Node

FIELD: Final = f"{PROGRAM}field/"
"""Prefix that gives a field a name among the metadata. A conflict copy stores its side
of a disputed field under that name.
"""
FIELDS: Final = {FIELD + each: each for each in ("label", "type", "network")}
_COMPUTED_TYPES: Final = SETTINGS_TYPE, "consensus", "collective"
"""The types of nodes whose values the daemon writes."""


def with_fields(node: Node) -> Metadata:
    """Return a node's metadata together with its `FIELDS`."""
    return node.metadata | {name: getattr(node, e) for name, e in FIELDS.items()}


def is_merged(node: Node, name: str) -> bool:
    """Whether concurrent changes of a name in `with_fields` are merged in this node."""
    return bool(_merged_among(node, [name]))


def merged_values(node: Node) -> Metadata:
    """Return a node's fields and properties whose concurrent changes are merged."""
    values = with_fields(node)
    return {name: values[name] for name in _merged_among(node, values)}


def _merged_among(node: Node, names: Iterable[str]) -> list[str]:
    is_computed = node.type in _COMPUTED_TYPES and ORIGIN not in node.metadata
    if is_computed or is_program_name(node.key):
        return []
    own = {ORIGIN} & node.metadata.keys()
    is_blank = is_erased(node) or has_outlived_erasure(node)
    if not (is_blank or node.type in (*MINOR_TYPES, OTHER_VERSION)):
        # The label of a note with a file follows from its name or its title property.
        own |= FIELDS.keys() - ({f"{FIELD}label"} if has_file(node) else set())
    return [name for name in names if name in own or not is_program_name(name)]
