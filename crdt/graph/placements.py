"""The metadata by which `child` edges merge as moves in a tree.

A node has one *placement* for each parent that it got on purpose. A move takes the
placement to another edge, so two edges that claim the same placement are in conflict.
Specification: docs/protocol/shard.md. Rules of this file:

1. Each move writes its claim under a new name. So a concurrent deletion of the edge
   does not count, and the latest move always has a present edge.
2. A claim with stamp 0 only names the placement, and loses to every move.
3. What another device wrote may be anything. An invalid claim counts as none.
"""

import hashlib
from base64 import urlsafe_b64encode
from collections.abc import Iterable
from contextlib import suppress
from typing import Annotated, Final

import msgspec

from crdt.graph.records import Metadata

CLAIM: Final = "fractality.placement."
"""Prefix of the metadata names of placement claims."""
ATTACHED: Final = "attached"
"""Set on the edge to a node that was there before it came into a mind map."""
MAX_STAMP: Final = 2**53 - 1
DEVICE_CHARACTERS: Final = 4
_ID_BYTES: Final = 6


class PlacementClaim(msgspec.Struct, frozen=True, array_like=True):
    """A `child` edge's claim to one of its target's positions in a tree."""

    placement: Annotated[str, msgspec.Meta(pattern=r"\A[A-Za-z0-9_-]{8}\Z")]
    stamp: Annotated[int, msgspec.Meta(ge=0, le=MAX_STAMP)]
    """The time of the move in milliseconds, raised above all known earlier moves."""
    is_move: bool
    """Whether the claim comes from a move; if not, the edge created the position."""
    nonce: Annotated[str, msgspec.Meta(pattern=r"\A[A-Za-z0-9_-]{0,16}\Z")] = ""
    """Tells apart claims that are otherwise equal. It begins with a tag of a device."""


def short_id(*parts: object) -> str:
    """Return a deterministic id of 8 characters for the arguments."""
    digest = hashlib.sha256(msgspec.json.encode(parts)).digest()
    return urlsafe_b64encode(digest[:_ID_BYTES]).decode()


def claims_in(metadata: Metadata) -> list[PlacementClaim]:
    """Return the valid claims in the metadata of an edge."""
    claims: list[PlacementClaim] = []
    for name, value in metadata.items():
        if name.startswith(CLAIM):
            with suppress(msgspec.ValidationError):
                claims.append(msgspec.convert(value, PlacementClaim))
    return claims


def with_claims(metadata: Metadata, claims: Iterable[PlacementClaim]) -> Metadata:
    """Return a `child` edge's metadata with its tree position claims replaced.

    Each position also gets a claim with stamp 0, which outlives the removal of a move.
    """
    given = [*claims]
    named = naming_claims({claim.placement for claim in given})
    return without_claims(metadata) | {
        _name(claim): [*msgspec.structs.astuple(claim)] for claim in (*named, *given)
    }


def _name(claim: PlacementClaim) -> str:
    """Return a claim's metadata name: unique per move, and otherwise per device."""
    if claim.stamp:
        return CLAIM + short_id(claim)
    return CLAIM + claim.placement + claim.nonce[:DEVICE_CHARACTERS]


def without_claims(metadata: Metadata) -> Metadata:
    return {name: each for name, each in metadata.items() if not name.startswith(CLAIM)}


def naming_claims(placements: Iterable[str], nonce: str = "") -> list[PlacementClaim]:
    """Return claims with stamp 0, which identify placements and lose to any move."""
    return [
        PlacementClaim(each, 0, is_move=False, nonce=nonce)
        for each in sorted(placements)
    ]


def next_stamp(stamps: Iterable[int], at_least: int = 1) -> int:
    """Return a timestamp above all `stamps`, and not below `at_least`."""
    return min(max(max(stamps, default=0) + 1, at_least), MAX_STAMP)
