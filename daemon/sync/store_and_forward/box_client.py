"""A client for a mailbox ("box") at a relay; it sends one request at a time."""

import asyncio
from collections.abc import (
    AsyncIterator,
    Awaitable,
    Callable,
    Collection,
    Iterable,
    Iterator,
    Sequence,
)
from contextlib import asynccontextmanager
from importlib import import_module
from typing import Final, Protocol

import msgspec

from crdt.circle_records.box_keys import BoxKeys, SealedItem, is_lasting, xor_of
from crdt.errors import FractalityError, MalformedError, PeerError
from crdt.keys.crypto import SigningKey
from crdt.keys.identity import Identity
from transport.link import LinkClosedError
from transport.relay.allowances import EnteredBox, SpaceDevice
from transport.relay.box_frames import (
    MAX_ITEM_BYTES,
    MAX_ITEMS_BYTES,
    MAX_RELEASED,
    BoxAnswer,
    BoxChanged,
    BoxRefusal,
    BoxRequest,
    FetchItems,
    ItemsFetched,
    ItemsListed,
    ItemsRefused,
    ListItems,
    PhoneCalled,
    RemoveItems,
    ReserveRoom,
    StoreItems,
    encode_box_frame,
    read_box_answer,
)
from transport.relay.meeting import EnteredMeeting
from transport.relay.relay_address import RelayAddress

ANSWER_SECONDS: Final = 60.0
"""The relay has this time for an answer."""
MAX_LISTED_NAMES: Final = 524_288
"""Names per mailbox, so no relay fills the memory; the largest circle has fewer."""
ITEMS_AT_ONCE: Final = 256
"""Items that are asked for together."""


class AllowedRelay(Protocol):
    """A relay with an allowance for its mailboxes."""

    @property
    def address(self) -> RelayAddress:
        """The relay's address."""

    @property
    def allowance(self) -> bytes:
        """The secret that grants a storage quota at the relay."""


class ReachBox(Protocol):
    """Opens connections to mailboxes at relays."""

    async def __call__(
        self, relay: AllowedRelay, key: SigningKey, *, is_own: bool
    ) -> EnteredBox:
        """Open the mailbox with this key, or raise `RelayError`.

        With `is_own`, the allowance is this person's, so the device identifies itself.
        """


def reaching_as(device: SpaceDevice | None) -> ReachBox:
    """Return a `ReachBox` that acts as `device`; None is a device without relays."""

    async def reach(
        relay: AllowedRelay, key: SigningKey, *, is_own: bool
    ) -> EnteredBox:
        # It loads OpenSSL, so it is imported for the first visit, in a thread.
        await asyncio.to_thread(import_module, "transport.relay.visiting")
        from transport.relay.visiting import enter_box

        own = device if is_own else None
        return await enter_box(relay.address, relay.allowance, key, own)

    return reach


async def meet_at_box(
    relay: AllowedRelay, keys: BoxKeys, device: Identity
) -> EnteredMeeting:
    """Join the rendezvous of the devices with a mailbox's keys. Raises `RelayError`."""
    await asyncio.to_thread(import_module, "transport.relay.visiting")
    from transport.relay.visiting import meet_members

    key = keys.signing_key()
    return await meet_members(relay.address, relay.allowance, key, device)


type MeetAtRelay = Callable[
    [AllowedRelay, BoxKeys, Identity], Awaitable[EnteredMeeting]
]


class BoxRefusedError(FractalityError):
    """The relay refused a mailbox request; nothing was changed."""

    def __init__(self, cause: BoxRefusal) -> None:
        super().__init__(_REFUSALS[cause])
        self.cause = cause


_REFUSALS: Final = {
    BoxRefusal.FULL: "The relay has no more room for this circle.",
    BoxRefusal.BUSY: "The relay cannot use its database at the moment.",
}


class BoxView(msgspec.Struct):
    """The cached listing of a mailbox, kept between connections."""

    names: set[bytes] = set()
    last: int = 0
    """The number of the last item that the relay has listed."""
    refused: set[bytes] = set()
    """Items that this device has read and does not keep."""


class BoxClient:
    """The device's end of a connection to a mailbox at a relay.

    Each method raises `BoxRefusedError` if the relay refuses, and `LinkClosedError` or
    a `PeerError` if the link ends.
    """

    def __init__(
        self,
        box: EnteredBox,
        changed: asyncio.Event,
        max_item_bytes: int = MAX_ITEM_BYTES,
    ) -> None:
        """Use a box; `receive_all` has to run beside the requests.

        `changed` is set when another device has changed the box, or the link has ended.
        """
        self._max_item_bytes = max_item_bytes
        self._link = box.link
        self._is_own = box.is_own
        self._changed = changed
        self._answers: asyncio.Queue[BoxAnswer | FractalityError] = asyncio.Queue()
        self.on_call: Callable[[bytes], None] = lambda number: None
        """Called with the call's number when the mailbox's phone wants to connect."""

    async def receive_all(self) -> None:
        """Receive answers until the link ends."""
        try:
            while True:
                encoded = await self._link.receive()
                answer = read_box_answer(encoded, self._max_item_bytes)
                if isinstance(answer, BoxChanged):
                    self._changed.set()
                elif isinstance(answer, PhoneCalled):
                    self.on_call(answer.number)
                elif self._answers.empty():
                    self._answers.put_nowait(answer)
                else:  # unrequested answers must not fill the memory
                    raise _unexpected()
        except (LinkClosedError, PeerError) as error:
            self._answers.put_nowait(error)
            self._changed.set()

    async def list(self, view: BoxView) -> set[bytes]:
        """Update the cached listing `view`; reload it fully if its checksum is wrong.

        Returns the names of the items added or replaced since the last call.
        """
        arrived: set[bytes] = set()
        for is_last_try in (False, True):
            while (page := await self._page(view.last)).names:
                arrived.update(page.names)
                view.names.update(page.names)
                view.last = page.last
                if len(view.names) > MAX_LISTED_NAMES:
                    raise _unexpected()
            if page.digest == xor_of(view.names):
                break
            if not is_last_try:
                view.names.clear()
                view.last = 0
        return arrived & view.names

    async def fetch(
        self, names: Iterable[bytes]
    ) -> AsyncIterator[Sequence[SealedItem]]:
        """Yield the existing items with these names, in batches."""
        for wanted in _batches(names):
            waiting = set(wanted)
            while waiting:
                answer = await self._ask(FetchItems(tuple(waiting)))
                if not isinstance(answer, ItemsFetched):
                    raise _unexpected()
                came = [each for each in answer.items if each.name in waiting]
                if not came:
                    break
                yield came
                waiting -= {each.name for each in came}

    async def store(self, view: BoxView, items: Iterable[SealedItem]) -> None:
        """Store items; they are durable at the relay when this returns."""
        for part in _parts(items):
            await self._ask(StoreItems(tuple(part)))
            view.names.update(each.name for each in part)

    async def remove(self, view: BoxView, names: Collection[bytes]) -> None:
        for part in _batches(names):
            await self._ask(RemoveItems(tuple(part)))
        view.names.difference_update(names)

    async def reserve_room(self, former: Sequence[bytes]) -> None:
        """Assign this mailbox the whole quota that the relay gives the person's circle.

        The relay empties the `former` mailboxes, which removed members know. Does
        nothing if the allowance is another person's.
        """
        if self._is_own:
            await self._ask(ReserveRoom(tuple(former[-MAX_RELEASED:])))

    async def _page(self, after: int) -> ItemsListed:
        answer = await self._ask(ListItems(after))
        is_further = isinstance(answer, ItemsListed) and (
            answer.last > after or not answer.names
        )
        if not isinstance(answer, ItemsListed) or not is_further:
            raise _unexpected()
        return answer

    async def _ask(self, request: BoxRequest) -> BoxAnswer:
        await self._link.send(encode_box_frame(request))
        try:
            async with asyncio.timeout(ANSWER_SECONDS):
                answer = await self._answers.get()
        except TimeoutError:
            # A late answer would count for the next request.
            await self._link.aclose()
            raise BoxRefusedError(BoxRefusal.BUSY) from None
        if isinstance(answer, FractalityError):
            raise answer
        if isinstance(answer, ItemsRefused):
            raise BoxRefusedError(answer.cause)
        return answer


@asynccontextmanager
async def entered(
    enter: ReachBox,
    relay: AllowedRelay,
    keys: BoxKeys,
    changed: asyncio.Event,
    *,
    is_own: bool = False,
) -> AsyncIterator[BoxClient]:
    """Open the mailbox with these keys, and yield its client. Raises `RelayError`.

    `is_own` tells whether this person has the allowance.
    """
    box = await enter(relay, keys.signing_key(), is_own=is_own)
    async with talking(box, changed) as client:
        yield client


@asynccontextmanager
async def talking(
    box: EnteredBox, changed: asyncio.Event, max_item_bytes: int = MAX_ITEM_BYTES
) -> AsyncIterator[BoxClient]:
    """Yield a client for an open mailbox, and close the connection at the end."""
    client = BoxClient(box, changed, max_item_bytes)
    receiving = asyncio.create_task(client.receive_all())
    try:
        yield client
    finally:
        receiving.cancel()
        await asyncio.wait([receiving])
        await box.link.aclose()


def _batches(names: Iterable[bytes]) -> Iterator[Sequence[bytes]]:
    """Yield item names in batches; statements first, as they define the members."""
    ordered = sorted(names, key=is_lasting, reverse=True)
    for start in range(0, len(ordered), ITEMS_AT_ONCE):
        yield ordered[start : start + ITEMS_AT_ONCE]


def _parts(items: Iterable[SealedItem]) -> list[list[SealedItem]]:
    """Return items in parts that fit into a frame."""
    parts: list[list[SealedItem]] = []
    size = MAX_ITEMS_BYTES
    for item in items:
        size += len(item.sealed)
        if size > MAX_ITEMS_BYTES:
            parts.append([])
            size = len(item.sealed)
        parts[-1].append(item)
    return parts


def _unexpected() -> MalformedError:
    """Return the error for an answer that does not fit the request."""
    return MalformedError("The answer of a relay does not fit the request.")
