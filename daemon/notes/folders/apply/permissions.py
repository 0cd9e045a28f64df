"""Keeps the modes of files in step with their nodes, for all kinds of files."""

from collections.abc import Sequence
from functools import partial

from crdt.graph.file_modes import SHARED
from crdt.ids import NodeKey
from crdt.store.sources.notes_folders import AgreedModes, BaselineEntry
from daemon.notes.folders.disk.errors import BlockedFileError, NoteChangedError
from daemon.notes.folders.disk.modes import changed_mode
from daemon.notes.folders.graph.node_modes import NodeModes
from daemon.notes.folders.in_owner import in_groups
from daemon.notes.folders.notes_disk import NotesDisk
from daemon.notes.folders.plan.states import FolderNodes
from fractality_client.messages import Message


class Permissions:
    """The modes of the files of one folder. All methods block."""

    def __init__(self, disk: NotesDisk, nodes: NodeModes) -> None:
        """Nothing is compared until `begin` is called."""
        self._disk = disk
        self._nodes = nodes
        self.failed: dict[str, str] = {}
        """Files that cannot get their modes, with the reasons."""
        self._closed: dict[str, int] = {}
        """The `closed_bits` of each subfolder, as its files were compared."""

    def begin(self) -> None:
        """Probe whether the file system stores modes."""
        self._nodes.allowed, self.failed = self._disk.allowed_mode(), {}

    def changed_folders(self) -> set[str]:
        """Return the subfolders that let other users in or out since the last call."""
        before, self._closed = self._closed, {}
        now = partial(self._disk.closed_bits, known=self._closed)
        return {folder for folder, bits in before.items() if now(folder) != bits}

    def written(self, temporary: str, shared: int) -> AgreedModes | None:
        """Return the baseline modes for a new temporary file whose node has the mode
        `shared`; None if the disk has no modes.
        """
        mode = None if self._nodes.allowed is None else self._disk.mode(temporary)
        return None if mode is None else AgreedModes(mode & SHARED, shared)

    def compare(
        self, files: Sequence[BaselineEntry], nodes: FolderNodes
    ) -> dict[NodeKey, AgreedModes]:
        """Sync modes between files and their nodes; return the baseline modes that
        changed.

        A file that was edited or replaced since must be read first: it may be another
        note, and have the mode of that one.
        """
        allowed, agreed = self._nodes.allowed, dict[NodeKey, AgreedModes]()
        if allowed is None:
            return agreed
        mode_of = partial(self._disk.effective_mode, closed=self._closed)
        for group in in_groups(files):
            found = ((each, mode_of(each.path, each.file)) for each in group)
            known = {e.node: (e, mode) for e, mode in found if mode is not None}
            asked = {
                key: (mode, each.modes)
                for key, (each, mode) in known.items()
                if (node := nodes.visible.get(key)) is not None
                if each.modes != AgreedModes(mode & SHARED, node.mode)
                or each.path in self.failed
            }
            for key, (changed, shared) in self._nodes.merge(asked).items():
                entry, mode = known[key]
                wanted = changed_mode(mode, changed, shared, allowed)
                self.failed.pop(entry.path, None)
                if wanted == mode or self._set(entry, wanted):
                    modes = AgreedModes(wanted & SHARED, shared)
                    agreed |= {} if modes == entry.modes else {key: modes}
        self.failed = {at: why for at, why in self.failed.items() if self._disk.has(at)}
        return agreed

    def _set(self, entry: BaselineEntry, mode: int) -> bool:
        try:
            self._disk.set_mode(entry.path, entry.file, mode)
        except BlockedFileError:
            self.failed[entry.path] = Message(
                "note.permissions_unchangeable",
                "this device may not change its permissions",
            )
            return False
        except NoteChangedError:
            return False  # it is compared when it has been read
        return True
