"""Tells devices who edits which body on another one (the awareness of Yjs editors).

Rule: nothing of this is stored or sent again. A message that is too large or does not
decode is dropped: editors repeat theirs within seconds.
"""

from collections.abc import Callable, Sequence
from contextlib import suppress
from typing import Annotated, Final

import msgspec

from crdt.errors import PeerError, RefusedError
from crdt.ids import MAX_KEY_BYTES, DeviceId, NodeKey, check_key
from daemon.sync.connections.mesh_listener import MeshListener
from daemon.sync.live.bodies import LiveBodies
from transport.space_sync.frames import MAX_PRESENCE_BYTES, Presence, SideFrame


class BodyPresence(
    msgspec.Struct, frozen=True, array_like=True, forbid_unknown_fields=True
):
    """The awareness states of one body's editors, in the y-websocket format."""

    version: Annotated[int, msgspec.Meta(ge=1, le=1)]
    node: Annotated[str, msgspec.Meta(min_length=1, max_length=MAX_KEY_BYTES)]
    states: Annotated[bytes, msgspec.Meta(max_length=MAX_PRESENCE_BYTES)]


def presence_frame(node: NodeKey, states: bytes) -> Presence | None:
    """Return a frame that says who edits a body; None if it would be too large."""
    content = msgspec.msgpack.encode(BodyPresence(1, node, states))
    return Presence(content) if len(content) <= MAX_PRESENCE_BYTES else None


def presence_frames(live: LiveBodies) -> Sequence[Presence]:
    """Return presence frames of the local editors, for a newly connected device."""
    found = (presence_frame(node, states) for node, states in live.presences())
    return [each for each in found if each is not None]


def show_presence(
    live: LiveBodies, peer: DeviceId, presence: Presence, member: str | None = None
) -> None:
    """Show the editors here who edits a body on another device, and as which member."""
    with suppress(msgspec.DecodeError, UnicodeDecodeError, PeerError, RefusedError):
        told = _DECODER.decode(presence.content)
        live.receive_presences(check_key(told.node), told.states, peer, member)


class Presences(MeshListener):
    """Lets the editors here and those on linked devices see each other.

    In a shared space, `member_of` returns the member of a device.
    """

    def __init__(
        self,
        live: LiveBodies,
        member_of: Callable[[DeviceId], str | None] | None = None,
    ) -> None:
        self._live = live
        self._member_of = member_of

    def greeting(self) -> Sequence[Presence]:
        """Return the presence frames of the local editors."""
        return presence_frames(self._live)

    def receive(self, peer: DeviceId, frame: SideFrame, /) -> None:
        """Show another device's editor presences to the local editors."""
        if isinstance(frame, Presence):
            member = None if self._member_of is None else self._member_of(peer) or ""
            show_presence(self._live, peer, frame, member)

    def left(self, peer: DeviceId, /) -> None:
        """Show that the editors of a device are gone."""
        self._live.remove_source(peer)


_DECODER: Final = msgspec.msgpack.Decoder(BodyPresence)
