"""Stores how this device synchronises: addresses, shared folders, and a pause."""

from collections.abc import Mapping, Sequence
from typing import Final, Literal

import apsw
import msgspec

from crdt.confidential import Confidential
from crdt.ids import DeviceId, NodeKey
from crdt.store.erasures import ErasedRange, read_erased
from crdt.store.newcomers import read_withheld

type KnownAddresses = Mapping[DeviceId, Sequence[tuple[str, int]]]
"""By device, newest first: (address, time in ms when it last worked or was learnt)."""


def read_addresses(connection: apsw.Connection) -> KnownAddresses:
    found: dict[DeviceId, list[tuple[str, int]]] = {}
    for peer, address, last_ms in connection.execute(
        "SELECT peer, address, last_ms FROM address ORDER BY last_ms DESC"
    ):
        found.setdefault(DeviceId(peer), []).append((address, int(last_ms)))
    return found


def write_addresses(connection: apsw.Connection, known: KnownAddresses) -> None:
    """Replace the stored addresses, in the caller's transaction."""
    connection.execute("DELETE FROM address")
    connection.executemany(
        "INSERT INTO address (peer, address, last_ms) VALUES (?, ?, ?)",
        [
            (peer, address, last_ms)
            for peer, addresses in known.items()
            for address, last_ms in addresses
        ],
    )


def read_pause(connection: apsw.Connection) -> bool:
    """Whether synchronisation is paused."""
    query = "SELECT 1 FROM setting WHERE name = 'paused'"
    return connection.execute(query).fetchone() is not None


def is_paused_with_all(connection: apsw.Connection) -> bool:
    """Whether a shared space was paused only as a part of the whole device."""
    query = "SELECT 1 FROM setting WHERE name = 'paused' AND value = x'02'"
    return connection.execute(query).fetchone() is not None


def is_paused_by_restore(connection: apsw.Connection) -> bool:
    """Whether synchronisation is paused only because the store was restored."""
    query = "SELECT 1 FROM setting WHERE name = 'paused' AND value = x'03'"
    return connection.execute(query).fetchone() is not None


def write_restore_pause(connection: apsw.Connection) -> None:
    """Pause a restored store, in the caller's transaction; a person's pause stays."""
    if is_paused_with_all(connection):  # a restored space resumes only on request
        write_pause(connection, is_paused=True)
    connection.execute(
        "INSERT OR IGNORE INTO setting (name, value) VALUES ('paused', x'03')"
    )


def write_pause(
    connection: apsw.Connection, *, is_paused: bool, with_all: bool = False
) -> None:
    """Store whether synchronisation is paused, in the caller's transaction."""
    connection.execute("DELETE FROM setting WHERE name = 'paused'")
    if is_paused:
        connection.execute(
            "INSERT INTO setting (name, value) VALUES ('paused', ?)",
            (b"\x02" if with_all else b"\x01",),
        )


def is_of_shared_space(connection: apsw.Connection) -> bool:
    """Whether a backup is that of a shared space."""
    query = "SELECT 1 FROM setting WHERE name = 'shared space'"
    return connection.execute(query).fetchone() is not None


def note_shared_space(connection: apsw.Connection) -> None:
    """Let the backups of a store say that they are those of a shared space."""
    connection.execute(
        "INSERT OR REPLACE INTO setting (name, value) VALUES ('shared space', x'01')"
    )


class TransferFolder(msgspec.Struct, frozen=True, array_like=True):
    """The settings of a transfer folder."""

    path: str
    mount: str | None
    """Where the disk of the folder is mounted, if it can be taken away."""
    access: Literal["write", "read", "none"] = "write"
    """A recovered device only reads it and a restored one leaves it alone, until the
    person adds it again."""
    all_spaces: bool = False
    """In the personal space: whether it carries the shared spaces, too."""


def read_folders(connection: apsw.Connection) -> tuple[TransferFolder, ...]:
    """Return this device's transfer folders."""
    query = "SELECT value FROM setting WHERE name = 'folders'"
    row = connection.execute(query).fetchone()
    if row is None:
        return ()
    return msgspec.msgpack.decode(row[0], type=tuple[TransferFolder, ...])


def write_folders(
    connection: apsw.Connection, folders: Sequence[TransferFolder]
) -> None:
    """Replace the stored transfer folders, in the caller's transaction."""
    connection.execute(
        "INSERT OR REPLACE INTO setting (name, value) VALUES ('folders', ?)",
        (msgspec.msgpack.encode(folders),),
    )


class StoredSchedule(msgspec.Struct, frozen=True, array_like=True):
    """The folder for daily backups, as the store has it so that a backup names it."""

    path: str
    is_paused: bool = False
    """Whether the schedule was restored from another device's backup."""


def read_schedule(connection: apsw.Connection) -> StoredSchedule | None:
    """Return the folder for daily backups, None if there is none."""
    query = "SELECT value FROM setting WHERE name = 'backup schedule'"
    row = connection.execute(query).fetchone()
    return None if row is None else msgspec.msgpack.decode(row[0], type=StoredSchedule)


def write_schedule(
    connection: apsw.Connection, schedule: StoredSchedule | None
) -> None:
    """Replace the folder for daily backups, in the caller's transaction."""
    connection.execute("DELETE FROM setting WHERE name = 'backup schedule'")
    if schedule is not None:
        connection.execute(
            "INSERT INTO setting (name, value) VALUES ('backup schedule', ?)",
            (msgspec.msgpack.encode(schedule),),
        )


class PeerNotes(msgspec.Struct, frozen=True, array_like=True):
    """What is known of another device beside the envelopes that it acknowledged."""

    in_step_at: dict[DeviceId, int] | None = None
    """The version vector at which both last showed the same graph."""
    through: str | None = None
    """The relay or transfer folder through which `in_step_at` became known."""
    unknown_relays: dict[DeviceId, int] = {}
    """Relays added here that the peer may not know, with its envelope count then."""
    held_back: int = 0
    """The last local envelope that the peer held back; it may have it by now."""
    version: str | None = None
    """Unused. Stored notes have it, and their fields are positional."""
    protocol: int | None = None
    """The peer's protocol number when it was last heard from."""


_UNCHECKED: Final = "handed over "


def read_unchecked_keys(connection: apsw.Connection) -> list[NodeKey]:
    """Return the keys that other devices renamed or merged, perhaps concurrently."""
    rows = connection.execute(
        "SELECT name FROM setting WHERE name GLOB ?", (f"{_UNCHECKED}*",)
    )
    return [NodeKey(str(name).removeprefix(_UNCHECKED)) for (name,) in rows]


def write_unchecked_key(
    connection: apsw.Connection, key: NodeKey, *, is_unchecked: bool
) -> None:
    """Store whether a key must be checked for concurrent renames and merges."""
    connection.execute(
        "INSERT OR IGNORE INTO setting (name, value) VALUES (?, x'')"
        if is_unchecked
        else "DELETE FROM setting WHERE name = ?",
        (_UNCHECKED + key,),
    )


_NOTES: Final = "notes of "


def read_peer_notes(connection: apsw.Connection) -> dict[DeviceId, PeerNotes]:
    """Return the stored sync status of each other device."""
    rows = connection.execute(
        "SELECT name, value FROM setting WHERE name GLOB ?", (f"{_NOTES}*",)
    )
    return {
        DeviceId(bytes.fromhex(str(name).removeprefix(_NOTES))): (
            msgspec.msgpack.decode(value, type=PeerNotes)
        )
        for name, value in rows
    }


def write_peer_notes(
    connection: apsw.Connection, notes: Mapping[DeviceId, PeerNotes]
) -> None:
    """Store the sync status of these devices, in the caller's transaction."""
    connection.executemany(
        "INSERT OR REPLACE INTO setting (name, value) VALUES (?, ?)",
        [
            (f"{_NOTES}{device.hex()}", msgspec.msgpack.encode(each))
            for device, each in notes.items()
        ],
    )


def read_files_key(connection: apsw.Connection) -> bytes | None:
    """Return the key of all attachments, None if there is none yet.

    A backup contains it, so it opens a copy of the attachments, too.
    """
    query = "SELECT value FROM setting WHERE name = 'files key'"
    row = connection.execute(query).fetchone()
    return None if row is None else bytes(row[0])


def write_files_key(connection: apsw.Connection, key: bytes) -> None:
    """Store the key of all attachments, in the caller's transaction."""
    connection.execute(
        "INSERT INTO setting (name, value) VALUES ('files key', ?)", (key,)
    )


_CARRIED: Final = "carried "
ALL_CARRIED: Final = 2**62
"""The progress value once all documents of a former device were replayed."""


def read_carried(connection: apsw.Connection) -> dict[DeviceId, int]:
    """Return the number of the next document to carry over from each former device.

    A device of which nothing was carried over yet is absent.
    """
    rows = connection.execute(
        "SELECT name, value FROM setting WHERE name GLOB ?", (f"{_CARRIED}*",)
    )
    return {
        DeviceId(bytes.fromhex(str(name).removeprefix(_CARRIED))): int(value)
        for name, value in rows
    }


def write_carried(
    connection: apsw.Connection, device: DeviceId, next_document: int
) -> None:
    """Store a former device's next document to replay, in the caller's transaction."""
    connection.execute(
        "INSERT OR REPLACE INTO setting (name, value) VALUES (?, ?)",
        (_CARRIED + device.hex(), next_document),
    )


class HeldFiles(msgspec.Struct, frozen=True, array_like=True):
    """The attachments that another device holds."""

    keeps_all: bool
    """Whether the device keeps every attachment as long as the graph has it."""
    joined: bytes
    """The attachments' hashes, concatenated, 32 bytes each."""


_HELD_FILES: Final = "files of "


def read_held_files(connection: apsw.Connection) -> dict[DeviceId, HeldFiles]:
    """Return which attachments other devices hold."""
    rows = connection.execute(
        "SELECT name, value FROM setting WHERE name GLOB ?", (f"{_HELD_FILES}*",)
    )
    return {
        DeviceId(bytes.fromhex(str(name).removeprefix(_HELD_FILES))): (
            msgspec.msgpack.decode(value, type=HeldFiles)
        )
        for name, value in rows
    }


def write_held_files(
    connection: apsw.Connection, known: Mapping[DeviceId, HeldFiles]
) -> None:
    """Store which attachments some devices hold, in the caller's transaction."""
    connection.executemany(
        "INSERT OR REPLACE INTO setting (name, value) VALUES (?, ?)",
        [
            (f"{_HELD_FILES}{device.hex()}", msgspec.msgpack.encode(held))
            for device, held in known.items()
        ],
    )


class WaitingJoin(Confidential, frozen=True, array_like=True):
    """A request to join a circle that waits at a relay."""

    ticket: str
    alias: str | None
    nonce: bytes
    """Identifies the response to this request."""


def read_waiting_joins(connection: apsw.Connection) -> tuple[WaitingJoin, ...]:
    """Return this device's requests to join circles that are pending at relays."""
    query = "SELECT value FROM setting WHERE name = 'waiting joins'"
    row = connection.execute(query).fetchone()
    if row is None:
        return ()
    return msgspec.msgpack.decode(row[0], type=tuple[WaitingJoin, ...])


def write_waiting_joins(
    connection: apsw.Connection, waiting: Sequence[WaitingJoin]
) -> None:
    """Replace the pending requests to join circles, in the caller's transaction."""
    connection.execute(
        "INSERT OR REPLACE INTO setting (name, value) VALUES ('waiting joins', ?)",
        (msgspec.msgpack.encode(waiting),),
    )


class LeftBehind(msgspec.Struct, frozen=True, array_like=True):
    """The names of what the upgrade of a legacy store could not take along."""

    devices: list[str] = []
    circles: list[str] = []
    time_ms: int = 0
    """The time of the upgrade."""


def read_left_behind(connection: apsw.Connection) -> LeftBehind:
    """Return the devices and circles that a legacy store's upgrade dropped, if any."""
    query = "SELECT value FROM setting WHERE name = 'left behind'"
    row = connection.execute(query).fetchone()
    if row is None:
        return LeftBehind()
    return msgspec.msgpack.decode(row[0], type=LeftBehind)


def write_left_behind(connection: apsw.Connection, left: LeftBehind) -> None:
    """Store what an upgrade left behind, in the caller's transaction."""
    connection.execute(
        "INSERT INTO setting (name, value) VALUES ('left behind', ?)",
        (msgspec.msgpack.encode(left),),
    )


_SCRUBBED_RELAYS: Final = "scrubbed relays"


class RelayProgress(msgspec.Struct, frozen=True):
    """The progress of removing erased content from the relays."""

    erased: ErasedRange | None = None
    checkpoints: dict[DeviceId, int] = {}
    """Complete checkpoints sent to each relay since the last erasure or new member."""
    invited: dict[DeviceId, int] = {}
    """The envelopes from before the newest member that this device has to replace."""
    epoch: bytes = b""
    """The id of the epoch that the relays' checkpoints must have reached for that."""


def read_relay_progress(connection: apsw.Connection) -> RelayProgress:
    """Return the progress of removing the last erased content from the relays."""
    withheld = read_withheld(connection)
    due = RelayProgress(read_erased(connection), {}, withheld.invited, withheld.epoch)
    value = connection.execute(
        "SELECT value FROM setting WHERE name = ?", (_SCRUBBED_RELAYS,)
    ).get
    if value is not None:
        stored = msgspec.msgpack.decode(value, type=RelayProgress)
        if msgspec.structs.replace(stored, checkpoints={}) == due:
            return stored
    return due


def write_relay_progress(connection: apsw.Connection, progress: RelayProgress) -> None:
    """Store the relays' erasure progress, in the caller's transaction."""
    connection.execute(
        "INSERT OR REPLACE INTO setting (name, value) VALUES (?, ?)",
        (_SCRUBBED_RELAYS, msgspec.msgpack.encode(progress)),
    )
