"""The plan of the land, which the devices of a person share: where beacons stand."""

import base64
import struct
from collections.abc import Sequence
from typing import Annotated, Final, TypeAlias

import msgspec

from crdt.graph.records import Metadata

Spot: TypeAlias = tuple[int, int]
"""A point of the land: x and y from 0 to `LAST`, in the same unit."""
LAST: Final = 65_535
MIDDLE: Final = 32_768
MAX_BEACONS: Final = 1_000
MAX_REGIONS: Final = 24
MAX_NAME: Final = 64
"""In characters."""
_BEACON: Final = struct.Struct("<QHH")
_PLAN: Final = "plan"
_NAME: Final = "name."
"""Names of metadata: the plan, and before the id of a region its given name."""
_FEW: Final = msgspec.Meta(max_length=MAX_REGIONS)
_Id: TypeAlias = Annotated[int, msgspec.Meta(ge=1, le=255)]
_Coordinate: TypeAlias = Annotated[int, msgspec.Meta(ge=0, le=LAST)]


class Beacon(msgspec.Struct, frozen=True):
    """A thought that has a fixed place, by which others find theirs."""

    key_hash: int
    """The hash by which `crdt.ids.key_hash` names the key of the node."""
    place: Spot


class LandRegion(msgspec.Struct, frozen=True):
    """A part of the land: all thoughts that are nearer to its middle than to others."""

    id: int
    """1 to 255; it stays when the land is laid out anew."""
    name: str
    middle: Spot


class LandPlan(msgspec.Struct, frozen=True):
    """A layout of the land, made by one device for all devices of the person."""

    thoughts: int
    """How many thoughts had a vector then."""
    beacons: Sequence[Beacon]
    regions: Sequence[LandRegion]


NO_PLAN: Final = LandPlan(0, (), ())


class _PlanForm(msgspec.Struct, frozen=True):
    """A plan as it stands in the metadata of its node."""

    thoughts: Annotated[int, msgspec.Meta(ge=1)]
    beacons: str
    """Base64 of 12 bytes for each: the hash of its key, x and y."""
    regions: Annotated[list[tuple[_Id, _Coordinate, _Coordinate, str]], _FEW]


def encode_plan(plan: LandPlan) -> Metadata:
    """Return the metadata that hold a plan, about 16 kB for a thousand beacons.

    It is one value, so of two plans that were made at the same time one holds as a
    whole, on all devices the same.
    """
    packed = b"".join(_BEACON.pack(each.key_hash, *each.place) for each in plan.beacons)
    regions = [(each.id, *each.middle, each.name) for each in plan.regions]
    form = _PlanForm(plan.thoughts, base64.b64encode(packed).decode(), regions)
    return {_PLAN: msgspec.to_builtins(form)}


def decode_plan(metadata: Metadata) -> LandPlan:
    """Return the plan that metadata hold; `NO_PLAN` if any device wrote nonsense."""
    try:
        form = msgspec.convert(metadata.get(_PLAN), _PlanForm)
        packed = base64.b64decode(form.beacons, validate=True)
        beacons = [
            Beacon(hashed, (x, y)) for hashed, x, y in _BEACON.iter_unpack(packed)
        ]
    except (msgspec.ValidationError, ValueError, struct.error):
        return NO_PLAN
    if len(beacons) > MAX_BEACONS:
        return NO_PLAN
    regions = [
        LandRegion(id_, _given_name(metadata, id_) or name[:MAX_NAME], (x, y))
        for id_, x, y, name in form.regions
    ]
    return LandPlan(form.thoughts, beacons, regions)


def encode_name(region: int, name: str | None) -> Metadata:
    """Return the metadata by which a person names a region, None for no longer."""
    return {f"{_NAME}{region}": name}


def named_regions(metadata: Metadata) -> int:
    """Return how many regions of the plan have a name that a person gave them."""
    regions = decode_plan(metadata).regions
    return sum(_given_name(metadata, each.id) is not None for each in regions)


def _given_name(metadata: Metadata, region: int) -> str | None:
    name = metadata.get(f"{_NAME}{region}")
    return name[:MAX_NAME] if isinstance(name, str) else None
