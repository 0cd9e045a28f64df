"""Merges the shared mode of a file with that of its node, bit by bit.

Rules of this file:

1. Only a change of a file's mode reaches its node. So neither a umask nor a disk
   without modes clears or sets a bit.
2. If both sides have changed a bit, the node wins.
3. A file's private mode is written together with the text that it had at the time.
"""

from collections.abc import Callable, Mapping
from functools import partial
from typing import Final

from crdt.errors import RefusedError
from crdt.graph.commands import PutUnlisted
from crdt.graph.file_modes import READABLE, SHARED, as_mode, shared_mode
from crdt.graph.origin import is_made_in, origin_of
from crdt.graph.records import SHARED_STATE_KEY, Metadata, Node
from crdt.ids import NodeKey
from crdt.read_model.graph_view import any_node, visible_node
from crdt.replica.replica import Replica
from crdt.store.sources.notes_folders import AgreedModes, NotesFolder
from daemon.attachments.editor_files import (
    decode_editor_file,
    encode_editor_mode,
    is_editor_key,
)
from daemon.notes.folders.in_owner import InOwner

NEW_FILE: Final = AgreedModes(READABLE, READABLE)
"""The baseline modes that are assumed for a newly created file."""


class NodeModes:
    """The shared modes of the nodes of one folder. Only `merge` blocks."""

    def __init__(
        self, in_owner: InOwner, settings: NotesFolder, wall_ms: Callable[[], int]
    ) -> None:
        self._in_owner = in_owner
        self._mark = settings.mark
        self._wall_ms = wall_ms
        self.allowed: int | None = None
        """The bits that the umask leaves; None if the disk keeps no modes."""

    def merge(
        self, files: Mapping[NodeKey, tuple[int, AgreedModes | None]]
    ) -> dict[NodeKey, tuple[int, int]]:
        """Merge mode changes into visible nodes; `files` has each file's mode and
        baseline modes.

        Returns, by node, the bits that its file must change, and its new shared mode.
        """
        return self._in_owner(partial(self._merge, files)) if files else {}

    def marks(
        self,
        replica: Replica,
        key: NodeKey,
        mode: int | None,
        agreed: AgreedModes | None,
    ) -> Metadata:
        """Return the mode metadata to write to a node together with its
        file's content.
        """
        if mode is None or self.allowed is None:
            return {}
        node = any_node(replica, key)
        if node is None or node.deleted_ms is not None or origin_of(node) is None:
            return as_mode({} if node is None else node.metadata, mode & SHARED)
        lost = self.lost(mode, agreed or self._first(node))
        return as_mode(node.metadata, shared_mode(node.metadata) & ~lost)

    def lost(self, mode: int, agreed: AgreedModes | None) -> int:
        """Return the read permissions that a file has lost since its last sync."""
        if self.allowed is None:
            return 0
        return (agreed or self._first(None)).file & ~mode & READABLE

    def _merge(
        self, files: Mapping[NodeKey, tuple[int, AgreedModes | None]], replica: Replica
    ) -> dict[NodeKey, tuple[int, int]]:
        merged: dict[NodeKey, tuple[int, int]] = {}
        commands: list[PutUnlisted] = []
        for key, (mode, agreed) in files.items():
            if is_editor_key(key) or (node := visible_node(replica, key)) is None:
                continue
            before, shared = agreed or self._first(node), shared_mode(node.metadata)
            merged[key] = _merged(replica, mode, shared, before)
            if marks := as_mode(node.metadata, merged[key][1]):
                commands.append(PutUnlisted(key=key, metadata=marks))
        outcomes = replica.apply(commands, self._wall_ms()) if commands else []
        for command, outcome in zip(commands, outcomes, strict=True):
            if isinstance(outcome, RefusedError):
                del merged[command.key]  # no baseline is stored, so it is retried
        return merged | self._merge_editor(files, replica)

    def _merge_editor(
        self, files: Mapping[NodeKey, tuple[int, AgreedModes | None]], replica: Replica
    ) -> dict[NodeKey, tuple[int, int]]:
        """Merge the mode changes of the editor's files, which are fields of the shared
        state node.
        """
        keys = [*filter(is_editor_key, files)]
        if not keys or (state := any_node(replica, SHARED_STATE_KEY)) is None:
            return {}
        merged: dict[NodeKey, tuple[int, int]] = {}
        fields: Metadata = {}
        for key in keys:
            file = decode_editor_file(state.metadata, key)
            if file is None or file.deleted_ms is not None:
                continue
            (mode, agreed), shared = files[key], file.mode & SHARED
            merged[key] = _merged(replica, mode, shared, agreed or self._first(None))
            if merged[key][1] != shared:
                fields |= encode_editor_mode(key, merged[key][1])
        if fields:
            command = PutUnlisted(key=SHARED_STATE_KEY, metadata=fields)
            if isinstance(replica.apply([command], self._wall_ms())[0], RefusedError):
                return {}
        return merged

    def _first(self, node: Node | None) -> AgreedModes:
        """Return the baseline modes to assume for a file whose modes were never
        compared.

        A file that came from another device may be private only by the umask.
        """
        if self.allowed is None or (node and is_made_in(node, self._mark)):
            return NEW_FILE
        return AgreedModes(READABLE & self.allowed, READABLE)


def _merged(
    replica: Replica, mode: int, shared: int, before: AgreedModes
) -> tuple[int, int]:
    """Merge a file's `mode` with its node's mode `shared`, from the baseline `before`.
    Return the bits that the file must change, and the node's new mode.
    """
    of_node = shared ^ before.node
    of_file = 0 if replica.is_read_only else (mode ^ before.file) & SHARED & ~of_node
    shared = (shared & ~of_file) | (mode & of_file)
    return of_node & (mode ^ shared), shared
