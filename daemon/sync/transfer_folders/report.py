"""The report about a folder that the API shows, with its trouble in plain words."""

from collections.abc import Mapping, Sequence
from typing import Final

import msgspec

from crdt.store.settings import TransferFolder
from crdt.vectors import VersionVector
from daemon.core.home.paused_parts import paused_part
from daemon.sync.devices.status_messages import UPDATE_HERE
from daemon.sync.store_and_forward.disk import KEEP_DOWNLOADED, FolderFault
from daemon.sync.transfer_folders.exchange import FolderStanding
from fractality_client.messages import Message

ABSENT: Final = Message("shared_folder.absent", "the folder is not there now")
_FAULTS: Final[Mapping[FolderFault, tuple[str, str]]] = {
    FolderFault.ABSENT: (
        ABSENT,
        Message(
            "shared_folder.absent.fix",
            "Plug in its disk, or start the program that syncs it; syncing then"
            " continues.",
        ),
    ),
    FolderFault.FULL: (
        Message(
            "shared_folder.full", "the folder is full: new changes wait on this device"
        ),
        Message("folder.full.fix", "Free some space there; syncing then continues."),
    ),
    FolderFault.READ_ONLY: (
        Message(
            "shared_folder.read_only",
            "this device can read the folder, but not write there",
        ),
        Message(
            "folder.read_only.fix",
            "Allow this user to write there; syncing then continues. If systemd starts"
            " Fractality, run 'fractality service install' again.",
        ),
    ),
    FolderFault.UNREADABLE: (
        Message("shared_folder.unreadable", "this device may not read the folder"),
        Message(
            "shared_folder.unreadable.fix",
            "Allow this user to read and write there; syncing then continues.",
        ),
    ),
    FolderFault.CROWDED: (
        Message(
            "shared_folder.crowded", "there are too many other files in the folder"
        ),
        Message(
            "shared_folder.crowded.fix",
            "Use a dedicated folder: add one with 'fractality relay add'.",
        ),
    ),
    FolderFault.NOT_DOWNLOADED: (
        Message("folder.only_in_cloud", "the folder is only in the cloud"),
        KEEP_DOWNLOADED,
    ),
    FolderFault.FAILING: (
        Message(
            "shared_folder.failing", "the disk or network of the folder reports errors"
        ),
        Message(
            "shared_folder.failing.fix",
            "Check it. Nothing is lost: this device keeps everything itself.",
        ),
    ),
}


class FolderReport(msgspec.Struct, frozen=True):
    """The status of a transfer folder that this device uses."""

    path: str
    is_complete: bool
    """Whether the folder has all changes of this device, and each attachment that is
    only here or that another device waits for."""
    last_ms: int | None
    """When it was last read."""
    devices: Sequence[str]
    """Names of the other devices that use it."""
    cause: str | None
    fix: str | None
    is_paused: bool = False
    """Whether this device writes nothing there until the person adds it again."""
    is_restored: bool = False
    """Whether it is paused because it came from a backup."""
    all_spaces: bool = False
    """Whether the personal space uses it for all spaces."""


class FolderProgress(msgspec.Struct, frozen=True):
    """A transfer folder's progress, for a caller that waits until it is up to date."""

    report: FolderReport
    given: tuple[VersionVector, bytes] | None
    """The version vector and roster that this device has confirmed in the folder."""
    is_served: bool
    """Whether a complete exchange has run since the last request for one."""
    has_files: bool
    """Whether a complete exchange of attachments has run since the last request."""
    lacks_files: bool
    """Whether an attachment that this device owes the folder is not there."""
    is_silent: bool
    """Whether it counts as not answering."""
    waiting_ms: int
    """How long its disk or network has not answered."""


def explain_synced(notes_folder: str) -> tuple[str, str]:
    """Return (cause, fix) for a transfer folder that lies in a notes folder."""
    return Message(
        "shared_folder.synced",
        "paused, because it is in the notes folder {path}",
        path=notes_folder,
    ), Message(
        "shared_folder.synced.fix",
        "Use a transfer folder outside your notes, and delete this one.",
    )


def explain_access(
    folder: TransferFolder, standing: FolderStanding
) -> tuple[str, str] | None:
    """Return (cause, fix) if a restore or recovery paused a folder. None if not, or if
    a recovered device cannot read the folder for another reason.
    """
    fix = Message(
        "shared_folder.paused.fix",
        "To sync through it: {command}",
        command=paused_part("shared_folder", folder.path).command,
    )
    if folder.access == "none":
        return Message("folder.paused_since_restore", "paused since the restore"), fix
    is_read = standing.fault in {None, FolderFault.READ_ONLY}
    if folder.access == "read" and is_read and not standing.not_downloaded:
        return Message(
            "shared_folder.read_only_since_recovery",
            "read-only since the recovery: changes of this device are not there",
        ), fix
    return None


def explain_attachments(missing: int) -> tuple[str, str]:
    """Return the cause and the remedy if attachments do not fit into a folder."""
    return (
        Message(
            "shared_folder.no_room",
            "it has all notes, but no room for {count} of the attachments",
            count=missing,
        ),
        Message(
            "shared_folder.no_room.fix",
            "It takes files of up to 64 MiB, and 256 MiB at a time. Let another device"
            " sync, directly for larger files. Until then, only a backup protects"
            " them.",
        ),
    )


def explain_folder(
    standing: FolderStanding, *, is_silent: bool, is_paused: bool
) -> tuple[str | None, str | None]:
    """Return the cause and the remedy if a transfer folder is not in sync.

    `is_silent` says that it has not answered for a long time.
    """
    if is_paused:
        return Message("sync.paused_here", "paused on this device"), Message(
            "sync.paused_here.fix", "To resume: 'fractality sync --resume'."
        )
    if is_silent:
        return Message("shared_folder.silent", "the folder does not answer"), Message(
            "shared_folder.silent.fix", "Check the disk or network it is on."
        )
    is_unread = standing.fault is FolderFault.READ_ONLY and standing.not_downloaded
    if standing.fault is not None and not is_unread:
        return _FAULTS[standing.fault]
    if standing.is_copied:
        return (
            Message(
                "sync.copied_here",
                "this home was copied: two devices use its identity",
            ),
            Message(
                "sync.copied_here.fix",
                "Stop one of them. It can join again and keep its notes:"
                " fractality join CODE --again",
            ),
        )
    if standing.newer:
        return (
            Message(
                "shared_folder.newer_format",
                "a device with a newer version of Fractality writes there",
            ),
            UPDATE_HERE,
        )
    if standing.not_downloaded:
        cause = Message(
            "shared_folder.not_downloaded",
            "files that this device needs are only in the cloud, such as {name}",
            name=standing.not_downloaded[0],
        )
        return cause, KEEP_DOWNLOADED
    if standing.late:
        cause = Message(
            "shared_folder.late",
            "{count} files have not arrived yet",
            count=standing.late,
        )
        if standing.late == 1:
            cause = Message("shared_folder.one_late", "1 file has not arrived yet")
        return (
            cause,
            Message(
                "shared_folder.late.fix",
                "Wait until the folder is synced. Lost files are written again.",
            ),
        )
    return None, None
