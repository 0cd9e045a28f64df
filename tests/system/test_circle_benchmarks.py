"""The benchmarks of circles measure what the manual shows, with a few contributions."""

import re

from bench.circle_sets import measure_circle_sets
from bench.figures import circle_group, measured

SIZE = 100


def test_each_row_of_a_circle_gets_a_figure() -> None:
    """Every row has a value above zero with a unit, and its p99 is not below it."""
    group = circle_group(SIZE)

    _, *rows = measured(group)

    for row, text in zip(rows, group.rows, strict=True):
        found = re.fullmatch(rf"\| {text} \| ([\d.,]+) \w+(?: \(p99 (.+)\))? \|", row)
        assert found is not None, row
        value, p99 = (float(each.replace(",", "")) for each in found.groups("inf"))
        assert 0 < value <= p99


def test_sets_are_compared_by_few_bytes() -> None:
    """To find 100 differences among 10,000 names takes a tenth of what all would."""
    figures = {each.unit: each.value for each in measure_circle_sets(10_000, 1)}

    assert 100 * 8 < figures["KB"] * 1000 < 10_000 * 36 / 10
    assert 1 <= figures["round trips"] <= 3
