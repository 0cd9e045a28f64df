"""The membership of a space on this device: its statements, roster and keys.

Rules of this file:
1. `crdt.roster.roster` evaluates statements. This file collects them, and decrypts the
   keys that they bring.
2. No device refuses an envelope that another one has acknowledged. So a device that
   holds more envelopes of a removed device than the removal accepts states this at
   once.
"""

from abc import ABC, abstractmethod
from collections.abc import Callable, Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from typing import Final, Self

import msgspec

from crdt.errors import PeerError
from crdt.ids import DeviceId
from crdt.keys.identity import Identity
from crdt.keys.space_keys import SpaceKeys
from crdt.roster.authoring import enrol, extend_cut, found_space
from crdt.roster.roster import Roster
from crdt.roster.rules import SpaceAnchor
from crdt.roster.statement import (
    Statement,
    decode_statement,
    is_countersigned,
    read_statement,
    statement_hash,
    verify_statement,
)
from crdt.roster.statement_kinds import Remove, RemoveByEscrow, RemoveByPhrase
from crdt.vectors import ChainHead

MAX_WAITING: Final = 512
"""How many statements are kept while an ancestor of theirs is missing."""

type OwnStatement[Keys] = bytes | tuple[bytes, Keys]
"""An encoded statement of this device, with all keys after it if it changes them."""


class RosterChange(msgspec.Struct, frozen=True):
    """The result of adding statements."""

    roster: Roster
    statements: Sequence[bytes]
    """The statements that are new here, in the order in which others need them."""
    refused: int
    """How many were refused: malformed, forged, of another space, or too many."""
    has_new_keys: bool
    """Whether there are new keys, so that envelopes refused before may now open."""
    lacks_key: bool
    """Whether this device has not received the key of the present epoch."""

    def followed_by(self, later: RosterChange) -> RosterChange:
        """Combine this roster change with a later one."""
        return RosterChange(
            later.roster,
            (*self.statements, *later.statements),
            self.refused + later.refused,
            self.has_new_keys or later.has_new_keys,
            later.lacks_key,
        )


@dataclass(frozen=True, slots=True)
class HeldStatements[Keys](ABC):
    """The stored statements of a space or circle, its roster, and its keys."""

    identity: Identity
    """The identity of this device, or of its person in the circle."""
    keys: Keys
    statements: Mapping[bytes, Statement]
    """By hash, the accepted statements, and some that wait for others."""
    roster: Roster

    @classmethod
    @abstractmethod
    def of(
        cls,
        identity: Identity,
        keys: Keys,
        statements: Iterable[Statement],
        before: Roster | None = None,
    ) -> Self:
        """Evaluate statements, and decrypt the keys that they seal to this identity.

        `before` is the roster of some of the statements, if it is known. It saves the
        work that was done for it.
        """

    def with_statements(
        self, statements: Iterable[Statement], keys: Keys | None = None
    ) -> Self:
        """Return the membership with more statements."""
        together = (*self.statements.values(), *statements)
        return self.of(self.identity, keys or self.keys, together, self.roster)

    def with_own_statement(
        self, make: Callable[[Roster, Identity, Keys], OwnStatement[Keys]]
    ) -> Self:
        """Return the membership with a statement that `make` makes now."""
        made = make(self.roster, self.identity, self.keys)
        encoded, keys = made if isinstance(made, tuple) else (made, self.keys)
        return self.with_statements((decode_statement(encoded),), keys)

    def with_received(self, encoded: Iterable[bytes]) -> tuple[Self, int]:
        """Return the membership with others' statements, and how many were refused."""
        new, refused = newly_received(self.statements, self.roster, encoded)
        after, unfit = self.with_new(new)
        return after, refused + unfit

    def with_new(self, new: Mapping[bytes, Statement]) -> tuple[Self, int]:
        """Return the membership with new statements, and how many were refused."""
        if not new:
            return self, 0
        after = self.with_statements(new.values())
        return after, len(new.keys() - after.statements.keys())


class Membership(HeldStatements[SpaceKeys]):
    """The membership of this device's space."""

    __slots__ = ()

    @classmethod
    def of(
        cls,
        identity: Identity,
        keys: SpaceKeys,
        statements: Iterable[Statement],
        before: Roster | None = None,
    ) -> Self:
        """Evaluate statements, and decrypt the keys that they seal to this device."""
        found = {statement.hash: statement for statement in statements}
        anchor = SpaceAnchor(keys.space, identity.person_public_key)
        roster = Roster.from_statements(anchor, found.values(), before)
        held = held_of(roster, found)
        return cls(identity, roster.unlock_epochs(identity, keys, before), held, roster)

    @classmethod
    def stored(
        cls, identity: Identity, keys: SpaceKeys, statements: Iterable[Statement]
    ) -> Self:
        """Return the membership of statements that were accepted before."""
        anchor = SpaceAnchor(keys.space, identity.person_public_key)
        roster = Roster.from_accepted(anchor, statements)
        held = {each.hash: each for each in roster.statements}
        return cls(identity, roster.unlock_epochs(identity, keys), held, roster)

    @property
    def readers(self) -> frozenset[DeviceId]:
        """The other devices that may read this space."""
        return frozenset(
            device
            for device, member in self.roster.members.items()
            if member.may_read and device != self.identity.device
        )

    @property
    def keepers(self) -> frozenset[DeviceId]:
        """The other devices that may read this space; if there are none, its relays."""
        return self.readers or frozenset(
            device
            for device, member in self.roster.members.items()
            if not member.is_removed and device != self.identity.device
        )

    @property
    def has_others(self) -> bool:
        """Whether other devices or relays keep this space, too."""
        return any(
            not member.is_removed and device != self.identity.device
            for device, member in self.roster.members.items()
        )

    @property
    def lacks_key(self) -> bool:
        """Whether this device has not received the key of the present epoch."""
        present = self.roster.present_epoch
        return bool(present) and self.keys.epoch(present) is None

    def with_own_enrolment(self) -> Self:
        """Return the membership with this device, added by its own enrolment."""
        if not self.identity.enrolment or self.roster.member(self.identity.device):
            return self
        if not self.statements:
            return self.with_own_statement(
                lambda _, identity, keys: found_space(identity, keys)
            )
        return self.with_own_statement(enrol)

    def with_extended_cuts(self, heads: Mapping[DeviceId, ChainHead]) -> Self:
        """Return the membership in which all stored envelopes are accepted.

        `heads` are the chains that this device holds. Where one is longer than the cut
        of a removed device, this device states so.
        """
        membership = self
        for device, head in heads.items():
            member = self.roster.member(device)
            own = membership.roster.member(self.identity.device)
            if member is None or own is None or not own.may_write:
                continue
            cut = member.accepted_through if member.has_chain else None
            if cut is not None and cut < head.sequence:
                statement = extend_cut(membership.roster, self.identity, device, head)
                membership = membership.with_statements((decode_statement(statement),))
        return membership

    def change_since(self, before: Membership, refused: int = 0) -> RosterChange:
        """Return the difference to an earlier membership."""
        known = before.roster.hashes
        return RosterChange(
            self.roster,
            [each.encoded for each in self.roster.statements if each.hash not in known],
            refused,
            self.keys.epochs != before.keys.epochs,
            self.lacks_key,
        )


def held_of(
    roster: Roster, statements: Mapping[bytes, Statement]
) -> dict[bytes, Statement]:
    """Return, by hash, the accepted statements and up to `MAX_WAITING` waiting ones."""
    waiting = [statements[each] for each in sorted(roster.waiting)[:MAX_WAITING]]
    return {each.hash: each for each in (*roster.statements, *waiting)}


def heard_from(
    giver: DeviceId, roster: Roster, encoded: Sequence[bytes]
) -> Sequence[bytes]:
    """Return the statements that may be accepted from the device `giver`.

    Only a member can pass on those of a removed device. Otherwise a thief would pair a
    further device, and hand in a backdated removal through that.
    """
    member = roster.member(giver)
    if member is not None and not member.is_removed:
        return encoded
    if member is not None and not roster.may_still_state(giver):
        return ()
    silenced = {each for each in roster.members if not roster.may_still_state(each)}
    heard = []
    for each in encoded:
        with suppress(PeerError):
            if read_statement(each).author not in silenced:
                heard.append(each)
    return heard


def outranking(roster: Roster, encoded: Sequence[bytes]) -> list[bytes]:
    """Return the new removals that needed a recovery phrase, with their new ancestors.
    These are accepted even from a removed device.

    `encoded` must be in causal order. A forged signature ends the check.
    """
    found, needed = list[bytes](), set[bytes]()
    with suppress(PeerError):
        for each in reversed(encoded):
            if statement_hash(each) in roster.hashes:
                continue
            statement = read_statement(each)
            if statement.hash not in needed:
                if (key := _outranking_key(roster, statement)) is None:
                    continue
                if not is_countersigned(statement, key):
                    break
            needed.update(statement.parents)
            found.append(each)
    return found[::-1]


def _outranking_key(roster: Roster, statement: Statement) -> bytes | None:
    """Return the key whose signature gets a removed device's statement accepted."""
    match statement.body, roster.anchor:
        case RemoveByPhrase(), SpaceAnchor(person_public_key=key):
            return key
        case RemoveByEscrow(device=device), SpaceAnchor():
            remover = DeviceId(device)
            is_heard = roster.may_return(statement.author, remover)
            return roster.members[remover].public_key if is_heard else None
        case _:
            return None


def ignored_removals(
    roster: Roster, encoded: Iterable[bytes]
) -> set[tuple[DeviceId, DeviceId]]:
    """Return author and target of the unknown removals of members by removed devices.

    They change nothing here, but show that their author has another roster. A forged
    signature ends the check.
    """
    found = set()
    with suppress(PeerError):
        for each in encoded:
            if statement_hash(each) in roster.hashes:
                continue
            statement = read_statement(each)
            if (
                isinstance(statement.body, Remove)
                and statement.body.device in roster.ranked
                and roster.removers(statement.author)
            ):
                verify_statement(statement)
                found.add((statement.author, DeviceId(statement.body.device)))
    return found


def newly_received(
    held: Mapping[bytes, Statement], roster: Roster, encoded: Iterable[bytes]
) -> tuple[dict[bytes, Statement], int]:
    """Return, by hash, the valid new statements, and how many were refused.

    `encoded` must be in causal order. It is checked from the end, so that ancestors of
    a kept statement are exempt from their author's quota. A forged signature ends the
    check, as no honest device passes one on.
    """
    new, read = list[Statement](), list[Statement]()
    refused = 0
    for each in encoded:
        if statement_hash(each) not in held:
            try:
                read.append(read_statement(each))
            except PeerError:
                refused += 1
    waiting = (held[each] for each in roster.waiting if each in held)
    needed = {parent for statement in waiting for parent in statement.parents}
    for statement in reversed(read):
        if statement.hash in needed or roster.has_room_for(statement):
            try:
                verify_statement(statement)
            except PeerError:
                break
            needed.update(statement.parents)
            new.append(statement)
    return {each.hash: each for each in reversed(new)}, refused + len(read) - len(new)
