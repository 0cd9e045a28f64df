"""Reads and changes the notes of a folder in the graph, in the owner's thread."""

from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from functools import partial
from typing import Final

import msgspec

from crdt.graph.commands import (
    DeleteNode,
    Executable,
    RestoreNode,
    SaidItem,
)
from crdt.graph.origin import became, file_time
from crdt.ids import NodeKey
from crdt.read_model.graph_view import any_node, visible_node
from crdt.replica.replica import Replica
from crdt.store.sources.notes_folders import (
    AgreedNote,
    NotesFolder,
    content_digest,
    note_joined,
    read_agreed,
    read_content,
)
from daemon.interchange.markdown.notes import MAX_NOTE_BYTES
from daemon.notes_folders.graph import first_meetings, old_copies
from daemon.notes_folders.graph.attached_files import adopted
from daemon.notes_folders.graph.exported_thoughts import adopt_exported
from daemon.notes_folders.graph.file_intake import FileIntake
from daemon.notes_folders.graph.folder_source import FolderSource
from daemon.notes_folders.graph.note_names import NewNames
from daemon.notes_folders.in_owner import InOwner
from daemon.notes_folders.note_paths import is_kept_note, item_at
from daemon.notes_folders.notes_disk import NotesDisk
from daemon.notes_folders.planning import GiveItem, NodeNow
from daemon.sources.arranging.obsidian import VaultSettings
from daemon.sources.arranging.places import share_settings
from daemon.sources.linking.linker import GetLinker
from daemon.sources.linking.placeholders import needed_again


class NodeAsNote(msgspec.Struct, frozen=True):
    """A node as the bytes of its note."""

    now: NodeNow
    content: bytes
    time_ms: int
    """When the note became like this."""


class NotesGraph:
    """The nodes of one source, for one folder. All methods block."""

    def __init__(
        self,
        in_owner: InOwner,
        get_linker: GetLinker,
        folder: int,
        settings: NotesFolder,
        wall_ms: Callable[[], int],
    ) -> None:
        """Read nothing yet; `folder` is the number of the folder in the store."""
        self._in_owner = in_owner
        self._settings = settings
        self._wall_ms = wall_ms
        self._source = FolderSource(get_linker, folder, settings, wall_ms)
        self.intake: Final = FileIntake(in_owner, self._source, settings, wall_ms)

    def _is_read_only(self) -> bool:
        return self._in_owner(lambda replica: replica.is_read_only)

    def agreed(self) -> list[AgreedNote]:
        """Return what was last agreed on each note."""
        read = partial(read_agreed, folder=self._source.folder)
        return self._in_owner(lambda replica: replica.read_store(read))

    def join(self, disk: NotesDisk) -> None:
        """Agree on those files of a new folder that are old or exported nodes."""
        if not self._settings.is_joining:
            return
        if not self.agreed():
            nodes = old_copies.possible_nodes(
                self._in_owner, self._source.name, disk.scan(is_kept_note)
            )
            read = partial(disk.contents, max_bytes=MAX_NOTE_BYTES)
            old_copies.agree_on_old_notes(
                self._in_owner, self._source.folder, nodes, read
            )
        if not self._is_read_only():
            adopt_exported(self._in_owner, self._source, disk)
        note = partial(note_joined, number=self._source.folder)
        self._in_owner(lambda replica: replica.write_store(note))
        self._settings = msgspec.structs.replace(self._settings, is_joining=False)

    def share_settings(self, settings: VaultSettings) -> None:
        """Tell all devices where the vault wants its new files."""
        source, now_ms = self._source.name, self._wall_ms()
        self._in_owner(lambda each: share_settings(each, source, settings, now_ms))

    def own_mixtures(self, keys: Collection[NodeKey]) -> list[NodeKey]:
        """Return the notes whose files must become new nodes, see `first_meetings`."""
        find = partial(first_meetings.own_mixtures, folder=self._settings, keys=keys)
        return self._in_owner(find) if keys else []

    def all_nodes(self) -> list[NodeNow]:
        """Return all visible nodes of the source."""
        keys = self._in_owner(self._source.shown.all_keys)
        return [
            now
            for start in range(0, len(keys), 500)
            for now in self.nodes(keys[start : start + 500]).values()
        ]

    def nodes(self, keys: Collection[NodeKey]) -> dict[NodeKey, NodeNow]:
        """Return those of some nodes that are visible and belong to the source."""
        self.follow_names()

        def find(replica: Replica) -> dict[NodeKey, NodeNow]:
            again = needed_again(replica, keys)
            if again and not replica.is_read_only:
                replica.apply(again, self._wall_ms())
            found = {key: self._source.shown.now(replica, key) for key in keys}
            others = (key for key, each in found.items() if each is None)
            first_meetings.set_apart(
                replica, self._source.name, others, self._wall_ms()
            )
            self._source.notes(replica).follow(keys)
            return {key: each for key, each in found.items() if each is not None}

        return self._in_owner(find)

    def heirs(self, gone: Collection[NodeKey]) -> dict[NodeKey, NodeKey]:
        """Return which nodes have all that some nodes had that are gone, with those."""

        def find(replica: Replica) -> dict[NodeKey, NodeKey]:
            heirs: dict[NodeKey, NodeKey] = {}
            for key in gone:
                heir: NodeKey | None = key
                passed = set[NodeKey]()
                while heir is not None and heir not in passed:
                    passed.add(heir)
                    if visible_node(replica, heir) is not None:
                        heirs[heir] = key
                    node = any_node(replica, heir)
                    heir = None if node is None else became(node)
            return heirs

        return self._in_owner(find) if gone else {}

    def linking(self, keys: Collection[NodeKey]) -> set[NodeKey]:
        """Return the nodes at which links to some nodes begin."""

        def find(replica: Replica) -> set[NodeKey]:
            return {source for key in keys for _, source in replica.index.sources(key)}

        return self._in_owner(find) if keys else set()

    def written(
        self, keys: Sequence[NodeKey], agreed: Mapping[NodeKey, AgreedNote]
    ) -> list[NodeAsNote]:
        """Return the notes of some nodes, without those that are gone.

        If the label of a node was changed, it gets into the text, or to the name of the
        file, where the note had it before. `agreed` is what files had.
        """

        def write(replica: Replica) -> list[NodeAsNote]:
            writable = () if replica.is_read_only else keys
            for key in writable:
                if key in agreed:
                    self._names(replica).relabel(agreed[key], self._source.folder)
            files = adopted(replica, self._source.name, writable)
            if files:
                replica.apply(files, self._wall_ms())
                self._source.shown.forget_names()
            notes: list[NodeAsNote] = []
            for key in keys:
                now, node = (
                    self._source.shown.now(replica, key),
                    visible_node(replica, key),
                )
                if now is not None and node is not None:
                    content = self._source.shown.content(replica, key)
                    time_ms = file_time(node, content_digest(content))
                    notes.append(NodeAsNote(now, content, time_ms))
            return notes

        return self._in_owner(write)

    def unchanged(self, notes: Sequence[AgreedNote]) -> list[AgreedNote]:
        """Return those notes whose nodes are as their files, with their states."""
        agreed = {each.node: each for each in notes}
        return [
            msgspec.structs.replace(agreed[each.now.key], state=each.now.state)
            for each in self.written(list(agreed), {})
            if content_digest(each.content) == agreed[each.now.key].digest
        ]

    def contents(self, notes: Iterable[AgreedNote]) -> dict[NodeKey, bytes]:
        """Return the bytes that were agreed on last."""

        def find(replica: Replica) -> dict[NodeKey, bytes]:
            return replica.read_store(
                lambda store: {
                    each.node: read_content(store, self._source.folder, each) or b""
                    for each in notes
                }
            )

        return self._in_owner(find)

    def save(
        self,
        notes: Sequence[AgreedNote],
        contents: Sequence[tuple[NodeKey, bytes]] = (),
        gone: Sequence[NodeKey] = (),
    ) -> None:
        """Store agreements durably, and forget those on notes that are gone."""
        if notes or gone:
            self._in_owner(
                lambda replica: self._source.write(replica, notes, contents, gone=gone)
            )

    def remove(self, notes: Sequence[AgreedNote]) -> set[NodeKey]:
        """Move the nodes of notes to the trash, and forget what was agreed on them.

        Returns those that somebody has changed just now; they stay.
        """

        def remove(replica: Replica) -> set[NodeKey]:
            changed: set[NodeKey] = set()
            commands: list[Executable] = []
            for each in notes:
                now = self._source.shown.now(replica, each.node)
                if now is not None and now.state != each.state:
                    changed.add(each.node)
                    continue
                said = SaidItem(source=self._source.name, item=each.item)
                commands += said, DeleteNode(each.node)
            gone = [each.node for each in notes if each.node not in changed]
            self._source.write(replica, gone=gone, commands=commands)
            return changed

        return self._in_owner(remove)

    def restore(self, keys: Sequence[NodeKey]) -> None:
        """Bring nodes back from the trash."""
        if keys:
            commands = [RestoreNode(key) for key in keys]
            self._in_owner(partial(self._source.write, commands=commands))

    def rename(self, notes: Sequence[AgreedNote]) -> None:
        """Give nodes the items that are agreed on now."""
        items = {each.node: each.item for each in notes}

        def rename(replica: Replica) -> None:
            commands = [*self._names(replica).renaming(items)]
            with self._source.linker(replica).moving(items):
                self._source.write(replica, notes, commands=commands)

        self._in_owner(rename)

    def give_items(self, actions: Sequence[GiveItem]) -> None:
        """Give nodes other items, or their first ones."""
        if actions:
            self._in_owner(
                lambda replica: self._source.write(
                    replica, commands=self._names(replica).giving(actions)
                )
            )

    def rename_node(
        self, agreed: AgreedNote, key: NodeKey, item: str | None
    ) -> AgreedNote:
        """Let a node with another key have a note from now on, and this item.

        Without an item, the graph stays as it is.
        """
        renamed = msgspec.structs.replace(
            agreed, node=key, item=item or agreed.item, state=b""
        )

        def rename(replica: Replica) -> None:
            content = self._source.content(replica, agreed)
            self._source.write(
                replica,
                [renamed],
                [(key, content)] if content is not None else [],
                gone=[agreed.node],
                commands=self._names(replica).moving(key, item, agreed.item)
                if item
                else (),
            )

        self._in_owner(rename)
        return renamed

    def mend_links(self, notes: Sequence[tuple[AgreedNote, str]]) -> None:
        """Let links follow notes that got other names elsewhere: (note, new item)."""
        if notes and not self._is_read_only():
            self._in_owner(lambda replica: self._names(replica).mend_links(notes))

    def expect(self, new: Iterable[str], gone: Iterable[str]) -> None:
        """Say which files are about to be read, and which are not any more."""
        items = self._source.name, [*map(item_at, new)], [*map(item_at, gone)]
        self._in_owner(
            lambda replica: self._source.linker(replica).expected.change(*items)
        )
        self.follow_names()

    def follow_names(self) -> None:
        """Let links lead to what they mean by the names that exist now."""
        while self._in_owner(
            lambda each: self._source.linker(each).settle(self._wall_ms())
        ):
            pass

    def _names(self, replica: Replica) -> NewNames:
        return NewNames(
            replica, self._source.notes(replica), self._source.shown, self._wall_ms
        )
