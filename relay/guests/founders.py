"""Lets a founder read what the guests of their circle have sent."""

import os
from typing import Final

import msgspec

from consensus.guests.access import link_of
from crdt.errors import ForgedError
from crdt.keys.crypto import Domain, verify_signature
from relay.guests import reading
from relay.guests.guests import Guests
from relay.guests.refusals import GuestRefusedError
from transport.relay.greeting import RefusalCause
from transport.relay.guest_messages import (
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
    """One connection of a member who may be a founder."""

    def __init__(self, guests: Guests, founding: bytes) -> None:
        self._guests = guests
        self._link = link_of(founding)
        self._challenge = os.urandom(_CHALLENGE_BYTES)
        self._author: bytes | None = None

    async def answer(self, request: FounderRequest) -> SharingAnswer:
        """Do what a request asks for. Raises `NotFoundError` or `StoreError`."""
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
            case _ if self._author not in view.records.founders:
                return _REFUSED
            case AskGuestReport():
                return GuestReportHeld(msgspec.json.encode(await held.report(view)))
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

    def _prove(self, author: bytes, signature: bytes, circle: bytes) -> SharingAnswer:
        try:
            signed = circle + self._challenge
            verify_signature(Domain.FOUNDER, author, signature, signed)
        except ForgedError:
            return _REFUSED
        self._author = author
        return SharingDone()
