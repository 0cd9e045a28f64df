"""Receives items from the peer: flow control, storing, acknowledgements.

Specification: docs/protocol/circle-sync.md.
"""

from collections import Counter
from typing import Final

from crdt.circle_records.items import ItemKind
from transport.circle_sync.actions import CircleAction, CircleEnd, Keep, Send
from transport.circle_sync.frames import Acknowledge, Give
from transport.circle_sync.sending import WINDOW_BYTES

MAX_USELESS_BYTES: Final = 16 * 1024 * 1024
USELESS_FRAME_BYTES: Final = 4096


class Receiver:
    """The receiving half of a session."""

    def __init__(self) -> None:
        self.refusals: Final[Counter[ItemKind]] = Counter()
        """Per set, how many items this device has refused."""
        self.received: Final[Counter[ItemKind]] = Counter()
        """Per set, how many payloads the peer has sent."""
        self._waiting: Final[Counter[ItemKind]] = Counter()
        self._waiting_bytes = 0
        self._received_bytes = 0
        self._useless_bytes = 0

    def waiting(self, kind: ItemKind) -> int:
        """Return how many payloads of a set wait to be stored."""
        return self._waiting[kind]

    def answer_hello(self) -> Send:
        return Send(Acknowledge(0, 0))

    def receive(
        self, frame: Give, *, is_paused: bool
    ) -> list[CircleAction] | CircleEnd:
        """Store a payload. While one side is paused, refuse it instead."""
        size = len(frame.payload)
        self._waiting_bytes += size
        if self._waiting_bytes > WINDOW_BYTES:
            return CircleEnd.FLOODED
        self._waiting[frame.kind] += 1
        self.received[frame.kind] += 1
        if is_paused:
            return self.kept(frame.kind, size, new=0, refused=1)
        return [Keep(frame.kind, frame.payload)]

    def kept(
        self, kind: ItemKind, size: int, *, new: int, refused: int
    ) -> list[CircleAction] | CircleEnd:
        """Acknowledge a processed payload of `size` bytes, given its counts of `new`
        and `refused` items. End the session after too many bytes with nothing new.
        """
        self._waiting[kind] -= 1
        self._waiting_bytes -= size
        self._received_bytes += size
        self.refusals[kind] += refused
        self._useless_bytes += max(size, USELESS_FRAME_BYTES)
        if new:
            self._useless_bytes = 0
        if self._useless_bytes > MAX_USELESS_BYTES:
            return CircleEnd.USELESS
        return [Send(Acknowledge(self._received_bytes, self.refusals.total()))]
