"""The layout that a person's devices share: regions, and landmark positions."""

import base64
import struct
from collections.abc import Sequence
from typing import Annotated, Final

import msgspec

from crdt.graph.records import Metadata

type Spot = tuple[int, int]
"""A point in the graph view: x and y from 0 to `LAST`, in the same unit."""
LAST: Final = 65_535
MIDDLE: Final = 32_768
MAX_BEACONS: Final = 1_000
MAX_REGIONS: Final = 24
MAX_NAME: Final = 64
"""In characters."""
_BEACON: Final = struct.Struct("<QHH")
_PLAN: Final = "plan"
_NAME: Final = "name."
"""Metadata names: the plan, and the prefix for a region's user-given name."""
_FEW: Final = msgspec.Meta(max_length=MAX_REGIONS)
type _Id = Annotated[int, msgspec.Meta(ge=1, le=255)]
type _Coordinate = Annotated[int, msgspec.Meta(ge=0, le=LAST)]


class Beacon(msgspec.Struct, frozen=True):
    """A landmark node with a fixed position, from which others are interpolated."""

    key_hash: int
    """The hash by which `crdt.ids.key_hash` names the key of the node."""
    place: Spot


class LandRegion(msgspec.Struct, frozen=True):
    """A region of the graph view: the nodes for which its centre is the nearest."""

    id: int
    """1 to 255; stable across new layouts."""
    name: str
    middle: Spot


class LandPlan(msgspec.Struct, frozen=True):
    """A layout of the graph view, made by one device for all devices of the person."""

    thoughts: int
    """How many nodes had a vector when the plan was made."""
    beacons: Sequence[Beacon]
    regions: Sequence[LandRegion]


NO_PLAN: Final = LandPlan(0, (), ())


class _PlanForm(msgspec.Struct, frozen=True):
    """A layout plan as it is stored in the shared state node."""

    thoughts: Annotated[int, msgspec.Meta(ge=1)]
    beacons: str
    """Base64 of 12 bytes for each: the hash of its key, x and y."""
    regions: Annotated[list[tuple[_Id, _Coordinate, _Coordinate, str]], _FEW]


def encode_plan(plan: LandPlan) -> Metadata:
    """Return the metadata of a layout plan: about 16 kB for a thousand beacons.

    It is a single value, so one of two concurrent plans wins whole on all devices.
    """
    packed = b"".join(_BEACON.pack(each.key_hash, *each.place) for each in plan.beacons)
    regions = [(each.id, *each.middle, each.name) for each in plan.regions]
    form = _PlanForm(plan.thoughts, base64.b64encode(packed).decode(), regions)
    return {_PLAN: msgspec.to_builtins(form)}


def decode_plan(metadata: Metadata) -> LandPlan:
    """Return the layout plan in the shared state; `NO_PLAN` if it is invalid."""
    try:
        form = msgspec.convert(metadata.get(_PLAN), _PlanForm)
        packed = base64.b64decode(form.beacons, validate=True)
        beacons = [
            Beacon(hashed, (x, y)) for hashed, x, y in _BEACON.iter_unpack(packed)
        ]
    except msgspec.ValidationError, ValueError, struct.error:
        return NO_PLAN
    if len(beacons) > MAX_BEACONS:
        return NO_PLAN
    regions = [
        LandRegion(id_, _given_name(metadata, id_) or name[:MAX_NAME], (x, y))
        for id_, x, y, name in form.regions
    ]
    return LandPlan(form.thoughts, beacons, regions)


def encode_name(region: int, name: str | None) -> Metadata:
    """Return the metadata that set a region's user-given name; None removes it."""
    return {f"{_NAME}{region}": name}


def named_regions(metadata: Metadata) -> int:
    """Return how many regions of the plan have a name that a person gave them."""
    regions = decode_plan(metadata).regions
    return sum(_given_name(metadata, each.id) is not None for each in regions)


def _given_name(metadata: Metadata, region: int) -> str | None:
    name = metadata.get(f"{_NAME}{region}")
    return name[:MAX_NAME] if isinstance(name, str) else None
