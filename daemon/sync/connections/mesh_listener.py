"""Names what the mesh of a person's devices tells the parts that registered."""

from collections.abc import Awaitable, Iterable

from crdt.ids import DeviceId
from transport.space_sync.frames import SideFrame


class MeshListener:
    """Follows the mesh, or speaks on its links beside the graph.

    A part overrides what concerns it. All is called on the event loop and must not
    wait. A peer is always a device, never a relay.
    """

    def greeted(self, peer: DeviceId, /) -> None:
        """Note a new link with a device."""

    def greeting(self) -> Iterable[SideFrame]:
        """Return what to tell a device on a new link."""
        return ()

    def agreed(self, peer: DeviceId, /) -> None:
        """Note that a linked device knows this one, and listens. Called repeatedly."""

    def receive(self, peer: DeviceId, frame: SideFrame, /) -> Awaitable[None] | None:
        """Handle a frame if it is of this part; may return a job for the background."""

    def left(self, peer: DeviceId, /) -> None:
        """Note that there is no link with a device any more."""

    def check_now(self) -> None:
        """Do at once what is due: there may be other members or relays."""

    def pause(self, *, is_paused: bool) -> None:
        """Stop exchanging, or resume. Also called when the mesh begins."""

    def network_changed(self) -> None:
        """Note that this machine woke up or has other addresses."""

    def sync_now(self) -> None:
        """Try at once what waits for another try: the person asks for it."""
