"""Changes how an existing home is locked. The key of its store stays the same."""

import os
import secrets
from collections.abc import Callable, Iterator, Mapping
from contextlib import ExitStack, contextmanager
from pathlib import Path

from crdt.errors import NotFoundError, StoreInUseError
from crdt.store.database import Database, is_outdated
from crdt.store.key_sources import KeySource, StoreKey, move_to_keyring, set_passphrase
from crdt.store.sealed_store_key import open_sealed_key
from crdt.store.store_files import verify_store
from daemon.core.home.home import has_store, locked
from daemon.core.home.setup import AskPassphrase, load_secrets, open_key


def change_passphrase(
    home: Path,
    ask_present: AskPassphrase,
    ask_new: AskPassphrase,
    *,
    environment: Mapping[str, str] = os.environ,
) -> None:
    """Lock an existing home by a new passphrase, also one that had none.

    Raises `StoreInUseError` while a daemon runs, and `WrongKeyError` or
    `KeyUnavailableError` if the present key does not open the store.
    """
    with _locked_device(home):
        key = open_key(home, ask_present, environment=environment)
        if not is_outdated(home, key.key):  # which checks the key, too
            with Database(home, key.key) as database:
                load_secrets(database.writer)
        set_passphrase(home, key, ask_new, secrets.token_bytes)


def reset_passphrase(
    home: Path, ask_words: Callable[[], str], ask_new: AskPassphrase | None
) -> None:
    """Do `lock_anew` for a home whose daemon is stopped."""
    with _locked_device(home):
        lock_anew(home, ask_words(), ask_new)


def lock_anew(home: Path, words: str, ask_new: AskPassphrase | None) -> StoreKey:
    """Open a home with the recovery phrase, and lock it by a new passphrase, or without
    one by the keyring. The caller holds the home's lock.

    Raises `InvalidError` for a wrong phrase or a short passphrase.
    """
    source: KeySource = "keyring" if ask_new is None else "passphrase"
    key = StoreKey(open_sealed_key(home, words), source)
    verify_store(home, key.key)
    if ask_new is None:
        move_to_keyring(home, key.key, secrets.token_bytes)
    else:
        set_passphrase(home, key, ask_new, secrets.token_bytes)
    return key


@contextmanager
def _locked_device(home: Path) -> Iterator[None]:
    if not has_store(home):
        raise NotFoundError(f"There is no device in {home}; nothing was changed.")
    with ExitStack() as held:
        try:
            held.enter_context(locked(home))
        except StoreInUseError as error:
            raise StoreInUseError(f"{error} Stop it first: fractality quit") from None
        yield
