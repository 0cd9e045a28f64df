"""What an end of a relay's connection does that keeps no rule."""

import asyncio
from collections.abc import Awaitable, Callable
from contextlib import suppress

import pytest

from crdt.keys.crypto import SigningKey
from tests.support.links.known_devices import HIGHER, LOWER
from tests.support.links.relay_visits import (
    MemorySocket,
    ModelPolicy,
    receive_visit,
    relay_pair,
    socket_pair,
    visited,
)
from tests.support.simulation.loop import simulate
from transport.dialing.reasons import RelayFailure
from transport.link import Link, LinkClosedError, LinkEnd
from transport.relay.failures import RelayError
from transport.relay.greeting import (
    MAX_VISIT_BYTES,
    RefusalCause,
    VisitRefused,
    read_answer,
)
from transport.relay.visiting import recover_over
from transport.streams.connection import SecureConnection

type Act = Callable[[MemorySocket], Awaitable[None]]


async def say_nothing(socket: MemorySocket) -> None:
    """Wait for the other end."""


async def shake_hands_only(socket: MemorySocket) -> None:
    """Open the connection, and want nothing."""
    await SecureConnection(socket, is_server=False).open()


async def speak_plainly(socket: MemorySocket) -> None:
    """Send what is not encrypted."""
    await socket.send(b"GET / HTTP/1.1\r\n\r\n")


async def send_crumbs(socket: MemorySocket) -> None:
    """Send the beginning of a handshake, and then no byte at all, for ever."""
    await socket.send(b"\x16\x03\x01")
    while True:
        await socket.send(b"")


async def want_too_much(socket: MemorySocket) -> None:
    """Announce a message that is larger than any visit."""
    connection = SecureConnection(socket, is_server=False)
    await connection.open()
    await connection.receive(MAX_VISIT_BYTES)
    await connection.send(bytes(MAX_VISIT_BYTES + 1))


@pytest.mark.parametrize(
    "act",
    [say_nothing, shake_hands_only, speak_plainly, send_crumbs, want_too_much],
)
def test_a_visitor_without_rules_is_sent_away(act: Act) -> None:
    """A relay closes the socket, whatever comes or does not come."""

    async def visit() -> None:
        here, there = socket_pair()
        async with asyncio.TaskGroup() as tasks:
            policy = ModelPolicy()
            receiving = tasks.create_task(receive_visit(there, policy.keys, policy))
            with suppress(ConnectionError):
                await act(here)
            assert await receiving is None
        assert there.is_closed

    simulate(visit())


async def test_a_malformed_visit_is_called_so() -> None:
    """A relay tells a visitor that it does not understand it."""

    async def babble(socket: MemorySocket) -> bytes:
        connection = SecureConnection(socket, is_server=False)
        await connection.open()
        await connection.receive(MAX_VISIT_BYTES)
        await connection.send(b"\xc1")
        return await connection.receive(MAX_VISIT_BYTES)

    answer = await visited(ModelPolicy(), babble)

    assert read_answer(answer) == VisitRefused(RefusalCause.MALFORMED)


@pytest.mark.parametrize(
    ("act", "failure"),
    [
        (say_nothing, RelayFailure.BROKE_OFF),
        (speak_plainly, RelayFailure.NOT_PROVED),
        (send_crumbs, RelayFailure.MALFORMED),
    ],
)
def test_a_device_leaves_what_is_no_relay(act: Act, failure: RelayFailure) -> None:
    """A visit ends by an error, whatever comes or does not come."""

    async def visit() -> RelayFailure:
        here, there = socket_pair()

        async def answer() -> None:
            with suppress(ConnectionError):
                await act(there)

        async with asyncio.TaskGroup() as tasks:
            tasks.create_task(answer())
            with pytest.raises(RelayError) as caught:
                await recover_over(here, SigningKey(bytes(32)))
        assert here.is_closed
        return caught.value.failure

    assert simulate(visit()) in {
        RelayFailure.BROKE_OFF,
        RelayFailure.NOT_PROVED,
        RelayFailure.MALFORMED,
    }


async def ended(link: Link) -> LinkEnd:
    """Wait for the end of a link; return why it is over."""
    with pytest.raises(LinkClosedError) as caught:
        await link.receive()
    return caught.value.end


async def test_changed_bytes_end_a_link() -> None:
    """Who carries the encrypted bytes can change one only if the link ends by it."""
    async with relay_pair(LOWER, HIGHER) as (device, relay, socket):
        socket.change = lambda message: message[:-1] + bytes([message[-1] ^ 1])
        await device.send(b"hello")

        assert await ended(relay) is LinkEnd.MISBEHAVED


async def test_a_cut_connection_is_lost() -> None:
    """A connection that ends without a word from the peer counts as lost."""
    async with relay_pair(LOWER, HIGHER) as (device, relay, socket):
        await socket.aclose()

        assert await ended(relay) is LinkEnd.LOST
        assert await ended(device) is LinkEnd.LOST
