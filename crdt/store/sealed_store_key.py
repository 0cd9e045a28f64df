"""Seals the key of the store to the person's recovery key, so the phrase opens it.

Specification: docs/protocol/keys.md. The secrets that devices hold would not do: a
removed device keeps them. Rule: the file does not depend on the key's source, so a
crash while that changes leaves it valid.
"""

from pathlib import Path
from typing import Final

from crdt.errors import ForgedError, InvalidError, KeyUnavailableError
from crdt.keys.crypto import KEY_BYTES, derive, open_sealed, person_keys, seal_to
from crdt.keys.phrase import parse_phrase
from crdt.store.private_files import read_small, write_private
from fractality_client.messages import Message

SEALED_KEY_NAME: Final = "store-key.sealed"
_INFO: Final = b"fractality/1 store key\0"
_SEALED_BYTES: Final = 32 + KEY_BYTES + 16


def seal_store_key(home: Path, key: bytes, recovery_key: bytes) -> None:
    """Write the sealed key, unless it is there for this recovery key and undamaged."""
    path = home / SEALED_KEY_NAME
    if path.exists():
        held = path.read_bytes()
        if held == _with_check(held[:_SEALED_BYTES], key, recovery_key):
            return
    write_private(
        path, _with_check(seal_to(recovery_key, _INFO, key), key, recovery_key)
    )


def has_sealed_key(home: Path) -> bool:
    return (home / SEALED_KEY_NAME).exists()


def open_sealed_key(home: Path, words: str) -> bytes:
    """Return the key of the store.

    Raises `InvalidError` for a wrong phrase, `KeyUnavailableError` without the file.
    """
    person = person_keys(parse_phrase(words))
    if not has_sealed_key(home):
        raise KeyUnavailableError(_NOT_SEALED)
    sealed = read_small(home / SEALED_KEY_NAME, is_secret=False)[:_SEALED_BYTES]
    try:
        return open_sealed(person.recovery_seed, _INFO, sealed)
    except ForgedError:
        raise InvalidError("phrase", _OTHER_PHRASE) from None


def _with_check(sealed: bytes, key: bytes, recovery_key: bytes) -> bytes:
    """Append a MAC to the sealed store key, to detect damage without the phrase."""
    return sealed + derive(key, "sealed store key", context=recovery_key + sealed)


_NOT_SEALED: Final = Message(
    "setup.key_not_sealed",
    "The recovery phrase cannot open this home, because it was not unlocked since"
    " Fractality was updated. Nothing was changed. Restore a backup, or pair a new home"
    " with another of your computers.",
)
_OTHER_PHRASE: Final = Message(
    "setup.other_phrase",
    "This is not the recovery phrase of this home. Nothing was changed.",
)
