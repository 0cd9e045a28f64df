"""Says whether long work should wait because the machine runs on its battery."""

import asyncio
import time
from collections.abc import Callable
from typing import Final

CHECK_SECONDS: Final = 30.0
"""The system is asked at most this often."""


class PowerSource:
    """Caches whether the machine is on battery, since checking may start a process."""

    def __init__(self, is_on_battery: Callable[[], bool]) -> None:
        self._ask = is_on_battery
        self._answer = False
        self._checked_at: float | None = None

    async def is_battery(self) -> bool:
        now = time.monotonic()
        if self._checked_at is None or now >= self._checked_at + CHECK_SECONDS:
            self._answer, self._checked_at = await asyncio.to_thread(self._ask), now
        return self._answer
