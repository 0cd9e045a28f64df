"""Reads the masked entries of a shard's map.

Yjs keeps the key of a deleted entry for ever. A masked entry is stored under a random
key, its *mask*, and has its own key in the value, so that both go when it is deleted.
Devices that create it concurrently choose different masks: the last in order wins, and
shadows the others. Specification: docs/protocol/shard.md, "Masked entries".
"""

from collections import defaultdict
from collections.abc import Mapping
from typing import Final

_MARK: Final = "\x1e"
"""Begins a mask, and separates key and value. JSON never has it unescaped."""


def new_mask(client: int, nonce: bytes) -> str:
    """Return a new mask. As in Yjs, the mask of the higher client id wins."""
    return f"{_MARK}{client:014x}{nonce.hex()}"


def is_mask(stored_key: str) -> bool:
    return stored_key.startswith(_MARK)


def masked_value(key: str, value: str) -> str:
    return f"{key}{_MARK}{value}"


def own_key(stored_key: str, stored_value: str) -> str:
    """Return the key of an entry, whether or not it is masked."""
    return stored_value.rpartition(_MARK)[0] if is_mask(stored_key) else stored_key


def unmasked(stored: dict[str, str]) -> dict[str, str]:
    """Return the values of a map by their own keys, without shadowed entries."""
    masks = sorted(filter(is_mask, stored))
    if not masks:
        return stored
    parts = (stored[mask].rpartition(_MARK) for mask in masks)
    plain = {key: value for key, value in stored.items() if not is_mask(key)}
    return {key: value for key, _, value in parts} | plain


def stored_keys(stored: Mapping[str, str]) -> dict[str, list[str]]:
    """Return the Yjs keys of each entry, by its own key. The last one wins."""
    found = defaultdict[str, list[str]](list)
    for place in sorted(stored, key=lambda each: (not is_mask(each), each)):
        found[own_key(place, stored[place])].append(place)
    return dict(found)
