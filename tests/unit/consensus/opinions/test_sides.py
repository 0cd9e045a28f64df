"""Two sides are found where there are two, and nowhere else."""

from collections import Counter
from fractions import Fraction
from hashlib import shake_256
from math import isqrt
from random import Random

import pytest

from consensus.opinions.analysis import VoteAnalysis
from consensus.opinions.migrations import sides
from consensus.opinions.migrations.sides import VoteTable, sides_of
from consensus.opinions.stances import Stance
from tests.support.circles.contributions import author, tree_of
from tests.support.circles.opinions import FOUNDERS, camps, opinions_of, text_id, voted

IDS = [text_id(each) for each in range(24)]


def table_of(stances, tree):
    return VoteTable(stances, VoteAnalysis(stances, tree.first_counted).voters)


def found(votes, tree=FOUNDERS):
    """Return the sides of some votes."""
    return sides_of(table_of(opinions_of(votes).stances, tree))


@pytest.mark.parametrize("seed", [*range(5), 121])
def test_two_camps_are_found_in_any_order(seed):
    """The larger one comes first."""
    votes = camps(IDS, (12, 18), seed)
    larger, smaller = found(votes)
    Random(seed).shuffle(votes)

    assert found(votes) == (larger, smaller)
    assert larger == {*map(author, range(30))} - smaller
    # By the noise in the votes, a member can be as near to the other camp.
    assert len(smaller ^ {*map(author, range(12))}) <= 1


def test_chance_has_no_sides():
    """Though any votes can be split in two. 19 shuffles let at most 1 in 20 through."""
    with_sides = 0
    for seed in range(300):
        votes = camps(IDS, (20, 20), seed, noise=0.5)
        assert table_of(opinions_of(votes).stances, FOUNDERS).split() is not None
        with_sides += found(votes) is not None

    assert with_sides <= 300 // 20


@pytest.mark.parametrize("sizes", [(10, 9), (30, 4), (30, 0), (0, 0)])
def test_few_make_no_side(sizes):
    """Too few voters, too few who differ, all of one mind, or nobody."""
    assert found(camps(IDS, sizes, noise=0)) is None


def test_puppets_make_no_side():
    """Of twelve whom one member brought in, two count."""
    votes = camps(IDS, (25, 12), noise=0)
    brought = {author(each): (author(25), False) for each in range(26, 37)}

    assert found(votes) is not None
    assert found(votes, tree_of({author(25): (author(0), False), **brought})) is None


def test_who_has_few_votes_is_on_no_side():
    """Six votes are too few; a pass counts as one."""
    votes = camps(IDS, (12, 12))
    votes += [voted("six", each, Stance.AFFIRM) for each in IDS[:6]]
    votes += [voted("seven", each, Stance.PASS) for each in IDS[:7]]

    larger, smaller = found(votes)

    assert {author("six"), author("seven")} & (larger | smaller) == {author("seven")}


@pytest.mark.parametrize("seed", range(12))
def test_it_is_as_the_specification_says(seed, monkeypatch):
    """Written again without arrays, on votes so noisy that the shuffles decide."""
    monkeypatch.setattr(sides, "_COLUMNS_AT_ONCE", 5)
    stances = opinions_of(camps(IDS[:15], (11, 11), seed, noise=0.24)).stances
    table = table_of(stances, FOUNDERS)
    cast = Counter(who for on_it in stances.values() for who in on_it)
    voters = sorted(who for who in cast if cast[who] >= 7)
    columns = [plain_column(stances[each], voters) for each in sorted(stances)]

    product, strength = plain_axis(columns, voters)
    place = {x: cut(product[x], isqrt(256 * cast[x])) for x in voters}
    shuffled = (plain_axis(plain_shuffle(columns, n), voters)[1] for n in range(19))

    assert plain_lower_side(place) in table.split()
    assert table.beats_chance() == (20 * strength > 21 * max(shuffled))


def cut(number, by):
    """Divide toward zero."""
    return int(Fraction(number, by))


def plain_column(on_it, voters):
    """Return the values of one text that are not 0."""
    signs = {"affirm": 256, "dissent": -256}
    values = {x: signs[on_it[x]] for x in voters if on_it.get(x) in signs}
    mean = cut(sum(values.values()), len(values))
    return {who: value - mean for who, value in values.items() if value != mean}


def plain_shuffle(columns, number):
    """Return the columns after a shuffle."""
    seed = b"fractality/1 shuffle" + bytes([number])
    stream = shake_256(seed).digest(4 * sum(map(len, columns)))
    lots = (stream[at : at + 4] for at in range(0, len(stream), 4))
    return [
        dict(zip(each, sorted(each.values(), key=lambda _: next(lots)), strict=True))
        for each in columns
    ]


def plain_axis(columns, voters):
    """Return the product of the votes with their main axis, and its strength."""
    gram = {
        a: {b: sum(x.get(a, 0) * x.get(b, 0) for x in columns) for b in voters}
        for a in voters
    }
    first = max(voters, key=lambda each: gram[each][each])
    axis = {each: 4096 * (each == first) for each in voters}
    for step in range(33):
        product = {a: sum(gram[a][b] * axis[b] for b in voters) for a in voters}
        if step < 32:
            largest = max(map(abs, product.values()))
            axis = {each: cut(product[each] * 4096, largest) for each in voters}
    along = sum(axis[each] * product[each] for each in voters)
    return product, Fraction(along, sum(each**2 for each in axis.values()))


def plain_lower_side(place):
    """Return those below the cut that leaves the least variance within the sides."""

    def within(limit):
        parts = [[x for x in place.values() if (x < limit) == low] for low in (0, 1)]
        return sum((x - Fraction(sum(p), len(p))) ** 2 for p in parts for x in p)

    best = min(sorted(set(place.values()))[1:], key=within)
    return {who for who, position in place.items() if position < best}
