"""Syncs the mailboxes of one circle, one at each of its relays.

Specification: docs/protocol/circle-box.md. Rules of this file:

1. A device uses the box of the current epoch. In the boxes of earlier epochs it only
   leaves the statements that lead to the next epoch, and removes the texts of posts.
2. A failure at one relay does not affect the others. It is retried with backoff.
"""

import asyncio
from collections import defaultdict
from collections.abc import Callable, Collection, Sequence
from contextlib import AbstractAsyncContextManager, suppress
from typing import Final

import msgspec

from crdt.circle_records.box_keys import BoxKeys
from crdt.circle_records.items import ItemKind
from crdt.errors import FractalityError
from crdt.keys.space_keys import EpochKey
from daemon.circles.boxes.circle_relays import (
    CircleRelay,
    relays_in,
    relays_of_circle,
)
from daemon.circles.boxes.contents import BoxContents
from daemon.circles.boxes.exchange import (
    bring,
    bring_in_step,
    read_new,
    remove_texts,
)
from daemon.circles.boxes.former_epochs import former_epochs, ways_on
from daemon.circles.boxes.read_texts import ReadTexts
from daemon.circles.records.changes import RecordsChange
from daemon.circles.records.records import CircleRecords
from daemon.sync.store_and_forward.box_client import (
    BoxClient,
    BoxRefusedError,
    BoxView,
    ReachBox,
    entered,
)
from daemon.sync.store_and_forward.visits import Visits
from transport.dialing.reasons import RelayFailure
from transport.relay.failures import RelayError
from transport.waiting import wait_at_most

REREAD_SECONDS: Final = 3600.0
"""Refused items are reread after this time: their author may be within quota again."""


class BoxUse(msgspec.Struct, frozen=True):
    """The record kinds that mailboxes may exchange now, and whether sync is paused."""

    kinds: Collection[ItemKind] = tuple(ItemKind)
    is_paused: bool = False


class CircleBoxes:
    """The boxes of one circle, for this device."""

    def __init__(
        self,
        records: CircleRecords,
        enter: ReachBox,
        use: Callable[[], BoxUse],
        stepped: Callable[[], None],
    ) -> None:
        """`stepped` is called when a box gets in or out of sync.

        `use` returns what this person may exchange now.
        """
        self._records = records
        self._enter = enter
        self._use = use
        self._stepped = stepped
        self._visits: dict[CircleRelay, RelayVisitor] = {}
        self._is_changed = asyncio.Event()
        records.on_change(self._on_change)

    @property
    def relays(self) -> tuple[CircleRelay, ...]:
        return relays_of_circle(self._records.sets.cards, self._records.roster.ranked)

    @property
    def has_all(self) -> bool:
        """Whether a relay has all records that this device may send to the circle."""
        return any(each.is_in_step for each in self._visits.values())

    @property
    def failures(self) -> dict[str, RelayFailure]:
        """Why the last visit to a relay failed, by the relay's address."""
        visits = self._visits.items()
        return {str(relay.address): e.failure for relay, e in visits if e.failure}

    def check_now(self) -> None:
        """Poll every relay now, as after a change of network or of the pause state."""
        for each in self._visits.values():
            each.visits.hurry()

    async def run(self) -> None:
        """Sync with each relay of the circle, until cancelled."""
        async with asyncio.TaskGroup() as tasks:
            while True:
                for relay in self.relays:
                    if relay not in self._visits:
                        visitor = self._visits[relay] = self._visitor(relay)
                        tasks.create_task(self._visit(relay, visitor))
                await self._is_changed.wait()
                self._is_changed.clear()

    def _visitor(self, relay: CircleRelay) -> RelayVisitor:
        return RelayVisitor(relay, self._records, self._enter, self._use, self._stepped)

    async def _visit(self, relay: CircleRelay, visitor: RelayVisitor) -> None:
        try:
            await visitor.keep_in_step(lambda: relay in self.relays)
        finally:
            del self._visits[relay]
            self._is_changed.set()

    def _on_change(self, change: RecordsChange) -> None:
        if change.are_members_changed or change.kind is ItemKind.CARD:
            self._is_changed.set()
        for each in self._visits.values():
            each.note(change)


class RelayVisitor:
    """Syncs the mailboxes of a circle at one relay."""

    def __init__(
        self,
        relay: CircleRelay,
        records: CircleRecords,
        enter: ReachBox,
        use: Callable[[], BoxUse],
        stepped: Callable[[], None],
    ) -> None:
        self._relay = relay
        self._records = records
        self._enter = enter
        self._use = use
        self._stepped = stepped
        self._views: defaultdict[EpochKey, BoxView] = defaultdict(BoxView)
        self._texts: defaultdict[EpochKey, ReadTexts] = defaultdict(
            lambda: ReadTexts(records.sets)
        )
        self._latest: EpochKey | None = None
        """The epoch whose box this device wanted to use last."""
        self._left: set[tuple[EpochKey, frozenset[bytes]]] = set()
        """(Epoch, statement hashes) for each old mailbox that has received the
        statements leading to the next epoch.
        """
        self.visits: Final = Visits("circle sync through a relay")
        self._changed = self.visits.is_due
        """Set when the box or the records of this device have changed."""
        self.is_in_step = False
        self.failure: RelayFailure | None = None
        """Why the last visit failed; None once the relay lets this device in."""

    def note(self, change: RecordsChange) -> None:
        """Schedule an upload of new records, and a reread of items that a new member
        makes valid.
        """
        if change.are_members_changed:
            for view in self._views.values():
                view.refused.clear()
        self._note_step(is_in_step=False)
        self.visits.wake()

    async def keep_in_step(self, is_wanted: Callable[[], bool]) -> None:
        """Sync with the relay until the circle no longer uses it.

        One last sync follows, so that other members find the circle's new relays there.
        """

        async def visit() -> float | None:
            epoch = self._epoch()
            if epoch is None:
                return None
            try:
                await self._exchange(epoch, is_wanted)
            except FractalityError as error:
                self.failure = error.failure if isinstance(error, RelayError) else None
                if is_wanted():
                    raise
            finally:
                self._note_step(is_in_step=False)
            return 0

        await self.visits.keep(visit, is_wanted)

    async def _exchange(self, epoch: EpochKey, is_wanted: Callable[[], bool]) -> None:
        """Sync an epoch's mailbox until the next epoch begins, or this device may no
        longer sync.
        """
        membership = self._records.membership
        keys = BoxKeys.of_epoch(self._records.circle, epoch)
        contents = self._contents(epoch)

        def is_over() -> bool:
            return self._epoch() != epoch

        # After a restart, it is unknown whether the last box was read completely.
        latest = self._latest or next(reversed(former_epochs(membership)), None)
        if latest is not None and latest != epoch:
            await self._read_box(latest)
        self._latest = epoch
        async with self._entered(keys) as client:
            self.failure = None
            view = self._views[epoch]
            await client.reserve_room(self._former_boxes())
            while not is_over():
                self._changed.clear()
                is_last = not is_wanted()
                await self._leave_ways_on()
                has_all = await bring_in_step(
                    client, view, contents, is_over, is_wanted
                )
                if is_last:
                    return
                if not self._changed.is_set():
                    self._note_step(is_in_step=has_all)
                if not await wait_at_most(self._changed, REREAD_SECONDS):
                    view.refused.clear()

    def _epoch(self) -> EpochKey | None:
        """Return the epoch whose box this device uses now, None if it uses none."""
        use = self._use()
        return None if use.is_paused else self._records.membership.present_epoch

    async def _read_box(self, epoch: EpochKey) -> None:
        """Read an old epoch's mailbox before it is emptied: it may hold the only copy
        of a record.

        A member's removal ends the use of a mailbox at once, even if the relay is
        unreachable.
        """
        if self._is_own():
            keys = BoxKeys.of_epoch(self._records.circle, epoch)
            async with self._entered(keys) as client:
                await read_new(client, self._views[epoch], self._contents(epoch))

    def _contents(
        self, epoch: EpochKey, kinds: Collection[ItemKind] = ()
    ) -> BoxContents:
        """Return the records for an epoch's mailbox, optionally limited to `kinds`."""
        keys = BoxKeys.of_epoch(self._records.circle, epoch)
        return BoxContents(
            self._records,
            keys,
            lambda: kinds or self._use().kinds,
            self._texts[epoch],
        )

    def _entered(self, keys: BoxKeys) -> AbstractAsyncContextManager[BoxClient]:
        enter, is_own = self._enter, self._is_own()
        return entered(enter, self._relay, keys, self._changed, is_own=is_own)

    def _is_own(self) -> bool:
        """Whether the relay's allowance is this person's, that is, one of their cards
        names it.
        """
        records = self._records
        own = (each for each in records.sets.cards if each.author == records.author)
        return any(self._relay in relays_in(card.addresses) for card in own)

    def _former_boxes(self) -> Sequence[bytes]:
        """Return the ids of the boxes of former epochs, the oldest first."""
        circle = self._records.circle
        return [
            BoxKeys.of_epoch(circle, each).signing_key().public_key
            for each in former_epochs(self._records.membership)
        ]

    async def _leave_ways_on(self) -> None:
        """In each old epoch's mailbox, upload the statements that lead to the next
        epoch, and remove the excerpts and whole notes.
        """
        for epoch, hashes in ways_on(self._records.membership).items():
            if (epoch, hashes) in self._left:
                continue
            keys = BoxKeys.of_epoch(self._records.circle, epoch)
            contents = self._contents(epoch, (ItemKind.STATEMENT,))
            async with self._entered(keys) as client:
                view = self._views[epoch]
                await client.list(view)
                places = await contents.places()
                way = {name: each for name, each in places.items() if each[1] in hashes}
                # First, so that no member who is still there brings texts back.
                with suppress(BoxRefusedError):
                    await bring(client, view, contents, way)
                with suppress(BoxRefusedError):  # it is tried again after a change
                    if ItemKind.EXCERPT in self._use().kinds:
                        await remove_texts(client, view, self._contents(epoch))
                    await bring(client, view, contents, way)
                    self._left.add((epoch, hashes))

    def _note_step(self, *, is_in_step: bool) -> None:
        if is_in_step != self.is_in_step:
            self.is_in_step = is_in_step
            self._stepped()
