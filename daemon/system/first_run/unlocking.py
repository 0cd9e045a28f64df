"""Takes the passphrase or recovery phrase of a locked home from a browser."""

import asyncio
from collections.abc import Callable
from pathlib import Path
from typing import Final

from crdt.errors import InvalidError, KeyUnavailableError, WrongKeyError
from crdt.store.key_sources import KeySource, StoreKey
from crdt.store.store_files import verify_key
from daemon.core.home.passphrases import lock_anew
from daemon.core.home.setup import open_key
from daemon.system.first_run.first_run import SetupState, SetupStatus
from fractality_client.messages import Message
from transport.waiting import wait_at_most

LOCKED: Final = Message(
    "setup.locked",
    "Fractality is locked. To unlock it, run 'fractality open'.",
)
_UNLOCKED: Final = Message("setup.unlocked", "Opening your notes.")
_WRONG: Final = Message("setup.wrong_passphrase", "This passphrase is wrong.")
FREE_GUESSES: Final = 5
GUESS_SECONDS: Final = 30
"""The time between passphrase attempts, once `FREE_GUESSES` are used up."""


class Unlocking:
    """A home that waits for its passphrase."""

    key: StoreKey | None = None
    on_unlocked: Callable[[], None]

    def __init__(self, home: Path, source: KeySource = "passphrase") -> None:
        """`source` is `keyring` if that has lost the key."""
        self.source: Final = source
        self.on_unlocked = lambda: None
        self._home = home
        self._unlocked = asyncio.Event()

    async def wait_changed(self, revision: int | None, seconds: float) -> SetupStatus:
        """Return the status once it differs from `revision`, or after `seconds`."""
        if revision == 0:
            await wait_at_most(self._unlocked, seconds)
        if self.key is None:
            return SetupStatus(SetupState.LOCKED, LOCKED, 0)
        return SetupStatus(SetupState.STARTING, _UNLOCKED, 1)

    async def unlock(self, passphrase: str) -> None:
        """Keep the store's key; raise `InvalidError` if the passphrase is wrong."""
        self._keep(await key_by_passphrase(self._home, passphrase))

    async def reset(self, words: str, passphrase: str | None) -> None:
        """Keep the key that the recovery phrase opens, and lock the home anew."""
        ask = None if passphrase is None else lambda: passphrase
        self._keep(await asyncio.to_thread(lock_anew, self._home, words, ask))

    def _keep(self, key: StoreKey) -> None:
        self.key = key
        self._unlocked.set()
        self.on_unlocked()


async def key_by_passphrase(home: Path, passphrase: str) -> StoreKey:
    """Return the store's key; raise `InvalidError` if the passphrase is wrong."""
    try:
        key = await asyncio.to_thread(open_key, home, lambda: passphrase)
        await asyncio.to_thread(verify_key, home, key.key)
    except KeyUnavailableError, WrongKeyError:
        raise InvalidError("passphrase", _WRONG) from None
    return key
