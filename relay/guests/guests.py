"""Handles the requests of guests, for all circles of a relay.

1. Guests have their own database connections and threads, so they delay neither
   envelopes nor members.
2. Few requests run at once. Otherwise one commit would finish hundreds, and an envelope
   would wait while the event loop answers them all.
3. A request is answered once its data is durable, and can safely be repeated.
"""

import asyncio
from collections import OrderedDict
from collections.abc import Callable, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import AsyncExitStack
from typing import Final

import msgspec

from consensus.errors import InvalidRecordError
from consensus.guests.access import code_hash
from consensus.guests.report import GuestReport
from consensus.guests.signed import GuestVote, read_guest_vote, verify_proposal
from consensus.records.contribution import Author
from consensus.records.moderation import GuestAccess, SetGuestRound, guest_text_id
from consensus.records.published_text import check_text, refuse_direction_controls
from crdt.errors import InvalidError, PeerError
from crdt.ids import CircleId
from relay.database.reader import DatabaseReader
from relay.database.writer import DatabaseWriter, one_by_one
from relay.guests import reading
from relay.guests.held_round import HeldRound, RoundDeps, RoundView
from relay.guests.refusals import GuestFault, GuestRefusedError
from relay.guests.writing import (
    NewGuestVotes,
    NewProposal,
    UsedCode,
    drop_proposals,
    store_requests,
)
from relay.open_circles.open_circles import OpenCircles
from transport.lifetime import RunningPart

PUBLIC_REPORT_MS: Final = 30_000
"""How old the votes in the public report of an open round may be."""
AT_ONCE: Final = 16
"""Requests that are carried out together; the others wait their turn."""
_HELD_ROUNDS: Final = 64
_ROW_BYTES: Final = 400
_DROP: Final = one_by_one(drop_proposals)


class ListedText(msgspec.Struct, frozen=True):
    """A text to vote on, without its author and votes."""

    id: str
    text: str


class GuestRoundDocument(msgspec.Struct, frozen=True):
    """The response that gives a guest a circle's question and the texts to vote on."""

    round: str
    name: str
    question: str
    description: str
    access: GuestAccess
    is_open: bool
    is_report_public: bool
    texts: list[ListedText]
    total: int


class _AskedRound(msgspec.Struct, frozen=True):
    held: HeldRound
    view: RoundView
    settings: SetGuestRound

    @property
    def round_id(self) -> bytes:
        return self.view.records.round_id

    def request_of(
        self, guest: Author
    ) -> tuple[CircleId, Author, frozenset[bytes], bool]:
        """Return (circle, guest, valid code hashes, whether a code is required), the
        first fields of a `_GuestRequest`.
        """
        needs_code = self.settings.access is GuestAccess.CODES
        hashes = self.view.records.moderation.code_hashes
        return self.held.circle, guest, hashes, needs_code


class Guests(RunningPart):
    """The rounds of a relay. Its methods raise `GuestRefusedError` or `StoreError`."""

    def __init__(
        self,
        circles: OpenCircles,
        connections: tuple[DatabaseWriter, DatabaseReader],
        steady_ms: Callable[[], int],
    ) -> None:
        """Connect on entering, which must come after entering `circles`."""
        self._writer, self.reader = connections
        # One thread for reports, and another so that text lists need not wait.
        self._threads = ThreadPoolExecutor(2, "guests")
        self._deps = RoundDeps(circles, self.reader, steady_ms, self._threads)
        self._turns = asyncio.Semaphore(AT_ONCE)
        self._rounds: OrderedDict[str, HeldRound] = OrderedDict()

    async def _start(self, parts: AsyncExitStack) -> None:
        await parts.enter_async_context(self._writer)
        await parts.enter_async_context(self.reader)
        parts.callback(self._threads.shutdown, wait=False, cancel_futures=True)

    async def held(self, link: str) -> HeldRound:
        """Return the cached voting round for a guest link, even if it is not open."""
        if link not in self._rounds:
            circle = await self.reader.read(reading.find_circle, link)
            if circle is None:
                raise GuestRefusedError(GuestFault.UNKNOWN)
            self._rounds.setdefault(link, HeldRound(circle, self._deps))
        self._rounds.move_to_end(link)
        if len(self._rounds) > _HELD_ROUNDS:
            self._rounds.popitem(last=False)
        return self._rounds[link]

    async def describe(self, link: str, limit: int) -> GuestRoundDocument:
        """Return the question and up to `limit` texts of the voting round at `link`."""
        found = await self._find(link)
        records, settings = found.view.records, found.settings
        texts = await found.held.order(found.view) if settings.is_open else ()
        return GuestRoundDocument(
            round=found.round_id.hex(),
            name=records.name,
            question=records.moderation.question,
            description=records.moderation.description,
            access=settings.access,
            is_open=settings.is_open,
            is_report_public=settings.is_report_public,
            texts=[ListedText(each.id.hex(), each.text) for each in texts[:limit]],
            total=len(texts),
        )

    async def vote(self, link: str, items: Sequence[bytes]) -> list[bytes]:
        """Store one guest's signed votes; return the ids of their texts that can no
        longer be voted on.
        """
        found = await self._find_open(link)
        async with self._turns:
            votes = await _verified(found.round_id, items)
            return await self._store_votes(link, votes)

    async def receipts(self, link: str, guest: Author) -> reading.GuestReceipts:
        """Return receipts of a guest's stored data; the guest resends the rest."""
        found = await self._find(link)
        async with self._turns:
            return await self.reader.read(
                reading.read_receipts, found.held.circle, guest
            )

    async def use_code(self, link: str, guest: Author, code: str) -> None:
        """Let a guest vote by a one-time code, which nobody else can use afterwards."""
        found = await self._find_open(link, max_age_ms=0)
        hashed = code_hash(found.round_id, code)
        if hashed not in found.view.records.moderation.code_hashes:
            raise GuestRefusedError(GuestFault.WRONG_CODE)
        request = UsedCode(*found.request_of(guest), hashed)
        async with self._turns:
            await self._writer.write(store_requests, request, _ROW_BYTES)

    async def propose(
        self, link: str, guest: Author, text: str, signature: bytes
    ) -> None:
        """Keep a text until a founder accepts or declines it."""
        found = await self._find_open(link)
        _check_proposal(found.round_id, guest, text, signature)
        if guest_text_id(text) not in found.view.records.moderation.accepted:
            request = NewProposal(*found.request_of(guest), text)
            async with self._turns:
                await self._writer.write(store_requests, request, _ROW_BYTES)

    async def public_report(self, link: str) -> GuestReport:
        """Return the report of a round, if its founders have made it public."""
        found = await self._find(link)
        if not found.settings.is_report_public:
            raise GuestRefusedError(GuestFault.PRIVATE_REPORT)
        max_age_ms = PUBLIC_REPORT_MS if found.settings.is_open else 0
        return await found.held.report(found.view, max_age_ms)

    async def drop(self, circle: CircleId, text_ids: Sequence[bytes]) -> None:
        """Delete proposals on which a founder has decided."""
        await self._writer.write(_DROP, (circle, text_ids))

    async def _store_votes(self, link: str, votes: Sequence[GuestVote]) -> list[bytes]:
        found = await self._find_open(link)
        cast = {each.text_id for each in votes}
        if any(each not in found.view.texts for each in cast):
            # Another process may have listed a text that this one has not seen yet.
            found = await self._find_open(link, max_age_ms=0)
        gone = {each for each in cast if each not in found.view.texts}
        request = NewGuestVotes(*found.request_of(votes[0].guest), votes, gone)
        await self._writer.write(store_requests, request, _ROW_BYTES * len(votes))
        return sorted(gone)

    async def _find(self, link: str, max_age_ms: int | None = None) -> _AskedRound:
        held = await self.held(link)
        view = await (held.view() if max_age_ms is None else held.view(max_age_ms))
        settings = view.records.moderation.guest_round
        if settings is None:
            raise GuestRefusedError(GuestFault.UNKNOWN)
        return _AskedRound(held, view, settings)

    async def _find_open(self, link: str, max_age_ms: int | None = None) -> _AskedRound:
        found = await self._find(link, max_age_ms)
        if not found.settings.is_open:
            raise GuestRefusedError(GuestFault.CLOSED)
        return found


async def _verified(round_id: bytes, items: Sequence[bytes]) -> list[GuestVote]:
    votes = []
    for item in items:
        try:
            votes.append(read_guest_vote(round_id, item))
        except PeerError:
            raise GuestRefusedError(GuestFault.INVALID) from None
        await asyncio.sleep(0)
    if len({each.guest for each in votes}) != 1:
        raise GuestRefusedError(GuestFault.INVALID)
    return votes


def _check_proposal(
    round_id: bytes, guest: Author, text: str, signature: bytes
) -> None:
    try:
        check_text(text)
        refuse_direction_controls(text, "text")
    except InvalidRecordError, InvalidError:
        raise GuestRefusedError(GuestFault.INVALID_TEXT) from None
    if text != text.strip():
        raise GuestRefusedError(GuestFault.INVALID_TEXT)
    try:
        verify_proposal(round_id, guest, text, signature)
    except PeerError:
        raise GuestRefusedError(GuestFault.INVALID) from None
