"""The messages by which a member uploads the records of an open circle to its relay.

Specification: docs/protocol/open-circle.md. Rule: the member asks, the relay answers
each request once.
"""

from typing import Annotated, Final

import msgspec

from crdt.circle_records.items import KIND_RULES, ItemKind
from crdt.confidential import Confidential
from crdt.decoding import read_msgpack
from crdt.roster.statement import MAX_STATEMENT_BYTES
from transport.circle_sync.frames import MAX_RANGES, NameRange, SetSummary
from transport.relay.greeting import RefusalCause
from transport.relay.guest_messages import FounderAnswer, FounderRequest
from transport.relay.relay_address import MAX_CODE_CHARACTERS

SHARING_PATH: Final = "/v1/open-circle"
SHARED: Final = tuple(each for each in ItemKind if KIND_RULES[each].is_for_open_relay)
"""The record kinds that are uploaded. Excerpts and cards (which have addresses) stay
among the members.
"""
MAX_ITEMS: Final = 4096
"""Items per request."""
MAX_ITEMS_BYTES: Final = 256 * 1024
MAX_REQUEST_BYTES: Final = MAX_ITEMS_BYTES + MAX_STATEMENT_BYTES + 16 * 1024
MAX_ANCHOR_BYTES: Final = 256
MAX_ANCHORS: Final = 128
"""The most anchors in one answer: one per person of a circle."""
MAP_PAGE: Final = 400
"""The most nodes in one answer, and the most children of a branch."""
MAX_BRANCHES: Final = 32
"""Branches per request."""
MAX_HEIGHT: Final = 12
MAX_HOLDERS: Final = 10
"""Circles listed per collective node."""

type _Cell = Annotated[int, msgspec.Meta(ge=0, lt=2**31)]
type _Count = _Cell
type _Vector = Annotated[bytes, msgspec.Meta(max_length=520)]
type _Code = Annotated[str, msgspec.Meta(max_length=MAX_CODE_CHARACTERS)]
type _Statement = Annotated[bytes, msgspec.Meta(max_length=MAX_STATEMENT_BYTES)]
type _Ranges = Annotated[tuple[NameRange, ...], msgspec.Meta(max_length=MAX_RANGES)]
type SharedSums = tuple[SetSummary, SetSummary, SetSummary, SetSummary]
"""The summaries of the sets in `SHARED`, in that order."""


class OpenCircleHere(Confidential, frozen=True, array_like=True, tag=0):
    """The first request: names the circle, which the relay may not know yet."""

    founding: _Statement
    """The statement that founded it and names this relay."""
    code: _Code = ""
    """An access code, map code or receipt; needed if the relay lacks the circle."""


class CompareRanges(msgspec.Struct, frozen=True, array_like=True, tag=6):
    """One step of range-based set reconciliation."""

    kind: ItemKind
    ranges: _Ranges


class BringItems(msgspec.Struct, frozen=True, array_like=True, tag=2):
    """Uploads items of one kind, statements after their parents."""

    kind: ItemKind
    contents: Annotated[tuple[_Statement, ...], msgspec.Meta(max_length=MAX_ITEMS)]


class BringAnchor(Confidential, frozen=True, array_like=True, tag=3):
    """Uploads a member's anchor for any circle, open or not."""

    anchor: Annotated[bytes, msgspec.Meta(max_length=MAX_ANCHOR_BYTES)]
    code: _Code = ""
    """The access code. A member of a circle that is open here does not need it."""


class AskRoot(msgspec.Struct, frozen=True, array_like=True, tag=4):
    """Asks for the root of one model's tree on the collective map. Anybody may."""

    model: Annotated[bytes, msgspec.Meta(max_length=8)]


class AskBranches(msgspec.Struct, frozen=True, array_like=True, tag=7):
    """Asks for branches of the collective map's tree, by ascending id. Anybody may."""

    ids: Annotated[tuple[_Cell, ...], msgspec.Meta(max_length=MAX_BRANCHES)]


class AskNodes(msgspec.Struct, frozen=True, array_like=True, tag=5):
    """Asks for the collective nodes of a cell. Anybody may."""

    cell: _Cell
    after: Annotated[bytes, msgspec.Meta(max_length=16)] = b""


class HolderOnMap(msgspec.Struct, frozen=True, array_like=True):
    """A circle's topic within a collective node, and the votes on its label."""

    name: Annotated[str, msgspec.Meta(max_length=280)]
    label: Annotated[str, msgspec.Meta(min_length=1, max_length=280)]
    people: _Count
    affirm: _Count
    dissent: _Count


class NodeOnMap(msgspec.Struct, frozen=True, array_like=True):
    """A collective node, as it is sent to devices."""

    id: Annotated[bytes, msgspec.Meta(min_length=16, max_length=16)]
    label: Annotated[str, msgspec.Meta(min_length=1, max_length=280)]
    vector: _Vector
    score: Annotated[int, msgspec.Meta(ge=0, le=10_000)]
    """The node's resonance in basis points, decayed since its last change."""
    circles: _Count
    people: _Count
    affirm: _Count
    dissent: _Count
    """The votes against `label`."""
    holders: Annotated[
        tuple[HolderOnMap, ...], msgspec.Meta(max_length=MAX_HOLDERS)
    ] = ()
    """The circles with most people."""


class BranchOnMap(msgspec.Struct, frozen=True, array_like=True):
    """An inner node of the tree that indexes the collective map's cells."""

    id: _Cell
    height: Annotated[int, msgspec.Meta(ge=1, le=MAX_HEIGHT)]
    """1 if its children are cells."""
    children: Annotated[
        tuple[tuple[_Cell, _Vector], ...],
        msgspec.Meta(min_length=1, max_length=MAP_PAGE),
    ]
    """The id and centre vector of each child branch or cell."""


class BranchesHeld(msgspec.Struct, frozen=True, array_like=True, tag=7):
    """The requested branches that fit; or the root, if any, in answer to `AskRoot`."""

    branches: Annotated[tuple[BranchOnMap, ...], msgspec.Meta(max_length=MAX_BRANCHES)]
    cells: _Count = 0
    """With a root: how many cells are below it."""


class NodesHeld(msgspec.Struct, frozen=True, array_like=True, tag=5):
    """The answer to `AskNodes`, by ascending id."""

    nodes: Annotated[tuple[NodeOnMap, ...], msgspec.Meta(max_length=MAP_PAGE)]
    has_more: bool = False


class RangesCompared(msgspec.Struct, frozen=True, array_like=True, tag=6):
    """The answer to `CompareRanges`: the next step, and the sums after it."""

    ranges: _Ranges
    sums: SharedSums


class AnchorsHeld(msgspec.Struct, frozen=True, array_like=True, tag=3):
    """The answer to `BringAnchor`: the newest anchors, one of each author."""

    anchors: Annotated[tuple[bytes, ...], msgspec.Meta(max_length=MAX_ANCHORS)]


class SharingDone(Confidential, frozen=True, array_like=True, tag=1):
    """The generic success response: the valid new items of the request are durable."""

    sums: SharedSums | None = None
    """The relay's current set checksums; None in answer to `ProveFounder`."""
    refused: _Count = 0
    """How many items of the request the relay neither stored nor has newer
    versions of.
    """
    receipt: _Code = ""
    """After `OpenCircleHere`: the code with which the relay readmits this circle."""


class SharingRefused(msgspec.Struct, frozen=True, array_like=True, tag=2):
    """The relay did not do what it was asked. The connection ends."""

    cause: RefusalCause


type SharingRequest = (
    OpenCircleHere
    | CompareRanges
    | BringItems
    | BringAnchor
    | AskRoot
    | AskBranches
    | AskNodes
    | FounderRequest
)
type SharingAnswer = (
    RangesCompared
    | SharingDone
    | SharingRefused
    | AnchorsHeld
    | BranchesHeld
    | NodesHeld
    | FounderAnswer
)


def read_sharing_request(encoded: bytes) -> SharingRequest:
    """Return the request of a member, or raise `MalformedError`."""
    return read_msgpack(_REQUEST_DECODER, encoded, _COMPLAINT)


def read_sharing_answer(encoded: bytes) -> SharingAnswer:
    """Return the answer of a relay, or raise `MalformedError`."""
    return read_msgpack(_ANSWER_DECODER, encoded, _COMPLAINT)


_COMPLAINT: Final = "A message between a member and an open relay is malformed."
_REQUEST_DECODER: Final[msgspec.msgpack.Decoder[SharingRequest]] = (
    msgspec.msgpack.Decoder(SharingRequest)
)
_ANSWER_DECODER: Final[msgspec.msgpack.Decoder[SharingAnswer]] = (
    msgspec.msgpack.Decoder(SharingAnswer)
)
"""Decoders are made once: that takes longer than decoding."""
