"""Takes a file that an editor has saved at a path which its note has left.

Rule: such a file is an edit of that note. So it neither doubles a renamed note, nor
replaces the one that has the path now, nor shares again what has left a shared folder.
"""

from collections.abc import Callable, Iterable, Mapping, Sequence
from contextlib import suppress
from enum import Enum, auto
from functools import partial
from typing import Final

from msgspec.structs import replace

from crdt.graph.origin import item_in, item_tag, moved_to
from crdt.graph.records import Node
from crdt.ids import NodeKey
from crdt.read_model.graph_view import any_node
from crdt.read_model.origins import item_key, trashed_at
from crdt.read_model.past.node_past import DAY_MS
from crdt.replica.replica import Replica
from crdt.store.sources.notes_folders import (
    IGNORED,
    UNMARKED,
    BaselineEntry,
    content_digest,
)
from daemon.formats.markdown.notes import MAX_NOTE_BYTES, is_note
from daemon.notes.folders.baseline import Baseline
from daemon.notes.folders.disk.errors import (
    BlockedFileError,
    NameRefusedError,
    NoteChangedError,
)
from daemon.notes.folders.graph.departures import Edit
from daemon.notes.folders.graph.folder_graph import FolderGraph
from daemon.notes.folders.graph.former_files import (
    closest,
    former_holders,
    last_contents,
)
from daemon.notes.folders.graph.former_spaces import FormerNote, FormerSpaces
from daemon.notes.folders.graph.old_copies import based_file
from daemon.notes.folders.graph.save_base import common_lines
from daemon.notes.folders.graph.stale_saves import LATE_MS
from daemon.notes.folders.match.former_paths import (
    is_late_save,
    is_of_former_note,
    is_save_of,
    resembles,
    resembles_any,
)
from daemon.notes.folders.note_paths import item_at, numbered_paths
from daemon.notes.folders.notes_disk import NotesDisk
from daemon.notes.folders.plan.states import Scanned


class KeptSave(Enum):
    """What a file at the former path of a moved note is, if it stays in its space."""

    EDIT = auto()
    """An edit of the former note."""
    NEW = auto()
    """A note of its own: the successor is gone, or was moved back."""


type SaveOutcome = KeptSave | str
"""A text is the path of the successor that has got the save."""
type ForwardSave = Callable[[Node, Sequence[bytes], bytes], SaveOutcome]
"""Takes a moved node, the contents that its file had from the newest, and the save.

Without contents, the base of the save is unknown, and it is not merged.
"""


class LateSaves:
    """Takes the saves at former paths in one folder. All methods block."""

    def __init__(self, disk: NotesDisk, graph: FolderGraph, baseline: Baseline) -> None:
        self._disk, self._graph, self._baseline = disk, graph, baseline
        self._renamed: dict[str, tuple[NodeKey, int]] = {}
        """The paths that notes have left, with the times."""
        self._recalled: dict[str, list[tuple[NodeKey, int]]] = {}
        """The notes that left paths before the start, by the `item_tag` of these."""
        self._asides: dict[tuple[str, NodeKey], str] = {}
        """Where the last save of a note at a former path was set aside."""
        self.former: Final = FormerSpaces(graph)
        self._paired: set[NodeKey] = set()
        self.new_paths: set[str] = set()
        """The paths to which saves were moved. The caller clears this set."""
        self.held: set[str] = set()
        """The saves that wait until they are closed. The caller clears this set."""
        self._forwarded: dict[str, tuple[str, int]] = {}

    @property
    def forwarded(self) -> dict[str, str]:
        """Where the last day's saves went, by their paths. Any thread may ask."""
        since_ms, found = self._graph.wall_ms() - DAY_MS, [*self._forwarded.items()]
        return {path: to for path, (to, time_ms) in found if time_ms > since_ms}

    def recall(self) -> None:
        """After a start, find the paths that notes have left."""
        since_ms = self._graph.wall_ms() - LATE_MS
        find = partial(former_holders, source=self._graph.source, since_ms=since_ms)
        self._recalled = {
            tag: [(each.key, each.updated_ms) for each in nodes]
            for tag, nodes in self._graph.read(find).items()
        }

    def note_leaving(self, keys: Iterable[NodeKey]) -> None:
        """Record that some notes are about to leave the paths of their files."""
        now_ms, entries = self._graph.wall_ms(), self._baseline.entries
        if new := {
            entries[e].path: (e, now_ms) for e in keys if is_note(entries[e].path)
        }:
            recent = self._renamed.items()
            self._renamed = {at: e for at, e in recent if e[1] > now_ms - LATE_MS} | new

    def take(self, files: Scanned, forward: ForwardSave | None) -> set[NodeKey]:
        """Pass late saves among `files` on to their notes; return the nodes concerned.

        Without `forward`, there is no other space to which a note may have moved.
        """
        known = self._baseline.paths
        saved = [path for path, file in files.items() if file and is_note(path)]
        changed = self._changed(files)
        new = {item_at(path): path for path in saved if path not in known}
        holders = self.former.holders(changed)
        for there in changed:
            self._recall_path(there.path, there.item, there.node, holders[there.node])
        for item, path in new.items():
            self._recall_path(path, item, None, self.former.in_vault(item))
        keys = {
            key
            for path in saved
            if path in self._renamed
            for key in self._take_renamed(path)
        }
        for there in changed:
            for note in holders[there.node]:
                if there.node not in keys:
                    keys.update(self._take_former(there, note))
        return keys or (self._take_moved(new, forward) if new and forward else keys)

    def inherit_bases(self, files: Scanned) -> None:
        """Offer the former texts of personal notes as merge bases for the changed
        `files` of a shared folder.
        """
        if self.former.vault is not None:
            stale_saves = self._graph.intake.stale_saves
            stale_saves.inherit(self._changed(files), self.former.overwritten)

    def _changed(self, files: Scanned) -> list[BaselineEntry]:
        """Return the entries of the notes whose files have changed."""
        return [
            entry
            for path, file in files.items()
            if file and is_note(path) and (entry := self._baseline.at(path))
            if file.digest != entry.digest
            if entry.file != UNMARKED  # else it is inferred, and the file may be older
        ]

    def _recall_path(
        self, path: str, item: str, own: NodeKey | None, notes: Iterable[FormerNote]
    ) -> None:
        """Record which note, other than its `own`, left a path before the start. It may
        have done so as one of the `notes` of another space.
        """
        for key, time_ms in self._recalled.get(item_tag(item), ()):
            if key != own:
                self._renamed.setdefault(path, (key, time_ms))
        for note in notes:
            entry = note.item and self._baseline.at(note.item)
            if entry and entry.node != own:
                self._renamed.setdefault(path, (entry.node, note.time_ms))

    def _versions(self, key: NodeKey, *paths: str) -> list[bytes]:
        """Return a note's `last_contents`, and then those from before its folder was
        shared or unshared. It had one of the `paths` then.
        """
        graph, since_ms = self._graph, self._graph.wall_ms() - LATE_MS
        versions = graph.read(partial(last_contents, key=key))
        read = partial(graph.intake.stale_saves.replaced, node=key, after_ms=since_ms)
        older = graph.read(read) + [
            content
            for path in paths
            for content, _ in self.former.overwritten(path, since_ms)
            if resembles_any(content, versions)
        ]
        return [*versions, *(each for each in reversed(older) if each not in versions)]

    def _take_former(self, there: BaselineEntry, note: FormerNote) -> list[NodeKey]:
        """Set a file aside if it is a save of a `note` that is only in the folder's
        former space.
        """
        heir = self._baseline.at(note.item) if note.item else None
        is_renamed = self._baseline.has_file(self._disk.mark(there.path) or UNMARKED)
        if is_renamed or (heir and heir.node != there.node):
            return []
        saved = self._content(there.path)
        if resembles(saved, self._graph.contents([there])[there.node]):
            return []
        own = self._versions(there.node) if heir else ()  # it may be the very note
        if resembles_any(saved, own) or not resembles_any(saved, note.contents()):
            return []
        self._renamed[there.path] = note.key, note.time_ms  # for its next saves
        return self._move_aside(note.key, there, saved)

    def _take_renamed(self, path: str) -> list[NodeKey]:
        key, time_ms = self._renamed[path]
        graph, there = self._graph, self._baseline.at(path)
        entry, saved = self._baseline.entries.get(key), self._content(path)
        aside = self._asides.get((path, key))
        if entry is None and aside and (entry := self._baseline.at(aside)):
            key = entry.node  # an earlier save has become a note of its own
        if entry is there or time_ms < graph.wall_ms() - LATE_MS:
            return []
        if entry is None:
            return self._set_aside(key, there, saved) if there else []
        own, mark = self._content(entry.path), self._disk.mark(path)
        if not self._disk.has(entry.path) or entry.file.is_renamed(mark):
            return []  # it was renamed back
        if there and there.digest == content_digest(saved):
            return []  # it is the other note's own file
        versions = self._versions(key, entry.path, path)
        held = graph.contents([there])[there.node] if there else b""
        if there and resembles(own, held):
            return []  # the two notes have swapped their names back
        other, is_repeated = held if there else None, path in self._forwarded
        if not is_late_save(saved, versions, other=other, is_repeated=is_repeated):
            return []
        if there is None and self._waits(path):
            return []
        base = closest(saved, versions)
        is_unsure = common_lines(base, saved) != base and self._may_lack_base(key, path)
        if not graph.merge(key, Edit(base, saved, is_base_inferred=is_unsure)):
            return self._set_aside(key, there, saved) if there else []
        self._forwarded[path] = entry.path, graph.wall_ms()
        if there is None:
            self._remove(path, saved)
            return [key]
        # The file counts as an outdated one of its own note, and is written again.
        outdated = replace(
            there, file=UNMARKED, digest=content_digest(saved), state=b""
        )
        graph.save([outdated], [(there.node, saved)])
        self._baseline.put(outdated, is_stored=True)
        return [key, there.node]

    def _set_aside(
        self, key: NodeKey, there: BaselineEntry, saved: bytes
    ) -> list[NodeKey]:
        """Call `_move_aside` if a save is of the note `key`, not of that `there`."""
        versions = self._graph.read(partial(last_contents, key=key))
        held = self._graph.contents([there])[there.node]
        if not is_of_former_note(saved, versions, held):
            return []
        return self._move_aside(key, there, saved)

    def _move_aside(
        self, key: NodeKey, there: BaselineEntry, saved: bytes
    ) -> list[NodeKey]:
        """Rename a file that an editor saved over another note's file, the entry
        `there`. Return that note, whose file is then written again.
        """
        graph = self._graph
        aside = next(filter(self._is_unused, numbered_paths(there.path)))
        graph.save([missing := replace(there, file=IGNORED)], [])  # it is no deletion
        self._baseline.put(missing, is_stored=True)
        try:
            self._disk.move(there.path, aside, content_digest(saved))
        except BlockedFileError, NameRefusedError:
            return []
        except NoteChangedError:
            pass  # the next round takes the new save
        self._renamed[aside] = self._renamed[there.path]
        self._asides[there.path, key] = aside
        self.new_paths.add(aside)
        return [there.node]

    def _is_unused(self, path: str) -> bool:
        """Whether no file or node has a path, and no note has lately left it."""
        if (
            self._disk.has(path)
            or path in self._baseline.paths
            or path in self._renamed
        ):
            return False
        find = partial(item_key, source=self._graph.source, item=item_at(path))
        return self._graph.read(lambda replica: replica.read_store(find)) is None

    def _take_moved(
        self, paths: Mapping[str, str], forward: ForwardSave
    ) -> set[NodeKey]:
        """Take the new files at the `paths`, by item, of notes in other spaces."""
        graph, keys = self._graph, set[NodeKey]()
        for path, node in graph.read(partial(self._former_nodes, paths)).items():
            is_recent = node.updated_ms > graph.wall_ms() - LATE_MS
            if moved_to(node) is None or not is_recent:
                continue
            saved = self._content(path)
            versions = self._versions(node.key, path)
            if node.key in self._baseline.entries or not is_save_of(saved, versions):
                continue
            if self._waits(path):
                continue
            has_base = saved in versions or not self._may_lack_base(node.key, path)
            outcome = forward(node, versions if has_base else (), saved)
            is_copy = saved in versions and node.key not in self._paired
            if isinstance(outcome, str):
                self._forwarded[path] = outcome, graph.wall_ms()
                self._remove(path, saved)
                keys.add(node.key)
            elif outcome is KeptSave.EDIT and not is_copy:
                based = based_file(node, path, closest(saved, versions))
                graph.save_bases([based])
                self._baseline.put(based[0], is_stored=True)
                self._paired.add(node.key)
                keys.add(node.key)
        return keys

    def _former_nodes(
        self, paths: Mapping[str, str], replica: Replica
    ) -> dict[str, Node]:
        """Return the nodes that last had some `paths`, also under a later name."""
        left = ((e, self._renamed[e][0]) for e in paths.values() if e in self._renamed)
        found = {path: node for path, key in left if (node := any_node(replica, key))}
        find = partial(trashed_at, source=self._graph.source, items=[*paths])
        trashed = (e for e in replica.read_store(find) if moved_to(e) is not None)
        return found | {paths[item_in(e.metadata) or ""]: e for e in trashed}

    def _may_lack_base(self, key: NodeKey, path: str) -> bool:
        graph, mark = self._graph, self._disk.mark(path) or UNMARKED
        node = graph.read(partial(any_node, key=key))
        ask = graph.intake.stale_saves.may_lack_base
        return node is None or graph.read(partial(ask, node=node, file=mark))

    def _content(self, path: str) -> bytes:
        return self._disk.contents([path], MAX_NOTE_BYTES).get(path, b"")

    def _waits(self, path: str) -> bool:
        """Whether a save cannot be removed yet, as a program is still writing it."""
        if self._disk.is_held(path):
            self.held.add(path)
        return path in self.held

    def _remove(self, path: str, saved: bytes) -> None:
        with suppress(NoteChangedError):  # the next round takes the new save
            self._disk.remove(path, content_digest(saved))
