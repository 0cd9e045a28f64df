"""Decides which empty folders are made, removed, listed in the graph, or unlisted.

A folder with files needs no record: their paths imply it.
"""

from collections.abc import Set

import msgspec


class SubfolderStates(msgspec.Struct, frozen=True):
    """The three states of subfolders."""

    agreed: Set[str]
    listed: Set[str]
    """In the graph."""
    present: Set[str]
    """Those of the others that the disk has."""
    empty: Set[str] = frozenset()
    """On the disk, without a file or folder."""
    filled: Set[str] = frozenset()
    """Those into which this device puts a file. Another device may only seem to have
    one there, as it has not heard of a move yet."""


class SubfolderPlan(msgspec.Struct, frozen=True):
    """What to do on each side."""

    make: Set[str]
    remove: Set[str]
    to_list: Set[str]
    unlist: Set[str]


def plan_subfolders(states: SubfolderStates, *, is_read_only: bool) -> SubfolderPlan:
    """Let the side that did not change follow the other one."""
    agreed, listed = states.agreed, states.listed
    missing, remove = listed - states.present, agreed - listed
    if is_read_only:
        return SubfolderPlan(missing, remove, set(), set())
    unlist = (missing & agreed) | (listed & states.filled)
    new = states.empty - listed - remove - states.filled
    return SubfolderPlan(listed - agreed - unlist, remove, new, unlist)
