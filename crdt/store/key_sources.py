"""Finds or makes the key of the encrypted store: systemd, keyring, passphrase or file.

Specification: docs/protocol/keys.md. Rules of this file:

1. The source is chosen when a home is made and recorded in `store-key.json`; a source
   that fails later is an error, never a reason to make another key.
2. The key is durable before the record, and the record before the key is used: a home
   never holds data whose key is lost.
3. An existing key is used, never overwritten.
"""

import os
from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from pathlib import Path
from typing import Annotated, Final, Literal

import msgspec

from crdt.confidential import Confidential
from crdt.errors import (
    ConflictError,
    ForgedError,
    InvalidError,
    KeyGoneError,
    KeyringClosedError,
    KeyUnavailableError,
    NotAskableError,
)
from crdt.keys.crypto import (
    KEY_BYTES,
    RECOMMENDED_COST,
    Argon2idCost,
    Randomness,
    passphrase_key,
    unwrap_key,
    wrap_key,
)
from crdt.store.os_keyring import OpenKeyring, open_os_keyring
from crdt.store.private_files import read_small, write_private

RECORD_NAME: Final = "store-key.json"
KEY_FILE_NAME: Final = "store.key"
CREDENTIAL_NAME: Final = "fractality-store-key"
MIN_PASSPHRASE_CHARACTERS: Final = 8
_WRAPPING: Final = "store key under a passphrase"

type KeySource = Literal["systemd-credential", "keyring", "passphrase", "key-file"]
type AskPassphrase = Callable[[], str]
type ReadCredential = Callable[[], bytes | None]
"""Returns the credential to a process that systemd has not started, if it may."""


class StoreKey(Confidential, frozen=True):
    """The key of the store and where it came from."""

    key: bytes
    source: KeySource


class _Record(msgspec.Struct, frozen=True, forbid_unknown_fields=True, kw_only=True):
    version: Literal[1] = 1


class _Credential(_Record, frozen=True, tag_field="source", tag="systemd-credential"):
    pass


class _Keyring(_Record, frozen=True, tag_field="source", tag="keyring"):
    entry: str


class _Passphrase(_Record, frozen=True, tag_field="source", tag="passphrase"):
    salt: Annotated[bytes, msgspec.Meta(min_length=16, max_length=64)]
    # Bounded, so that a damaged record cannot ask for all memory.
    memory_kib: Annotated[int, msgspec.Meta(ge=8, le=1024 * 1024)]
    iterations: Annotated[int, msgspec.Meta(ge=1, le=100)]
    lanes: Annotated[int, msgspec.Meta(ge=1, le=64)]
    wrapped: Annotated[bytes, msgspec.Meta(max_length=256)] = b""
    """The store key, encrypted by a passphrase that was set later; otherwise empty."""


class _KeyFile(_Record, frozen=True, tag_field="source", tag="key-file"):
    pass


type _AnyRecord = _Credential | _Keyring | _Passphrase | _KeyFile
_SOURCES: Final[Mapping[type[_Record], KeySource]] = {
    _Credential: "systemd-credential",
    _Keyring: "keyring",
    _Passphrase: "passphrase",
    _KeyFile: "key-file",
}


def has_store_key(home: Path) -> bool:
    """Whether a store key was made for this home."""
    return (home / RECORD_NAME).exists()


def find_store_key(
    home: Path,
    environment: Mapping[str, str],
    ask_passphrase: AskPassphrase | None,
    *,
    open_keyring: OpenKeyring = open_os_keyring,
    read_credential: ReadCredential = lambda: None,
) -> StoreKey:
    """Return the key of a home from the source that was chosen when it was made.

    Raises `KeyUnavailableError` with a text that says what to do.
    """
    record = _read_record(home)
    match record:
        case _Credential():
            return StoreKey(
                _credential(environment, read_credential), "systemd-credential"
            )
        case _Keyring(entry=entry):
            return StoreKey(_keyring_key(open_keyring, entry), "keyring")
        case _Passphrase():
            return StoreKey(_asked_key(record, ask_passphrase), "passphrase")
        case _KeyFile():
            path = home / KEY_FILE_NAME
            content = read_small(path, is_secret=True)
            return StoreKey(_parse_key(content, str(path)), "key-file")


def key_source_choices(
    home: Path,
    environment: Mapping[str, str],
    *,
    open_keyring: OpenKeyring = open_os_keyring,
) -> Sequence[KeySource]:
    """Return the possible key sources for a new home, the default first.

    If an earlier try was interrupted and has left a key, it is where that key is.
    """
    if has_store_key(home):
        return (_SOURCES[type(_read_record(home))],)
    first = _first_choice(environment, None, open_keyring)
    others: tuple[KeySource, ...] = ("passphrase", "key-file")
    return (first, *(each for each in others if each != first))


def create_store_key(
    home: Path,
    environment: Mapping[str, str],
    ask_passphrase: AskPassphrase | None,
    randomness: Randomness,
    *,
    preference: KeySource | None = None,
    open_keyring: OpenKeyring = open_os_keyring,
    read_credential: ReadCredential = lambda: None,
    cost: Argon2idCost = RECOMMENDED_COST,
) -> StoreKey:
    """Choose or make the key of a new home, and record where it is kept.

    Without a preference it is the systemd credential if there is one, else the keyring
    if one works, else a passphrase if a person can be asked, else a key file.
    Raises `ConflictError` if the home has a key, `KeyUnavailableError` if the source
    fails, `InvalidError` for a passphrase that is too short.
    """
    if has_store_key(home):
        msg = f"{home} already has a store key. Nothing was changed."
        raise ConflictError(msg)
    source = preference or _first_choice(environment, ask_passphrase, open_keyring)
    record: _AnyRecord
    match source:
        case "systemd-credential":
            key, record = _credential(environment, read_credential), _Credential()
        case "keyring":
            key = randomness(KEY_BYTES)
            record = _to_keyring(open_keyring, key, randomness)
        case "passphrase":
            key, record = _new_passphrase_key(ask_passphrase, randomness, cost)
        case "key-file":
            key, record = _new_key_file(home, randomness), _KeyFile()
    write_private(home / RECORD_NAME, msgspec.json.encode(record) + b"\n")
    return StoreKey(key, source)


def set_passphrase(
    home: Path,
    key: StoreKey,
    ask_passphrase: AskPassphrase,
    randomness: Randomness,
    *,
    open_keyring: OpenKeyring = open_os_keyring,
    cost: Argon2idCost = RECOMMENDED_COST,
) -> None:
    """Lock a home by a new passphrase; `key` stays the key of its store.

    Other places that hold the key forget it after the new record is durable. Raises
    `InvalidError` for a passphrase that is too short; then nothing is changed.
    """
    before = _readable_record(home)
    outer, record = _new_passphrase_key(ask_passphrase, randomness, cost)
    wrapped = wrap_key(outer, _WRAPPING, record.salt, key.key)
    record = msgspec.structs.replace(record, wrapped=wrapped)
    _replace_record(home, before, record, open_keyring)


def move_to_keyring(
    home: Path,
    key: bytes,
    randomness: Randomness,
    *,
    open_keyring: OpenKeyring = open_os_keyring,
) -> None:
    """Keep the key of a home's store in a new entry of the keyring, and only there."""
    before = _readable_record(home)
    record = _to_keyring(open_keyring, key, randomness)
    _replace_record(home, before, record, open_keyring)


def _replace_record(
    home: Path, before: _AnyRecord | None, record: _AnyRecord, open_keyring: OpenKeyring
) -> None:
    write_private(home / RECORD_NAME, msgspec.json.encode(record) + b"\n")
    _forget(before, open_keyring)
    (home / KEY_FILE_NAME).unlink(missing_ok=True)


def _readable_record(home: Path) -> _AnyRecord | None:
    """Return the record, if it is intact. The recovery phrase opens a home without."""
    with suppress(KeyUnavailableError):
        return _read_record(home)
    return None


def discard_store_key(
    home: Path, *, open_keyring: OpenKeyring = open_os_keyring
) -> None:
    """Remove the key of a home that holds no data, and the record of the key.

    If the keyring does not open, its entry stays there: nobody can use it.
    """
    if has_store_key(home):
        _forget(_read_record(home), open_keyring)
    for name in (RECORD_NAME, KEY_FILE_NAME):
        (home / name).unlink(missing_ok=True)


def _forget(record: _AnyRecord | None, open_keyring: OpenKeyring) -> None:
    """Remove the key from the keyring, if it is there and the keyring opens."""
    if isinstance(record, _Keyring) and (keyring := open_keyring()) is not None:
        with suppress(KeyUnavailableError):
            keyring.remove(record.entry)


def _first_choice(
    environment: Mapping[str, str],
    ask_passphrase: AskPassphrase | None,
    open_keyring: OpenKeyring,
) -> KeySource:
    if _credential_path(environment) is not None:
        return "systemd-credential"
    if _keyring_works(open_keyring):
        return "keyring"
    return "key-file" if ask_passphrase is None else "passphrase"


def _read_record(home: Path) -> _AnyRecord:
    path = home / RECORD_NAME
    if not path.exists():
        msg = (
            f"{path} is missing. Only this file says where the key of this home is"
            " kept: restore it from a backup."
        )
        raise KeyUnavailableError(msg)
    try:
        record: _AnyRecord = _DECODER.decode(read_small(path, is_secret=False))
    except msgspec.DecodeError, UnicodeDecodeError:
        msg = f"{path} is damaged: restore it from a backup."
        raise KeyUnavailableError(msg) from None
    return record


def _credential_path(environment: Mapping[str, str]) -> Path | None:
    """Return the path of the credential from systemd, None if there is none."""
    folder = environment.get("CREDENTIALS_DIRECTORY")
    path = Path(folder or "/", CREDENTIAL_NAME)
    # A folder inherited from another user's service cannot be read, and is not ours.
    return path if folder and os.access(path, os.R_OK) else None


def _credential(environment: Mapping[str, str], read: ReadCredential) -> bytes:
    path = _credential_path(environment)
    # The mode is not checked: systemd sets access lists, which look like open modes.
    content = read() if path is None else read_small(path, is_secret=False)
    if content is None:
        msg = (
            f"systemd passed no credential {CREDENTIAL_NAME}, which holds the key of "
            "this home: start the program as its systemd service."
        )
        raise KeyUnavailableError(msg)
    return _parse_key(content, f"the systemd credential {CREDENTIAL_NAME}")


def _keyring_works(open_keyring: OpenKeyring) -> bool:
    try:
        keyring = open_keyring()
        if keyring is None:
            return False
        keyring.read("probe")
    except KeyUnavailableError:
        return False
    return True


def _keyring_key(open_keyring: OpenKeyring, entry: str) -> bytes:
    keyring = open_keyring()
    if keyring is None:
        msg = (
            "The key of this home is in the keyring of the system, but this session "
            "has no keyring: log in to the desktop session that has it."
        )
        raise KeyringClosedError(msg)
    secret = keyring.read(entry)
    if secret is None:
        msg = (
            f"The key of this home is gone: the keyring of the system has no entry "
            f"{entry} of 'fractality'. Open the home with your recovery phrase:"
            " fractality passphrase --reset --keyring"
        )
        raise KeyGoneError(msg)
    return _parse_key(secret.encode(), f"the keyring entry {entry}")


def _to_keyring(
    open_keyring: OpenKeyring, key: bytes, randomness: Randomness
) -> _Keyring:
    keyring = open_keyring()
    if keyring is None:
        msg = "This session has no keyring that encrypts: choose another key source."
        raise KeyUnavailableError(msg)
    entry = f"store-key-{randomness(8).hex()}"
    keyring.write(entry, key.hex())
    return _Keyring(entry=entry)


def _asked_key(record: _Passphrase, ask_passphrase: AskPassphrase | None) -> bytes:
    if ask_passphrase is None:
        msg = (
            "This home is locked by a passphrase, and there is no way to ask for it "
            "here: start the program in a terminal."
        )
        raise NotAskableError(msg)
    cost = Argon2idCost(record.memory_kib, record.iterations, record.lanes)
    outer = passphrase_key(ask_passphrase(), record.salt, cost)
    if not record.wrapped:
        return outer
    try:
        return unwrap_key(outer, _WRAPPING, record.salt, record.wrapped)
    except ForgedError:
        msg = (
            "This is not the passphrase of this home. Nothing was changed. If you"
            " have forgotten it: fractality passphrase --reset"
        )
        raise KeyUnavailableError(msg) from None


def _new_passphrase_key(
    ask_passphrase: AskPassphrase | None, randomness: Randomness, cost: Argon2idCost
) -> tuple[bytes, _Passphrase]:
    if ask_passphrase is None:
        msg = (
            "A passphrase was chosen to lock this home, and there is no way to ask it."
        )
        raise KeyUnavailableError(msg)
    passphrase = ask_passphrase()
    if len(passphrase) < MIN_PASSPHRASE_CHARACTERS:
        detail = f"must have at least {MIN_PASSPHRASE_CHARACTERS} characters"
        raise InvalidError("passphrase", detail)
    record = _Passphrase(
        salt=randomness(16),
        memory_kib=cost.memory_kib,
        iterations=cost.iterations,
        lanes=cost.lanes,
    )
    return passphrase_key(passphrase, record.salt, cost), record


def _new_key_file(home: Path, randomness: Randomness) -> bytes:
    path = home / KEY_FILE_NAME
    if not path.exists():
        write_private(path, randomness(KEY_BYTES).hex().encode() + b"\n")
    return _parse_key(read_small(path, is_secret=True), str(path))


def _parse_key(content: bytes, place: str) -> bytes:
    """Return a key that is written as 32 raw bytes or 64 hexadecimal characters."""
    if len(content) == KEY_BYTES:
        return content
    try:
        key = bytes.fromhex(content.decode("ascii"))
    except ValueError:
        key = b""
    if len(key) != KEY_BYTES:
        msg = f"{place} does not hold a key of 32 bytes or 64 hexadecimal characters."
        raise KeyUnavailableError(msg)
    return key


_DECODER: Final = msgspec.json.Decoder(_AnyRecord)
