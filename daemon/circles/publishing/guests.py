"""Lets a founder manage guest voting in an open circle.

Rule: a founder's decisions are records, which reach the relay sooner or later. Guests'
votes and proposals stay at the relay, so reading them needs a connection.
"""

from collections.abc import AsyncGenerator, AsyncIterator, Callable, Sequence
from contextlib import asynccontextmanager
from typing import TYPE_CHECKING, Final

import msgspec

from consensus.guests.access import (
    CODE_BYTES,
    MAX_CODES,
    PAGE_PATH,
    code_hash,
    link_of,
    new_code,
    round_id,
)
from consensus.guests.report import GuestReport, GuestStances
from consensus.guests.signed import STANCES, GuestVote
from consensus.records.moderation import (
    CODES_OF_A_RECORD,
    AcceptText,
    Decision,
    IssueCodes,
    guest_text_id,
)
from crdt.errors import ConflictError, NotFoundError
from crdt.roster.circle_roster import founding_of
from daemon.circles.members.circle import Circle
from daemon.circles.records.deciding import check_founder
from fractality_client.messages import Message
from transport.dialing.reasons import RelayFailure
from transport.relay import founder_visit
from transport.relay.failures import RelayError
from transport.relay.relay_address import parse_relay_address

if TYPE_CHECKING:  # it loads OpenSSL
    from consensus.opinions.stances import Stance
    from transport.relay.sharing import OpenRelay

_NO_GUESTS: Final = Message(
    "guests.not_founded_so",
    "This circle was created without guests, and that cannot be changed. Create a new"
    " one with --open-at and --guests.",
)
_PAUSED: Final = Message(
    "guests.paused", "Syncing is paused, so the relay was not asked."
)
_NO_PROPOSAL: Final = Message(
    "guests.proposal_not_found",
    "There is no such proposal; another founder may have decided on it. Nothing was"
    " changed.",
)


class GuestRound:
    """Guest voting in one circle. Its methods raise `ConflictError` with the reason."""

    def __init__(self, circle: Circle, *, is_public: bool = False) -> None:
        """Raise `ConflictError` unless the circle allows guests and this person is a
        founder.

        With `is_public`, for access to public data, any member is accepted.
        """
        if circle.sharing is None or not circle.sharing.reader.has_guests:
            raise ConflictError(_NO_GUESTS)
        if not is_public:
            check_founder(circle.records.sets, circle.records.author)
        self._circle = circle
        self._records = circle.records
        self._sharing = circle.sharing
        self.founding: Final = founding_of(circle.records.roster).encoded
        self.id: Final = round_id(self.founding)
        relay = parse_relay_address(circle.sharing.reader.address)
        self.url: Final = f"{relay.web_url}{PAGE_PATH}/{link_of(self.founding)}"

    async def decide(self, *decisions: Decision) -> str | None:
        """Store and upload a founder's decisions; return the upload's error, if any."""
        await self._records.decide(*decisions)
        try:
            async with self._visiting():
                return None
        except ConflictError as error:
            return str(error)

    async def issue_codes(
        self, count: int, randomness: Callable[[int], bytes]
    ) -> tuple[list[str], str | None]:
        """Create one-time guest codes; return them, and the reason if their upload
        failed.

        Only their hashes are kept.
        """
        left = MAX_CODES - len(self._records.sets.moderation.code_hashes)
        if count > left:
            message = Message(
                "guests.too_many_codes",
                "A round can have {most} codes, and {left} are left. None was made.",
                most=MAX_CODES,
                left=max(left, 0),
            )
            raise ConflictError(message)
        codes = [new_code(randomness(CODE_BYTES)) for _ in range(count)]
        hashes = [code_hash(self.id, each) for each in codes]
        return codes, await self.decide(
            *(
                IssueCodes(b"".join(hashes[at : at + CODES_OF_A_RECORD]))
                for at in range(0, count, CODES_OF_A_RECORD)
            )
        )

    async def proposals(self) -> dict[bytes, str]:
        """Return the guests' texts that await approval, by id, oldest first."""
        async with self._visiting() as relay:
            return self._waiting(await founder_visit.fetch_proposals(relay))

    async def settle(self, ids: Sequence[bytes], *, accept: bool) -> dict[bytes, str]:
        """Accept or decline proposals; return those that still wait.

        Raises `NotFoundError`, too.
        """
        async with self._visiting() as relay:
            waiting = self._waiting(await founder_visit.fetch_proposals(relay))
            if not waiting.keys() >= set(ids):
                raise NotFoundError(_NO_PROPOSAL)
            if accept:
                await self._records.decide(*(AcceptText(waiting[x]) for x in ids))
                await self._sharing.bring_all(relay)
            return self._waiting(await founder_visit.fetch_proposals(relay, ids))

    async def report(self) -> GuestReport:
        """Fetch the relay's report on the votes of members and guests."""
        async with self._visiting() as relay:
            encoded = await founder_visit.fetch_report(relay)
            try:
                return msgspec.json.decode(encoded, type=GuestReport)
            except msgspec.DecodeError, UnicodeDecodeError:
                raise RelayError(RelayFailure.MALFORMED) from None

    async def votes(self) -> AsyncGenerator[list[tuple[GuestVote, bool]]]:
        """Yield pages of the guests' votes, each with whether its guest has a code."""
        async with self._visiting() as relay:
            async for page in founder_visit.fetch_votes(relay):
                yield [
                    (
                        GuestVote(
                            x.guest,
                            x.text_id,
                            x.sequence,
                            STANCES[x.stance],
                            x.signature,
                        ),
                        x.has_code,
                    )
                    for x in page
                ]

    async def stances(self) -> GuestStances:
        """Return the guests' votes by text."""
        stances: dict[bytes, dict[bytes, Stance]] = {}
        with_code: set[bytes] = set()
        async for page in self.votes():
            for vote, has_code in page:
                if vote.stance is not None:
                    stances.setdefault(vote.text_id, {})[vote.guest] = vote.stance
                if has_code:
                    with_code.add(vote.guest)
        return GuestStances(stances, with_code)

    def _waiting(self, texts: Sequence[str]) -> dict[bytes, str]:
        accepted = self._records.sets.moderation.accepted
        by_id = {guest_text_id(each): each for each in texts}
        return {id_: text for id_, text in by_id.items() if id_ not in accepted}

    @asynccontextmanager
    async def _visiting(self) -> AsyncIterator[OpenRelay]:
        """Connect to the relay as a founder, after uploading all missing records."""
        if self._circle.participation.is_paused:
            raise ConflictError(_PAUSED)
        key = self._records.identity.author.signing_key()
        try:
            async with self._sharing.connected() as relay:
                await self._sharing.bring_all(relay)
                if self._records.author in self._records.sets.founders:
                    await founder_visit.prove_founder(relay, self._circle.id, key)
                yield relay
        except RelayError as error:
            message = Message(
                "guests.relay_failed",
                "The circle's relay cannot be used: {reason}.",
                reason=error.failure,
            )
            raise ConflictError(message) from None
