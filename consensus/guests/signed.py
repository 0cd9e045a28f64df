"""Reads and checks what guests sign: votes and proposals.

A guest's vote is an ordinary vote record on a text. It names the round in place of the
circle, so it can never pass for the vote of a member.
"""

from typing import Final

import msgspec

from consensus.errors import ContributionFault, InvalidRecordError
from consensus.opinions.stances import Stance, stance_in, written
from consensus.records.contribution import Author
from consensus.records.vote import Vote, cast_vote, decode_vote, verify_vote
from crdt.keys.crypto import SIGNATURE_BYTES, Domain, verify_signature

MAX_SEQUENCE: Final = 2**63 - 1
STANCES: Final = (None, Stance.AFFIRM, Stance.DISSENT, Stance.PASS)
"""The stances, indexed by the number that is stored and sent."""


class GuestVote(msgspec.Struct, frozen=True):
    """A guest's vote. With the round's id, the signed record follows from it."""

    guest: Author
    text_id: bytes
    sequence: int
    stance: Stance | None
    """None withdraws the vote."""
    signature: bytes

    def item(self, round_: bytes) -> bytes:
        """Return the record with its signature."""
        made = unsigned_vote(
            round_, self.guest, self.text_id, self.sequence, self.stance
        )
        return made.encoded + self.signature


def unsigned_vote(
    round_: bytes, guest: Author, text_id: bytes, sequence: int, stance: Stance | None
) -> Vote:
    """Return the record that a guest signs."""
    names, choice = written(stance)
    return cast_vote(round_, guest, text_id, sequence, choice, names=names)


def read_guest_vote(round_: bytes, item: bytes) -> GuestVote:
    """Decode a record with its signature, and check both.

    Raises `InvalidRecordError` or `ForgedError`.
    """
    vote, signature = decode_vote(item[:-SIGNATURE_BYTES]), item[-SIGNATURE_BYTES:]
    if vote.circle != round_:
        raise InvalidRecordError(ContributionFault.CIRCLE, "A vote is of another round")
    if vote.sequence > MAX_SEQUENCE:
        detail = "A guest's vote has too large a sequence"
        raise InvalidRecordError(ContributionFault.SEQUENCE, detail)
    stance = stance_in(vote)
    if (vote.names, vote.choice) != written(stance):
        detail = "A guest's vote is not one on a single text"
        raise InvalidRecordError(ContributionFault.FORM, detail)
    verify_vote(vote, signature)
    return GuestVote(vote.author, vote.key, vote.sequence, stance, signature)


def verify_proposal(round_: bytes, guest: Author, text: str, signature: bytes) -> None:
    """Raise `ForgedError` unless the guest signed this text for this round."""
    verify_signature(Domain.GUEST_PROPOSAL, guest, signature, round_ + text.encode())
