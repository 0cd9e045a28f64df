"""Transfers a device's local set-up to the device that rejoins in its home.

The set-up is written with the new store, so a kill leaves either device with all of it.
A notes folder stays paused until the previous device's changes are in the graph. Only
then does it get its baseline: against an empty graph, all its notes would seem deleted.
"""

from collections.abc import Collection, Iterator, Mapping, Sequence
from typing import Final

from msgspec.structs import replace

from crdt.confidential import Confidential
from crdt.ids import DeviceId, NodeKey
from crdt.store.database import Connection
from crdt.store.erasures import read_erased
from crdt.store.phones import read_phones
from crdt.store.programs import (
    MAX_USES,
    Program,
    ProgramUse,
    add_uses,
    read_programs,
    read_uses,
    write_programs,
)
from crdt.store.settings import (
    KnownAddresses,
    StoredSchedule,
    TransferFolder,
    read_addresses,
    read_folders,
    read_schedule,
    write_addresses,
    write_folders,
    write_schedule,
)
from crdt.store.sources.departures import copy_departures
from crdt.store.sources.notes_folders import (
    NotesFolder,
    read_agreed,
    read_agreed_folders,
    read_content,
    read_notes_folders,
    write_agreed,
    write_agreed_folders,
    write_notes_folder,
)
from crdt.store.sources.replaced_contents import add_replaced, replaced_with_times
from crdt.store.sources.waiting_folders import (
    WaitingFolder,
    read_waiting_folders,
    write_waiting_folders,
)
from crdt.store.space_state import LocalSpaces, read_local_spaces, write_local_spaces
from fractality_client import platform
from fractality_client.messages import Message

_LAST_USE: Final = 2**62


class DeviceSetup(Confidential, frozen=True):
    """A device's local configuration, which is not synced to other devices."""

    notes_folders: Sequence[NotesFolder]
    waiting: Mapping[str, WaitingFolder]
    """The notes folders that still need a baseline, by `NotesFolder.mark`."""
    transfer_folders: Sequence[TransferFolder]
    programs: Sequence[Program]
    uses: Sequence[ProgramUse]
    schedule: StoredSchedule | None
    spaces: LocalSpaces
    addresses: KnownAddresses
    relays: Mapping[DeviceId, str]
    """The relays' addresses. Relays are in the roster, so they cannot be copied."""
    phones: Sequence[str]
    """The phones' names. A phone is paired with the device's key, so it is lost."""


def read_setup(
    store: Connection, device: DeviceId, relays: Mapping[DeviceId, str]
) -> DeviceSetup:
    """Return the set-up in the store of a device."""
    folders, programs = read_notes_folders(store).values(), read_programs(store)
    earlier = read_waiting_folders(store)  # it may have just rejoined
    waiting = {
        each.mark: earlier[each.mark]
        if each.mark in earlier and _is_untouched(each)
        else WaitingFolder(device, each.is_paused)
        for each in folders
        if not each.is_restored
    }
    return DeviceSetup(
        notes_folders=[*folders],
        waiting=waiting,
        transfer_folders=read_folders(store),
        programs=programs,
        uses=[
            use
            for each in programs
            for _, use in reversed(read_uses(store, each.id, _LAST_USE, MAX_USES))
        ],
        schedule=read_schedule(store),
        spaces=read_local_spaces(store),
        addresses=read_addresses(store),
        relays=relays,
        phones=[each.name for each in read_phones(store) if not each.is_ended],
    )


def write_setup(store: Connection, setup: DeviceSetup) -> None:
    """Write a device's set-up to a new store, in the caller's transaction."""
    for folder in setup.notes_folders:
        write_notes_folder(store, replace(folder, is_paused=True, is_joining=True))
    write_waiting_folders(store, setup.waiting)
    write_folders(store, setup.transfer_folders)
    write_programs(store, setup.programs)
    add_uses(store, setup.uses)
    write_schedule(store, setup.schedule)
    write_local_spaces(store, setup.spaces)
    write_addresses(store, setup.addresses)


def among(setup: DeviceSetup, members: Collection[DeviceId]) -> DeviceSetup:
    """Return `setup` with its spaces' device lists limited to `members`."""
    spaces = {
        space: replace(local, devices={e for e in local.devices if e[0] in members})
        for space, local in setup.spaces.spaces.items()
    }
    return replace(setup, spaces=replace(setup.spaces, spaces=spaces))


def not_kept(setup: DeviceSetup, members: Collection[DeviceId]) -> Iterator[Message]:
    """Yield a message for each relay and phone that the new device loses. `members` are
    the current and past members of its roster.
    """
    for relay, address in setup.relays.items():
        if relay not in members:
            yield Message(
                "pairing.relay_not_kept",
                "The relay {address} was not kept: the inviting device does not know"
                " it. To use it, run: fractality relay add {argument}",
                address=address,
                argument=platform.quote(address),
            )
    for name in setup.phones:
        yield Message(
            "pairing.phone_not_kept",
            "The phone {name} was not kept. Pair it again.",
            name=name,
        )


def resume_folders(
    store: Connection, former: Connection, device: DeviceId
) -> list[str]:
    """Copy the baselines of waiting notes folders from the previous device's store, and
    what it knows of the notes that it moved to other spaces.

    Call it in a transaction, after all changes are carried over. Returns the paths of
    the folders that were resumed.
    """
    waiting, resumed = read_waiting_folders(store), list[str]()
    before = {e.mark: (number, e) for number, e in read_notes_folders(former).items()}
    own = {mark: each for mark, each in waiting.items() if each.device == device}
    for number, folder in read_notes_folders(store).items():
        if folder.mark not in own or not _is_untouched(folder):
            continue
        former_number, was = before[folder.mark]
        _copy_baseline(former, former_number, store, number)
        is_paused = own[folder.mark].was_paused
        kept = replace(folder, is_paused=is_paused, is_joining=was.is_joining)
        write_notes_folder(store, kept, number)
        resumed += [] if is_paused else [folder.path]
    erased = read_erased(store)
    copy_departures(former, store, 0 if erased is None else erased.time_ms)
    write_waiting_folders(store, {m: e for m, e in waiting.items() if m not in own})
    return resumed


def _is_untouched(folder: NotesFolder) -> bool:
    """Whether a folder still awaits its baseline; a manual resume starts afresh."""
    return folder.is_paused and folder.is_joining


def _copy_baseline(
    former: Connection, former_number: int, store: Connection, number: int
) -> None:
    erased = read_erased(store)
    for entry in read_agreed(former, former_number):
        # The file of a node that this graph never had is new, and not to be deleted.
        # The editor's files have no nodes in either.
        if _has_node(former, entry.node) and not _has_node(store, entry.node):
            continue
        digests = {entry.digest, (entry.planned or entry).digest}
        versions = (replace(entry, digest=each) for each in digests)
        contents = (read_content(former, former_number, each) for each in versions)
        found = [(entry.node, each) for each in contents if each is not None]
        write_agreed(store, number, [entry], found)
        # An open editor may still hold one of these, but erased text must not return.
        for content, time_ms in replaced_with_times(former, former_number, entry.node):
            if erased is None or erased.time_ms < time_ms:
                add_replaced(store, number, entry.node, content, time_ms)
    write_agreed_folders(store, number, read_agreed_folders(former, former_number))


def _has_node(store: Connection, key: NodeKey) -> bool:
    """Whether the graph has a node, also in the trash."""
    from crdt.index.graph_index import GHOST  # it loads numpy

    query = "SELECT 1 FROM node WHERE key = ? AND state != ?"
    return store.execute(query, (key, GHOST)).fetchone() is not None
