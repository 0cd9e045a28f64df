"""Receives envelopes of other devices: validates and merges them, and stores them.

Rules of this file:
1. One transaction writes the envelopes, the heads of their chains, proofs of forks, and
   all changes of shards and rows. The state in memory follows the commit.
2. If an update does not apply to its document, only its envelope is refused: the batch
   is tried again without it.
3. An unfounded envelope stays refused, even if later changes make it applicable: its
   author guessed them. It is judged again only if another device builds on it, for then
   that one had what it refers to. A checkpoint can take its place.
"""

from collections.abc import Callable, Iterable, Mapping, Sequence

import apsw

from crdt.envelope_log.authorship import forget_authorship, write_authorship
from crdt.envelope_log.chains import ChainStore
from crdt.envelope_log.early_envelopes import EarlyEnvelopes
from crdt.envelopes.validation import (
    AcceptedEnvelope,
    EarlyEnvelope,
    EnvelopeFault,
    EnvelopeValidator,
    EnvelopeVerdict,
    Fork,
    RejectedEnvelope,
)
from crdt.errors import ForgedError, MalformedError, UnfoundedError
from crdt.ids import DeviceId, NodeKey, format_id
from crdt.keys.identity import Identity
from crdt.replica.graph_writer import GraphWriter
from crdt.replica.merge import check_past, merge_changes
from crdt.replica.staging.joined_texts import JoinedText
from crdt.replica.staging.mass_deletions import Deletion, MassDeletions
from crdt.replica.staging.real_deletions import real_deletions, without_moved
from crdt.replica.staging.write_batch import WriteBatch
from crdt.roster.member_names import member_names
from crdt.roster.membership import Membership
from crdt.roster.roster import Roster
from crdt.store.editors import TakenClientError
from crdt.store.newcomers import WithheldEnvelopes, read_withheld, write_withheld
from crdt.vectors import EMPTY_CHAIN, MAX_SEQUENCE, ChainHead, VersionVector

type Place = tuple[DeviceId, int]
"""(device, sequence) of an envelope."""


class _UnmergeableError(MalformedError):
    """An update in an envelope does not apply to its document."""

    def __init__(self, envelope: AcceptedEnvelope, cause: EnvelopeFault) -> None:
        super().__init__("An update does not apply to its document.")
        self.envelope = envelope
        self.place = envelope.member.device, envelope.head.sequence
        self.cause = cause


class Inbox:
    """Receives envelopes into one store."""

    def __init__(
        self,
        connection: apsw.Connection,
        identity: Identity,
        writer: GraphWriter,
        chains: ChainStore,
        *,
        is_shared: bool,
    ) -> None:
        """Load the open questions about mass deletions."""
        self._own_device = identity.device
        self._writer = writer
        self._chains = chains
        self._early = EarlyEnvelopes()
        self._is_shared = is_shared
        self._membership: Membership | None = None
        self.mass_deletions = MassDeletions(connection, self._is_own)
        self.withheld = read_withheld(connection)
        self.joined = list[JoinedText]()
        """Texts in which a merge ran words or lines together."""
        self.backlog: VersionVector = {}
        """The envelopes that had to wait for a connection, so were not typed live."""

    def receive(
        self,
        encoded: Sequence[bytes],
        membership: Membership,
        own_head: ChainHead,
        now_ms: int,
    ) -> tuple[int, Sequence[RejectedEnvelope]]:
        """Make the first valid envelopes durable, in one transaction.

        It takes as many as take about 50 ms, and at least one. Returns how many it
        looked at, and the rejected ones of these with reasons. Early envelopes are
        neither: they wait in memory for `receive_early`.
        """
        verdicts = self._store(
            lambda validator: validator.validate_some(encoded),
            membership,
            own_head,
            now_ms,
        )
        return len(verdicts), self._put_aside(verdicts)

    def _store(
        self,
        judge: Callable[[EnvelopeValidator], Sequence[EnvelopeVerdict]],
        membership: Membership,
        own_head: ChainHead,
        now_ms: int,
    ) -> Sequence[EnvelopeVerdict]:
        """Commit the envelopes that `judge` accepts; return its verdicts.

        `judge` is called again with a new validator if a document refuses an envelope.
        """
        known_faults: dict[Place, EnvelopeFault] = {}
        self._membership = membership
        while True:
            validator = EnvelopeValidator(
                own_device=self._own_device,
                roster=membership.roster,
                keys=membership.keys,
                heads=self._heads(own_head),
                forked=frozenset(fork.device for fork in self._chains.forks),
                held=self._chains.envelope,
                mark=self._chains.mark,
                unfounded=self._chains.unfounded,
                wanted=self._wanted(membership.roster),
                early=self._early.heads,
                known_faults=known_faults,
            )
            verdicts = judge(validator)
            accepted = [each for each in verdicts if isinstance(each, AcceptedEnvelope)]
            try:
                self._write(accepted, validator.forks, now_ms)
            except _UnmergeableError as error:
                known_faults[error.place] = error.cause
                continue
            return verdicts

    def awaited(self, own_head: ChainHead) -> Mapping[DeviceId, Place]:
        """Return, per author, the missing envelope for which its next one waits."""
        heads = self._heads(own_head)
        return {
            author: (device, sequence)
            for author, device, sequence in self._early.lacking
            if heads.get(device, EMPTY_CHAIN).sequence < sequence < MAX_SEQUENCE
        }

    def has_ready(self, own_head: ChainHead) -> bool:
        """Whether the causal past of any buffered envelope has arrived."""
        return self._early.has_ready(self._heads(own_head))

    def receive_early(
        self, membership: Membership, own_head: ChainHead, now_ms: int
    ) -> bool:
        """Commit a batch of buffered envelopes whose causal past has arrived.

        Returns whether there were any.
        """
        if not self.has_ready(own_head):
            return False
        rest = self._early

        def take_ready(validator: EnvelopeValidator) -> Sequence[EnvelopeVerdict]:
            nonlocal rest
            rest = self._early.copy()  # all of them stay if they cannot be stored
            return rest.take_ready(validator)

        verdicts = self._store(take_ready, membership, own_head, now_ms)
        self._early = rest
        self._writer.report()  # `awaited` has changed
        self._note_suspects(verdicts)
        return True

    def drop_removed(self, roster: Roster) -> None:
        """Drop the buffered envelopes of removed devices."""
        self._early.drop_removed(roster)
        members = roster.members.items()
        self.mass_deletions.drop({key for key, each in members if each.is_removed})

    def drop_waiting(self) -> None:
        """Drop all buffered envelopes; other devices send them again."""
        self._early = EarlyEnvelopes()

    def _is_own(self, device: DeviceId) -> bool:
        """Whether a device is known to belong to the same person as this one."""
        if not self._is_shared or self._membership is None:
            return not self._is_shared
        names = member_names(self._membership.roster, self._membership.keys)
        return device in names and names[device] == names.get(self._own_device)

    def _heads(self, own_head: ChainHead) -> dict[DeviceId, ChainHead]:
        return {**self._chains.heads, self._own_device: own_head}

    def _wanted(self, roster: Roster) -> Mapping[DeviceId, int]:
        """Return, per device, the last envelope that others have accepted."""
        wanted = {
            device: member.accepted_through or 0
            for device, member in roster.members.items()
        }
        for author, device, sequence in self._early.lacking:
            if author != device and sequence != MAX_SEQUENCE:
                wanted[device] = max(wanted.get(device, 0), sequence)
        return wanted

    def _put_aside(self, verdicts: Sequence[EnvelopeVerdict]) -> list[RejectedEnvelope]:
        """Keep early envelopes in memory; return the rejected ones."""
        self._note_suspects(verdicts)
        if any(isinstance(each, EarlyEnvelope) and each.lacking for each in verdicts):
            self._writer.report()  # `awaited` changes
        refused: list[RejectedEnvelope] = []
        for each in verdicts:
            if isinstance(each, RejectedEnvelope):
                refused.append(each)
            elif isinstance(each, EarlyEnvelope) and not self._early.keep(each):
                place = each.device, each.head.sequence
                refused.append(RejectedEnvelope(*place, EnvelopeFault.GAP))
        return refused

    def _note_suspects(self, verdicts: Sequence[EnvelopeVerdict]) -> None:
        """Suspect a fork if an envelope builds on another branch of a known chain."""
        for each in verdicts:
            if isinstance(each, EarlyEnvelope) and each.lacking is not None:
                device, sequence = each.lacking
                if sequence == MAX_SEQUENCE and self._chains.suspect(device):
                    self._writer.report()

    def _withheld_with(self, accepted: Sequence[AcceptedEnvelope]) -> WithheldEnvelopes:
        """Return the withheld envelopes, with the `accepted` ones of closed epochs."""
        if self._membership is None:
            return self.withheld
        roster = self._membership.roster
        late = {
            each.member.device: each.head.sequence
            for each in accepted
            if each.epoch in roster.closed and each.epoch != roster.present_epoch
        }
        if not late:
            return self.withheld
        vector = self.withheld.vector | late
        return WithheldEnvelopes(vector, vector, roster.present_epoch)

    def _write(
        self, accepted: Sequence[AcceptedEnvelope], forks: Sequence[Fork], now_ms: int
    ) -> None:
        """Write accepted envelopes and proofs of forks.

        Raises `_UnmergeableError` and changes nothing in the graph.
        """
        if not accepted and not forks:
            return
        # So a local envelope declares exactly the past on which its changes were made.
        self._writer.seal()
        devices = [each.member.device for each in accepted]
        devices += [fork.device for fork in forks]
        deletions: list[tuple[DeviceId, Sequence[Deletion]]] = []
        withheld = self._withheld_with(accepted)
        try:
            with self._writer.batch(self._chains.number(devices[0]), now_ms) as batch:
                for each in accepted:
                    first = len(batch.deletions)
                    self._merge(each, batch)
                    deleted = real_deletions(batch, batch.deletions[first:])
                    if deleted and self._is_own(each.member.device):
                        deleted = without_moved(deleted)
                    if deleted:
                        deletions.append((each.member.device, deleted))
                        self._check_deletions(each, batch, deletions)
                self._chains.write(accepted, forks, now_ms)
                if withheld is not self.withheld:
                    write_withheld(batch.connection, withheld)
                to_restore = self._write_wanted(deletions, now_ms)
        except _UnmergeableError as error:
            if error.cause is EnvelopeFault.UNFOUNDED:
                with self._writer.transaction():
                    self._chains.write_unfounded(error.place[0], error.envelope.head)
                self._chains.committed({})
                self._writer.report()
            raise
        self.withheld = withheld
        self.joined += batch.joined
        self._note_deletions(accepted, deletions, to_restore)
        heads = {each.member.device: each.head for each in accepted}
        if forks:
            self._chains.committed(heads)
        else:
            self._chains.advanced(heads)
        self._writer.report(
            envelopes=[
                (each.member.device, each.head.sequence, each.encoded)
                for each in accepted
            ]
        )

    def _write_wanted(
        self, deletions: Iterable[tuple[DeviceId, Sequence[Deletion]]], now_ms: int
    ) -> Sequence[NodeKey]:
        """Queue the deleted nodes that the person wants to keep; return the queue.

        It is stored in the transaction that deletes them.
        """
        known = self.mass_deletions.to_restore
        to_restore = list(known)
        for device, some in deletions:
            to_restore += self.mass_deletions.wanted(device, some, now_ms)
        if len(to_restore) > len(known):
            self.mass_deletions.write(to_restore)
        return to_restore

    def _note_deletions(
        self,
        accepted: Sequence[AcceptedEnvelope],
        deletions: Sequence[tuple[DeviceId, Sequence[Deletion]]],
        to_restore: Sequence[NodeKey],
    ) -> None:
        """Pass committed deletions and envelopes to the mass deletion detector."""
        if len(to_restore) > len(self.mass_deletions.to_restore):
            self.mass_deletions.saved(to_restore)
        for device, some in deletions:
            self.mass_deletions.note(device, some)
        for each in accepted:
            place = each.member.device, each.head.sequence
            self.mass_deletions.note_accepted(*place)

    def _check_deletions(
        self,
        accepted: AcceptedEnvelope,
        batch: WriteBatch,
        deletions: Sequence[tuple[DeviceId, Sequence[Deletion]]],
    ) -> None:
        """Raise `_UnmergeableError` if a mass deletion needs confirmation first."""
        if accepted.is_wanted:
            return
        device = accepted.member.device
        visible = self._writer.totals.nodes + batch.totals_change.nodes
        own = [each for author, some in deletions if author == device for each in some]
        author = device, self._chains.number(device)
        held = self.mass_deletions.check(author, own, visible, batch.now_ms)
        if held is not None:
            self.mass_deletions.hold(device, accepted.head.sequence, held)
            self._writer.report()
            raise _UnmergeableError(accepted, EnvelopeFault.HELD)

    def _merge(self, accepted: AcceptedEnvelope, batch: WriteBatch) -> None:
        """Stage the changes of an envelope. Raises `_UnmergeableError`."""
        place = accepted.member.device, accepted.head.sequence
        author = self._chains.number(place[0])
        if self._writer.node_changes.floor is not None:
            batch.origin = author, place[1]
        batch.is_delayed = place[1] <= self.backlog.get(place[0], 0)
        batch.past.device = author
        batch.past.sequence = place[1] if self._is_shared else 0
        batch.past.begin()
        first_event = len(batch.events)
        self._chains.write_past(place[0], accepted.past)
        try:
            if not accepted.is_wanted:
                check_past(batch, accepted.changes, author)
            shards = self._writer.shards
            beginnings = merge_changes(batch, shards, accepted.changes, author)
            forget_authorship(batch.connection, author, accepted.head.sequence)
            write_authorship(batch.connection, author, accepted.head, beginnings)
        except UnfoundedError:
            raise _UnmergeableError(accepted, EnvelopeFault.UNFOUNDED) from None
        except MalformedError as error:
            if isinstance(error, TakenClientError):
                # One of them has taken the id from the other.
                self._chains.suspect(self._chains.device(error.owner), place[0])
                self._writer.report()
            raise _UnmergeableError(accepted, EnvelopeFault.MALFORMED) from None
        except ForgedError:
            raise _UnmergeableError(accepted, EnvelopeFault.FORGED) from None
        batch.set_event_origin(first_event, format_id(accepted.member.device))
