"""The callbacks through which the device mesh notifies registered components."""

from collections.abc import Awaitable, Iterable

from crdt.ids import DeviceId
from transport.space_sync.frames import SideFrame


class MeshListener:
    """A component that observes the mesh, or sends its own frames on the connections.

    It overrides the methods that it needs. All are called on the event loop and must
    not block. A peer is always a device, never a relay.
    """

    def greeted(self, peer: DeviceId, /) -> None:
        """Handle a new connection to a device."""

    def greeting(self) -> Iterable[SideFrame]:
        """Return the frames to send on each new connection."""
        return ()

    def agreed(self, peer: DeviceId, /) -> None:
        """Called, repeatedly, once a connected device knows this one and
        is listening.
        """

    def receive(self, peer: DeviceId, frame: SideFrame, /) -> Awaitable[None] | None:
        """Handle a frame meant for this component; may return a background job."""

    def left(self, peer: DeviceId, /) -> None:
        """Handle the end of the last connection to a device."""

    def check_now(self) -> None:
        """Do any due work now, because the members or relays may have changed."""

    def pause(self, *, is_paused: bool) -> None:
        """Stop exchanging, or resume. Also called when the mesh begins."""

    def network_changed(self) -> None:
        """Note that this machine woke up or has other addresses."""

    def sync_now(self) -> None:
        """Retry pending work at once, at the person's request."""
