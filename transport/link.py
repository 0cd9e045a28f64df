"""The interface of a link: an authenticated channel that carries frames to a peer.

Specification: docs/protocol/link.md. Rules of this file:

1. A link exists only after both devices have proved their identity to each other.
2. Frames of one kind, control or bulk, arrive whole and in the order they were sent.
   Control frames may overtake bulk frames.
3. A link that has ended never comes back. The last frames may not have arrived: only
   what the peer acknowledges, in frames of its own, has certainly arrived.
"""

from collections.abc import Callable
from enum import StrEnum
from typing import Final, Literal, Protocol

from crdt.errors import FractalityError
from crdt.ids import DeviceId

MAX_FRAME_BYTES: Final = 8 * 1024 * 1024
STALL_MS: Final = 60_000
"""A session reports a stall after this time without progress on pending work."""
GIVE_UP_MS: Final = 180_000
"""After this time without progress a session closes its link, to get a new one."""

type LinkKind = Literal["webrtc", "tcp", "relay"]
"""The transports, best first. `relay` is a link to a relay, or through one."""


class LinkEnd(StrEnum):
    """The reason why a link has ended."""

    CLOSED_HERE = "closed here"
    CLOSED_BY_PEER = "closed by the peer"
    SILENT = "the peer stopped answering"
    LOST = "the network connection was lost"
    MISBEHAVED = "the peer broke the rules of a link"


class UnconnectedError(Exception):
    """Connecting failed, or a device other than the expected peer answered."""


class LinkClosedError(FractalityError):
    """The link has ended; nothing more is sent or received on it."""

    def __init__(self, end: LinkEnd) -> None:
        super().__init__(f"The link to the device has ended: {end}.")
        self.end = end


class Link(Protocol):
    """An authenticated, ordered channel with flow control to one peer."""

    @property
    def peer(self) -> DeviceId:
        """The device at the other end, which has proved its identity."""

    @property
    def kind(self) -> LinkKind:
        """The kind of connection that carries the frames."""

    @property
    def rtt_ms(self) -> float | None:
        """The last measured round-trip time, None before the first measurement."""

    @property
    def bytes_out(self) -> int:
        """Bytes of frames sent so far."""

    @property
    def bytes_in(self) -> int:
        """Bytes of frames received so far."""

    @property
    def is_suspect(self) -> bool:
        """Whether the peer has missed several pings: prepare another link."""

    on_suspicion: Callable[[], None]
    """Called whenever `is_suspect` has changed."""

    async def send(self, frame: bytes, *, is_bulk: bool = False) -> None:
        """Wait for room, then send a frame of 1 byte to `MAX_FRAME_BYTES`.

        If this is cancelled, the peer receives the whole frame or nothing of it.
        Raises `LinkClosedError`.
        """

    def send_at_once(self, frame: bytes, *, is_bulk: bool = False) -> bool:
        """Send a short frame if nothing waits before it; return whether it did.

        This saves the turn of a task. If not, the caller uses `send`.
        """

    async def receive(self) -> bytes:
        """Wait for the next frame.

        Frames that arrived before the link ended are still returned. After them this
        raises `LinkClosedError`.
        """

    async def aclose(self) -> None:
        """End the link; tasks that wait on it get `LinkClosedError`."""


def check_frame(frame: bytes) -> None:
    """Raise `ValueError` unless a link can carry `frame`."""
    if not 1 <= len(frame) <= MAX_FRAME_BYTES:
        msg = f"a frame has 1 to {MAX_FRAME_BYTES} bytes, not {len(frame)}"
        raise ValueError(msg)
