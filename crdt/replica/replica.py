"""The replica: one device's copy of a graph, used by the one thread that owns it.

Rules of this file:
1. Only durable changes are shown or sent; the state in memory follows the commit.
2. Envelopes are accepted only from members and in the order of their chains. An invalid
   one affects only the device that signed it.
3. `now_ms` and randomness come from the caller.
"""

from collections.abc import Callable, Generator, Iterable, Mapping, Sequence
from concurrent.futures import Future
from pathlib import Path
from typing import Final

import msgspec

from crdt.envelope_log.acknowledgements import Acknowledgements
from crdt.envelope_log.chains import ChainStore
from crdt.envelopes.checkpoint_validation import IncomingCheckpoint
from crdt.envelopes.validation import Fork, RejectedEnvelope
from crdt.errors import RefusedError
from crdt.graph import digest
from crdt.graph.commands import EditBody, Executable
from crdt.graph.events import Event
from crdt.graph.records import Node
from crdt.ids import DeviceId
from crdt.index.graph_index import GraphIndex
from crdt.keys.identity import Identity
from crdt.keys.space_keys import SpaceKeys
from crdt.replica.backup import start_backup
from crdt.replica.carrying_over import FormerDevice, IsOver, carry_some
from crdt.replica.checkpoint_reader import (
    CheckpointInstaller,
    InstalledPart,
)
from crdt.replica.checkpoint_writer import write_checkpoint
from crdt.replica.commands.outcome import Outcome
from crdt.replica.commands.plain_runs import carry_out_all
from crdt.replica.erasing.erasures import Erasures
from crdt.replica.follow_ups import FollowUps
from crdt.replica.graph_writer import GraphWriter
from crdt.replica.histories import Histories
from crdt.replica.inbox import Inbox
from crdt.replica.maintenance import Maintenance
from crdt.replica.pruning import Pruning
from crdt.replica.read_only import write_refusal
from crdt.replica.results import Committed, ReplicaState
from crdt.roster.member_names import closes_past
from crdt.roster.membership import Membership, OwnStatement, RosterChange
from crdt.roster.roster import Role, Roster
from crdt.store.database import Connection, Database
from crdt.store.devices import OWN_DEVICE, write_former
from crdt.store.journal import Totals
from crdt.store.newcomers import WithheldEnvelopes, write_withheld
from crdt.store.settings import ALL_CARRIED, read_carried
from crdt.store.sqlite_errors import store_errors
from crdt.store.statements import read_statements, write_keys, write_statements
from crdt.vectors import EMPTY_VECTOR, ChainHead, VersionVector, covers

_SHRINKING_STEPS: Final = 8
"""Limit for the steps that shrink the file at shutdown, so that it stays fast."""


class Replica:
    """Writes the graph of one space; `GraphReader` reads it."""

    def __init__(
        self,
        database: Database,
        identity: Identity,
        keys: SpaceKeys,
        *,
        randomness: Callable[[int], bytes],
        monotonic_ms: Callable[[], int],
        is_shared: bool = False,
    ) -> None:
        """Load the replica from an open database; make a roster if it has none.

        `is_shared` says whether the other devices may be those of other people.
        """
        self.is_shared: Final = is_shared
        self._database = database
        self._connection = database.writer
        self.identity = identity
        self._randomness = randomness
        with store_errors():
            self._membership = Membership.stored(
                identity, keys, read_statements(self._connection)
            )
            self._chains = ChainStore(self._connection, identity.device)
            self._acknowledgements = Acknowledgements(self._connection, self._chains)
        self._writer = GraphWriter(
            database,
            identity,
            self._membership.keys,
            randomness=randomness,
            monotonic_ms=monotonic_ms,
            is_shared=is_shared,
        )
        with store_errors():
            self._inbox = Inbox(
                self._connection,
                identity,
                self._writer,
                self._chains,
                is_shared=is_shared,
            )
            self._installer = CheckpointInstaller(
                self._connection,
                identity,
                self._writer,
                self._chains,
                is_shared=is_shared,
            )
            self._histories = Histories(
                self._connection, identity, self._writer, self._chains
            )
        self._note_role()
        self.maintenance = Maintenance(
            database, self._writer, randomness, keeps_authors=is_shared
        )
        """Keeps the store small and fast to open."""
        self.maintenance.index_texts()
        self._pruning = Pruning(self._writer, self._chains, self._acknowledgements)
        self.erasures = Erasures(
            database,
            self._writer,
            self._chains,
            vector=lambda: self.vector,
            is_installing=lambda: self._installer.present is not None,
        )
        self._follow_ups = FollowUps(
            self._writer, self._inbox, self._installer, self.erasures
        )
        # A device with a new key may have envelopes beyond its former identity's cut.
        enrolled = self._membership.with_own_enrolment()
        self._enter(enrolled.with_extended_cuts(self._chains.heads), None)
        self._follow_splits(self.totals.time_ms)
        self._follow_up(self.totals.time_ms)

    @property
    def totals(self) -> Totals:
        return self._writer.totals

    @property
    def index(self) -> GraphIndex:
        """The in-memory index of the graph."""
        return self._writer.index

    @property
    def digest(self) -> str:
        """Text form of the digest of everything visible."""
        return digest.format_digest(int.from_bytes(self.totals.digest))

    @property
    def roster(self) -> Roster:
        return self._membership.roster

    @property
    def keys(self) -> SpaceKeys:
        return self._membership.keys

    @property
    def withheld(self) -> WithheldEnvelopes:
        """Envelopes not passed on, as they predate a new member; thread-safe."""
        return self._inbox.withheld

    @property
    def statements(self) -> Sequence[bytes]:
        """All statements of the roster, for others."""
        return [each.encoded for each in self._membership.statements.values()]

    def statements_of(self, hashes: Sequence[bytes]) -> list[bytes]:
        """Return the known statements with these hashes, in this order."""
        known = self._membership.statements
        return [known[each].encoded for each in hashes if each in known]

    @property
    def heads(self) -> Mapping[DeviceId, ChainHead]:
        """The last stored envelope of each device's chain, this one included."""
        heads = {
            device: head
            for device, head in self._chains.heads.items()
            if self.roster.has_chain(device)
        }
        return {**heads, self.identity.device: self._own_head}

    @property
    def vector(self) -> VersionVector:
        """The version vector: how many envelopes of each device are stored."""
        return {
            device: head.sequence
            for device, head in self.heads.items()
            if head.sequence
        }

    @property
    def state(self) -> ReplicaState:
        """The present state, to compare with other devices."""
        vector = self.vector
        sealed_digest = b"" if self._writer.has_unsealed else self.totals.digest
        forked = frozenset(fork.device for fork in self.forks)
        floor = self._writer.node_changes.floor
        misbehaved = frozenset(
            device
            for device, refused in self._chains.unfounded.items()
            if refused.sequence > vector.get(device, 0)
        )
        return ReplicaState(
            vector,
            sealed_digest,
            self.roster,
            floor,
            forked,
            self._chains.disputed,
            misbehaved,
            self._membership.lacks_key,
            self._inbox.mass_deletions.held,
            self.totals.nodes + self.totals.edges,
            self._inbox.awaited(self._own_head),
            0 if self.installation is None else self.installation.next_number,
        )

    @property
    def forks(self) -> Sequence[Fork]:
        """Proofs of devices that signed two histories (equivocation)."""
        return self._chains.forks

    @property
    def acknowledged(self) -> Mapping[DeviceId, VersionVector]:
        """The version vectors that other devices acknowledged as durable."""
        vectors = self._acknowledgements.vectors
        return {peer: self.roster.counted(vector) for peer, vector in vectors.items()}

    @property
    def heard_ms(self) -> Mapping[DeviceId, int]:
        """When each other device was last in contact."""
        return self._acknowledgements.heard_ms

    def read_store[Found](self, read: Callable[[Connection], Found]) -> Found:
        """Read tables that do not belong to the graph; return what `read` returns."""
        with store_errors():
            return read(self._connection)

    def read_node(self, key: str) -> Node | None:
        """Return a node, also one in the trash. Callers must not change it."""
        return self._writer.read_node(key)

    def read_body(self, number: int) -> str:
        """Return the text of a node row; those that were saved last are cached."""
        with store_errors():
            return self._writer.bodies.text(number)

    def write_store[Found](
        self, write: Callable[[Connection], Found], events: Sequence[Event] = ()
    ) -> Found:
        """Write tables that do not belong to the graph, in one transaction.

        Returns what `write` returns. `events` are numbered and reported to clients.
        """
        with self._writer.transaction() as totals:
            found = write(self._connection)
            totals.add_events(events)
        if events:
            self._writer.report(events)
        return found

    def defer_write(self, write: Callable[[Connection], None]) -> None:
        """Let a write outside of the graph share the next commit; a crash loses it."""
        self._writer.deferred.append(write)

    def write_deferred(self) -> None:
        """Commit the deferred writes, if there are any."""
        if self._writer.deferred:
            self.write_store(lambda _: None)

    def delete_secret(self, delete: Callable[[Connection], None]) -> None:
        """Delete a setting, and empty the write-ahead log unless a reader needs it."""
        self.write_store(delete)
        self._database.truncate_log()

    def observe(self, observer: Callable[[Sequence[Event]], None]) -> None:
        """Call `observer` after each change of the graph, in the thread that writes."""
        self._writer.observers.append(observer)

    def note_events(self, events: Sequence[Event]) -> None:
        """Number events from outside the graph durably, and report them like others."""
        self.write_store(lambda _: None, events)

    @property
    def seal_due_ms(self) -> int | None:
        """When `seal` should be called, None if nothing is unsealed."""
        return self._writer.seal_due_ms

    def take_committed(self) -> Committed | None:
        """Return what became durable since the last call, None if nothing did.

        The caller passes it on to clients and to other devices.
        """
        unreported = self._writer.take_unreported()
        if unreported is None:
            return None
        first = self.totals.events - len(unreported.events) + 1
        return Committed(
            first,
            unreported.events,
            unreported.envelopes,
            unreported.bodies,
            unreported.renamed,
            self.state,
        )

    def apply(
        self,
        commands: Iterable[Executable],
        now_ms: int,
        request: bytes | None = None,
        beside: Callable[[Connection, Sequence[Outcome | RefusedError]], None] = (
            lambda _connection, _outcomes: None
        ),
    ) -> Sequence[Outcome | RefusedError]:
        """Execute commands in order, in one transaction; return their outcomes.

        Commands with the same `request` are undone together, also of several calls.
        `beside` writes tables outside of the graph in the same transaction.
        A refused command changes nothing and does not affect the others. Raises
        `StoreError` if the transaction fails, and `ReadOnlyError`; then no command was
        executed.
        """
        if self.is_read_only:
            commands = list(commands)
            # An editor that connects sends what it has, also if nothing of it is new.
            if not all(isinstance(each, EditBody) for each in commands):
                self.check_writable()
        with self._writer.batch(OWN_DEVICE, now_ms) as batch:
            outcomes = carry_out_all(batch, commands, request)
            beside(self._connection, outcomes)
        return outcomes

    def receive_envelopes(
        self, encoded: Sequence[bytes], now_ms: int
    ) -> Sequence[RejectedEnvelope]:
        """Make all valid envelopes durable; return the rejected ones with reasons."""
        refused: list[RejectedEnvelope] = []
        first = 0
        while first < len(encoded):
            count, some = self.receive_some(encoded[first:], now_ms)
            refused += some
            first += count
        while self.receive_early(now_ms):
            pass
        return refused

    def receive_some(
        self,
        encoded: Sequence[bytes],
        now_ms: int,
        backlog: VersionVector = EMPTY_VECTOR,
    ) -> tuple[int, Sequence[RejectedEnvelope]]:
        """Commit the first valid envelopes of non-empty `encoded`, for about 50 ms.

        Returns how many were examined, at least one, and the rejected ones. Envelopes
        within `backlog` waited for a connection, so they do not count as live typing.
        """
        self._inbox.backlog = backlog
        self._follow_splits(now_ms)
        membership, own_head = self._membership, self._own_head
        with store_errors():
            result = self._inbox.receive(encoded, membership, own_head, now_ms)
        self._follow_up(now_ms)
        return result

    @property
    def has_ready(self) -> bool:
        """Whether the causal past of any buffered envelope has arrived."""
        return self._inbox.has_ready(self._own_head)

    def receive_early(self, now_ms: int) -> bool:
        """Make some envelopes durable whose author's past has come; about 50 ms.

        Returns whether there were any.
        """
        membership, own_head = self._membership, self._own_head
        with store_errors():
            has_merged = self._inbox.receive_early(membership, own_head, now_ms)
        self._follow_up(now_ms)
        return has_merged

    def answer_deletion(self, device: DeviceId, now_ms: int, *, is_kept: bool) -> None:
        """Accept a device's mass deletions for an hour; `is_kept` reverts them."""
        if is_kept:
            self.check_writable()
        author = device, self._chains.number(device)
        self._inbox.mass_deletions.answer(author, now_ms, is_kept=is_kept)
        self._writer.report()
        self._follow_ups.restore_kept(now_ms)

    def receive_statements(self, encoded: Sequence[bytes], now_ms: int) -> RosterChange:
        """Store statements of other devices; return how they change the roster."""
        before = self._membership
        membership, refused = before.with_received(encoded)
        self._enter(membership.with_extended_cuts(self._chains.heads), now_ms)
        self._follow_splits(now_ms)
        return self._membership.change_since(before, refused)

    def make_statement(
        self,
        statement: Callable[[Roster, Identity, SpaceKeys], OwnStatement[SpaceKeys]],
        now_ms: int,
    ) -> RosterChange:
        """Store a new statement of this device; return how it changes the roster.

        `statement` makes the statement, and new keys if it changes them. If it raises,
        nothing is changed.
        """
        return self.make_statements(lambda e: e.with_own_statement(statement), now_ms)

    def make_statements(
        self, make: Callable[[Membership], Membership], now_ms: int
    ) -> RosterChange:
        """Store several statements in one transaction; return the roster's change."""
        before = self._membership
        self._enter(make(before), now_ms)
        self._follow_splits(now_ms)
        return self._membership.change_since(before)

    @property
    def unsplit(self) -> Sequence[DeviceId]:
        """The removed, forked devices whose changes still need new client ids."""
        return self._histories.unsplit(self.roster)

    def begin_checkpoint(self) -> Generator[bytes]:
        """Return the parts of a checkpoint of the present state.

        Iterate over them in one thread, which may be another one.
        """
        self._follow_splits(self.totals.time_ms)
        self.seal()  # nobody could name changes that are in no envelope yet
        self.freeze()
        return write_checkpoint(
            self._database.snapshot(),
            self.identity,
            self.keys,
            self.roster,
            self._randomness,
            is_shared=self.is_shared,
        )

    @property
    def installation(self) -> IncomingCheckpoint | None:
        """The checkpoint that is being installed, if any."""
        return self._installer.present

    def install_checkpoint_parts(
        self, parts: Iterable[bytes], now_ms: int
    ) -> InstalledPart:
        """Store the next parts of a checkpoint; return the result of the last one.

        Stops at the first part that is refused. The last part makes all of them
        durable; before that, a power cut can take some back.
        """
        self._follow_splits(now_ms)
        with store_errors():
            installed = self._installer.install_all(parts, self.roster, now_ms)
        self._follow_ups.merge_versions(now_ms, may_write=self.may_write)
        return installed

    def note_acknowledged(
        self, peer: DeviceId, vector: VersionVector, now_ms: int
    ) -> None:
        """Note the version vector that another device acknowledged as durable.

        For a relay it must be the whole vector, as a relay can lose envelopes.
        """
        member = self.roster.member(peer)
        if member is None:
            return
        known = {
            device: sequence
            for device, sequence in vector.items()
            if self.roster.member(device) is not None
        }
        if member.role is Role.RELAY:
            self._acknowledgements.replace(peer, known, now_ms)
        else:
            self._acknowledgements.receive(peer, known, now_ms)

    def has_carried(self, former: DeviceId) -> bool:
        """Whether all changes of this home's former device have been replayed."""
        return self.read_store(read_carried).get(former) == ALL_CARRIED

    def carry_over(self, former: FormerDevice, now_ms: int, is_over: IsOver) -> bool:
        """Replay a batch of a former device's changes that this graph lacks.

        It ends soon after `is_over`, and returns whether more is left. Call it after
        this device's first sync.
        """
        with store_errors():
            for device, sequence, encoded in former.others:
                if sequence > self.vector.get(device, 0):
                    self.receive_envelopes((encoded,), now_ms)
                if is_over():
                    return True
            if former.read_deletions(self._chains, is_over):
                return True
        with self._writer.batch(OWN_DEVICE, now_ms) as batch:
            return carry_some(batch, self._chains, former, is_over)

    def seal(self) -> None:
        """Seal all unsealed changes into envelopes, durably."""
        self._writer.seal()

    def freeze(self) -> None:
        """Move fresh updates of all shards into tail rows, durably."""
        self._writer.freeze()

    def save_acknowledgements(self) -> None:
        """Store new acknowledgements of other devices, if there are any."""
        if self._acknowledgements.is_unsaved:
            with self._writer.transaction():
                self._acknowledgements.write()
            self._acknowledgements.is_unsaved = False

    def prune(self, now_ms: int) -> bool:
        """Delete some envelopes that every reader has; return whether more are left."""
        self._follow_ups.merge_versions(now_ms, may_write=self.may_write)
        members = self.roster.members.values() if self.is_shared else ()
        removed = (e.device for e in members if e.is_removed and e.role.may_write)
        keepers = self._membership.keepers
        with store_errors():
            return self._pruning.step(self.vector, keepers, removed, now_ms)

    def settled_ms(self, now_ms: int) -> int:
        """Return the time up to which all other devices' changes are here, or 0."""
        others, vector = self._membership.readers, self.vector
        floor = self._writer.node_changes.floor or {}
        for device in others:
            theirs = self.acknowledged.get(device, {})
            if theirs.get(device, 0) > vector.get(device, 0) or not covers(
                theirs, floor
            ):
                return 0
        return min([now_ms, *(self.heard_ms.get(each, 0) for each in others)])

    def back_up(self, target: Path, now_ms: int, key: bytes | None = None) -> None:
        """Write a verified backup of everything into a new file.

        By default the key is the person's. Raises a `StoreError` and leaves no file.
        """
        self.start_backup(target, now_ms, key or self.identity.backup_key()).result()

    def start_backup(
        self, target: Path, now_ms: int, key: bytes, sealed_key: bytes = b""
    ) -> Future[None]:
        """Start a backup of the present state, which another thread writes."""
        self.seal()
        self.freeze()
        self.save_acknowledgements()
        return start_backup(
            self._database, self.identity, target, now_ms, key, sealed_key=sealed_key
        )

    def close(self) -> None:
        """Seal, freeze and save everything, so that the next start is fast."""
        self.seal()
        self.freeze()
        self.save_acknowledgements()
        while self.maintenance.index_queued():
            pass
        self.maintenance.save_index(at_least=10_000)
        for _ in range(_SHRINKING_STEPS):
            if not self.maintenance.shrink():
                break

    @property
    def _own_head(self) -> ChainHead:
        totals = self.totals
        return ChainHead(totals.chain_sequence, totals.chain_hash)

    @property
    def may_write(self) -> bool:
        """Whether other devices accept changes of this one."""
        own = self.roster.member(self.identity.device)
        return own is not None and own.may_write

    @property
    def is_read_only(self) -> bool:
        """Whether changes of the graph are refused; any thread may ask."""
        return self._writer.refusal is not None

    def check_writable(self) -> None:
        """Raise `ReadOnlyError` with the reason if changes of the graph are refused."""
        self._writer.check_writable()

    def _note_role(self) -> None:
        own = self.roster.member(self.identity.device)
        self.is_outside = self.is_shared and (own is None or own.is_removed)
        """Whether a shared space has removed this device, or is yet to add it."""
        self._writer.refusal = write_refusal(own, is_shared=self.is_shared)

    def _follow_up(self, now_ms: int) -> None:
        self._follow_ups.write(now_ms, may_write=self.may_write)

    def _follow_splits(self, now_ms: int) -> None:
        """Give new client ids to the changes of devices that signed several histories.

        If that failed before, as the disk was full, nothing else is merged until then.
        A checkpoint that cannot be finished any more is dropped.
        """
        with store_errors():
            if self._histories.rename(self.roster, now_ms):
                self._inbox.drop_waiting()
                self._installer.abandon()
            self._installer.drop_removed(self.roster)

    def _withheld_after(self, membership: Membership) -> WithheldEnvelopes:
        """Return the envelopes to withhold: all so far, if a new person has joined."""
        before = self._membership
        if not self.is_shared or not closes_past(before, membership):
            return self.withheld
        self._writer.seal()
        vector, roster = dict(self.vector), membership.roster
        new = (e for e in roster.statements if e.hash not in before.roster.hashes)
        if any(each.author == self.identity.device for each in new):
            return WithheldEnvelopes(vector, vector, roster.present_epoch)
        return msgspec.structs.replace(self.withheld, vector=vector)

    def _enter(self, membership: Membership, now_ms: int | None) -> None:
        """Store a new membership and use it from now on."""
        before = self._membership
        has_others = membership.has_others
        floor = self._writer.node_changes.floor
        if membership is before and has_others == (floor is not None):
            return
        if has_others and floor is None:
            self._writer.seal()
            floor = self.vector
        new = membership.roster.hashes - before.roster.hashes
        withheld = self._withheld_after(membership)
        with self._writer.transaction():
            if withheld != self.withheld:
                write_withheld(self._connection, withheld)
            write_statements(
                self._connection, (membership.statements[each] for each in new)
            )
            write_keys(self._connection, membership.keys)
            for device in membership.roster.members:
                self._chains.number(device)
            members = membership.roster.members.values()
            write_former(
                self._connection, ((each.device, each.is_removed) for each in members)
            )
            self._writer.node_changes.write_floor(floor if has_others else None)
            if has_others and self._writer.node_changes.floor is None:
                # They have no authorship records, so others get a checkpoint.
                self._chains.delete_envelopes()
        self._chains.committed({})
        self._membership, self._inbox.withheld = membership, withheld
        self._note_role()
        self._writer.use_keys(membership.keys)
        self._inbox.drop_removed(membership.roster)
        self._writer.node_changes.floor = floor if has_others else None
        for device in membership.readers - before.readers:
            if now_ms is not None:
                self._acknowledgements.note_contact(device, now_ms)
