"""The order of siblings, and the numbers that keep it."""

import random
from itertools import pairwise

import pytest

from crdt.graph.sibling_order import filled_orders, order_of, sibling_rank


def test_edges_without_a_valid_number_come_last():
    """They are sorted by creation time, then by key."""
    edges = [
        ({"order": -1.5}, 9, "z"),
        ({"order": 2}, 1, "b"),
        ({"order": 2.0}, 2, "a"),
        ({"order": True}, 1, "y"),
        ({"order": "1"}, 2, "a"),
        ({"order": 10**400}, 2, "b"),
        ({}, 3, "a"),
    ]
    assert all(sibling_rank(*a) < sibling_rank(*b) for a, b in pairwise(edges))


@pytest.mark.parametrize(
    "orders", [[], [1, 1, 1], [2**53], [-(2**53), 0], [2**52, 2**52 + 1], [0, 5e-324]]
)
@pytest.mark.parametrize("place", ["random", 0, 1, -1])
def test_a_new_number_always_fits(orders, place):
    """It is valid and strictly between its neighbours, and few others change."""
    roll, changes = random.Random(1), 0
    for _ in range(200):
        at = roll.randint(0, len(orders)) if place == "random" else place
        given = [*orders]
        given.insert(at, None)

        orders = filled_orders(given)

        at = given.index(None)
        assert all(a < b for a, b in pairwise(orders[max(at - 1, 0) : at + 2]))
        assert orders == sorted(orders)
        assert all(order_of({"order": each}) == each for each in orders)
        changes += sum(old != new for old, new in zip(given, orders, strict=True))
    assert changes < 2000
