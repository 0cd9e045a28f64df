"""Opens a space when a device connects, and closes it after the last one leaves."""

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

from crdt.errors import NotFoundError, StoreError
from crdt.ids import DeviceId, SpaceId
from relay.database.mailbox import Mailbox
from relay.mailbox.open_space import OpenSpace, RelayClocks
from relay.mailbox.sync_port import RelayPort
from transport.link import Link


class Spaces:
    """The spaces that have connected devices."""

    def __init__(self, relay: DeviceId, mailbox: Mailbox, clocks: RelayClocks) -> None:
        """`relay` is the id of this relay."""
        self._relay = relay
        self._mailbox = mailbox
        self._clocks = clocks
        self._open: dict[SpaceId, OpenSpace] = {}
        self._users: dict[SpaceId, int] = {}
        self._opening = asyncio.Lock()

    @property
    def links(self) -> int:
        """How many devices are linked, or about to be."""
        return sum(self._users.values())

    @property
    def open_spaces(self) -> int:
        """How many spaces have linked devices."""
        return len(self._open)

    @asynccontextmanager
    async def opened(self, space: SpaceId) -> AsyncIterator[OpenSpace]:
        """Yield the state of a space. Raises `NotFoundError` if it is not kept here."""
        self._users[space] = self._users.get(space, 0) + 1
        try:
            async with self._opening:
                known = self._open.get(space)
                if known is None or not known.is_present:
                    known = self._open[space] = await self._read(space)
            yield known
        finally:
            self._users[space] -= 1
            if not self._users[space]:
                del self._users[space]
                self._open.pop(space, None)

    async def is_member(self, space: SpaceId, device: DeviceId) -> bool:
        """Whether a device belongs to a space, and was not removed.

        It opens nothing: another process may serve the space, and change it.
        """
        found = self._open.get(space)
        if found is None or not found.is_present:
            try:
                async with self._opening:
                    found = await self._read(space)
            except NotFoundError, StoreError:
                return False
        member = found.state.roster.member(device)
        return member is not None and not member.is_removed

    async def converse(self, space: SpaceId, link: Link) -> None:
        """Run the session of a device that entered a space, until it ends."""
        try:
            async with self.opened(space) as found:
                await found.converse(link, RelayPort(found, link.peer))
        finally:
            await link.aclose()

    async def _read(self, space: SpaceId) -> OpenSpace:
        stored = await self._mailbox.read(space)
        if stored is None:
            raise NotFoundError("The relay does not keep this space.")
        # Judging the statements of one space must not hold up the links of all others.
        return await asyncio.to_thread(
            OpenSpace, self._relay, space, stored, self._mailbox, self._clocks
        )
