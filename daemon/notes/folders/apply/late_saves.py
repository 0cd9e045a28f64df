"""Takes a file that an editor has saved at a path which its note has left.

Rule: such a file is an edit of that note. So it neither doubles a renamed note, nor
replaces the one that has the path now, nor shares again what has left a shared folder.
"""

from collections.abc import Callable, Sequence
from contextlib import suppress
from functools import partial
from typing import Final

from msgspec.structs import replace

from crdt.graph.records import Node
from crdt.ids import NodeKey
from crdt.read_model.graph_view import any_node
from crdt.read_model.origins import item_key
from crdt.read_model.past.node_past import DAY_MS
from crdt.store.sources.notes_folders import (
    IGNORED,
    UNMARKED,
    BaselineEntry,
    content_digest,
)
from daemon.formats.markdown.notes import is_note
from daemon.notes.folders.apply.followup import Followup
from daemon.notes.folders.baseline import Baseline
from daemon.notes.folders.disk.errors import (
    HELD,
    BlockedFileError,
    NameRefusedError,
    NoteChangedError,
)
from daemon.notes.folders.graph.departures import Edit
from daemon.notes.folders.graph.folder_graph import FolderGraph
from daemon.notes.folders.graph.former_files import closest
from daemon.notes.folders.graph.old_copies import based_file
from daemon.notes.folders.graph.save_base import common_lines
from daemon.notes.folders.note_paths import item_at, numbered_paths
from daemon.notes.folders.notes_disk import NotesDisk
from daemon.notes.folders.plan.states import LateSave, Scanned
from daemon.notes.folders.scan.former_notes import FormerNotes
from daemon.notes.folders.scan.vault_scan import KeptSave, SaveOutcome

type ForwardSave = Callable[[Node, Sequence[bytes], bytes], SaveOutcome]
"""Takes a moved node, the contents that its file had from the newest, and the save.

Without contents, the base of the save is unknown, and it is not merged.
"""


class LateSaves:
    """Takes the saves at former paths in one folder. All methods block."""

    def __init__(self, disk: NotesDisk, graph: FolderGraph, baseline: Baseline) -> None:
        self._disk, self._graph, self._baseline = disk, graph, baseline
        self.former: Final = FormerNotes(graph, baseline)

    @property
    def forwarded(self) -> dict[str, str]:
        """Where the last day's saves went, by their paths. Any thread may ask."""
        since_ms, found = self._graph.wall_ms() - DAY_MS, self.former.forwarded.copy()
        return {path: to for path, (to, ms) in found.items() if ms > since_ms}

    def take(self, saves: Sequence[LateSave], forward: ForwardSave | None) -> Followup:
        """Pass `saves` on to their notes. Only `forward` reaches another space."""
        then = Followup()
        for save in saves:
            there, note, own = self._baseline.at(save.path), save.note, save.note.entry
            if there is None and self._disk.is_held(save.path):
                then.left_out[save.path] = HELD  # it cannot be removed yet
            elif note.node and forward:
                self._forward(save, note.node, forward, then)
            elif own and own.path != save.path and self._merge(save, own):
                then.nodes |= {own.node, (there or own).node}
            elif there is not None:
                self._move_aside(save, there, then)
        return then

    def inherit_bases(self, files: Scanned) -> None:
        """Offer the former texts of personal notes as merge bases for the changed
        `files` of a shared folder.
        """
        if self.former.vault is not None:
            changed = [
                entry
                for path, file in files.items()
                if file and is_note(path) and (entry := self._baseline.at(path))
                if file.digest != entry.digest and entry.file != UNMARKED
            ]
            self._graph.intake.stale_saves.inherit(changed, self.former.overwritten)

    def _merge(self, save: LateSave, entry: BaselineEntry) -> bool:
        """Merge a save into the note that has `entry`; return whether that worked."""
        saved, base = save.content, closest(save.content, save.note.versions())
        lacks_lines = common_lines(base, saved) != base
        is_unsure = lacks_lines and self._may_lack_base(entry.node, save.path)
        edit = Edit(base, saved, is_base_inferred=is_unsure)
        if not self._graph.merge(entry.node, edit):
            return False
        self._clear(save, entry.path)
        return True

    def _forward(
        self, save: LateSave, node: Node, forward: ForwardSave, then: Followup
    ) -> None:
        """Take a new file at the former path of a `node` that is in another space."""
        saved, versions = save.content, save.note.versions()
        if save.note.last_save is not None:
            versions = [*versions, save.note.last_save]
        has_base = saved in versions or not self._may_lack_base(node.key, save.path)
        outcome = forward(node, versions if has_base else (), saved)
        is_copy = saved in versions and node.key not in self.former.kept
        if isinstance(outcome, str):
            self._clear(save, outcome)
            then.nodes.add(node.key)
        elif outcome is KeptSave.ERASED or (outcome is KeptSave.EDIT and not is_copy):
            self._graph.restore([node.key] if outcome is KeptSave.ERASED else [])
            based = based_file(node, save.path, closest(saved, versions))
            self._graph.save_bases([based])
            self._baseline.put(based[0], is_stored=True)
            self.former.kept[node.key] = saved
            then.nodes.add(node.key)

    def _clear(self, save: LateSave, to: str) -> None:
        """Take away the file of a save that the note at the path `to` has got."""
        self.former.forwarded[save.path] = to, self._graph.wall_ms()
        digest = content_digest(save.content)
        if (there := self._baseline.at(save.path)) is None:
            with suppress(NoteChangedError):  # the next round takes the new save
                self._disk.remove(save.path, digest)
            return
        # The file counts as an outdated one of its own note, and is written again.
        outdated = replace(there, file=UNMARKED, digest=digest, state=b"")
        self._graph.save([outdated], [(there.node, save.content)])
        self._baseline.put(outdated, is_stored=True)

    def _move_aside(self, save: LateSave, there: BaselineEntry, then: Followup) -> None:
        """Rename a save over the file of the note `there`, which is written again."""
        aside = next(filter(self._is_unused, numbered_paths(there.path)))
        missing = replace(there, file=IGNORED)  # it is no deletion
        self._graph.save([missing])
        self._baseline.put(missing, is_stored=True)
        try:
            self._disk.move(there.path, aside, content_digest(save.content))
        except BlockedFileError, NameRefusedError:
            return
        except NoteChangedError:
            pass  # the next round takes the new save
        else:  # or the file could count as that note's renamed one
            self._graph.save([], gone=[there.node])
            self._baseline.forget(there.node)
        self.former.note_aside(there.path, save.note, aside)
        then.settled.append(aside)
        then.nodes.add(there.node)

    def _is_unused(self, path: str) -> bool:
        """Whether no file or node has a path, and no note has lately left it."""
        is_known = path in self._baseline.paths or self.former.was_left(path)
        if is_known or self._disk.has(path):
            return False
        find = partial(item_key, source=self._graph.source, item=item_at(path))
        return self._graph.read(lambda replica: replica.read_store(find)) is None

    def _may_lack_base(self, key: NodeKey, path: str) -> bool:
        graph, mark = self._graph, self._disk.mark(path) or UNMARKED
        node = graph.read(partial(any_node, key=key))
        ask = graph.intake.stale_saves.may_lack_base
        return node is None or graph.read(partial(ask, node=node, file=mark))
