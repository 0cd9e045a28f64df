"""Embeds the texts that are matched, in the background, and keeps their vectors.

Rule: a vector is dropped from memory when no group contains its text any more.
"""

import asyncio
from collections.abc import Awaitable, Callable, Hashable, Iterable, Mapping, Sequence
from contextlib import suppress
from itertools import islice
from typing import Final

from consensus.errors import EmbeddingError
from fractality_client.messages import message_of

_BATCH: Final = 16


class TextVectors:
    """One model's vectors for named groups of texts, embedded in the background."""

    def __init__(
        self,
        embed: Callable[[Sequence[str]], Awaitable[list[bytes]]],
        on_progress: Callable[[], None],
    ) -> None:
        self._embed = embed
        self._on_progress = on_progress
        self._known: dict[str, bytes] = {}
        self._wanted: dict[Hashable, frozenset[str]] = {}
        self._missing: dict[Hashable, set[str]] = {}
        self._queue: dict[str, None] = {}
        self._urgent: dict[str, None] = {}
        self._has_work = asyncio.Event()
        self._has_progress = asyncio.Event()
        self.cause: str | None = None
        """Why the last batch failed. The next request tries again."""

    @property
    def is_busy(self) -> bool:
        """Whether texts are being embedded."""
        return self._has_work.is_set()

    def get(self, text: str) -> bytes:
        """Return the vector of a text; empty while there is none."""
        return self._known.get(text, b"")

    def pending(self, group: Hashable) -> int:
        """Return how many texts of a group have no vector yet."""
        return len(self._missing.get(group, ()))

    def add(self, vectors: Mapping[str, bytes]) -> None:
        """Add precomputed vectors by text, so that `want` does not embed them again."""
        self._known |= vectors

    def want(self, group: Hashable, texts: Iterable[str]) -> None:
        """Replace the texts of a group; new ones are embedded in this order."""
        ordered = [*filter(None, texts)]
        former = self._wanted.get(group, frozenset())
        self._wanted[group] = frozenset(ordered)
        for text in former - self._wanted[group]:
            if not self._is_wanted(text):
                self._known.pop(text, None)
                self._queue.pop(text, None)
                self._urgent.pop(text, None)
        missing = [text for text in ordered if text not in self._known]
        self._missing[group] = {*missing}
        self._queue |= dict.fromkeys(missing)
        self.resume()

    def drop(self, group: Hashable) -> None:
        """Forget a group and its texts."""
        self.want(group, ())
        del self._wanted[group], self._missing[group]

    def resume(self) -> None:
        """Resume embedding after a failure."""
        if self._queue:
            self._has_work.set()

    async def hurry(self, texts: Iterable[str], seconds: float) -> None:
        """Embed queued `texts` first, and wait at most `seconds` for them."""
        first = [text for text in texts if text in self._queue]
        self._urgent |= dict.fromkeys(first)
        with suppress(TimeoutError):
            async with asyncio.timeout(seconds):
                while self._has_work.is_set() and any(e in self._queue for e in first):
                    await self._has_progress.wait()

    async def run(self) -> None:
        """Embed queued texts until cancelled."""
        while True:
            await self._has_work.wait()
            batch, former = [*islice(self._urgent or self._queue, _BATCH)], self.cause
            try:
                self._keep(batch, await self._embed(batch) if batch else [])
                self.cause = None
            except EmbeddingError as error:
                self.cause = message_of(error)
            if self.cause is not None or not self._queue:
                self._has_work.clear()
            self._has_progress.set()
            self._has_progress = asyncio.Event()
            if self.cause is None or former is None:  # else each answer makes a request
                self._on_progress()

    def _keep(self, texts: Sequence[str], vectors: Sequence[bytes]) -> None:
        for text, vector in zip(texts, vectors, strict=True):
            if self._is_wanted(text):
                self._known[text] = vector
            self._queue.pop(text, None)
            self._urgent.pop(text, None)
        for missing in self._missing.values():
            missing.difference_update(texts)

    def _is_wanted(self, text: str) -> bool:
        return any(text in each for each in self._wanted.values())
