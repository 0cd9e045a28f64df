"""Stores how far a person has seen the changes of each shared space.

A mark is a version vector. It lies in the personal space, so it holds on all the
person's devices, and members never get it. Each device writes a field of its own, as a
shared field would lose one of two concurrent marks.
"""

from contextlib import suppress
from functools import reduce
from typing import Final

from crdt.errors import InvalidError
from crdt.graph.origin import PROGRAM
from crdt.graph.records import Metadata
from crdt.ids import DeviceId, format_id, parse_id
from crdt.vectors import EMPTY_VECTOR, MAX_SEQUENCE, VersionVector, merged
from fractality_client.messages import Message

_FIELDS: Final = f"{PROGRAM}seen/"


def encode_vector(vector: VersionVector) -> str:
    """Return a version vector as text."""
    return ",".join(f"{format_id(device)}.{n}" for device, n in sorted(vector.items()))


def decode_vector(text: str) -> VersionVector:
    """Undo `encode_vector`, or raise `InvalidError`."""
    with suppress(ValueError, InvalidError):
        pairs = (each.split(".") for each in text.split(",") if each)
        vector = {DeviceId(parse_id(device)): int(n) for device, n in pairs}
        if all(0 <= each <= MAX_SEQUENCE for each in vector.values()):
            return vector
    message = Message(
        "unseen.invalid_position", "must be the 'position' of a list of unseen changes"
    )
    raise InvalidError("position", message)  # the name of a field


def seen_in(state: Metadata, space: str) -> VersionVector:
    """Return the mark of a space, from the shared state node of the personal space."""
    return reduce(merged, _marks(state, space).values(), EMPTY_VECTOR)


def marking_seen(
    state: Metadata, space: str, device: DeviceId, seen: VersionVector
) -> Metadata:
    """Return the fields that a device writes to advance the mark; None deletes one."""
    mark = encode_vector(merged(seen_in(state, space), seen))
    return dict.fromkeys(_marks(state, space)) | {
        f"{_FIELDS}{space}/{format_id(device)}": mark
    }


def _marks(state: Metadata, space: str) -> dict[str, VersionVector]:
    found = {}
    for name, value in state.items():
        if name.startswith(f"{_FIELDS}{space}/") and isinstance(value, str):
            with suppress(InvalidError):
                found[name] = decode_vector(value)
    return found
