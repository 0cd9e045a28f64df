"""Erases on request, scrubs the store when that is due, and empties the trash."""

import asyncio
import logging
from collections.abc import Awaitable, Callable, Collection, Sequence
from contextlib import AsyncExitStack
from functools import partial
from pathlib import Path
from typing import Final

from crdt.errors import FractalityError
from crdt.graph.schema import MAX_TIME_MS
from crdt.read_model.past.node_past import DAY_MS, TRASH_MS
from crdt.read_model.past.trash import set_emptying, trash_start_ms
from crdt.replica.erasing.erasures import AT_ONCE, ScrubState
from crdt.replica.replica import Replica
from crdt.replica.results import Committed
from crdt.store.erasures import ErasureKind, read_erased_files
from daemon.core.faults import logged
from daemon.core.home.old_stores import delete_old_stores
from daemon.core.writer.owner import Owner
from daemon.formats.markdown.parse_cache import clear_parse_caches
from transport.lifetime import RunningPart, run_apart
from transport.waiting import wait_at_most

logger = logging.getLogger(__name__)

_FIRST_SECONDS: Final = 2.0
_LONGEST_SECONDS: Final = 3600.0
"""The longest interval between checks; the interval doubles up to this."""
_RETRY_SECONDS: Final = 0.5
_ANSWER_SECONDS: Final = 15.0
"""How long a request waits for its scrub to finish."""
_EVENTS: Final = frozenset({"node.erased", "history.erased"})


class Erasing(RunningPart):
    """Erases, scrubs and empties the trash, in short steps between other writes."""

    def __init__(
        self,
        home: Path,
        owner: Owner,
        wall_ms: Callable[[], int],
        tidy_files: Callable[[], Awaitable[None]],
        *,
        empties_trash: bool,
    ) -> None:
        """`tidy_files` deletes the attachments of erased nodes."""
        self._home = home
        self._owner = owner
        self._wall_ms = wall_ms
        self._tidy_files = tidy_files
        self._empties_trash = empties_trash
        self._has_news = asyncio.Event()
        self._is_scrubbed = asyncio.Event()
        self._is_asked = False
        self.after_scrub: Callable[[], Awaitable[None]] | None = None
        """Removes erased content from the automatic backups."""
        self.ended_copies: Callable[[], Awaitable[list[str]]] | None = None
        """Returns the personal copies of shared notes that no longer exist."""

    async def _start(self, parts: AsyncExitStack) -> None:
        run_apart(parts, self._keep())

    def committed(self, committed: Committed) -> None:
        """If a commit has erasures, clear the parse caches and wake the scrub task."""
        if any(each.type in _EVENTS for each in committed.events):
            clear_parse_caches()
            self._has_news.set()

    @property
    def is_scrubbed(self) -> bool:
        """Whether no scrub is due."""
        return self._is_scrubbed.is_set()

    async def erase(self, keys: Sequence[str], kind: ErasureKind) -> None:
        """Erase nodes or their versions, or raise the refusal. Call `scrub` next."""
        for first in range(0, len(keys), AT_ONCE):
            some = keys[first : first + AT_ONCE]
            await self._owner.run(partial(self._erase, some, kind))

    async def answer(self, keys: Collection[str], *, is_kept: bool) -> None:
        """Restore nodes erased elsewhere if `is_kept`; else end their grace period."""
        await self._owner.run(
            lambda replica: replica.erasures.answer(
                keys, self._wall_ms(), is_kept=is_kept
            )
        )

    async def scrub(self) -> None:
        """Start any due scrub, and wait a limited time for it to finish."""
        await self._owner.run(lambda r: r.erasures.erase_region_words(self._wall_ms()))
        self._is_asked = True
        self._is_scrubbed.clear()
        self._has_news.set()
        await wait_at_most(self._is_scrubbed, _ANSWER_SECONDS)

    def _erase(self, keys: Sequence[str], kind: ErasureKind, replica: Replica) -> None:
        replica.erasures.erase(keys, kind, self._wall_ms())

    async def _keep(self) -> None:
        seconds, has_begun = _FIRST_SECONDS, False
        while True:
            self._has_news.clear()
            self._is_asked = False
            try:
                if not has_begun:
                    await self._owner.run(self._begin)
                    has_begun = True
                await self._work()
            except FractalityError as error:  # the owner has logged a fault
                logger.debug("erased content is not scrubbed yet: %s", logged(error))
            await wait_at_most(self._has_news, seconds)
            is_news = self._has_news.is_set()
            seconds = _FIRST_SECONDS if is_news else min(2 * seconds, _LONGEST_SECONDS)
            if not self._is_asked:
                await asyncio.sleep(_RETRY_SECONDS)  # the rest of an erasure may follow

    def _begin(self, replica: Replica) -> None:
        now_ms, is_on = self._wall_ms(), self._empties_trash
        start_ms = replica.read_store(trash_start_ms)
        if start_ms is None or is_on == (start_ms == MAX_TIME_MS):
            replica.write_store(lambda store: set_emptying(store, now_ms, is_on=is_on))

    async def _work(self) -> None:
        while await self._owner.run(
            lambda r: r.erasures.search_earlier(self._wall_ms())
        ):
            pass
        ended = await self.ended_copies() if self.ended_copies else []
        empty = partial(self._empty_trash, ended)
        while self._empties_trash and await self._owner.run(empty):
            pass
        has_scrubbed = False
        while (state := await self._owner.run(self._step)) is not ScrubState.IDLE:
            if state is ScrubState.WAITING:
                await asyncio.sleep(_RETRY_SECONDS)
            else:
                has_scrubbed = True
                self._is_scrubbed.clear()
                clear_parse_caches()  # a text can be read until it is scrubbed
        files = await self._owner.run(lambda r: r.read_store(read_erased_files))
        if files:
            await self._tidy_files()
        await self._owner.run(self._delete_old_stores)
        if has_scrubbed and self.after_scrub is not None:
            await self.after_scrub()
        if not self._is_asked:
            self._is_scrubbed.set()

    def _delete_old_stores(self, replica: Replica) -> None:
        now_ms = self._wall_ms()
        replica.read_store(lambda store: delete_old_stores(self._home, store, now_ms))

    def _step(self, replica: Replica) -> ScrubState:
        now_ms = self._wall_ms()
        return replica.erasures.step(now_ms, scrubs_expired=self._empties_trash)

    def _empty_trash(self, ended: Sequence[str], replica: Replica) -> bool:
        """Erase a batch of nodes that expired in the trash; return whether any were."""
        if not replica.may_write:
            return False
        # One device is enough, so each waits a day longer than the one before it.
        members = replica.roster.members.values()
        own = replica.identity.device
        rank = sum(each.may_write and each.device < own for each in members)
        now_ms = self._wall_ms()
        before_ms = replica.settled_ms(now_ms) - TRASH_MS - rank * DAY_MS
        return replica.erasures.empty_trash(before_ms, now_ms, ended)
