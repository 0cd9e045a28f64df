"""Keeps a secret text in the keyring of the operating system.

This is the only file that uses the `keyring` library. Rule: a secret goes only to back
ends that are known to encrypt, never to those that write plain files or keep nothing.
"""

from collections.abc import Callable, Iterable
from contextlib import closing
from typing import Final, Protocol

from crdt.errors import KeyringClosedError, KeyUnavailableError

_SERVICE: Final = "fractality"
_DESKTOP: Final = "keyring.backends.SecretService"
_ENCRYPTING_MODULES: Final = frozenset(
    {
        _DESKTOP,
        "keyring.backends.Windows",
        "keyring.backends.kwallet",
        "keyring.backends.libsecret",
        "keyring.backends.macOS",
    }
)


class Backend(Protocol):
    """The methods of a back end of the `keyring` library that this file uses."""

    def get_password(self, service: str, username: str, /) -> str | None:
        """Return an entry, or None if there is none."""

    def set_password(self, service: str, username: str, password: str, /) -> None:
        """Keep an entry."""

    def delete_password(self, service: str, username: str, /) -> None:
        """Remove an entry."""


class OsKeyring:
    """A back end whose errors all become `KeyUnavailableError`."""

    def __init__(self, backend: Backend) -> None:
        self._backend = backend

    def read(self, entry: str) -> str | None:
        """Return the secret of an entry, None if there is none.

        Raises `KeyUnavailableError` if the keyring is locked or fails.
        """
        return _guarded(lambda: self._backend.get_password(_SERVICE, entry))

    def write(self, entry: str, secret: str) -> None:
        """Keep a secret; raise `KeyUnavailableError` unless it can be read back."""
        _guarded(lambda: self._backend.set_password(_SERVICE, entry, secret))
        if self.read(entry) != secret:
            msg = "The keyring of the system did not keep the key it was given."
            raise KeyUnavailableError(msg)

    def remove(self, entry: str) -> None:
        """Remove an entry; raise `KeyUnavailableError` if that fails."""
        _guarded(lambda: self._backend.delete_password(_SERVICE, entry))


type OpenKeyring = Callable[[], OsKeyring | None]


def open_os_keyring() -> OsKeyring | None:
    """Return the keyring of this login session, None if there is no safe one."""
    try:
        # Imported late: it takes 60 ms, and other sources of the key do not need it.
        import keyring

        backend = keyring.get_keyring()
    except Exception:  # noqa: BLE001  a back end named in a user's configuration runs here and may raise anything; then there is no keyring
        return None
    chosen = encrypting_backend(backend)
    return None if chosen is None else OsKeyring(chosen)


def is_keyring_closed() -> bool:
    """Whether there is no keyring, or it is known to be locked; nobody is asked."""
    import keyring

    try:
        if open_os_keyring() is None:
            # The library remembers what it found, but a keyring may come later.
            keyring.backend.get_all_keyring.reset()
            keyring.core.init_backend()
            return True
        if type(encrypting_backend(keyring.get_keyring())).__module__ != _DESKTOP:
            return False
        import secretstorage

        with closing(secretstorage.dbus_init()) as bus:
            return secretstorage.Collection(bus).is_locked()
    except Exception:  # noqa: BLE001  each back end raises what its own library raises
        return True


def encrypting_backend(backend: Backend) -> Backend | None:
    """Return the back end, or the first one of a chain, that is known to encrypt."""
    chain: Iterable[Backend] = getattr(backend, "backends", (backend,))
    return next(
        (link for link in chain if type(link).__module__ in _ENCRYPTING_MODULES), None
    )


def _guarded[Result](call: Callable[[], Result]) -> Result:
    try:
        return call()
    except Exception as error:  # noqa: BLE001  each back end raises what its own library raises
        # Only the kind of error: its text comes from the back end and may repeat the
        # secret.
        msg = (
            f"The keyring of the system refused ({type(error).__name__}): "
            "unlock it, or log in to a session that has one, and try again."
        )
        raise KeyringClosedError(msg) from None
