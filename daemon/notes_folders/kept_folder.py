"""Keeps one folder in step: a watcher, and a thread each for notes and attachments.

So no text waits for a large file.
"""

from collections.abc import Callable, Collection, Mapping
from pathlib import Path
from typing import Final

import msgspec

from crdt.ids import NodeKey, has_control_characters
from crdt.replica.replica import Replica
from crdt.store.sources.notes_folders import NotesFolder
from daemon.clocks import Clocks
from daemon.interchange.ignore_rules import IgnoreFileError
from daemon.notes_folders.attachments.attachment_graph import AttachmentGraph
from daemon.notes_folders.attachments.attachment_mirror import (
    AttachmentMirror,
)
from daemon.notes_folders.attachments.file_bytes import FileBytes
from daemon.notes_folders.graph.notes_graph import NotesGraph
from daemon.notes_folders.in_owner import Answer, InOwner
from daemon.notes_folders.mirror import Mirror
from daemon.notes_folders.mirror_thread import MirrorThread, Scan
from daemon.notes_folders.notes_disk import NotesDisk
from daemon.notes_folders.watching import Watcher
from daemon.sources.foreign_files import CONFLICT_COPY, is_conflict_copy
from daemon.sources.linking.linker import GetLinker
from daemon.sources.vanishing import GoneNotes
from daemon.store_and_forward.disk import FolderFault

_END_SECONDS: Final = 3.0
_END_LARGE_SECONDS: Final = 1.0
"""Nobody waits long for an attachment, as it may be a large one."""


class Activity(msgspec.Struct):
    """Grows while the threads of a folder work. If a disk hangs, it does not."""

    count: int = 0

    def advance(self) -> None:
        """Note that something was done."""
        self.count += 1


class KeptFolder:
    """A folder that is kept in step until `end`."""

    def __init__(
        self,
        root: Path,
        mirror: Mirror,
        attachments: AttachmentMirror,
        progress: Activity,
    ) -> None:
        """Begin at once."""
        self.progress: Final = progress
        self._mirror = mirror
        self._notes = MirrorThread("notes", mirror)
        self._attachments = MirrorThread("attachments", attachments)
        self._threads = self._notes, self._attachments
        self._watcher = Watcher(root, self._files_changed)
        for each in self._threads:
            # Else a change after the first look could stay unseen.
            each.begin(self._watcher.wait)

    @property
    def notes(self) -> int:
        """How many notes both sides have."""
        return self._mirror.notes

    @property
    def remarks(self) -> Mapping[str, str]:
        """Notes that are in step, but have something to mend."""
        return self._mirror.remarks

    @property
    def is_in_step(self) -> bool:
        """Whether both sides are equal: nothing waits, is unseen, or is left out."""
        return (
            self._watcher.is_watching
            and all(each.is_idle for each in self._threads)
            and all(why == CONFLICT_COPY for why in self.left_out.values())
        )

    @property
    def is_unwatched(self) -> bool:
        """Whether the system refuses to report changes of the files."""
        return self._watcher.is_refused

    @property
    def fault(self) -> FolderFault | IgnoreFileError | None:
        """Why the folder cannot be used now."""
        return self._notes.fault or self._attachments.fault

    @property
    def is_failing(self) -> bool:
        """Whether this device could not store what is in the folder."""
        return any(each.is_failing for each in self._threads)

    @property
    def is_store_full(self) -> bool:
        """Whether that is because the disk of its home is full."""
        return any(each.is_store_full for each in self._threads)

    @property
    def gone(self) -> GoneNotes | None:
        """Notes whose files are gone, if the person must say what that means."""
        return self._notes.gone or self._attachments.gone

    @property
    def left_out(self) -> dict[str, str]:
        """Files that are not in step, with the reasons."""
        return {**self._attachments.left_out, **self._notes.left_out}

    def nodes_changed(self, keys: Collection[NodeKey]) -> None:
        """Look at some nodes again."""
        for each in self._threads:
            each.nodes_changed(keys)

    def scan(self) -> list[Scan]:
        """Read all notes and attachments that were saved until now."""
        return [each.scan() for each in self._threads]

    def answer(self, *, are_deleted: bool) -> None:
        """Say what `gone` means: the notes were deleted, or they shall come back."""
        for each in self._threads:
            each.answer(are_deleted=are_deleted)

    def end(self) -> None:
        """Stop, and wait a little for what is just being written."""
        self._watcher.end()
        self._attachments.end(_END_LARGE_SECONDS)
        self._notes.end(_END_SECONDS)

    def _files_changed(self, paths: Collection[str] | None) -> None:
        if paths is not None:
            named = self.left_out
            if any(
                path in named or is_conflict_copy(path) or has_control_characters(path)
                for path in paths
            ):
                paths = None  # looking at all names such a file, or forgets it
        for each in self._threads:
            each.files_changed(paths)


def kept_folder(
    number: int,
    folder: NotesFolder,
    in_owner: InOwner,
    clocks: Clocks,
    files: FileBytes,
    *,
    get_linker: GetLinker,
    space: str | None,
    is_read_only: Callable[[], bool],
) -> KeptFolder:
    """Begin to keep a folder in step; `number` is its number in the store.

    `space` is the id of its shared space, None for the personal one.
    """
    progress = Activity()

    def counted(task: Callable[[Replica], Answer]) -> Answer:
        progress.advance()
        return in_owner(task)

    graph = NotesGraph(counted, get_linker, number, folder, clocks.wall_ms)
    own_mark = msgspec.structs.replace(folder, mark=f"{folder.mark}a")
    attachments = AttachmentMirror(
        NotesDisk(own_mark, progress.advance, space),
        AttachmentGraph(counted, number, folder, clocks.wall_ms),
        files,
        clocks.awake_ms,
        is_read_only,
    )
    mirror = Mirror(
        NotesDisk(folder, progress.advance, space), graph, clocks.awake_ms, is_read_only
    )
    return KeptFolder(Path(folder.path), mirror, attachments, progress)
