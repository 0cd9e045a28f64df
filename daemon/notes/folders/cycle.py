"""The sync cycle of one notes folder: scan, match, plan, apply.

Each round compares three states: the files, their nodes, and the baseline, which is the
last state in which both were equal. A round does only the next action for each file.
For example, if both sides have changed, one round merges the file into its node, and
the next writes the result to the file.

Rules of this file:

1. All pending work is queued here, or in the two scanners.
2. If many files are gone at once, nothing is done until the user has confirmed it.
3. After a fault, everything is compared again from the stored baseline, as after a
   crash.
4. While this device is outside its shared space, nothing that the person does to the
   files is undone. It syncs afterwards, as after a pause.
"""

from collections.abc import Callable, Collection, Iterable, Mapping, Sequence, Set
from contextlib import suppress
from functools import partial
from itertools import filterfalse
from typing import Final

import msgspec
from msgspec.structs import replace

from crdt.graph.records import SHARED_STATE_KEY
from crdt.ids import NodeKey
from crdt.store.sources.notes_folders import IGNORED, FileMark
from daemon.notes.folders.apply.applier import PlanApplier
from daemon.notes.folders.apply.empty_folders import EmptyFolders
from daemon.notes.folders.apply.followup import Followup
from daemon.notes.folders.apply.late_saves import LateSaves
from daemon.notes.folders.baseline import Baseline
from daemon.notes.folders.disk import ignore_file
from daemon.notes.folders.disk.errors import (
    ERASED,
    NO_FILE,
    NOT_FOLLOWED,
    PASSING_MS,
    NoteChangedError,
)
from daemon.notes.folders.graph import joining
from daemon.notes.folders.graph.folder_graph import FolderGraph
from daemon.notes.folders.kinds.attachments import AttachmentHandler
from daemon.notes.folders.kinds.editor_files import EditorFileHandler
from daemon.notes.folders.kinds.file_bytes import FileBytes
from daemon.notes.folders.kinds.handler import FileHandler
from daemon.notes.folders.kinds.notes import NoteHandler
from daemon.notes.folders.match.matcher import match
from daemon.notes.folders.note_paths import SyncKind, item_at
from daemon.notes.folders.notes_disk import NotesDisk
from daemon.notes.folders.plan.actions import (
    FileAction,
    Forget,
    MoveFile,
    RemoveFile,
    RemoveNode,
    WriteFile,
)
from daemon.notes.folders.plan.guard import (
    DeletionGuard,
    GoneFiles,
    GuardDecision,
    removals_in,
)
from daemon.notes.folders.plan.planner import plan, plan_identities
from daemon.notes.folders.plan.states import (
    FileNow,
    FolderNodes,
    Known,
    Scanned,
    Verdicts,
)
from daemon.notes.folders.scan.marker_check import MarkerCheck
from daemon.notes.folders.scan.node_scanner import NodeScanner
from daemon.notes.folders.scan.scanner import FolderScanner
from daemon.notes.folders.scan.vault_scan import FolderActivity, OtherSpaces, VaultScan
from daemon.notes.folders.transfers import Submit, Transfers
from daemon.notes.foreign_files import CONFLICT_COPY, PLACEHOLDER
from daemon.notes.moving.folder_tree import is_within
from daemon.sync.store_and_forward.disk import FolderFaultError

_ROUNDS: Final = 8
_WORKER_MS: Final = 100
"""The interval at which the worker's results are collected and applied together."""
_OTHER_SPACES_MS: Final = 100
"""The interval at which spaces that are opening or closing are checked."""
_BEHIND_MS: Final = 200
"""The interval at which a store that has to catch up with the ledger is checked."""


class CycleDeps(msgspec.Struct, frozen=True):
    """The dependencies of a cycle, other than the disk and the graph."""

    store: FileBytes
    submit: Submit
    """Runs a job in the worker, after the earlier ones."""
    awake_ms: Callable[[], int]
    is_read_only: Callable[[], bool]
    """Whether the graph is read-only, so that only files can be changed."""
    others: OtherSpaces | None = None
    rename_source: Callable[[str], object] = bool
    """Ends this cycle, and starts one for the same folder with another source."""
    is_outside: Callable[[], bool] = bool
    """Whether the shared space has removed this device, or is yet to add it."""


class FolderCycle:
    """Syncs one folder with its nodes in the graph. All methods block."""

    def __init__(self, disk: NotesDisk, graph: FolderGraph, deps: CycleDeps) -> None:
        self._disk, self._graph, self._deps = disk, graph, deps
        self._baseline = baseline = Baseline()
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
        self._scanner = NodeScanner(disk, graph, baseline, self._files)
        self._nodes = self._scanner.nodes
        self._guard = DeletionGuard(baseline, self._files.__contains__)
        self._applier = PlanApplier(disk, graph, baseline, self._nodes, handlers)
        self._writes = self._applier.to_disk
        self._folders = EmptyFolders(disk, graph.folders, baseline)
        self._marker = MarkerCheck(disk, graph)
        self.saves: Final = LateSaves(disk, graph, baseline)
        self.activity: Final = FolderActivity(disk, baseline, deps.awake_ms)
        self._is_begun = self._must_walk = self._are_folders_due = False
        self.is_outside = deps.is_outside()
        self.is_behind, self._may_wait = False, True
        """Whether it waits for changes that its files have, and the store lacks."""
        self.awaits_spaces = False
        """Whether a missing file keeps it waiting for spaces that open or close."""
        self._retried_ms = 0
        self._erased: dict[str, FileNow] = {}
        """Files held back as possible copies of erased notes, as they were then."""
        self._accepted: set[str] = set()
        self._rejected: list[str] = []
        self._gone_disks: dict[str, bool] = {}
        """Mount points to forget, and whether their files count as deleted."""

    @property
    def baseline(self) -> Baseline:
        """The last synced state of each file. Callers must not change it."""
        return self._baseline

    @property
    def nodes(self) -> FolderNodes:
        """The folder's nodes, as last loaded. Callers must not change them."""
        return self._nodes

    @property
    def inner_mounts(self) -> tuple[str, ...]:
        """The subfolders at which disks are or were mounted."""
        return tuple(sorted(self._disk.mounts.known))

    @property
    def left_out(self) -> dict[str, str]:
        """Files that are not in sync, with the reasons."""
        unwritten = self._writes.permissions.failed | dict(
            self._writes.blocked.values()
        )
        links = dict.fromkeys(self._disk.walked.links, NOT_FOLLOWED)
        return links | self._files.skipped | unwritten | self._files.left_out

    @property
    def remarks(self) -> Mapping[str, str]:
        """Files that are in sync, but have a problem that the user should fix."""
        notes = self._graph.intake.remarks.by_path
        return {**self._disk.ignore.remarks, **notes, **self._folders.remarks}

    @property
    def marked(self) -> list[str]:
        """The subfolders that belong to shared spaces, except ignored ones."""
        return self._disk.ignore.rules.marked_only()

    @property
    def notes(self) -> int:
        """The number of notes in the baseline."""
        return self._baseline.counts[SyncKind.NOTE]

    @property
    def gone(self) -> GoneFiles | None:
        """The mass deletion that awaits the user's answer, if there is one."""
        return self._guard.gone

    def waiting(self) -> Set[str] | None:
        """Return the files that are still to be read, None if that is not known yet."""
        return None if self._disk.ignore.is_outdated() else self._files.unread()

    def unread(self) -> list[str]:
        """Return the files that are left out and may have unsynced content."""
        reasons = (self._files.skipped | self._files.left_out).items()
        harmless = CONFLICT_COPY, PLACEHOLDER, NO_FILE
        return [path for path, why in reasons if why not in harmless]

    def is_urgent(self) -> bool:
        """Whether a file has changed, or bulk work is under way."""
        with suppress(FolderFaultError):  # the next step reports it
            return self._scanner.has_more or self._files.has_changes()
        return True

    def files_changed(self, paths: Iterable[str]) -> None:
        """Queue files to be checked again."""
        self._files.add(filter(self._files.is_wanted, paths))

    def files_reported(self, paths: Collection[str]) -> None:
        """Queue files from the watcher; scan fully if one of them cannot sync."""
        rules, ignored = self._disk.ignore.rules, self._disk.ignored
        for path in paths:
            if rules.ignores(path) or rules.pattern_for(path, is_folder=True):
                ignored.note(path)
        self.files_changed(paths)
        self._must_walk = self._must_walk or self._files.has_obstacle(paths)

    def nodes_changed(self, keys: Iterable[NodeKey]) -> None:
        """Queue nodes to be reloaded."""
        self._scanner.touched.update(keys)

    def look_again(self) -> None:
        """Request a full scan, in case a change was not reported."""
        self._must_walk = True

    def hurry(self) -> None:
        """Request a full scan that also reads the files that keep changing."""
        self.look_again()
        self._files.hurry()

    def answer(self, *, are_deleted: bool) -> None:
        """Confirm or reject the pending mass deletion, if there is one."""
        if self.gone is not None:
            self._guard.answer(are_deleted=are_deleted)

    def answer_erased(self, *, are_deleted: bool) -> None:
        """Delete, or else sync, the files that may be old copies of erased notes."""
        held = [path for path, why in self._files.left_out.items() if why == ERASED]
        if are_deleted:
            self._rejected = held
        else:
            self._accepted.update(held)
            for key in self._baseline.keys_at(held):  # the file is a new one now
                self._baseline.forget(key)
                self._scanner.touched.add(key)
            self.save()
        self._files.add(held)

    def stop_waiting(self) -> None:
        """Go on without the changes of other devices, if it waits for them."""
        self._may_wait &= not self.is_behind

    def share_withheld(self) -> None:
        """Sync the files that were ignored, and that no pattern covers any more."""
        self._disk.ignored.allow()
        self._is_begun = False

    def forget_disk(self, mount: str, *, are_deleted: bool) -> None:
        """Give up on a missing disk: its files are deleted, or else written again."""
        self._gone_disks[mount] = are_deleted

    def step(self, is_ended: Callable[[], bool] = lambda: False) -> int | None:
        """Sync everything that has settled, in up to `_ROUNDS` rounds.

        Returns the milliseconds until the next call is due, or None if nothing is
        pending. Raises `FolderFaultError`, `IgnoreFileError` or a `StoreError`; the
        next call then starts again from the stored baseline.
        """
        if self._awaits_namesakes():
            return _OTHER_SPACES_MS
        if self.is_outside != self._deps.is_outside():
            self.is_outside, self._is_begun = not self.is_outside, False
        is_complete = False
        try:
            inode = self._disk.check()
            if self._graph.ledger is not None:
                self._graph.ledger.inode = inode
            self.is_behind = self._may_wait and joining.waits_for_changes(self._graph)
            if self.is_behind:
                return _BEHIND_MS
            has_new_rules = self._disk.ignore.follow(self._deps.awake_ms())
            if not self._marker.is_current():
                self.save()
                self._marker.accept()
                self._is_begun = False
            if has_new_rules or not self._is_begun:
                self.save()
                self._graph.intake.correct_times()
                self._begin()
            self._forget_disks()
            self._queue_due()
            for _ in range(_ROUNDS):
                if is_ended() or not self._round() or self._scanner.has_more:
                    break
            is_cut_short = is_ended() or self._scanner.has_more
            if self._are_folders_due and self.gone is None and not is_cut_short:
                self._sync_folders([])
            if not self._scanner.touched:
                self._transfers.release(lambda job: job.path in self._files)
            self._graph.intake.remarks.update(self._baseline, self._nodes.visible)
            if not self._files.seen:
                self._graph.intake.stale_saves.expire()
            if self.waiting() == set():
                self._graph.end_founding()
            is_complete = True
        finally:
            self._is_begun = is_complete
            if not is_complete:
                # Discard unsaved entries: they may be older than what was stored since.
                self._baseline.unsaved = {}
        return self._next_ms()

    def save(self) -> None:
        """Store the baseline's unsaved entries, which makes the next start faster."""
        self._graph.record(self._baseline)
        if self._is_begun and (ledger := self._graph.ledger) and ledger.is_due():
            ledger.follow(lambda _: self._graph.load())

    def cancel_transfers(self) -> None:
        """Drop all jobs of the worker, with their temporary files."""
        self._transfers.release(lambda _: False)

    def _awaits_namesakes(self) -> bool:
        """Part this folder from unlike ones of its name; return whether it waits."""
        namesakes = self._graph.namesakes
        if SHARED_STATE_KEY in self._scanner.touched or not self._is_begun:
            namesakes.compare()
        namesakes.move(self._scanner.touched)
        if namesakes.new_source is None:
            return namesakes.is_waiting
        self._folders.restore()
        self._deps.rename_source(namesakes.new_source)
        return True

    def _begin(self) -> None:
        """Load the baseline, recover interrupted writes, and compare everything."""
        baseline = self._baseline
        baseline.clear()
        self.cancel_transfers()
        self._guard.gone = None
        self._disk.settings.follow(self._graph.share_settings)
        self._withhold_unknown()
        joining.join(self._graph, self._disk, self._vault().elsewhere)
        stored = self._graph.load()
        # If only the ignore rules have changed, the ledger and the nodes are current.
        is_running = self._is_begun
        if self._graph.ledger is not None and not is_running:
            recover = partial(self._graph.writes.recover, stored)
            stored = [*self._graph.ledger.follow(recover)]
        for entry in filter(None, map(self._writes.after_kill, stored)):
            baseline.put(entry, is_stored=True)
            if entry.file != IGNORED and self._disk.is_ignored(entry.path):
                baseline.put(replace(entry, file=IGNORED))
        self.save()  # the ignore rules may change while the daemon is stopped
        self.saves.former.recall()
        changed = self._walk()
        self._disk.remove_leftovers()
        self._files.is_folding = self._disk.is_folding()
        self._writes.permissions.begin()

        self._scanner.begin(is_current=is_running)
        self._files.seen.clear()
        self._files.add_settled(changed)
        for kind, handler in self._copied.items():
            self._queue(Followup(settled=[*handler.find_lacking(kind)]))

    def _withhold_unknown(self) -> None:
        """After a restore, withhold the files that the space lacks: they may have been
        ignored before.
        """
        ignored = self._disk.ignored
        if not ignored.record.is_outdated:
            return
        last = self._graph.ledger.last if self._graph.ledger else None
        if self._disk.ignore.rules.has_patterns or (last and last.has_ignored):
            for path in joining.unknown_files(self._graph, self._disk):
                ignored.note(path)
        ignored.record.is_outdated, ignored.is_unsaved = False, True

    def _walk(self) -> dict[str, FileMark | None]:
        self._must_walk, self._are_folders_due = False, True
        self._disk.settings.follow(self._graph.share_settings)
        self._scanner.touched |= self._writes.try_again()
        self._scanner.touched |= self._baseline.keys_at(self._files.left_out)
        for path in self._files.left_out:  # a node may be waiting for this path
            self._scanner.touched.update(
                e.key for e in self._nodes.with_item(item_at(path))
            )
        changed, disk = self._files.walk(), self._disk
        disk.ignored.update(
            disk.walked.ignored, disk.walked.entered, self._graph.wall_ms()
        )
        return changed

    def _forget_disks(self) -> None:
        mounts = self._disk.mounts
        for mount, are_deleted in [*self._gone_disks.items()]:
            if mount in mounts.missing():
                if not are_deleted:
                    # Treat them as formerly ignored files, which are restored from the
                    # graph.
                    for entry in [*self._baseline.entries.values()]:
                        if is_within(entry.path, mount):
                            self._baseline.put(replace(entry, file=IGNORED))
                    self.save()
                    self._folders.restore()
                mounts.forget(mount)
                self._must_walk = True
            del self._gone_disks[mount]

    def _queue_due(self) -> None:
        """Queue the worker's finished jobs, the user's answers, and due retries."""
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
            self._scanner.touched.update(
                key for key, (_, why) in blocked if why in PASSING_MS
            )
            paths = [
                at for at, why in self._files.left_out.items() if why in PASSING_MS
            ]
            self._scanner.touched |= self._baseline.keys_at(paths)
            self._files.add(paths)

    def _round(self) -> bool:
        """Run the four stages once; return whether there was anything to do."""
        if self._must_walk:
            self._files.add(self._walk())
        if self._disk.ignore.is_outdated() or self._awaits_other_spaces():
            return False
        self._are_folders_due |= SHARED_STATE_KEY in self._scanner.touched
        files, keys = self._scanner.take(self._applier.to_graph.name_anew)
        self._graph.store_inner_mounts(self.inner_mounts)  # before their files
        self._graph.store_ignored(self._disk.ignored)
        if not files and not keys:
            return bool(self._scanner.touched)
        if not self._marker.is_current():  # the folder may have been replaced
            self._postpone(files, keys)
            return False

        vault = self._vault()
        verdicts = self._match(files, vault)
        if self._awaits_renames(files, keys, verdicts) or self._take_late_saves(
            files, keys, verdicts
        ):
            return True
        known = self._known(files, keys, verdicts, vault)
        self.is_outside |= self._deps.is_outside()  # that may be why it is read-only
        if pairing := plan_identities(known, files, keys):
            self._postpone(files, keys)
            self.activity.record(pairing, {})
            self._queue(
                self._applier.apply(pairing, files, (), is_read_only=known.is_read_only)
            )
            return True
        actions = plan(known, files, keys)
        if self.is_outside:
            actions = [*filterfalse(_is_for_missing_file, actions)]

        removals = removals_in(actions, known, files)
        for key in self._writes.blocked.keys() & self._nodes.absent.keys():
            removals.pop(self._writes.blocked[key][0], None)  # already allowed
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

        self._apply(actions, files, keys, is_read_only=known.is_read_only)
        return decision is GuardDecision.ALLOW or bool(actions)

    def _vault(self) -> VaultScan:
        past = self.activity, self.saves.former
        return VaultScan(self._disk, self._graph, *past, self._deps.others)

    def _awaits_other_spaces(self) -> bool:
        """Whether a missing file may be in the folder of a space that is not open."""
        others = self._deps.others
        return bool(others and not others.are_settled() and self._files.vanishing())

    def _apply(
        self,
        actions: Sequence[FileAction],
        files: Scanned,
        keys: set[NodeKey],
        *,
        is_read_only: bool,
    ) -> None:
        if actions and (self._are_folders_due or self._folders.are_affected(actions)):
            self._sync_folders(actions)
        keys |= self._baseline.keys_at(files)
        actions, keys = self._scanner.ration(actions, keys)
        self.activity.record(actions, files)
        leaving = MoveFile, RemoveFile, RemoveNode
        left = (each.node for each in actions if isinstance(each, leaving))
        self.saves.former.note_leaving(left)
        then = self._applier.apply(actions, files, keys, is_read_only=is_read_only)
        self._queue(then, files)
        held = (path for path, why in then.left_out.items() if why == ERASED)
        self._erased |= {path: file for path in held if (file := files.get(path))}

    def _match(self, files: Scanned, vault: VaultScan) -> Verdicts:
        if self._deps.is_read_only():
            return Verdicts()
        is_ignored = self._disk.is_ignored
        synced = {at: e for at, e in files.items() if e or not is_ignored(at)}
        return match(self._baseline, synced, vault)

    def _awaits_renames(
        self, files: Scanned, keys: set[NodeKey], verdicts: Verdicts
    ) -> bool:
        """Postpone a round if its replaced files have new paths that are unread."""
        inodes = verdicts.replaced
        if is_early := bool(inodes) and self._files.finds_renamed(inodes, files):
            self._postpone(files, keys)
        return is_early

    def _take_late_saves(
        self, files: Scanned, keys: set[NodeKey], verdicts: Verdicts
    ) -> bool:
        """Take the saves at former paths of notes. If there are any, queue the
        `files` and `keys` for the next round, and return True.
        """
        self.saves.inherit_bases(files)
        forward = self._deps.others.forward_save if self._deps.others else None
        then = self.saves.take(verdicts.late_saves, forward)
        if not (then.nodes or then.left_out):
            return False
        then.nodes |= keys
        then.settled += (path for path in files if path not in then.left_out)
        self._queue(then)
        return True

    def _sync_folders(self, actions: Sequence[FileAction]) -> None:
        # A missing folder may be part of a mass deletion, so unlist none while files
        # are vanishing.
        is_calm = not self._files.vanishing()
        is_needed = is_calm or self._folders.are_affected(actions)
        if is_needed and not (self.is_outside or self._disk.ignore.is_outdated()):
            is_read_only = self._deps.is_read_only()
            self._folders.sync(actions, is_read_only=is_read_only, may_unlist=is_calm)
            self._are_folders_due = bool(actions) or not is_calm

    def _known(
        self,
        files: Scanned,
        keys: Collection[NodeKey],
        verdicts: Verdicts,
        vault: VaultScan,
    ) -> Known:
        baseline, nodes = self._baseline, self._nodes
        self._accepted = {e for e in self._accepted if e not in baseline.paths}
        new = {
            path: file
            for path, file in files.items()
            if file and path not in baseline.paths and path not in self._accepted
        }
        marks = {path: file.mark for path, file in new.items()}
        unknown = {at: e for at, e in marks.items() if not nodes.with_item(item_at(at))}
        erased = self._graph.erased(marks) | vault.erased(unknown)
        has_new = any(e in nodes.visible and e not in baseline.entries for e in keys)
        return Known(
            baseline,
            nodes,
            self._disk.is_ignored,
            is_folding=self._files.is_folding,
            is_read_only=self._deps.is_read_only(),
            refused=self._writes.refused,
            verdicts=verdicts,
            visited=vault.visited() if verdicts.renamed or nodes.absent else {},
            heirs=self._graph.heirs(nodes.absent) if has_new or new else {},
            erased=erased,
            has=self._disk.has,
        )

    def _postpone(self, files: Scanned, keys: Iterable[NodeKey]) -> None:
        self._files.add_again(files)
        self._scanner.touched.update(keys)

    def _queue(self, then: Followup, handled: Iterable[str] = ()) -> None:
        for path in handled:
            if path not in then.left_out:
                self._files.left_out.pop(path, None)
        self._files.left_out |= {at: why for at, why in then.left_out.items() if why}
        self._scanner.touched |= then.nodes | self._baseline.movable
        self._baseline.movable = set()
        self._scanner.waiting |= dict.fromkeys(then.replan, "") | then.pending
        self._must_walk |= then.must_walk
        self.files_changed(then.changing)
        settled = filter(self._files.is_wanted, then.settled)
        self._files.add_settled({path: self._disk.mark(path) for path in settled})

    def _retry_ms(self) -> int | None:
        """Return the time until files with a temporary problem are retried."""
        waits = [PASSING_MS[why] for why in self.left_out.values() if why in PASSING_MS]
        passed_ms = self._deps.awake_ms() - self._retried_ms
        return max(0, min(waits) - passed_ms) if waits else None

    def _next_ms(self) -> int | None:
        self.awaits_spaces = self._awaits_other_spaces()
        if self._disk.ignore.is_outdated():
            return ignore_file.SETTLED_MS
        if self.gone is not None:
            return None
        if self.awaits_spaces:
            return _OTHER_SPACES_MS
        if self._scanner.has_more:
            return 1
        waits = [self._files.next_ms(), _WORKER_MS if self._transfers.pending else None]
        if not any(waits) and (
            self._scanner.touched or self._scanner.waiting or self._must_walk
        ):
            return 1
        return min(
            (ms for ms in (*waits, self._retry_ms()) if ms is not None), default=None
        )


def _is_for_missing_file(action: FileAction) -> bool:
    return isinstance(action, WriteFile | Forget) and action.is_gone
