"""Stores the votes, codes and proposals of guests, many requests in one transaction.

Rules of this file:

1. The row of a round is locked first, rounds in the order of their ids. So processes
   cannot deadlock, use one code twice, or pass a limit together.
2. Guests without a code can fill only half of a round. So nobody can use an open link
   to keep out those who get codes afterwards.
"""

import os
from collections import defaultdict
from collections.abc import Collection, Sequence
from typing import TYPE_CHECKING, Final

import msgspec

from consensus.guests.access import MAX_CODES
from consensus.guests.signed import STANCES, GuestVote
from consensus.records.contribution import Author
from consensus.records.moderation import guest_text_id
from crdt.ids import CircleId
from relay.database.connecting import PostgresConnection
from relay.database.writer import Refusals
from relay.guests.refusals import GuestFault, GuestRefusedError
from relay.open_circles.change_tables import STAMP_BYTES
from transport.relay.guest_messages import MAX_GUEST_VOTES, MAX_PROPOSALS

if TYPE_CHECKING:
    from crdt.errors import RefusedError

MAX_GUESTS: Final = MAX_CODES
PROPOSALS_OF_A_GUEST: Final = 10


class _GuestRequest(msgspec.Struct, frozen=True):
    circle: CircleId
    guest: Author
    code_hashes: Collection[bytes]
    """The hashes of the currently valid codes."""
    needs_code: bool


class NewGuestVotes(_GuestRequest, frozen=True):
    """A request to store verified votes of one guest."""

    votes: Sequence[GuestVote]
    gone: Collection[bytes]
    """Texts that cannot be voted on; an earlier vote on one can still be withdrawn."""


class UsedCode(_GuestRequest, frozen=True):
    """A request to redeem a valid one-time voting code for a guest."""

    code_hash: bytes


class NewProposal(_GuestRequest, frozen=True):
    """A request to keep a valid text until a founder decides."""

    text: str


type GuestWrite = NewGuestVotes | UsedCode | NewProposal


async def store_requests(
    connection: PostgresConnection, requests: Sequence[GuestWrite]
) -> Refusals:
    """Carry out requests, or refuse them by `GuestRefusedError`."""
    places: defaultdict[CircleId, list[int]] = defaultdict(list)
    for place, each in enumerate(requests):
        places[each.circle].append(place)
    refusals: dict[int, RefusedError] = {}
    for circle in sorted(places):
        batch = _RoundBatch(connection, circle)
        await batch.lock([requests[place] for place in places[circle]])
        for place in places[circle]:
            try:
                await batch.add(requests[place])
            except GuestRefusedError as refusal:
                refusals[place] = refusal
        await batch.store()
    return refusals


async def drop_proposals(
    connection: PostgresConnection, dropped: tuple[CircleId, Sequence[bytes]]
) -> None:
    """Delete some proposals of a circle, by the ids of their texts."""
    await connection.execute(
        "DELETE FROM guest_proposal"
        " WHERE circle_id = $1 AND text_id = ANY($2::bytea[])",
        *dropped,
    )


class _GuestRow(msgspec.Struct):
    code_hash: bytes | None = None
    proposals: int = 0


class _RoundBatch:
    """The requests for one round. Votes are decided in memory and stored together."""

    def __init__(self, connection: PostgresConnection, circle: CircleId) -> None:
        self._connection = connection
        self._circle = circle
        self._guest_count = self._vote_count = 0
        self._guests: dict[Author, _GuestRow] = {}
        self._changed: set[Author] = set()
        self._sequences: dict[tuple[Author, bytes], int] = {}
        self._votes: dict[tuple[Author, bytes], GuestVote] = {}

    async def lock(self, requests: Sequence[GuestWrite]) -> None:
        """Lock the round, and read the rows that `requests` affect."""
        (counts,) = await self._connection.fetch(
            "INSERT INTO guest_round AS r (circle_id) VALUES ($1) ON CONFLICT"
            " (circle_id) DO UPDATE SET guests = r.guests RETURNING guests, votes",
            self._circle,
        )
        self._guest_count, self._vote_count = counts
        rows = await self._connection.fetch(
            "SELECT guest_id, code_hash, proposals FROM guest"
            " WHERE circle_id = $1 AND guest_id = ANY($2::bytea[])",
            self._circle,
            [*{each.guest for each in requests}],
        )
        self._guests = {row[0]: _GuestRow(*row[1:]) for row in rows}
        cast = (each.votes for each in requests if isinstance(each, NewGuestVotes))
        votes = [each for some in cast for each in some]
        rows = await self._connection.fetch(
            # A subquery for each vote: a join would be planned for the table's size
            # at its last analysis, which is zero when a round begins.
            "SELECT g, t, (SELECT sequence FROM guest_vote WHERE circle_id = $1"
            " AND guest_id = g AND text_id = t)"
            " FROM unnest($2::bytea[], $3::bytea[]) AS new (g, t)",
            self._circle,
            [each.guest for each in votes],
            [each.text_id for each in votes],
        )
        self._sequences = {(g, t): at for g, t, at in rows if at is not None}

    async def add(self, request: GuestWrite) -> None:
        """Stage a request, or raise `GuestRefusedError` without a change."""
        row = self._guests.get(request.guest) or _GuestRow()
        has_code = row.code_hash in request.code_hashes
        match request:
            case UsedCode() if not has_code:
                await self._use_code(request, row)
            case NewProposal():
                await self._propose(request, row, has_code=has_code)
            case NewGuestVotes():
                self._vote(request, row, has_code=has_code)
            case _:  # a second code stays unused
                pass

    async def store(self) -> None:
        """Store all staged requests."""
        if not (self._changed or self._votes):
            return
        await self._store_guests()
        votes = self._votes.values()
        await self._connection.execute(
            "INSERT INTO guest_vote (circle_id, guest_id, text_id, sequence, stance,"
            " signature) SELECT $1::bytea, * FROM unnest($2::bytea[], $3::bytea[],"
            " $4::bigint[], $5::smallint[], $6::bytea[])"
            " ON CONFLICT (circle_id, guest_id, text_id) DO UPDATE"
            " SET sequence = excluded.sequence, stance = excluded.stance,"
            " signature = excluded.signature",
            self._circle,
            [each.guest for each in votes],
            [each.text_id for each in votes],
            [each.sequence for each in votes],
            [STANCES.index(each.stance) for each in votes],
            [each.signature for each in votes],
        )
        await self._connection.execute(
            "UPDATE guest_round SET guests = $2, votes = $3, stamp = $4"
            " WHERE circle_id = $1",
            self._circle,
            self._guest_count,
            self._vote_count,
            os.urandom(STAMP_BYTES),
        )

    def _vote(self, request: NewGuestVotes, row: _GuestRow, *, has_code: bool) -> None:
        newer: dict[tuple[Author, bytes], GuestVote] = {}
        for vote in sorted(request.votes, key=lambda each: each.sequence):
            slot = vote.guest, vote.text_id
            may_be_stored = vote.text_id not in request.gone or (
                vote.stance is None and slot in self._sequences
            )
            if may_be_stored and vote.sequence > self._sequences.get(slot, -1):
                newer[slot] = vote
        added = len(newer.keys() - self._sequences.keys())
        # One who has voted by the open link can still withdraw.
        is_withdrawal = not added and not any(each.stance for each in newer.values())
        if request.needs_code and not has_code and not is_withdrawal:
            raise GuestRefusedError(GuestFault.CODE_NEEDED)
        if added:
            _check_room(self._vote_count + added, MAX_GUEST_VOTES, has_code=has_code)
            self._admit(request.guest, row, has_code=has_code)
        self._vote_count += added
        self._votes |= newer
        self._sequences |= {slot: each.sequence for slot, each in newer.items()}

    async def _use_code(self, request: UsedCode, row: _GuestRow) -> None:
        is_taken = any(x.code_hash == request.code_hash for x in self._guests.values())
        if is_taken or await self._connection.fetchval(
            "SELECT true FROM guest WHERE circle_id = $1 AND code_hash = $2",
            self._circle,
            request.code_hash,
        ):
            raise GuestRefusedError(GuestFault.USED_CODE)
        self._admit(request.guest, row, has_code=True)
        row.code_hash = request.code_hash
        self._changed.add(request.guest)

    async def _propose(
        self, request: NewProposal, row: _GuestRow, *, has_code: bool
    ) -> None:
        if request.needs_code and not has_code:
            raise GuestRefusedError(GuestFault.CODE_NEEDED)
        text_id = guest_text_id(request.text)
        ((waiting, is_known),) = await self._connection.fetch(
            "SELECT count(*), bool_or(text_id = $2) FROM guest_proposal"
            " WHERE circle_id = $1",
            self._circle,
            text_id,
        )
        if is_known:
            return
        if row.proposals >= PROPOSALS_OF_A_GUEST:
            raise GuestRefusedError(GuestFault.TOO_MANY_PROPOSALS)
        if waiting >= MAX_PROPOSALS:
            raise GuestRefusedError(GuestFault.FULL)
        self._admit(request.guest, row, has_code=has_code)
        row.proposals += 1
        self._changed.add(request.guest)
        await self._connection.execute(
            "INSERT INTO guest_proposal (circle_id, text_id, text) VALUES ($1, $2, $3)",
            self._circle,
            text_id,
            request.text,
        )

    def _admit(self, guest: Author, row: _GuestRow, *, has_code: bool) -> None:
        if guest not in self._guests:
            _check_room(self._guest_count + 1, MAX_GUESTS, has_code=has_code)
            self._guest_count += 1
            self._guests[guest] = row
            self._changed.add(guest)

    async def _store_guests(self) -> None:
        if changed := sorted(self._changed):
            await self._connection.execute(
                "INSERT INTO guest (circle_id, guest_id, code_hash, proposals)"
                " SELECT $1::bytea, * FROM unnest($2::bytea[], $3::bytea[],"
                " $4::smallint[]) ON CONFLICT (circle_id, guest_id) DO UPDATE"
                " SET code_hash = excluded.code_hash, proposals = excluded.proposals",
                self._circle,
                changed,
                [self._guests[each].code_hash for each in changed],
                [self._guests[each].proposals for each in changed],
            )


def _check_room(count: int, limit: int, *, has_code: bool) -> None:
    if count > (limit if has_code else limit // 2):
        raise GuestRefusedError(GuestFault.FULL)
