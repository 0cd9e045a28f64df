"""Makes circles for the collective map, with real rosters and signed contributions.

A subject is a real vector, moved far enough to be another thought. A contribution is a
subject with some noise. Ten members of a circle say each subject that it has.
"""

import os
from collections import defaultdict
from collections.abc import Sequence
from functools import cache
from typing import Final

import numpy as np
import numpy.typing as npt

from consensus.circle_sets.forms import FORMS
from consensus.embedding.published_models import ENGLISH
from consensus.records.contribution import contribute, sign_contribution
from consensus.records.vote import Choice, cast_vote, sign_vote
from crdt.circle_records.items import ItemKind, ItemName
from crdt.circle_records.lww_map import StoredItem
from crdt.ids import CircleId, SpaceId
from crdt.index.quantised_vectors import Vectors, quantise
from crdt.keys.identity import Identity, new_identity
from crdt.roster.circle_keys import circle_identity
from crdt.roster.circle_membership import CircleMembership
from crdt.roster.circle_roster import (
    ReadingRelay,
    apply_to_circle,
    decode_founding,
    found_circle,
    invite,
)

SAYING: Final = 10
"""The number of posts that a circle has on each of its subjects."""
_APART: Final = 0.9
_NOISE: Final = 0.35
_DRAWN: Final = 0.75
_EPOCH: Final = 2970
_Units = npt.NDArray[np.float32]


def subjects(real: Vectors, count: int, rng: np.random.Generator) -> _Units:
    """Return subjects around real vectors, as unit vectors."""
    return _moved(
        real[rng.integers(0, len(real), count)].astype(np.float32), _APART, rng
    )


def region(real: Vectors) -> Vectors:
    """Return the real vectors as a small part of a much larger map.

    They keep their shape, but are rotated, and drawn towards the first of them.
    """
    units = _unit(real.astype(np.float32))
    return quantise(_DRAWN * units[0] + np.roll(units, 1, axis=1))


def said_again(said: _Units, rng: np.random.Generator) -> Vectors:
    """Return the vector of one contribution for each subject."""
    return quantise(_moved(said, _NOISE, rng))


def _moved(rows: _Units, distance: float, rng: np.random.Generator) -> _Units:
    noise = rng.standard_normal(rows.shape, np.float32)
    return _unit(_unit(rows) + distance * _unit(noise))


def _unit(rows: _Units) -> _Units:
    found: _Units = rows / np.linalg.norm(rows, axis=1, keepdims=True)
    return found


@cache
def _person(number: int) -> Identity:
    return new_identity(os.urandom(32), os.urandom(64), f"person {number}", "device")


class MappedCircle:
    """A circle whose founder has invited all others."""

    def __init__(self, name: str, members: int, relay: ReadingRelay) -> None:
        """Found the circle, and invite its members."""
        space = SpaceId(os.urandom(16))
        self.founding, keys = found_circle(
            _person(0), space, os.urandom(32), name=name, preset=0, reader=relay
        )
        statement = decode_founding(self.founding)
        self.id: Final = CircleId(statement.hash)
        who = [circle_identity(_person(each), statement) for each in range(members)]
        membership = CircleMembership.of(who[0].author, keys, (statement,))
        for each in who[1:]:
            applicant = apply_to_circle(each.author, space)
            membership = membership.with_own_statement(
                lambda roster, author, keys, new=applicant: invite(
                    roster, author, keys, new
                )  # type: ignore[misc]  # bound now
            )
        self.statements: Final = [e.encoded for e in membership.statements.values()]
        self._authors = [(each.author_key, each.author.signing_key()) for each in who]
        self.items: Final = defaultdict[ItemKind, dict[ItemName, bytes]](dict)
        """The members' encoded records, by kind and name."""
        self.items[ItemKind.STATEMENT] = {
            ItemName(0, each.hash): each.encoded
            for each in membership.statements.values()
        }

    def add(self, kind: ItemKind, contents: Sequence[bytes]) -> None:
        """Add encoded records to the circle's `items`."""
        for each in contents:
            placed = FORMS[kind].read(each).placed
            self.items[kind][StoredItem(kind, placed, each).entry.name] = each

    def vote(self, member: int, node: Sequence[bytes], sequence: int) -> bytes:
        """Return a vote on a node, which is given by its key and its label's id."""
        author, key = self._authors[member]
        made = cast_vote(
            self.id, author, node[0], sequence, Choice.AFFIRM, names=node[1:]
        )
        return made.encoded + sign_vote(key, made)

    def records(
        self, said: _Units, rng: np.random.Generator, sequence: int = 1
    ) -> Sequence[bytes]:
        """Return signed posts on the subject vectors `said`; a higher `sequence`
        replaces earlier posts.
        """
        vectors = said_again(np.repeat(said, SAYING, axis=0), rng)
        made = []
        for number, vector in enumerate(vectors):
            author, key = self._authors[number % len(self._authors)]
            record = contribute(
                self.id,
                author,
                number.to_bytes(16),
                sequence,
                text=f"What somebody thinks of it, in some sixty letters: {number}",
                model=ENGLISH.tag,
                vector=vector.tobytes(),
                epoch=_EPOCH,
            )
            made.append(record.encoded + sign_contribution(key, record))
        return made
