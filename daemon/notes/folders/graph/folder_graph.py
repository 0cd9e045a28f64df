"""The sync cycle's interface to the graph: a folder's nodes and its stored baseline.

The methods are called in the cycle's thread. They pass their work to the writer thread
(`in_owner`), and wait for the result. The folder's *source* is the name under which all
devices know it, and "agreed" refers to a file's baseline entry.
"""

from collections.abc import Callable, Collection, Container, Iterable, Mapping, Sequence
from functools import partial
from itertools import filterfalse
from posixpath import basename
from types import MappingProxyType
from typing import Final, NamedTuple

from msgspec.structs import replace

from crdt.graph.commands import (
    DeleteNode,
    Executable,
    KeepSubtopics,
    RestoreNode,
    Revive,
    SaidItem,
    TrashMoved,
)
from crdt.graph.conflict_copies import original_name
from crdt.graph.origin import (
    became,
    file_time,
    is_erased,
    is_marked,
    is_mixture,
    item_in,
    moved_to,
    was_moved,
)
from crdt.graph.records import Metadata, Node
from crdt.ids import NodeKey, shard_of
from crdt.read_model.graph_view import any_node, visible_node
from crdt.read_model.past.node_past import UNDO_REQUEST
from crdt.replica.replica import Replica
from crdt.store.database import Connection
from crdt.store.migrations.agreed_files import convert_agreed_files
from crdt.store.sources.departures import Departure, Destination
from crdt.store.sources.ignored_files import write_ignore_record
from crdt.store.sources.notes_folders import (
    BaselineEntry,
    FileMark,
    NotesFolder,
    content_digest,
    read_agreed,
    read_content,
    update_notes_folder,
)
from daemon.attachments.editor_files import is_editor_key
from daemon.formats.markdown.notes import is_note
from daemon.formats.records import ExportedNode
from daemon.notes.folders.baseline import Baseline
from daemon.notes.folders.disk.ignored_files import IgnoredFiles
from daemon.notes.folders.disk.marker_stamp import MarkerStamp
from daemon.notes.folders.graph import first_meetings, old_copies
from daemon.notes.folders.graph.attached_files import adopted
from daemon.notes.folders.graph.attachment_intake import AttachmentIntake
from daemon.notes.folders.graph.attachment_nodes import AttachmentNodes
from daemon.notes.folders.graph.departures import (
    Edit,
    Successors,
    deleted_lines,
    departure_of,
    trashing,
    version_of,
)
from daemon.notes.folders.graph.editor_entries import EditorEntries
from daemon.notes.folders.graph.file_contents import RenderedFile
from daemon.notes.folders.graph.file_intake import FileIntake
from daemon.notes.folders.graph.folder_source import FolderSource
from daemon.notes.folders.graph.listed_folders import ListedFolders
from daemon.notes.folders.graph.namesakes import Namesakes
from daemon.notes.folders.graph.note_names import NewNames
from daemon.notes.folders.graph.planned_writes import PlannedWrites
from daemon.notes.folders.in_owner import InOwner, in_groups
from daemon.notes.folders.ledger.ledger import FolderLedger
from daemon.notes.folders.note_paths import item_at
from daemon.notes.folders.plan.actions import GiveItem
from daemon.notes.folders.plan.renames import item_after_move
from daemon.notes.folders.plan.states import Absence, NodeNow
from daemon.notes.folders.plan.versions import supersedes, version_in
from daemon.notes.links.linker import GetLinker
from daemon.notes.links.placeholders import needed_again
from daemon.notes.moving.obsidian import VaultSettings
from daemon.notes.moving.places import share_settings


class DeletedCopy(NamedTuple):
    """What became of a note's copy in another space before it was deleted there."""

    edits: Sequence[Executable]
    is_unedited: Callable[[bytes], bool]
    """Whether a content of the note has no edit that the copy lacked."""


class FolderGraph:
    """The graph side of one notes folder. All methods block."""

    def __init__(
        self,
        in_owner: InOwner,
        get_linker: GetLinker,
        folder: int,
        settings: NotesFolder,
        wall_ms: Callable[[], int],
        *,
        ledger: FolderLedger | None = None,
    ) -> None:
        """`folder` is the number of the folder in the store."""
        self.ledger: Final = ledger
        self._in_owner = in_owner = ledger.in_owner if ledger else in_owner
        self.settings = settings
        self.wall_ms: Final = wall_ms
        self._has_editor = settings.syncs_settings or settings.syncs_plugins
        self.folder_source = FolderSource(get_linker, folder, settings, wall_ms, ledger)
        self.source: Final = settings.source
        self.intake: Final = FileIntake(in_owner, self.folder_source, settings, wall_ms)
        self._files = AttachmentNodes(self.folder_source, settings, self.intake.modes)
        self.attachments: Final = AttachmentIntake(
            in_owner, self.folder_source, self._files, settings, wall_ms
        )
        self._editor = EditorEntries(settings, self.intake.modes)
        self.editor_files: Final = AttachmentIntake(
            in_owner, self.folder_source, self._editor, settings, wall_ms
        )
        self.folders: Final = ListedFolders(in_owner, self.folder_source, wall_ms)
        self.writes: Final = PlannedWrites(in_owner, self.folder_source, ledger)
        self.namesakes: Final = Namesakes(in_owner, settings, wall_ms)

    def load(self) -> list[BaselineEntry]:
        """Return the stored baseline."""

        def load(store: Connection) -> list[BaselineEntry]:
            convert_agreed_files(store, self.folder_source.folder)
            return read_agreed(store, self.folder_source.folder)

        return self._in_owner(lambda replica: replica.write_store(load))

    def record(self, baseline: Baseline) -> None:
        """Store the baseline's unsaved entries."""
        unsaved, baseline.unsaved = baseline.unsaved, {}
        gone = [key for key, each in unsaved.items() if each is None]
        self.save([*filter(None, unsaved.values())], gone=gone)

    def end_founding(self) -> None:
        """Record that no file is left to read, if the folder has founded its source."""
        if self.settings.is_founding:
            self.namesakes.announce(is_read=True)
            self.update_settings(is_founding=False)

    def save_bases(self, files: Sequence[old_copies.BasedFile]) -> None:
        contents = [(entry.node, base) for entry, base in files if base is not None]
        self.save([entry for entry, _ in files], contents)

    def forget_below(self, folder: str) -> None:
        """Delete the baseline entries of the files in a subfolder."""
        below = [e.node for e in self.load() if e.path.startswith(f"{folder}/")]
        self.save([], gone=below)

    def follow_deletions(self, copies: Mapping[NodeKey, DeletedCopy]) -> None:
        """Apply the edits of visible notes' deleted copies, and trash unedited notes.

        Any edit, even a later one, overrides a deletion; the edits then still apply.
        A new link does too, so no device may see only some of the deletions.
        """

        def delete(replica: Replica) -> None:
            shown, commands = self.folder_source.shown, list[Executable]()
            for key, copy in copies.items():
                if shown.now(replica, key):
                    is_unedited = copy.is_unedited(shown.content(replica, key))
                    commands += [*copy.edits, *[DeleteNode(key)] * is_unedited]
            self.folder_source.write(replica, commands=commands)

        if copies:
            self._in_owner(delete)

    def merge(self, key: NodeKey, edit: Edit, own: Metadata | None = None) -> bool:
        """Merge an edit and `own` metadata into a note; return whether that worked."""
        linker, now_ms = self.folder_source.linker, self.wall_ms()
        return self._in_owner(
            lambda e: Successors(linker(e), now_ms).merge(key, edit, own)
        )

    def read[Answer](self, question: Callable[[Replica], Answer]) -> Answer:
        return self._in_owner(question)

    @property
    def marker_stamp(self) -> MarkerStamp | None:
        """The stored stamp of a shared folder's marker."""
        return self.settings.marker_stamp

    def store_marker_stamp(self, stamp: MarkerStamp) -> None:
        self.update_settings(marker_stamp=stamp)

    def store_inner_mounts(self, mounts: tuple[str, ...]) -> None:
        """Store the subfolders at which disks are mounted, if they have changed."""
        if mounts != self.settings.inner_mounts:
            self.update_settings(inner_mounts=mounts)

    def store_ignored(self, ignored: IgnoredFiles) -> None:
        """Store the record of the ignored files, if it has changed."""
        if ignored.is_unsaved:
            write = partial(
                write_ignore_record, source=self.source, record=ignored.record
            )
            self._in_owner(lambda replica: replica.write_store(write))
            ignored.is_unsaved = False
        if self.ledger is not None:
            self.ledger.note_ignored(has_ignored=bool(ignored.record.by_path))

    def update_settings(self, **changes: object) -> None:
        def update(store: Connection) -> None:
            update_notes_folder(store, self.folder_source.folder, **changes)

        self._in_owner(lambda replica: replica.write_store(update))
        self.settings = replace(self.settings, **changes)

    def erased(self, new: Mapping[str, FileMark]) -> set[str]:
        """Return the `new` files that may be old copies of erased nodes."""

        def find(paths: Sequence[str], replica: Replica) -> list[str]:
            return [path for path in paths if is_old(replica, path, new[path])]

        source, added_ms = self.settings.source, self.settings.added_ms
        is_old = partial(old_copies.may_be_erased, source=source, added_ms=added_ms)
        groups = in_groups([*new], 1_000)
        return {path for e in groups for path in self._in_owner(partial(find, e))}

    def share_settings(self, settings: VaultSettings) -> None:
        """Sync the vault's settings for where new files go to all devices."""
        source, now_ms = self.folder_source.name, self.wall_ms()
        self._in_owner(lambda each: share_settings(each, source, settings, now_ms))

    def all_keys(self) -> list[NodeKey]:
        """Return the nodes that may have a file in the folder."""
        # Load the names now: links can follow a later deletion or rename only if the
        # former names are known.
        self._in_owner(
            lambda e: self.folder_source.linker(e).names.source(self.folder_source.name)
        )
        editor = self._in_owner(self._editor.all_keys) if self._has_editor else []
        return self._in_owner(self.folder_source.shown.all_keys) + editor

    def changed_editor_keys(self) -> list[NodeKey]:
        """Return the keys of changed editor settings, if this device syncs any."""
        return self._in_owner(self._editor.changed_keys) if self._has_editor else []

    def settle_links(self) -> bool:
        """Update one batch of links and edges; return whether more remain."""
        return self._in_owner(
            lambda e: self.folder_source.linker(e).settle(self.wall_ms())
        )

    def nodes(
        self,
        keys: Collection[NodeKey],
        entries: Mapping[NodeKey, BaselineEntry],
        *,
        awaits_links: bool = True,
    ) -> dict[NodeKey, NodeNow | Absence]:
        """Return the state of each of these nodes that is visible or has an entry."""

        def find(replica: Replica) -> dict[NodeKey, NodeNow | Absence] | None:
            now_ms = self.wall_ms()
            if awaits_links and self.folder_source.linker(replica).settle(now_ms):
                return None
            if not replica.is_read_only and (again := needed_again(replica, keys)):
                replica.apply(again, now_ms)
            notes = self.folder_source.shown.states(
                replica, filterfalse(is_editor_key, keys)
            )
            found: dict[NodeKey, NodeNow | Absence] = {
                key: now
                for key in keys
                if (now := notes.get(key) or self._file_now(replica, key))
            }
            others = [key for key in keys if key not in found]
            first_meetings.set_apart(replica, self.folder_source.name, others, now_ms)
            repairs = [e for key in others for e in self._files.repairing(replica, key)]
            for key in filter(original_name, others):
                repairs += self._editor.repairing(replica, key)
            if repairs and replica.may_write:
                replica.apply(repairs, now_ms, UNDO_REQUEST)
            self.folder_source.notes(replica).follow(keys)
            absent = (entries[key] for key in others if key in entries)
            return found | {each.node: self._absence(replica, each) for each in absent}

        while (found := self._in_owner(find)) is None:
            pass  # update links first, interleaved with other work
        return found

    def heirs(self, gone: Collection[NodeKey]) -> dict[NodeKey, NodeKey]:
        """Map each visible successor of these deleted nodes to the one it replaced."""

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
        """Return the nodes that link to any of `keys`."""

        def find(replica: Replica) -> set[NodeKey]:
            return {source for key in keys for _, source in replica.index.sources(key)}

        return self._in_owner(find) if keys else set()

    def written(
        self, keys: Sequence[NodeKey], agreed: Mapping[NodeKey, BaselineEntry]
    ) -> list[RenderedFile]:
        """Render nodes as note files, omitting the nodes that are gone.

        A changed label is first written to where the note had its label: the text or
        the file name. `agreed` are the baseline entries.
        """

        def write(replica: Replica) -> list[RenderedFile]:
            shown, events = self.folder_source.shown, replica.totals.events
            nodes = {key: shown.exported(replica, key) for key in keys}

            def current(key: NodeKey) -> ExportedNode | None:
                """Reread a node, since a new label can change the links in
                other notes.
                """
                is_same = replica.totals.events == events
                return nodes[key] if is_same else shown.exported(replica, key)

            writable = () if replica.is_read_only else keys
            for key in writable:
                if key in agreed and (note := current(key)):
                    self._names(replica).relabel(
                        note, agreed[key], self.folder_source.folder
                    )
            files = adopted(replica, self.folder_source.name, writable)
            if files:
                replica.apply(files, self.wall_ms())
                shown.forget_names()
            notes: list[RenderedFile] = []
            for key, now in shown.states(replica, keys).items():
                if (node := visible_node(replica, key)) and (note := current(key)):
                    content = shown.render(replica, now, note)
                    digest = content_digest(content)
                    time_ms = file_time(node, digest)
                    notes.append(RenderedFile(now, digest, time_ms, content))
            return notes

        return self._in_owner(write)

    def unchanged(self, entries: Sequence[BaselineEntry]) -> list[BaselineEntry]:
        """Return the entries whose nodes match their files, with `state` filled in."""

        def find(replica: Replica) -> list[BaselineEntry]:
            found = ((each, self._state_of(replica, each)) for each in entries)
            return [replace(e, state=state) for e, state in found if state is not None]

        return self._in_owner(find)

    def _state_of(self, replica: Replica, entry: BaselineEntry) -> bytes | None:
        """Return the state of an entry's node; None unless it has that content."""
        if (now := self._now(replica, entry.node)) is None:
            return None
        if now.file is None:
            digest = content_digest(self.folder_source.shown.content(replica, now.key))
        else:
            digest = bytes.fromhex(now.file.hash)
        return now.state if digest == entry.digest else None

    def is_current(self, replica: Replica, entry: BaselineEntry) -> bool:
        return self._state_of(replica, entry) is not None

    def contents(self, notes: Iterable[BaselineEntry]) -> dict[NodeKey, bytes]:
        """Return the content that these notes had at their last sync."""

        def find(replica: Replica) -> dict[NodeKey, bytes]:
            return replica.read_store(
                lambda store: {
                    each.node: read_content(store, self.folder_source.folder, each)
                    or b""
                    for each in notes
                }
            )

        return self._in_owner(find)

    def save(
        self,
        notes: Sequence[BaselineEntry],
        contents: Sequence[tuple[NodeKey, bytes]] = (),
        gone: Sequence[NodeKey] = (),
    ) -> None:
        """Store baseline entries and contents durably; delete the entries in `gone`."""
        if notes or gone:
            self._in_owner(
                lambda replica: self.folder_source.write(
                    replica, notes, contents, gone=gone
                )
            )

    def remove(
        self,
        notes: Sequence[BaselineEntry],
        moved: Mapping[NodeKey, Destination | None],
        stale: Container[NodeKey] = (),
        unread: Mapping[NodeKey, bytes] = MappingProxyType({}),
    ) -> set[NodeKey]:
        """Move the nodes of deleted files to the trash, and delete their entries.

        `moved` has the `RemoveNode.moved_to` of each. Returns the nodes that have
        changed meanwhile, which are not deleted. If the file of such a node is in
        another space, the node stays with a mark, and gets a new file. The files of the
        `stale` nodes had stale saves when they moved, and those of `unread` had edits.
        """

        def deleted(replica: Replica, entry: BaselineEntry) -> tuple[int, ...]:
            if entry.node not in unread or entry.node in stale:
                return ()
            base = self.folder_source.content(replica, entry)
            return deleted_lines(base or b"", unread[entry.node])

        def remove(replica: Replica) -> set[NodeKey]:
            changed: set[NodeKey] = set()
            commands: list[Executable] = []
            departures: dict[NodeKey, Departure] = {}
            for each in notes:
                key, now = each.node, self._now(replica, each.node)
                is_changed = now is not None and now.state != each.state
                said = SaidItem(source=self.folder_source.name, item=each.item)
                if (to := moved[key]) and (version := version_of(replica, key)):
                    is_same = now is not None and not is_changed
                    older = (
                        None
                        if is_same
                        else (each, self.folder_source.content(replica, each))
                    )
                    departure = departures[key] = replace(
                        departure_of(version, self.wall_ms(), older),
                        item=each.item,
                        destination=to,
                        is_stale=key in stale,
                        deleted_lines=deleted(replica, each),
                    )
                    trash = trashing(key, departure, is_shared=replica.is_shared)
                    if is_changed:
                        commands += trash, Revive(key)
                    elif now is not None:
                        commands += said, KeepSubtopics(key), trash
                    elif _is_only_deleted(version.node):
                        commands += Revive(key), trash  # so a late edit follows it
                elif is_changed:
                    changed.add(each.node)
                elif to and now is None:
                    continue
                elif is_editor_key(each.node):
                    commands += self._editor.deleting(
                        replica, each.node, self.wall_ms()
                    )
                else:
                    commands += said, KeepSubtopics(key), DeleteNode(key)
            gone = [each.node for each in notes if each.node not in changed]
            self.folder_source.write(
                replica, gone=gone, commands=commands, departures=departures
            )
            return changed

        return self._in_owner(remove)

    def restore(self, keys: Sequence[NodeKey]) -> list[NodeKey]:
        """Bring nodes back from the trash; return those that are erased or expired."""

        def restore(replica: Replica) -> list[NodeKey]:
            nodes = filter(None, (any_node(replica, key) for key in keys))
            commands: list[Executable] = [
                RestoreNode(e.key) for e in nodes if not is_erased(e)
            ]
            for key in filter(is_editor_key, keys):
                commands += self._editor.deleting(replica, key, None)
            self.folder_source.write(replica, commands=commands)
            return [key for key in keys if self._now(replica, key) is None]

        return self._in_owner(restore) if keys else []

    def rename(
        self,
        notes: Sequence[BaselineEntry],
        planned: Mapping[NodeKey, NodeNow] = MappingProxyType({}),
        with_folder: Collection[NodeKey] = (),
    ) -> None:
        """Give nodes the items of these entries, and update the links to them.

        `planned` are the nodes as a plan saw them. The files of the nodes
        `with_folder` have only followed a folder around them.
        """

        def item_of(replica: Replica, entry: BaselineEntry) -> str | None:
            """Allow for a rename that has arrived since the plan."""
            if (key := entry.node) not in planned:
                return entry.item
            node, former = visible_node(replica, key), planned[key].item
            is_renamed = node and item_in(node.metadata) not in (former, None)
            if not (is_renamed and (now := self._now(replica, key))):
                return entry.item
            follows = key in with_folder
            return item_after_move(now, former, entry.item, with_folder=follows)

        def rename(replica: Replica) -> None:
            items = {e.node: item for e in notes if (item := item_of(replica, e))}
            if shared := _shared_meanwhile(replica, items):
                self.folder_source.write(replica, commands=[*map(Revive, shared)])
            commands = [*self._names(replica).renaming(items, with_folder)]
            # To follow a folder is no edit, so such a node returns to the trash.
            commands += (TrashMoved(e, shared[e]) for e in shared if e in with_folder)
            with self.folder_source.linker(replica).moving(items):
                self.folder_source.write(replica, notes, commands=commands)

        self._in_owner(rename)

    def in_parts(
        self, notes: Sequence[BaselineEntry], size: int
    ) -> list[Sequence[BaselineEntry]]:
        """Split entries into parts for several commits, which then share no shards."""
        if len(notes) > size:
            secret = self._in_owner(lambda replica: replica.keys.shard_secret)
            notes = sorted(notes, key=lambda each: shard_of(secret, each.node))
        return [*in_groups(notes, size)]

    def give_items(self, actions: Sequence[GiveItem]) -> None:
        """Assign nodes their new or first paths within the source."""

        def give(replica: Replica) -> None:
            placed = (each.node for each in actions if each.first is None)
            self.folder_source.linker(replica).newcomers.update(placed)
            self.folder_source.write(
                replica, commands=self._names(replica).giving(actions)
            )

        if actions:
            self._in_owner(give)

    def rename_node(
        self, agreed: BaselineEntry, key: NodeKey, item: str | None
    ) -> BaselineEntry:
        """Pair a file with the node `key` from now on, and give that node `item`.

        Without an item, only the baseline changes.
        """
        state = b"" if is_note(agreed.path) else agreed.state
        renamed = replace(agreed, node=key, item=item or agreed.item, state=state)

        def rename(replica: Replica) -> None:
            content = self.folder_source.content(replica, agreed)
            self.folder_source.write(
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

    def mend_links(self, notes: Sequence[tuple[BaselineEntry, str]]) -> None:
        """Update links to notes that were renamed elsewhere: (entry, new item)."""
        if notes and not self.is_read_only():
            self._in_owner(lambda replica: self._names(replica).mend_links(notes))

    def expect(self, new: Iterable[str], gone: Iterable[str]) -> None:
        """Make links wait for the unread files `new`, and no longer for `gone`."""
        items = self.folder_source.name, [*map(item_at, new)], [*map(item_at, gone)]
        self._in_owner(
            lambda replica: self.folder_source.linker(replica).expected.change(*items)
        )

    def is_read_only(self) -> bool:
        return self._in_owner(lambda replica: replica.is_read_only)

    def _now(self, replica: Replica, key: NodeKey) -> NodeNow | None:
        is_node = not is_editor_key(key)
        note = self.folder_source.shown.now(replica, key) if is_node else None
        return note or self._file_now(replica, key)

    def _file_now(self, replica: Replica, key: NodeKey) -> NodeNow | None:
        return (self._editor if is_editor_key(key) else self._files).now(replica, key)

    def _absence(self, replica: Replica, entry: BaselineEntry) -> Absence:
        node, is_text = any_node(replica, entry.node), is_note(entry.path)
        if node is not None and is_mixture(node):
            is_own = first_meetings.has_own_part(replica, self.settings, node)
            return Absence.MIXED if is_own or not is_text else Absence.DELETED
        is_moved = node is not None and moved_to(node) is not None
        gone = Absence.MOVED if is_moved else Absence.DELETED
        if is_text:
            return gone
        if node is not None and node.deleted_ms is None:
            return Absence.NO_FILE
        files = self._editor if is_editor_key(entry.node) else self._files
        file = files.last_file(replica, entry.node)
        is_seen = file is None or supersedes(file, entry.digest, version_in(entry))
        return gone if is_seen else Absence.UNSEEN

    def _names(self, replica: Replica) -> NewNames:
        return NewNames(
            replica,
            self.folder_source.notes(replica),
            self.folder_source.shown,
            self.wall_ms,
        )


def _shared_meanwhile(
    replica: Replica, items: Mapping[NodeKey, str]
) -> dict[NodeKey, str]:
    """Return the personal nodes that another computer has moved to a shared space, with
    that space, while their files went to the folders of `items` here.
    """
    nodes = filter(None, (any_node(replica, key) for key in items))
    return {
        node.key: space
        for node in nodes
        if (space := moved_to(node))
        if basename(item_in(node.metadata) or "") == basename(items[node.key])
    }


def _is_only_deleted(node: Node) -> bool:
    return node.deleted_ms is not None and not (is_marked(node) or was_moved(node))
