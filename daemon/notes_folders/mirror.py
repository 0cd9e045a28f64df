"""Keeps one folder and the graph in step, one `step` at a time.

Rules of this file:

1. Only `file_writes` changes files, and only `file_reads` takes them into the graph.
2. A file that is still being written is looked at again later.
3. If many notes are gone at once, nothing is done until the person has answered.
4. After a fault everything is compared anew, as after a kill.
5. That a path is free is stored before another note gets it.
6. If a file is not as expected, all are looked at first: it may be another note, and
   the system has not told yet that this has a new name.
"""

from collections.abc import (
    Callable,
    Collection,
    Iterable,
    Mapping,
    Sequence,
    Set,
)
from typing import Final

from crdt.ids import NodeKey
from crdt.store.sources.notes_folders import (
    UNMARKED,
    AgreedNote,
    FileMark,
    content_digest,
)
from daemon.notes_folders.agreements import Agreements, changed
from daemon.notes_folders.changed_files import ChangedFiles
from daemon.notes_folders.disk.errors import HELD, HELD_MS, READ_ONLY
from daemon.notes_folders.disk.ignore_file import SETTLED_MS
from daemon.notes_folders.file_reads import FileReads
from daemon.notes_folders.file_writes import FileWrites
from daemon.notes_folders.graph.new_files import NewFiles
from daemon.notes_folders.graph.notes_graph import NotesGraph
from daemon.notes_folders.ignored_notes import IgnoredNotes
from daemon.notes_folders.in_owner import in_groups
from daemon.notes_folders.note_paths import (
    follow_case,
    is_kept_note,
)
from daemon.notes_folders.notes_disk import NotesDisk
from daemon.notes_folders.planning import (
    FileNow,
    Forget,
    GiveItem,
    Known,
    MoveFile,
    NodeNow,
    NodeRenamed,
    NoteAction,
    NoteMoved,
    NoteSame,
    RemoveFile,
    RemoveNode,
    TakeFile,
    WriteFile,
    plan,
)
from daemon.notes_folders.renamed_files import RenamedFiles
from daemon.sources.foreign_files import CONFLICT_COPY, PLACEHOLDER
from daemon.sources.vanishing import GoneNotes, Question

_FREEING: Final = (MoveFile, NoteMoved, RemoveFile, Forget)
"""After these actions another note may get the path."""
_ROUNDS: Final = 8
_EMPTY: Final = content_digest(b"")


class Mirror:
    """One folder and the nodes of its source. All methods block."""

    def __init__(
        self,
        disk: NotesDisk,
        graph: NotesGraph,
        awake_ms: Callable[[], int],
        is_read_only: Callable[[], bool] = bool,
    ) -> None:
        """Compare nothing yet. While it `is_read_only`, only files are changed."""
        self._is_read_only = is_read_only
        self._disk = disk
        self._graph = graph
        self._awake_ms = awake_ms
        self._is_begun = self._must_look = self._is_folding = False
        self._agreed = Agreements(graph)
        self._nodes: dict[NodeKey, NodeNow] = {}
        self._parting: set[NodeKey] = set()
        self._files = ChangedFiles(disk, self._agreed.mark_at, awake_ms)
        self._writes = FileWrites(disk, graph, self._agreed, self._files)
        self._reads = FileReads(disk, graph, self._agreed, self._files)
        self._ignored = IgnoredNotes(disk, self._agreed, self._files)
        self._new = NewFiles(disk, graph)
        self._renames = RenamedFiles(disk, graph)
        self._question = Question(awake_ms, self._is_waiting)
        self._passed: dict[str, str] = {}
        """Files and folders of any kind that are not even read, with the reasons."""

    @property
    def left_out(self) -> dict[str, str]:
        """Files that are not in step, with the reasons."""
        unwritten = self._writes.permissions.failed | dict(
            self._writes.blocked.values()
        )
        return self._passed | unwritten | self._reads.refused

    @property
    def remarks(self) -> Mapping[str, str]:
        """Notes that are in step, but have something to mend."""
        return self._graph.intake.remarks.by_path

    @property
    def notes(self) -> int:
        """How many notes both sides have."""
        return len(self._agreed.notes)

    @property
    def gone(self) -> GoneNotes | None:
        """What is gone on one side, if the person must say what that means."""
        return self._question.gone

    def waiting(self) -> Set[str] | None:
        """Return the files that are still to be read, None if that is not known yet."""
        return None if self._disk.ignore.is_outdated() else self._files.seen.keys()

    def unread(self) -> list[str]:
        """Return the files that are left out with what was saved in them."""
        reasons = (self._passed | self._reads.refused).items()
        return [at for at, why in reasons if why not in (CONFLICT_COPY, PLACEHOLDER)]

    def files_changed(self, paths: Iterable[str]) -> None:
        """Look at some files again; other paths than those of notes do not matter."""
        paths = [*paths]
        self._new.report(paths)
        for path in filter(self._is_kept, paths):
            self._reads.refused.pop(path, None)  # if it is still so, it is found again
            self._files.add([path])

    def nodes_changed(self, keys: Iterable[NodeKey]) -> None:
        """Look at some nodes again."""
        self._agreed.touched.update(keys)

    def answer(self, *, are_deleted: bool) -> None:
        """Say what `gone` means: the notes were deleted, or they shall come back."""
        self._question.answer(are_deleted=are_deleted)

    def step(self, is_ended: Callable[[], bool] = lambda: False) -> int | None:
        """Bring both sides into step, as far as they have settled.

        Returns in how many milliseconds the next file will have, None if none waits.
        Raises `FolderFaultError`, `IgnoreFileError` or a `StoreError`; the next call
        begins anew.
        """
        is_complete = False
        try:
            self._disk.check()
            if self._disk.ignore.follow(self._awake_ms()) or not self._is_begun:
                self.save()
                self._begin()
            self._try_held_files()
            for _ in range(_ROUNDS):
                if is_ended() or not self._round():
                    break
            self._graph.intake.remarks.update(self._agreed.notes)
            if not self._files.seen:
                self._graph.intake.stale_saves.expire()
            is_complete = True
        finally:
            self._is_begun = is_complete
            if not is_complete:
                # It may be older than what was planned and stored since.
                self._agreed.unsaved = {}
        return self._next_ms()

    def look_again(self) -> None:
        """Compare the marks of all files, in case that a change was not reported."""
        self._must_look = True

    def _look_at_all(self) -> None:
        self._must_look = False
        self._follow_settings()
        found = self._scan()
        for path, mark in found.items():
            key = self._agreed.paths.get(path)
            if key is None or not mark.proves(self._agreed.notes[key].file):
                self._files.add([path])
        self.files_changed(path for path in self._agreed.paths if path not in found)

    def save(self) -> None:
        """Store what is only in memory. Without it the next start takes longer."""
        self._agreed.save()

    def _begin(self) -> None:
        """Learn what was agreed, and compare everything with it."""
        self._agreed.clear()
        self._question.gone = None
        self._follow_settings()
        self._graph.join(self._disk)
        for each in self._graph.agreed():
            known = self._writes.after_kill(each)
            if known is not None:
                self._agreed.agree(known)
        self._ignored.mark()
        self._disk.remove_leftovers()
        self._is_folding = self._disk.is_folding()
        self._writes.permissions.begin()
        self._nodes = {each.key: each for each in self._graph.all_nodes()}
        # A kill may have left open which nodes are still as their files.
        for notes in in_groups([e for e in self._agreed.notes.values() if not e.state]):
            for each in self._graph.unchanged(notes):
                self._agreed.note(each)
        self._agreed.touched = {*self._nodes, *self._agreed.notes}
        found = self._scan()
        marks = {
            path: self._agreed.notes[key].file
            for path, key in self._agreed.paths.items()
            if path not in self._ignored
        }
        paths = [
            path
            for path, mark in (marks | found).items()
            if not (path in found and mark.proves(marks.get(path)))
        ]
        self._files.seen.clear()
        self._must_look = False
        self._files.add_settled({path: found.get(path) for path in paths})

    def _follow_settings(self) -> None:
        self._disk.settings.follow(self._graph.share_settings)

    def _scan(self) -> dict[str, FileMark]:
        """Return the marks of all notes; name second versions of other programs."""
        self._writes.try_again()
        passed: dict[str, str] = {}
        paths: list[str] = []

        def is_kept(path: str) -> bool:
            paths.append(path)
            return self._is_kept(path)

        found = self._disk.scan(is_kept, passed)
        self._new.scanned(paths, self._agreed.paths)
        self._passed = {at: why for at, why in passed.items() if at not in found}
        self._reads.refused = {
            at: why for at, why in self._reads.refused.items() if at in found
        }
        return found

    def _is_kept(self, path: str) -> bool:
        """Whether a file is a note; one stays so if other rules have made it one."""
        is_note = path in self._agreed.paths or is_kept_note(path)
        return is_note and path not in self._ignored

    def _round(self) -> bool:
        """Do the next thing for each note; return whether there was anything to do."""
        if self._must_look or self._writes.is_surprised:
            self._look_at_all()
        if self._disk.ignore.is_outdated():
            return False
        self._new.pass_on(self._agreed.paths, self._files)
        touched, self._agreed.touched = self._agreed.touched, set()
        self._learn(touched)
        files = self._files.take(self._agreed.paths)
        if self._is_folding:
            follow_case(files, self._agreed.paths, self._disk.is_listed)
        self._reads.refused |= self._files.left_out
        self._files.left_out.clear()
        waiting = set(filter(self._is_waiting, touched))
        self._agreed.touched |= waiting
        touched -= waiting
        if not files and not touched:
            return False
        if self._finds_leaving(files) or self._follow_displaced(files):
            self._agreed.touched |= touched
            self._files.add_again(files)
            return True
        actions = plan(self._known(files), files, touched)
        renamed = [e for e in actions if isinstance(e, NodeRenamed | GiveItem)]
        actions = [] if renamed else self._ignored.allowed(actions, files, self._nodes)
        unread: list[TakeFile] = []
        if self._is_read_only():
            unread = [each for each in actions if isinstance(each, TakeFile)]
            actions = [each for each in actions if not isinstance(each, TakeFile)]
        emptied = self._emptied(actions, files)
        if renamed or not self._may_remove(actions, emptied):
            self._nodes_renamed(renamed)
            self._agreed.touched |= touched
            self._files.add_again(files)
            return self.gone is None
        self._reads.refused = {
            at: e for at, e in self._reads.refused.items() if at not in files
        }
        self._carry_out(actions, touched, files)
        self._leave_out(unread, files)
        return True

    def _leave_out(
        self, unread: Sequence[TakeFile], files: Mapping[str, FileNow | None]
    ) -> None:
        """Report files that may not be taken, unless they are equal to their notes."""
        met: list[AgreedNote] = []
        for each in unread:
            self._reads.refused[each.path] = READ_ONLY
            node = None if each.node is None else self._nodes.get(each.node)
            if node is not None and (file := files.get(each.path)) is not None:
                # So the note is written when the file has made way.
                self._writes.blocked[node.key] = each.path, READ_ONLY
                state = file.mark, file.digest, b""
                met.append(AgreedNote(node.key, node.item, each.path, *state))
        for group in in_groups(met):
            for note in self._graph.unchanged(group):
                del self._reads.refused[note.path], self._writes.blocked[note.node]
                self._agreed.note(note)

    def _known(self, files: Mapping[str, FileNow | None]) -> Known:
        return Known(
            self._agreed.notes,
            self._nodes,
            self._agreed.paths,
            self._is_folding,
            self._writes.refused,
            self._renames.likely(files, self._agreed.notes, self._agreed.paths),
            self._renames.heirs(self._agreed.notes, self._nodes),
            self._parting,
            self._is_read_only(),
        )

    def _finds_leaving(self, files: Mapping[str, FileNow | None]) -> bool:
        """Look at notes that some new files were; return if there are any.

        The news that a file has left its old name may come later.
        """
        known = self._agreed.paths
        new = {
            file.mark.inode for at, file in files.items() if file and at not in known
        }
        left = [
            note.path
            for note in (self._agreed.notes.values() if new else ())
            if note.file.inode in new
            and not (note.path in files or note.path in self._reads.refused)
            and not self._disk.has(note.path)
        ]
        self._files.add(left)
        return bool(left)

    def _follow_displaced(self, files: Mapping[str, FileNow | None]) -> bool:
        """Follow notes whose old names other files have; return if there are any."""
        if self._is_read_only():
            return False
        moved = self._renames.displaced(
            files, self._agreed.notes, self._agreed.paths, self._nodes
        )
        if moved:
            self._files_moved(moved, files)
            self.save()
        return bool(moved)

    def _is_waiting(self, key: NodeKey) -> bool:
        return self._place_of(key) in self._files

    def _place_of(self, key: NodeKey) -> str | None:
        """Return where the note of a node is, or would be."""
        if key in self._agreed.notes:
            return self._agreed.notes[key].path
        return self._nodes[key].item if key in self._nodes else None

    def _learn(self, touched: set[NodeKey]) -> None:
        """Ask the graph how some nodes are now."""
        gone, renamed = set[NodeKey](), set[NodeKey]()
        for keys in in_groups(list(touched)):  # others need the graph meanwhile
            now = self._graph.nodes(keys)
            for key in keys:
                if key in now:
                    if now[key].has_new_name(self._nodes.get(key)):
                        renamed.add(key)
                    self._nodes[key] = now[key]
                elif self._nodes.pop(key, None) is not None:
                    gone.add(key)
        lost = (touched - self._nodes.keys()) & self._agreed.notes.keys()
        self._parting &= self._agreed.notes.keys()
        self._parting.update(self._graph.own_mixtures(lost))
        # Notes do not name what is in the trash.
        self._agreed.touched |= self._graph.linking(gone) & self._nodes.keys()
        self._name_anew(renamed)

    def _name_anew(self, renamed: Collection[NodeKey]) -> None:
        """Write the notes anew whose properties may name notes with other names now."""
        for key in self._graph.linking(renamed) & self._agreed.notes.keys():
            if key not in self._nodes or self._nodes[key].may_name_others:
                self._agreed.note(changed(self._agreed.notes[key], state=b""))
                self._agreed.touched.add(key)

    def _emptied(
        self, actions: Sequence[NoteAction], files: Mapping[str, FileNow | None]
    ) -> list[NodeKey]:
        """Return the notes whose files have lost all that was in them."""
        return [
            self._agreed.paths[each.path]
            for each in actions
            if isinstance(each, TakeFile)
            and each.path in self._agreed.paths
            and each.node not in self._parting
            and (file := files.get(each.path)) is not None
            and file.digest == _EMPTY
        ]

    def _may_remove(
        self, actions: Sequence[NoteAction], emptied: Collection[NodeKey]
    ) -> bool:
        """Whether what is gone on a side was deleted; it may be brought back now."""
        removed = [
            each
            for each in actions
            if isinstance(each, RemoveNode | RemoveFile)
            and each.node not in self._writes.blocked
        ]
        is_in_graph = not emptied and any(
            isinstance(e, RemoveFile) for e in removed[:1]
        )
        are_deleted = self._question.are_deleted(
            {*(each.node for each in removed), *emptied},
            self.notes,
            is_in_graph=is_in_graph,
        )
        if are_deleted is False:
            self._bring_back(actions, emptied)
        return bool(are_deleted)

    def _bring_back(
        self, actions: Sequence[NoteAction], emptied: Collection[NodeKey]
    ) -> None:
        """Let notes that are gone on one side come back from the other one."""
        empty = [
            changed(self._agreed.notes[e], digest=_EMPTY, state=b"") for e in emptied
        ]
        self._graph.save(empty, [(key, b"") for key in emptied])
        for each in empty:
            self._agreed.note(each)
        self._graph.restore([e.node for e in actions if isinstance(e, RemoveFile)])
        keys = [each.node for each in actions if isinstance(each, RemoveNode)]
        self._graph.save([], gone=keys)
        for key in keys:
            self._agreed.forget(key)
        self._agreed.touched.update(keys)

    def _next_ms(self) -> int | None:
        """Return when the first file that waits will have settled."""
        if self._disk.ignore.is_outdated():
            return SETTLED_MS
        if self.gone is not None:
            return None
        next_ms = self._files.next_ms()
        if next_ms is None and self._agreed.touched:
            return 1
        return next_ms or (HELD_MS if HELD in self.left_out.values() else None)

    def _try_held_files(self) -> None:
        """Try again what another program held: nobody tells when it lets go."""
        blocked = self._writes.blocked.items()
        self._agreed.touched.update(key for key, (_, why) in blocked if why == HELD)
        self.files_changed(
            [at for at, why in self._reads.refused.items() if why == HELD]
        )

    def _carry_out(
        self,
        actions: Sequence[NoteAction],
        touched: set[NodeKey],
        files: Mapping[str, FileNow | None],
    ) -> None:
        """Do what was planned for some nodes and files."""
        for key in touched | self._agreed.keys_at(files):
            self._writes.blocked.pop(key, None)
        for each in actions:
            if isinstance(each, NoteSame):
                self._agreed.note(
                    changed(self._agreed.notes[each.node], file=each.mark)
                )
            elif isinstance(each, Forget):
                self._agreed.forget(each.node)
        self._writes.move([e for e in actions if isinstance(e, MoveFile)], self._nodes)
        self._files_moved(
            [each for each in actions if isinstance(each, NoteMoved)], files
        )
        self._writes.remove([e.node for e in actions if isinstance(e, RemoveFile)])
        removed = [each.node for each in actions if isinstance(each, RemoveNode)]
        if removed:
            edited = self._graph.remove([self._agreed.notes[key] for key in removed])
            for key in removed:
                if key in edited:
                    self._files.add([self._agreed.notes[key].path])
                else:
                    self._agreed.forget(key)
                self._agreed.touched.add(key)
        if any(isinstance(each, _FREEING) for each in actions):
            # Else a kill could leave two notes that both seem to have one path.
            self.save()
        self._reads.take([e for e in actions if isinstance(e, TakeFile)], self._nodes)
        for written in in_groups([e for e in actions if isinstance(e, WriteFile)]):
            self._writes.write(written)
        self._writes.follow_modes(touched | self._agreed.keys_at(files))

    def _files_moved(
        self, actions: Sequence[NoteMoved], files: Mapping[str, FileNow | None]
    ) -> None:
        """Note new names of files; what their nodes follow is durable at once."""
        # A file that only resembles a note may be a part of it, which lacks the rest.
        guessed = [
            each.node
            for each in actions
            if (file := files.get(each.path)) is not None
            and file.digest != self._agreed.notes[each.node].digest
        ]
        self._graph.intake.stale_saves.rule_out(guessed)
        followed: list[AgreedNote] = []
        for each in actions:
            agreed = changed(
                self._agreed.notes[each.node], path=each.path, file=UNMARKED
            )
            if each.item is not None:
                agreed = changed(agreed, item=each.item)
                followed.append(agreed)
            elif each.node in self._nodes:
                agreed = changed(agreed, item=self._nodes[each.node].item)
            self._agreed.note(agreed)
            self._files.add_settled({each.path: self._disk.mark(each.path)})
            self._agreed.touched.add(each.node)
        if followed:
            self._graph.rename(followed)

    def _nodes_renamed(self, actions: Sequence[NodeRenamed | GiveItem]) -> None:
        given = [each for each in actions if isinstance(each, GiveItem)]
        self._graph.give_items(given)
        self._agreed.touched |= {
            e for each in given for e in (each.node, each.first) if e
        }
        renamed_nodes = [e for e in actions if isinstance(e, NodeRenamed)]
        for each in renamed_nodes:
            agreed = self._agreed.notes[each.node]
            renamed = self._graph.rename_node(agreed, each.to, each.item)
            self._agreed.forget(each.node)
            del self._agreed.unsaved[each.node]
            self._agreed.agree(renamed)
            self._agreed.touched.add(each.to)
        self._name_anew([each.to for each in renamed_nodes])
