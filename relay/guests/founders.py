"""Lets a founder read the votes and proposals of their circle's guests."""

import os
from typing import Final

import msgspec

from consensus.guests.access import link_of
from crdt.errors import ForgedError
from crdt.keys.crypto import Domain, verify_signature
from relay.guests import reading
from relay.guests.guests import Guests
from relay.guests.held_round import HeldRound, RoundView
from relay.guests.refusals import GuestRefusedError
from transport.relay.greeting import RefusalCause
from transport.relay.guest_messages import (
    REPORT_PART_BYTES,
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
)
from transport.relay.sharing_messages import SharingAnswer, SharingDone, SharingRefused

_CHALLENGE_BYTES: Final = 32
_REFUSED: Final = SharingRefused(RefusalCause.UNKNOWN)


class FounderVisit:
    """Serves guests' data on a member's connection; all but a public report requires
    proof of being a founder.
    """

    def __init__(self, guests: Guests, founding: bytes) -> None:
        self._guests = guests
        self._link = link_of(founding)
        self._challenge = os.urandom(_CHALLENGE_BYTES)
        self._author: bytes | None = None
        self._report = b""

    async def answer(self, request: FounderRequest) -> SharingAnswer:
        """Handle a founder's request. Raises `NotFoundError` or `StoreError`."""
        try:
            held = await self._guests.held(self._link)
        except GuestRefusedError:
            return _REFUSED
        view, read = await held.view(max_age_ms=0), self._guests.reader.read
        match request:
            case AskChallenge():
                return FounderChallenge(self._challenge)
            case ProveFounder(author, signature) if author in view.records.founders:
                return self._prove(author, signature, held.circle)
            case AskGuestReport():
                return await self._report_part(request, held, view)
            case _ if self._author not in view.records.founders:
                return _REFUSED
            case AskProposals(dropped):
                if dropped:
                    await self._guests.drop(held.circle, dropped)
                return ProposalsHeld(
                    (*await read(reading.read_proposals, held.circle),)
                )
            case AskGuestVotes(guest, text_id):
                hashes = view.records.moderation.code_hashes
                votes = await read(
                    reading.read_page, held.circle, (guest, text_id), hashes
                )
                return GuestVotesHeld(tuple(votes))
            case _:
                return _REFUSED

    async def _report_part(
        self, request: AskGuestReport, held: HeldRound, view: RoundView
    ) -> SharingAnswer:
        """Return a part of the guest report; non-founders get the public one."""
        if request.part == 0:
            if self._author in view.records.founders:
                report = await held.report(view)
            else:
                try:
                    report = await self._guests.public_report(self._link)
                except GuestRefusedError:
                    return _REFUSED
            self._report = msgspec.json.encode(report)
        starts = range(0, len(self._report), REPORT_PART_BYTES)
        if request.part >= len(starts):
            return _REFUSED
        start = starts[request.part]
        return GuestReportHeld(
            self._report[start : start + REPORT_PART_BYTES], len(starts)
        )

    def _prove(self, author: bytes, signature: bytes, circle: bytes) -> SharingAnswer:
        try:
            signed = circle + self._challenge
            verify_signature(Domain.FOUNDER, author, signature, signed)
        except ForgedError:
            return _REFUSED
        self._author = author
        return SharingDone()
