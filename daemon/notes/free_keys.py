"""Finds a key for a new node when the one that its file suggests is taken."""

from collections.abc import Callable
from itertools import chain, count

from crdt.ids import MAX_KEY_BYTES, NodeKey
from daemon.formats.labels import clipped
from daemon.formats.markdown.notes import key_of


def free_key(source: str, key: str, is_free: Callable[[NodeKey], bool]) -> NodeKey:
    """Return an unused key for a new node of a source, preferably `key`."""
    wanted = key_of(key)
    if is_free(wanted):
        return wanted
    long = key_of(f"{source}/{key}")
    keys = chain((long,), (_numbered(long, number) for number in count(2)))
    return next(each for each in keys if is_free(each))


def _numbered(key: NodeKey, number: int) -> NodeKey:
    ending = f"~{number}"
    return NodeKey(clipped(key, MAX_KEY_BYTES - len(ending)) + ending)
