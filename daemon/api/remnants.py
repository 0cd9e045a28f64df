"""Says where erased content may still be, and what the person can do about it."""

import asyncio
from collections.abc import Container, Iterator
from pathlib import Path

from crdt.graph.origin import moved_to
from crdt.read_model.moved_notes import moved_nodes
from crdt.read_model.past.node_past import TRASH_MS
from crdt.replica.replica import Replica
from crdt.replica.staging.arrived_erasures import GRACE_MS
from crdt.roster.roster import Role
from crdt.store.database import is_rewrite_due
from crdt.store.erasures import ErasedRange, read_erased
from crdt.vectors import covers
from daemon.api.service import Service
from daemon.core.home.home import automatic_folder
from daemon.core.home.old_stores import old_stores
from daemon.formats.timestamps import format_time
from daemon.system.backups.backups import scheduled_backups
from fractality_client.messages import Message
from fractality_client.shapes import WithMessages


class Remnant(WithMessages, frozen=True):
    """A place that may still have erased content."""

    code: str
    """`device-pending`, `device-off`, `device-removed`, `relay`, `folder`,
    `notes-folder`, `backups`, `old-store`, `rewrite`, `other-trash`, `other-space`
    or `outside`."""
    name: str
    """The name of a device, a path or a count."""
    text: str
    """An English sentence on where the erased content may remain."""


async def remnants(service: Service) -> list[Remnant]:
    """Return the places that may still hold content that this device has scrubbed."""
    erased = await service.owner.run(lambda replica: replica.read_store(read_erased))
    if erased is None:
        return []
    found = await service.owner.run(lambda r: list(_in_stores(service, r, erased)))
    found += (("relay", each) for each in service.mesh.unscrubbed_relays())
    found += (("folder", each) for each in service.peering.folders.unscrubbed())
    notes = service.notes_folders.reports()
    found += (("notes-folder", each.path) for each in notes if each.is_paused)
    found += await asyncio.to_thread(lambda: list(_on_disk(service, erased)))
    for other in service.other_spaces():
        moved = await other.owner.run(lambda replica: replica.read_store(moved_nodes))
        if any(moved_to(each) in ("", service.space) for each in moved):
            found.append(
                ("other-trash", other.identity.person_name if other.is_shared else "")
            )
    found.append(("outside", ""))
    return [Remnant(code, name, _text(code, name)) for code, name in found]


async def moved_copies(service: Service, keys: Container[str]) -> list[Remnant]:
    """Return the spaces to which the nodes `keys` were moved. Call it
    before erasing.
    """
    moved = await service.owner.run(lambda replica: replica.read_store(moved_nodes))
    spaces = {moved_to(each) or "" for each in moved if each.key in keys}
    names = sorted(map(service.coordinator.person.space_name, spaces))
    return [Remnant("other-space", name, _text("other-space", name)) for name in names]


async def trash_notice(service: Service) -> list[str]:
    """Return the upgrade notice that the trash now empties itself, for the first 30
    days.
    """
    start_ms = await service.read(lambda reader: reader.trash_start_ms())
    if not start_ms or not start_ms <= service.wall_ms() < start_ms + TRASH_MS:
        return []
    notice = (
        "The trash now empties itself after 30 days. What was in it already is erased"
        f" permanently on {format_time(start_ms + TRASH_MS)[:10]}. To keep it, set"
        " empty_trash = false in config.toml on each device."
    )
    return [notice]


def _in_stores(
    service: Service, replica: Replica, erased: ErasedRange
) -> Iterator[tuple[str, str]]:
    for device, member in replica.roster.members.items():
        if device == replica.identity.device or member.role is Role.RELAY:
            continue
        name = service.mesh.view.name(member)
        if member.is_removed:
            yield "device-removed", name
        elif not covers(replica.acknowledged.get(device, {}), erased.erasures):
            yield "device-off", name
        elif service.wall_ms() < erased.time_ms + GRACE_MS:
            yield "device-pending", name
    if replica.read_store(is_rewrite_due):
        yield "rewrite", ""


def _on_disk(service: Service, erased: ErasedRange) -> Iterator[tuple[str, str]]:
    schedules = (each.backups for each in (service, service.personal or service))
    home = (service.personal or service).home
    folders = {e.folder or e.paused_folder or "" for e in schedules} - {""}
    for folder in sorted({*folders, str(automatic_folder(home))}):
        backups = scheduled_backups(Path(folder).expanduser())
        if count := sum(each.time_ms <= erased.time_ms for each in backups):
            yield "backups", f"{count} in {folder}"
    for path in old_stores(service.home):
        yield "old-store", str(path)


def _text(code: str, name: str) -> Message:
    texts = {
        "device-pending": Message(
            "remnant.device_pending",
            "{name} has hidden it, and erases its copy 7 days after it learned of the"
            " erasure. 'fractality erasures --now' there does it at once.",
            name=name,
        ),
        "device-off": Message(
            "remnant.device_off",
            "{name} has not heard of the erasure yet. It erases its copy 7 days after"
            " its next sync.",
            name=name,
        ),
        "device-removed": Message(
            "remnant.device_removed",
            "{name} was removed, and keeps what it had.",
            name=name,
        ),
        "relay": Message(
            "remnant.relay",
            "The relay {name} keeps it, encrypted, until this device has synced with"
            " it.",
            name=name,
        ),
        "folder": Message(
            "remnant.shared_folder",
            "The transfer folder {name} keeps it, encrypted, until all devices that use"
            " it have erased their copies.",
            name=name,
        ),
        "notes-folder": Message(
            "remnant.notes_folder",
            "The notes folder {name} is paused, so its file may still have it.",
            name=name,
        ),
        "backups": Message(
            "remnant.backups",
            "Scheduled backups from before the erasure have it: {name}.",
            name=name,
        ),
        "old-store": Message(
            "remnant.old_store",
            "The old store in {name} has it. Delete that if you do not need it.",
            name=name,
        ),
        "rewrite": Message(
            "remnant.unused_pages",
            "Unused parts of the store's file may hold fragments until Fractality's"
            " next start.",
        ),
        "other-trash": Message(
            "remnant.shared_trash",
            "If it was moved here from {name}, that space's trash has it for 30 days,"
            " for all members. Erase it there too.",
            name=name,
        )
        if name
        else Message(
            "remnant.personal_trash",
            "If it was moved here from your personal space, the trash there may still"
            " have it. Erase it there too.",
        ),
        "other-space": Message(
            "remnant.other_space",
            "It was moved to {name}, and the copy there stays. Erase that too.",
            name=name or Message("remnant.another_space", "another space"),
        ),
        "outside": Message(
            "remnant.outside",
            "The key of the note and the name of its file stay. So do exports, backups"
            " that you made, files in a browser's cache, and what you published in"
            " circles. Change a password anyway.",
        ),
    }
    return texts[code]
