"""Fetches guests' votes and proposals from an open circle's relay, as a founder.

Specification: docs/protocol/guests.md. Each function raises `RelayError`.
"""

from collections.abc import AsyncIterator, Sequence
from typing import TYPE_CHECKING, Final

from crdt.keys.crypto import Domain, SigningKey
from transport.dialing.reasons import RelayFailure
from transport.relay.failures import RelayError
from transport.relay.guest_messages import (
    MAX_GUEST_VOTES,
    VOTES_OF_A_PAGE,
    AskChallenge,
    AskGuestReport,
    AskGuestVotes,
    AskProposals,
    FounderChallenge,
    FounderRequest,
    GuestReportHeld,
    GuestVotesHeld,
    ProposalsHeld,
    ProveFounder,
    SentGuestVote,
)
from transport.relay.sharing_messages import SharingDone

if TYPE_CHECKING:  # it loads OpenSSL
    from transport.relay.sharing import OpenRelay


_MAX_PAGES: Final = MAX_GUEST_VOTES // VOTES_OF_A_PAGE + 1
"""The most pages of guest votes to fetch, so that no relay can exhaust memory."""


async def prove_founder(relay: OpenRelay, circle: bytes, founder: SigningKey) -> None:
    """Authenticate as a circle's founder. Otherwise only a public report can be
    fetched.
    """
    asked = await _ask(relay, AskChallenge(), FounderChallenge)
    signature = founder.sign(Domain.FOUNDER, circle + asked.challenge)
    await _ask(relay, ProveFounder(founder.public_key, signature), SharingDone)


async def fetch_report(relay: OpenRelay) -> bytes:
    """Fetch the JSON report on members' and guests' votes."""
    first = await _ask(relay, AskGuestReport(), GuestReportHeld)
    rest = [
        await _ask(relay, AskGuestReport(part), GuestReportHeld)
        for part in range(1, first.parts)
    ]
    return b"".join(each.report for each in (first, *rest))


async def fetch_proposals(
    relay: OpenRelay, dropped: Sequence[bytes] = ()
) -> Sequence[str]:
    """Delete the proposals with the ids `dropped`; return the pending proposals."""
    return (await _ask(relay, AskProposals(tuple(dropped)), ProposalsHeld)).texts


async def fetch_votes(relay: OpenRelay) -> AsyncIterator[Sequence[SentGuestVote]]:
    """Yield the guests' current votes in pages. Their signatures are not checked."""
    request = AskGuestVotes()
    for _ in range(_MAX_PAGES):
        votes = (await _ask(relay, request, GuestVotesHeld)).votes
        yield votes
        if len(votes) < VOTES_OF_A_PAGE:
            return
        request = AskGuestVotes(votes[-1].guest, votes[-1].text_id)
    raise RelayError(RelayFailure.MALFORMED)


async def _ask[Answer](
    relay: OpenRelay, request: FounderRequest, kind: type[Answer]
) -> Answer:
    answer = await relay.ask(request)
    if not isinstance(answer, kind):
        raise RelayError(RelayFailure.MALFORMED)
    return answer
