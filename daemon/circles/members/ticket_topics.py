"""Answers the holders of a circle's tickets at ntfy servers."""

import asyncio
from contextlib import suppress
from typing import Final

from crdt.errors import StoreError
from daemon.circles.members.inviting import Inviting
from daemon.sync.connections.internet import Internet
from daemon.sync.pairing.invitation_topics import InvitationTopics
from transport.waiting import wait_at_most

_CHECK_SECONDS: Final = 60.0


class TicketTopics:
    """Listens for the holders of all valid tickets while `run` runs."""

    def __init__(self, inviting: Inviting, internet: Internet) -> None:
        self._inviting = inviting
        self._topics = InvitationTopics(internet, inviting.topic_secret)
        self._changed = asyncio.Event()

    def check_now(self) -> None:
        """Read the tickets again."""
        self._changed.set()

    async def run(self) -> None:
        """Follow the tickets until this is cancelled."""
        async with self._topics:
            while True:
                self._changed.clear()
                seconds: float | None = _CHECK_SECONDS
                with suppress(StoreError):
                    seconds = seconds if await self._follow_tickets() else None
                await wait_at_most(self._changed, seconds)

    async def _follow_tickets(self) -> bool:
        """Attend the topics of the valid tickets; return whether there are any."""
        tickets = await self._inviting.open_tickets(limit=None)
        used = [each for each in tickets if await self._inviting.is_used_up(each)]
        self._topics.attend(
            dict.fromkeys(tickets, self._inviting.answer_at_topic), used
        )
        return bool(tickets)
