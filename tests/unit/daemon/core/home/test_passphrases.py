"""The recovery phrase opens a home whose passphrase or keyring entry is lost."""

from contextlib import suppress
from itertools import count

import pytest

from crdt.errors import InvalidError, KeyGoneError, KeyUnavailableError, StoreInUseError
from crdt.keys.crypto import hpke_public_key, person_keys
from crdt.keys.phrase import parse_phrase
from crdt.store import key_sources
from crdt.store.os_keyring import OsKeyring
from crdt.store.sealed_store_key import SEALED_KEY_NAME, open_sealed_key, seal_store_key
from daemon.core.home.home import locked
from daemon.core.home.passphrases import reset_passphrase
from daemon.core.home.setup import initialise, new_words, open_key
from tests.unit.crdt.store.test_key_sources import MemoryKeyring

NEW = "quince and slate"


def files(home):
    return {each.name: each.read_bytes() for each in home.iterdir()}


@pytest.fixture
def words(tmp_path):
    return initialise(tmp_path, None, "key-file", None, environment={}).words


def test_a_wrong_phrase_or_a_short_passphrase_changes_nothing(tmp_path, words):
    """Neither a valid phrase of another person, nor a mistyped one."""
    before = files(tmp_path)
    for phrase, new, cause in (
        (new_words(), NEW, "not the recovery phrase"),
        (f"zzzz {words.split(maxsplit=1)[1]}", NEW, "phrase"),
        (words, "short", "at least 8"),
    ):
        with pytest.raises(InvalidError, match=cause):
            reset_passphrase(tmp_path, lambda e=phrase: e, lambda e=new: e)
    assert files(tmp_path) == before


@pytest.mark.parametrize("lost", ["store.key", "store-key.json"])
def test_the_phrase_needs_no_other_key_file(tmp_path, words, lost):
    """The store keeps its key."""
    key = open_key(tmp_path, None, environment={}).key
    (tmp_path / lost).unlink()

    reset_passphrase(tmp_path, lambda: words, lambda: NEW)

    assert open_key(tmp_path, lambda: NEW, environment={}).key == key


def test_a_home_opens_after_a_crash_at_any_write(tmp_path, words, monkeypatch):
    """By its former source or the new one, and always by the phrase."""
    key, steps = open_key(tmp_path, None, environment={}).key, count()
    write = key_sources.write_private

    def crashing(path, content):
        if next(steps) % 2:
            write(path, content)
        raise SystemExit

    monkeypatch.setattr(key_sources, "write_private", crashing)
    for source in "key-file", "passphrase":
        with suppress(SystemExit):
            reset_passphrase(tmp_path, lambda: words, lambda: NEW)
        found = open_key(tmp_path, lambda: NEW, environment={})
        assert (found.key, found.source) == (key, source)
        assert open_sealed_key(tmp_path, words) == key


def test_a_keyring_that_was_reset_gets_the_key_again(tmp_path, words):
    """The error names the command for that."""
    key, backend = open_sealed_key(tmp_path, words), MemoryKeyring()
    keyring = {"open_keyring": lambda: OsKeyring(backend)}
    key_sources.move_to_keyring(tmp_path, key, bytes, **keyring)
    backend.entries.clear()
    with pytest.raises(KeyGoneError, match="passphrase --reset --keyring"):
        key_sources.find_store_key(tmp_path, {}, None, **keyring)

    key_sources.move_to_keyring(tmp_path, key, lambda n: b"x" * n, **keyring)

    assert key_sources.find_store_key(tmp_path, {}, None, **keyring).key == key


def test_the_key_is_sealed_again_only_if_needed(tmp_path, words):
    """That is after damage, or once the device has joined another person."""
    key, file = open_sealed_key(tmp_path, words), tmp_path / SEALED_KEY_NAME
    other = new_words()
    own, others = (
        hpke_public_key(person_keys(parse_phrase(e)).recovery_seed)
        for e in (words, other)
    )
    before = file.read_bytes()
    seal_store_key(tmp_path, key, own)
    assert file.read_bytes() == before
    file.write_bytes(bytes([before[0] ^ 1]) + before[1:])
    seal_store_key(tmp_path, key, own)
    assert open_sealed_key(tmp_path, words) == key
    seal_store_key(tmp_path, key, others)
    assert open_sealed_key(tmp_path, other) == key
    file.unlink()
    with pytest.raises(KeyUnavailableError, match="not unlocked since"):
        open_sealed_key(tmp_path, other)


def test_a_daemon_that_holds_the_home_has_to_be_quit(tmp_path, words):
    """It does so on the lock screen, too, and while it waits for the keyring."""
    with locked(tmp_path), pytest.raises(StoreInUseError, match="fractality quit"):
        reset_passphrase(tmp_path, lambda: words, lambda: NEW)
