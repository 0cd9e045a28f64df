"""Decides which empty folders are made, removed, listed in the graph, or unlisted.

A folder with files needs no record: their paths imply it.
"""

from collections.abc import Set

import msgspec


class SubfolderStates(msgspec.Struct, frozen=True):
    """The subfolders in the baseline, in the graph and on the disk."""

    agreed: Set[str]
    listed: Set[str]
    """The empty folders that the graph lists."""
    present: Set[str]
    """The listed folders that exist on the disk."""
    empty: Set[str] = frozenset()
    """The folders that are empty on the disk."""
    filled: Set[str] = frozenset()
    """The folders into which this device puts a file. Other devices do not count: they
    may not have received a move yet.
    """


class SubfolderPlan(msgspec.Struct, frozen=True):
    """The subfolders to create or remove on disk, and list or unlist in the graph."""

    make: Set[str]
    remove: Set[str]
    to_list: Set[str]
    unlist: Set[str]


def plan_subfolders(states: SubfolderStates, *, is_read_only: bool) -> SubfolderPlan:
    """Plan the three-way sync of empty folders between the disk and the graph."""
    agreed, listed = states.agreed, states.listed
    missing, remove = listed - states.present, agreed - listed
    if is_read_only:
        return SubfolderPlan(missing, remove, set(), set())
    unlist = (missing & agreed) | (listed & states.filled)
    new = states.empty - listed - remove - states.filled
    return SubfolderPlan(listed - agreed - unlist, remove, new, unlist)
