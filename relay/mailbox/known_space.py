"""The in-memory state of one space at a relay: members, chains and acknowledgements.

There is no I/O here. `open_space` updates this state after each write to the mailbox,
so the two always match.
"""

from collections.abc import Collection, Iterable, Mapping, Sequence
from typing import Final

from crdt.ids import DeviceId, SpaceId
from crdt.roster.membership import held_of, newly_received
from crdt.roster.roster import Roster
from crdt.roster.rules import SpaceAnchor
from crdt.roster.statement import Statement, read_statement
from crdt.vectors import (
    NO_HASH,
    ChainHead,
    VersionVector,
    count_missing,
    held_by_all,
    merged,
)
from relay.database.stored_space import NewEnvelope, StoredSpace
from transport.space_sync.actions import (
    Holdings,
    MemberStatus,
    RosterState,
    member_status,
)

LOOSE_BYTES: Final = 8 * 1024 * 1024
"""A new checkpoint is requested once the envelopes outside it exceed this size."""
PRUNED_AT_ONCE: Final = 256
"""Envelopes are deleted once this many are no longer needed."""


class KnownSpace:
    """A relay's in-memory state of a space: roster, chain heads
    and acknowledgements.
    """

    def __init__(self, relay: DeviceId, space: SpaceId, stored: StoredSpace) -> None:
        """`relay` is the id of this relay."""
        statements = [read_statement(each) for each in stored.statements]
        self._relay = relay
        self.anchor: Final = SpaceAnchor(space, stored.person_public_key)
        self.roster = Roster.from_statements(self.anchor, statements)
        self._statements = held_of(
            self.roster, {each.hash: each for each in statements}
        )
        self.heads: dict[DeviceId, ChainHead] = {}
        self._acknowledged = dict(stored.acknowledged)
        self._pruned: VersionVector = {}
        self._loose_bytes = 0
        self._max_loose_bytes = min(LOOSE_BYTES, stored.quota_bytes // 2)
        self.reset(stored)

    def reset(self, stored: StoredSpace) -> None:
        """Reset the chains and the checkpoint to their `stored` state."""
        self.heads = dict(stored.heads)
        self.checkpoint = stored.checkpoint
        self._loose_bytes = stored.bytes - (
            stored.checkpoint.bytes if stored.checkpoint else 0
        )

    @property
    def holdings(self) -> Holdings:
        """A summary of the durable data, with no digest: a relay has no graph."""
        return Holdings(self.vector, None, has_checkpoint=self._can_give_checkpoint)

    @property
    def vector(self) -> VersionVector:
        """How many envelopes of each device are here, or in the checkpoint.

        What a removed device wrote beyond its cut does not count: nobody takes it.
        """
        return self._accepted(self.heads)

    @property
    def covered(self) -> VersionVector:
        """How many envelopes of each device the checkpoint covers."""
        return self._accepted({} if self.checkpoint is None else self.checkpoint.heads)

    def _accepted(self, heads: Mapping[DeviceId, ChainHead]) -> VersionVector:
        found = {}
        for device, head in heads.items():
            member = self.roster.member(device)
            cut = member.accepted_through if member is not None else None
            found[device] = head.sequence if cut is None else min(cut, head.sequence)
        return {device: count for device, count in found.items() if count}

    @property
    def _can_give_checkpoint(self) -> bool:
        """Whether a checkpoint exists whose author may write; devices refuse others."""
        if self.checkpoint is None:
            return False
        giver = self.roster.member(self.checkpoint.giver)
        return giver is not None and giver.may_write

    def roster_state(self, peer: DeviceId) -> RosterState:
        """Return the roster state for a session with `peer`.

        A device outside the roster may submit the statement that adds it, and learns
        nothing before that.
        """
        status = member_status(self.roster.member(peer))
        is_told = status is not MemberStatus.STRANGER
        return RosterState(
            fingerprint=self.roster.fingerprint,
            hashes=tuple(each.hash for each in self.roster.statements if is_told),
            peer=status,
            me=member_status(self.roster.member(self._relay)),
            chainless=self.roster.chainless,
        )

    def judged(
        self, encoded: Sequence[bytes]
    ) -> tuple[Mapping[bytes, Statement], Roster] | None:
        """Validate statements; return the known and new ones, and the resulting roster.

        Returns None if none is new. Has no side effects, and may take some 100 ms.
        """
        new, _ = newly_received(self._statements, self.roster, encoded)
        if not new:
            return None
        found = {**self._statements, **new}
        roster = Roster.from_statements(self.anchor, found.values(), self.roster)
        return held_of(roster, found), roster

    def is_useless_by(self, roster: Roster) -> bool:
        """Whether the new `roster` makes the stored envelopes and checkpoint unusable.

        Either this relay was removed, or a forked device's changes got new ids, so that
        data sealed earlier may refer to the old ids.
        """
        is_out = member_status(roster.member(self._relay)) is MemberStatus.REMOVED
        return is_out or _renamings(roster) != _renamings(self.roster)

    def unknown(
        self, statements: Mapping[bytes, Statement]
    ) -> list[tuple[bytes, bytes]]:
        """Return (hash, bytes) of the statements that are not stored yet."""
        keys = statements.keys() - self._statements.keys()
        return [(key, each.encoded) for key, each in statements.items() if key in keys]

    def take_statements(
        self, statements: Mapping[bytes, Statement], roster: Roster
    ) -> None:
        """Replace the known statements and the roster."""
        self._statements, self.roster = dict(statements), roster

    def statements_of(self, hashes: Iterable[bytes]) -> list[bytes]:
        """Return accepted statements, in the order of `hashes`."""
        return [self._statements[each].encoded for each in hashes]

    def take_envelopes(
        self, new: Sequence[NewEnvelope], heads: Mapping[DeviceId, ChainHead]
    ) -> None:
        """Note envelopes that were stored."""
        self.heads.update(heads)
        self._loose_bytes += sum(len(each.encoded) for each in new)

    @property
    def has_to_cover(self) -> VersionVector:
        """The version vector that a checkpoint must cover to replace the current one.

        Any checkpoint may replace one from a removed device, which no device accepts.
        """
        return self.covered if self._can_give_checkpoint else {}

    def heads_at(self, covered: VersionVector) -> dict[DeviceId, ChainHead]:
        """Return the chain heads at the vector `covered`; some hashes are unknown.

        An unknown hash is `NO_HASH`: the checkpoint is sealed, and nobody states it.
        """
        return {
            device: self.heads[device]
            if self.vector.get(device) == sequence
            else ChainHead(sequence, NO_HASH)
            for device, sequence in covered.items()
            if sequence
        }

    def note_acknowledged(self, reader: DeviceId, vector: VersionVector) -> bool:
        """Record a device's version vector; return False unless the device may read."""
        member = self.roster.member(reader)
        if member is None or not member.may_read:
            return False
        self._acknowledged[reader] = merged(self._acknowledged.get(reader, {}), vector)
        return True

    def take_needless(self) -> VersionVector | None:
        """Advance and return the vector to prune up to; None if too little would go."""
        readers = [
            each.device for each in self.roster.members.values() if each.may_read
        ]
        everywhere = held_by_all(self.vector, readers, self._acknowledged)
        if count_missing(self._pruned, everywhere) < PRUNED_AT_ONCE:
            return None
        self._pruned = everywhere
        return everywhere

    def giver_of_checkpoint(self, linked: Collection[DeviceId]) -> DeviceId | None:
        """Return a connected device to ask for a new checkpoint, if one is needed.

        The device has all envelopes available here, so its checkpoint covers them.
        """
        is_unusable = self.checkpoint is not None and not self._can_give_checkpoint
        if self._loose_bytes < self._max_loose_bytes and not is_unusable:
            return None
        for device in sorted(linked):
            member = self.roster.member(device)
            held = self._acknowledged.get(device, {})
            if member is not None and member.may_write and self._has_all(held):
                return device
        return None

    def _has_all(self, held: VersionVector) -> bool:
        """Whether a device at the vector `held` has every envelope available here.

        Envelopes that exist only in an unusable checkpoint are not available.
        """
        lost = {} if self._can_give_checkpoint else self.covered
        return all(
            held.get(device, 0) >= count or held.get(device, 0) < lost.get(device, 0)
            for device, count in self.vector.items()
        )


def _renamings(roster: Roster) -> Mapping[DeviceId, int]:
    """Return how often the changes of each forked device were given new ids."""
    members = roster.members.values()
    return {each.device: each.renamings for each in members if each.is_split}
