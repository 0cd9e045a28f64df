"""How a device reaches the others when it starts."""

import asyncio
from contextlib import suppress

from msgspec.structs import replace

from crdt.replica.replica import Replica
from crdt.store.settings import write_addresses
from daemon.sync.devices.mesh import Mesh
from daemon.sync.devices.space_view import read_start_state
from tests.support.links.devices import parts_of
from tests.support.replicas.replicas import START_MS, TEAM, identity, scratch_folder
from transport.addresses import Address
from transport.dialing.address_book import AddressBook


async def test_who_starts_dials_at_once() -> None:
    """No device waits for the others to dial first, whatever its id: it was off."""
    numbers = sorted(range(TEAM), key=lambda number: identity(number).device)
    was_dialled, has_hung_up = asyncio.Event(), asyncio.Event()

    async def hear(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        if await reader.read(1):
            was_dialled.set()
        # If this end closed first, the caller would connect again while the test ends.
        with suppress(ConnectionError):
            await reader.read()
        writer.close()
        has_hung_up.set()

    listening = await asyncio.start_server(hear, "127.0.0.1", 0)
    port = listening.sockets[0].getsockname()[1]
    book = AddressBook()
    book.learn(
        identity(numbers[0]).device, [Address.checked("127.0.0.1", port)], START_MS
    )

    def note_address(replica: Replica) -> None:
        known = book.stored(START_MS)
        replica.write_store(lambda aside: write_addresses(aside, known))

    with scratch_folder() as folder:
        async with parts_of(folder, numbers[-1], lambda _: None) as (_, parts):
            await parts.owner.run(note_address)
            standing = replace(parts.clocks, steady_ms=lambda: 0)
            start = await parts.owner.run(read_start_state)
            mesh = Mesh(replace(parts, clocks=standing), start)
            async with mesh, asyncio.timeout(60):
                await was_dialled.wait()
    await has_hung_up.wait()
    listening.close()
