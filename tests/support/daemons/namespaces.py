"""Network namespaces without names: the system removes one when nothing uses it.

A thread is in one namespace. Its new sockets and the processes that it starts are
there, too, and stay there.
"""

import ctypes
import os
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Final

_CLONE_NEWNET: Final = 0x40000000
_PRESENT: Final = "/proc/thread-self/ns/net"


@contextmanager
def present_namespace() -> Iterator[int]:
    """Give a file descriptor of the namespace of this thread."""
    present = os.open(_PRESENT, os.O_RDONLY)
    try:
        yield present
    finally:
        os.close(present)


def new_namespace() -> int:
    """Return a file descriptor of an empty namespace, or raise `OSError`."""
    with present_namespace() as before:
        _call("unshare", _CLONE_NEWNET)
        try:
            return os.open(_PRESENT, os.O_RDONLY)
        finally:
            enter(before)


def enter(namespace: int) -> None:
    """Move this thread into a namespace; to stay where it is needs no rights."""
    if not os.path.samestat(os.fstat(namespace), os.stat(_PRESENT)):
        _call("setns", namespace, _CLONE_NEWNET)


@contextmanager
def inside(namespace: int) -> Iterator[None]:
    """Keep this thread in a namespace until the block ends."""
    with present_namespace() as before:
        enter(namespace)
        try:
            yield
        finally:
            enter(before)


def _call(name: str, *arguments: int) -> None:
    if getattr(ctypes.CDLL(None, use_errno=True), name)(*arguments):
        number = ctypes.get_errno()
        raise OSError(number, os.strerror(number))
