"""Request and response types of the graph view: positions, regions and
visible nodes.
"""

from typing import Annotated, Literal

import msgspec

from daemon.api.shapes import Limit, NodeSource, Request
from fractality_client.shapes import WithMessages

MOST_READ = 1_000
NodeNumber = Annotated[int, msgspec.Meta(ge=1, le=2**32 - 1)]
KeyHash = Annotated[str, msgspec.Meta(pattern="^[0-9a-f]{16}$")]
"""BLAKE2b of a key in UTF-8, with a digest of eight bytes."""
_MOST_HASHES = 100


class PlaceDocument(msgspec.Struct, frozen=True):
    """A position in the graph view: from 0 to 65535, with one scale for both axes."""

    x: int
    y: int


class LandRegionDocument(msgspec.Struct, frozen=True):
    """A region of the graph view: a cluster of similar nodes."""

    id: int
    """The region's id in the binary data of `/v1/land`; stable across layouts."""
    name: str
    place: PlaceDocument
    size: int
    """The number of nodes in the region."""


class LandNames(msgspec.Struct, frozen=True):
    """The names of regions, and of types."""

    items: list[LandRegionDocument]
    next: str | None
    types: list[str]
    """The node types, indexed by their numbers in the binary data of `/v1/land`."""
    edge_types: list[str]
    """The edge types that are or were in use, up to a limit."""
    by_meaning: int
    """How many notes are placed by meaning; not tags, files or placeholders."""
    by_links: int
    """How many notes are placed by their links, as all are without a model."""
    is_laying_out: bool
    """Whether a new layout is being computed; the event `land.changed` follows."""


class RegionName(Request, frozen=True):
    """A name that a person gives a region; null brings back the name from its texts."""

    name: str | None


class EnergyQuery(Request, frozen=True):
    """A time, and how many nodes to return."""

    at: str
    limit: Limit = 300
    space: str | None = None


class NodeEnergy(msgspec.Struct, frozen=True):
    """The energy of a node at a time."""

    number: int
    atp: float


class EnergyList(msgspec.Struct, frozen=True):
    """The nodes that were most energetic at a time, the greatest first."""

    items: list[NodeEnergy]
    next: str | None


class ActivityQuery(Request, frozen=True):
    """The time span for daily pulse counts, and whether to split them by region."""

    bucket: Literal["day"] = "day"
    by: Literal["region"] | None = None
    since: str | None = None
    until: str | None = None
    space: str | None = None


class ActivityCount(msgspec.Struct, frozen=True):
    """How many pulses this device gave on one day."""

    time: str
    """When the day began (UTC)."""
    count: int
    region: int | None
    """The `id` of the region, 0 for thoughts without one; null for the whole land."""


class ActivityList(msgspec.Struct, frozen=True):
    """The days with pulses, the first one first."""

    items: list[ActivityCount]
    next: str | None


class ReadContent(Request, frozen=True):
    """Which nodes to read, by their keys, their numbers or the hashes of keys."""

    keys: Annotated[tuple[str, ...], msgspec.Meta(max_length=MOST_READ)] = ()
    numbers: Annotated[tuple[NodeNumber, ...], msgspec.Meta(max_length=MOST_READ)] = ()
    hashes: Annotated[tuple[KeyHash, ...], msgspec.Meta(max_length=_MOST_HASHES)] = ()


class ShownNode(msgspec.Struct, frozen=True):
    """A summary of a node for the graph view or a list."""

    number: int
    """The node's number in the binary data of `/v1/land`; local to this device."""
    key: str
    label: str
    type: str
    network: str
    atp: float
    place: PlaceDocument | None
    has_echo: bool
    """Whether people in a circle say nearly the same, as far as this device knows."""
    source: NodeSource | msgspec.UnsetType = msgspec.UNSET


class ShownNodes(msgspec.Struct, frozen=True):
    """The nodes that exist of those that were asked for, in the same order."""

    items: list[ShownNode]
    next: str | None


class MissingNodes(msgspec.Struct, frozen=True):
    """Nodes whose last change a device lacks, the latest change first."""

    items: list[ShownNode]
    complete: bool
    """Whether `items` has all nodes that the device lacks."""


class NearContent(Request, frozen=True):
    """A text that somebody is writing, and the circle with which to compare it."""

    text: str
    circle: str | None = None
    limit: Annotated[int, msgspec.Meta(ge=1, le=50)] = 5


class OwnNear(msgspec.Struct, frozen=True):
    """A node of the person that is close in meaning."""

    node: ShownNode
    resonance: float


class OtherNear(msgspec.Struct, frozen=True):
    """A text that somebody else contributed to the circle."""

    id: str
    """Id of the contribution."""
    text: str
    alias: str
    """The name of its author in the circle."""
    resonance: float


class NearDocument(WithMessages, frozen=True):
    """The notes and posts similar to a text, and its position in the graph view."""

    own: list[OwnNear]
    others: list[OtherNear]
    place: PlaceDocument | None
    """The text's position in the graph view; null without a layout by meaning."""
    cause: str | None
    """Why nothing was compared."""
