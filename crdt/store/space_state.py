"""Settings that tie shared spaces to the personal one. No backup has them."""

from typing import Final, Literal

import apsw
import msgspec

from crdt.ids import DeviceId
from crdt.keys.identity import Identity, decode_identity, encode_identity
from crdt.roster.roster import Roster
from crdt.store.sources.notes_folders import FileMark

_STATE: Final = "device only: spaces"
_SPONSOR: Final = "device only: sponsor"


class LocalSpace(msgspec.Struct, omit_defaults=True):
    """A device's own knowledge of one space, which no other device can change."""

    devices: set[tuple[DeviceId, DeviceId]] = set()
    """Each (personal device, its id in the space) ever seen in a membership record."""
    sealed_keys: dict[DeviceId, bytes] = {}
    """The first `sealed_key` seen of each such id. It outlives the record."""
    choice: Literal["follow", "out"] | None = None
    spreads: bool = False
    """Whether the person's other devices join unasked."""
    seed: bytes | None = None
    """The seed of the key with which this device asks to join."""
    has_followed: bool = False
    """Whether this device joined the space automatically, without a code."""
    cleared: set[DeviceId] = set()
    """Devices that an admin removed, and the person does not consider lost."""
    paths: dict[str, str] = {}
    """By source: the folder's last synced path in the vault."""
    placed: set[str] = set()
    """Sources whose folders the daemon has added by itself."""
    discarded: set[str] = set()
    """Sources whose folders synced here until the copy of a new reader was replaced."""
    unshared: set[str] = set()
    """The ids of the requests to unshare a folder on which it has acted."""

    def __repr__(self) -> str:
        return "LocalSpace(…)"


class PendingMove(msgspec.Struct, omit_defaults=True):
    """The remaining steps of a move between spaces, with paths in the vault."""

    vault: str
    """The vault's path on this device."""
    files: dict[str, tuple[str, FileMark]]
    """The new path of each file that is still to be moved, and its mark at first."""
    links: dict[str, list[tuple[str, bool, str]]]
    """By a note's new path: the target of each link that must change, whether that is
    relative, and its new target.
    """


class BegunMove(msgspec.Struct, frozen=True, array_like=True):
    """A note that is being copied to another space, before it goes to the trash."""

    source: str
    target: str
    key: str
    created_ms: int
    """The note's creation time, which its copy keeps."""


class LocalSpaces(msgspec.Struct, omit_defaults=True):
    """The local state of all shared spaces, kept in the personal store."""

    spaces: dict[str, LocalSpace] = {}
    seen: set[DeviceId] = set()
    revoked: set[DeviceId] = set()
    """Those of the `seen` personal devices that were ever removed."""
    recovery_seed: bytes | None = None
    """The recovery phrase's decryption key, kept from a recovery until the first sync
    has brought the shared spaces' encrypted secrets.
    """
    relays: dict[DeviceId, str] = {}
    """The address with the access code of each relay that was added here."""
    moves: list[PendingMove] = []
    begun_moves: set[BegunMove] = set()

    def __repr__(self) -> str:
        return "LocalSpaces(…)"

    def note_devices(self, roster: Roster) -> None:
        """Update the seen and revoked devices from the personal roster.

        A senior device can void its removal there. For shared spaces it stays revoked,
        with all devices that it pairs afterwards. Only the recovery phrase ends that.
        """
        members = roster.members
        self.revoked -= roster.reinstated
        new = [each for each in members.values() if each.device not in self.seen]
        while (
            paired := {e.device for e in new if e.inviter in self.revoked}
            - self.revoked
        ):
            self.revoked |= paired
        self.revoked.update(each.device for each in members.values() if each.is_removed)
        self.seen.update(members)

    def of(self, space: str) -> LocalSpace:
        return self.spaces.setdefault(space, LocalSpace())


def read_local_spaces(connection: apsw.Connection) -> LocalSpaces:
    value = _read(connection, _STATE)
    return msgspec.msgpack.decode(value, type=LocalSpaces) if value else LocalSpaces()


def write_local_spaces(connection: apsw.Connection, state: LocalSpaces) -> None:
    """Replace the local state of shared spaces, in the caller's transaction."""
    _write(connection, _STATE, msgspec.msgpack.encode(state))


def read_sponsor(connection: apsw.Connection) -> Identity | None:
    """Return the lost device by whose key a recovered one gets into a shared space."""
    value = _read(connection, _SPONSOR)
    return decode_identity(value) if value else None


def write_sponsor(connection: apsw.Connection, sponsor: Identity | None) -> None:
    """Store or delete the lost device's identity that admits a recovered device, in the
    caller's transaction.
    """
    _write(connection, _SPONSOR, encode_identity(sponsor) if sponsor else b"")


def _read(connection: apsw.Connection, name: str) -> bytes | None:
    query = "SELECT value FROM setting WHERE name = ?"
    value: bytes | None = connection.execute(query, (name,)).get
    return value


def _write(connection: apsw.Connection, name: str, value: bytes) -> None:
    query = "INSERT OR REPLACE INTO setting (name, value) VALUES (?, ?)"
    connection.execute(query, (name, value))
