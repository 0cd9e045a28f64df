"""The membership of a circle on this device: its statements, roster and keys.

Specification: docs/protocol/circle-roster.md. `crdt.roster.roster` evaluates
statements. This file collects them, and decrypts the keys that they bring.
"""

from collections.abc import Iterable
from typing import Final, Self

import msgspec

from crdt.ids import AuthorKey, CircleId
from crdt.keys.identity import Identity
from crdt.keys.space_keys import EpochKey
from crdt.roster.circle_keys import CircleKeys
from crdt.roster.membership import HeldStatements, held_of, newly_received
from crdt.roster.roster import Roster
from crdt.roster.rules import CircleAnchor
from crdt.roster.statement import Statement

MAX_BYTES_OF_STATEMENTS: Final = 64 * 1024 * 1024
"""Size limit of a circle's roster. Further statements are refused."""


class CircleMembership(HeldStatements[CircleKeys]):
    """The membership of a circle. `identity` is that of the person in the circle."""

    __slots__ = ()

    @classmethod
    def of(
        cls,
        identity: Identity,
        keys: CircleKeys,
        statements: Iterable[Statement],
        before: Roster | None = None,
    ) -> Self:
        """Evaluate statements, and decrypt the keys that they seal to this person."""
        found = {statement.hash: statement for statement in statements}
        anchor = CircleAnchor(keys.circle, keys.space)
        roster = Roster.from_statements(anchor, found.values(), before)
        unlocked = msgspec.structs.replace(
            roster.unlock_epochs(identity, keys, before), present=roster.present_epoch
        )
        return cls(identity, unlocked, held_of(roster, found), roster)

    @property
    def circle(self) -> CircleId:
        return self.keys.circle

    @property
    def author(self) -> AuthorKey:
        """The person's pseudonym in this circle."""
        return AuthorKey(self.identity.public_key)

    @property
    def present_epoch(self) -> EpochKey | None:
        """The epoch for new batches, or None while this device lacks its key."""
        return self.keys.present_epoch

    def with_received(self, encoded: Iterable[bytes]) -> tuple[Self, int]:
        """Return the membership with others' statements, and how many were refused."""
        new, refused = newly_received(self.statements, self.roster, encoded)
        room = MAX_BYTES_OF_STATEMENTS - sum(
            len(each.encoded) for each in self.statements.values()
        )
        kept = dict[bytes, Statement]()
        for name, statement in new.items():
            room -= len(statement.encoded)
            if room < 0:
                refused += 1
            else:
                kept[name] = statement
        after, unfit = self.with_new(kept)
        return after, refused + unfit
