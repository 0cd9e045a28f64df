"""Reads the personal notes that a shared folder has replaced in its vault.

An editor may still hold their texts, under their former paths. Their past is private,
so it is read from the personal store when needed, and never enters the shared one.
"""

from collections.abc import Iterator
from functools import partial

from crdt.graph.origin import item_in, item_tag
from daemon.notes.folders.graph.first_meetings import overwritten_contents
from daemon.notes.folders.graph.left_paths import FormerHolders, former_holders
from daemon.notes.folders.in_owner import InOwner
from daemon.notes.folders.note_paths import item_at


class PersonalPast:
    """The past of one shared folder's files in the personal space. Paths are relative
    to that folder. All methods block.
    """

    def __init__(self, in_owner: InOwner, source: str, folder: str) -> None:
        """`source` is the vault's, and `folder` the shared folder's path in it."""
        self._in_owner, self._source = in_owner, source
        self._start = f"{item_at(folder)}/"
        self._holders: FormerHolders | None = None

    def overwritten(self, path: str, since_ms: int) -> list[tuple[bytes, int]]:
        """Return the `overwritten_contents` of the personal note at a path."""
        item = self._start + item_at(path)
        read = partial(overwritten_contents, source=self._source, item=item)
        return self._in_owner(partial(read, since_ms=since_ms))

    def renamed(self, path: str, since_ms: int) -> Iterator[tuple[str, int]]:
        """Yield the last path of each note that has left a path, with the time."""
        if self._holders is None:  # these notes no longer change
            find = partial(former_holders, source=self._source, since_ms=since_ms)
            self._holders = self._in_owner(find)
        item = self._start + item_at(path)
        for node in self._holders.get(item_tag(item), ()):
            last = item_in(node.metadata) or ""
            if last != item and last.startswith(self._start):
                yield last.removeprefix(self._start), node.updated_ms
