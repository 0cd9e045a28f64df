"""Sends envelopes to the peer: in order, fair between authors, with flow control.

This is a state machine without I/O: its methods return actions. If the peer needs
envelopes that were pruned, or is far behind, it is offered a checkpoint instead.

Specification: docs/protocol/sync.md. Rules of this file:

1. The envelopes of each device are sent in sequence order.
2. All unacknowledged envelopes of a device use the same channel of the link, because
   the control and bulk channels may overtake each other. Nothing is sent on the bulk
   channel before the peer has our Hello.
3. At most `WINDOW_BYTES` are unacknowledged, or a single larger envelope or part.
4. Envelopes of other devices are forwarded only after a short delay. Their author
   usually sends them to the peer directly, so that its acknowledgement is already on
   the way.
"""

from collections import deque
from collections.abc import Iterable, Mapping, Sequence
from typing import Final

import msgspec

from crdt.ids import DeviceId
from crdt.vectors import advances, count_missing, round_robin
from transport.space_sync.actions import (
    Action,
    Checkpoint,
    EndCause,
    Load,
    LoadedPart,
    Send,
    WriteCheckpoint,
)
from transport.space_sync.checkpoint import OutgoingCheckpoint
from transport.space_sync.frames import (
    MAX_DEVICES,
    MAX_ENVELOPES,
    Acknowledge,
    CheckpointOffer,
    Envelopes,
    PartialCheckpoint,
    RefusalCode,
)

WINDOW_BYTES: Final = 4 * 1024 * 1024
LOAD_BYTES: Final = 256 * 1024
SMALL_BYTES: Final = 16 * 1024
FORWARD_DELAY_MS: Final = 30
MANY_ENVELOPES: Final = 256
"""A new peer that lacks more envelopes than this gets a checkpoint instead.

For a peer that already has some of ours, this is only the lower bound.
"""
MAX_REWINDS: Final = 8
RETRY_MS: Final = 10_000
"""The delay before resending envelopes that were refused as a gap too often."""
MAX_CHECKPOINTS: Final = 3
WANTED_MS: Final = 300_000
"""A peer may ask for a checkpoint at most this often."""


class _Batch(msgspec.Struct):
    """Envelopes that were loaded, and wait for room in the window."""

    device: DeviceId
    first: int
    envelopes: deque[bytes]


class Sender:
    """The sending half of a session."""

    held: dict[DeviceId, int]
    """Per device, how many of its envelopes are stored here durably."""
    has_checkpoint: bool
    """Whether this side can provide a checkpoint."""
    checkpoint_worth: int | None
    """How many of our envelopes cost as much as a checkpoint; None: send envelopes."""
    may_send: bool
    """Whether the peer may be sent envelopes at present."""
    may_use_bulk: bool
    """Whether the peer has our Hello, so that bulk frames cannot overtake it."""

    def __init__(
        self,
        me: DeviceId,
        peer: DeviceId,
        held: Mapping[DeviceId, int],
        *,
        forwards_at_once: bool = False,
    ) -> None:
        self._me = me
        self._forwards_at_once = forwards_at_once
        self._peer = peer
        self.held = dict(held)
        self.has_checkpoint = True
        self.checkpoint_worth = None
        self.held_by_peer: dict[DeviceId, int] = {}
        """Per device, how many of its envelopes the peer has acknowledged."""
        self.partial: PartialCheckpoint | None = None
        """An interrupted checkpoint that the peer has stored in part."""
        self.may_send = False
        self.may_use_bulk = False
        self.blocked: dict[DeviceId, RefusalCode] = {}
        """Devices whose envelopes the peer refuses for now, and why."""
        self.sent_bytes = 0
        self.acknowledged_bytes = 0
        self._sent: dict[DeviceId, int] = {}
        self._is_on_bulk: dict[DeviceId, bool] = {}
        self._refusable = 0
        self._rewinds: dict[DeviceId, int] = {}
        self._forward_at_ms: dict[DeviceId, int] = {}
        self._retry_at_ms: dict[DeviceId, int] = {}
        self._batch: _Batch | None = None
        self._loading: DeviceId | None = None
        self._last_loaded: DeviceId | None = None
        self._newest: deque[DeviceId] = deque()
        """Devices whose newest envelope is resent, so that the peer detects a fork."""
        self._is_loading_newest = False
        self._outgoing: OutgoingCheckpoint | None = None
        self._checkpoints = 0
        self._wanted_ms: int | None = None
        """When the peer last asked for a checkpoint."""

    @property
    def in_flight_bytes(self) -> int:
        """Bytes that were sent and are not acknowledged."""
        return self.sent_bytes - self.acknowledged_bytes

    @property
    def is_loading(self) -> bool:
        """Whether a read from the local store is in progress."""
        outgoing = self._outgoing
        is_loading = outgoing is not None and outgoing.is_loading
        return is_loading or self._loading is not None

    @property
    def is_idle(self) -> bool:
        """Whether nothing is in flight, so that others may use the bulk channel."""
        is_busy = self.is_loading or self.in_flight_bytes or self._batch is not None
        return self.may_use_bulk and self._outgoing is None and not is_busy

    @property
    def is_giving_checkpoint(self) -> bool:
        """Whether a checkpoint is offered or being sent; envelopes wait meanwhile."""
        return self._outgoing is not None

    @property
    def is_offering(self) -> bool:
        """Whether a checkpoint was offered and the peer has not accepted it yet."""
        return self._outgoing is not None and not self._outgoing.is_accepted

    @property
    def lacking(self) -> int:
        """How many of our envelopes the peer has not acknowledged."""
        return count_missing(self.held_by_peer, self.held)

    @property
    def due_ms(self) -> int | None:
        """When the next envelope of another device may be forwarded."""
        return min(self._forward_at_ms.values(), default=None)

    def queue_new(
        self, device: DeviceId, sequence: int, envelope: bytes, now_ms: int
    ) -> list[Action]:
        """Handle a new envelope: send our own at once, and forward others later."""
        is_next = self._sent_up_to(device) == sequence - 1
        self.held[device] = max(self.held.get(device, 0), sequence)
        if device != self._me and not self._forwards_at_once:
            if is_next:
                self._forward_at_ms.setdefault(device, now_ms + FORWARD_DELAY_MS)
            return []
        is_free = self._batch is None and self._outgoing is None
        if not (is_next and is_free and self._is_open_for(device)):
            return []
        batch = _Batch(device, sequence, deque([envelope]))
        return self._send_batch(batch)

    def update_held(self, vector: Mapping[DeviceId, int]) -> None:
        """Note which envelopes are stored here now."""
        self.held.update(advances(self.held, vector))

    def forget(self, chainless: Iterable[DeviceId]) -> None:
        """Drop the vector entries of devices whose envelopes no longer count."""
        for device in chainless:
            self.held.pop(device, None)
            self.held_by_peer.pop(device, None)
            while device in self._newest:
                self._newest.remove(device)

    def pump(self, now_ms: int) -> list[Action]:
        """Return the actions that are possible now: frames to send, and loads."""
        for device, not_before_ms in list(self._forward_at_ms.items()):
            if not_before_ms <= now_ms:
                del self._forward_at_ms[device]
        self._retry(now_ms)
        if not self.may_send:
            return []
        if self._outgoing is None and self._is_far_behind():
            return self._offer(None)
        if self._outgoing is not None and self._is_needed(self._outgoing):
            return self._pump_checkpoint(self._outgoing) if self.may_use_bulk else []
        self._outgoing = None
        actions: list[Action] = []
        if self._batch is not None:
            actions = self._send_batch(self._batch)
            self._batch = self._batch if self._batch.envelopes else None
        if self._batch is None and self._loading is None and self._has_room(1):
            if self._newest:
                self._is_loading_newest = True
                self._loading = self._newest.popleft()
                return [*actions, Load(self._loading, self.held[self._loading] - 1, 1)]
            chosen = self._next_device()
            if chosen is not None:
                self._last_loaded = self._loading = chosen
                actions.append(Load(chosen, self._sent_up_to(chosen), LOAD_BYTES))
        return actions

    def _pump_checkpoint(self, outgoing: OutgoingCheckpoint) -> list[Action]:
        """Send the loaded part once the window has room for it, and load the next."""
        size = outgoing.waiting_bytes
        if not self._has_room(size):
            return []
        self.sent_bytes += size
        return [*outgoing.send_waiting(self.sent_bytes), *outgoing.next_load()]

    def _retry(self, now_ms: int) -> None:
        """Unblock the devices that have been blocked by a gap for `RETRY_MS`."""
        for device, refusal in list(self.blocked.items()):
            if refusal is not RefusalCode.GAP:
                continue
            if self._retry_at_ms.setdefault(device, now_ms + RETRY_MS) <= now_ms:
                del self._retry_at_ms[device], self.blocked[device]

    def loaded(
        self, device: DeviceId, after: int, envelopes: Sequence[bytes]
    ) -> list[Action]:
        """Handle loaded envelopes. If they were pruned, offer a checkpoint."""
        self._loading = None
        if self._is_loading_newest:
            self._is_loading_newest = False
            return self._send_newest(envelopes[0]) if envelopes else []
        through = self._sent_up_to(device)
        if envelopes:
            if after <= through:
                rest = deque(envelopes[through - after :])
                self._batch = _Batch(device, through + 1, rest) if rest else None
            return []
        # A checkpoint may have started during the load, and the parts of two
        # checkpoints must not mix.
        if through > after or not self.may_send or self._outgoing is not None:
            return []
        if self._checkpoints == MAX_CHECKPOINTS or not self.has_checkpoint:
            self._rewinds[device] = MAX_REWINDS + 1
            self.blocked[device] = RefusalCode.GAP
            return []
        return self._offer((device, through))

    def queue_newest(self, devices: Iterable[DeviceId]) -> None:
        """Resend the newest envelope of these devices, for the peer to compare.

        Call this when a fork is suspected, for example when the vectors are equal but
        the digests differ. A replica that sees two envelopes with the same number keeps
        them as proof.
        """
        self._newest.extend(each for each in sorted(devices) if self.held.get(each))

    def acknowledged(self, frame: Acknowledge) -> EndCause | None:
        """Record an acknowledgement; return a cause to end if it is invalid."""
        if not self.acknowledged_bytes <= frame.received <= self.sent_bytes:
            return EndCause.OVERACKNOWLEDGED
        if any(
            count < self.held_by_peer.get(device, 0)
            # The peer's own envelopes can overtake its acknowledgements, so its own
            # entry may appear to go backwards.
            for device, count in frame.vector.items()
            if device != self._peer
        ):
            return EndCause.RETREATED
        self.acknowledged_bytes = frame.received
        return self.note_peer_holds(frame.vector)

    def note_peer_holds(self, vector: Mapping[DeviceId, int]) -> EndCause | None:
        """Record the peer's vector; return a cause to end if it is too large."""
        news = advances(self.held_by_peer, vector)
        for device in news:
            self._rewinds.pop(device, None)
            self.blocked.pop(device, None)
        self.held_by_peer.update(news)
        for device in list(self._forward_at_ms):
            if self.held_by_peer.get(device, 0) >= self.held.get(device, 0):
                del self._forward_at_ms[device]
        return (
            EndCause.TOO_MANY_DEVICES if len(self.held_by_peer) > MAX_DEVICES else None
        )

    def report_checkpoint(self) -> list[Action]:
        """Report which parts of the checkpoint the peer has stored durably.

        After the last part, envelopes resume from the peer's acknowledged vector.
        """
        if self._outgoing is None:
            return []
        actions = self._outgoing.acknowledged(self.acknowledged_bytes)
        if self._outgoing.is_over:
            self._outgoing = None
        return actions

    def refused(
        self, device: DeviceId, sequence: int, refusal: RefusalCode
    ) -> EndCause | None:
        """Handle a refusal: rewind to the last envelope that the peer has."""
        if not self._refusable:
            return EndCause.OVERACKNOWLEDGED
        self._refusable -= 1
        if sequence > self._sent.get(device, 0):
            return None  # an earlier refusal has already rewound past it
        self._sent.pop(device, None)
        if self._batch is not None and self._batch.device == device:
            self._batch = None
        rewinds = self._rewinds[device] = self._rewinds.get(device, 0) + 1
        if refusal is not RefusalCode.GAP or rewinds > MAX_REWINDS:
            self.blocked[device] = refusal
        return None

    def unblock(self) -> None:
        """Allow refused envelopes to be resent, because a roster has changed."""
        self.blocked = {
            device: refusal
            for device, refusal in self.blocked.items()
            if refusal is RefusalCode.FORK or self._rewinds.get(device, 0) > MAX_REWINDS
        }

    def checkpoint_wanted(self, now_ms: int) -> list[Action]:
        """Offer a checkpoint that the peer asked for, at most every `WANTED_MS`."""
        is_soon = self._wanted_ms is not None and now_ms - self._wanted_ms < WANTED_MS
        if self._outgoing is not None or is_soon:
            return []
        self._wanted_ms = now_ms
        return self.offer_checkpoint()

    def offer_checkpoint(self) -> list[Action]:
        """Offer a checkpoint regardless of what the peer lacks, unless one runs."""
        if self._outgoing is not None or not self.has_checkpoint:
            return []
        self._outgoing = OutgoingCheckpoint(None, is_wanted=True)
        return [Send(CheckpointOffer())]

    def checkpoint_accepted(self) -> list[Action]:
        """Start the checkpoint that the peer has accepted.

        The offer may have become obsolete meanwhile. The checkpoint is sent anyway,
        because the peer now accepts no other; but at most `MAX_CHECKPOINTS` times.
        """
        if not self.is_offering and self._outgoing is not None:
            return []
        self._outgoing = self._outgoing or OutgoingCheckpoint(None)
        if not self._outgoing.is_wanted:
            if self._checkpoints == MAX_CHECKPOINTS:
                return []
            self._checkpoints += 1
        self._outgoing.is_accepted = True
        return [WriteCheckpoint(self.partial)]

    def checkpoint_written(self, checkpoint: Checkpoint) -> None:
        """Note that the parts of the checkpoint can be loaded."""
        if self._outgoing is not None:
            self._outgoing.written(checkpoint)

    def checkpoint_part_loaded(self, index: int, loaded: LoadedPart) -> list[Action]:
        """Send a part of the checkpoint, or keep it until the window has room."""
        if self._outgoing is None:
            return []
        self._outgoing.loaded(index, loaded)
        return self._pump_checkpoint(self._outgoing) if self.may_send else []

    def _is_far_behind(self) -> bool:
        """Whether the peer lacks so much that a checkpoint is cheaper."""
        if not self.has_checkpoint or self._checkpoints or self.in_flight_bytes:
            return False
        holds_of_others = any(
            self.held_by_peer.get(device)
            for device in self.held
            if device != self._peer
        )
        if holds_of_others:
            return self._was_far_away()
        return self.lacking > MANY_ENVELOPES

    def _was_far_away(self) -> bool:
        """Whether a checkpoint is cheaper for a peer that has an older graph.

        A checkpoint is signed only by this device. So it may replace only this device's
        own envelopes; otherwise the peer would have to trust us for what others wrote.
        """
        if self.checkpoint_worth is None:
            return False
        authors = advances(self.held_by_peer, self.held).keys()
        least = max(
            MANY_ENVELOPES,
            self.checkpoint_worth,
            count_missing(self.held, self.held_by_peer),
        )
        return authors == {self._me} and self.lacking > least

    def _offer(self, pruned: tuple[DeviceId, int] | None) -> list[Action]:
        self._outgoing = OutgoingCheckpoint(pruned)
        return [Send(CheckpointOffer())]

    def _is_needed(self, outgoing: OutgoingCheckpoint) -> bool:
        """Whether the peer still needs the checkpoint; others may have helped it."""
        if outgoing.is_accepted or outgoing.is_wanted:
            return True
        if outgoing.pruned is None:
            return self._is_far_behind()
        device, through = outgoing.pruned
        return self._sent_up_to(device) == through

    def _next_device(self) -> DeviceId | None:
        """Return the device whose envelopes are loaded next, in round-robin order."""
        sent, there = self._sent.get, self.held_by_peer.get
        unsent = {
            device: count
            for device, count in self.held.items()
            if sent(device, 0) < count and there(device, 0) < count
        }
        for device, _ in round_robin(unsent, self._last_loaded):
            if device not in self._forward_at_ms and self._is_open_for(device):
                return device
        return None

    def _is_open_for(self, device: DeviceId) -> bool:
        return self.may_send and device not in self.blocked

    def _sent_up_to(self, device: DeviceId) -> int:
        """Return the highest sequence of a device that the peer has or was sent."""
        return max(self._sent.get(device, 0), self.held_by_peer.get(device, 0))

    def _has_room(self, size: int) -> bool:
        in_flight = self.in_flight_bytes
        return in_flight == 0 or in_flight + size <= WINDOW_BYTES

    def _send_batch(self, batch: _Batch) -> list[Action]:
        """Send as many envelopes of a batch as fit, and remove them from it."""
        through = self._sent_up_to(batch.device)
        while batch.envelopes and batch.first <= through:
            batch.envelopes.popleft()
            batch.first += 1
        if batch.first > through + 1 or not self._is_open_for(batch.device):
            batch.envelopes.clear()
        is_in_flight = self._sent.get(batch.device, 0) > self.held_by_peer.get(
            batch.device, 0
        )
        size = sum(map(len, batch.envelopes))
        is_bulk = self._is_on_bulk[batch.device] if is_in_flight else size > SMALL_BYTES
        if is_bulk and not self.may_use_bulk:
            return []
        return self._send_front(batch, is_bulk=is_bulk)

    def _send_newest(self, envelope: bytes) -> list[Action]:
        is_bulk = len(envelope) > SMALL_BYTES
        if not self._has_room(len(envelope)) or (is_bulk and not self.may_use_bulk):
            return []
        self.sent_bytes += len(envelope)
        self._refusable += 1
        return [Send(Envelopes((envelope,)), is_bulk=is_bulk)]

    def _send_front(self, batch: _Batch, *, is_bulk: bool) -> list[Action]:
        taken: list[bytes] = []
        size = 0
        while batch.envelopes and len(taken) < MAX_ENVELOPES:
            grown = size + len(batch.envelopes[0])
            if not self._has_room(grown) or (taken and grown > WINDOW_BYTES):
                break
            if not is_bulk and grown > SMALL_BYTES:
                break
            taken.append(batch.envelopes.popleft())
            size = grown
        if not taken:
            return []
        self._is_on_bulk[batch.device] = is_bulk
        batch.first += len(taken)
        self._sent[batch.device] = batch.first - 1
        self.sent_bytes += size
        self._refusable += len(taken)
        return [Send(Envelopes(tuple(taken)), is_bulk=is_bulk)]
