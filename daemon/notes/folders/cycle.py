"""Syncs one folder with the graph: scan, reconcile, guard, apply, record.

Rules of this file:

1. All work that is pending is queued here.
2. If many files are gone at once, nothing is done until the person has answered.
3. After a fault everything is compared anew, as after a kill.
"""

from collections.abc import Callable, Collection, Iterable, Mapping, Sequence, Set
from contextlib import suppress
from functools import partial
from typing import Final

import msgspec
from msgspec.structs import replace

from crdt.graph.records import LAND_KEY
from crdt.ids import NodeKey
from crdt.store.sources.notes_folders import IGNORED, FileMark
from daemon.formats.markdown.notes import is_note
from daemon.notes.folders.apply.applier import PlanApplier
from daemon.notes.folders.apply.empty_folders import EmptyFolders
from daemon.notes.folders.apply.followup import Followup
from daemon.notes.folders.baseline import Baseline
from daemon.notes.folders.disk import ignore_file
from daemon.notes.folders.disk.errors import (
    ERASED,
    NO_FILE,
    PASSING_MS,
    NoteChangedError,
)
from daemon.notes.folders.graph.folder_graph import FolderGraph
from daemon.notes.folders.in_owner import in_groups
from daemon.notes.folders.kinds.attachments import AttachmentHandler
from daemon.notes.folders.kinds.editor_files import EditorFileHandler
from daemon.notes.folders.kinds.file_bytes import FileBytes
from daemon.notes.folders.kinds.handler import FileHandler
from daemon.notes.folders.kinds.notes import NoteHandler
from daemon.notes.folders.marker_check import MarkerCheck
from daemon.notes.folders.note_paths import SyncKind, item_at
from daemon.notes.folders.notes_disk import NotesDisk
from daemon.notes.folders.reconcile.actions import FileAction
from daemon.notes.folders.reconcile.guard import (
    DeletionGuard,
    GoneFiles,
    GuardDecision,
    removals_in,
)
from daemon.notes.folders.reconcile.plan import plan, plan_identities
from daemon.notes.folders.reconcile.states import (
    FileNow,
    FolderNodes,
    Known,
    NodeNow,
    Scanned,
)
from daemon.notes.folders.renamed_files import RenamedFiles
from daemon.notes.folders.scan import FolderScanner
from daemon.notes.folders.transfers import Submit, Transfers
from daemon.notes.foreign_files import CONFLICT_COPY, PLACEHOLDER
from daemon.notes.moving.folder_tree import is_within

_ROUNDS: Final = 8
_WORKER_MS: Final = 100
"""So often the results of the worker are collected, and applied together."""


class CycleDeps(msgspec.Struct, frozen=True):
    """What a cycle needs beside its two sides."""

    store: FileBytes
    submit: Submit
    """Runs a job in the worker, after the earlier ones."""
    awake_ms: Callable[[], int]
    is_read_only: Callable[[], bool]
    """Whether only files can be changed."""
    neighbours: Callable[[], Mapping[str, str]] = dict
    """Returns the folders of other spaces, each with its `RemoveNode.moved_to`."""


class FolderCycle:
    """One folder and the nodes of its source. All methods block."""

    def __init__(self, disk: NotesDisk, graph: FolderGraph, deps: CycleDeps) -> None:
        """Compare nothing yet."""
        self._disk, self._graph, self._deps = disk, graph, deps
        self._baseline = baseline = Baseline()
        self._nodes = FolderNodes()
        self._transfers = transfers = Transfers(deps.submit, disk.discard)
        self._copied = {
            SyncKind.ATTACHMENT: AttachmentHandler(
                disk, graph.attachments, baseline, deps.store, transfers
            ),
            SyncKind.EDITOR: EditorFileHandler(
                disk, graph.editor_files, baseline, deps.store, transfers
            ),
        }
        handlers = dict[SyncKind, FileHandler](self._copied) | {
            SyncKind.NOTE: NoteHandler(disk, graph, baseline),
        }
        self._files = FolderScanner(disk, baseline, handlers, transfers, deps.awake_ms)
        self._renames = RenamedFiles(disk, graph, baseline)
        self._guard = DeletionGuard(baseline, self._files.__contains__)
        self._applier = PlanApplier(disk, graph, baseline, self._nodes, handlers)
        self._writes = self._applier.to_disk
        self._folders = EmptyFolders(disk, graph.folders, baseline)
        self._marker = MarkerCheck(disk, graph)
        self._is_begun = self._must_walk = self._are_folders_due = False
        self._retried_ms = 0
        self._touched: set[NodeKey] = set()
        """Nodes that have to be read again."""
        self._waiting: dict[NodeKey, str] = {}
        """Nodes that are planned for when the file at a path has been read."""
        self._expected: set[str] = set()
        """New files of which the graph was told."""
        self._erased: dict[str, FileNow] = {}
        """Files that were held back, as they were then."""
        self._accepted: set[str] = set()
        self._rejected: list[str] = []
        self._gone_disks: dict[str, bool] = {}
        """Mount points to forget, and whether their files count as deleted."""

    @property
    def baseline(self) -> Baseline:
        """What was agreed on each file; only for reading."""
        return self._baseline

    @property
    def nodes(self) -> FolderNodes:
        """The nodes of the source; only for reading."""
        return self._nodes

    @property
    def inner_mounts(self) -> tuple[str, ...]:
        """The subfolders at which disks are or were mounted."""
        return tuple(sorted(self._disk.mounts.known))

    @property
    def left_out(self) -> dict[str, str]:
        """Files that are not in step, with the reasons."""
        unwritten = self._writes.permissions.failed | dict(
            self._writes.blocked.values()
        )
        return self._files.skipped | unwritten | self._files.left_out

    @property
    def remarks(self) -> Mapping[str, str]:
        """Files that are in step, but have something to mend."""
        notes = self._graph.intake.remarks.by_path
        return {**self._disk.ignore.remarks, **notes, **self._folders.remarks}

    @property
    def marked(self) -> list[str]:
        """The subfolders that it leaves to shared spaces, and no pattern ignores."""
        return self._disk.ignore.rules.marked_only()

    @property
    def notes(self) -> int:
        """How many notes both sides have."""
        return self._baseline.counts[SyncKind.NOTE]

    @property
    def gone(self) -> GoneFiles | None:
        """What is gone on one side, if the person must say what that means."""
        return self._guard.gone

    def waiting(self) -> Set[str] | None:
        """Return the files that are still to be read, None if that is not known yet."""
        return None if self._disk.ignore.is_outdated() else self._files.unread()

    def unread(self) -> list[str]:
        """Return the files that are left out with what was saved in them."""
        reasons = (self._files.skipped | self._files.left_out).items()
        harmless = CONFLICT_COPY, PLACEHOLDER, NO_FILE
        return [path for path, why in reasons if why not in harmless]

    def files_changed(self, paths: Iterable[str]) -> None:
        """Look at some files again."""
        self._files.add(filter(self._files.is_wanted, paths))

    def files_reported(self, paths: Collection[str]) -> None:
        """Look at files that the system reports, and name those that cannot sync."""
        self.files_changed(paths)
        self._must_walk = self._must_walk or self._files.has_obstacle(paths)

    def nodes_changed(self, keys: Iterable[NodeKey]) -> None:
        """Look at some nodes again."""
        self._touched.update(keys)

    def look_again(self) -> None:
        """Compare the marks of all files, in case that a change was not reported."""
        self._must_walk = True

    def answer(self, *, are_deleted: bool) -> None:
        """Say what `gone` means; without a question it means nothing."""
        if self.gone is not None:
            self._guard.answer(are_deleted=are_deleted)

    def answer_erased(self, *, are_deleted: bool) -> None:
        """Delete the files that may be old copies of erased ones, or sync them."""
        held = [path for path, why in self._files.left_out.items() if why == ERASED]
        if are_deleted:
            self._rejected = held
        else:
            self._accepted.update(held)
        self._files.add(held)

    def forget_disk(self, mount: str, *, are_deleted: bool) -> None:
        """Say that a missing disk is gone for good; its files are deleted or return."""
        self._gone_disks[mount] = are_deleted

    def step(self, is_ended: Callable[[], bool] = lambda: False) -> int | None:
        """Bring both sides into step, as far as they have settled.

        Returns in how many milliseconds there is more to do, None if nothing waits.
        Raises `FolderFaultError`, `IgnoreFileError` or a `StoreError`; the next call
        begins anew.
        """
        is_complete = False
        try:
            self._disk.check()
            has_new_rules = self._disk.ignore.follow(self._deps.awake_ms())
            if not self._marker.is_current():
                self.save()
                self._marker.accept()
                self._is_begun = False
            if has_new_rules or not self._is_begun:
                self.save()
                self._begin()
            self._forget_disks()
            self._queue_due()
            for _ in range(_ROUNDS):
                if is_ended() or not self._round():
                    break
            if self._are_folders_due and self.gone is None and not is_ended():
                self._sync_folders([])
            if not self._touched:
                self._transfers.release(lambda job: job.path in self._files)
            self._graph.intake.remarks.update(self._baseline)
            if not self._files.seen:
                self._graph.intake.stale_saves.expire()
            is_complete = True
        finally:
            self._is_begun = is_complete
            if not is_complete:
                # It may be older than what was planned and stored since.
                self._baseline.unsaved = {}
        return self._next_ms()

    def save(self) -> None:
        """Store what is only in memory. Without it the next start takes longer."""
        self._graph.record(self._baseline)

    def cancel_transfers(self) -> None:
        """Drop all jobs of the worker, with their temporary files."""
        self._transfers.release(lambda _: False)

    def _begin(self) -> None:
        """Load the baseline, and compare everything with it."""
        baseline = self._baseline
        baseline.clear()
        self.cancel_transfers()
        self._guard.gone = None
        self._disk.settings.follow(self._graph.share_settings)
        self._graph.join(self._disk)
        for entry in filter(None, map(self._writes.after_kill, self._graph.load())):
            baseline.put(entry, is_stored=True)
            if entry.file != IGNORED and self._disk.is_ignored(entry.path):
                baseline.put(replace(entry, file=IGNORED))
        self.save()  # the rules may change during a stop
        self._disk.remove_leftovers()
        self._files.is_folding = self._disk.is_folding()
        self._writes.permissions.begin()

        keys = {*self._graph.all_keys(), *baseline.entries, *self._nodes.visible}
        self._learn(keys)
        self._waiting = dict.fromkeys(keys, "")
        # A kill may have left open which nodes are still as their files.
        for group in in_groups([e for e in baseline.entries.values() if not e.state]):
            for entry in self._graph.unchanged(group):
                baseline.put(entry)
        self._files.seen.clear()
        self._files.add_settled(self._walk())
        for kind, handler in self._copied.items():
            self._queue(Followup(settled=[*handler.find_lacking(kind)]))

    def _walk(self) -> dict[str, FileMark | None]:
        self._must_walk, self._are_folders_due = False, True
        self._disk.settings.follow(self._graph.share_settings)
        self._touched |= self._writes.try_again()
        self._touched |= self._baseline.keys_at(self._files.left_out)
        for path in self._files.left_out:  # a node may wait for such a file to go
            self._touched.update(e.key for e in self._nodes.with_item(item_at(path)))
        return self._files.walk()

    def _forget_disks(self) -> None:
        mounts = self._disk.mounts
        for mount, are_deleted in [*self._gone_disks.items()]:
            if mount in mounts.missing():
                if not are_deleted:
                    # Like files that were ignored, these come back from the graph.
                    for entry in [*self._baseline.entries.values()]:
                        if is_within(entry.path, mount):
                            self._baseline.put(replace(entry, file=IGNORED))
                    self.save()
                    self._folders.restore()
                mounts.forget(mount)
                self._must_walk = True
            del self._gone_disks[mount]

    def _queue_due(self) -> None:
        """Queue what the worker has finished, what was answered, and retries."""
        for job in self._transfers.take_finished(self._deps.awake_ms()):
            if job.path not in self._files.seen and self._files.is_wanted(job.path):
                self._files.add_settled({job.path: job.mark})
        while self._rejected:
            path = self._rejected.pop()
            with suppress(NoteChangedError):
                self._disk.remove(path, self._erased[path].mark)
        if self._retry_ms() == 0:
            self._retried_ms = self._deps.awake_ms()
            blocked = self._writes.blocked.items()
            self._touched.update(key for key, (_, why) in blocked if why in PASSING_MS)
            paths = [
                at for at, why in self._files.left_out.items() if why in PASSING_MS
            ]
            self._touched |= self._baseline.keys_at(paths)
            self._files.add(paths)

    def _round(self) -> bool:
        """Do the next thing for each file; return whether there was anything to do."""
        if self._must_walk:
            self._files.add(self._walk())
        if self._disk.ignore.is_outdated():
            return False
        files, keys = self._scan()
        self._graph.store_inner_mounts(self.inner_mounts)  # before their files
        if not files and not keys:
            return bool(self._touched)
        if not self._marker.is_current():  # the files may be those of another folder
            self._postpone(files, keys)
            return False

        known = self._known(files, keys)
        apply = partial(self._applier.apply, is_read_only=known.is_read_only)
        if pairing := plan_identities(known, files, keys):
            self._postpone(files, keys)
            self._queue(apply(pairing, files, ()))
            return True
        actions = plan(known, files, keys)
        actions = self._renames.with_moves(actions, self._deps.neighbours)

        removals = removals_in(actions, known, files)
        for key in self._writes.blocked.keys() & self._nodes.absent.keys():
            removals.pop(self._writes.blocked[key][0], None)  # it was allowed before
        now_ms = self._deps.awake_ms()
        decision = self._guard.check(removals, self._files.vanishing(), now_ms)
        if decision is GuardDecision.DEFER:
            deferred = {*removals.values()}
            actions = [each for each in actions if each not in deferred]
            gone = {path: files[path] for path in removals if path in files}
            self._postpone(gone, self._baseline.keys_at(removals))
        elif decision is not GuardDecision.ALLOW:
            self._postpone(files, keys)
            if decision is GuardDecision.RESTORE:
                self._folders.restore()
                self._queue(self._applier.restore(removals.values(), files))
                self._accepted.update(filter(self._disk.has, removals))
            return self.gone is None

        if actions and (self._are_folders_due or self._folders.are_affected(actions)):
            self._sync_folders(actions)
        keys |= self._baseline.keys_at(files)
        self._queue(apply(actions, files, keys), files)
        return decision is GuardDecision.ALLOW or bool(actions)

    def _sync_folders(self, actions: Sequence[FileAction]) -> None:
        # A folder that is gone may be part of a mass deletion.
        is_calm = not self._files.vanishing()
        is_needed = is_calm or self._folders.are_affected(actions)
        if is_needed and not self._disk.ignore.is_outdated():
            is_read_only = self._deps.is_read_only()
            self._folders.sync(actions, is_read_only=is_read_only, may_unlist=is_calm)
            self._are_folders_due = bool(actions) or not is_calm

    def _scan(self) -> tuple[Scanned, set[NodeKey]]:
        """Return the files and the nodes for which to plan now."""
        self._expect()
        touched, self._touched = self._touched, set()
        if LAND_KEY in touched:
            touched.update(self._graph.changed_editor_keys())
            self._are_folders_due = True
        gone, renamed = self._learn(touched)
        # Notes do not name what is in the trash.
        self._touched |= self._graph.linking(gone)
        self._touched |= self._applier.to_graph.name_anew(renamed)
        files = self._files.take()
        due = [key for key, path in self._waiting.items() if path not in self._files]
        keys = set[NodeKey]()
        for key in (*due, *touched):
            entry, node = self._baseline.entries.get(key), self._nodes.visible.get(key)
            path = entry.path if entry else node.item if node else ""
            self._waiting[key] = path
            if path not in self._files:
                del self._waiting[key]
                keys.add(key)
                if entry is not None and path not in files:
                    self._files.recheck(entry)
        return files, keys

    def _expect(self) -> None:
        """Let links wait for new files. Else all devices would make placeholders."""
        new = (
            path for path in self._files.unread() if path not in self._baseline.paths
        )
        paths = {path for path in new if path in self._expected or self._disk.has(path)}
        if paths != self._expected:
            self._graph.expect(paths - self._expected, self._expected - paths)
            self._expected = paths

    def _learn(self, keys: Collection[NodeKey]) -> tuple[list[NodeKey], list[NodeKey]]:
        """Read some nodes; return those that are gone, and those with new names."""
        gone, renamed = list[NodeKey](), list[NodeKey]()
        for group in in_groups([*keys]):
            found = self._graph.nodes(group, self._baseline.entries)
            for key in group:
                before, now = self._nodes.visible.get(key), found.get(key)
                self._nodes.put(key, now)
                if isinstance(now, NodeNow) and now.has_new_name(before):
                    renamed.append(key)
                elif before is not None and not isinstance(now, NodeNow):
                    gone.append(key)
        return gone, renamed

    def _known(self, files: Scanned, keys: Collection[NodeKey]) -> Known:
        baseline, nodes = self._baseline, self._nodes
        notes = {path: file for path, file in files.items() if is_note(path)}
        self._accepted = {e for e in self._accepted if e not in baseline.paths}
        new = {
            path: file
            for path, file in files.items()
            if file and path not in baseline.paths and path not in self._accepted
        }
        erased = self._graph.erased({path: file.mark for path, file in new.items()})
        self._erased |= {path: new[path] for path in erased}
        has_new = any(e in nodes.visible and e not in baseline.entries for e in keys)
        return Known(
            baseline,
            nodes,
            self._disk.is_ignored,
            is_folding=self._files.is_folding,
            is_read_only=self._deps.is_read_only(),
            refused=self._writes.refused,
            likely=self._renames.likely(notes),
            displaced=self._renames.displaced(notes),
            heirs=self._graph.heirs(nodes.absent) if has_new or new else {},
            erased=erased,
            has=self._disk.has,
        )

    def _postpone(self, files: Scanned, keys: Iterable[NodeKey]) -> None:
        self._files.add_again(files)
        self._touched.update(keys)

    def _queue(self, then: Followup, handled: Iterable[str] = ()) -> None:
        for path in handled:
            if path not in then.left_out:
                self._files.left_out.pop(path, None)
        self._files.left_out |= {at: why for at, why in then.left_out.items() if why}
        self._touched |= then.nodes | self._baseline.movable
        self._baseline.movable = set()
        self._waiting |= then.pending
        self._must_walk |= then.must_walk
        self.files_changed(then.changing)
        settled = filter(self._files.is_wanted, then.settled)
        self._files.add_settled({path: self._disk.mark(path) for path in settled})

    def _retry_ms(self) -> int | None:
        """Return when files are tried again whose obstacles pass by themselves."""
        waits = [PASSING_MS[why] for why in self.left_out.values() if why in PASSING_MS]
        passed_ms = self._deps.awake_ms() - self._retried_ms
        return max(0, min(waits) - passed_ms) if waits else None

    def _next_ms(self) -> int | None:
        if self._disk.ignore.is_outdated():
            return ignore_file.SETTLED_MS
        if self.gone is not None:
            return None
        waits = [self._files.next_ms(), _WORKER_MS if self._transfers.pending else None]
        if not any(waits) and (self._touched or self._waiting or self._must_walk):
            return 1
        return min(
            (ms for ms in (*waits, self._retry_ms()) if ms is not None), default=None
        )
