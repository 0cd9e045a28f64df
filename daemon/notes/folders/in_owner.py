"""Lets the threads of a folder run tasks in the owner thread."""

from collections.abc import Callable, Iterator, Sequence
from typing import Final, Protocol

from crdt.replica.replica import Replica

_GROUP: Final = 100


class InOwner(Protocol):
    """Runs a task in the thread that owns the replica."""

    def __call__[Answer](self, task: Callable[[Replica], Answer], /) -> Answer:
        """Return what the task returns, or raise its error."""


def in_groups[Item](
    items: Sequence[Item], size: int = _GROUP
) -> Iterator[Sequence[Item]]:
    """Yield items in batches, so that other work can use the graph in between."""
    for start in range(0, len(items), size):
        yield items[start : start + size]
