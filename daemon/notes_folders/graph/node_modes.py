"""Merges the shared mode of a file with that of its node, bit by bit.

Rules of this file:

1. Only a change of a file's mode reaches its node. So neither a umask nor a disk
   without modes takes a bit away, or invents one.
2. If both sides have changed a bit, the node wins.
3. That a file is private is written together with the text that it had then.
"""

from collections.abc import Callable, Mapping
from functools import partial
from typing import Final

from crdt.errors import RefusedError
from crdt.graph.commands import PutUnlisted
from crdt.graph.file_modes import READABLE, SHARED, as_mode, shared_mode
from crdt.graph.origin import is_made_in, origin_of
from crdt.graph.records import Metadata, Node
from crdt.ids import NodeKey
from crdt.read_model.graph_view import any_node, visible_node
from crdt.replica.replica import Replica
from crdt.store.sources.notes_folders import AgreedModes, NotesFolder
from daemon.notes_folders.in_owner import InOwner

NEW_FILE: Final = AgreedModes(READABLE, READABLE)
"""What counts as agreed on a file that a person has just made."""


class NodeModes:
    """The shared modes of the nodes of one folder. All methods but `marks` block."""

    def __init__(
        self, in_owner: InOwner, settings: NotesFolder, wall_ms: Callable[[], int]
    ) -> None:
        """Read nothing yet."""
        self._in_owner = in_owner
        self._mark = settings.mark
        self._wall_ms = wall_ms
        self.allowed: int | None = None
        """The bits that the umask leaves; None if the disk keeps no modes."""

    def merge(
        self, files: Mapping[NodeKey, tuple[int, AgreedModes | None]]
    ) -> dict[NodeKey, tuple[int, int]]:
        """Give visible nodes what has changed in files: (mode, what was agreed).

        Returns for each which bits its file must change, and its shared mode now.
        """
        return self._in_owner(partial(self._merge, files)) if files else {}

    def marks(
        self,
        replica: Replica,
        key: NodeKey,
        mode: int | None,
        agreed: AgreedModes | None,
    ) -> Metadata:
        """Return the metadata that a node gets together with the bytes of its file."""
        if mode is None or self.allowed is None:
            return {}
        node = any_node(replica, key)
        if node is None or node.deleted_ms is not None or origin_of(node) is None:
            return as_mode({} if node is None else node.metadata, mode & SHARED)
        lost = (agreed or self._first(node)).file & ~mode & READABLE
        return as_mode(node.metadata, shared_mode(node.metadata) & ~lost)

    def _merge(
        self, files: Mapping[NodeKey, tuple[int, AgreedModes | None]], replica: Replica
    ) -> dict[NodeKey, tuple[int, int]]:
        merged: dict[NodeKey, tuple[int, int]] = {}
        commands: list[PutUnlisted] = []
        for key, (mode, agreed) in files.items():
            if (node := visible_node(replica, key)) is None:
                continue
            before, shared = agreed or self._first(node), shared_mode(node.metadata)
            of_node = shared ^ before.node
            of_file = (mode ^ before.file) & SHARED & ~of_node
            if replica.is_read_only:
                of_file = 0
            shared = (shared & ~of_file) | (mode & of_file)
            merged[key] = of_node & (mode ^ shared), shared
            if marks := as_mode(node.metadata, shared):
                commands.append(PutUnlisted(key=key, metadata=marks))
        outcomes = replica.apply(commands, self._wall_ms()) if commands else []
        for command, outcome in zip(commands, outcomes, strict=True):
            if isinstance(outcome, RefusedError):
                del merged[command.key]  # nothing is agreed, so it is tried again
        return merged

    def _first(self, node: Node) -> AgreedModes:
        """Return what counts as agreed if the modes were never compared.

        A file that came from another device may be private only by the umask.
        """
        if self.allowed is None or is_made_in(node, self._mark):
            return NEW_FILE
        return AgreedModes(READABLE & self.allowed, READABLE)
