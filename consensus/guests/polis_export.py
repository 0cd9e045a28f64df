"""Lays out texts and votes as the four tables of an export of Polis.

Rules of this file:

1. Nothing identifies a voter: their numbers are drawn anew for each export, all rows
   have the time of the export, and no text has an author.
2. No spreadsheet takes a cell for a formula.
"""

import hashlib
import re
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from typing import TYPE_CHECKING, Final

import msgspec

from consensus.guests.report import MEMBER, JointOpinions
from consensus.opinions.stances import Stance, StanceCount
from consensus.records.published_text import shown_text

if TYPE_CHECKING:
    from consensus.records.contribution import Author

type Row = Sequence[str | int]

_VOTES: Final = {Stance.AFFIRM: 1, Stance.DISSENT: -1, Stance.PASS: 0}
_FORMULA: Final = re.compile(r"'*\s*[-=+@\uff1d\uff0b\uff0d\uff20]")
"""Matches cells that spreadsheets read as formulas, also after apostrophes, so that the
escaping is reversible.
"""
_NO_AUTHOR: Final = 0
_ACCEPTED: Final = 1


class ExportFacts(msgspec.Struct, frozen=True):
    """The metadata that a Polis export needs besides the votes."""

    name: str
    time_ms: int
    date: str
    """The time of the export, in the date format of Polis."""
    randomness: bytes


class PolisTables:
    """A circle's visible texts and counted votes, as the tables of a Polis export."""

    def __init__(self, opinions: JointOpinions, facts: ExportFacts) -> None:
        self._opinions = opinions
        self._facts = facts
        self._time = facts.time_ms, facts.date
        self._texts = sorted(opinions.texts)
        self._voters = sorted(
            opinions.cast,
            key=lambda each: hashlib.sha256(facts.randomness + each).digest(),
        )
        self._votes: defaultdict[Author, dict[int, int]] = defaultdict(dict)
        for number, id_ in enumerate(self._texts):
            for voter, stance in opinions.stances.get(id_, {}).items():
                self._votes[voter][number] = _VOTES[stance]

    def files(self) -> Mapping[str, Iterator[Row]]:
        """Return the rows of each file, by its name."""
        return {
            "summary.csv": self._summary(),
            "comments.csv": self._comments(),
            "votes.csv": self._single_votes(),
            "participants-votes.csv": self._participants(),
        }

    def _summary(self) -> Iterator[Row]:
        opinions, moderation = self._opinions, self._opinions.moderation
        yield "topic", cell_of_text(moderation.question or self._facts.name)
        yield "url", ""
        yield "voters", len(self._voters)
        yield "voters-in-conv", sum(map(len, opinions.sides or ()))
        yield "comments", len(self._texts)
        yield "groups", len(opinions.sides or ())
        yield "conversation-description", cell_of_text(moderation.description)
        if moderation.guest_round is not None:
            yield "guest-access", moderation.guest_round.access

    def _comments(self) -> Iterator[Row]:
        yield (
            *("timestamp", "datetime", "comment-id", "author-id"),
            *("agrees", "disagrees", "moderated", "comment-body", "is-meta"),
        )
        for number, id_ in enumerate(self._texts):
            count = StanceCount.of(self._opinions.stances.get(id_, {}).values())
            text = cell_of_text(self._opinions.texts[id_].text)
            votes = count.affirm, count.dissent
            yield *self._time, number, _NO_AUTHOR, *votes, _ACCEPTED, text, "false"

    def _single_votes(self) -> Iterator[Row]:
        yield "timestamp", "datetime", "comment-id", "voter-id", "vote"
        for number, voter in enumerate(self._voters, start=1):
            for text, vote in self._votes[voter].items():
                yield *self._time, text, number, vote

    def _participants(self) -> Iterator[Row]:
        yield (
            *("participant", "xid", "group-id"),
            *("n-comments", "n-votes", "n-agree", "n-disagree"),
            *range(len(self._texts)),
        )
        sides = self._opinions.sides or ()
        for number, voter in enumerate(self._voters, start=1):
            kind = "member" if voter.startswith(MEMBER) else "guest"
            side = next((at for at, each in enumerate(sides) if voter in each), "")
            votes = self._votes[voter]
            cast = [*votes.values()]
            counts = 0, len(cast), cast.count(1), cast.count(-1)
            cells = (votes.get(text, "") for text in range(len(self._texts)))
            yield number, f"{kind}-{number}", side, *counts, *cells


def cell_of_text(text: str) -> str:
    """Return a person's text; an apostrophe keeps it from being a formula."""
    shown = shown_text(text)
    return f"'{shown}" if _FORMULA.match(shown) else shown


def text_of_cell(cell: str) -> str:
    """Return the text in a cell, without the apostrophe that an export added."""
    return cell[1:] if cell.startswith("'") and _FORMULA.match(cell) else cell
