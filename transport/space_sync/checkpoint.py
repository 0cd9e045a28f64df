"""The state of a checkpoint that is sent to the peer: offer, acceptance, parts.

Specification: docs/protocol/sync.md. A device receives only one checkpoint at a time.
So the sender first offers it, and sends it when the peer accepts.
"""

from collections import deque

import msgspec

from crdt.ids import DeviceId
from transport.space_sync.actions import (
    Action,
    Checkpoint,
    CheckpointProgress,
    LoadCheckpointPart,
    LoadedPart,
    Report,
    Send,
)
from transport.space_sync.frames import CheckpointPart


class OutgoingCheckpoint(msgspec.Struct, eq=False):
    """One checkpoint, from its offer to the acknowledgement of its last part."""

    pruned: tuple[DeviceId, int] | None
    """The device and the number up to which its envelopes are pruned here.
    None if the checkpoint is offered because the peer lacks many envelopes."""
    is_wanted: bool = False
    """Whether the peer asked for it, or it replaces erased content there."""
    is_accepted: bool = False
    _checkpoint: Checkpoint | None = None
    _total: int = 0
    """The number of parts, as reported with the last loaded part."""
    _next_part: int = 0
    _is_loading_part: bool = False
    _waiting: CheckpointPart | None = None
    """A part that was loaded, and waits for room in the window."""
    _ends: deque[int] = msgspec.field(default_factory=deque)
    """Where each part in flight ends, counted in all bytes sent in the session."""
    _durable_parts: int = 0

    @property
    def is_loading(self) -> bool:
        """Whether this waits for the local store."""
        is_writing = self._checkpoint is None
        return self.is_accepted and (is_writing or self._is_loading_part)

    @property
    def waiting_bytes(self) -> int:
        """The size of the part that waits for room in the window; 0 if none does."""
        return 0 if self._waiting is None else len(self._waiting.part)

    def written(self, checkpoint: Checkpoint) -> None:
        """Note that the parts of the checkpoint can be loaded."""
        first = min(checkpoint.first_part, checkpoint.total - 1)
        self._checkpoint, self._total = checkpoint, checkpoint.total
        self._next_part = self._durable_parts = first

    def next_load(self) -> list[Action]:
        """Return the action that loads the next part, if there is one to load."""
        checkpoint = self._checkpoint
        if checkpoint is None or self._is_loading_part:
            return []
        if self._next_part >= self._total:
            return []
        self._is_loading_part = True
        return [LoadCheckpointPart(checkpoint.id, self._next_part)]

    def loaded(self, index: int, loaded: LoadedPart) -> None:
        """Keep a loaded part until `send_waiting`."""
        if self._checkpoint is None:
            return
        self._is_loading_part = False
        self._next_part, self._total = index + 1, loaded.total
        self._waiting = CheckpointPart(
            self._checkpoint.id, index, loaded.total, loaded.part
        )

    def send_waiting(self, end: int) -> list[Action]:
        """Send the loaded part, if any. `end` counts all bytes sent up to its end."""
        frame, self._waiting = self._waiting, None
        if frame is None:
            return []
        self._ends.append(end)
        return [Send(frame, is_bulk=True)]

    def acknowledged(self, through: int) -> list[Action]:
        """Report the durable parts, now that `through` bytes are acknowledged."""
        before = self._durable_parts
        while self._ends and self._ends[0] <= through:
            self._ends.popleft()
            self._durable_parts += 1
        if self._checkpoint is None or self._durable_parts == before:
            return []
        news = CheckpointProgress(self._durable_parts, self._total, is_incoming=False)
        return [Report(news)]

    @property
    def is_over(self) -> bool:
        """Whether the peer has stored all parts durably."""
        return self._checkpoint is not None and self._durable_parts == self._total
