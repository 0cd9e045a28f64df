"""Takes the passphrase of a home from a browser, where there is no terminal."""

import asyncio
import time
from collections.abc import Callable
from pathlib import Path
from typing import Final

from crdt.errors import InvalidError, KeyUnavailableError, WrongKeyError
from crdt.store.key_sources import StoreKey
from crdt.store.store_files import verify_store
from daemon.core.home.setup import open_key
from daemon.system.first_run.first_run import SetupState, SetupStatus
from fractality_client.messages import Message
from transport.rate_limit import TokenBucket
from transport.waiting import wait_at_most

LOCKED: Final = Message(
    "setup.locked",
    "Fractality is locked. To enter your passphrase, run 'fractality open'.",
)
_UNLOCKED: Final = Message("setup.unlocked", "Opening your notes.")
_WRONG: Final = Message("setup.wrong_passphrase", "This passphrase is wrong.")
_FREE_GUESSES: Final = 5
GUESS_SECONDS: Final = 30
"""The time between passphrase attempts, once `_FREE_GUESSES` are used up."""


class Unlocking:
    """A home that waits for its passphrase."""

    key: StoreKey | None = None
    on_unlocked: Callable[[], None]

    def __init__(self, home: Path) -> None:
        self.on_unlocked = lambda: None
        self._home = home
        self._guesses = TokenBucket(_FREE_GUESSES, 1 / GUESS_SECONDS, 0)
        self._unlocked = asyncio.Event()

    async def wait_changed(self, revision: int | None, seconds: float) -> SetupStatus:
        """Return the status once it differs from `revision`, or after `seconds`."""
        if revision == 0:
            await wait_at_most(self._unlocked, seconds)
        if self.key is None:
            return SetupStatus(SetupState.LOCKED, LOCKED, 0)
        return SetupStatus(SetupState.STARTING, _UNLOCKED, 1)

    def take_guess(self) -> bool:
        """Count a guess, for all browsers together; return whether it is allowed."""
        return self._guesses.take(time.monotonic_ns() // 1_000_000)

    async def unlock(self, passphrase: str) -> None:
        """Keep the store's key; raise `InvalidError` if the passphrase is wrong."""
        try:
            key = await asyncio.to_thread(open_key, self._home, lambda: passphrase)
        except KeyUnavailableError:  # it does not unwrap the key
            raise InvalidError("passphrase", _WRONG) from None
        try:
            await asyncio.to_thread(verify_store, self._home, key.key)
        except WrongKeyError:
            raise InvalidError("passphrase", _WRONG) from None
        self.key = key
        self._unlocked.set()
        self.on_unlocked()
