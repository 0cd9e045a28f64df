"""Receives envelopes and checkpoints from the peer: flow control, storing, acks.

Specification: docs/protocol/sync.md. Rules of this file:

1. Bytes are acknowledged once they are processed: stored durably, or refused.
2. Memory holds at most as many bytes as the credit allows, whatever the peer sends.
3. The peer is told about each entry of the vector that grew, whoever sent the
   envelopes.
"""

from collections import deque
from collections.abc import Mapping, Sequence
from typing import Final

from crdt.ids import DeviceId
from crdt.vectors import advances
from transport.space_sync.actions import (
    Action,
    CheckpointProgress,
    EndCause,
    Keep,
    KeepCheckpointParts,
    Report,
    Send,
)
from transport.space_sync.frames import (
    MAX_REFUSALS,
    Acknowledge,
    CheckpointPart,
    Envelopes,
    EnvelopesRefused,
    RefusalCode,
)
from transport.space_sync.sending import SMALL_BYTES, WINDOW_BYTES

KEEP_BYTES: Final = 1024 * 1024
KEEP_PARTS_BYTES: Final = 1536 * 1024
"""The replica may merge so much of a checkpoint at once. Many commits would write the
same pages of a large store again and again."""
MAX_USELESS_BYTES: Final = 16 * 1024 * 1024
"""How many bytes without any news a peer may send in a row: more than two windows."""
USELESS_FRAME_BYTES: Final = 4096
"""The least that a frame without news counts, so that tiny ones reach the limit."""


class Receiver:
    """The receiving half of a session."""

    def __init__(self, me: DeviceId, held: Mapping[DeviceId, int]) -> None:
        self._me = me
        self._acknowledged_vector = dict(held)
        self._pending: deque[Envelopes | CheckpointPart] = deque()
        self._keeping_bytes: int | None = None
        """Size of the frames that are being stored."""
        self._frames_kept = 0
        self._received_bytes = 0
        self._acknowledged_bytes = 0
        self._useless_bytes = 0
        self.refused: dict[DeviceId, RefusalCode] = {}
        """Devices whose envelopes were refused and are still lacking, and why."""
        self._next_part: tuple[bytes, int] | None = None
        """Id and index of the next part, while a checkpoint is received."""
        self.has_accepted = False
        """Whether this device accepted the peer's checkpoint, and no part came yet."""
        self.has_offer = False
        """Whether the peer has offered a checkpoint and waits for an answer."""
        self._keeping_parts: KeepCheckpointParts | None = None
        """The parts that are being stored."""

    @property
    def is_busy(self) -> bool:
        """Whether this waits for the local store."""
        return self._keeping_bytes is not None

    @property
    def is_completing_checkpoint(self) -> bool:
        """Whether the last part of the peer's checkpoint is being stored."""
        parts = self._keeping_parts
        return parts is not None and parts.end == parts.total

    def receive(self, frame: Envelopes | CheckpointPart) -> list[Action] | EndCause:
        """Queue envelopes or a part; return what to store, or why the session ends."""
        size = _size(frame)
        waiting = self._received_bytes - self._acknowledged_bytes
        if waiting and waiting + size > WINDOW_BYTES:
            return EndCause.FLOODED
        if isinstance(frame, CheckpointPart) and not self._is_next_part(frame):
            return EndCause.BROKEN_CHECKPOINT
        self.has_offer = False
        self._received_bytes += size
        self._pending.append(frame)
        return self._keep_next()

    def kept(
        self,
        vector: Mapping[DeviceId, int],
        accepted: int,
        refusals: Sequence[tuple[DeviceId, int, RefusalCode]],
    ) -> list[Action] | EndCause:
        """Acknowledge the envelopes that were stored, and store the next ones."""
        useless = max(self._keeping_bytes or 0, USELESS_FRAME_BYTES * self._frames_kept)
        self._useless_bytes = 0 if accepted else self._useless_bytes + useless
        if self._useless_bytes > MAX_USELESS_BYTES:
            return EndCause.USELESS
        actions = self._acknowledge_kept(vector)
        for device, _, refusal in refusals:
            self.refused[device] = refusal
        for start in range(0, len(refusals), MAX_REFUSALS):
            some = tuple(refusals[start : start + MAX_REFUSALS])
            actions.append(Send(EnvelopesRefused(some)))
        return [*actions, *self._keep_next()]

    def parts_kept(self, vector: Mapping[DeviceId, int]) -> list[Action]:
        """Acknowledge the parts that were stored, and store what comes next."""
        actions = self._acknowledge_kept(vector)
        parts, self._keeping_parts = self._keeping_parts, None
        if parts is not None:
            news = CheckpointProgress(parts.end, parts.total, is_incoming=True)
            actions.append(Report(news))
        return [*actions, *self._keep_next()]

    def answer_hello(self, vector: Mapping[DeviceId, int]) -> Action:
        """Acknowledge the Hello."""
        return Send(Acknowledge(self._acknowledged_bytes, self._grown(vector)))

    def acknowledge(self, vector: Mapping[DeviceId, int]) -> list[Action]:
        """Tell the peer which envelopes have become durable here, if any have.

        While a few of the peer's envelopes are stored, `kept` will soon tell it. That
        this device holds its own envelopes says nothing new: it sends them. If it sends
        a checkpoint instead, the session calls `acknowledge_all`.
        """
        if self._keeping_bytes is not None and self._keeping_bytes <= SMALL_BYTES:
            return []
        if advances(self._acknowledged_vector, vector).keys() <= {self._me}:
            return []
        return self.acknowledge_all(vector)

    def acknowledge_all(self, vector: Mapping[DeviceId, int]) -> list[Action]:
        """Tell the peer all that it was not told, also of our own envelopes."""
        news = self._grown(vector)
        return [Send(Acknowledge(self._acknowledged_bytes, news))] if news else []

    def _acknowledge_kept(self, vector: Mapping[DeviceId, int]) -> list[Action]:
        self._acknowledged_bytes += self._keeping_bytes or 0
        self._keeping_bytes = None
        return [Send(Acknowledge(self._acknowledged_bytes, self._grown(vector)))]

    def _grown(self, vector: Mapping[DeviceId, int]) -> dict[DeviceId, int]:
        news = advances(self._acknowledged_vector, vector)
        self._acknowledged_vector.update(news)
        for device in news:
            self.refused.pop(device, None)
        return news

    def _is_next_part(self, frame: CheckpointPart) -> bool:
        """Whether a part begins or continues the checkpoint that was accepted."""
        this = (frame.id, frame.index)
        if self._next_part is None and not self.has_accepted:
            return False
        if frame.index >= frame.total or self._next_part not in {None, this}:
            return False
        self.has_accepted = False
        is_last = frame.index + 1 == frame.total
        self._next_part = None if is_last else (frame.id, frame.index + 1)
        return True

    def _keep_next(self) -> list[Action]:
        """Store what waits, with many envelopes or parts in one transaction."""
        if self._keeping_bytes is not None or not self._pending:
            return []
        first = self._pending.popleft()
        self._keeping_bytes, self._frames_kept = _size(first), 1
        if isinstance(first, CheckpointPart):
            return [self._keep_parts(first)]
        envelopes = list(first.envelopes)
        while self._pending:
            more = self._pending[0]
            size = self._keeping_bytes + _size(more)
            if isinstance(more, CheckpointPart) or size > KEEP_BYTES:
                break
            self._pending.popleft()
            self._keeping_bytes = size
            self._frames_kept += 1
            envelopes.extend(more.envelopes)
        return [Keep(envelopes)]

    def _keep_parts(self, first: CheckpointPart) -> Action:
        """Store a part, and those that follow it and have come as well."""
        parts, total = [first.part], first.total
        size = len(first.part)
        while self._pending:
            more = self._pending[0]
            if not isinstance(more, CheckpointPart):
                break
            is_next = (more.id, more.index) == (first.id, first.index + len(parts))
            if not is_next or size + len(more.part) > KEEP_PARTS_BYTES:
                break
            self._pending.popleft()
            size += len(more.part)
            parts.append(more.part)
            total = more.total
        self._keeping_bytes, self._frames_kept = size, len(parts)
        self._keeping_parts = KeepCheckpointParts(first.id, first.index, total, parts)
        return self._keeping_parts


def _size(frame: Envelopes | CheckpointPart) -> int:
    """Return how much credit a frame uses, in bytes."""
    if isinstance(frame, CheckpointPart):
        return len(frame.part)
    return sum(map(len, frame.envelopes))
