"""The nodes that a person has pinned, and the template for daily notes.

They are fields of the shared state node, so they sync without changing any note. Each
pin has its own field, so that concurrent pins are all kept.
"""

import re
from collections.abc import Mapping, Sequence
from typing import Final

import msgspec

from crdt.graph.records import Metadata
from crdt.graph.schema import MAX_TIME_MS
from crdt.ids import key_hash

MAX_PINS: Final = 100
_PIN: Final = "pin."
"""Field prefix, followed by a key's hash. The value is the time of pinning in ms."""
_TEMPLATE: Final = "template"
_HASH: Final = re.compile(r"[0-9a-f]{16}")


class Pins(msgspec.Struct, frozen=True):
    """The pinned nodes and the template, by `key_hash`. The nodes may not exist."""

    pinned: Sequence[int]
    """The oldest pin first."""
    template: int | None
    times_ms: Mapping[int, int] = {}
    """When each was pinned."""


def decode_pins(metadata: Metadata) -> Pins:
    """Return the pins in the shared state, ignoring invalid values."""
    timed = sorted(
        (time_ms, hashed)
        for name, time_ms in metadata.items()
        if name.startswith(_PIN)
        and isinstance(time_ms, int)
        and (hashed := _hash_in(name.removeprefix(_PIN))) is not None
    )
    times_ms = {hashed: min(max(time_ms, 0), MAX_TIME_MS) for time_ms, hashed in timed}
    return Pins([*times_ms], _hash_in(metadata.get(_TEMPLATE)), times_ms)


def encode_pin(hashed: int, time_ms: int | None) -> Metadata:
    """Return the metadata that pin a node at a time; None unpins it."""
    return {f"{_PIN}{hashed:016x}": time_ms}


def encode_template(key: str | None) -> Metadata:
    """Return the metadata that set the template for daily notes; None clears it."""
    return {_TEMPLATE: None if key is None else f"{key_hash(key):016x}"}


def _hash_in(text: object) -> int | None:
    return int(text, 16) if isinstance(text, str) and _HASH.fullmatch(text) else None
