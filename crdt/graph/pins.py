"""The nodes that a person has pinned, and the template for the note of a day.

They stand in the metadata of the land's node: so they reach all devices, and no note is
changed for them. Each pin is a field, so that pins of several devices are all kept.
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
"""Before the hash of a key. The value is when it was pinned, in ms."""
_TEMPLATE: Final = "template"
_HASH: Final = re.compile(r"[0-9a-f]{16}")


class Pins(msgspec.Struct, frozen=True):
    """Nodes by the `key_hash` of their keys. They may be gone."""

    pinned: Sequence[int]
    """The oldest pin first."""
    template: int | None
    times_ms: Mapping[int, int] = {}
    """When each was pinned."""


def decode_pins(metadata: Metadata) -> Pins:
    """Return the pins that metadata hold, but no nonsense that a device wrote."""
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
    """Return the metadata that pin a node at a time, or with None no longer."""
    return {f"{_PIN}{hashed:016x}": time_ms}


def encode_template(key: str | None) -> Metadata:
    """Return the metadata that make a node the template, or with None no node."""
    return {_TEMPLATE: None if key is None else f"{key_hash(key):016x}"}


def _hash_in(text: object) -> int | None:
    return int(text, 16) if isinstance(text, str) and _HASH.fullmatch(text) else None
