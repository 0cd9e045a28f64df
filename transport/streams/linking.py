"""Connects two devices over a TCP or relayed stream, where WebRTC fails.

Specification: docs/protocol/signalling.md, "Connections over a stream".

1. A stream begins with a fully verified offer, so strangers get no handshake.
2. Both ends sign the TLS exporter value, so an intermediary can neither read the stream
   nor take part in it.
"""

import asyncio
from collections.abc import Awaitable, Callable
from typing import TYPE_CHECKING, Final

from crdt.errors import PeerError
from crdt.ids import DeviceId
from transport.link import Link, LinkKind
from transport.links.description import Description
from transport.links.signalling import BindRole, LinkTranscript, SignallingMember
from transport.links.switchboard import BIND_SECONDS, Switchboard

if TYPE_CHECKING:
    from transport.streams.connection import MessageSocket

_SIGNATURE_BYTES: Final = 64
_NO_ANSWER: Final = bytes(32)
"""The answer hash in a stream's `LinkTranscript`: a stream's offer gets no answer."""
_NO_WEBRTC: Final = Description("none", "0" * 22, bytes(32), ())

type OpenStream = Callable[[bytes], Awaitable["MessageSocket | None"]]
"""Sends a sealed offer; returns the stream if the peer accepts it."""
type TakeStream = Callable[["MessageSocket", LinkKind], Awaitable[bool]]
"""Makes a link of a stream, or closes it; returns whether there is a link."""


async def dial_stream(
    switchboard: Switchboard, peer: DeviceId, open_stream: OpenStream, kind: LinkKind
) -> Link | None:
    """Return a link to `peer` over a stream, None if none came about."""
    member, offer = switchboard.offer(peer, _NO_WEBRTC)
    socket = await open_stream(offer.encoded)
    if socket is None:
        return None
    return await _bind(
        switchboard, socket, kind, (member, offer.hash), BindRole.OFFERER
    )


def accept_stream(switchboard: Switchboard, sealed: bytes) -> TakeStream | None:
    """Check a sealed offer; return the handler for its stream, or None to ignore it."""
    offer = switchboard.admit(sealed) if switchboard.takes_streams else None
    if offer is None:
        return None

    async def take(socket: MessageSocket, kind: LinkKind) -> bool:
        role = BindRole.ANSWERER
        link = await _bind(switchboard, socket, kind, (offer.sender, offer.hash), role)
        return link is not None and await switchboard.hand_in(link)

    return take


async def _bind(
    switchboard: Switchboard,
    socket: MessageSocket,
    kind: LinkKind,
    offered: tuple[SignallingMember, bytes],
    role: BindRole,
) -> Link | None:
    """Run TLS and mutual authentication; on failure, close the socket and return None.
    `offered` is the peer and the hash of the offer.
    """
    peer, offer_hash = offered
    try:
        async with asyncio.timeout(BIND_SECONDS):
            await asyncio.shield(switchboard.prepare())  # it loads OpenSSL in a thread
            from transport.streams.connection import SecureConnection
            from transport.streams.wire import open_link

            connection = SecureConnection(socket, is_server=role is BindRole.ANSWERER)
            transcript = LinkTranscript(offer_hash, _NO_ANSWER, await connection.open())
            await connection.send(transcript.sign(switchboard.me, role))
            theirs = await connection.receive(_SIGNATURE_BYTES)
        transcript.verify(peer, BindRole(1 - role), theirs)
        switchboard.member(peer.device)  # it may have been removed meanwhile
    except BaseException as error:
        await socket.aclose()
        if isinstance(error, OSError | PeerError):  # a TimeoutError is an OSError
            return None
        raise
    return open_link(connection, peer.device, kind)
