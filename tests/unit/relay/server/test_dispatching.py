"""Visitors who reach different processes of a relay find each other."""

import asyncio
from collections.abc import AsyncIterator
from contextlib import AsyncExitStack, asynccontextmanager
from pathlib import Path

import pytest
from aiohttp import ClientSession

from crdt.keys.crypto import SigningKey
from relay.server.inner_links import INNER_PATH, inner_token, receive_process
from relay.server.relay_home import RelayHome
from relay.server.running import RelayOptions, serving_relay
from tests.support.links.known_devices import HIGHER, LOWER
from tests.support.links.relay_visits import RELAY_KEYS, SPACE, socket_pair
from tests.support.relay.postgres import run_sql
from tests.unit.relay.meetings.test_relay_meetings import Relay, failure_of
from transport.dialing.reasons import RelayFailure
from transport.relay.allowances import allowances_of
from transport.relay.box_frames import (
    NAME_BYTES,
    BoxChanged,
    RemoveItems,
    encode_box_frame,
)
from transport.relay.relay_address import RelayAddress, parse_relay_address
from transport.relay.visiting import enter_box, meet_members
from transport.relay.websocket import WebSocket
from transport.streams.connection import SecureConnection

BOX = SigningKey(b"b" * 32)


class Processes:
    """Two processes of a relay, and devices that attend meetings there."""

    def __init__(self, folder: Path, parts: AsyncExitStack) -> None:
        self.parts, self.devices = parts, Relay(parts)
        self.addresses: list[RelayAddress] = []
        self.allowance = allowances_of(RelayHome(folder).keys().signing_seed, SPACE)[0]

    def member(self, place: int, identity):
        """Enter the meeting of a circle at one of the processes."""
        address = self.addresses[place]
        return self.devices.attend(meet_members(address, self.allowance, BOX, identity))


@asynccontextmanager
async def processes(folder: Path, dsn: str) -> AsyncIterator[Processes]:
    """Run two processes with the same folder."""
    options = RelayOptions(folder, dsn, "127.0.0.1", 0, 2**30, is_behind_proxy=False)
    async with asyncio.timeout(60), AsyncExitStack() as parts:
        found = Processes(folder, parts)
        for _ in range(2):
            relay = await parts.enter_async_context(serving_relay(options))
            found.addresses.append(parse_relay_address(f"127.0.0.1:{relay.port}"))
        yield found


async def test_devices_meet_and_get_a_stream(tmp_path: Path, dsn: str) -> None:
    """One end of the stream comes to the process that does not expect it."""
    async with processes(tmp_path, dsn) as relay:
        await relay.member(0, LOWER)
        higher = await relay.member(1, HIGHER)
        assert higher.present == {LOWER.device}
        assert await higher.call(LOWER.device, "signal", b"abc") == b"cba"

        here = await higher.open_stream(LOWER.device, b"offer")
        relay.parts.push_async_callback(here.aclose)
        there, large = await relay.devices.streams.get(), bytes(range(256)) * 400
        await here.send(large)
        await there.send(b"and you")
        assert (await there.receive(), await here.receive()) == (large, b"and you")

        stranger = await WebSocket.connect(relay.addresses[1].pass_url)
        relay.parts.push_async_callback(stranger.aclose)
        await stranger.send(bytes(16))
        with pytest.raises(ConnectionError):
            await stranger.receive()


async def test_a_box_tells_of_changes_at_both(tmp_path: Path, dsn: str) -> None:
    """Whichever process the writer has reached."""
    async with processes(tmp_path, dsn) as relay:
        links = []
        for address in relay.addresses:
            links.append((await enter_box(address, relay.allowance, BOX)).link)
            relay.parts.push_async_callback(links[-1].aclose)
        for writer, reader in (links, reversed(links)):
            await writer.send(encode_box_frame(RemoveItems((bytes(NAME_BYTES),))))
            await writer.receive()
            assert await reader.receive() == encode_box_frame(BoxChanged())


async def test_a_holder_out_of_reach_is_told(
    tmp_path: Path, dsn: str, caplog: pytest.LogCaptureFixture
) -> None:
    """Both name the address of one: the visitor is refused, and not sent in circles."""
    async with processes(tmp_path, dsn) as relay:
        await relay.member(0, LOWER)
        wrong = relay.addresses[1].url.split("/")[2]
        await run_sql(dsn, f"UPDATE relay.process SET address = '{wrong}'")
        assert await failure_of(relay.member(1, HIGHER)) is RelayFailure.BUSY
    assert (
        f"the process at {wrong} did not accept a forwarded connection" in caplog.text
    )


async def test_only_a_process_of_the_relay_brings_visitors(
    tmp_path: Path, dsn: str
) -> None:
    """Other keys find no path. Who has found it, and returns our proof, is refused."""
    async with processes(tmp_path, dsn) as relay, ClientSession() as session:
        place = relay.addresses[0].url.split("/")[2]
        for token in (inner_token(RELAY_KEYS), "tür"):
            async with session.get(f"http://{place}{INNER_PATH}{token}") as answer:
                assert answer.status == 404

    here, there = socket_pair()
    receiving = asyncio.create_task(receive_process(RELAY_KEYS, there))
    connection = SecureConnection(here, is_server=False)
    await connection.open()
    await connection.send(await connection.receive(32))
    with pytest.raises(ConnectionError):
        await receiving
