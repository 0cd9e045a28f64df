"""Lets a program name a shared note by its first name, as it names a personal one.

See `crdt.graph.opaque_keys`. Responses have the note's real key.
"""

from collections.abc import Callable
from typing import Any, Final

import msgspec

from crdt.graph.opaque_keys import opaque_key
from crdt.index.graph_index import GHOST, VISIBLE, GraphIndex

_KEY_FIELDS: Final = frozenset(
    {"key", "keys", "from", "to", "parent", "into", "root", "node", "beside"}
)


def real_key(index: GraphIndex, key: str) -> str:
    """Return the key of the shared node that a program means by `key`."""
    if index.states[index.keys.number(key)] == VISIBLE:
        return key
    opaque = opaque_key(key)
    return key if index.states[index.keys.number(opaque)] == GHOST else opaque


def with_real_keys[Given](given: Given, resolve: Callable[[str], str]) -> Given:
    """Return a query, body or command in which each key is resolved."""
    if not isinstance(given, msgspec.Struct):
        return given
    names = dict(
        zip(given.__struct_fields__, given.__struct_encode_fields__, strict=True)
    )
    of_keys = _KEY_FIELDS - {"to"} if "paths" in names else _KEY_FIELDS  # a folder

    def resolved(value: Any, *, is_key: bool) -> Any:
        if isinstance(value, list | tuple):
            return type(value)(resolved(each, is_key=is_key) for each in value)
        if isinstance(value, str):
            return resolve(value) if is_key else value
        return with_real_keys(value, resolve)

    fields = {
        name: resolved(getattr(given, name), is_key=encoded in of_keys)
        for name, encoded in names.items()
    }
    return msgspec.structs.replace(given, **fields)
