"""Reads one phone's outbox at a relay, and accepts its relayed connections.

Specification: docs/protocol/phone.md. Rule: the relay is not trusted. On its next
connection, the phone resends any entry that the relay altered or lost.
"""

import asyncio
import logging
from collections.abc import Awaitable, Callable
from contextlib import AbstractAsyncContextManager, aclosing, suppress
from typing import Final

import msgspec
from aiohttp import ClientSession

from crdt.circle_records.box_keys import BoxKeys
from crdt.errors import MalformedError, PeerError
from crdt.store.phones import Phone
from daemon.access.phone_server.outbox import MAX_ENTRY_BYTES, claimed_space
from daemon.access.phone_server.tunnel import hand_in, offer
from daemon.sync.store_and_forward.box_client import (
    BoxClient,
    BoxView,
    ReachBox,
    entered,
)
from transport.phones.sealing import open_item
from transport.rate_limit import TokenBucket
from transport.relay.failures import RelayError
from transport.relay.relay_address import RelayAddress
from transport.relay.websocket import WebSocket
from transport.streams.connection import MessageSocket

logger = logging.getLogger(__name__)
MAX_CALLS: Final = 8
"""Concurrent connections through one relay; one more may begin each second."""


class PhoneRelayBox(msgspec.Struct, frozen=True):
    """A phone's mailbox at a relay."""

    phone: Phone
    address: RelayAddress
    allowance: bytes
    keys: BoxKeys
    reach: ReachBox
    steady_ms: Callable[[], int]

    async def attend(
        self,
        api: AbstractAsyncContextManager[ClientSession],
        serve: Callable[[MessageSocket], Awaitable[None]],
    ) -> None:
        """Submit the mailbox's entries to `api` and pass relayed connections to
        `serve`, until a `FractalityError` occurs.
        """
        changed, view, calls = asyncio.Event(), BoxView(), set[asyncio.Task[None]]()

        bucket = TokenBucket(MAX_CALLS, 1, self.steady_ms())

        def answer(number: bytes) -> None:
            if len(calls) < MAX_CALLS and bucket.take(self.steady_ms()):
                calls.add(task := asyncio.create_task(self._pass(number, serve)))
                task.add_done_callback(calls.discard)

        try:
            async with (
                api as session,
                entered(self.reach, self, self.keys, changed, is_own=True) as box,
            ):
                box.on_call = answer
                await box.reserve_room(())
                while True:
                    changed.clear()
                    await box.list(view)
                    await self._submit_entries(box, view, session)
                    await changed.wait()
        finally:
            for task in calls:
                task.cancel()
            await asyncio.gather(*calls, return_exceptions=True)

    async def close(self, beside: BoxKeys) -> None:
        """Have the relay empty the mailbox and refuse its phone. The request must come
        from another mailbox, `beside`.
        """
        async with entered(
            self.reach, self, beside, asyncio.Event(), is_own=True
        ) as box:
            await box.reserve_room([self.keys.signing_key().public_key])

    async def _pass(
        self, number: bytes, serve: Callable[[MessageSocket], Awaitable[None]]
    ) -> None:
        with suppress(RelayError, ConnectionError):
            async with aclosing(
                await WebSocket.connect(self.address.pass_url)
            ) as socket:
                await socket.send(number)
                await serve(socket)

    async def _submit_entries(
        self, box: BoxClient, view: BoxView, api: ClientSession
    ) -> None:
        """Submit complete outbox entries in order, and remove them from the mailbox.

        An entry for a shared space is tried only once, so it never blocks the others.
        """
        entries: dict[int, list[bytes]] = {}
        for name in sorted(view.names):  # entry number, part index, part count
            entries.setdefault(int.from_bytes(name[:8]), []).append(name)
        taken = await hand_in(api, None) if entries else 0
        for number, names in entries.items():
            try:
                if number > taken:
                    if len(names) < int.from_bytes(names[0][12:]):
                        return
                    entry = await self._fetch(box, names)
                    if space := claimed_space(entry):
                        await offer(api, entry, space)
                    elif (taken := await hand_in(api, entry)) < number:
                        return
            except PeerError:
                logger.warning("a relay returned a damaged entry from a phone")
            await box.remove(view, names)

    async def _fetch(self, box: BoxClient, names: list[bytes]) -> bytes:
        parts: dict[bytes, bytes] = {}
        async for items in box.fetch(names):
            for each in items:
                parts[each.name] = open_item(self.phone.secret, each.name, each.sealed)
            if sum(map(len, parts.values())) > MAX_ENTRY_BYTES:
                raise MalformedError("An entry of a phone is too large.")
        return b"".join(parts[name] for name in sorted(parts))
