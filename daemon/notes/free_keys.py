"""Finds a key for a new node when the one that its file suggests is taken."""

from collections.abc import Callable, Iterator
from itertools import chain, count

from crdt.graph.opaque_keys import opaque_key
from crdt.ids import MAX_KEY_BYTES, NodeKey
from daemon.formats.labels import clipped
from daemon.formats.markdown.notes import key_of


def free_key(
    source: str,
    key: str,
    is_free: Callable[[NodeKey], bool],
    *,
    is_opaque: bool = False,
) -> NodeKey:
    """Return an unused key for a new node of a source, preferably `key`.

    One that `is_opaque` does not spell it.
    """
    return next(filter(is_free, _candidates(source, key, is_opaque=is_opaque)))


def file_key(path: str, *, is_shared: bool) -> NodeKey:
    """Return the preferred key of a new file's node."""
    return opaque_key(key_of(path)) if is_shared else key_of(path)


def _candidates(source: str, key: str, *, is_opaque: bool) -> Iterator[NodeKey]:
    yield file_key(key, is_shared=is_opaque)
    long = key_of(f"{source}/{key}")
    for each in chain((long,), (_numbered(long, number) for number in count(2))):
        yield opaque_key(each) if is_opaque else each


def _numbered(key: NodeKey, number: int) -> NodeKey:
    ending = f"~{number}"
    return NodeKey(clipped(key, MAX_KEY_BYTES - len(ending)) + ending)
