"""Lets a service wait for its key while the keyring is locked.

Rule: the person is asked for the password once. As long as the keyring is known to be
closed, nothing asks again.
"""

import logging
import os
import time
from collections.abc import Callable
from concurrent.futures import Future, wait
from threading import Thread
from typing import Final

from crdt.errors import KeyringClosedError
from crdt.store.key_sources import StoreKey
from crdt.store.os_keyring import is_keyring_closed
from daemon.system.system_service.notify import notify, patience, ready, status

WAITING: Final = (
    "Waiting for the keyring, which has the key of this home. Log in to your desktop"
    " or unlock the keyring; the daemon then starts automatically. If the keyring is"
    " gone for good, your recovery phrase opens the home: run 'fractality quit', then"
    " 'fractality passphrase --reset'."
)
_LOOK_SECONDS: Final = 2.0
_LONGEST_SECONDS: Final = 600.0
logger = logging.getLogger(__name__)


def wait_for_key(open_key: Callable[[], StoreKey]) -> StoreKey:
    """Return the key when the keyring gives it; raise any other error of `open_key`."""
    key: Future[StoreKey] = Future()
    # A thread, since a keyring that asks for its password answers only after that.
    Thread(target=_ask, args=(open_key, key), daemon=True).start()
    if wait([key], _LOOK_SECONDS).not_done:
        logger.warning(WAITING)
        # The service's starter must not wait as well: it could be the login itself.
        notify(os.environ, status(WAITING), *ready())
        while wait([key], _LOOK_SECONDS).not_done:
            notify(os.environ, patience(120))
        notify(os.environ, status(""), patience(120))
    return key.result()


def _ask(open_key: Callable[[], StoreKey], key: Future[StoreKey]) -> None:
    pause = _LOOK_SECONDS
    while not key.done():
        try:
            key.set_result(open_key())
        except KeyringClosedError:
            if not is_keyring_closed():  # it cannot tell, and each try may ask again
                time.sleep(pause)
                pause = min(2 * pause, _LONGEST_SECONDS)
            while is_keyring_closed():
                time.sleep(_LOOK_SECONDS)
        except Exception as error:  # noqa: BLE001  # `wait_for_key` raises it
            key.set_exception(error)
