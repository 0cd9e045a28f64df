"""Stops a long query of maintenance when other work waits for its thread."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import Final

import apsw

_INSTRUCTIONS: Final = 10_000
"""SQLite instructions between two checks; they take less than a millisecond."""


class PreemptedError(Exception):
    """A step of maintenance was rolled back, and has to be repeated later."""


@contextmanager
def preemptible(
    connection: apsw.Connection, is_awaited: Callable[[], bool]
) -> Iterator[None]:
    """Raise `PreemptedError` from a statement of the block once `is_awaited`.

    That can end the transaction, so the block must change nothing but the store.
    """
    connection.set_progress_handler(is_awaited, _INSTRUCTIONS, id=preemptible)
    try:
        yield
    except apsw.InterruptError as error:
        raise PreemptedError from error
    finally:
        connection.set_progress_handler(None, id=preemptible)
