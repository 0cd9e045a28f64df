"""Reads and changes the empty folders that the graph lists for a source."""

from collections.abc import Callable, Mapping, Sequence, Set
from functools import partial
from typing import Final

from crdt.errors import RefusedError
from crdt.graph.commands import PutUnlisted
from crdt.graph.empty_folders import encode_empty_folder
from crdt.graph.origin import became, is_erased, is_mixture
from crdt.graph.records import SHARED_STATE_KEY
from crdt.ids import NodeKey
from crdt.read_model.graph_view import any_node
from crdt.read_model.origins import is_changed_here, read_empty_folders
from crdt.replica.replica import Replica
from crdt.store.database import Connection
from crdt.store.sources.folder_deletions import read_folder_deletions
from crdt.store.sources.notes_folders import read_agreed_folders, write_agreed_folders
from daemon.notes.folders.graph.folder_source import FolderSource
from daemon.notes.folders.in_owner import InOwner, in_groups

_AT_ONCE: Final = 20
"""The number of paths per command, which fit even at their maximum length."""


class ListedFolders:
    """The empty folders that the graph lists, and their baseline. All methods block."""

    def __init__(
        self, in_owner: InOwner, source: FolderSource, wall_ms: Callable[[], int]
    ) -> None:
        self._in_owner = in_owner
        self._folder = source.folder
        self._prefix = f"{source.name}/"
        self._wall_ms = wall_ms

    def read(self) -> tuple[set[str], set[str]]:
        """Return the empty folders in the baseline, and those in the graph."""

        def read(store: Connection) -> tuple[set[str], set[str]]:
            own = (e for e in read_empty_folders(store) if e.startswith(self._prefix))
            listed = {path.removeprefix(self._prefix) for path in own}
            return read_agreed_folders(store, self._folder), listed

        return self._in_owner(lambda replica: replica.read_store(read))

    def write(self, agreed: Set[str], changes: Mapping[str, bool]) -> None:
        """Add (True) or remove (False) empty folders in the graph, and store `agreed`
        as their baseline in the same transaction.
        """
        fields = [
            field
            for path, exists in changes.items()
            for field in encode_empty_folder(self._prefix + path, exists=exists).items()
        ]
        groups = in_groups(fields, _AT_ONCE)
        commands = [
            PutUnlisted(key=SHARED_STATE_KEY, metadata=dict(each)) for each in groups
        ]

        def agree(store: Connection, outcomes: Sequence[object] = ()) -> None:
            if not any(isinstance(each, RefusedError) for each in outcomes):
                write_agreed_folders(store, self._folder, agreed)

        if commands:
            self._in_owner(lambda e: e.apply(commands, self._wall_ms(), beside=agree))
        else:
            self._in_owner(lambda replica: replica.write_store(agree))

    def deleted_here(self, keys: Sequence[NodeKey]) -> list[NodeKey]:
        """Return the nodes among `keys` that this device deleted, other than with their
        folder.
        """

        def is_own(replica: Replica, key: NodeKey) -> bool:
            node, number = any_node(replica, key), replica.index.keys.number(key)
            if node is None or became(node) or is_mixture(node) or is_erased(node):
                return False
            if node.deleted_ms in replica.read_store(read_folder_deletions):
                return False
            return replica.read_store(partial(is_changed_here, number=number))

        return (
            self._in_owner(lambda e: [k for k in keys if is_own(e, k)]) if keys else []
        )
