"""The event loop's copy of the state of the space: members, own and peers' envelopes.

Rule: after each commit the replica sends a new immutable state, which replaces the old
one as a whole. Nothing here reads the replica itself.
"""

from collections.abc import Mapping, Sequence
from typing import Final

import msgspec

from crdt.ids import DeviceId
from crdt.keys.device_names import open_name
from crdt.keys.identity import Identity
from crdt.keys.space_keys import SpaceKeys
from crdt.replica.replica import Replica
from crdt.replica.results import ReplicaState
from crdt.roster.member_devices import MemberDevices
from crdt.roster.member_names import member_of
from crdt.roster.membership import ignored_removals
from crdt.roster.roster import Member
from crdt.store.newcomers import read_awaits_member
from crdt.store.settings import (
    KnownAddresses,
    LeftBehind,
    PeerNotes,
    is_paused_by_restore,
    is_paused_with_all,
    read_addresses,
    read_left_behind,
    read_pause,
    read_peer_notes,
)
from crdt.vectors import VersionVector, merged
from daemon.sync.devices.file_status import FileInventory
from daemon.sync.devices.peer_record import PeerRecord, ThisDevice
from daemon.sync.devices.relays import is_relay
from transport.protocol import FIRST_PROTOCOL
from transport.space_sync.actions import (
    Holdings,
    RosterState,
    member_status,
)

_ITEMS_PER_ENVELOPE: Final = 10
"""The number of a checkpoint's nodes and edges that cost as much as one envelope."""


class StartState(msgspec.Struct, frozen=True):
    """The state that is read from the replica at the start."""

    keys: SpaceKeys
    holding: ReplicaState
    addresses: KnownAddresses
    acknowledged: Mapping[DeviceId, VersionVector]
    heard_ms: Mapping[DeviceId, int]
    is_paused: bool
    left_behind: LeftBehind
    notes: Mapping[DeviceId, PeerNotes]
    is_shared: bool = False
    awaits_member: bool = False
    is_paused_with_all: bool = False
    is_paused_by_restore: bool = False

    def records(self) -> dict[DeviceId, PeerRecord]:
        """Return each other device's record, as stored by earlier runs."""
        found = {}
        for device in self.acknowledged.keys() | self.notes.keys():
            notes = self.notes.get(device, PeerNotes())
            # After a kill the acknowledgements can be older than the notes.
            held = merged(self.acknowledged.get(device, {}), notes.in_step_at or {})
            is_heard = held and not is_relay(self.holding.roster.member(device))
            found[device] = PeerRecord(
                dict(self.holding.roster.counted(held)),
                self.heard_ms.get(device) if held else None,
                in_step_at=notes.in_step_at,
                through=notes.through,
                unknown_relays=dict(notes.unknown_relays),
                held_back=notes.held_back,
                protocol=notes.protocol or (FIRST_PROTOCOL if is_heard else None),
            )
        return found


def read_start_state(replica: Replica) -> StartState:
    """Return the state of the replica, and what is stored about other devices."""
    return StartState(
        keys=replica.keys,
        holding=replica.state,
        addresses=replica.read_store(read_addresses),
        acknowledged=dict(replica.acknowledged),
        heard_ms=dict(replica.heard_ms),
        is_paused=replica.read_store(read_pause),
        left_behind=replica.read_store(read_left_behind),
        notes=replica.read_store(read_peer_notes),
        is_shared=replica.is_shared,
        is_paused_with_all=replica.read_store(is_paused_with_all),
        is_paused_by_restore=replica.read_store(is_paused_by_restore),
        awaits_member=replica.read_store(read_awaits_member),
    )


class SpaceView(msgspec.Struct, eq=False):
    """The present state of a space, as this device knows it."""

    identity: Identity
    keys: SpaceKeys
    """The keys that decrypt device names. Later epochs may be missing."""
    holding: ReplicaState
    is_paused: bool = False
    records: dict[DeviceId, PeerRecord] = {}
    left_behind: LeftBehind = LeftBehind()
    is_disk_full: bool = False
    lacks_key: bool = False
    is_set_back: bool = False
    """Whether another device proved that this one lost envelopes of its own."""
    stalls: int = 0
    """The number of stalls since the start."""
    is_shared: bool = False
    """Whether the devices are those of several people."""
    awaits_member: bool = False
    """Whether relays and folders wait for the first sync with a member's device."""
    is_paused_with_all: bool = False
    """Whether a shared space was paused only as a part of the whole device."""
    is_paused_by_restore: bool = False
    files: FileInventory | None = None
    """Set when the attachments of the space are opened."""
    _member_devices: MemberDevices | None = None
    _ignored_removals: set[tuple[DeviceId, DeviceId]] = set()

    @property
    def this_device(self) -> ThisDevice:
        own = self.holding.roster.member(self.identity.device)
        copied = {self.identity.device} if self.is_set_back else set()
        return ThisDevice(
            device=self.identity.device,
            vector=self.holding.vector,
            is_sealed=bool(self.holding.digest),
            # An upgraded device has no roster until it gets the 24 words.
            is_removed=own.is_removed if own else bool(self.holding.roster.heads),
            is_paused=self.is_paused,
            is_disk_full=self.is_disk_full,
            lacks_key=self.lacks_key or self.holding.lacks_key,
            forked=self.holding.forked | copied,
            misbehaved=self.holding.misbehaved,
            held_deletions=self.holding.held_deletions,
            awaits_addition=self.awaits_addition,
        )

    def removers(self, *, are_void: bool = False) -> str:
        """Return the names of the devices that have removed this one, or tried to."""
        roster = self.holding.roster
        found = roster.removers(self.identity.device, are_void=are_void)
        return ", ".join(self.name(roster.members[each]) for each in found)

    def note_ignored(self, statements: Sequence[bytes]) -> None:
        """Remember which members a removed device has removed in its statements."""
        self._ignored_removals |= ignored_removals(self.holding.roster, statements)

    def ignored_removals(self) -> list[tuple[str, str]]:
        """Return the names of each removed device that has itself removed another
        member, and of that member.
        """
        members = self.holding.roster.members
        return sorted(
            (self.name(members[author]), self.name(members[target]))
            for author, target in self._ignored_removals
            if target in self.others and members[author].is_removed
        )

    @property
    def others(self) -> frozenset[DeviceId]:
        """The other members: there should be a link to each."""
        if self.this_device.is_removed:
            return frozenset()
        members = self.holding.roster.members.values()
        present = (each.device for each in members if not each.is_removed)
        return frozenset(present) - {self.identity.device}

    @property
    def other_devices(self) -> frozenset[DeviceId]:
        """The other members, without relays."""
        return frozenset(each for each in self.others if not self.is_relay(each))

    @property
    def awaits_addition(self) -> bool:
        """Whether no admin has added this recovered device to a shared space yet."""
        return self.is_shared and self.member(self.identity.device) is None

    def is_relay(self, device: DeviceId) -> bool:
        return is_relay(self.member(device))

    def holdings_for(self, peer: DeviceId) -> Holdings:
        """Return the version vector and digest of what is durable here.

        A relay has no graph, so it gets no digest. It wants envelopes, to pass them on.
        """
        own = self.member(self.identity.device)
        # Nobody accepts the checkpoint of a reader.
        has_checkpoint = own is None or own.role.may_write
        if self.is_relay(peer):
            return Holdings(self.holding.vector, None, has_checkpoint)
        return Holdings(
            self.holding.vector,
            self.holding.digest or None,
            has_checkpoint,
            checkpoint_worth=self.holding.size // _ITEMS_PER_ENVELOPE,
            unfounded=self.holding.misbehaved,
            awaited=self.holding.awaited,
            installed_parts=self.holding.installed_parts,
        )

    def member(self, device: DeviceId, /) -> Member | None:
        """Return a device that is or was in the roster."""
        return self.holding.roster.member(device)

    def name(self, member: Member) -> str:
        """Return the name of a device, which the roster has only encrypted.

        In a shared space it begins with its member, whatever the device calls itself.
        """
        name = open_name(self.keys, member.device, member.sealed_name)
        person = self.member_name(member.device)
        return name if person in (None, member_of(name)) else f"{person}, {name}"

    def member_name(self, device: DeviceId) -> str | None:
        """Return the name of a device's member; None in a personal space or
        for relays.
        """
        return self.member_devices.members.get(device) if self.is_shared else None

    @property
    def member_devices(self) -> MemberDevices:
        """The devices of a shared space by member, with their requests."""
        roster = self.holding.roster
        if self._member_devices is None or self._member_devices.roster is not roster:
            self._member_devices = MemberDevices(roster, self.keys)
        return self._member_devices

    def record(self, device: DeviceId) -> PeerRecord:
        """Return the record of a device, a new one if there is none."""
        return self.records.setdefault(device, PeerRecord())

    def note_added(self, relay: DeviceId) -> None:
        """Note that this device has added a relay, which no other one knows yet."""
        for device in self.other_devices:
            written = self.holding.vector.get(device, 0)
            self.record(device).unknown_relays[relay] = written

    def unknown_relays(self, device: DeviceId) -> list[Member]:
        """Return the relays added on this device that `device` may not know yet."""
        return [
            self.holding.roster.members[relay]
            for relay in self.record(device).unknown_relays
            if relay in self.others
        ]

    def roster_state(self, peer: DeviceId) -> RosterState:
        """Return the roster's hashes, and this device's and the peer's membership."""
        roster = self.holding.roster
        return RosterState(
            fingerprint=roster.fingerprint,
            hashes=tuple(each.hash for each in roster.statements),
            peer=member_status(roster.member(peer)),
            me=member_status(roster.member(self.identity.device)),
            chainless=roster.chainless,
        )
