"""A stolen device removes its remover, and three honest ones hear in any order."""

from functools import cache
from itertools import combinations, permutations

import pytest

from crdt.roster.authoring import enrol, remove
from crdt.roster.membership import Membership, heard_from
from crdt.roster.statement import decode_statement
from crdt.vectors import EMPTY_CHAIN
from tests.support.replicas.replicas import SPACE_KEYS, identity, team

TEAM = frozenset(each.encoded for each in team(tuple(map(identity, range(4)))))
NEW = 5
by_seniority = pytest.mark.parametrize(
    ("thief", "owner", "others"),
    [(0, 1, (2, 3)), (3, 0, (1, 2))],
    ids=["senior", "junior"],
)


@cache
def view(number, held):
    return Membership.of(identity(number), SPACE_KEYS, map(decode_statement, held))


def with_removal(author, held, removed):
    own = view(author, held)
    encoded, _ = remove(
        own.roster,
        own.identity,
        own.keys,
        identity(removed).device,
        cut=EMPTY_CHAIN,
        new_epoch_secret=bytes([author + 1, len(held)]) * 16,
    )
    return held | {encoded}


def tell(held, giver, taker):
    """Members pass on all statements. So does one that the asking device ignores."""
    roster = view(taker, held[taker]).roster
    held[taker] |= {*heard_from(identity(giver).device, roster, [*held[giver]])}


def members(held, number):
    ranked = view(number, held[number]).roster.ranked
    return {each for each in (*range(4), NEW) if identity(each).device in ranked}


def outcomes(thief, owner, others):
    """Yield each order of the six meetings, and the statements when all is said."""
    honest = owner, *others
    start = dict.fromkeys(others, TEAM)
    start[owner] = with_removal(owner, TEAM, thief)
    start[thief] = with_removal(thief, TEAM, owner)
    meetings = [*combinations(honest, 2), *((thief, each) for each in honest)]
    for order in permutations(meetings):
        held = dict(start)
        for one, other in order * 3:
            tell(held, one, other)
            if one != thief:
                tell(held, other, one)
        yield order, held


@by_seniority
def test_a_removal_holds_wherever_it_is_heard_first(thief, owner, others):
    """Otherwise the honest devices agree, or the owner's knows of the dispute."""
    won = 0
    for order, held in outcomes(thief, owner, others):
        views = [members(held, each) for each in (owner, *others)]
        if all(order.index((owner, e)) < order.index((thief, e)) for e in others):
            assert views == [{owner, *others}] * 3, order
            won += 1
        elif views != [views[0]] * 3:
            roster = view(owner, held[owner]).roster
            assert roster.removers(identity(owner).device, are_void=True), order
    assert won == 180


@by_seniority
def test_the_owner_comes_back_with_the_phrase(thief, owner, others):
    """The new device is the most junior of all, and still its removal holds."""
    lost = with_removal(thief, TEAM, owner)
    own = view(NEW, lost)
    enrolled = lost | {enrol(own.roster, own.identity, view(others[0], lost).keys)}
    held = dict.fromkeys(others, lost)
    held[NEW] = with_removal(NEW, enrolled, thief)
    held[thief] = with_removal(thief, enrolled, NEW)

    for giver in NEW, thief:
        for taker in {NEW, *others} - {giver}:
            tell(held, giver, taker)

    assert [members(held, each) for each in (NEW, *others)] == [{NEW, *others}] * 3


def test_only_a_member_passes_on_the_statements_of_a_removed_device():
    """A device that the thief has paired meanwhile is a stranger."""
    roster = view(1, with_removal(1, TEAM, 0)).roster
    backdated = [*with_removal(0, TEAM, 1) - TEAM]

    assert heard_from(identity(2).device, roster, backdated) == backdated
    assert not heard_from(identity(7).device, roster, backdated)
