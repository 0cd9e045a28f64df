"""The queries, bodies and answers of the API as typed structs.

The OpenAPI schemas are generated from them. Those that the client reads are defined
in its package.
"""

from typing import Annotated, Any, Literal

import msgspec

from crdt.confidential import Confidential
from crdt.graph.derived import without_mark
from crdt.graph.origin import origin_of, shown_metadata
from crdt.graph.records import (
    DEFAULT_EDGE_TYPE,
    DEFAULT_NETWORK,
    DEFAULT_NODE_TYPE,
    Edge,
)
from crdt.graph.records import Node as NodeRecord
from daemon.formats.timestamps import format_time
from fractality_client.shapes import AttachedFile as AttachedFile
from fractality_client.shapes import AttachedList as AttachedList
from fractality_client.shapes import EdgeDocument as EdgeDocument
from fractality_client.shapes import EdgeList as EdgeList
from fractality_client.shapes import Energy as Energy
from fractality_client.shapes import Neighbour as Neighbour
from fractality_client.shapes import NeighbourList as NeighbourList
from fractality_client.shapes import NodeDocument as NodeDocument
from fractality_client.shapes import NodeList as NodeList
from fractality_client.shapes import NodeSource as NodeSource
from fractality_client.shapes import PassageDocument as PassageDocument
from fractality_client.shapes import Replication as Replication
from fractality_client.shapes import Resonance as Resonance
from fractality_client.shapes import ResonanceList as ResonanceList
from fractality_client.shapes import SearchHit as SearchHit
from fractality_client.shapes import SearchList as SearchList

Limit = Annotated[int, msgspec.Meta(ge=1, le=1000)]
DEFAULT_LIMIT = 50


class Request(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """Base of everything that clients send; an unknown field is an error."""


class NodeContent(Request, frozen=True):
    """A whole node, to create or replace."""

    label: str
    """The title."""
    type: str = DEFAULT_NODE_TYPE
    metadata: dict[str, Any] = {}
    """The properties: any JSON values by name."""
    network: str = DEFAULT_NETWORK


class NodePatch(Request, frozen=True):
    """The fields of a node to change. Null for a name in `metadata` removes it."""

    label: str | msgspec.UnsetType = msgspec.UNSET
    type: str | msgspec.UnsetType = msgspec.UNSET
    metadata: dict[str, Any] | msgspec.UnsetType = msgspec.UNSET
    network: str | msgspec.UnsetType = msgspec.UNSET


class EdgeContent(Request, frozen=True):
    """A whole edge, to create or replace."""

    source: str = msgspec.field(name="from")
    target: str = msgspec.field(name="to")
    type: str = DEFAULT_EDGE_TYPE
    weight: float = 1.0
    metadata: dict[str, Any] = {}


class PulseContent(Request, frozen=True):
    """The energy to add to a node, in ATP."""

    energy: float = 1.0


class NoQuery(Request, frozen=True):
    """The query of routes that have no other parameters."""

    space: str | None = None


class LinksQuery(Request, frozen=True):
    """Whether to derive edges from the links and tags in written texts."""

    links: Literal["all", "existing"] | None = None
    """Derives edges from the written nodes' links and tags; `all` also creates
    placeholders.
    """
    space: str | None = None


class BodyQuery(Request, frozen=True):
    """The options for writing a node's body."""

    source: str = ""
    """A name for the file, such as its path. The text is compared with the last one
    that came from there."""
    links: Literal["all", "existing"] | None = None
    """Derives edges from the body's links and tags, as is always done for a note from a
    file; `all` also creates placeholders. A program's edges stay within its scope.
    """
    space: str | None = None


class TicketQuery(Confidential, Request, frozen=True):
    """A ticket in place of the token, for clients that cannot send headers."""

    ticket: str | None = None
    space: str | None = None


class NodesQuery(Request, frozen=True):
    """Order and filters of a list of nodes."""

    type: str | None = None
    prefix: str = ""
    order: Literal["key", "updated", "created", "energy"] = "key"
    """By key, by the time of the last change or of creation, the latest first, or by
    energy, the most energetic first. By energy there is one page, without filters."""
    since: str | None = None
    """With an order by time: the earliest time."""
    until: str | None = None
    """With an order by time: the end of the time range, exclusive."""
    updated_since: str | None = None
    trash: bool = False
    limit: Limit = DEFAULT_LIMIT
    cursor: str | None = None
    network: str | None = None
    space: str | None = None
    written: bool = False
    """With an order by time or energy: no placeholders, files and tags."""
    subtopics: bool = True
    """With an order by time: whether to list the topics inside mind maps."""


class EdgesQuery(Request, frozen=True):
    """Filters for a list of edges."""

    source: str | None = msgspec.field(default=None, name="from")
    target: str | None = msgspec.field(default=None, name="to")
    type: str | None = None
    limit: Limit = DEFAULT_LIMIT
    cursor: str | None = None
    space: str | None = None


class NeighboursQuery(Request, frozen=True):
    """Depth, direction and filters of a search around a node."""

    depth: Annotated[int, msgspec.Meta(ge=1, le=6)] = 1
    direction: Literal["in", "out", "both"] = "both"
    type: str | None = None
    limit: Limit = DEFAULT_LIMIT
    order: Literal["distance", "energy"] = "distance"
    """The nearest first, or those with the most energy."""
    edges: bool = False
    """Whether to include the edges between the node and each neighbour."""
    network: str | None = None
    space: str | None = None


class PathQuery(Request, frozen=True):
    """Start and target of a path, and its limits."""

    source: str = msgspec.field(name="from")
    target: str = msgspec.field(name="to")
    max_cost: Annotated[float, msgspec.Meta(ge=0)] | None = None
    """A path that costs more is not found."""
    network: str | None = None
    space: str | None = None


class SearchQuery(Request, frozen=True):
    """The text to search for, by its words, by its meaning or by both."""

    q: Annotated[str, msgspec.Meta(max_length=1000)]
    mode: Literal["hybrid", "text", "vector"] = "hybrid"
    """`text` searches by words, `vector` by meaning, `hybrid` by both."""
    threshold: Annotated[float, msgspec.Meta(ge=0, le=1)] | None = None
    """The lowest resonance of a node that does not have the words; by default the limit
    of the model, 0.35 for English."""
    type: str | None = None
    limit: Limit = 20
    network: str | None = None
    space: str | None = None
    tag: str | None = None
    """Only nodes with this tag, or with one below it: `boat` has `boat/sail`."""
    folder: str | None = None
    """Only nodes from this folder or one below it: `work/2026`, or with the name of the
    source before it, `notes/work/2026`."""
    since: str | None = None
    """The earliest time of the last change."""
    until: str | None = None
    """Only nodes that were last changed before this time."""
    all_words: bool = False
    """A node that is found by its words must have all of them, in some form."""
    cursor: str | None = None
    wait: Annotated[float, msgspec.Meta(gt=0, le=30)] | None = None
    """The longest wait for the model, in seconds. By default `hybrid` waits 0.3 and
    then uses words alone; `vector` waits 60 and then fails."""
    syntax: Literal["words", "operators"] = "words"
    """With `operators`, `q` may have Obsidian's search operators, such as
    `"a phrase"`, `-word`, `OR`, `tag:`, `task-todo:` and `[property:value]`."""


class ResonantQuery(Request, frozen=True):
    """The lowest resonance to return, and the number of nodes."""

    threshold: Annotated[float, msgspec.Meta(ge=0, le=1)] | None = None
    """By default 0.2 for nodes, which leaves out only unrelated ones; 0.5 for posts."""
    limit: Limit = 20
    network: str | None = None
    space: str | None = None
    circle: str | None = None
    """The id or name of a circle, to get its matching posts instead of nodes."""


class PatternsQuery(Request, frozen=True):
    """The length of the time window, in hours (`12h`) or days (`7d`)."""

    window: Annotated[str, msgspec.Meta(pattern="^[1-9][0-9]{0,2}[hd]$(?!\n)")] = "7d"
    limit: Limit = DEFAULT_LIMIT
    space: str | None = None


class StreamQuery(Request, frozen=True):
    """The time span and the resolution of a node's energy history."""

    since: str | None = None
    until: str | None = None
    bucket: Literal["raw", "hour", "day"] = "raw"
    limit: Limit = 1000
    space: str | None = None


class DaysQuery(Request, frozen=True):
    """The time span of a network's energy history."""

    since: str | None = None
    until: str | None = None
    limit: Limit = 1000
    space: str | None = None


class FormatQuery(Request, frozen=True):
    """The format of the file."""

    format: Literal["jsonl", "graphml", "markdown"] = "jsonl"
    space: str | None = None


class ImportQuery(Request, frozen=True):
    """The format, the source and the options of an import."""

    format: Literal[
        "jsonl",
        "graphml",
        "markdown",
        "json",
        "csv",
        "opml",
        "freemind",
        "canvas",
        "enex",
        "jex",
        "xmind",
    ] = "jsonl"
    space: str | None = None
    file: str = ""
    """The name of the file or folder. With it or `source`, only what changed there
    since the last time is written, and what is gone goes to the trash."""
    place: str = ""
    """The imported path, by which later imports recognise it; stored only as a hash."""
    source: str = ""
    """The name of the source to import into; by default it is inferred."""
    digest: str = ""
    """A fingerprint of the imported content: any text that changes with it."""
    dry_run: bool = False
    """Whether to change nothing, and only say what would happen."""
    force_deletions: bool = False
    """Whether to delete the nodes of missing items, however many they are."""
    encoding: str = ""
    """The encoding of a table, outline or JSON that is not Unicode, such
    as `cp1250`.
    """
    partial: bool = False
    """Whether these are only some files of the source, so that none counts as gone."""
    as_attachments: bool = False
    """Whether only `.md` files are notes. Then an archive needs none."""
    ask: bool = False
    """Whether to refuse an ambiguous import, so that the user can decide. Otherwise a
    folder that resembles another source becomes a new source, and data files without a
    note become attachments.
    """


class PathDocument(msgspec.Struct, frozen=True):
    """The cheapest path between two nodes."""

    nodes: list[NodeDocument]
    cost: float


class PatternDocument(msgspec.Struct, frozen=True):
    """A node whose activity rises, falls or bursts, with the figures."""

    node: NodeDocument
    pattern: Literal["rising", "falling", "burst"]
    since: str
    """Start of the time window, or of the burst."""
    count: int
    """Hours with a pulse in the window; for a burst, minutes with a pulse."""
    expected: float
    """The average count that chance alone would give."""
    chance: float
    """The probability that chance alone gives such a count."""
    links: int
    """The number of edges that the node has now."""
    resonance: float | None
    """Resonance with the node closest in meaning; null while that is not known."""
    resonant: str | None
    """The key of the node that is closest in meaning."""


class ConsensusMovement(msgspec.Struct, frozen=True):
    """A consensus node that rises, falls or bursts, with the figures."""

    circle: str
    key: str
    label: str
    pattern: Literal["rising", "falling", "burst"]
    since: str
    contributors_before: int
    contributors: int
    score_before: float
    score: float
    linked: list[str]
    """Keys of the person's nodes that belong to it or are linked with it."""


class PatternList(msgspec.Struct, frozen=True):
    """Nodes whose activity changes, those least likely by chance first."""

    items: list[PatternDocument]
    next: str | None
    window: str
    asked: int
    """Number of statistical tests. At most one in a hundred results is by chance,
    however many tests there were."""
    consensus: list[ConsensusMovement] = []
    """Consensus nodes that changed, those with the most people first. They are not
    tested against chance."""


class RegionDocument(msgspec.Struct, frozen=True):
    """A group of nodes with similar meaning."""

    key: str
    """Key of the most central node."""
    labels: list[str]
    """Labels of the most central nodes, as a name for the region."""
    size: int
    nodes: list[str]
    """Keys of all its nodes, the most central first."""


class RegionList(msgspec.Struct, frozen=True):
    """Regions of meaning, the largest first."""

    items: list[RegionDocument]
    next: str | None


class StreamPoint(msgspec.Struct, frozen=True):
    """A node's energy at one moment, or its mean over an hour or a day."""

    time: str
    atp: float
    attention: float
    """The person's attention for the node, 0 to 1 (docs/reference/energy.md)."""
    type: str
    count: int
    """The number of pulses in that moment, hour or day."""


class StreamDocument(msgspec.Struct, frozen=True):
    """An energy history, oldest first."""

    points: list[StreamPoint]


def node_document(
    node: NodeRecord,
    atp: float,
    changed_by: str | None,
    replication: Replication,
    consensus: list[str],
) -> NodeDocument:
    """Return a node as a document; `consensus` has keys of consensus nodes."""
    created = format_time(node.created_ms)
    is_unchanged = node.updated_ms == node.created_ms
    return NodeDocument(
        node.key,
        node.label,
        node.type,
        shown_metadata(node.metadata),
        node.network,
        Energy(round(atp, 9)),
        created,
        created if is_unchanged else format_time(node.updated_ms),
        changed_by,
        node.version,
        replication,
        consensus,
        node.has_body,
        msgspec.UNSET if node.deleted_ms is None else format_time(node.deleted_ms),
        source_of(node),
    )


def source_of(node: NodeRecord) -> NodeSource | msgspec.UnsetType:
    """Return the field `source` of a node's document."""
    origin = origin_of(node)
    return msgspec.UNSET if origin is None else NodeSource(origin.source, origin.item)


def edge_document(edge: Edge) -> EdgeDocument:
    return EdgeDocument(
        edge.id,
        edge.source,
        edge.target,
        edge.type,
        edge.weight,
        without_mark(edge.metadata),
        format_time(edge.created_ms),
    )
