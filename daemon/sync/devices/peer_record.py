"""Records what one peer has reported, and derives its sync status from that.

Invariant: the record stores the peer's reports as they came. Whether the peer is in
sync ("in step") is computed on demand, so a local change needs no update here. In
names, "here" means this device and "there" the peer.
"""

from collections.abc import Mapping
from typing import Final

import msgspec

from crdt.envelopes.confirmation import Confirmation
from crdt.ids import DeviceId
from crdt.replica.staging.mass_deletions import HeldDeletion
from crdt.roster.roster import Member, Roster
from crdt.store.settings import PeerNotes
from crdt.vectors import VersionVector, advances, count_missing, covers
from daemon.sync.devices.relays import is_relay
from daemon.sync.devices.report import ReportedLinkKind
from daemon.sync.devices.status import (
    AtRelay,
    BrokenOff,
    Carried,
    DigestsDiffer,
    DiskFull,
    Forked,
    HeldBack,
    KeyMissing,
    MassDeletion,
    Misbehaved,
    NotBrought,
    OtherProtocol,
    PeerStatus,
    Removed,
    Stopped,
    Stuck,
    SyncPaused,
    Trouble,
    UnknownRelay,
    Unlinked,
    foremost,
)
from transport.dialing.reasons import (
    ClockSkew,
    DialFailed,
    Dialling,
    DialPending,
    DialRefused,
    FailureCause,
    Linked,
    Reason,
    SuspectLink,
)
from transport.protocol import PROTOCOL
from transport.space_sync.actions import (
    CheckpointProgress,
    Compared,
    Conditioned,
    EndCause,
    Greeted,
    Moving,
    News,
    NotAccepted,
    Progress,
    StallCause,
    Stalled,
)
from transport.space_sync.frames import MAX_DEVICES, Condition, RefusalCode


class ThisDevice(msgspec.Struct, frozen=True):
    """A snapshot of this device's state, with which a peer is compared."""

    device: DeviceId
    vector: VersionVector
    is_sealed: bool
    """Whether all local changes are in envelopes."""
    is_removed: bool
    is_paused: bool
    is_disk_full: bool
    lacks_key: bool
    forked: frozenset[DeviceId]
    misbehaved: frozenset[DeviceId]
    held_deletions: Mapping[DeviceId, HeldDeletion] = {}
    awaits_addition: bool = False


class ByRelays(msgspec.Struct, frozen=True):
    """What the relays can do for one peer. Relays are given by their addresses."""

    full: str | None = None
    """A connected relay that has everything that the peer lacks."""
    unknown: str | None = None
    """A relay that the peer may not know about."""


_NO_RELAYS: Final = ByRelays()


class PeerRecord(msgspec.Struct, eq=False):
    """What this device knows about the sync state of one peer."""

    vector: dict[DeviceId, int] = {}
    """The version vector that the peer has acknowledged as durable."""
    last_ack_ms: int | None = None
    condition: Condition = Condition.READY
    in_step_at: VersionVector | None = None
    """Our version vector when both digests were last found equal."""
    differs_at: VersionVector | None = None
    """Our version vector when the digests were last found different."""
    stalled: StallCause | None = None
    lacks_key_there: bool = False
    pending: Progress | None = None
    """How much each side lacked, according to the session's last report."""
    progress: CheckpointProgress | None = None
    ended: EndCause | None = None
    """Why the last session ended. A fault is kept until there is progress again."""
    of_unknown: dict[DeviceId, int] = {}
    """Its vector entries for devices not yet in our roster; it sends them only once."""
    tells_all: bool = False
    """Whether its next acknowledgement is a whole vector, rather than increases."""
    folder: str | None = None
    """A transfer folder that both devices use, and that is readable now."""
    skew_ms: int | None = None
    """How far its clock was ahead of ours in its last refused offer."""
    version: str | None = None
    """Its software version, from its last session."""
    protocol: int | None = None
    """Its protocol number when it was last heard from. After a refusal, this says only
    whether that number is lower or higher than ours."""
    confirmation: Confirmation | None = None
    """Its newest confirmation that came through a relay or folder since startup."""
    confirmed_at: str | None = None
    """The relay or folder through which that confirmation came."""
    through: str | None = None
    """The relay or folder whose confirmation established `in_step_at`, if any."""
    unknown_relays: dict[DeviceId, int] = {}
    """Relays added here that the peer may not know, with its envelope count then."""
    held_back: int = 0
    """The number of our last envelope that the peer refused without a real gap."""

    @property
    def notes(self) -> PeerNotes:
        """The fields that are stored in the database, beside the acknowledgements."""
        in_step_at = None if self.in_step_at is None else dict(self.in_step_at)
        relays = dict(self.unknown_relays)
        return PeerNotes(
            in_step_at, self.through, relays, self.held_back, protocol=self.protocol
        )

    def confirm(
        self, said: Confirmation, held: VersionVector, place: str, now_ms: int
    ) -> bool:
        """Record a confirmation; return whether anything changed that must be stored.

        `held` is the part of its vector that counts. Confirmations are ordered by their
        vectors first, because the peer's clock may have been set back.
        """
        self.note_signed_protocol(said.protocol)
        last = self.confirmation
        if last is None or (
            said.time_ms > last.time_ms
            if said.held == last.held
            else not covers(last.held, said.held)
        ):
            self.confirmation, self.confirmed_at = said, place
        more = advances(self.vector, held)
        self.vector.update(more)
        before = self.last_ack_ms
        self.last_ack_ms = max(before or 0, min(said.time_ms, now_ms))
        return bool(more) or self.last_ack_ms != before

    def note_signed_protocol(self, protocol: int) -> None:
        """Record the number in a confirmation or manifest, which may be an old one."""
        self.protocol = max(self.protocol or protocol, protocol)

    def note_refusal(self, *, is_older: bool) -> None:
        """Record that the peer has a lower or higher protocol number than ours."""
        self.protocol = PROTOCOL - 1 if is_older else PROTOCOL + 1

    def acknowledge(self, vector: VersionVector, now_ms: int) -> None:
        """Record an acknowledgement: a whole vector after a Hello, else increases."""
        if self.tells_all:
            self.vector.clear()
            self.of_unknown.clear()
            self.tells_all = False
        # A peer's envelopes imply a count too, which may be below the one it has told.
        self.vector.update(advances(self.vector, vector))
        self.last_ack_ms = now_ms

    def note_unknown(self, vector: VersionVector, roster: Roster) -> None:
        """Keep the vector entries of devices that are not in our roster yet."""
        if len(self.of_unknown) < MAX_DEVICES:
            self.of_unknown |= {
                d: n for d, n in vector.items() if d not in roster.members
            }

    def follow_roster(self, roster: Roster) -> None:
        """Re-evaluate which vector entries count, after the roster has changed."""
        early, self.of_unknown = self.of_unknown, {}
        self.vector = roster.counted({**early, **self.vector})
        self.note_unknown(early, roster)

    def note(self, news: News, here: VersionVector) -> None:
        """Update the record from a sync session's event; `here` is our
        version vector.
        """
        match news:
            case Greeted(condition=condition):
                self.condition = condition
                self.differs_at, self.protocol = None, PROTOCOL
                self.tells_all = True
                if self.ended not in _FAULTS or self.ended in _REFUSALS:
                    self.ended = None
            case Conditioned(condition):
                self.condition = condition
            case Progress():
                self._progressed(news)
                self.unknown_relays.clear()  # progress implies equal rosters
            case CheckpointProgress(done, total):
                self.progress = news if done < total else None
                self.ended = None
            case Compared(is_equal=True):
                self.through = self.through if self.in_step_at == here else None
                self.in_step_at, self.differs_at = dict(here), None
                self.ended, self.lacks_key_there = None, False
                self.held_back = 0  # after joining again, our count starts anew
            case Compared():
                self.in_step_at, self.differs_at = None, dict(here)
            case NotAccepted(refusal=RefusalCode.NO_KEY, is_here=False):
                self.lacks_key_there = True
            case NotAccepted():
                pass
            case Stalled(cause):
                self.stalled = cause
            case Moving():
                self.stalled = None
                self.lacks_key_there = False

    def note_gap(self, me: DeviceId, sequence: int) -> None:
        """Record that the peer refused one of our envelopes with the code `GAP`.

        If it has all earlier ones, there is no real gap: it is holding this one back.
        """
        if sequence == self.vector.get(me, 0) + 1:
            self.held_back = sequence

    def _progressed(self, now: Progress) -> None:
        """Record what each side lacks, and clear a fault that progress disproves."""
        before, self.pending = self.pending, now
        if not now.lacking_there:
            self.lacks_key_there = False
        # The data may have come another way, and a relay has no digest to compare.
        if not (now.lacking_here or now.lacking_there) and self.ended in _BROKEN:
            self.ended = None
        if before is None:
            return
        is_out = now.lacking_there < before.lacking_there
        is_in = now.lacking_here < before.lacking_here
        if (is_out and self.ended in _OVER_BY_GIVING) or (
            is_in and self.ended in _OVER_BY_TAKING
        ):
            self.ended = None

    def session_ended(self, cause: EndCause | None) -> None:
        """Record the end of a session, which also ends any stall."""
        self._forget_session()
        if cause in _REFUSALS:
            self.note_refusal(is_older=cause is EndCause.PEER_OLDER)
        if cause is not None or self.ended not in _FAULTS:
            self.ended = cause

    def link_made(self) -> None:
        """Record a new connection, which clears the obstacles to connecting."""
        self._forget_session()
        self.skew_ms = None

    def _forget_session(self) -> None:
        self.stalled = self.progress = self.pending = None
        self.lacks_key_there = self.tells_all = False

    def status(
        self,
        member: Member,
        here: ThisDevice,
        link: ReportedLinkKind | None,
        reason: Reason,
        relays: ByRelays = _NO_RELAYS,
    ) -> PeerStatus:
        """Return the device's sync status, compared with this device."""
        is_confirmed = link is None and self._is_in_step(here)
        return PeerStatus(
            device=member.device,
            link=link,
            # Unsealed changes will need at least one more envelope.
            pending_out=count_missing(self.vector, here.vector) + (not here.is_sealed),
            pending_in=count_missing(here.vector, self.vector),
            last_ack_ms=self.last_ack_ms,
            # A relay has no graph, and so no digest that could differ.
            is_digest_equal=is_relay(member) or self.in_step_at == dict(here.vector),
            trouble=foremost(self._troubles(member, here, link, reason, relays)),
            has_same_protocol=self.protocol in {None, PROTOCOL},
            is_stalled=link is not None and self.stalled is not None,
            through=self.through if is_confirmed else None,
        )

    def _is_in_step(self, here: ThisDevice) -> bool:
        return here.is_sealed and self.in_step_at == here.vector == self.vector

    def _troubles(
        self,
        member: Member,
        here: ThisDevice,
        link: ReportedLinkKind | None,
        reason: Reason,
        relays: ByRelays,
    ) -> list[Trouble]:
        if here.is_removed or member.is_removed:
            return [Removed(here.is_removed, here.awaits_addition)]
        found = self._strange_changes(member, here)
        if self.differs_at == dict(here.vector):
            found.append(DigestsDiffer())
        if self.protocol not in {None, PROTOCOL}:
            found.append(self._other_protocol(member, link, reason))
        if here.is_disk_full or self.ended is EndCause.DISK_FULL:
            found.append(DiskFull(is_here=True))
        if self.ended is EndCause.DISK_FULL_THERE:
            found.append(DiskFull(is_here=False))
        if here.lacks_key:
            found.append(KeyMissing(is_here=True))
        if here.is_paused:
            found.append(SyncPaused(is_here=True))
        if link is None:
            found += self._unlinked_troubles(here, reason, relays)
        else:
            found += self._linked_troubles()
        if self.ended in _BROKEN and (link is not None or _is_reached(reason)):
            found.append(BrokenOff(self.ended))
        return found

    def _other_protocol(
        self, member: Member, link: ReportedLinkKind | None, reason: Reason
    ) -> OtherProtocol:
        # An update goes unnoticed for as long as the device cannot be reached.
        is_refused = self.ended in _REFUSALS and _is_reached(reason)
        is_lost = not (link or is_refused or self.folder or is_relay(member))
        return OtherProtocol(
            is_older=(self.protocol or PROTOCOL) < PROTOCOL,
            unreached=Unlinked(reason) if is_lost else None,
        )

    def _strange_changes(self, member: Member, here: ThisDevice) -> list[Trouble]:
        found: list[Trouble] = []
        if here.device in here.forked or self.ended in _FORKED_HERE:
            found.append(Forked(is_here=True))
        elif member.device in here.forked or self.ended in _FORKED_THERE:
            found.append(Forked(is_here=False))
        if member.device in here.misbehaved:
            found.append(Misbehaved())
        if member.device in here.held_deletions:
            held = here.held_deletions[member.device]
            found.append(MassDeletion(held.nodes, held.all_nodes, held.are_moved))
        if self.held_back > self.vector.get(here.device, 0):
            found.append(HeldBack())
        return found

    def _unlinked_troubles(
        self, here: ThisDevice, reason: Reason, relays: ByRelays
    ) -> list[Trouble]:
        found: list[Trouble] = []
        if relays.unknown is not None:
            found.append(UnknownRelay(relays.unknown))
        is_in_step = self._is_in_step(here)
        if self.folder is not None:
            return found if is_in_step else [*found, Carried(self.folder)]
        is_refused = isinstance(reason, ClockSkew | DialRefused) or self.skew_ms
        if is_in_step and self.through is not None and not is_refused:
            return found
        return [*found, self._unlinked(here, reason, relays)]

    def _unlinked(self, here: ThisDevice, reason: Reason, relays: ByRelays) -> Trouble:
        if self.skew_ms is not None:
            return Unlinked(ClockSkew(self.skew_ms))
        if _is_cut_short(reason) and self.ended is EndCause.PEER_LEFT:
            return Stopped()
        if relays.full is None or isinstance(reason, ClockSkew | DialRefused):
            return Unlinked(reason)
        if self.confirmation is not None and not covers(here.vector, self.vector):
            return NotBrought(relays.full)
        return AtRelay(relays.full)

    def _linked_troubles(self) -> list[Trouble]:
        found: list[Trouble] = []
        if self.condition is Condition.DISK_FULL:
            found.append(DiskFull(is_here=False))
        if self.condition is Condition.PAUSED:
            found.append(SyncPaused(is_here=False))
        if self.lacks_key_there:
            found.append(KeyMissing(is_here=False))
        if self.stalled is not None:
            found.append(Stuck(self.stalled))
        return found


def _is_cut_short(reason: Reason) -> bool:
    return isinstance(reason, DialFailed) and reason.cause is FailureCause.CUT_SHORT


def _is_reached(reason: Reason) -> bool:
    """Whether connecting works, so that only failing sessions prevent sync."""
    return isinstance(reason, Linked | SuspectLink | Dialling | DialPending) or (
        _is_cut_short(reason)
    )


_FORKED_HERE: Final = (EndCause.ROLLED_BACK_HERE, EndCause.COPIED_HERE)
_FORKED_THERE: Final = (EndCause.ROLLED_BACK_THERE, EndCause.FORKED)
_REFUSALS: Final = (EndCause.PEER_OLDER, EndCause.PEER_NEWER)
_FAULTS: Final = frozenset(EndCause) - {
    EndCause.STOPPED,
    EndCause.PEER_LEFT,
    EndCause.REMOVED_HERE,
    EndCause.REMOVED_THERE,
}
"""The causes that mean that a session ended abnormally."""
_BROKEN: Final = _FAULTS - {
    *_FORKED_HERE,
    *_FORKED_THERE,
    *_REFUSALS,
    EndCause.DISK_FULL,
    EndCause.DISK_FULL_THERE,
}
"""The faults that are all shown as `BrokenOff`."""
_OVER_BY_GIVING: Final = frozenset(
    {EndCause.DISK_FULL_THERE, EndCause.REJECTED, EndCause.STALLED}
)
"""These faults are cleared once the peer has stored something."""
_OVER_BY_TAKING: Final = _FAULTS - {EndCause.DISK_FULL_THERE, EndCause.REJECTED}
"""These faults are cleared once this device has stored something."""
