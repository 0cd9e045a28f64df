"""Validates the envelopes of other devices, with cheap checks before costly ones.

The order is: author and role, position in the hash chain, signature, decryption, causal
past, content. An envelope's *past* is the envelopes that its author had merged when
writing it. A removed device's *cut* is its last envelope that is still accepted.

Specification: docs/protocol/envelope.md, "Arrival". Rules of this file:

1. An envelope is judged by the past that it declares, never by concurrent changes. So
   all devices reach the same verdict.
2. A refused envelope changes nothing. The one exception is a fork (equivocation): two
   contradicting envelopes signed by one device are kept as proof.
3. After a refused envelope, later ones of the same device are refused as a gap.
   Envelopes of other devices are not affected.
4. An envelope that arrives before a part of its past is *early*. It waits, and so do
   those that follow it in its chain.
"""

from collections.abc import Callable, Mapping, Sequence
from enum import StrEnum

import msgspec

from crdt.envelopes.batching import MAX_BATCH_US
from crdt.envelopes.chain import ChainPlace, check_next, head_after
from crdt.envelopes.envelope import (
    Envelope,
    EnvelopeHeader,
    decode,
    envelope_hash,
    open_payload,
    verify,
)
from crdt.envelopes.parsed_changes import ParsedChange, parse_changes
from crdt.envelopes.payload import KnownHead, applying_us
from crdt.errors import ForgedError, MalformedError
from crdt.ids import DeviceId, SpaceId
from crdt.keys.space_keys import SpaceKeys
from crdt.roster.roster import Roster
from crdt.roster.rules import Member
from crdt.vectors import EMPTY_CHAIN, MARK_BYTES, MAX_SEQUENCE, ChainHead


class EnvelopeFault(StrEnum):
    """Why an envelope or a part of a checkpoint was refused."""

    MALFORMED = "malformed"
    """Its bytes or its changes break the format."""
    FOREIGN_SPACE = "foreign space"
    STRANGER = "stranger"
    """The device is not in the roster (yet)."""
    NOT_A_WRITER = "not a writer"
    REMOVED = "removed"
    """The device was removed, and this envelope is after its cut."""
    DUPLICATE = "duplicate"
    """It is stored already. This is normal."""
    GAP = "gap"
    """Earlier envelopes are missing: of the same device, or of its author's past."""
    UNFOUNDED = "unfounded"
    """It refers to changes that its author cannot have known when making it."""
    HELD = "held"
    """It deletes so much that the user must confirm it first."""
    FORK = "fork"
    """The device signed contradicting envelopes, so no more of its are accepted."""
    COPY_OF_THIS_DEVICE = "copy of this device"
    """This device's key signed it, but it was not written here: the home was copied."""
    FORGED = "forged"
    NO_KEY = "no key"
    """This device lacks the key of its epoch (yet). It can be sent again later."""


class RejectedEnvelope(msgspec.Struct, frozen=True):
    """An envelope that was refused."""

    device: DeviceId | None
    """None if the envelope does not decode."""
    sequence: int
    """0 if the envelope does not decode."""
    cause: EnvelopeFault


class Fork(msgspec.Struct, frozen=True):
    """Two signed envelopes of one device that contradict each other (equivocation)."""

    device: DeviceId
    sequence: int
    """The sequence number of `other`."""
    held: bytes
    """The stored envelope that `other` contradicts; empty if it was deleted."""
    other: bytes
    """The received envelope."""


class AcceptedEnvelope(msgspec.Struct, frozen=True):
    """A valid envelope that continues its device's chain, with its changes."""

    member: Member
    head: ChainHead
    encoded: bytes
    epoch: bytes
    """The id of the key that sealed it."""
    past: Sequence[KnownHead]
    changes: Sequence[ParsedChange]
    applying_us: int
    """The estimated time to apply the changes, in microseconds."""
    is_wanted: bool
    """Whether other devices have accepted it, so that this one must, too."""


class EarlyEnvelope(msgspec.Struct, frozen=True):
    """A validly signed envelope that must wait for a part of its past."""

    device: DeviceId
    head: ChainHead
    """The head of its device's chain, once it is accepted."""
    encoded: bytes
    lacking: tuple[DeviceId, int] | None
    """The (device, sequence) that it awaits; None if it awaits its predecessor."""


type EnvelopeVerdict = AcceptedEnvelope | EarlyEnvelope | RejectedEnvelope


def check_author(
    header: EnvelopeHeader, space: SpaceId, member: Member | None
) -> EnvelopeFault | None:
    """Return why the author may not write this envelope, or None if it may.

    `member` is the author. Only the unencrypted header is read.
    """
    if header.space != space:
        return EnvelopeFault.FOREIGN_SPACE
    if member is None:
        return EnvelopeFault.STRANGER
    if not member.role.may_write:
        return EnvelopeFault.NOT_A_WRITER
    cut = member.accepted_through
    if cut is not None and header.sequence > cut:
        return EnvelopeFault.REMOVED
    return None


class EnvelopeValidator(msgspec.Struct, eq=False):
    """Validates envelopes in the order in which they were received."""

    own_device: DeviceId
    roster: Roster
    keys: SpaceKeys
    heads: dict[DeviceId, ChainHead]
    """The last envelope of each device that is stored or was accepted here."""
    forked: frozenset[DeviceId]
    """Devices that signed contradicting envelopes."""
    held: Callable[[DeviceId, int], bytes | None]
    """Looks up a stored envelope by device and sequence; None if there is none."""
    mark: Callable[[DeviceId, int], bytes | None]
    """Looks up the mark (hash prefix) of an envelope, even a pruned one; or None."""
    unfounded: Mapping[DeviceId, ChainHead] = {}
    """Per device, an envelope known to refer to changes outside its causal past."""
    wanted: Mapping[DeviceId, int] = {}
    """Per device, the last envelope that other devices have accepted.

    They build on it, or a cut includes it. To converge, this device must accept it too,
    whatever its author has done.
    """
    early: Mapping[DeviceId, ChainHead] = {}
    """Per device, the last of its early envelopes."""
    known_faults: Mapping[tuple[DeviceId, int], EnvelopeFault] = {}
    """Envelopes that pass these checks, but failed earlier when they were applied."""
    forks: list[Fork] = []
    """The forks that were found."""
    _accepted: dict[tuple[DeviceId, int], bytes] = {}

    def validate_some(self, encoded: Sequence[bytes]) -> list[EnvelopeVerdict]:
        """Validate envelopes until applying the accepted ones would take too long.

        The limit is `MAX_BATCH_US`. At least one envelope is validated, if there is
        any.
        """
        verdicts: list[EnvelopeVerdict] = []
        applying = 0
        for each in encoded:
            verdict = self.validate(each)
            verdicts.append(verdict)
            if isinstance(verdict, AcceptedEnvelope):
                applying += verdict.applying_us
            if applying >= MAX_BATCH_US:
                break
        return verdicts

    def validate(self, encoded: bytes) -> EnvelopeVerdict:
        """Validate the next envelope. An accepted one becomes the head of its chain."""
        try:
            envelope = decode(encoded)
        except MalformedError:
            return RejectedEnvelope(None, 0, EnvelopeFault.MALFORMED)
        header = envelope.header
        member = self.roster.member(header.device)
        place = header.device, header.sequence
        cause = self._check_place(envelope, member) or self.known_faults.get(place)
        if member is None or cause not in (None, EnvelopeFault.GAP):
            return RejectedEnvelope(*place, cause or EnvelopeFault.STRANGER)
        try:
            if cause is EnvelopeFault.GAP:
                return self._follow(envelope, member)
            return self._open(envelope, member)
        except ForgedError:
            return RejectedEnvelope(*place, EnvelopeFault.FORGED)
        except MalformedError:
            return RejectedEnvelope(*place, EnvelopeFault.MALFORMED)

    def _check_place(
        self, envelope: Envelope, member: Member | None
    ) -> EnvelopeFault | None:
        """Check author and chain position; return the fault, or None."""
        header = envelope.header
        fault = check_author(header, self.keys.space, member)
        if member is None or fault is EnvelopeFault.FOREIGN_SPACE:
            return fault
        if header.device == self.own_device:
            return self._check_own(envelope, member)
        if fault is not None:
            return fault
        head = self.heads.get(header.device, EMPTY_CHAIN)
        chain_place = check_next(head, envelope)
        if chain_place is ChainPlace.EARLIER:
            held = self._held(header.device, header.sequence)
            is_known = held is None or held == envelope.encoded
            chain_place = ChainPlace.DUPLICATE if is_known else ChainPlace.FORK
        if chain_place is ChainPlace.DUPLICATE:
            return EnvelopeFault.DUPLICATE
        is_wanted = self._is_wanted(header)
        if header.device in self.forked and not is_wanted:
            return EnvelopeFault.FORK
        if chain_place is ChainPlace.FORK:
            return self._keep_fork(envelope, member, EnvelopeFault.FORK)
        if chain_place is ChainPlace.GAP:
            return EnvelopeFault.GAP
        if header.sequence <= self.early.get(header.device, EMPTY_CHAIN).sequence:
            return EnvelopeFault.DUPLICATE
        if is_wanted or self.unfounded.get(header.device) != head_after(envelope):
            return None
        return EnvelopeFault.UNFOUNDED

    def _check_own(self, envelope: Envelope, member: Member) -> EnvelopeFault:
        """Return why an envelope that claims to be from this device is refused."""
        device, sequence = envelope.header.device, envelope.header.sequence
        head = self.heads.get(device, EMPTY_CHAIN)
        held = self._held(device, sequence)
        is_known = held == envelope.encoded if held else sequence <= head.sequence
        if is_known:
            return EnvelopeFault.DUPLICATE
        return self._keep_fork(envelope, member, EnvelopeFault.COPY_OF_THIS_DEVICE)

    def _keep_fork(
        self, envelope: Envelope, member: Member, cause: EnvelopeFault
    ) -> EnvelopeFault:
        """Record a fork and return `cause`, unless the signature is forged."""
        try:
            verify(envelope, member.public_key)
        except ForgedError:
            return EnvelopeFault.FORGED
        device, sequence = envelope.header.device, envelope.header.sequence
        head = self.heads.get(device, EMPTY_CHAIN).sequence
        held = self._held(device, min(sequence, head)) or b""
        self.forks.append(Fork(device, sequence, held, envelope.encoded))
        self.forked |= {device}
        return cause

    def _follow(self, envelope: Envelope, member: Member) -> EnvelopeVerdict:
        """Judge an envelope after a gap: it waits if it follows a buffered envelope."""
        device, sequence = envelope.header.device, envelope.header.sequence
        waiting = self.early.get(device, EMPTY_CHAIN)
        match check_next(waiting, envelope):
            case ChainPlace.NEXT if waiting is not EMPTY_CHAIN:
                verify(envelope, member.public_key)
                return self._wait(envelope, None)
            case ChainPlace.DUPLICATE | ChainPlace.EARLIER:
                return RejectedEnvelope(device, sequence, EnvelopeFault.DUPLICATE)
            case _:
                return RejectedEnvelope(device, sequence, EnvelopeFault.GAP)

    def _wait(
        self, envelope: Envelope, lacking: tuple[DeviceId, int] | None
    ) -> EarlyEnvelope:
        device, head = envelope.header.device, head_after(envelope)
        self.early = {**self.early, device: head}
        return EarlyEnvelope(device, head, envelope.encoded, lacking)

    def _lacking(self, past: Sequence[KnownHead]) -> tuple[DeviceId, int] | None:
        """Return an envelope of this past that is missing here, or None."""
        for known in past:
            head = self.heads.get(known.device, EMPTY_CHAIN)
            if known.sequence > head.sequence and not self._is_cut_off(known):
                return known.device, known.sequence
            if known.sequence == head.sequence:
                mark: bytes | None = head.mark
            else:
                accepted = self._accepted.get((known.device, known.sequence))
                mark = self.mark(known.device, known.sequence)
                mark = envelope_hash(accepted)[:MARK_BYTES] if accepted else mark
            if mark is not None and mark != known.mark:
                return known.device, MAX_SEQUENCE  # from another branch of a fork
        return None

    def _is_cut_off(self, known: KnownHead) -> bool:
        """Whether a checkpoint named this envelope, but it is after its device's cut.

        Nobody will ever send it, so there is no point in waiting.
        """
        member = self.roster.member(known.device)
        cut = None if member is None else member.accepted_through
        if cut is None or known.sequence <= cut:
            return False
        has_rest = self.heads.get(known.device, EMPTY_CHAIN).sequence >= cut
        return has_rest and self.mark(known.device, known.sequence) == known.mark

    def _open(self, envelope: Envelope, member: Member) -> EnvelopeVerdict:
        """Verify and decrypt an envelope, and parse all its changes."""
        header = envelope.header
        verify(envelope, member.public_key)
        epoch = self.keys.epoch(header.epoch_key_id)
        if epoch is None:
            # No key of a closed epoch will come, but a checkpoint that fills the gap.
            is_closed = header.epoch_key_id in self.roster.closed
            fault = EnvelopeFault.GAP if is_closed else EnvelopeFault.NO_KEY
            return RejectedEnvelope(header.device, header.sequence, fault)
        payload = open_payload(envelope, epoch)
        lacking = self._lacking(payload.past)
        if lacking is not None:
            return self._wait(envelope, lacking)
        changes = parse_changes(payload.changes, member.client_id)
        head = head_after(envelope)
        self.heads[header.device] = head
        self._accepted[header.device, header.sequence] = envelope.encoded
        return AcceptedEnvelope(
            member=member,
            head=head,
            encoded=envelope.encoded,
            epoch=epoch.id,
            past=payload.past,
            changes=changes,
            applying_us=sum(map(applying_us, payload.changes)),
            is_wanted=self._is_wanted(header),
        )

    def _is_wanted(self, header: EnvelopeHeader) -> bool:
        return header.sequence <= self.wanted.get(header.device, 0)

    def _held(self, device: DeviceId, sequence: int) -> bytes | None:
        accepted = self._accepted.get((device, sequence))
        return accepted or self.held(device, sequence)
