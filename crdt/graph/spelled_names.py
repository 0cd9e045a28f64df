"""Says which entries of a shard would spell the name of a tag or a property.

A shared space masks them (`crdt.yjs.masks`), so that a name which is no longer used
does not reach new members.
"""

from typing import Final

from crdt.graph.origin import PROGRAM
from crdt.graph.records import TAG_PREFIX
from crdt.graph.schema import SEPARATOR, metadata_name
from crdt.yjs.profile import NODES

_TAG_TARGET: Final = f',"{TAG_PREFIX}'


def spells_name(map_name: str, key: str, value: str) -> bool:
    """Whether an entry belongs to a tag or a property, or makes an edge to a tag."""
    node, _, suffix = key.partition(SEPARATOR)
    if node.startswith(TAG_PREFIX):
        return True
    if map_name != NODES:
        return value.startswith(_TAG_TARGET, value.find(","))
    return not node.startswith(PROGRAM) and is_property_entry(suffix)


def is_property_entry(suffix: str) -> bool:
    """Whether an entry of a node changes or removes a metadata name of the user."""
    name = metadata_name(suffix)
    return name is not None and not name.startswith(PROGRAM)
