"""Keeps a copy of an unconfirmed recovery phrase outside the store, under its key.

Without it, a damaged store would take along the only key of its backups.
"""

import secrets
from pathlib import Path
from typing import Final

from crdt.errors import ForgedError, KeyUnavailableError
from crdt.keys.crypto import unwrap_key, wrap_key
from crdt.keys.phrase import new_phrase, parse_phrase
from crdt.store.private_files import read_small, write_private
from daemon.core.home.home import PHRASE_NAME

_PURPOSE: Final = "unconfirmed recovery phrase"
_SALT_BYTES: Final = 16


def write_phrase_copy(home: Path, key: bytes, words: str) -> None:
    if read_phrase_copy(home, key) != words:
        salt = secrets.token_bytes(_SALT_BYTES)
        wrapped = wrap_key(key, _PURPOSE, salt, parse_phrase(words))
        write_private(home / PHRASE_NAME, salt + wrapped)


def read_phrase_copy(home: Path, key: bytes) -> str | None:
    """Return the phrase; None if there is no intact copy."""
    try:
        held = read_small(home / PHRASE_NAME, is_secret=False)
        salt, wrapped = held[:_SALT_BYTES], held[_SALT_BYTES:]
        return new_phrase(unwrap_key(key, _PURPOSE, salt, wrapped))
    except KeyUnavailableError, ForgedError:
        return None


def delete_phrase_copy(home: Path) -> None:
    (home / PHRASE_NAME).unlink(missing_ok=True)
