"""Reports on the person's devices for the API, and executes its sync commands."""

from collections.abc import Callable, Collection, Sequence
from functools import partial
from typing import Final

import msgspec
from msgspec.structs import replace

from crdt.errors import NotFoundError
from crdt.ids import DeviceId
from crdt.keys.crypto import SigningKey
from crdt.keys.phrase import parse_phrase
from crdt.replica.replica import Replica
from crdt.roster.membership import RosterChange
from crdt.roster.roster import Member
from crdt.store.settings import LeftBehind
from crdt.vectors import count_missing, merged
from daemon.core.home.migrations.upgrade import steps_left
from daemon.core.version import VERSION
from daemon.core.writer.owner import Owner
from daemon.sync.devices.file_status import AttachmentCounts, explain_files
from daemon.sync.devices.mesh import Mesh
from daemon.sync.devices.obstacles import Apart, Surroundings, apart, apart_at_ntfy
from daemon.sync.devices.peer_record import ByRelays
from daemon.sync.devices.relays import is_relay
from daemon.sync.devices.report import (
    DeviceReport,
    PeerReport,
    PlanReport,
    ReportedLinkKind,
    unenrolled_report,
)
from daemon.sync.devices.roster_upkeep import found_roster, remove_device, rename_device
from daemon.sync.devices.status import (
    AtRelay,
    Carried,
    OtherProtocol,
    PeerStatus,
    SpaceState,
    Unlinked,
    space_state,
)
from daemon.sync.devices.status_messages import explain, explain_dispute
from fractality_client.messages import Message, join_messages
from transport.dialing.reasons import (
    DialFailed,
    FailureCause,
    NeverSeen,
    NoAddress,
    NoRoute,
    Reason,
    RelayFailure,
    explained,
)
from transport.discovery.local_addresses import is_any_nearby

_NOT_REACHED: Final = {
    FailureCause.UNANSWERED,
    FailureCause.NOT_PASSED,
    FailureCause.TIMED_OUT,
}
_REMINDED_MS: Final = 30 * 24 * 3600 * 1000
"""How long after an upgrade the person is reminded to restore devices and circles."""


class Overview(msgspec.Struct, frozen=True):
    """Reads the state of the mesh, and passes commands on to it."""

    mesh: Mesh
    owner: Owner
    wall_ms: Callable[[], int]
    randomness: Callable[[int], bytes]

    @property
    def is_paused(self) -> bool:
        """Whether the person paused synchronising on this device."""
        return self.mesh.view.is_paused

    def state(self) -> SpaceState:
        """Return the sync state of the space, over all its devices and relays."""
        if self.mesh.view.this_device.is_removed:
            return SpaceState.ALONE
        return space_state([self._status(each) for each in self._others()])

    def stalled(self) -> list[DeviceReport]:
        """Return the devices and relays because of which the state is `STALLED`."""
        return [self._report(e) for e in self._others() if self._status(e).is_stuck]

    def is_in_step(self) -> bool:
        """Whether this device has the same graph as at least one other."""
        return any(self._status(each).has_same_graph for each in self._others())

    def files_here(self) -> AttachmentCounts:
        """Count the attachments of the graph that this device lacks."""
        files = self.mesh.view.files
        return AttachmentCounts() if files is None else files.here()

    def has_uncounted_files(self) -> bool:
        """Whether the attachments of some device cannot be compared yet."""
        return any(self._status(e).files is None for e in self._unsorted_others())

    def others(self) -> list[DeviceReport]:
        """Return every other device that belongs to the space."""
        return [self._report(each) for each in self._others()]

    def devices(self) -> list[DeviceReport]:
        """Return every device, this one first and removed ones last."""
        members = self.mesh.view.holding.roster.members.values()
        if not members:
            return [unenrolled_report(self.mesh.view.identity)]
        return sorted(
            map(self._report, members),
            key=lambda each: (each.is_removed, not each.is_this, each.name),
        )

    def steps_after_upgrade(self, circles: Collection[str]) -> list[str]:
        """Return the open steps after an upgrade; `circles` names the
        current circles.
        """
        view = self.mesh.view
        left, members = view.left_behind, view.holding.roster.members.values()
        if self.wall_ms() > left.time_ms + _REMINDED_MS:
            return []
        names = set(map(view.name, members))
        missing = LeftBehind(
            [name for name in left.devices if name not in names],
            [name for name in left.circles if name not in circles],
        )
        return steps_left(missing, is_enrolled=bool(members))

    def relays(self) -> list[DeviceReport]:
        """Return every relay that belongs to the space."""
        return [self._report(each) for each in self._others() if is_relay(each)]

    async def add_relay(self, address: str) -> DeviceReport:
        """Add the relay at an address, which may end with `#` and its access code.

        Raises `InvalidError` or `ConflictError`.
        """
        device, changes, is_new = await self.mesh.relays.add(address)
        if is_new:
            self.mesh.view.note_added(device)
        for change in changes:
            self.mesh.roster_changed(change)
        self.mesh.connections.sync_now()
        return self._report(self.mesh.view.holding.roster.members[device])

    async def remove_relay(self, device: DeviceId) -> DeviceReport:
        """Remove a relay for good; raises a `RefusedError`."""
        if not is_relay(self.mesh.view.member(device)):
            message = Message(
                "relay.not_found",
                "There is no such relay; 'fractality relay list' shows them.",
            )
            raise NotFoundError(message)
        return await self.revoke(device)

    def report(self, device: DeviceId) -> DeviceReport | None:
        """Return a device that is or was in the roster."""
        member = self.mesh.view.member(device)
        return None if member is None else self._report(member)

    def progress(self, device: DeviceId) -> tuple[int, int]:
        """Return how many envelopes or checkpoint parts both have, and the total."""
        record = self.mesh.view.record(device)
        if record.progress is not None:
            return record.progress.done, record.progress.total
        held = self.mesh.view.holding.vector
        total = sum(merged(held, record.vector).values())
        lacking = count_missing(held, record.vector) + count_missing(
            record.vector, held
        )
        return total - min(lacking, total), total

    def pending(self) -> int:
        """Return how many envelopes other devices have yet to acknowledge."""
        return sum(each.pending_out for each in self.others())

    def peers(self) -> list[PeerReport]:
        """Return the links to the other devices, and their addresses."""
        found = []
        for member in self._others():
            link = self.mesh.connections.link(member.device)
            known = self.mesh.device_addresses.known(member.device)
            found.append(
                PeerReport(
                    device=member.device,
                    name=self.mesh.view.name(member),
                    link=None if link is None else link.kind,
                    rtt_ms=None if link is None else link.rtt_ms,
                    bytes_out=0 if link is None else link.bytes_out,
                    bytes_in=0 if link is None else link.bytes_in,
                    addresses=[str(each) for each in known],
                )
            )
        return found

    def safe_on(
        self, envelopes: Collection[tuple[DeviceId | None, int] | None]
    ) -> list[tuple[int, bool]]:
        """Return per node how many devices have it up to date, and whether any does
        not.

        `envelopes` names the envelope of each node's last change, see `NodeFigures`.
        """
        view = self.mesh.view
        vectors = {device: record.vector for device, record in view.records.items()}
        return view.holding.copies(envelopes, view.identity.device, vectors)

    def at_relays(
        self, envelopes: Collection[tuple[DeviceId | None, int] | None]
    ) -> list[int]:
        """Return per node how many relays have the envelope with its last change."""
        view = self.mesh.view
        records = view.records.items()
        vectors = {each: known.vector for each, known in records if view.is_relay(each)}
        if not vectors:
            return [0] * len(envelopes)
        copies = view.holding.copies(envelopes, view.identity.device, vectors, vectors)
        return [count - 1 for count, _ in copies]

    async def enrol(self, words: str) -> DeviceReport:
        """Enrol an upgraded device with the recovery phrase; raises
        a `RefusedError`.
        """
        entropy = parse_phrase(words)
        return await self._state(
            self.mesh.view.identity.device,
            lambda replica: found_roster(replica, entropy, self.wall_ms()),
        )

    async def rename(self, device: DeviceId, name: str) -> DeviceReport:
        """Give a device another name; raises a `RefusedError`."""
        return await self._state(
            device, lambda replica: rename_device(replica, device, name, self.wall_ms())
        )

    async def revoke(
        self,
        device: DeviceId,
        *,
        consent: bytes = b"",
        words: str | None = None,
        signer: SigningKey | None = None,
    ) -> DeviceReport:
        """Remove a device for good: as an admin, with its `consent`, with the
        `words` of the recovery phrase, or with its own key as `signer`.

        Raises a `RefusedError`.
        """
        entropy = None if words is None else parse_phrase(words)
        remove = partial(remove_device, consent=consent, entropy=entropy, signer=signer)
        return await self._state(
            device, lambda each: remove(each, device, self.randomness, self.wall_ms())
        )

    def try_address(self, text: str) -> str:
        """Also dial this address for devices without a link; raises `InvalidError`."""
        return self.mesh.try_address(text)

    def pause(self, *, is_paused: bool) -> None:
        """Pause synchronising on this device, or resume it."""
        self.mesh.pause(is_paused=is_paused)

    def sync_now(self) -> list[PlanReport]:
        """Dial every device now; return the current sync action for each."""
        self.mesh.sync_now()
        return self.plans()

    def plans(self) -> list[PlanReport]:
        """Return the current sync action for each device."""
        return [
            PlanReport(each.device, self.mesh.view.name(each), self._plan(each))
            for each in self._others()
        ]

    async def _state(
        self, device: DeviceId, statement: Callable[[Replica], RosterChange]
    ) -> DeviceReport:
        self.mesh.roster_changed(await self.owner.run(statement))
        return self._report(self.mesh.view.holding.roster.members[device])

    def _others(self) -> Sequence[Member]:
        return sorted(
            self._unsorted_others(),
            key=lambda each: (self.mesh.view.name(each), each.device),
        )

    def _unsorted_others(self) -> list[Member]:
        """Return the other members unsorted, since decrypting their names is slow."""
        me = self.mesh.view.identity.device
        members = self.mesh.view.holding.roster.members.values()
        return [each for each in members if not each.is_removed and each.device != me]

    def _link(self, device: DeviceId) -> ReportedLinkKind | None:
        link = self.mesh.connections.link(device)
        return None if link is None else link.kind

    def _status(self, member: Member) -> PeerStatus:
        relays = ByRelays() if is_relay(member) else self._by_relays(member.device)
        status = self._status_beside(relays, member)
        if member.device in self.mesh.view.other_devices:
            status = replace(status, files=self._compare_files(status))
        trouble = status.trouble
        if isinstance(trouble, Unlinked) and not is_relay(member):
            trouble = self._obstacle(member.device, trouble.reason) or trouble
        elif isinstance(trouble, OtherProtocol):
            lost = trouble.unreached
            if isinstance(lost, Unlinked):
                lost = self._obstacle(member.device, lost.reason) or lost
            trouble = replace(trouble, unreached=lost, name=self.mesh.view.name(member))
        return replace(status, trouble=trouble)

    def _obstacle(self, peer: DeviceId, reason: Reason) -> Apart | None:
        is_unreached = isinstance(reason, NoRoute | NoAddress | NeverSeen)
        # At the peer's private address, this network may have another computer.
        has_failed = isinstance(reason, DialFailed) and reason.cause in _NOT_REACHED
        if not (is_unreached or has_failed or self.mesh.ntfy.is_blocked(peer)):
            return None
        around = self._surroundings(peer)
        outer = around.outer_there or around.outer_here
        found = apart_at_ntfy(self.mesh.ntfy, [peer], outer)
        return found or (apart(around) if is_unreached else None)

    def _compare_files(self, status: PeerStatus) -> AttachmentCounts | None:
        files, device = self.mesh.view.files, status.device
        if files is None:
            return AttachmentCounts()
        self.mesh.confirmations.compare_files(device)
        counts = files.compare(device)
        if counts is None:
            return None
        if status.through and files.awaits_confirmation(device):
            # It has confirmed new nodes, and is about to confirm their files.
            return replace(counts, incoming=files.here().missing)
        return counts

    def _reported_files(self, member: Member, status: PeerStatus) -> AttachmentCounts:
        view = self.mesh.view
        if member.device == view.identity.device:
            return self.files_here()
        if is_relay(member) and view.files is not None:
            return AttachmentCounts(skipped=view.files.count_held())
        return status.files or AttachmentCounts()

    def _surroundings(self, peer: DeviceId) -> Surroundings:
        mesh, members = self.mesh, self.mesh.view.holding.roster.members
        relays = mesh.view.others - mesh.view.other_devices
        lost = () if relays & mesh.connections.linked else relays
        there, here = mesh.device_addresses.outer_of(peer), mesh.outer.state
        known = [each.ip for each in mesh.device_addresses.known(peer)]
        return Surroundings(
            lost_relay=min(
                (mesh.view.name(members[each]) for each in lost), default=None
            ),
            outer_there=None if there is None else str(there),
            outer_here=None if here.address is None else str(here.address),
            outer_cause=here.cause,
            is_elsewhere=bool(known) and not is_any_nearby(filter(None, known)),
        )

    def _by_relays(self, peer: DeviceId) -> ByRelays:
        """Return how the relays serve a peer."""
        view = self.mesh.view
        unknown = min(map(view.name, view.unknown_relays(peer)), default=None)
        found = []
        for device in view.others - view.other_devices:
            member = view.holding.roster.members[device]
            status = self._status_beside(ByRelays(), member)
            if status.link is not None and status.is_safe:
                found.append(view.name(member))
        return ByRelays(min(found, default=None), unknown)

    def _unknown_to(self, relay: Member) -> list[str]:
        view = self.mesh.view
        return sorted(
            view.name(view.holding.roster.members[each])
            for each in view.other_devices - self.mesh.connections.linked
            if relay in view.unknown_relays(each)
        )

    def _status_beside(self, relays: ByRelays, member: Member) -> PeerStatus:
        return self.mesh.view.record(member.device).status(
            member,
            self.mesh.view.this_device,
            self._link(member.device),
            self.mesh.connections.explain(member.device),
            relays,
        )

    def _report(self, member: Member) -> DeviceReport:
        is_this = member.device == self.mesh.view.identity.device
        status = self._status(member)
        trouble = None if is_this else status.trouble
        cause, fix = (None, None) if trouble is None else explain(trouble)
        is_disputed = False
        if isinstance(trouble, Unlinked | Apart | Carried | AtRelay) and (
            removers := self.mesh.view.removers(are_void=True)
        ):
            is_disputed = _is_turned_away(self.mesh.connections.explain(member.device))
            # A device that is only switched off keeps its cause.
            disputed, fix = explain_dispute(removers)
            causes = [disputed] if is_disputed or not cause else [cause, disputed]
            cause = join_messages(causes, "; ")
        if fix and self.mesh.view.is_shared and "join CODE --again" in fix:
            fix = join_messages((fix, _JOINING_SHARED))
        return DeviceReport(
            device=member.device,
            name=self.mesh.view.name(member),
            role=member.role.value,
            is_this=is_this,
            is_removed=member.is_removed,
            link=status.link,
            pending_out=0 if is_this else status.pending_out,
            pending_in=0 if is_this else status.pending_in,
            last_ack_ms=None if is_this else status.last_ack_ms,
            is_safe=is_this or status.is_safe,
            is_digest_equal=is_this or status.is_digest_equal,
            cause=cause,
            fix=fix,
            version=VERSION
            if is_this
            else self.mesh.view.record(member.device).version,
            through=status.through,
            has_fault=status.has_fault or is_disputed,
            unknown_to=self._unknown_to(member) if is_relay(member) else (),
            has_changes=is_this or status.has_changes,
            is_synced=is_this or status.is_synced,
            files=self._reported_files(member, status),
        )

    def _plan(self, member: Member) -> str:
        status = self._status(member)
        causes = [
            status.files and explain_files(status.files),
            status.trouble and explain(status.trouble)[0],
        ]
        if any(causes):
            return join_messages([each for each in causes if each], "; ")
        if status.is_synced:
            return Message("sync.in_sync", "already in sync")
        if status.link is not None:
            return Message(
                "sync.exchanging",
                "sending {outgoing} and receiving {incoming} changes",
                outgoing=status.pending_out,
                incoming=status.pending_in,
            )
        return explained(self.mesh.connections.explain(member.device)).text


_JOINING_SHARED: Final = Message(
    "sync.join_shared_again.fix",
    "(That command is for a personal space. In this shared one, export what only that"
    " device has, leave the space there, and ask an admin for a new invitation.)",
)


def _is_turned_away(reason: Reason) -> bool:
    """Whether a device or relay was reached, and did not let this device in."""
    causes = FailureCause.UNANSWERED, RelayFailure.REMOVED
    return isinstance(reason, DialFailed) and reason.cause in causes
