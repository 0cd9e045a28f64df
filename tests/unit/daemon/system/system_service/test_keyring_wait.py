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
