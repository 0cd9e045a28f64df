"""Sorts statements causally, and decides which are in effect if some contradict others.

Specification: docs/protocol/roster.md, circle-roster.md. A set of statements is an
integer with one bit for each statement, in causal order, so that a few bit operations
find causal pasts and conflicts.

Rules of conflict resolution:

1. A removal makes void all statements of the removed device that the removal's author
   did not know. A statement is void too if nothing in effect made its author a member.
2. If removals make each other void in a cycle, that of the most junior author is void.
   This repeats until no cycle is left. Of two devices the senior is the one whose
   addition has the smaller depth (the longest chain of statements before it), then the
   one with the smaller id. If a device was added several times, the first addition by
   others or the last by itself counts, whichever has the smaller depth.
3. If concurrent invitations bring more persons into a circle than it can have, the most
   junior ones are outside while there is no room.
4. A removal that is signed with the recovery phrase is void only by another such one.
   One that is signed with an escrowed key is the last of a cycle to become void.
5. In a circle, what only admins may state is void if nothing in effect made its author
   an admin. A concurrent removal voids a member's succession, as it shows that the
   circle had an admin.
"""

from collections import defaultdict
from collections.abc import Container, Iterable
from copy import copy
from typing import Self

import msgspec

from crdt.ids import DeviceId
from crdt.keys.crypto import device_id
from crdt.roster.circle_rules import MAX_PERSONS, judge_in_circle, needs_admin
from crdt.roster.conflicts import NOTHING, bits, statements_in_effect
from crdt.roster.rules import (
    CircleAnchor,
    Members,
    SpaceAnchor,
    StatementFault,
    apply_statements,
    judge,
    readers,
)
from crdt.roster.statement import Statement
from crdt.roster.statement_kinds import (
    Add,
    Enrol,
    Epoch,
    FoundCircle,
    Leave,
    Remove,
    RemoveByEscrow,
    RemoveByPhrase,
    Role,
    Rotate,
)


class CausalOrder(msgspec.Struct, frozen=True):
    """A set of statements in causal order."""

    placed: list[Statement]
    waiting: frozenset[bytes]
    """Hashes of statements that have to wait, as an ancestor of theirs is unknown."""


class CausalHistory(msgspec.Struct):
    """The accepted statements in causal order, with what conflict resolution needs."""

    anchor: SpaceAnchor | CircleAnchor
    statements: list[Statement] = []
    place: dict[bytes, int] = {}
    """The index of each statement in causal order, by its hash."""
    past: list[int] = []
    """By index, the bit set of each statement's causal ancestors."""
    depth: list[int] = []
    """By index, the length of the longest chain before each statement."""
    removals: int = NOTHING
    """The set of all removals."""
    removed: dict[int, DeviceId] = {}
    """The removed device, by the index of the statement."""
    leaves: int = NOTHING
    """The set of statements by which persons leave a circle."""
    all_additions: int = NOTHING
    """The set of all statements that add a device."""
    admin_additions: int = NOTHING
    """The set of statements that make somebody an admin of a circle."""
    successions: int = NOTHING
    """The set of statements by which members of a circle make themselves admins."""
    added: dict[int, DeviceId] = {}
    """The added device, by the index of the statement."""
    by_author: defaultdict[DeviceId, int] = msgspec.field(
        default_factory=lambda: defaultdict(int)
    )
    additions: defaultdict[DeviceId, int] = msgspec.field(
        default_factory=lambda: defaultdict(int)
    )
    """By device, the statements that make it a member, its own enrolment included."""
    epoch_starts: defaultdict[bytes, int] = msgspec.field(
        default_factory=lambda: defaultdict(int)
    )
    _members: dict[int, Members] = msgspec.field(default_factory=lambda: {NOTHING: {}})
    _in_effect: dict[int, int] = msgspec.field(
        default_factory=lambda: {NOTHING: NOTHING}
    )

    def copied(self) -> Self:
        """Return a history that can be extended without a change of this one."""
        everything = self.everything
        known = {name: copy(getattr(self, name)) for name in self.__struct_fields__}
        known["_members"] = {NOTHING: {}, everything: self.members(everything)}
        in_effect = self.in_effect(everything)
        known["_in_effect"] = {NOTHING: NOTHING, everything: in_effect}
        return type(self)(**known)

    @property
    def is_of_circle(self) -> bool:
        """Whether members are persons of a circle, not devices of a space."""
        return isinstance(self.anchor, CircleAnchor)

    @property
    def everything(self) -> int:
        """The set of all statements."""
        return (1 << len(self.statements)) - 1

    def known_to(self, hashes: Iterable[bytes]) -> int:
        """Return the set of these statements and all that came causally before them."""
        known = NOTHING
        for place in map(self.place.__getitem__, hashes):
            known |= self.past[place] | 1 << place
        return known

    def judge(self, statement: Statement) -> StatementFault | None:
        """Return why a statement is refused, or None. Its parents must be accepted."""
        past = self.known_to(statement.parents)
        members = self.members(past)

        def is_known(key_id: bytes) -> bool:
            return bool(self.epoch_starts.get(key_id, NOTHING) & past)

        if isinstance(self.anchor, CircleAnchor):
            return judge_in_circle(self.anchor, statement, members, is_known)
        return judge(self.anchor, statement, members, is_known)

    def extend(
        self, statements: Iterable[Statement], accepted: Container[bytes] = ()
    ) -> dict[bytes, StatementFault]:
        """Add statements in causal order; return by hash why some were refused.

        Those in `accepted` were accepted before. This is final, so they are not judged
        again.
        """
        refused = dict[bytes, StatementFault]()
        for statement in statements:
            if any(parent in refused for parent in statement.parents):
                refused[statement.hash] = StatementFault.REFUSED_PARENT
            elif statement.hash in accepted:
                self._append(statement)
            elif (fault := self.judge(statement)) is not None:
                refused[statement.hash] = fault
            else:
                self._append(statement)
        return refused

    def _append(self, statement: Statement) -> None:
        place = len(self.statements)
        bit = 1 << place
        self.past.append(self.known_to(statement.parents))
        before = (self.depth[self.place[parent]] for parent in statement.parents)
        self.depth.append(1 + max(before, default=-1))
        self.statements.append(statement)
        self.place[statement.hash] = place
        self.by_author[statement.author] |= bit
        match statement.body:
            case Enrol() | FoundCircle():
                self._note_addition(place, statement.author)
                self.admin_additions |= bit
            case Add(public_key=public_key, role=role):
                self._note_addition(place, device_id(public_key))
                if role is Role.ADMIN:
                    self.admin_additions |= bit
                if public_key == statement.author_key:
                    self.successions |= bit
            case Leave():
                self.leaves |= bit
            case Remove(device=device):
                self.removals |= bit
                self.removed[place] = DeviceId(device)
            case _:
                pass
        epoch = epoch_begun_by(statement)
        if epoch is not None:
            self.epoch_starts[epoch.id] |= bit

    def _note_addition(self, place: int, device: DeviceId) -> None:
        self.all_additions |= 1 << place
        self.added[place] = device
        self.additions[device] |= 1 << place

    def members(self, among: int) -> Members:
        """Return the members as seen by somebody who knows the statements `among`.

        The set must contain the causal past of each of its statements.
        """
        found = self._members.get(among)
        if found is None:
            newest = self._newest_of_all(among)
            known = None if newest is None else self._members.get(self.past[newest])
            if newest is not None and known is not None:
                found = apply_statements(known, (self.statements[newest],))
            else:
                in_effect = self.in_effect(among)
                void = self._void_but_remembered(in_effect, among ^ in_effect)
                found = apply_statements({}, self.pick(in_effect), self.pick(void))
            self._members[among] = found
        return found

    def _void_but_remembered(self, in_effect: int, void: int) -> int:
        """Return the void statements whose newcomers are listed as removed members.

        In a space these are all. In a circle a person always has the same key, and may
        be invited again unless they left or were removed. So only those who left or
        were removed are listed.
        """
        if not self.is_of_circle:
            return void
        gone = {self.removed[place] for place in bits(in_effect & self.removals)}
        gone |= {each.author for each in self.pick(in_effect & self.leaves)}
        return sum(1 << place for place in bits(void) if self.added.get(place) in gone)

    def _may_overflow(self, among: int) -> bool:
        """Whether the statements may add more persons to a circle than it can have."""
        if not self.is_of_circle:
            return False
        additions = sum(1 for each in self.additions.values() if each & among)
        return additions > MAX_PERSONS

    def _newest_of_all(self, among: int) -> int | None:
        """Return the index of the statement in a bit set that follows all its others.

        Nothing can contradict it, and it makes none of the others void. None is
        returned, too, if it may make room in a full circle.
        """
        newest = among.bit_length() - 1
        if among != self.past[newest] | 1 << newest:
            return None
        body = self.statements[newest].body
        makes_room = isinstance(body, Leave | Remove) and self._may_overflow(among)
        return None if makes_room else newest

    def _surplus(self, in_effect: int, among: int) -> int:
        """Return the bit set of additions of junior persons beyond `MAX_PERSONS`."""
        if not self._may_overflow(among):
            return NOTHING
        present = readers(apply_statements({}, self.pick(in_effect)))
        ranked = sorted(present, key=lambda each: self.seniority(each, in_effect))
        surplus = NOTHING
        for device in ranked[MAX_PERSONS:]:
            surplus |= self.additions[device] & among
        return surplus

    def in_effect(self, among: int) -> int:
        """Return the statements in effect if only those in `among` are known."""
        found = self._in_effect.get(among)
        if found is None and (newest := self._newest_of_all(among)) is not None:
            before = self._in_effect.get(self.past[newest])
            found = None if before is None else before | 1 << newest
        if found is None:
            surplus = NOTHING
            while True:
                found = self._resolved(among, surplus)
                more = self._surplus(found, among)
                if not more:
                    break
                surplus |= more
        self._in_effect[among] = found
        return found

    def _resolved(self, among: int, surplus: int) -> int:
        """Return the bit set of statements in effect `among`, with `surplus` void."""
        if not (surplus or self.successions & among or self._has_conflict(among)):
            return among
        # Only additions and removals have an effect on other statements.
        core = self.all_additions & among
        removals = sorted(
            bits(self.removals & among),
            key=lambda place: (
                not isinstance(self.statements[place].body, RemoveByEscrow),
                self.seniority(self.statements[place].author, among),
                place,
            ),
        )
        numbered = [*bits(core), *removals]
        number = {place: index for index, place in enumerate(numbered)}
        removers = defaultdict[DeviceId, list[int]](list)
        for removal in removals:
            removers[self.removed[removal]].append(removal)
        attackers, needed = list[int](), list[int]()
        for place in numbered:
            # The founding statement is always in effect.
            attacking = 1 << number[0] if surplus >> place & 1 else NOTHING
            for removal in removers.get(self.statements[place].author, ()):
                if self._makes_void(removal, place):
                    attacking |= 1 << number[removal]
            if self.successions >> place & 1:
                concurrent = (e for e in removals if self._are_concurrent(e, place))
                attacking |= sum(1 << number[each] for each in concurrent)
            attackers.append(attacking)
            needs = (1 << number[each] for each in bits(self._needs(place) & among))
            needed.append(sum(needs))
        decided = statements_in_effect(attackers, needed)
        standing = sum(1 << numbered[index] for index in bits(decided))
        rest = among & ~(core | self.removals)
        return standing | rest & ~self._made_void(standing, among)

    def _makes_void(self, removal: int, place: int) -> bool:
        """Whether a removal in effect voids a statement of the removed device."""
        is_outranked = self._is_by_phrase(place) and not self._is_by_phrase(removal)
        return not (self.past[removal] >> place & 1 or is_outranked)

    def _are_concurrent(self, one: int, other: int) -> bool:
        return not (self.past[one] >> other & 1 or self.past[other] >> one & 1)

    def _is_by_phrase(self, place: int) -> bool:
        return isinstance(self.statements[place].body, RemoveByPhrase)

    def _has_conflict(self, among: int) -> bool:
        """Whether a removal's author missed a statement of the removed device."""
        return any(
            self.by_author.get(self.removed[removal], NOTHING)
            & among
            & ~self.past[removal]
            for removal in bits(self.removals & among)
        )

    def _made_void(self, standing: int, among: int) -> int:
        """Return the void statements, given the additions and removals that stand."""
        void = NOTHING
        for removal in bits(standing & self.removals):
            stated = self.by_author.get(self.removed[removal], NOTHING)
            void |= stated & ~self.past[removal]
        for device, additions in self.additions.items():
            if additions & among & ~standing:
                for place in bits(self.by_author.get(device, NOTHING) & among & ~void):
                    needs = self._needs(place)
                    if needs and not needs & standing:
                        void |= 1 << place
        return void

    def seniority(self, device: DeviceId, among: int) -> tuple[int, DeviceId]:
        """Return a sort key that puts devices in order of seniority, senior first."""
        additions = self.additions[device] & among
        own = [self.depth[place] for place in bits(additions & self.by_author[device])]
        others = [
            self.depth[place] for place in bits(additions & ~self.by_author[device])
        ]
        # A device chooses the parents of its own enrolments itself, and could so
        # pretend to be senior. So only its last enrolment counts.
        return min([max(own), *others] if own else others), device

    def pick(self, places: int) -> list[Statement]:
        """Return the statements of a set, in causal order."""
        return [self.statements[place] for place in bits(places)]

    def _needs(self, place: int) -> int:
        """Return the bit set of earlier additions of a statement's author, one of which
        must be in effect for the statement to count.
        """
        statement = self.statements[place]
        if isinstance(statement.body, Enrol | Leave | RemoveByPhrase | RemoveByEscrow):
            return NOTHING  # they count even if the author's addition becomes void
        additions = self.additions[statement.author] & self.past[place]
        if self.is_of_circle and needs_admin(statement):
            return additions & self.admin_additions
        return additions


def epoch_begun_by(statement: Statement) -> Epoch | None:
    """Return the epoch that begins with a statement, or None."""
    body = statement.body
    return (
        body.epoch if isinstance(body, Enrol | Remove | Rotate | FoundCircle) else None
    )


def in_causal_order(statements: Iterable[Statement]) -> CausalOrder:
    """Sort statements topologically, without duplicates.

    Each one comes after its parents. Otherwise that with the smaller depth (longest
    chain of statements before it) comes first, then that with the smaller hash. So any
    two statements have the same order in every set.
    """
    unplaced = {statement.hash: statement for statement in statements}
    waited_for = defaultdict[bytes, list[Statement]](list)
    lacking = dict[bytes, int]()
    for statement in unplaced.values():
        lacking[statement.hash] = len(statement.parents)
        for parent in statement.parents:
            waited_for[parent].append(statement)
    placed = list[Statement]()
    layer = [each for each in unplaced.values() if not each.parents]
    while layer:
        layer.sort(key=lambda each: each.hash)
        placed += layer
        following = list[Statement]()
        for statement in layer:
            del unplaced[statement.hash]
            for child in waited_for[statement.hash]:
                lacking[child.hash] -= 1
                if not lacking[child.hash]:
                    following.append(child)
        layer = following
    return CausalOrder(placed, frozenset(unplaced))
