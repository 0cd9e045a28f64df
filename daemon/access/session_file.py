"""Keeps the token hashes of browser sessions outside the store.

With them, a locked daemon knows the browsers that may guess its passphrase. They grant
nothing else: the store has the sessions that count once it is open.
"""

from collections.abc import Iterable
from contextlib import suppress
from pathlib import Path

import msgspec

from crdt.store.browsers import BrowserSession
from crdt.store.private_files import write_private


def write_session_file(path: Path, sessions: Iterable[BrowserSession]) -> None:
    """Replace the file, if the disk allows; `fractality open` works without it."""
    pairs = [(each.token_hash, each.used_ms) for each in sessions]
    with suppress(OSError):
        write_private(path, msgspec.json.encode(pairs), is_flushed=False)


def read_session_file(path: Path) -> list[BrowserSession]:
    """Return the sessions in the file; none if it is missing or damaged."""
    try:
        pairs = msgspec.json.decode(path.read_bytes(), type=list[tuple[bytes, int]])
    except OSError, msgspec.DecodeError:
        return []
    return [BrowserSession(each, b"", "", used_ms, used_ms) for each, used_ms in pairs]
