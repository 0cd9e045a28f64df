"""Buffers envelopes that arrived before a part of their causal past.

This happens because a device receives from several others at once. Rules of this file:

1. A buffered envelope is neither merged nor acknowledged. If it is lost, other devices
   send it again.
2. The envelopes of one device are buffered in chain order, without a gap.
"""

from collections import deque
from collections.abc import Iterator, Mapping
from typing import Final, Self

from crdt.envelopes.batching import MAX_BATCH_US
from crdt.envelopes.validation import (
    AcceptedEnvelope,
    EarlyEnvelope,
    EnvelopeFault,
    EnvelopeValidator,
    EnvelopeVerdict,
    RejectedEnvelope,
)
from crdt.ids import DeviceId
from crdt.roster.roster import Roster
from crdt.vectors import EMPTY_CHAIN, ChainHead

MAX_WAITING_BYTES: Final = 16 * 1024 * 1024
MAX_BYTES_OF_AUTHOR: Final = 4 * 1024 * 1024
"""Keeps one device from filling the buffer. Envelopes beyond it are sent again."""


class EarlyEnvelopes:
    """Envelopes that wait for their causal past, by author."""

    def __init__(
        self,
        waiting: Mapping[DeviceId, deque[EarlyEnvelope]] = {},
        sizes: Mapping[DeviceId, int] = {},
    ) -> None:
        """`sizes` has the bytes of each author's waiting envelopes."""
        self._waiting = {device: some.copy() for device, some in waiting.items()}
        self._sizes = dict(sizes)

    def copy(self) -> Self:
        """Return an independent copy of the buffer."""
        return type(self)(self._waiting, self._sizes)

    @property
    def heads(self) -> Mapping[DeviceId, ChainHead]:
        """The last buffered envelope of each device."""
        return {device: waiting[-1].head for device, waiting in self._waiting.items()}

    @property
    def lacking(self) -> Iterator[tuple[DeviceId, DeviceId, int]]:
        """(author, device, sequence) of the envelope that blocks each author."""
        for author, waiting in self._waiting.items():
            lacking = waiting[0].lacking
            if lacking is not None:
                yield author, *lacking

    def keep(self, early: EarlyEnvelope) -> bool:
        """Buffer an envelope; return whether it fitted."""
        size = len(early.encoded)
        of_author = self._sizes.get(early.device, 0) + size
        others = sum(self._sizes.values()) + size - of_author
        if of_author > MAX_BYTES_OF_AUTHOR or others + of_author > MAX_WAITING_BYTES:
            return False
        self._sizes[early.device] = of_author
        self._waiting.setdefault(early.device, deque()).append(early)
        return True

    def has_ready(self, heads: Mapping[DeviceId, ChainHead]) -> bool:
        """Whether the causal past of any buffered envelope has arrived."""
        return self._ready_author(heads) is not None

    def take_ready(self, validator: EnvelopeValidator) -> list[EnvelopeVerdict]:
        """Remove and validate envelopes whose past has arrived: about 50 ms of work.

        Concurrent writers depend on each other at nearly every envelope. So an accepted
        envelope unblocks others at once, and none is decrypted early.
        """
        verdicts: list[EnvelopeVerdict] = []
        applying = 0
        while applying < MAX_BATCH_US:
            author = self._ready_author(validator.heads)
            if author is None:
                break
            validator.early = {}  # nothing of this author waits before its first one
            verdict = validator.validate(self._waiting[author][0].encoded)
            verdicts.append(verdict)
            match verdict:
                case EarlyEnvelope():
                    self._waiting[author][0] = verdict
                case (
                    AcceptedEnvelope() | RejectedEnvelope(cause=EnvelopeFault.DUPLICATE)
                ):
                    self._take_first(author)
                case _:  # the author's later envelopes now follow a gap
                    self._take(author)
            if isinstance(verdict, AcceptedEnvelope):
                applying += verdict.applying_us
        return verdicts

    def drop_removed(self, roster: Roster) -> None:
        """Drop the envelopes of removed devices that come after their cuts."""
        for device, waiting in list(self._waiting.items()):
            member = roster.member(device)
            cut = None if member is None else member.accepted_through
            if member is None or (cut is not None and waiting[0].head.sequence > cut):
                self._take(device)

    def _ready_author(self, heads: Mapping[DeviceId, ChainHead]) -> DeviceId | None:
        """Return a device whose first buffered envelope is unblocked, or None."""
        for author, waiting in self._waiting.items():
            first = waiting[0]
            device, sequence = first.lacking or (author, 0)
            if heads.get(device, EMPTY_CHAIN).sequence >= sequence:
                return author
            # A checkpoint may have covered the buffered envelope.
            if heads.get(author, EMPTY_CHAIN).sequence >= first.head.sequence:
                return author
        return None

    def _take_first(self, author: DeviceId) -> None:
        self._sizes[author] -= len(self._waiting[author].popleft().encoded)
        if not self._waiting[author]:
            self._take(author)

    def _take(self, author: DeviceId) -> None:
        del self._sizes[author], self._waiting[author]
