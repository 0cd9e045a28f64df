"""Lets people join a circle while the inviter is offline: requests wait in a box.

Specification: docs/protocol/circle-joining.md, "By a relay". Requests and answers are
the same as without a relay, and sealed in the same way. A ticket holder can find the
box, but cannot read other people's requests.
"""

import asyncio
import logging
from collections import defaultdict
from collections.abc import AsyncIterator, Callable, Sequence
from enum import IntEnum
from itertools import product
from typing import Final, Protocol

from crdt.circle_records.box_keys import BoxKeys, SealedItem
from crdt.errors import FractalityError, PeerError
from crdt.ids import CircleId
from daemon.circles.boxes.circle_relays import CircleRelay
from daemon.sync.store_and_forward.box_client import (
    BoxClient,
    BoxView,
    ReachBox,
    entered,
)
from daemon.sync.store_and_forward.visits import Visits
from transport.pairing.circle_messages import CircleJoinRequest

logger = logging.getLogger(__name__)

LOOK_SECONDS: Final = 60.0
"""The interval at which the inviter polls for join requests."""
SOON_SECONDS: Final = 3.0
EXPECTED_SECONDS: Final = 600.0
"""How long after creating a ticket the inviter polls more often."""
MAX_ANSWERED: Final = 16
"""The most join requests that are answered in one poll."""
_NUMBER_BYTES: Final = 2


class TicketItemKind(IntEnum):
    """The kinds of item in a ticket's mailbox, numbered apart from record kinds."""

    REQUEST = 64
    ANSWER = 65


type Answers = AsyncIterator[tuple[int, bytes]]
"""The numbered chunks of an encrypted response to a join request."""


class TicketDesk(Protocol):
    """Decides on join requests; implemented in `daemon.circles.members.inviting`."""

    async def open_tickets(self) -> Sequence[bytes]:
        """Return the hashes of the secrets of valid tickets."""

    def opened(self, sealed: bytes) -> CircleJoinRequest | None:
        """Decrypt a request; None if it is not for this device."""

    def answer_at_once(self, request: CircleJoinRequest) -> Answers:
        """Yield all chunks of the response to a join request; none if it is ignored."""


class TicketBoxes:
    """Answers the join requests left at relays while the inviter was offline."""

    def __init__(
        self,
        circle: CircleId,
        reach: ReachBox,
        relays: Callable[[], Sequence[CircleRelay]],
        desk: TicketDesk,
    ) -> None:
        self._circle = circle
        self._reach = reach
        self._relays = relays
        self._desk = desk
        self._views: defaultdict[tuple[CircleRelay, bytes], BoxView] = defaultdict(
            BoxView
        )
        self._visits = Visits("polling for join requests")
        self._expected_until = 0.0

    def expect(self) -> None:
        """Poll more often for a while, because a ticket was just created."""
        self._expected_until = asyncio.get_running_loop().time() + EXPECTED_SECONDS
        self._visits.wake()

    def check_now(self) -> None:
        """Poll for join requests now."""
        self._visits.hurry()

    async def run(self) -> None:
        """Poll for join requests until cancelled."""
        await self._visits.keep(self._look_everywhere)

    async def _look_everywhere(self) -> float:
        boxes = list(product(await self._desk.open_tickets(), self._relays()))
        for ticket, relay in boxes:
            try:
                await self._look(relay, ticket)
            except FractalityError as error:
                logger.info(
                    "could not poll a relay for join requests: %s", type(error).__name__
                )
        if boxes and asyncio.get_running_loop().time() < self._expected_until:
            return min(SOON_SECONDS * len(boxes), LOOK_SECONDS)
        return LOOK_SECONDS

    async def _look(self, relay: CircleRelay, ticket: bytes) -> None:
        """Answer the new requests in the box of a ticket."""
        keys, view = BoxKeys.of_ticket(self._circle, ticket), self._views[relay, ticket]
        async with entered(self._reach, relay, keys, asyncio.Event()) as client:
            await client.list(view)
            answered = 0
            async for items in client.fetch(view.names - view.refused):
                for item in items:
                    answered += await self._answer(client, view, keys, item)
                    if answered == MAX_ANSWERED:
                        return
                    view.refused.add(item.name)

    async def _answer(
        self, client: BoxClient, view: BoxView, keys: BoxKeys, item: SealedItem
    ) -> bool:
        """Answer an item if it is an open join request; return whether it was."""
        sealed = _content(keys, item, TicketItemKind.REQUEST)
        request = None if sealed is None else self._desk.opened(sealed)
        if request is None or _answer_name(keys, request.nonce, 0) in view.names:
            return False
        nonce = request.nonce
        # The first chunk is uploaded last, so its presence implies all the others.
        pieces = [
            keys.seal(_answer_name(keys, nonce, number), TicketItemKind.ANSWER, piece)
            async for number, piece in self._desk.answer_at_once(request)
        ]
        await client.store(view, reversed(pieces))
        return True


async def leave_request(
    client: BoxClient, keys: BoxKeys, nonce: bytes, request: bytes
) -> None:
    """Leave a sealed request for the inviter, unless it is there already."""
    view = BoxView()
    await client.list(view)
    name = keys.name(TicketItemKind.REQUEST, nonce, is_lasting=True)
    if name not in view.names:
        await client.store(view, [keys.seal(name, TicketItemKind.REQUEST, request)])


async def read_answer(
    client: BoxClient, keys: BoxKeys, nonce: bytes, number: int
) -> bytes | None:
    """Return a chunk of the inviter's encrypted response, None if still missing."""
    async for items in client.fetch([_answer_name(keys, nonce, number)]):
        return _content(keys, items[0], TicketItemKind.ANSWER)
    return None


def _answer_name(keys: BoxKeys, nonce: bytes, number: int) -> bytes:
    identity = nonce + number.to_bytes(_NUMBER_BYTES)
    return keys.name(TicketItemKind.ANSWER, identity, is_lasting=True)


def _content(keys: BoxKeys, item: SealedItem, kind: TicketItemKind) -> bytes | None:
    """Decrypt an item; return None if it is of another kind or corrupt."""
    try:
        opened = keys.open(item)
    except PeerError:
        return None
    return opened.content if opened.kind == kind else None
