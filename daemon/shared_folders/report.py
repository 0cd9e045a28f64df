"""The report about a folder that the API shows, with its trouble in plain words."""

from collections.abc import Mapping, Sequence
from typing import Final

import msgspec

from crdt.store.settings import SharedFolder
from crdt.vectors import VersionVector
from daemon.home.paused_parts import paused_part
from daemon.shared_folders.exchange import FolderStanding
from daemon.store_and_forward.disk import FolderFault

_FAULTS: Final[Mapping[FolderFault, tuple[str, str]]] = {
    FolderFault.ABSENT: (
        "the folder is not there now",
        "Plug in its disk, or start what carries it; the rest follows by itself.",
    ),
    FolderFault.FULL: (
        "the folder is full: new changes wait on this device",
        "Free some space there; the rest follows by itself.",
    ),
    FolderFault.READ_ONLY: (
        "this device can read the folder, but not write there",
        (
            "Allow this user to write there; the rest follows by itself. If systemd"
            " starts the daemon, run 'fractality service install' again."
        ),
    ),
    FolderFault.UNREADABLE: (
        "this device may not read the folder",
        "Allow this user to read and write there; the rest follows by itself.",
    ),
    FolderFault.CROWDED: (
        "there are too many other files in the folder",
        "Use a folder of its own: 'fractality relay add' takes another one.",
    ),
    FolderFault.FAILING: (
        "the disk or network of the folder reports errors",
        "Check it. Nothing is lost: this device keeps everything itself.",
    ),
}


class FolderReport(msgspec.Struct, frozen=True):
    """A folder that this device uses, and how it is."""

    path: str
    is_complete: bool
    """Whether the folder alone brings all changes that this device holds. Attachments
    come there when another device asks for them."""
    last_ms: int | None
    """When it was last read."""
    devices: Sequence[str]
    """Names of the other devices that use it."""
    cause: str | None
    fix: str | None
    is_paused: bool = False
    """Whether this device writes nothing there until the person adds it again."""


class FolderProgress(msgspec.Struct, frozen=True):
    """How far a folder is, for who waits until it has everything."""

    report: FolderReport
    given: tuple[VersionVector, bytes] | None
    """See `FolderStanding`."""
    is_served: bool
    """Whether a whole step was done since somebody last asked for one."""
    has_files: bool
    """The same for the step that leaves attachments."""
    is_silent: bool
    """Whether it counts as not answering."""
    waiting_ms: int
    """How long its disk or network has not answered."""


def explain_access(
    folder: SharedFolder, standing: FolderStanding
) -> tuple[str, str] | None:
    """Return why a folder is paused and how to resume it; None if that is no cause."""
    fix = f"To sync through it: {paused_part('shared_folder', folder.path).command}"
    if folder.access == "none":
        return "paused since the restore", fix
    if folder.access == "read" and standing.fault in {None, FolderFault.READ_ONLY}:
        return "only read since the recovery: changes of this device are not there", fix
    return None


def explain_folder(
    standing: FolderStanding, *, is_silent: bool, is_paused: bool
) -> tuple[str | None, str | None]:
    """Return what keeps a folder from being in step, and what a person can do.

    `is_silent` says that it has not answered for a long time.
    """
    if is_paused:
        return "paused on this device", "'fractality sync --resume' goes on."
    if is_silent:
        return "the folder does not answer", "Check the disk or network it is on."
    if standing.fault is not None:
        return _FAULTS[standing.fault]
    if standing.is_copied:
        return (
            "this home was copied: two devices write in its name",
            (
                "Stop one of them. It can join anew with what it holds: fractality join"
                " CODE --again"
            ),
        )
    if standing.is_newer:
        return (
            "a device writes a newer format there",
            "Bring all devices to the same version of Fractality.",
        )
    if standing.late:
        files = "1 file has" if standing.late == 1 else f"{standing.late} files have"
        return (
            f"{files} not arrived yet",
            "Wait for what carries the folder. Lost files are written again.",
        )
    return None, None
