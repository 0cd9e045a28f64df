"""The documents for contributions, consensus nodes and votes."""

from typing import Annotated, Literal

import msgspec

from consensus.opinions import stances
from consensus.opinions.report import VotedText
from consensus.opinions.stances import StanceCount
from daemon.api.shapes import DEFAULT_LIMIT, Limit, NodeDocument, Request

type Stance = Literal["affirm", "dissent"]


class ContributionsQuery(Request, frozen=True):
    """Which contributions to list, and in which order."""

    mine: bool = True
    """True: only this person's contributions; false: those of all members."""
    limit: Limit = DEFAULT_LIMIT
    cursor: str | None = None
    space: str | None = None
    q: Annotated[str, msgspec.Meta(max_length=1000)] | None = None
    """Words that must all occur in the text."""
    order: Literal["newest", "agreement"] = "newest"
    """`agreement` sorts by support across opinion groups, or overall if there are none;
    texts without votes are last.
    """
    hidden: bool = False
    """True: only hidden texts, of which only a founder gets those of others. Otherwise
    they are listed only with `mine`."""


class ConsensusQuery(Request, frozen=True):
    """Filters for a list of consensus nodes."""

    min_score: Annotated[float, msgspec.Meta(ge=0, le=1)] = 0.0
    status: Literal["emerging", "consensus"] | None = None
    q: Annotated[str, msgspec.Meta(max_length=1000)] | None = None
    """Words that must all occur in the texts of the consensus node."""
    limit: Limit = DEFAULT_LIMIT
    cursor: str | None = None
    space: str | None = None


class TreeQuery(Request, frozen=True):
    """Limits of a graph traversal from the nodes that are linked with a topic."""

    min_score: Annotated[float, msgspec.Meta(ge=0, le=1)] = 0.8
    """Nodes with less resonance are left out."""
    depth: Annotated[int, msgspec.Meta(ge=1, le=6)] = 5
    decay: Annotated[float, msgspec.Meta(ge=0, le=1)] = 0.9
    """The factor by which resonance falls with each step."""
    limit: Limit = 200
    space: str | None = None


class HistoryQuery(Request, frozen=True):
    """The time from which to return a topic's history."""

    since: str | None = None
    space: str | None = None


class VoteContent(Request, frozen=True):
    """The person's vote on a consensus node; null withdraws it."""

    vote: Stance | None


class IntegrateContent(Request, frozen=True):
    """The node with which to link the kept consensus node."""

    node: str | None = None
    """Without it, the person's nodes that belong to the consensus node are linked."""


class PreviewDocument(msgspec.Struct, frozen=True):
    """The record that publishing a node would send. Nothing is sent yet."""

    circle: str
    node: str
    text: str
    """The label in Unicode NFC, as members will read it."""
    record: str
    """The exact bytes before signature and encryption, in hexadecimal."""
    size: int
    """Size of the record in bytes; a signature of 64 bytes is added."""
    id: str
    """SHA-256 of the record."""
    model: str
    """Tag of the model that made the vector."""
    epoch: int
    """Number of the week in the record."""
    week_of: str
    """Start of that week."""
    already: bool
    """Whether this text is already published, so that publishing changes nothing."""
    notice: str
    """Text that the person should read before publishing."""
    question: str = ""
    """What the circle asks; empty if no founder has set it."""
    description: str = ""


class ContributionDocument(msgspec.Struct, frozen=True):
    """A text that is published in a circle."""

    id: str
    author: str
    alias: str
    mine: bool
    text: str
    node: str | None
    """Key of the person's node; null for texts of others, or if it is unknown here."""
    since: str
    """Time of publishing; only the week is known if another device published it."""
    consensus: str | None
    """Key of the consensus node to which it belongs."""
    label: str | None
    """Label of that consensus node."""
    votes: StanceCount | None = None
    """The votes on this text; null in the answer to publishing."""
    vote: stances.Stance | None = None
    """This person's vote on it."""
    divided: bool = False
    """Whether one side of the circle is for it, and the other one against."""
    hidden: bool = False
    """Whether a founder has hidden it. Then it has no `votes`."""
    by_guest: bool = False
    """Whether a guest proposed it. Then `author` and `alias` are empty."""
    excerpt: str = ""
    """Its excerpt as Markdown; only in a list, and not if it is hidden."""
    whole: bool = False
    """Whether it has a whole note; only in a list."""


class ContributionList(msgspec.Struct, frozen=True):
    """Contributions, the newest first."""

    items: list[ContributionDocument]
    next: str | None


class PublishedDocument(msgspec.Struct, frozen=True):
    """A contribution that was just published."""

    contribution: ContributionDocument
    notice: str


class WithdrawnDocument(msgspec.Struct, frozen=True):
    """A contribution that was just withdrawn."""

    node: str
    text: str
    notice: str
    """Text that says what withdrawing does and what it cannot do."""


class ConsensusDocument(msgspec.Struct, frozen=True):
    """A group of thoughts by several people that resonate: they are close in meaning.

    Only `affirm` and `dissent` say whether these people hold the same view.
    """

    key: str
    label: str
    keywords: list[str]
    status: Literal["emerging", "consensus"]
    contributor_count: int
    """Number of different people."""
    counted_authors: int
    """Number of people who count: at most two from one branch of invitations."""
    member_count: int
    """Number of contributions."""
    resonance_score: float
    """Closeness of meaning, 0 to 1."""
    affirm: int
    dissent: int
    vote: Stance | None
    """This person's vote."""
    first_epoch: int
    last_epoch: int
    """The week number of the topic's newest post, as its author claims."""
    mine: bool
    """Whether a contribution of this person belongs to it."""
    linked: list[str]
    """Keys of the person's nodes that belong to it or are linked with it."""


class ConsensusList(msgspec.Struct, frozen=True):
    """Consensus nodes, those with most resonance first."""

    items: list[ConsensusDocument]
    next: str | None
    result_hash: str
    """Hash of the whole result: equal on two devices if and only if the results are."""


class MemberText(msgspec.Struct, frozen=True):
    """A contribution within a consensus node."""

    id: str
    author: str
    alias: str
    mine: bool
    text: str
    epoch: int


class FacetDocument(msgspec.Struct, frozen=True):
    """A subtopic of a large topic."""

    label: VotedText
    vote: stances.Stance | None
    """This person's vote on the label."""
    people: int
    members: list[str]
    """The ids of its contributions."""


class ConsensusDetail(ConsensusDocument, frozen=True):
    """A consensus node with the contributions in it."""

    former: list[str]
    """Keys that the node had earlier, as far as this device saw them."""
    members: list[MemberText]
    """First the contribution that gives the label, then the others, sorted by text."""
    label_id: str = ""
    """The id of the contribution that gives the label."""
    facets: list[FacetDocument] = []
    """The distinct points inside a large node, those of most people first."""


class BranchDocument(msgspec.Struct, frozen=True):
    """One of the person's nodes, reached by a walk from a consensus node."""

    node: NodeDocument
    parent: str | None
    """Key of the previous node in the walk; null where the walk begins."""
    edge: str | None
    """Type of the edge from the previous node."""
    depth: int
    resonance: float
    """1 where the walk begins, less by `decay` with each step."""


class TreeDocument(msgspec.Struct, frozen=True):
    """The person's own nodes around a consensus node, nearest first."""

    key: str
    label: str
    items: list[BranchDocument]


class HistoryPoint(msgspec.Struct, frozen=True):
    """A topic's score and counts from `time` on, as this device computed them."""

    time: str
    resonance_score: float
    contributor_count: int
    counted_authors: int
    member_count: int


class HistoryDocument(msgspec.Struct, frozen=True):
    """The history of a consensus node, oldest first."""

    key: str
    points: list[HistoryPoint]


class IntegratedDocument(msgspec.Struct, frozen=True):
    """A consensus node that is now kept in the graph."""

    node: NodeDocument
    linked: list[str]
    """Keys of the nodes with an edge to it."""
