"""Removes erased content from relays by sending them new checkpoints.

Specification: docs/protocol/sync.md. A relay deletes only the envelopes that its
previous checkpoint covered, so it needs two that were both begun after the erasure.
Envelopes from before a member whom this device invited are replaced in the same way.
"""

import asyncio
import logging
from collections.abc import Callable
from functools import partial
from typing import Final

from msgspec.structs import replace

from crdt.errors import StoreError
from crdt.ids import DeviceId
from crdt.replica.replica import Replica
from crdt.store.erasures import ErasedRange
from crdt.store.settings import (
    RelayProgress,
    read_relay_progress,
    write_relay_progress,
)
from crdt.vectors import VersionVector, covers, merged
from daemon.core.writer.owner import Owner
from daemon.sync.devices.space_view import SpaceView
from transport.waiting import wait_at_most

logger = logging.getLogger(__name__)

CHECKPOINTS: Final = 2
_LOOK_SECONDS: Final = 5.0


class RelayScrub:
    """Sends relays new checkpoints until they no longer store erased content."""

    def __init__(
        self, view: SpaceView, owner: Owner, offer: Callable[[DeviceId], bool]
    ) -> None:
        """`offer` offers a relay a checkpoint, and returns whether it did."""
        self._view = view
        self._owner = owner
        self._offer = offer
        self._progress = self._saved = RelayProgress()
        self._withheld = owner.replica.withheld
        self._scrubs, self._scrubs_read = 1, 0
        self._offered: set[DeviceId] = set()
        """The relays that are being sent a checkpoint that counts towards the scrub."""
        self._wake = asyncio.Event()

    @property
    def is_current(self) -> bool:
        """Whether `erased` was read after the last scrub."""
        return self._scrubs_read == self._scrubs

    @property
    def erased(self) -> ErasedRange | None:
        """The version vectors up to which copies may have content scrubbed here,
        without envelopes that no longer count. None if there was no scrub.
        """
        erased = self._progress.erased
        if erased is None:
            return None
        envelopes, erasures = self._held(erased.envelopes), self._held(erased.erasures)
        return replace(erased, envelopes=envelopes, erasures=erasures)

    @property
    def withheld(self) -> VersionVector:
        """The version vector of the envelopes that predate a space's newest member."""
        return self._held(self._withheld.vector)

    def unscrubbed(self) -> list[DeviceId]:
        """Return the relays that may still hold erased content."""
        is_clean = self.is_current and self._progress.erased is None
        return [] if is_clean else self._due()

    def follow_withheld(self) -> None:
        """Start replacing the relays' data if a new member cannot read it."""
        before, now = self._withheld, self._owner.replica.withheld
        self._withheld = now
        if (before.invited, before.epoch) != (now.invited, now.epoch):
            self.scrubbed()

    def _due(self) -> list[DeviceId]:
        """Return the relays that need further checkpoints."""
        relays = sorted(self._view.others - self._view.other_devices)
        if not self.is_current:
            return relays
        if self._progress.erased is None and not self._progress.invited:
            return []
        given = self._progress.checkpoints
        return [each for each in relays if given.get(each, 0) < CHECKPOINTS]

    def scrubbed(self) -> None:
        """Restart sending checkpoints to the relays, because the store was scrubbed."""
        self._scrubs += 1
        self._offered.clear()
        self._wake.set()

    def given(self, peer: DeviceId) -> None:
        """Count a checkpoint that a relay has stored, if it was offered for
        the scrub.
        """
        if peer in self._offered:
            self._offered.remove(peer)
            given = self._progress.checkpoints
            given = {**given, peer: given.get(peer, 0) + 1}
            self._progress = replace(self._progress, checkpoints=given)
            self._wake.set()

    def session_began(self, peer: DeviceId) -> None:
        """Handle a new session: any checkpoint that the previous one began is lost."""
        self._offered.discard(peer)
        self.wake()

    def wake(self) -> None:
        """Retry offering checkpoints, if any relay still needs one."""
        if self._due():
            self._wake.set()

    async def read(self) -> None:
        """Reload `erased` and the relays' progress after a scrub;
        raises `StoreError`.
        """
        while not self.is_current:
            scrubs = self._scrubs
            self._progress = self._saved = await self._owner.run(_read)
            self._scrubs_read = scrubs

    async def run(self) -> None:
        """Offer checkpoints and store the progress, until cancelled."""
        while True:
            self._wake.clear()
            try:
                await self.save()
                await self.read()
            except StoreError as error:
                logger.warning("could not scrub relays: %s", type(error).__name__)
                await asyncio.sleep(_LOOK_SECONDS)
                continue
            self._offer_all()
            if self._due():
                await wait_at_most(self._wake, _LOOK_SECONDS)
            else:
                await self._wake.wait()

    async def save(self) -> None:
        """Store each relay's count of checkpoints, if changed. Raises `StoreError`."""
        progress = self._progress
        if progress is not self._saved:
            write = partial(write_relay_progress, progress=progress)
            await self._owner.run(lambda replica: replica.write_store(write))
            self._saved = progress

    def _offer_all(self) -> None:
        erased = self.erased
        own = self._view.member(self._view.identity.device)
        if own is None or not own.may_write:
            return
        # A relay credits a checkpoint only with envelopes it knew the sender had.
        needed: VersionVector = self._held(self._progress.invited)
        if erased is not None:
            needed = merged(needed, merged(erased.envelopes, erased.erasures))
        for relay in set(self._due()) - self._offered:
            if covers(self._view.record(relay).vector, needed) and self._offer(relay):
                self._offered.add(relay)

    def _held(self, vector: VersionVector) -> dict[DeviceId, int]:
        held = self._view.holding.vector
        return {each: min(n, held[each]) for each, n in vector.items() if each in held}


def _read(replica: Replica) -> RelayProgress:
    return replica.read_store(read_relay_progress)
