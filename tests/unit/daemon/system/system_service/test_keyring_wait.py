"""A service waits for a closed keyring, and does not ask its person again and again."""

import pytest

from crdt.errors import KeyringClosedError, KeyUnavailableError
from crdt.store.key_sources import StoreKey
from daemon.system.system_service import keyring_wait


def test_it_asks_again_only_when_the_keyring_is_open(monkeypatch) -> None:
    """Each try may show a window. A key that is gone is not waited for."""
    closed, key = [True] * 5, StoreKey(bytes(32), "keyring")
    answers = [KeyringClosedError("locked"), key, KeyUnavailableError("gone")]
    monkeypatch.setattr(keyring_wait, "_LOOK_SECONDS", 0.001)
    monkeypatch.setattr(
        keyring_wait, "is_keyring_closed", lambda: bool(closed) and closed.pop()
    )

    def open_key() -> StoreKey:
        if isinstance(answer := answers.pop(0), Exception):
            raise answer
        assert closed == []
        return answer

    assert keyring_wait.wait_for_key(open_key) == key
    with pytest.raises(KeyUnavailableError, match="gone"):
        keyring_wait.wait_for_key(open_key)


def test_the_wait_names_a_way_on_without_the_keyring(monkeypatch, caplog) -> None:
    """A keyring that was deleted, or whose password is forgotten, never opens."""
    monkeypatch.setattr(keyring_wait, "_LOOK_SECONDS", 0.001)

    def open_key() -> StoreKey:
        if not caplog.text:
            raise KeyringClosedError
        return StoreKey(bytes(32), "keyring")

    monkeypatch.setattr(keyring_wait, "is_keyring_closed", lambda: not caplog.text)
    keyring_wait.wait_for_key(open_key)

    assert "'fractality quit', then 'fractality passphrase --reset'" in caplog.text
