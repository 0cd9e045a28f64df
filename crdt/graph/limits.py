"""Checks the values of commands against their limits, before anything is changed.

Each function raises `InvalidError` with the name of the field if a value is invalid.
"""

import math
from functools import lru_cache
from typing import Any, Final

import msgspec

from crdt.errors import InvalidError
from crdt.graph.commands import (
    AddNode,
    Command,
    EditTree,
    ImportNode,
    PatchNode,
    PutEdge,
    PutNode,
)
from crdt.graph.energy import HALF_LIFE, MAX_HALF_LIFE, MAX_LANDMARK, MAX_PULSE
from crdt.graph.origin import PROGRAM, is_program_name
from crdt.graph.records import MAX_NESTING, is_shallow
from crdt.graph.schema import MAX_TIME_MS, MAX_VERSION
from crdt.graph.tree_edits import AddTopic, RenameTopic
from crdt.ids import (
    MAX_BODY_BYTES,
    MAX_KEY_BYTES,
    MAX_LABEL_BYTES,
    MAX_METADATA_BYTES,
    MAX_TYPE_BYTES,
    DeviceId,
    format_id,
    has_control_characters,
    parse_id,
)
from fractality_client.messages import Message

MAX_WEIGHT: Final = 1000
_encode = msgspec.json.Encoder().encode


def check_asked(command: Command) -> None:
    """Apply the stricter checks for direct requests by a person or program.

    Files and other devices are exempt, so that no existing data is lost.
    """
    match command:
        case PutNode(label=label) | AddNode(label=label) | PatchNode(label=str(label)):
            if label and label.isspace():
                raise InvalidError(
                    "label",
                    Message("value.blank", "must not consist only of whitespace"),
                )
        case EditTree(edits=edits):
            for edit in edits:
                if isinstance(edit, AddTopic | RenameTopic):
                    check_asked(PatchNode(edit.key, edit.label))
        case PutEdge(weight=weight) if not 0 <= weight <= MAX_WEIGHT:
            raise InvalidError(
                "weight",
                Message(
                    "value.out_of_range",
                    "must be a number from 0 to {limit}",
                    limit=MAX_WEIGHT,
                ),
            )
        case _:
            pass


def check_node(node: PutNode | AddNode | ImportNode) -> None:
    """Check the fields of a new node, but not its key."""
    check_label(node.label)
    check_name("type", node.type)
    check_name("network", node.network)
    check_metadata(node.metadata)


def check_label(label: str) -> None:
    """Check a label: text of 1 byte to 4 KiB."""
    if not label:
        raise InvalidError("label", Message("value.empty", "must not be empty"))
    _check_text("label", label, MAX_LABEL_BYTES)


@lru_cache(maxsize=256)  # an import has the same few names again and again
def check_name(field: str, name: str) -> None:
    """Check the name of a type or network: one line of at most 64 bytes."""
    if not name:
        raise InvalidError(field, Message("value.empty", "must not be empty"))
    if has_control_characters(name):
        raise InvalidError(
            field,
            Message("value.control_characters", "must not contain control characters"),
        )
    _check_text(field, name, MAX_TYPE_BYTES)


def is_metadata_name(name: str) -> bool:
    """Whether a metadata name is one short line, and not reserved."""
    is_short = len(name.encode(errors="replace")) <= MAX_KEY_BYTES
    is_free = bool(name) and not is_program_name(name)
    return is_free and is_short and not has_control_characters(name)


def check_metadata(metadata: dict[str, Any]) -> None:
    """Check metadata: a JSON object of at most 64 KiB whose names are short lines, and
    not reserved.
    """
    if not metadata:
        return
    for name in metadata:
        if not name or has_control_characters(name):
            raise InvalidError(
                "metadata",
                Message(
                    "metadata.invalid_name",
                    "names must not be empty or contain control characters",
                ),
            )
        if is_program_name(name):
            detail = Message(
                "metadata.reserved_name",
                "names that begin with '{prefix}' are reserved",
                prefix=PROGRAM,
            )
            raise InvalidError("metadata", detail)
        _check_text("metadata", name, MAX_KEY_BYTES)
    try:
        encoded = _encode(metadata).decode()
    except UnicodeEncodeError, RecursionError, ValueError:
        raise InvalidError(
            "metadata", Message("value.not_json", "must be valid JSON")
        ) from None
    if not is_shallow(encoded):
        raise InvalidError(
            "metadata",
            Message(
                "value.nested_too_deeply",
                "must nest at most {limit} deep",
                limit=MAX_NESTING - 1,
            ),
        )
    if len(encoded.encode()) > MAX_METADATA_BYTES:
        raise InvalidError(
            "metadata",
            Message(
                "value.too_large",
                "must be at most {limit} bytes",
                limit=MAX_METADATA_BYTES,
            ),
        )


def checked_weight(weight: float) -> float:
    """Return a finite weight in the form in which the read model returns it."""
    if not math.isfinite(weight):
        raise InvalidError(
            "weight", Message("value.not_finite", "must be a finite number")
        )
    return float(weight) + 0.0  # SQLite has no -0.0


def check_energy(energy: float) -> None:
    """Check the energy of a pulse: 0 to `MAX_PULSE` ATP."""
    if not 0 <= energy <= MAX_PULSE:
        raise InvalidError(
            "energy",
            Message(
                "value.out_of_range",
                "must be a number from 0 to {limit}",
                limit=f"{MAX_PULSE:.0f}",
            ),
        )


def check_body(text: str) -> None:
    """Check a body: text of at most 4 MiB."""
    _check_text("body", text, MAX_BODY_BYTES)


def check_time(field: str, time_ms: int) -> None:
    """Check a time: from 1970 to the end of the year 9999."""
    if not 0 <= time_ms <= MAX_TIME_MS:
        raise InvalidError(
            field,
            Message("value.time_out_of_range", "must be a time from 1970 to 9999"),
        )


def check_version(version: int) -> None:
    """Check a version: a positive integer that JavaScript represents exactly."""
    if not 1 <= version < MAX_VERSION:
        raise InvalidError(
            "version", Message("value.not_positive", "must be a positive integer")
        )


def format_accumulator(device: DeviceId, half_life: int) -> str:
    """Return the name of an accumulator in exports: `DEVICE`, or `DEVICE@HOURS`."""
    name = format_id(device)
    return name if half_life == HALF_LIFE else f"{name}@{half_life}"


def checked_accumulators(
    accumulators: dict[str, float],
) -> dict[tuple[DeviceId, int], float]:
    """Return the accumulators of an export by device id and half-life."""
    if not all(abs(landmark) <= MAX_LANDMARK for landmark in accumulators.values()):
        raise InvalidError(
            "accumulators",
            Message("value.invalid_landmarks", "must be landmarks within their limits"),
        )
    return {_accumulator(name): value for name, value in accumulators.items()}


def _accumulator(name: str) -> tuple[DeviceId, int]:
    device, at, hours = name.partition("@")
    if not at:
        return DeviceId(parse_id(device)), HALF_LIFE
    if not (hours.isascii() and hours.isdigit() and len(hours) <= 5):
        raise InvalidError(
            "accumulators",
            Message(
                "energy.half_life_not_whole", "must name half-lives in whole hours"
            ),
        )
    if not 1 <= int(hours) <= MAX_HALF_LIFE:
        raise InvalidError(
            "accumulators",
            Message(
                "energy.half_life_too_long",
                "must have half-lives of at most {limit} h",
                limit=MAX_HALF_LIFE,
            ),
        )
    return DeviceId(parse_id(device)), int(hours)


def _check_text(field: str, text: str, limit: int) -> None:
    try:
        size = len(text.encode())
    except UnicodeEncodeError:
        raise InvalidError(
            field, Message("value.invalid_unicode", "must be valid Unicode")
        ) from None
    if size > limit:
        raise InvalidError(
            field,
            Message(
                "value.too_many_bytes",
                "must be at most {limit} bytes of UTF-8",
                limit=limit,
            ),
        )
