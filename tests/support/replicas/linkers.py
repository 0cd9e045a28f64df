"""Gives each replica one linker, as a daemon does."""

from daemon.notes.links.linker import Linker


def linker_of(replica):
    """Return the linker that lives as long as a replica."""
    if not hasattr(replica, "test_linker"):
        replica.test_linker = Linker(replica)
    return replica.test_linker
