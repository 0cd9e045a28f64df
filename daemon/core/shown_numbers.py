"""Remembers by which numbers a terminal shows nodes, so that a command can name them.

They are in memory only, so nothing of the graph is on the disk in clear.
"""

from collections import OrderedDict
from collections.abc import Sequence
from typing import Final

MAX_TERMINALS: Final = 32
"""Beyond this, the terminal whose list is the oldest is forgotten."""
MAX_NUMBERED: Final = 300
"""Maximum nodes per list. With the longest keys, they just fit into a request."""


class ShownNumbers:
    """The numbered list of nodes that each terminal displayed last."""

    def __init__(self) -> None:
        self._lists: OrderedDict[str, Sequence[str]] = OrderedDict()

    def show(self, terminal: str, keys: Sequence[str]) -> None:
        """Replace a terminal's numbered list of nodes with `keys`, numbered from 1."""
        self._lists[terminal] = keys
        self._lists.move_to_end(terminal)
        if len(self._lists) > MAX_TERMINALS:
            self._lists.popitem(last=False)

    def key(self, terminal: str, number: int) -> str | None:
        """Return the key that a terminal shows by a number, None if there is none."""
        keys = self._lists.get(terminal, ())
        return keys[number - 1] if 0 < number <= len(keys) else None
