"""Finds what needs attention in one open space."""

from collections.abc import AsyncIterator, Iterator
from typing import Final

from crdt.graph.origin import item_in
from daemon.access.phone_server.server import PhoneServer
from daemon.api.access.program_folders import lost_folders
from daemon.api.service import ScopedService
from daemon.core.home.paused_parts import paused_part
from daemon.notes.folders.report import UNWATCHED, NotesFolderReport
from daemon.sync.devices.file_status import explain_files
from daemon.sync.devices.status import Removed, SyncPaused
from daemon.sync.devices.status_messages import (
    UPDATE_HERE,
    explain,
    explain_ignored_removal,
    explain_removal,
)
from daemon.sync.transfer_folders.report import ABSENT
from daemon.system.attention import Attention, AttentionKind, AttentionLevel
from daemon.system.backups.backups import OLD_DAYS, backup_age
from daemon.system.finding import CheckFailedError
from fractality_client.messages import Message, join_messages
from transport.containment import recent_faults
from transport.space_sync.actions import EndCause

_AWAITS_MEMBER: Final = Message(
    "attention.awaits_member",
    "the first sync needs a member's device to be online; relays are used after that",
)
_SYNCING: Final = Message("attention.syncing", "changes are on their way")
_FILES_APART: Final = Message(
    "attention.files_apart.fix",
    "Let both devices sync again. Files above 64 MiB need both online together.",
)
_UPDATE_PHONE: Final = Message(
    "attention.update_phone.fix",
    "Close the app on that phone, and open it again. If that does not help, update the"
    " site or relay that serves the app. The phone keeps its changes until then.",
)
_MOST_CONFLICTS: Final = 100


def sync_attention(service: ScopedService) -> Iterator[Attention]:
    """Yield the problems that block sync. This reads only memory."""
    if service.devices.is_paused:
        cause, fix = explain(SyncPaused(is_here=True))
        is_restored = service.mesh.view.is_paused_by_restore
        yield Attention("problem", "space", "", cause, fix, is_restored)
    elif not service.mesh.view.this_device.is_removed:
        if service.mesh.view.awaits_member:
            yield Attention("waiting", "space", "", _AWAITS_MEMBER)
        yield from _devices(service)
        yield from _unavailable_files(service)
        yield from _transfer_folders(service)
    elif not service.is_shared:  # the coordinator reports a shared one
        removers = service.mesh.view.removers()
        told = explain_removal(removers) if removers else explain(Removed(is_here=True))
        yield Attention("problem", "space", "", *told)
    for folder in service.notes_folders.reports():
        yield from _notes_folder(folder)
        yield from _forwarded_saves(folder)


async def stored_attention(service: ScopedService) -> AsyncIterator[Attention]:
    """Yield attention items for erasures, programs' lost folders, and
    failed backups.
    """
    for program in service.access.programs.all():
        for notice in await lost_folders(service, program):
            yield notice
    if count := await service.read(lambda reader: reader.pending_erasures()):
        cause = Message(
            "attention.erasures",
            "other devices erased content of {count} of the notes; it can be restored"
            " for a few days",
            count=count,
        )
        fix = Message("attention.erasures.fix", "To list it: fractality erasures")
        yield Attention("notice", "erasure", "", cause, fix)
    if not service.is_shared and service.unconfirmed_phrase() is not None:
        cause = Message(
            "attention.phrase", "you have not written down your recovery phrase yet"
        )
        fix = Message("attention.phrase.fix", "To see it: fractality words --show")
        yield Attention("notice", "recovery_phrase", "", cause, fix)
    backups = service.backups
    if (automatic := backups.automatic) and automatic.cause is not None:
        cause = _backup_failed(automatic.cause)
        yield Attention("notice", "backup", str(automatic.folder), cause)
    if backups.cause is not None:
        cause = _backup_failed(backups.cause)
        yield Attention("notice", "backup", backups.folder or "", cause)
    elif backups.paused_folder is not None:
        cause = Message("folder.paused_since_restore", "paused since the restore")
        command = paused_part("backup_schedule", backups.paused_folder).command
        yield Attention(
            "notice",
            "backup",
            backups.paused_folder,
            cause,
            command,
            after_restore=True,
        )
    elif not service.is_shared and backups.lacks_other_disk:
        cause = Message(
            "attention.backup_same_disk",
            "your daily backups are on the same disk as your notes",
        )
        fix = Message(
            "attention.backup_same_disk.fix",
            "Choose a folder on another disk: fractality backup --schedule FOLDER",
        )
        yield Attention("notice", "backup", backups.folder or "", cause, fix)
    elif not service.is_shared:
        try:
            backup_age(service.home)
        except CheckFailedError:
            cause = Message(
                "attention.backup_old",
                "there was no backup in the last {days} days",
                days=OLD_DAYS,
            )
            fix = Message(
                "attention.backup_old.fix",
                "For daily ones: fractality backup --schedule FOLDER",
            )
            yield Attention("notice", "backup", "", cause, fix)


def _backup_failed(reason: str) -> Message:
    return Message(
        "attention.backup_failed", "the daily backup: {reason}", reason=reason
    )


async def conflict_attention(service: ScopedService) -> list[Attention]:
    """Return a notice for each note with conflicts, up to `_MOST_CONFLICTS`."""
    found = await service.read(lambda reader: reader.conflicts(limit=_MOST_CONFLICTS))
    names = {e.node.key: item_in(e.node.metadata) or e.node.key for e in found}
    cause = Message("attention.conflict", "edits conflict; both versions were kept")
    fix = Message("attention.conflict.fix", "To resolve it: fractality conflicts")
    return [
        Attention("notice", "conflict", name, cause, fix) for name in names.values()
    ]


def phone_attention(phones: PhoneServer) -> Iterator[Attention]:
    """Yield a problem for each phone that was refused for its protocol number."""
    for name, is_older in phones.refused():
        cause = EndCause.PEER_OLDER if is_older else EndCause.PEER_NEWER
        fix = _UPDATE_PHONE if is_older else UPDATE_HERE
        yield Attention("problem", "upgrade", name, cause, fix)


def fault_attention() -> Iterator[Attention]:
    """Yield a notice if unexpected errors have ended connections or transfers."""
    if faults := recent_faults():
        cause = Message(
            "attention.fault",
            "an internal error ({errors}) has ended a connection or a transfer",
            errors=", ".join(faults),
        )
        fix = Message(
            "attention.fault.fix",
            "It is tried again. This is a bug: please report it, with the log.",
        )
        yield Attention("notice", "space", "", cause, fix)


def _devices(service: ScopedService) -> Iterator[Attention]:
    view = service.mesh.view
    for each in service.devices.others():
        kind: AttentionKind = "relay" if view.is_relay(each.device) else "device"
        cause, files = each.cause or _SYNCING, explain_files(each.files)
        if each.device in view.holding.held_deletions:
            yield Attention("question", "deletion", each.name, cause, each.fix)
        elif each.has_fault:
            yield Attention("problem", kind, each.name, cause, each.fix)
        elif not each.is_synced or (kind == "relay" and each.link is None):
            cause = join_messages([*filter(None, (files, each.cause))], "; ") or cause
            is_apart = each.files.is_pending and each.link is None
            fix = each.fix or (_FILES_APART if is_apart else None)
            yield Attention("waiting", kind, each.name, cause, fix)
    for removed, member in view.ignored_removals():
        cause, fix = explain_ignored_removal(removed, member)
        # Only one's own devices are paired again.
        yield Attention(
            "notice", "device", removed, cause, None if view.is_shared else fix
        )


def _unavailable_files(service: ScopedService) -> Iterator[Attention]:
    if count := service.peering.inventory.count_unavailable():
        cause = Message(
            "attention.files_unavailable",
            "this device is missing {count} of the attachments, of which no copy on"
            " another device is known",
            count=count,
        )
        fix = Message(
            "attention.files_unavailable.fix",
            "Switch on the device that added them. If they are lost, attach them again"
            " or delete them; 'fractality files' lists them.",
        )
        yield Attention("notice", "space", "", cause, fix)


def _transfer_folders(service: ScopedService) -> Iterator[Attention]:
    for each in service.peering.folders.reports():
        if each.cause == ABSENT and service.devices.state() == "synced":
            # A USB stick is unplugged most of the time, and no device waits for it.
            yield Attention("notice", "shared_folder", each.path, ABSENT, each.fix)
        elif each.cause or not each.is_complete:
            cause = each.cause or _SYNCING
            yield Attention(
                "waiting", "shared_folder", each.path, cause, each.fix, each.is_restored
            )


def _forwarded_saves(folder: NotesFolderReport) -> Iterator[Attention]:
    fix = Message(
        "attention.saved_after_move.fix",
        "Open that file in your editor. If the note belongs here, move the file back.",
    )
    for path, to in folder.forwarded.items():
        cause = Message(
            "attention.saved_after_move",
            "it was saved here after it had been moved or renamed, so its changes went"
            " to {path}",
            path=to,
        )
        yield Attention("notice", "conflict", path, cause, fix)


def _notes_folder(folder: NotesFolderReport) -> Iterator[Attention]:
    level: AttentionLevel = "problem"
    if folder.has_question:
        level = "question"
    elif folder.cause == UNWATCHED[0]:
        level = "notice"
    if folder.cause is not None:
        yield Attention(
            level,
            "notes_folder",
            folder.path,
            folder.cause,
            folder.fix,
            folder.is_restored,
        )
    if folder.cause is not None and level != "notice":
        return
    # A folder that is not in sync never goes without an entry.
    is_explained = folder.is_in_step or folder.cause or folder.left_out
    if not folder.is_idle or not is_explained:
        yield Attention("waiting", "notes_folder", folder.path, _SYNCING)
    if folder.left_out:
        path, reason = min(folder.left_out.items())
        cause = Message(
            "attention.left_out",
            "it leaves out {count} of its files, such as {name}: {reason}",
            count=len(folder.left_out),
            name=path,
            reason=reason,
        )
        fix = Message(
            "notes_folder.unread_files.fix",
            "'fractality folder list' names them, with the reasons.",
        )
        level = "notice" if folder.is_in_step else "waiting"
        yield Attention(level, "notes_folder", folder.path, cause, fix)
