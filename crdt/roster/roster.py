"""The roster: the members of a space or circle, computed from signed statements.

Specification: docs/protocol/roster.md, circle-roster.md. Rule: the same set of
statements always gives the same roster. Order and repetition do not matter.
"""

import hashlib
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from types import MappingProxyType
from typing import Final, Self

from crdt.ids import DeviceId, SpaceId
from crdt.keys.identity import Identity
from crdt.keys.space_keys import EpochKey, SpaceKeys
from crdt.roster.causal_history import CausalHistory, in_causal_order
from crdt.roster.circle_keys import CircleKeys
from crdt.roster.epochs import (
    EpochRecord,
    closed_epochs,
    epoch_records,
    key_holders,
    key_resets,
    present_epoch,
    unlock_keys,
)
from crdt.roster.rules import (
    CircleAnchor,
    Member,
    Members,
    SpaceAnchor,
    StatementFault,
    judge_addition,
    readers,
)
from crdt.roster.statement import Statement, decode_statement
from crdt.roster.statement_kinds import (
    Add,
    Grant,
    Remove,
    RemoveByEscrow,
    RemoveByPhrase,
    Role,
)
from crdt.vectors import VersionVector

__all__ = [
    "EpochRecord",
    "Member",
    "Role",
    "Roster",
    "Statement",
    "StatementFault",
    "decode_statement",
]

MAX_STATEMENTS_OF_AN_AUTHOR: Final = 512
"""Only a faulty or hostile device makes more; they are kept if others need them."""
MAX_STATEMENTS_OF_A_PAIRED: Final = 128
"""The statement limit for a device that was paired, not enrolled by the recovery
phrase. A thief can add many such devices, and all devices must check their statements.
"""
RESERVED_FOR_REMOVALS: Final = 64
"""Number of removals that an author may make beyond its statement limit."""


@dataclass(frozen=True, slots=True)
class Roster:
    """The members and epochs that follow from a set of statements."""

    anchor: SpaceAnchor | CircleAnchor
    statements: tuple[Statement, ...]
    """All accepted statements in causal order, including void ones."""
    members: Members
    """All present and former members."""
    ranked: tuple[DeviceId, ...]
    """The present members, senior first."""
    heads: tuple[bytes, ...]
    """Hashes of the accepted statements that are not a parent of another one."""
    hashes: frozenset[bytes]
    """Hashes of all accepted statements."""
    fingerprint: bytes
    """SHA-256 over `hashes`: equal on devices that accepted the same statements."""
    void: frozenset[bytes]
    """Hashes of accepted statements without effect, as others contradict them."""
    waiting: frozenset[bytes]
    """Hashes of statements that have to wait, as an ancestor of theirs is unknown."""
    refused: Mapping[bytes, StatementFault]
    """Why statements were refused, by hash. This is final, so they need not be kept."""
    epochs: Mapping[bytes, EpochRecord]
    """All epochs by the id of their key, oldest first."""
    present_epoch: bytes
    """Id of the epoch for new envelopes; empty for an empty roster."""
    resets: tuple[bytes, ...]
    """Ids of the epochs that wrap no earlier key, oldest first."""
    closed: frozenset[bytes]
    """Ids of the epochs from before the newest member. Nobody passes their keys on."""
    needs_rotation: bool
    """Whether the present epoch is closed, or somebody who may not read may have its
    key.
    """
    ungranted: frozenset[DeviceId]
    """Members that may read, but were not given the key of the present epoch."""
    _history: CausalHistory = field(repr=False, compare=False)

    @classmethod
    def of_space(
        cls, space: SpaceId, person_public_key: bytes, statements: Iterable[Statement]
    ) -> Self:
        """Return the roster of a space of the person with this key."""
        return cls.from_statements(SpaceAnchor(space, person_public_key), statements)

    @classmethod
    def from_statements(
        cls,
        anchor: SpaceAnchor | CircleAnchor,
        statements: Iterable[Statement],
        before: Self | None = None,
    ) -> Self:
        """Return the roster of a space or circle.

        What `before`, an earlier roster of it, accepted is not judged again.
        """
        order = in_causal_order(statements)
        placed, known = order.placed, before.statements if before else ()
        if before is not None and tuple(placed[: len(known)]) == known:
            history = before._history.copied()  # noqa: SLF001  # of the same class
            refused = history.extend(placed[len(known) :])
        else:
            history = CausalHistory(anchor)
            refused = history.extend(placed, before.hashes if before else ())
        return cls._of_history(history, order.waiting, refused)

    @classmethod
    def from_accepted(
        cls, anchor: SpaceAnchor, statements: Iterable[Statement]
    ) -> Self:
        """Return the roster of statements that a roster accepted before."""
        order = in_causal_order(statements)
        history = CausalHistory(anchor)
        history.extend(order.placed, {each.hash for each in order.placed})
        return cls._of_history(history, order.waiting, {})

    @classmethod
    def _of_history(
        cls,
        history: CausalHistory,
        waiting: frozenset[bytes],
        refused: Mapping[bytes, StatementFault],
    ) -> Self:
        everything = history.everything
        members = history.members(everything)
        allowed = readers(members)
        epochs = epoch_records(history)
        present, holders = present_epoch(history, epochs, allowed)
        resets = key_resets(history)
        closed = closed_epochs(history, resets.values())
        named = {parent for each in history.statements for parent in each.parents}
        hashes = sorted(history.place)
        return cls(
            anchor=history.anchor,
            statements=tuple(history.statements),
            members=MappingProxyType(dict(members)),
            ranked=_ranked(history, members),
            heads=tuple(each for each in hashes if each not in named),
            hashes=frozenset(hashes),
            fingerprint=hashlib.sha256(b"".join(hashes)).digest(),
            void=frozenset(
                each.hash
                for each in history.pick(everything ^ history.in_effect(everything))
            ),
            waiting=waiting,
            refused=MappingProxyType(refused),
            epochs=MappingProxyType(epochs),
            present_epoch=present,
            resets=tuple(resets),
            closed=closed,
            needs_rotation=present in closed or not holders.possible <= allowed,
            ungranted=frozenset(allowed - holders.certain),
            _history=history,
        )

    def member(self, device: DeviceId) -> Member | None:
        """Return a present or former member, or None."""
        return self.members.get(device)

    def has_chain(self, device: DeviceId) -> bool:
        """Whether version vectors have an entry for a device."""
        member = self.members.get(device)
        return member is not None and member.has_chain

    @property
    def chainless(self) -> frozenset[DeviceId]:
        """Removed devices of which envelopes do not count any more."""
        return frozenset(
            device for device, member in self.members.items() if not member.has_chain
        )

    def counted(self, vector: VersionVector) -> dict[DeviceId, int]:
        """Limit a version vector to the devices whose envelopes still count."""
        return {each: count for each, count in vector.items() if self.has_chain(each)}

    def has_room_for(self, statement: Statement) -> bool:
        """Whether a statement is within its author's quota of statements and additions.

        Additions are counted in the whole roster, not only in the author's causal past:
        otherwise a device could add any number concurrently.
        """
        author, body = self.members.get(statement.author), statement.body
        room = MAX_STATEMENTS_OF_AN_AUTHOR
        if author is not None and isinstance(self.anchor, SpaceAnchor):
            if author.inviter is not None:
                room = MAX_STATEMENTS_OF_A_PAIRED
            if isinstance(body, Add):
                fault = judge_addition(author.device, body, self.members)
                if fault in {StatementFault.FULL, StatementFault.ADDED_ENOUGH}:
                    return False
        if isinstance(body, Remove):
            room += RESERVED_FOR_REMOVALS
        return self._history.by_author.get(statement.author, 0).bit_count() < room

    def grants(self, giver: DeviceId, device: DeviceId) -> list[Grant]:
        """Return the grants of keys by one device to another one."""
        bodies = (each.body for each in self.statements if each.author == giver)
        return [
            body for body in bodies if isinstance(body, Grant) and body.device == device
        ]

    def may_still_state(self, device: DeviceId) -> bool:
        """Whether to accept new statements from a present or former member.

        A device that no removal names is outside only because its addition is void. It
        may still enrol itself. A removed device is not heard, however senior it is: by
        a backdated removal of its remover, it would come back.
        """
        member = self.members.get(device)
        if member is None or not member.is_removed:
            return member is not None
        return not self.removers(device)

    def removers(self, device: DeviceId, *, are_void: bool = False) -> list[DeviceId]:
        """Return the authors of a device's removals in effect, or of its void ones."""
        authors = (
            each.author
            for each in self._history.pick(self._history.removals)
            if isinstance(each.body, Remove) and each.body.device == device
            if (each.hash in self.void) == are_void
        )
        return [*dict.fromkeys(authors)]

    def removed_with(self, device: DeviceId) -> DeviceId:
        """Return the member whose removal has excluded a former member: that one
        itself, or the inviter with whose removal its addition became void.
        """
        member, seen = self.members.get(device), set[DeviceId]()
        while member and member.is_removed and member.device not in seen:
            if member.has_left or self.removers(member.device):
                return member.device
            seen.add(member.device)
            member = self.members.get(member.inviter) if member.inviter else None
        return device

    @property
    def removals_by_phrase(self) -> list[Statement]:
        """The removals that needed a recovery phrase, also void ones."""
        removals = self._history.pick(self._history.removals)
        kinds = RemoveByPhrase, RemoveByEscrow
        return [each for each in removals if isinstance(each.body, kinds)]

    def may_return(self, device: DeviceId, remover: DeviceId) -> bool:
        """Whether to accept a removed device's `RemoveByEscrow` of its `remover`.

        Their person must still be a member. Otherwise somebody whom an admin has
        removed would come back by a backdated removal of an own device.
        """
        heirs = (
            each.author
            for each in self.removals_by_phrase
            if isinstance(each.body, Remove) and each.body.device == remover
        )
        is_member = not {remover, *heirs}.isdisjoint(self.ranked)
        return is_member and self.removers(device) == [remover]

    @property
    def reinstated(self) -> set[DeviceId]:
        """The members whose removers were all removed with the recovery phrase."""
        outranked = {
            each.body.device
            for each in self.removals_by_phrase
            if isinstance(each.body, Remove) and each.hash not in self.void
        }
        return {
            device
            for device in (self.ranked if outranked else ())
            if (removers := self.removers(device, are_void=True))
            and outranked.issuperset(removers)
        }

    def fault_of(self, statement: Statement) -> StatementFault | None:
        """Return why a statement is refused, or None. Its parents must be accepted."""
        return self._history.judge(statement)

    def members_known_to(self, parents: Iterable[bytes]) -> Members:
        """Return the members as seen by somebody who knows only these statements.

        `parents` are hashes of accepted statements. Their causal past counts too.
        """
        return self._history.members(self._history.known_to(parents))

    def open_epochs(self, keys: SpaceKeys | CircleKeys) -> tuple[EpochKey, ...]:
        """Return the epoch keys that this device may give to another one."""
        return tuple(each for each in keys.epochs if each.id not in self.closed)

    def closed_epochs_of(self, device: DeviceId) -> frozenset[bytes]:
        """Return the ids of the closed epochs whose keys a device has from before."""
        if not self.closed or device not in self.ranked:
            return frozenset()
        history = self._history
        pasts = [
            history.past[at] for at, each in history.added.items() if each == device
        ]
        resets = key_resets(history).values()
        before = [at for at in resets if any(past >> at & 1 for past in pasts)]
        return frozenset(
            each
            for each in self.closed - closed_epochs(history, before)
            if device in key_holders(history, self.epochs[each]).certain
        )

    def unlock_epochs[HeldKeys: (SpaceKeys, CircleKeys)](
        self, identity: Identity, keys: HeldKeys, before: Self | None = None
    ) -> HeldKeys:
        """Return `keys` with all epoch keys that this device can decrypt.

        The last is the present one, or the newest if this device lacks the present one.
        `before` is an earlier roster for which this was done.
        """
        tried = before.epochs if before else {}
        return unlock_keys(identity, keys, self.epochs, self.present_epoch, tried)


def _ranked(history: CausalHistory, members: Members) -> tuple[DeviceId, ...]:
    present = (device for device, member in members.items() if not member.is_removed)
    everything = history.everything
    return tuple(
        sorted(present, key=lambda device: history.seniority(device, everything))
    )
