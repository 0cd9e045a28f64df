"""Receives envelopes and checkpoints: queues them, stores them and acknowledges them.

This is a state machine without I/O. To *keep* is to store durably: a `Keep` action asks
the caller to do so, and `kept` reports the result. Frames that arrive meanwhile are
stored together in the next transaction.

Specification: docs/protocol/sync.md. Rules of this file:

1. Bytes are acknowledged only once they are processed: stored durably, or refused.
2. Memory is bounded by the flow-control window, whatever the peer sends.
3. The peer is told of every increase in our version vector, whoever sent the envelopes.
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
"""The most checkpoint data to merge in one transaction.

Many small commits would write the same pages of a large store again and again.
"""
MAX_USELESS_BYTES: Final = 16 * 1024 * 1024
"""The most bytes in a row that may contain nothing new: more than two windows."""
USELESS_FRAME_BYTES: Final = 4096
"""The least size counted for a useless frame, so that tiny ones reach the limit too."""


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
        """Devices whose envelopes were refused and are still missing, and why."""
        self._next_part: tuple[bytes, int] | None = None
        """Id and index of the next part, while a checkpoint is received."""
        self.has_accepted = False
        """Whether we have accepted the peer's checkpoint, and await its first part."""
        self.has_offer = False
        """Whether the peer has offered a checkpoint and waits for an answer."""
        self._keeping_parts: KeepCheckpointParts | None = None
        """The parts that are being stored."""

    @property
    def is_busy(self) -> bool:
        """Whether a write to the local store is in progress."""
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
        return Send(Acknowledge(self._acknowledged_bytes, self._grown(vector)))

    def acknowledge(self, vector: Mapping[DeviceId, int]) -> list[Action]:
        """Tell the peer which envelopes have become durable here, if any have.

        Two cases need no frame. While a small batch from the peer is being stored,
        `kept` will soon acknowledge everything. And the peer learns of our own
        envelopes by receiving them; if it gets a checkpoint instead, the session calls
        `acknowledge_all`.
        """
        if self._keeping_bytes is not None and self._keeping_bytes <= SMALL_BYTES:
            return []
        if advances(self._acknowledged_vector, vector).keys() <= {self._me}:
            return []
        return self.acknowledge_all(vector)

    def acknowledge_all(self, vector: Mapping[DeviceId, int]) -> list[Action]:
        """Tell the peer of every increase, including that of our own envelopes."""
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
        """Request storage of the queued frames, as many as fit in one transaction."""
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
        """Request storage of a part, together with the queued parts that follow it."""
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
    """Return how many bytes of the window a frame uses."""
    if isinstance(frame, CheckpointPart):
        return len(frame.part)
    return sum(map(len, frame.envelopes))
