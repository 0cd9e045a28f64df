"""Renames notes in the graph, and updates labels and links."""

from collections.abc import Callable, Container, Iterator, Mapping, Sequence
from functools import partial
from posixpath import basename

import msgspec

from crdt.graph.commands import (
    Executable,
    MergeNode,
    PatchNode,
    PutBody,
    SetOrigin,
    text_tag,
)
from crdt.graph.origin import (
    Origin,
    former_items,
    is_revived,
    item_tag,
    origin_of,
    was_last_replaced,
)
from crdt.ids import NodeKey
from crdt.read_model.graph_view import visible_node
from crdt.replica.replica import Replica
from crdt.store.sources.notes_folders import BaselineEntry, read_content
from daemon.attachments.described import described_file
from daemon.formats.labels import label_of
from daemon.formats.markdown.note_bytes import TITLE, told_label
from daemon.formats.markdown.note_paths import note_origin
from daemon.formats.markdown.notes import SUFFIX, text_of
from daemon.formats.markdown.relabelling import relabelling
from daemon.formats.records import ExportedNode
from daemon.formats.tar import ArchivedFile
from daemon.notes.folders.graph.shown_notes import ShownNotes
from daemon.notes.folders.plan.actions import GiveItem
from daemon.notes.imports.changed_notes import SourceNotes
from daemon.notes.moving.labels import has_derived_label, label_at


class NewNames:
    """Renames the notes of one source, for the thread that owns the replica."""

    def __init__(
        self,
        replica: Replica,
        notes: SourceNotes,
        shown: ShownNotes,
        wall_ms: Callable[[], int],
    ) -> None:
        self._replica = replica
        self._notes = notes
        self._shown = shown
        self._wall_ms = wall_ms

    def renaming(
        self, items: Mapping[NodeKey, str], with_folder: Container[NodeKey] = ()
    ) -> Iterator[Executable]:
        """Yield commands that change the source paths of nodes. The nodes `with_folder`
        only follow a renamed folder.
        """
        for key, item in items.items():
            node = visible_node(self._replica, key)
            if node is not None:
                origin = origin_of(node) or Origin(self._notes.source, item)
                moved = msgspec.structs.replace(origin, item=item)
                yield SetOrigin(key=key, origin=moved, with_folder=key in with_folder)
                label = label_at(self._replica, node, item)
                if label != node.label:
                    yield PatchNode(key, label=label)

    def giving(self, actions: Sequence[GiveItem]) -> Iterator[Executable]:
        """Yield commands that assign each node a unique source path.

        Equal notes with the same path are merged: another program has copied the file.
        """
        for each in actions:
            key, first, item = each.node, each.first, each.item
            if first and self._is_revived(first) and not self._is_revived(key):
                # It is about to be merged again, so the other one keeps the name.
                key, first = first, key
            if first and self._content(first) == self._content(key) != b"":
                yield from self._merging(key, first)
            else:
                for command in self.renaming({key: item}):
                    if first and isinstance(command, SetOrigin):
                        yield msgspec.structs.replace(command, is_displaced=True)
                    else:
                        yield command

    def _merging(self, key: NodeKey, into: NodeKey) -> Iterator[Executable]:
        """Yield commands that merge the nodes of two equal files."""
        replica = self._replica
        node, kept = visible_node(replica, key), visible_node(replica, into)
        # A merge appends a differing label to the text. Equal files have different
        # labels if one has its label by any heading.
        if (
            node
            and kept
            and node.label != kept.label
            and has_derived_label(replica, node)
        ):
            yield PatchNode(key, label=kept.label)
        yield MergeNode(key, into)

    def _is_revived(self, key: NodeKey) -> bool:
        node = visible_node(self._replica, key)
        return node is not None and origin_of(node) is not None and is_revived(node)

    def _content(self, key: NodeKey) -> bytes:
        """Return the bytes of a note, or the hash of an attachment."""
        if (now := self._shown.now(self._replica, key)) is not None:
            return b"" if now.is_new else self._shown.content(self._replica, key)
        node = visible_node(self._replica, key)
        file = None if node is None else described_file(node)
        return b"" if file is None else file.hash.encode()

    def mend_links(self, notes: Sequence[tuple[BaselineEntry, str]]) -> None:
        """Update the links to notes whose local names lost to a concurrent rename.

        `notes` has (baseline entry, new item). A note is skipped if the renaming device
        knew the local name, as it has handled the links.
        """
        for agreed, item in notes:
            name, former = _name_of(item), _name_of(agreed.item)
            node = visible_node(self._replica, agreed.node)
            if node is None or item_tag(agreed.item) in former_items(node.metadata):
                continue
            if name != former and self._notes.is_free(name, agreed.node):
                commands = [*self._notes.mend_links(agreed.node, name, former)]
                if commands:
                    self._replica.apply(commands, self._wall_ms())

    def moving(self, key: NodeKey, item: str, former: str) -> Iterator[Executable]:
        """Yield commands that move a note to the path `item`, and update the links to
        it.
        """
        notes, name = self._notes, _name_of(item)
        if notes.is_free(name, key):
            yield from notes.relink(key, name, _name_of(former))
        yield from self.renaming({key: item})

    def relabel(self, node: ExportedNode, agreed: BaselineEntry, folder: int) -> None:
        """Write a node's changed label to its note's title, heading or file name, or
        else correct the label, so that both match.
        """
        key = agreed.node
        origin = note_origin(node)
        if origin is None or origin.source != self._notes.source:
            return
        path = origin.item[: -len(SUFFIX)]
        if told_label(node, path) == label_of(node.node.label):
            return
        read = partial(read_content, folder=folder, note=agreed)
        content = self._replica.read_store(read)
        if content is None or self._awaits_text(node, agreed, content):
            return
        found = relabelling(node, path, ArchivedFile(agreed.item, content))
        notes, commands = self._notes, list[Executable]()
        if found.label is not None:
            commands.append(PatchNode(key, label=found.label))
        elif found.title is not None:
            commands.append(PatchNode(key, metadata={TITLE: found.title}))
        elif found.text is not None:
            commands.append(PutBody(key, found.text, text_tag(node.body or "")))
        elif found.path is not None and notes.is_free(basename(found.path), key):
            item = f"{found.path}{SUFFIX}"
            commands += self.moving(key, item, origin.item)
        if commands:
            self._replica.apply(commands, self._wall_ms())

    def _awaits_text(
        self, node: ExportedNode, agreed: BaselineEntry, content: bytes
    ) -> bool:
        """Whether a node has the label of a later save, but still the text of its
        baseline `content`: a long text arrives after its label.
        """
        stored = visible_node(self._replica, agreed.node)
        is_later = stored is not None and was_last_replaced(stored, agreed.digest)
        return is_later and text_of(content).body == (node.body or "")


def _name_of(item: str) -> str:
    """Return the name by which links refer to the note at a path."""
    return basename(item)[: -len(SUFFIX)]
