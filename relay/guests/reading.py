"""Reads the votes and proposals of guests.

Votes come in few long rows: decoding a row for each would block the event loop.
"""

from collections import defaultdict
from collections.abc import Collection, Sequence
from typing import Final

import msgspec

from consensus.guests.report import GuestStances
from consensus.guests.signed import STANCES
from consensus.opinions.stances import Stance, StanceCount
from consensus.records.contribution import Author
from consensus.records.vote import ID_BYTES
from crdt.ids import CircleId
from relay.database.connecting import PostgresConnection
from relay.open_circles.slices import slice_of
from transport.relay.guest_messages import VOTES_OF_A_PAGE, SentGuestVote

_VOTE_BYTES: Final = ID_BYTES + 2


class PackedVotes(msgspec.Struct, frozen=True):
    """The current votes of the guests of a round, as the database returns them."""

    votes: Sequence[tuple[Author, bytes]]
    """For each guest, the text's id and the stance (2 bytes) of each vote."""
    codes: Sequence[tuple[Author, bytes]]
    """The hash of each guest's code."""

    def unpacked(self, code_hashes: Collection[bytes]) -> GuestStances:
        """Return the votes by text, and the guests whose code is in `code_hashes`."""
        stances: defaultdict[bytes, dict[Author, Stance]] = defaultdict(dict)
        for guest, packed in self.votes:
            for end in range(_VOTE_BYTES, len(packed) + 1, _VOTE_BYTES):
                if stance := STANCES[packed[end - 1]]:
                    stances[packed[end - _VOTE_BYTES : end - 2]][guest] = stance
        with_code = {guest for guest, code in self.codes if code in code_hashes}
        return GuestStances(stances, with_code)


class GuestReceipts(msgspec.Struct, frozen=True):
    """A summary of the data that the relay has stored for one guest."""

    has_code: bool
    sequences: dict[str, int]
    """The sequence number of each vote or withdrawal, by the id of its text."""


async def read_receipts(
    connection: PostgresConnection, circle: CircleId, guest: Author
) -> GuestReceipts:
    """Return which votes of a guest are stored, without their stances."""
    of_guest = "WHERE circle_id = $1 AND guest_id = $2"
    code = await connection.fetchval(
        f"SELECT code_hash FROM guest {of_guest}", circle, guest
    )
    rows = await connection.fetch(
        f"SELECT text_id, sequence FROM guest_vote {of_guest}", circle, guest
    )
    return GuestReceipts(code is not None, {id_.hex(): at for id_, at in rows})


async def find_circle(connection: PostgresConnection, link: str) -> CircleId | None:
    """Return the circle whose guests have this link."""
    found: CircleId | None = await connection.fetchval(
        "SELECT circle_id FROM guest_link WHERE slice = $1 AND link = $2",
        slice_of(link.encode()),
        link,
    )
    return found


async def read_stamp(connection: PostgresConnection, circle: CircleId) -> object:
    """Return a value that changes whenever a round's guest votes or codes change."""
    query = "SELECT stamp FROM guest_round WHERE circle_id = $1"
    return await connection.fetchval(query, circle)


async def read_votes(connection: PostgresConnection, circle: CircleId) -> PackedVotes:
    """Return all votes of the guests of a round."""
    async with connection.transaction(isolation="repeatable_read", readonly=True):
        votes = await connection.fetch(
            "SELECT guest_id, string_agg(text_id || int2send(stance), '')"
            " FROM guest_vote WHERE circle_id = $1 GROUP BY guest_id",
            circle,
        )
        codes = await connection.fetch(
            "SELECT guest_id, code_hash FROM guest"
            " WHERE circle_id = $1 AND code_hash IS NOT NULL",
            circle,
        )
    return PackedVotes([*map(tuple, votes)], [*map(tuple, codes)])


async def count_votes(
    connection: PostgresConnection, circle: CircleId
) -> dict[bytes, StanceCount]:
    """Return the guests' votes on each text."""
    rows = await connection.fetch(
        "SELECT text_id, count(*) FILTER (WHERE stance = 1),"
        " count(*) FILTER (WHERE stance = 2), count(*) FILTER (WHERE stance = 3)"
        " FROM guest_vote WHERE circle_id = $1 GROUP BY text_id",
        circle,
    )
    return {row[0]: StanceCount(*row[1:]) for row in rows}


async def read_page(
    connection: PostgresConnection,
    circle: CircleId,
    after: tuple[Author, bytes],
    code_hashes: Collection[bytes],
) -> list[SentGuestVote]:
    """Return the page of signed votes that follows the (guest, text id) `after`."""
    rows = await connection.fetch(
        "SELECT guest_id, text_id, sequence, stance, signature FROM guest_vote"
        " WHERE circle_id = $1 AND (guest_id, text_id) > ($2, $3) AND stance <> 0"
        " ORDER BY guest_id, text_id LIMIT $4",
        circle,
        *after,
        VOTES_OF_A_PAGE,
    )
    codes = await connection.fetch(
        "SELECT guest_id, code_hash FROM guest"
        " WHERE circle_id = $1 AND guest_id = ANY($2::bytea[])",
        circle,
        [*{row[0] for row in rows}],
    )
    with_code = {guest for guest, code in codes if code in code_hashes}
    return [
        SentGuestVote(guest, text_id, sequence, stance, signature, guest in with_code)
        for guest, text_id, sequence, stance, signature in rows
    ]


async def read_proposals(connection: PostgresConnection, circle: CircleId) -> list[str]:
    """Return the texts that wait for a founder, the oldest first."""
    rows = await connection.fetch(
        "SELECT text FROM guest_proposal WHERE circle_id = $1 ORDER BY proposed_at",
        circle,
    )
    return [row[0] for row in rows]
