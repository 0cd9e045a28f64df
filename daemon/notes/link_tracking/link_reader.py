"""Runs link queries in a dedicated thread, so that they delay no write.

It has its own `GraphNames`, loaded at the first query and updated before each one. So a
query sees every write that has returned.
"""

import asyncio
import threading
from collections.abc import Callable, Sequence
from concurrent.futures import ThreadPoolExecutor
from typing import TYPE_CHECKING, Final

from crdt.graph.events import Event
from crdt.ids import NodeKey
from crdt.read_model.graph_view import CommittedView

if TYPE_CHECKING:
    from daemon.notes.links.names import GraphNames


_MOST_CHANGES: Final = 20_000
"""If more nodes change between two questions, all names are read anew."""


class LinkReader:
    """Resolves links on committed data."""

    def __init__(self, view: CommittedView, threads: ThreadPoolExecutor) -> None:
        """`threads` must have exactly one thread."""
        self._view = view
        self._threads = threads
        self._names: GraphNames | None = None
        self._lock = threading.Lock()
        self._changed: set[NodeKey] | None = None
        """Nodes that have changed since the last query; None if any may have."""

    def note_events(self, events: Sequence[Event]) -> None:
        """Note which nodes a commit has changed; called in the owner's thread."""
        with self._lock:
            if self._changed is None:
                return
            self._changed.update(
                NodeKey(each.key) for each in events if each.type.startswith("node.")
            )
            if len(self._changed) > _MOST_CHANGES:
                self._changed = None

    async def read[Answer](self, question: Callable[[GraphNames], Answer]) -> Answer:
        """Run `question` in the reader's thread, and return its answer."""
        loop = asyncio.get_running_loop()
        return await loop.run_in_executor(self._threads, self._answer, question)

    def _answer[Answer](self, question: Callable[[GraphNames], Answer]) -> Answer:
        from daemon.notes.links.names import GraphNames  # slow to load

        # Before the snapshot begins, so that it has all of these changes.
        with self._lock:
            changed, self._changed = self._changed, set()
        names, self._names = self._names, None  # half an update must not be kept
        if names is None or changed is None:
            names, changed = GraphNames(self._view), set()
        with self._view.snapshot():
            names.update(changed)
            self._names = names
            return question(names)
