"""Resolves conflicts: decides which statements are in effect and which are void.

Specification: docs/protocol/roster.md. Statements are numbered by seniority, and a set
of them is an integer with one bit for each. An attacker is a statement that can make
another one void. Rules:

1. A statement is in effect if all its attackers are void, and it needs no other
   statement or one of those that it needs is in effect.
2. A statement is void if an attacker is in effect, or all that it needs are void.
3. If this leaves a cycle undecided, its statement with the highest number becomes void,
   and the rules are applied again.

The time is nearly proportional to the number of attacks, as `_void_in_turn` explains:
hostile devices can make hundreds of removals that form one cycle.
"""

from collections.abc import Iterator, Sequence

NOTHING = 0
"""The empty set of statements."""


def bits(number: int) -> Iterator[int]:
    """Yield the positions of the bits that are set, lowest first."""
    while number:
        lowest = number & -number
        yield lowest.bit_length() - 1
        number ^= lowest


def statements_in_effect(attackers: Sequence[int], needed: Sequence[int]) -> int:
    """Return the statements that are in effect.

    `attackers` has the attackers of each statement. `needed` has the statements of
    which it needs one, or `NOTHING`.
    """
    resolution = _Resolution(attackers, needed)
    resolution.decide(resolution.undecided)
    while resolution.undecided:
        resolution.void_in_turn(resolution.cycle())
    return resolution.in_effect


class _Resolution:
    """Statements of which some are decided, with the graph of who depends on whom."""

    def __init__(self, attackers: Sequence[int], needed: Sequence[int]) -> None:
        self.in_effect = NOTHING
        self.undecided = (1 << len(attackers)) - 1
        self._attackers = attackers
        self._needed = needed
        self._depends_on = [a | n for a, n in zip(attackers, needed, strict=True)]
        self._dependents = [NOTHING] * len(attackers)
        for place, others in enumerate(self._depends_on):
            for other in bits(others):
                self._dependents[other] |= 1 << place

    def decide(self, waiting: int) -> None:
        """Mark `waiting` statements and their dependents as in effect or void."""
        while waiting:
            bit = waiting & -waiting
            waiting ^= bit
            place = bit.bit_length() - 1
            attacking, need = self._attackers[place], self._needed[place]
            possible = self.in_effect | self.undecided
            if attacking & self.in_effect or (need and not need & possible):
                self.undecided ^= bit
            elif not attacking & possible and (not need or need & self.in_effect):
                self.in_effect |= bit
                self.undecided ^= bit
            else:
                continue
            waiting |= self._dependents[place] & self.undecided

    def cycle(self) -> int:
        """Return statements that depend on each other, and on no other undecided one.

        There may be several such sets. The result does not depend on which comes first.
        """
        closed = self._reached(self._depends_on, self.undecided, self.undecided)
        while True:
            leading = self._reached(self._dependents, closed, closed)
            rest = closed & ~leading
            if not rest:
                # All of them lead to the lowest one; it need not lead to all of them.
                return self._reached(self._depends_on, closed, closed)
            closed = self._reached(self._depends_on, rest, closed)

    def void_in_turn(self, cycle: int) -> None:
        """Make the highest statements of a cycle void until the cycle is broken.

        Whoever walks through the cycle from its lowest statement, and always continues
        with the lowest that can be reached, comes to the highest only if nothing else
        is left. If it is the last one, nobody was reached through it. So the others
        still form a cycle without it, and need no new search.
        """
        forwards = self._walk(self._depends_on, cycle)
        backwards = self._walk(self._dependents, cycle)
        is_cycle = True
        while is_cycle:
            highest = cycle.bit_length() - 1
            is_last = forwards.pop() == highest
            is_last &= backwards.pop() == highest
            cycle ^= 1 << highest
            self.undecided ^= 1 << highest
            self.decide(self._dependents[highest] & self.undecided)
            is_cycle = is_last and bool(cycle) and not cycle & ~self.undecided

    def _walk(self, neighbours: Sequence[int], within: int) -> list[int]:
        """Traverse the bit set `within` from its lowest statement, always taking the
        lowest reachable one next; return the order of visits.
        """
        order = list[int]()
        waiting = within & -within
        unseen = within ^ waiting
        while waiting:
            lowest = waiting & -waiting
            place = lowest.bit_length() - 1
            order.append(place)
            new = neighbours[place] & unseen
            unseen ^= new
            waiting ^= lowest | new
        return order

    def _reached(self, neighbours: Sequence[int], start: int, within: int) -> int:
        """Return the statements that are reachable from the lowest one of `start`."""
        reached, waiting = NOTHING, neighbours[(start & -start).bit_length() - 1]
        waiting &= within
        while waiting:
            lowest = waiting & -waiting
            reached |= lowest
            waiting |= neighbours[lowest.bit_length() - 1] & within
            waiting &= ~reached
        return reached
