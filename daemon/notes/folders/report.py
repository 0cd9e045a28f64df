"""The status report of a notes folder for the API, with remedies for its problems."""

from collections.abc import Mapping, Sequence
from typing import TYPE_CHECKING, Final

import msgspec

from crdt.store.sources.notes_folders import NotesFolder
from daemon.core.home.paused_parts import paused_part
from daemon.formats.folder_marker import MARKER_FILE
from daemon.formats.ignore_rules import IgnoreFileError
from daemon.notes.folders.disk.errors import ERASED, WITHHELD
from daemon.sync.store_and_forward.disk import KEEP_DOWNLOADED, FolderFault
from daemon.sync.store_and_forward.scan_report import ScanReport
from fractality_client import platform
from fractality_client.messages import Message, message_of

if TYPE_CHECKING:
    from daemon.notes.folders.kept_folder import KeptFolder
    from daemon.notes.folders.plan.guard import GoneFiles
    from daemon.notes.folders.runner import Scan

_SHARE_AGAIN: Final = Message(
    "notes_folder.unmarked.fix",
    "Check that all members may read what is in the folder. Then remove the"
    " folder from this space, and add it again.",
)
_ALLOW_READING: Final = Message(
    "notes_folder.unreadable.fix",
    "Allow this user to read it; syncing then continues.",
)
_GRANT_ACCESS: Final = Message(
    "notes_folder.guarded.fix",
    "Allow Python to use it in System Settings > Privacy & Security > Files and"
    " Folders, or under Full Disk Access. Also check that this user may read it.",
)
_MISSING: Final = FolderFault.ABSENT, FolderFault.UNMARKED, FolderFault.REPLACED
_FAULTS: Final[Mapping[FolderFault, tuple[str, str]]] = {
    FolderFault.ABSENT: (
        Message(
            "notes_folder.absent",
            "the folder is not there now; your notes are safe in Fractality",
        ),
        Message(
            "notes_folder.absent.fix",
            "Connect its disk, or put the folder back; syncing then continues. If you"
            " moved or renamed it, add it at its new place.",
        ),
    ),
    FolderFault.FULL: (
        Message(
            "notes_folder.full",
            "the disk of the folder is full: new changes wait in Fractality",
        ),
        Message("folder.full.fix", "Free some space there; syncing then continues."),
    ),
    FolderFault.READ_ONLY: (
        Message("notes_folder.read_only", "this device may not write into the folder"),
        Message(
            "folder.read_only.fix",
            "Allow this user to write there; syncing then continues. If systemd starts"
            " Fractality, run 'fractality service install' again.",
        ),
    ),
    FolderFault.UNREADABLE: (
        Message("notes_folder.unreadable", "this device may not read the folder"),
        _GRANT_ACCESS if platform.GUARDS_FOLDERS else _ALLOW_READING,
    ),
    FolderFault.NOT_DOWNLOADED: (
        Message("folder.only_in_cloud", "the folder is only in the cloud"),
        KEEP_DOWNLOADED,
    ),
    FolderFault.UNMARKED: (
        Message(
            "notes_folder.unmarked",
            "the file {name} of this space is missing, so this may be another folder",
            name=MARKER_FILE,
        ),
        _SHARE_AGAIN,
    ),
    FolderFault.REPLACED: (
        Message(
            "notes_folder.replaced",
            "this may be a copy in place of the shared folder, so it does not sync",
        ),
        _SHARE_AGAIN,
    ),
    FolderFault.CROWDED: (
        Message("notes_folder.crowded", "there are too many files in the folder"),
        Message("notes_folder.crowded.fix", "Sync a smaller folder."),
    ),
}
_FAILING: Final = (
    Message("notes_folder.failing", "the disk of the folder reports errors"),
    Message(
        "notes_folder.failing.fix",
        "Check it. What was read before is safe in Fractality.",
    ),
)
_STORE_FULL: Final = (
    Message(
        "notes_folder.store_full",
        "the disk of the store is full: changes wait in the folder",
    ),
    Message("folder.full.fix", "Free some space there; syncing then continues."),
)
_SILENT: Final = (
    Message(
        "notes_folder.silent",
        "a file is still being written, or the disk of the folder does not answer",
    ),
    Message("notes_folder.silent.fix", "Try again when that is over."),
)
_BEHIND: Final = (
    Message(
        "notes_folder.behind",
        "its files have changes that this device is yet to get from your others",
    ),
    Message(
        "notes_folder.behind.fix",
        "Turn one of them on. If that is not possible, go on without it, at the risk of"
        " conflicts: 'fractality folder resume'.",
    ),
)
_HAS_ERASED: Final = (
    Message(
        "notes_folder.erased",
        "it may have old copies of erased files; these do not sync",
    ),
    Message(
        "notes_folder.erased.fix",
        "Look at the files that 'fractality folder list' names. To sync them again:"
        " 'fractality folder resume --sync-erased'. To delete them permanently:"
        " 'fractality folder resume --delete-erased'.",
    ),
)
_HAS_WITHHELD: Final = (
    Message(
        "notes_folder.was_ignored",
        "no pattern covers some files any more that were ignored; they are not shared",
    ),
    Message(
        "notes_folder.was_ignored.fix",
        "'fractality folder list' names them. To keep them private, add them to"
        " .fractalityignore. To let all members read them: 'fractality folder resume"
        " --sync-ignored'.",
    ),
)
UNWATCHED: Final = (
    Message(
        "notes_folder.unwatched",
        "the system does not report changes of the files; they are found seconds later",
    ),
    Message(
        "notes_folder.unwatched.fix",
        "Raise its limits fs.inotify.max_user_watches and max_user_instances with"
        " sysctl; no restart is needed.",
    ),
)


class NotesFolderReport(msgspec.Struct, frozen=True):
    """The sync status of a notes folder."""

    path: str
    source: str
    notes: int
    """The number of notes that are both on disk and in the graph."""
    is_in_step: bool
    is_paused: bool
    has_new_thoughts: bool
    gone: Sequence[str]
    """The missing files whose deletion the person must confirm or reject."""
    erased: Sequence[str]
    """Files that are held back, as they may be old copies of erased ones."""
    left_out: Mapping[str, str]
    """Files that are not in the graph, with the reasons."""
    remarks: Mapping[str, str]
    """Warnings about notes that sync but need fixing, by path."""
    cause: str | None
    fix: str | None
    syncs_settings: bool
    syncs_plugins: bool
    is_restored: bool = False
    """Whether it is paused because it came from a backup."""
    is_idle: bool = False
    """Whether no work is pending; some files may still be left out."""
    is_missing: bool = False
    """Whether the folder or its marker is missing or was replaced."""
    marked: Sequence[str] = ()
    """The subfolders that are skipped because they belong to shared spaces."""
    shared_paths: Sequence[str] = ()
    has_status_note: bool = False
    forwarded: Mapping[str, str] = {}
    """Former paths at which notes were just saved, with their present paths."""

    @property
    def has_question(self) -> bool:
        is_asking = self.cause in (_HAS_WITHHELD[0], _BEHIND[0])
        return bool(self.gone or self.erased) or is_asking


def scan_report(
    folder: NotesFolder,
    kept: KeptFolder | None,
    scan: Scan | None,
    *,
    is_silent: bool,
) -> ScanReport:
    """Return the progress of a folder's scan; `is_silent` means that it has stalled."""
    path = folder.path
    if kept is None or scan is None or scan.has_failed or kept.cycle.is_behind:
        return ScanReport(path, is_read=False, trouble=_trouble(folder, kept))
    if not scan.is_over:
        trouble = (
            _SILENT
            if is_silent
            else (Message("notes_folder.reading", "it is still being read"), None)
        )
        return ScanReport(path, is_read=False, is_busy=not is_silent, trouble=trouble)
    if count := len(scan.unread):
        cause = Message(
            "notes_folder.unread_files",
            "{count} of its files could not be read",
            count=count,
        )
        fix = Message(
            "notes_folder.unread_files.fix",
            "'fractality folder list' names them, with the reasons.",
        )
        return ScanReport(path, is_read=False, trouble=(cause, fix))
    return ScanReport(path, is_read=True)


def report_of(folder: NotesFolder, kept: KeptFolder | None) -> NotesFolderReport:
    """Return a folder's status; `kept` is its running sync, or None if it is paused."""
    cause, fix = _trouble(folder, kept)
    gone = None if kept is None else kept.runner.gone
    return NotesFolderReport(
        path=folder.path,
        source=folder.source,
        notes=0 if kept is None else kept.cycle.notes,
        is_in_step=kept is not None and cause is None and kept.is_in_step,
        is_paused=folder.is_paused,
        has_new_thoughts=folder.has_new_thoughts,
        gone=() if gone is None else gone.paths,
        erased=() if kept is None else _erased(kept),
        left_out={} if kept is None else kept.runner.left_out,
        remarks={} if kept is None else kept.cycle.remarks,
        cause=cause,
        fix=fix,
        syncs_settings=folder.syncs_settings,
        syncs_plugins=folder.syncs_plugins,
        is_restored=folder.is_restored,
        is_idle=kept is not None and kept.runner.is_idle,
        is_missing=kept is not None and kept.runner.fault in _MISSING,
        marked=() if kept is None else kept.runner.marked,
        shared_paths=folder.shared_paths,
        has_status_note=folder.has_status_note,
        forwarded={} if kept is None else kept.cycle.saves.forwarded,
    )


def stopping_trouble(report: NotesFolderReport) -> tuple[str, str | None] | None:
    """Return the cause and the remedy of a folder if none of its files sync."""
    if report.cause is None or report.cause in (
        UNWATCHED[0],
        _HAS_ERASED[0],
        _HAS_WITHHELD[0],
    ):
        return None
    return report.cause, report.fix


def _pause(folder: NotesFolder) -> tuple[str, str]:
    if folder.is_restored:
        command = paused_part("notes_folder", folder.path).command
        return Message(
            "folder.paused_since_restore", "paused since the restore"
        ), Message(
            "notes_folder.restored.fix", "To sync it: {command}", command=command
        )
    return Message("sync.paused_here", "paused on this device"), Message(
        "notes_folder.paused.fix", "To resume: 'fractality folder resume'."
    )


def _trouble(
    folder: NotesFolder, kept: KeptFolder | None
) -> tuple[str | None, str | None]:
    if kept is None:
        return _pause(folder)
    fault = kept.runner.fault
    if isinstance(fault, IgnoreFileError):
        return message_of(fault), Message(
            "ignore_file.unreadable.fix",
            "Fix or remove that file; syncing then continues.",
        )
    if fault is not None:
        return _FAULTS.get(fault, _FAILING)
    if kept.runner.is_store_full:
        return _STORE_FULL
    if kept.runner.is_failing:
        return (
            Message(
                "notes_folder.store_failing",
                "this device could not store what is in the folder",
            ),
            Message(
                "notes_folder.store_failing.fix",
                "It is tried again. See 'fractality status' and the log.",
            ),
        )
    if kept.cycle.is_behind:
        return _BEHIND
    if question := _question(kept.runner.gone, _erased(kept)):
        return question
    if WITHHELD in kept.runner.left_out.values():
        return _HAS_WITHHELD
    return UNWATCHED if kept.watcher.is_refused else (None, None)


def _erased(kept: KeptFolder) -> list[str]:
    return sorted(path for path, why in kept.runner.left_out.items() if why == ERASED)


def _question(gone: GoneFiles | None, erased: Sequence[str]) -> tuple[str, str] | None:
    if gone is not None and gone.is_in_graph:
        return (
            Message(
                "notes_folder.thoughts_deleted",
                "{count} of {total} files were deleted elsewhere; they are still in"
                " this folder",
                count=len(gone.paths),
                total=gone.known,
            ),
            Message(
                "notes_folder.thoughts_deleted.fix",
                "To remove them here as well: 'fractality folder resume --deleted'. To"
                " restore them everywhere: 'fractality folder resume --restore'.",
            ),
        )
    if gone is not None:
        return (
            Message(
                "notes_folder.files_gone",
                "{count} of {total} files are gone from the folder, or empty; all are"
                " safe in Fractality",
                count=len(gone.paths),
                total=gone.known,
            ),
            Message(
                "notes_folder.files_gone.fix",
                "If you deleted them: 'fractality folder resume --deleted'. To get"
                " them back: 'fractality folder resume --restore'.",
            ),
        )
    return _HAS_ERASED if erased else None
