"""Writes, moves and removes the files of notes, so that their nodes are shown.

Rules of this file:

1. What a file is about to become is stored before it happens. So after a kill between
   any two steps it is known which side has changed since.
2. A file that cannot be written costs only itself: it is named, and tried again at each
   look at all files.
"""

from collections.abc import Iterable, Mapping, Sequence
from typing import Final

from crdt.ids import NodeKey
from crdt.store.sources.notes_folders import (
    UNMARKED,
    AgreedNote,
    PlannedWrite,
    content_digest,
)
from daemon.notes_folders.agreements import Agreements, changed
from daemon.notes_folders.changed_files import ChangedFiles
from daemon.notes_folders.disk.errors import (
    CHANGED,
    BlockedFileError,
    NameRefusedError,
    NoteChangedError,
)
from daemon.notes_folders.disk.flush_group import MOST_FILES, FlushGroup
from daemon.notes_folders.graph.node_modes import NEW_FILE
from daemon.notes_folders.graph.notes_graph import NodeAsNote, NotesGraph
from daemon.notes_folders.in_owner import in_groups
from daemon.notes_folders.note_paths import item_at, next_path
from daemon.notes_folders.notes_disk import NotesDisk
from daemon.notes_folders.permissions import KnownFile, Permissions
from daemon.notes_folders.planning import MoveFile, NodeNow, WriteFile
from fractality_client.messages import Message, message_of


class FileWrites:
    """Carries out the actions that change files. All methods block."""

    def __init__(
        self,
        disk: NotesDisk,
        graph: NotesGraph,
        agreed: Agreements,
        files: ChangedFiles,
    ) -> None:
        """Write nothing yet."""
        self._disk = disk
        self._graph = graph
        self._agreed = agreed
        self._files = files
        self.permissions: Final = Permissions(disk, graph.intake.modes)
        self.refused: dict[str, NodeKey] = {}
        """Paths that the disk does not allow."""
        self.blocked: dict[NodeKey, tuple[str, str]] = {}
        """The path and the reason of each note that cannot follow its node."""
        self.is_surprised = False
        """Whether a file was not as expected, so that all must be looked at."""

    def try_again(self) -> None:
        """Forget what could not be done: what was in its way may be gone."""
        self._agreed.touched.update(self.refused.values(), self.blocked)
        self._agreed.touched |= self._agreed.keys_at(self.permissions.failed)
        self.refused, self.blocked = {}, {}
        self.is_surprised = False

    def after_kill(self, agreed: AgreedNote) -> AgreedNote | None:
        """Return what counts as agreed if the daemon was killed while it wrote."""
        planned = agreed.planned
        if planned is None:
            return agreed
        agreed = changed(agreed, planned=None)
        try:
            is_done = self._disk.is_done(planned, agreed.path, agreed.digest)
        except BlockedFileError:
            is_done = False
        if is_done and planned.digest:
            return changed(
                agreed, digest=planned.digest, state=planned.node, file=UNMARKED
            )
        return self._unplanned(changed(agreed, digest=b"") if is_done else agreed)

    def move(
        self, actions: Sequence[MoveFile], nodes: Mapping[NodeKey, NodeNow]
    ) -> None:
        """Give files the names of their items, which are stored before."""
        notes = self._agreed.notes
        moved = [(notes[each.node], nodes[each.node].item) for each in actions]
        self._graph.mend_links(moved)
        for agreed, item in moved:
            self._agreed.agree(changed(agreed, item=item))
        self._graph.save([notes[each.node] for each in actions])
        for each in actions:
            agreed = notes[each.node]
            to = next_path(agreed.path, self._disk.spelt(each.path))
            if self._waits(each.node, to):
                continue
            try:
                self._disk.check_reachable(agreed.path)
                is_same = agreed.file.proves(self._disk.mark(agreed.path))
                self._disk.move(
                    agreed.path, to, agreed.file if is_same else agreed.digest
                )
            except NoteChangedError as error:
                self._failed(error, each.node, agreed.path, to)
            except NameRefusedError as error:
                self._failed(error, each.node, to)
            else:
                self._agreed.note(changed(agreed, path=to))
                self._agreed.touched.add(each.node)

    def remove(self, keys: Sequence[NodeKey]) -> None:
        """Remove the files of some notes."""
        notes = self._agreed.notes
        asides: dict[NodeKey, str] = {}
        for key in keys:
            try:
                self._disk.check_reachable(notes[key].path)
                asides[key] = self._disk.aside(notes[key].path)
            except BlockedFileError as error:
                self._failed(error, key, notes[key].path)
        self._graph.save(
            [
                changed(notes[key], planned=PlannedWrite(aside, b"", b""))
                for key, aside in asides.items()
            ]
        )
        for key, aside in asides.items():
            agreed = notes[key]
            try:
                if not self._disk.has(agreed.path):  # it may have another name now
                    raise NoteChangedError(CHANGED)  # noqa: TRY301  # as the disk does
                self._disk.remove(agreed.path, agreed.digest, aside)
            except NoteChangedError as error:
                self._agreed.note(agreed)
                self._failed(error, key, agreed.path)
            else:
                self._agreed.forget(key)

    def write(self, actions: Sequence[WriteFile]) -> None:
        """Write nodes into their files."""
        asked = {each.node: each for each in actions}
        placing: list[tuple[AgreedNote, NodeAsNote]] = []
        notes = self._graph.written(list(asked), self._agreed.notes)
        shared = self._graph.intake.modes.read(asked)  # not older than the texts
        for some in in_groups(notes, MOST_FILES):
            with FlushGroup() as group:
                prepared = [
                    (self._prepare(e, asked[e.now.key], shared[e.now.key], group), e)
                    for e in some
                ]
                failed = self._disk.flush(group)
            for agreed, written in prepared:
                if agreed is None or agreed.planned is None:
                    continue
                temporary = agreed.planned.temporary
                if temporary in failed:
                    self._failed(failed[temporary], agreed.node, agreed.path)
                else:
                    self._disk.date(temporary, agreed.path, written.time_ms)
                    placing.append((agreed, written))
        self._graph.save(
            [agreed for agreed, _ in placing],
            [(agreed.node, written.content) for agreed, written in placing],
        )
        for agreed, _ in placing:
            self._place(agreed)

    def follow_modes(self, keys: Iterable[NodeKey]) -> None:
        """Let the modes of some files and their nodes follow each other."""
        notes = self._agreed.notes
        known = (notes[key] for key in keys if key in notes)
        files = [KnownFile(e.node, e.path, e.file, e.modes) for e in known]
        is_urgent = False
        for key, modes in self.permissions.compare(files).items():
            is_urgent |= modes != (notes[key].modes or NEW_FILE)
            self._agreed.note(changed(notes[key], modes=modes))
        if is_urgent:  # else after a kill nobody knows which side has changed since
            self._agreed.save()

    def _prepare(
        self, written: NodeAsNote, action: WriteFile, shared: int, group: FlushGroup
    ) -> AgreedNote | None:
        """Write the temporary file of a note, if it needs one; return the plan."""
        key = action.node
        known = self._agreed.notes.get(key)
        path = known.path if known else self._disk.spelt(action.path)
        if self._waits(key, path):
            return None
        agreed = known or AgreedNote(key, written.now.item, path, UNMARKED, b"", b"")
        if action.is_gone:
            agreed = changed(agreed, digest=b"")
        digest = content_digest(written.content)
        if digest == agreed.digest and self._disk.mark(path) is not None:
            self._agreed.note(changed(agreed, state=written.now.state))
            return None
        try:
            self._disk.check_reachable(path, is_new=known is None)
            temporary = self._disk.prepare(path, written.content, shared, group)
        except (NameRefusedError, BlockedFileError) as error:
            self._failed(error, key, path)
            return None
        if not agreed.digest:
            agreed = changed(agreed, modes=self.permissions.written(temporary, shared))
        planned = PlannedWrite(temporary, digest, written.now.state)
        return changed(agreed, planned=planned)

    def _waits(self, key: NodeKey, path: str) -> bool:
        """Whether a note must be planned anew, as another one could not leave a path.

        Its file may be gone from there all the same: somebody has just renamed it.
        """
        is_taken = self._agreed.paths.get(path, key) != key
        if is_taken:
            self._agreed.touched.add(key)
        return is_taken

    def _place(self, agreed: AgreedNote) -> None:
        """Give a temporary file its name, unless the file there was changed."""
        planned = agreed.planned
        if planned is None:
            return
        expected = agreed.digest or None  # if it is gone, it may have another name now
        agreed = changed(agreed, planned=None)
        try:
            mark = self._disk.place(planned.temporary, agreed.path, expected)
        except (NoteChangedError, NameRefusedError) as error:
            self._unplanned(agreed)
            self._disk.discard(planned.temporary)
            self._failed(error, agreed.node, agreed.path)
            return
        self._agreed.note(
            changed(agreed, file=mark, digest=planned.digest, state=planned.node)
        )
        self._agreed.touched.add(agreed.node)

    def _unplanned(self, agreed: AgreedNote) -> AgreedNote | None:
        """Store that a file stays as it is; return the agreement if there is a file.

        Its temporary file is removed only afterwards: nobody will ask for it any more.
        """
        if agreed.digest:
            self._graph.save([agreed])
            return agreed
        self._graph.save([], gone=[agreed.node])
        return None

    def _failed(
        self, error: NoteChangedError | NameRefusedError, key: NodeKey, *paths: str
    ) -> None:
        """Let a note wait, get another path, or be looked at again."""
        if isinstance(error, BlockedFileError):
            self.blocked[key] = paths[0], message_of(error)
            return
        if isinstance(error, NoteChangedError):
            self._files.add(paths)
            self.is_surprised = True
        elif item_at(paths[0]) in self.refused:
            self.blocked[key] = (
                paths[0],
                Message(
                    "note.name_refused", "no file can have its name in this folder"
                ),
            )
            return
        else:
            self.refused[item_at(paths[0])] = key
        self._agreed.touched.add(key)
