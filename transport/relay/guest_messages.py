"""The messages by which a founder fetches guests' votes and proposals from a relay.

Specification: docs/protocol/guests.md. They belong to the connection of an open circle.
"""

from typing import Annotated, Final

import msgspec

from crdt.decoding import Bytes32, Bytes64

MAX_GUEST_VOTES: Final = 1_000_000
"""Votes per round, including withdrawn ones."""
MAX_PROPOSALS: Final = 1_000
"""Proposals that may wait for a founder's decision."""
VOTES_OF_A_PAGE: Final = 2_000
REPORT_PART_BYTES: Final = 256 * 1024
MAX_REPORT_PARTS: Final = 512

type _Start = Annotated[bytes, msgspec.Meta(max_length=32)]


class AskChallenge(msgspec.Struct, frozen=True, array_like=True, tag=8):
    """Asks for random bytes to sign."""


class ProveFounder(msgspec.Struct, frozen=True, array_like=True, tag=9):
    """Authenticates a founder, as required to read the guests' data."""

    author: Bytes32
    signature: Bytes64
    """A signature over the circle's id and the challenge."""


class AskGuestReport(msgspec.Struct, frozen=True, array_like=True, tag=10):
    """Asks for the report of members and guests."""

    part: Annotated[int, msgspec.Meta(ge=0)] = 0
    """Part 0 builds the report; the same connection can then request the rest."""


class AskProposals(msgspec.Struct, frozen=True, array_like=True, tag=11):
    """Deletes some proposals, and asks for those that still wait."""

    dropped: Annotated[tuple[Bytes32, ...], msgspec.Meta(max_length=MAX_PROPOSALS)] = ()
    """The text ids of the proposals to delete."""


class AskGuestVotes(msgspec.Struct, frozen=True, array_like=True, tag=12):
    """Asks for the next page of guest votes, ordered by guest and text."""

    after_guest: _Start = b""
    after_text: _Start = b""


class FounderChallenge(msgspec.Struct, frozen=True, array_like=True, tag=8):
    """The answer to `AskChallenge`."""

    challenge: Bytes32


class GuestReportHeld(msgspec.Struct, frozen=True, array_like=True, tag=10):
    """The answer to `AskGuestReport`."""

    report: bytes
    """One part of the report's JSON."""
    parts: Annotated[int, msgspec.Meta(ge=1, le=MAX_REPORT_PARTS)] = 1


class ProposalsHeld(msgspec.Struct, frozen=True, array_like=True, tag=11):
    """The answer to `AskProposals`, the oldest first."""

    texts: Annotated[
        tuple[Annotated[str, msgspec.Meta(max_length=280)], ...],
        msgspec.Meta(max_length=MAX_PROPOSALS),
    ]


class SentGuestVote(msgspec.Struct, frozen=True, array_like=True):
    """A guest's vote, with the fields from which its signed record is rebuilt."""

    guest: Bytes32
    text_id: Bytes32
    sequence: Annotated[int, msgspec.Meta(ge=0)]
    stance: Annotated[int, msgspec.Meta(ge=1, le=3)]
    signature: Bytes64
    has_code: bool


class GuestVotesHeld(msgspec.Struct, frozen=True, array_like=True, tag=12):
    """The answer to `AskGuestVotes`. A full page is not the last."""

    votes: Annotated[
        tuple[SentGuestVote, ...], msgspec.Meta(max_length=VOTES_OF_A_PAGE)
    ]


FounderRequest = (
    AskChallenge | ProveFounder | AskGuestReport | AskProposals | AskGuestVotes
)
type FounderAnswer = FounderChallenge | GuestReportHeld | ProposalsHeld | GuestVotesHeld
