"""Answers devices that dial this one: at a relay, or for a link over TCP."""

import asyncio
from collections.abc import Callable, Iterable
from functools import partial

from crdt.ids import DeviceId
from daemon.sync.connections.calling import SIGNAL
from transport.dialing.endpoint import Stream
from transport.links.switchboard import Switchboard
from transport.relay.meeting import Attendee
from transport.streams.linking import accept_stream
from transport.streams.tcp import TcpSocket


def attendee_of(
    switchboard: Switchboard, changed: Callable[[frozenset[DeviceId]], None]
) -> Attendee:
    """Return an `Attendee` that answers the offers received at a rendezvous."""

    async def answer(name: str, body: bytes) -> bytes | None:
        return await switchboard.answer(body) if name == SIGNAL else None

    return Attendee(answer, partial(accept_stream, switchboard), changed)


def link_stream(switchboards: Iterable[Switchboard], offer: bytes) -> Stream | None:
    """Return a handler that turns a TCP connection into a `Link`; None unless the offer
    is from a member.
    """
    accepted = (accept_stream(each, offer) for each in switchboards)
    take = next(filter(None, accepted), None)
    if take is None:
        return None

    async def use(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        socket = TcpSocket(reader, writer)
        if await take(socket, "tcp"):
            await socket.is_closed.wait()

    return use
