"""Installs a checkpoint (a snapshot from another device), one part at a time.

Rules of this file:
1. Each part is merged in one transaction, and never replaces what is stored. So the
   graph is complete after each part, and an interrupted checkpoint can continue or
   begin again. Only a power cut can take back parts; their giver sends them again.
2. Only the last part moves the heads of the chains: until then no other device believes
   that this one has everything.
3. A checkpoint builds on its heads, and on each later envelope that its records of
   authorship name. The next envelope of this device names all of these as its past.
"""

from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress
from typing import Self

import apsw
import msgspec
from msgspec.structs import replace

from crdt.envelope_log.authorship import (
    body_document,
    write_authorships,
)
from crdt.envelope_log.chains import ChainStore
from crdt.envelopes.checkpoint_part import (
    CheckpointAuthorship,
    CheckpointEditors,
    CheckpointEnd,
    CheckpointHeader,
    CheckpointPiece,
    SealedCheckpointPart,
)
from crdt.envelopes.checkpoint_validation import CheckpointValidator, IncomingCheckpoint
from crdt.envelopes.parsed_changes import ParsedShardChange, parse_shard
from crdt.envelopes.payload import (
    BodyChange,
    Change,
    EnergyChange,
    HalfLifeEnergyChange,
    ImportedEnergy,
    ShardChange,
)
from crdt.envelopes.validation import EnvelopeFault
from crdt.errors import ForgedError, PeerError
from crdt.graph.erasure import may_have_marker
from crdt.ids import (
    FIRST_DEVICE_CLIENT,
    FIRST_FORMER_CLIENT,
    DeviceId,
    NodeKey,
    ShardNumber,
    format_id,
)
from crdt.keys.identity import Identity
from crdt.replica.checkpoint_authors import attribute_changes
from crdt.replica.graph_writer import GraphWriter
from crdt.replica.merge import merge_energies, merge_update
from crdt.replica.merging_bodies import merge_body
from crdt.replica.staging.mass_deletions import Deletion
from crdt.replica.staging.new_content import stage_new_shards
from crdt.replica.staging.real_deletions import real_deletions
from crdt.replica.staging.write_batch import WriteBatch
from crdt.roster.roster import Roster
from crdt.store.bodies import holds_body
from crdt.store.devices import OWN_DEVICE, UNKNOWN_DEVICE
from crdt.store.editors import claim_editors
from crdt.store.shards import without_deleted
from crdt.store.unseen_changes import unattributed, write_heads_before
from crdt.vectors import EMPTY_CHAIN, ChainHead, merged
from crdt.yjs.profile import BODY
from crdt.yjs.update import parse
from crdt.yjs.versions import Version, VersionKind


class _Writers(msgspec.Struct, frozen=True):
    """The client ids that may occur in the shards of a checkpoint."""

    members: frozenset[int]

    @classmethod
    def of(cls, roster: Roster) -> Self:
        """Return the client ids of all present and former members."""
        members = roster.members.values()
        return cls(frozenset(member.client_id for member in members))

    def __contains__(self, client: object) -> bool:
        """Whether a client id belongs to a member, or to a former member's history."""
        return client in self.members or (
            isinstance(client, int)
            and FIRST_FORMER_CLIENT <= client < FIRST_DEVICE_CLIENT
        )

    def without(self, client: int) -> Self:
        """Exclude a client id: an empty shard has no changes of this device."""
        return type(self)(self.members - {client})


class InstalledPart(msgspec.Struct, frozen=True):
    """The result of installing one part."""

    cause: EnvelopeFault | None
    """The reason for a refusal; None if the part is stored."""
    is_finished: bool = False
    """Whether it was the last part: the checkpoint is complete."""


class CheckpointInstaller:
    """Installs the parts of one checkpoint at a time."""

    def __init__(
        self,
        connection: apsw.Connection,
        identity: Identity,
        writer: GraphWriter,
        chains: ChainStore,
        *,
        is_shared: bool,
    ) -> None:
        """Continue the checkpoint that the store has begun, if any."""
        self._is_shared = is_shared
        self._connection = connection
        self._identity = identity
        self._writer = writer
        self._chains = chains
        self._begun = _read(connection)
        """The checkpoint of which further parts are accepted."""
        self._deleted = list[Deletion]()
        """The nodes that the checkpoint has trashed. A later part may show a rename."""

    @property
    def present(self) -> IncomingCheckpoint | None:
        """The unfinished checkpoint; None if all its envelopes have arrived anyway.

        In that case its remaining parts may never come, so nothing must wait for them.
        """
        begun = self._begun
        return begun if begun is not None and self._newer_heads(begun) else None

    def drop_removed(self, roster: Roster) -> None:
        """Forget the checkpoint of a removed device: its rest would be refused."""
        giver = None if self._begun is None else roster.member(self._begun.giver)
        if giver is not None and giver.is_removed:
            self.abandon()

    def install_all(
        self, parts: Iterable[bytes], roster: Roster, now_ms: int
    ) -> InstalledPart:
        """Store the next parts; return the result of the last one.

        Stops at the first part that is refused. Pieces of the graph that follow each
        other are merged in one transaction, as each node and each page of the store is
        then written less often.
        """
        result = InstalledPart(None)
        waiting = list(parts)
        while waiting and result.cause in (None, EnvelopeFault.DUPLICATE):
            pieces = self._first_pieces(waiting, roster) if len(waiting) > 1 else ()
            if self._begun is not None and len(pieces) > 1:
                # On failure, installing one at a time finds the bad part.
                with suppress(PeerError):
                    self._merge(self._begun, pieces, roster, now_ms)
                    del waiting[: len(pieces)]
                    result = InstalledPart(None)
                    continue
            result = self._install(waiting.pop(0), roster, now_ms)
        return result

    def _install(self, encoded: bytes, roster: Roster, now_ms: int) -> InstalledPart:
        """Store a part, or return why it is refused."""
        judged = self._validator(roster).validate(encoded)
        if isinstance(judged, EnvelopeFault):
            return InstalledPart(judged)
        part, content = judged
        if isinstance(content, CheckpointHeader):
            self._begin(part, content)
            return InstalledPart(None)
        if self._begun is None:
            return InstalledPart(EnvelopeFault.GAP)
        if isinstance(content, CheckpointEnd):
            self._finish(self._begun, now_ms)
            return InstalledPart(None, is_finished=True)
        try:
            if isinstance(content, CheckpointEditors):
                self._claim(self._begun, content)
            elif isinstance(content, CheckpointAuthorship):
                if self._is_of_another_history(content):
                    self._chains.suspect(DeviceId(content.device))
                    self.abandon()
                    return InstalledPart(EnvelopeFault.FORK)
                self._note_authorship(self._begun, content, roster, now_ms)
            else:
                self._merge(self._begun, (content,), roster, now_ms)
        except ForgedError:
            return InstalledPart(EnvelopeFault.FORGED)
        except PeerError:
            return InstalledPart(EnvelopeFault.MALFORMED)
        return InstalledPart(None)

    def _first_pieces(
        self, parts: Sequence[bytes], roster: Roster
    ) -> Sequence[CheckpointPiece]:
        """Return the graph content of the leading parts, up to the first other part."""
        found: list[CheckpointPiece] = []
        for part in parts:
            judged = self._validator(roster, skipped=len(found)).validate(part)
            if isinstance(judged, EnvelopeFault):
                break
            if not isinstance(judged[1], CheckpointPiece):
                break
            found.append(judged[1])
        return found

    def _validator(self, roster: Roster, skipped: int = 0) -> CheckpointValidator:
        """Return the validator of the next part, or of one after `skipped` others."""
        present = self._begun
        if present is not None:
            present = replace(present, next_number=present.next_number + skipped)
        return CheckpointValidator(
            own_device=self._identity.device,
            own_sequence=self._writer.totals.chain_sequence,
            roster=roster,
            keys=self._writer.keys,
            in_progress=present,
        )

    def _begin(self, part: SealedCheckpointPart, header: CheckpointHeader) -> None:
        place = part.place
        present = IncomingCheckpoint(place.checkpoint, place.giver, 1, header)
        changes = self._writer.node_changes
        covered = {device: head.sequence for device, head in present.heads.items()}
        floor = None if changes.floor is None else merged(changes.floor, covered)
        with self._writer.transaction():
            if self._is_shared:
                self._attribute()  # the changes of a checkpoint that this one replaces
                write_heads_before(self._connection, self._numbered(self._chains.heads))
            _write(self._connection, present)
            changes.write_floor(floor)
        self._begun = present
        changes.floor = floor
        self._writer.report()

    def _merge(
        self,
        present: IncomingCheckpoint,
        pieces: Sequence[CheckpointPiece],
        roster: Roster,
        now_ms: int,
    ) -> None:
        writers = _Writers.of(roster)
        following = replace(present, next_number=present.next_number + len(pieces))
        giver = self._chains.number(present.giver)
        # Earlier local changes must not list the checkpoint in their causal past.
        self._writer.seal()
        self._writer.expect_checkpoint()
        with self._writer.checkpoint_batch(giver, now_ms) as batch:
            batch.origin = None
            batch.past.device = UNKNOWN_DEVICE
            # A new member starts with nothing unseen. `_finish` finds the sequences.
            own = roster.member(self._identity.device)
            is_joining = not self._chains.heads and bool(own and own.inviter)
            batch.past.sequence = int(self._is_shared and not is_joining)
            self._chains.write_brought(present.heads)
            knew = {
                self._chains.number(d): h.sequence for d, h in present.heads.items()
            }
            version = Version(giver, knew.get(giver, 0), VersionKind.WHOLE, knew, b"")
            for piece in pieces:
                # One piece at a time, as larger calls would hold the GIL for too long.
                _stage(batch, piece.changes, writers, version)
            deleted = real_deletions(batch, batch.deletions)
            batch.set_event_origin(0, format_id(present.giver))
            _write(self._connection, following)
        self._deleted += deleted
        batch.rows.forget()
        self._begun = following

    def _claim(self, present: IncomingCheckpoint, content: CheckpointEditors) -> None:
        following = replace(present, next_number=present.next_number + 1)
        device = self._chains.number(DeviceId(content.device))
        with self._writer.transaction():
            # Ignore claims about this device's own editors, which could be forged.
            if device != OWN_DEVICE:
                claim_editors(self._connection, content.clients, device)
                self._writer.bodies.clear_cache()  # it has the owners of ids
            _write(self._connection, following)
        self._begun = following
        self._writer.report()

    def _is_of_another_history(self, content: CheckpointAuthorship) -> bool:
        """Whether the sender and this device have different envelopes at a sequence."""
        device = DeviceId(content.device)
        return any(
            self._chains.mark(device, sequence) not in (None, mark)
            for sequence, mark in {
                (each.sequence, each.mark) for each in content.written
            }
        )

    def _note_authorship(
        self,
        present: IncomingCheckpoint,
        content: CheckpointAuthorship,
        roster: Roster,
        now_ms: int,
    ) -> None:
        following = replace(present, next_number=present.next_number + 1)
        device = self._chains.number(DeviceId(content.device))
        uncovered = self._uncovered(present, content, roster)
        if uncovered:
            # Earlier local changes must not list these envelopes in their causal past.
            self._writer.seal()
        with self._writer.checkpoint_batch(device, now_ms) as batch:
            self._chains.write_brought(uncovered)
            self._chains.raise_pasts(self._newer_heads(present), uncovered)
            names = [e.document for e in content.written if isinstance(e.document, str)]
            numbers = batch.ensure_numbers(map(NodeKey, names))
            written = [
                (
                    each.sequence,
                    each.mark,
                    each.document
                    if isinstance(each.document, int)
                    else body_document(numbers[each.document]),
                    each.client,
                    each.clock,
                )
                for each in content.written
            ]
            write_authorships(self._connection, device, written)
            _write(self._connection, following)
        self._begun = following

    def _uncovered(
        self, present: IncomingCheckpoint, content: CheckpointAuthorship, roster: Roster
    ) -> Mapping[DeviceId, ChainHead]:
        """Return an authorship part's last envelope, if beyond the checkpoint's heads.

        This happens if the sender has itself installed a checkpoint only in part.
        """
        device = DeviceId(content.device)
        last = max(content.written, key=lambda each: each.sequence)
        is_covered = last.sequence <= present.heads.get(device, EMPTY_CHAIN).sequence
        is_invented = (
            device == self._identity.device
            and last.sequence > self._writer.totals.chain_sequence
        )
        if is_covered or is_invented or not roster.has_chain(device):
            return {}
        return {device: ChainHead(last.sequence, last.mark)}

    def _newer_heads(self, present: IncomingCheckpoint) -> Mapping[DeviceId, ChainHead]:
        """Return the heads of the chains in which this device is behind."""
        held = self._chains.heads
        return {
            device: head
            for device, head in present.heads.items()
            if head.sequence > held.get(device, EMPTY_CHAIN).sequence
            and device != self._identity.device
        }

    def abandon(self) -> None:
        """Forget the checkpoint in progress. What it brought so far stays."""
        if self._begun is not None:
            with self._writer.transaction():
                self._attribute()
                self._connection.execute("DELETE FROM checkpoint")
            self._begun = None
            self._writer.end_checkpoint()
            self._writer.report()

    def _finish(self, present: IncomingCheckpoint, now_ms: int) -> None:
        if self._deleted:
            with self._writer.checkpoint_batch(UNKNOWN_DEVICE, now_ms) as batch:
                real_deletions(batch, self._deleted)
            self._deleted = []
        heads = self._newer_heads(present)
        with self._writer.transaction():
            self._attribute()
            self._chains.skip_to(heads)
            self._chains.raise_pasts(heads, present.heads)
            self._connection.execute("DELETE FROM checkpoint")
        self._chains.committed(heads)
        self._begun = None
        self._writer.end_checkpoint()
        self._writer.report()

    def attribute_covered(self) -> None:
        """Name the authors of a checkpoint's changes, if envelopes brought its rest."""
        is_covered = self._begun is not None and self.present is None
        if is_covered and unattributed(self._connection):
            with self._writer.transaction():
                self._attribute()

    def _attribute(self) -> None:
        if self._begun is not None:
            attribute_changes(self._writer, self._numbered(self._begun.heads))

    def _numbered(self, heads: Mapping[DeviceId, ChainHead]) -> dict[int, int]:
        """Return the sequences of other devices' heads, by their local numbers."""
        return {
            self._chains.number(device): head.sequence
            for device, head in heads.items()
            if device != self._identity.device
        }


def _read(connection: apsw.Connection) -> IncomingCheckpoint | None:
    row = connection.execute(
        "SELECT id, giver, next, header FROM checkpoint"
    ).fetchone()
    if row is None:
        return None
    header = msgspec.msgpack.decode(row[3], type=CheckpointHeader)
    return IncomingCheckpoint(row[0], DeviceId(row[1]), row[2], header)


def _write(connection: apsw.Connection, present: IncomingCheckpoint) -> None:
    connection.execute("DELETE FROM checkpoint")
    connection.execute(
        "INSERT INTO checkpoint (id, giver, next, header) VALUES (?, ?, ?, ?)",
        (
            present.checkpoint,
            present.giver,
            present.next_number,
            msgspec.msgpack.encode(present.header),
        ),
    )


def _stage(
    batch: WriteBatch,
    changes: Sequence[Change | ImportedEnergy],
    writers: _Writers,
    giver: Version,
) -> None:
    """Check and stage the changes of a part.

    Raises `MalformedError` or `ForgedError`; then the batch must not be committed.
    """
    shards = batch.shards
    new: dict[ShardNumber, ShardChange] = {}
    others: list[ShardChange] = []
    for change in changes:
        if isinstance(change, BodyChange):
            parse(change.update, BODY)
        elif isinstance(change, ShardChange):
            if change.shard not in new and shards.is_empty(change.shard):
                new[change.shard] = change
            else:
                others.append(change)
    parsed = [_parsed(batch, change, writers) for change in others]
    if new:
        allowed = writers.without(batch.client_id)
        wholes = [parse_shard(each, allowed) for each in new.values()]
        stage_new_shards(batch, [_scrubbed(batch, each, allowed) for each in wholes])
    for each in parsed:
        _merge_shard(batch, each, writers)
    _stage_others(batch, changes, giver)


def _stage_others(
    batch: WriteBatch, changes: Sequence[Change | ImportedEnergy], giver: Version
) -> None:
    """Stage the bodies and the energy of a part."""
    for change in changes:
        match change:
            case ShardChange():
                pass
            case BodyChange(node=key, update=update):
                number = batch.index.keys.number(key)
                if not (number and holds_body(batch.connection, number, update)):
                    merge_body(batch, change, giver=giver)
            case EnergyChange() | HalfLifeEnergyChange():
                merge_energies(batch, change, batch.energy.number(change.device))
            case ImportedEnergy(author=author, energy=energy):
                merge_energies(batch, energy, batch.energy.number(author))


def _parsed(
    batch: WriteBatch, change: ShardChange, writers: _Writers
) -> ParsedShardChange:
    """Parse a change of a non-empty shard.

    Raises `ForgedError` if it has changes in this device's name that it never made.
    """
    found = parse_shard(change, writers)
    if found.own_end(batch.client_id) > batch.shards.own_clock(change.shard):
        message = "A checkpoint has changes that only this device can make."
        raise ForgedError(message)
    return found


def _scrubbed(
    batch: WriteBatch, parsed: ParsedShardChange, writers: _Writers
) -> ParsedShardChange:
    """Return a shard change without erased values that its sender may still have."""
    shard, update = parsed.change.shard, parsed.change.update
    held = list(batch.shards.updates(shard))
    has_marker = any(map(may_have_marker, (update, *held)))
    if not has_marker or not parsed.fits(batch.shards.clocks(shard)):
        return parsed
    return parse_shard(ShardChange(shard, without_deleted(held, update)), writers)


def _merge_shard(
    batch: WriteBatch, parsed: ParsedShardChange, writers: _Writers
) -> None:
    if list(batch.shards.updates(parsed.change.shard)) != [parsed.change.update]:
        parsed = _scrubbed(batch, parsed, writers)
        merge_update(batch, batch.shards, parsed)
        batch.changes.append(parsed.change)
