"""Remembers the nodes that were just written, which are embedded before any backlog."""

from collections.abc import Mapping, Sequence
from typing import Final

from crdt.graph.events import LOCAL, Event

MAX_NODES: Final = 16
"""Maximum nodes remembered. A larger commit is an import or a bulk edit."""


class RecentEdits:
    """The last change of each of the last few nodes, by key."""

    def __init__(self) -> None:
        self._changes: dict[str, Event] = {}

    def note(self, changes: Sequence[Event]) -> None:
        """Remember the `node.changed` events of a commit."""
        by_key = {each.key: each for each in changes}
        if len(by_key) <= MAX_NODES:
            older = {k: each for k, each in self._changes.items() if k not in by_key}
            self._changes = dict([*(older | by_key).items()][-MAX_NODES:])

    def newest_first(self, *, is_local: bool) -> dict[str, Event]:
        """Return the changes of this device, or those of other devices."""
        return {
            key: each
            for key, each in reversed(self._changes.items())
            if (each.origin == LOCAL) == is_local
        }

    def forget(self, embedded: Mapping[str, Event]) -> None:
        """Forget nodes that are embedded, unless they have changed once more."""
        self._changes = {
            key: each
            for key, each in self._changes.items()
            if embedded.get(key) is not each
        }
