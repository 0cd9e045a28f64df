"""Holds what is agreed on the attachments of a folder, and which ones need a look."""

from collections.abc import Iterable

from msgspec.structs import replace

from crdt.ids import NodeKey
from crdt.store.sources.agreed_files import AgreedFile
from crdt.store.sources.notes_folders import FileMark
from daemon.notes_folders.attachments.attachment_graph import AttachmentGraph, NodeFile
from daemon.notes_folders.attachments.attachment_planning import Todo, todo
from daemon.notes_folders.note_paths import item_at
from daemon.notes_folders.permissions import KnownFile, Permissions


class AgreedAttachments:
    """The agreements of one folder in memory."""

    def __init__(self, graph: AttachmentGraph) -> None:
        """Know of none."""
        self._graph = graph
        self.files: dict[NodeKey, AgreedFile] = {}
        self.paths: dict[str, NodeKey] = {}
        self.touched: set[NodeKey] = set()
        """Nodes that may differ from their files."""
        self._unsaved: dict[NodeKey, AgreedFile | None] = {}

    def load(self) -> list[AgreedFile]:
        """Know only what is stored, and return that."""
        stored, self._unsaved = self._graph.agreed(), {}
        self.files = {each.node: each for each in stored}
        self.paths = {each.path: each.node for each in stored}
        return stored

    def agree(self, agreed: AgreedFile) -> None:
        """Remember an agreement; that on the modes stays unless it has its own."""
        other = self.paths.get(agreed.path, agreed.node)
        if other != agreed.node:
            self.forget(self.files[other])
            self.touched.add(other)
        if (before := self.files.get(agreed.node)) is not None:
            agreed = replace(agreed, modes=agreed.modes or before.modes)
            self.forget(before)
        self.files[agreed.node] = self._unsaved[agreed.node] = agreed
        self.paths[agreed.path] = agreed.node

    def forget(self, agreed: AgreedFile) -> None:
        """Forget an agreement."""
        del self.files[agreed.node], self.paths[agreed.path]
        self._unsaved[agreed.node] = None

    def mark_at(self, path: str) -> FileMark | None:
        """Return which mark a file had when it was agreed on."""
        key = self.paths.get(path)
        return None if key is None else self.files[key].mark

    def follow_modes(
        self, permissions: Permissions, keys: Iterable[NodeKey | None]
    ) -> None:
        """Let the modes of some files and their nodes follow each other."""
        known = (self.files[key] for key in keys if key in self.files)
        files = [KnownFile(e.node, e.path, e.mark, e.modes) for e in known]
        for key, modes in permissions.compare(files).items():
            self.agree(replace(self.files[key], modes=modes))

    def save(self) -> None:
        """Store what is only in memory."""
        unsaved, self._unsaved = self._unsaved, {}
        files = [each for each in unsaved.values() if each is not None]
        self._graph.save(files, [key for key, each in unsaved.items() if each is None])


def next_step(
    agreed: AgreedFile | None, file: str | None, node: NodeFile | None
) -> Todo:
    """Return what follows from an agreement, the hash of a file, and its node."""
    is_other = agreed is not None and node is not None and node.key != agreed.node
    known = None if agreed is None or is_other else agreed.hash
    has_node = None if node is None else node.hash
    return todo(known, file, has_node, () if node is None else node.before)


def differ(agreed: AgreedFile, node: NodeFile) -> bool:
    """Whether a node has another file or name than was agreed on."""
    return (agreed.hash, item_at(agreed.path)) != (node.hash, node.item)
