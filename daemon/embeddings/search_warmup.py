"""Loads what searches need into memory after a start, so that the first one is quick.

Each step is short and runs in a reader's thread, in turn with its queries. A search
that comes earlier loads the rest itself.
"""

import asyncio
import logging
from collections.abc import Awaitable, Callable
from typing import Final

from crdt.errors import StoreError
from crdt.store.database import StoreReader
from fractality_client import platform

_DELAY_SECONDS: Final = 1.0
"""Delay before the warm-up, so that first requests and connections go ahead."""
_PAUSE_SECONDS: Final = 0.005

type _Step = Callable[[], Awaitable[bool]]
"""Loads a part, and returns whether more is left."""


logger = logging.getLogger(__name__)


async def warm_up(*steps: _Step) -> None:
    """Repeat the steps, side by side, until each is done."""
    await asyncio.sleep(_DELAY_SECONDS)
    await asyncio.gather(*map(_repeat, steps))
    await asyncio.to_thread(platform.return_free_memory)


async def _repeat(step: _Step) -> None:
    try:
        while await step():  # noqa: ASYNC110  # it works, and does not poll
            await asyncio.sleep(_PAUSE_SECONDS)
    except StoreError as error:
        logger.warning("could not prepare the search: %s", error)


def load_uncached[Reader: StoreReader](
    reader: Reader, load: Callable[[Reader], bool]
) -> bool:
    """Return `load(reader)`, then drop the database's page cache: no search
    needs it.
    """
    has_more = load(reader)
    reader.drop_cache()
    return has_more
