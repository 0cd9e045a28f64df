"""Restores a backup: makes the store of a new device from it.

Rules of this file:

1. The new device does not continue anything of the former one. The former device's
   envelopes and energies keep its name, and the new device begins at zero with a new
   client id. Two devices that both continued under one name would diverge unnoticed.
2. Whatever would act outside the home is paused. The restore may be a trial, and the
   folders may be older copies. This is done here and not when a backup is written, so
   that it holds for the backups of all releases.
"""

from pathlib import Path
from typing import Final

from msgspec.structs import replace

from crdt.ids import DeviceId, format_id
from crdt.keys.crypto import device_id
from crdt.keys.identity import Identity, encode_identity
from crdt.read_model import stream_archive
from crdt.read_model.past.node_past import TRASH_START
from crdt.read_model.past.past_blocks import unpack_all
from crdt.replica.backup import forget_access, read_record
from crdt.roster.membership import Membership
from crdt.store.change_feed import reset_feed
from crdt.store.database import Connection, Database, write_copy
from crdt.store.devices import OWN_DEVICE, device_number
from crdt.store.journal import read_totals, write_totals
from crdt.store.settings import (
    read_folders,
    read_schedule,
    write_folders,
    write_restore_pause,
    write_schedule,
    write_waiting_joins,
)
from crdt.store.sources.notes_folders import (
    forget_removed,
    read_notes_folders,
    write_notes_folder,
)
from crdt.store.sqlite_errors import store_errors
from crdt.store.statements import write_keys, write_statements
from crdt.store.store_files import DATABASE_NAME, commit_number, write_key_check
from crdt.store.text_versions import inherit_versions
from crdt.vectors import EMPTY_CHAIN

_NAMING_DEVICES: Final = (
    ("envelope", "device"),
    ("acknowledged", "device"),
    ("authorship", "device"),
    ("derived_client", "device"),
    ("editor", "device"),
    ("energy", "device"),
    ("energy", "author"),
    ("node", "changed_by"),
    ("node_change", "device"),
    ("node_past", "device"),
    ("past", "author"),
    ("past", "device"),
    ("renamed", "device"),
    ("step", "device"),
)
"""Tables and columns that can hold this device's local number."""


def create_store_from_backup(
    backup: Connection, folder: Path, key: bytes, identity: Identity
) -> None:
    """Make the store of a new device, encrypted with `key`, from an open backup.

    `folder` must be empty. Use it only after this has returned: after an error, what is
    in it is incomplete.
    """
    write_copy(backup, folder / DATABASE_NAME, key)
    write_key_check(folder, key)
    with Database(folder, key) as database:
        commit = commit_number(database.writer) + 1
        with store_errors(), database.writer:
            former = device_id(read_record(backup).device_public_key)
            _hand_over(database.writer, former, identity, commit)
            stream_archive.copy_out_of_backup(database.writer, folder)
        database.acknowledge(commit)


def replace_device(database: Database, former: DeviceId, new: Membership) -> None:
    """Give a store to another device of its space. Its replica must be closed."""
    store = database.writer
    commit = commit_number(store) + 1
    with store_errors(), store:
        _hand_over(store, former, new.identity, commit)
        write_statements(store, new.roster.statements)
        write_keys(store, new.keys)
    database.acknowledge(commit)


def pause_outside(connection: Connection) -> None:
    """Pause all that a restored store would do outside its home."""
    with store_errors(), connection:
        write_restore_pause(connection)
        shared = read_folders(connection)
        write_folders(connection, [replace(each, access="none") for each in shared])
        forget_removed(connection)  # those folders may have synced again since
        for number, folder in read_notes_folders(connection).items():
            # Its baseline stays, but only its ledger can say what still counts.
            paused = replace(folder, is_paused=True, is_joining=True, is_restored=True)
            if not folder.is_restored:
                paused = replace(paused, was_paused=folder.is_paused)
            write_notes_folder(connection, paused, number)
        if (schedule := read_schedule(connection)) is not None:
            write_schedule(connection, replace(schedule, is_paused=True))
        # They are sent to relays in spite of a pause.
        write_waiting_joins(connection, ())
        forget_access(connection)
        # The trash's retention period starts again.
        connection.execute("DELETE FROM setting WHERE name = ?", (TRASH_START,))


def _hand_over(
    connection: Connection, former: DeviceId, identity: Identity, commit: int
) -> None:
    numbers = (device_number(connection, former), OWN_DEVICE)
    # Other devices may have later envelopes of the former device; they will send them.
    chain = read_totals(connection)
    if chain.chain_sequence:
        connection.execute(
            "INSERT INTO chain (device, sequence, hash) VALUES (?, ?, ?)",
            (numbers[0], chain.chain_sequence, chain.chain_hash),
        )
    unpack_all(connection)  # blocks name devices, too
    for table, column in _NAMING_DEVICES:
        connection.execute(
            f"UPDATE {table} SET {column} = ? WHERE {column} = ?",  # constant names
            numbers,
        )
    # All changes are in envelopes and in the tails of shards.
    connection.execute("DELETE FROM journal")
    connection.execute("UPDATE shard SET own_clock = 0")
    # The first start builds the index anew, with the energies that changed above.
    connection.execute("DELETE FROM index_column; DELETE FROM index_change")
    inherit_versions(connection, former, chain.chain_sequence)
    # They name envelopes of the former device as this one's.
    connection.execute("DELETE FROM property_change")
    # Tickets name the device that answers them, which is the former one.
    connection.execute("DELETE FROM circle_invitation")
    reset_feed(connection)
    _become(connection, former, identity)
    totals = read_totals(connection)
    totals.chain_sequence, totals.chain_hash = EMPTY_CHAIN.sequence, EMPTY_CHAIN.hash
    write_totals(connection, totals, commit)


def _become(connection: Connection, former: DeviceId, identity: Identity) -> None:
    connection.execute(
        "UPDATE setting SET name = ? WHERE name = 'backup'",
        (f"former device {format_id(former)}",),
    )
    connection.execute(
        "INSERT OR REPLACE INTO setting (name, value) VALUES ('identity', ?)",
        (encode_identity(identity),),
    )
