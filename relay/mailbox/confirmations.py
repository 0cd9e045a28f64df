"""Stores and forwards the latest confirmation of each device of a space.

Specification: docs/protocol/sync.md.

1. A confirmation is forwarded once it is durable, also to its author as a receipt.
2. Only current members send or receive one. The relay cannot read or validate it.
"""

import asyncio
from collections.abc import Mapping
from contextlib import suppress

from crdt.errors import NotFoundError, StoreError
from crdt.ids import DeviceId, SpaceId
from relay.database.mailbox import Mailbox
from relay.mailbox.known_space import KnownSpace
from transport.space_sync.exchange import Exchange
from transport.space_sync.frames import Confirmed, KeepsConfirmations


class KeptConfirmations:
    """The confirmations of one open space."""

    def __init__(
        self,
        state: KnownSpace,
        space: SpaceId,
        stored: Mapping[DeviceId, bytes],
        mailbox: Mailbox,
        exchanges: Mapping[DeviceId, Exchange],
    ) -> None:
        """Start with the `stored` confirmations; `exchanges` are the live sessions."""
        self._state = state
        self._space = space
        self._stored = dict(stored)
        self._mailbox = mailbox
        self._exchanges = exchanges
        self._waiting: dict[DeviceId, bytes] = {}
        self._storing: asyncio.Task[None] | None = None

    def give(self, peer: DeviceId) -> bool:
        """Send all confirmations to `peer` if it is a member; return whether it is."""
        exchange, is_member = self._exchanges.get(peer), self._is_member(peer)
        if exchange is not None:
            for device, content in self._stored.items():
                if is_member and self._is_member(device):
                    exchange.tell(Confirmed(content))
            exchange.tell(KeepsConfirmations())
        return is_member

    def keep(self, device: DeviceId, content: bytes) -> None:
        """Store the confirmation of a device soon, in place of its last one."""
        self._waiting[device] = content
        if self._storing is None or self._storing.done():
            self._storing = asyncio.create_task(self._store_all())

    async def wait_stored(self) -> None:
        """Wait until all pending confirmations are stored."""
        if self._storing is not None:
            await asyncio.shield(self._storing)

    async def _store_all(self) -> None:
        while self._waiting:
            device = next(iter(self._waiting))
            content = self._waiting.pop(device)
            with suppress(StoreError, NotFoundError):  # the device will send it again
                await self._mailbox.put_confirmation(self._space, device, content)
                self._stored[device] = content
                for peer, exchange in list(self._exchanges.items()):
                    if self._is_member(peer):
                        exchange.tell(Confirmed(content))

    def _is_member(self, device: DeviceId) -> bool:
        member = self._state.roster.member(device)
        return member is not None and not member.is_removed
