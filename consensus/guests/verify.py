"""Computes the report of members and guests again from the guests' signed votes.

Rule: each signature is checked. Whether a guest has used a code is the relay's word,
so that founders cannot link codes to votes; only the number of such guests is checked.
"""

from collections import defaultdict
from typing import TYPE_CHECKING

from consensus.guests.access import round_id
from consensus.guests.report import GuestReport, GuestStances, JointOpinions
from consensus.guests.signed import read_guest_vote
from consensus.opinions.analysis import VoteAnalysis
from consensus.opinions.report import Opinions
from consensus.rule.parameters import Preset
from crdt.errors import ForgedError, InvalidError, PeerError
from crdt.roster.circle_roster import decode_founding
from crdt.roster.statement_kinds import FoundGuestCircle

if TYPE_CHECKING:
    from consensus.opinions.stances import Stance
    from consensus.records.contribution import Author


class GuestVerification:
    """Collects the votes of the guests of one circle."""

    def __init__(self, founding: bytes) -> None:
        """Raise `ValueError` unless `founding` is that of a circle that
        allows guests.
        """
        try:
            statement = decode_founding(founding)
        except PeerError:
            raise ValueError(_NO_FOUNDING) from None
        if not isinstance(statement.body, FoundGuestCircle):
            raise ValueError(_NO_FOUNDING)  # noqa: TRY004  # it is input
        self.circle = statement.hash
        self.preset = next(x for x in Preset if x.value.byte == statement.body.preset)
        self._name = statement.body.name
        self._round = round_id(founding)
        self._stances: defaultdict[bytes, dict[Author, Stance]] = defaultdict(dict)
        self._guests: dict[Author, tuple[Author, bool]] = {}

    def add(self, item: bytes, *, has_code: bool) -> None:
        """Add a signed vote. Raises `InvalidRecordError` or `ValueError`."""
        try:
            vote = read_guest_vote(self._round, item)
        except ForgedError:
            detail = "its vote was not signed by its guest"
            raise ValueError(detail) from None
        guest, had_code = self._guests.get(vote.guest, (vote.guest, False))
        self._guests[guest] = guest, had_code or has_code
        on_it = self._stances[vote.text_id]
        if vote.stance is None or guest in on_it:
            detail = "its vote is withdrawn, or its guest's second one on a text"
            raise ValueError(detail)
        on_it[guest] = vote.stance

    def report(self, members: Opinions, analysis: type[VoteAnalysis]) -> GuestReport:
        """Return the report. Raises `InvalidError` if too many guests claim a code."""
        with_code = {guest for guest, has_code in self._guests.values() if has_code}
        if len(with_code) > len(members.moderation.code_hashes):
            detail = "more guests have used a code than the founders have made"
            raise InvalidError("file", detail)
        guests = GuestStances(self._stances, with_code)
        return JointOpinions(members, guests, analysis).report(self._name)


_NO_FOUNDING = "it is not the founding of a circle with guests"
