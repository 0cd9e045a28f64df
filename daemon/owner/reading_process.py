"""The program of a process that reads parts of a checkpoint for `reading_ahead`.

Rule: secrets and content go through its only connection. Each message has its size
before it. It gets a `Space` first, and then parts, each of which it answers.
"""

import os
import socket
from contextlib import suppress
from io import BufferedRWPair
from typing import Final

import msgspec

from crdt.confidential import Confidential
from crdt.keys.space_keys import SpaceKeys
from crdt.replica.read_shards import ShardWriters, read_part
from daemon.memory import forbid_core_files

SIZE_BYTES: Final = 4
_NICENESS: Final = 15
"""Those who wait for an answer of the daemon go first."""


class Space(Confidential, frozen=True, array_like=True):
    """What the process has to know to read parts."""

    keys: SpaceKeys
    writers: ShardWriters


def send(pipe: BufferedRWPair, message: bytes) -> None:
    """Write a message; raise an `OSError` if nobody reads any more."""
    pipe.write(len(message).to_bytes(SIZE_BYTES))
    pipe.write(message)
    pipe.flush()


def receive(pipe: BufferedRWPair) -> bytes:
    """Return the next message, or raise an `EOFError`."""
    head = pipe.read(SIZE_BYTES)
    message = pipe.read(int.from_bytes(head))
    if len(head) < SIZE_BYTES or len(message) < int.from_bytes(head):
        raise EOFError
    return message


def main() -> None:
    """Answer each part until the connection ends, which is the standard input."""
    forbid_core_files()
    with suppress(PermissionError):  # the filter of a service can forbid it
        os.nice(_NICENESS)
    pipe = socket.socket(fileno=0).makefile("rwb")
    try:
        space = msgspec.msgpack.decode(receive(pipe), type=Space)
        while True:
            send(pipe, read_part(receive(pipe), space.writers, space.keys))
    except (EOFError, OSError):
        pass  # the daemon needs nothing more, or has ended


if __name__ == "__main__":
    main()
