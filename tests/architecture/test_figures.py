"""The figures of the README and of docs/performance.md are those of the benchmark."""

import re
from typing import Final

import pytest

from bench.compare.__main__ import CASES
from bench.figures import (
    PAGE,
    README,
    REPOSITORY,
    Group,
    filled,
    groups,
    headlines,
    measured,
)
from bench.report import Figure

MANUAL: Final = (REPOSITORY / PAGE).read_text()
MARKED: Final = "a\n<!-- make figures: x -->\nold\n\n<!-- end -->\nb\n"


def test_the_readme_has_the_figures_of_the_page() -> None:
    """Its five figures equal those of docs/performance.md, digit for digit."""
    readme = (REPOSITORY / README).read_text()
    table = headlines(MANUAL)

    assert filled(readme, {"figures": table}) == readme
    assert len(re.findall(r"\| \d[^|]*\|$", table, re.MULTILINE)) == 5


def test_the_page_has_the_rows_of_the_benchmark() -> None:
    """Its tables have what `make figures` writes, with or without a million nodes."""
    blocks = "".join(re.findall(r"<!-- make figures.*?<!-- end", MANUAL, re.DOTALL))
    rows = re.findall(r"^\| ([^|]+) \|", blocks, re.MULTILINE)

    assert rows in [
        [text for each in chosen for text in (f"**{each.title}**", *each.rows)]
        + [each.text for each in CASES]
        for chosen in (groups(million=False), groups(million=True))
    ]


def test_only_what_is_marked_is_written() -> None:
    """The text around the marks stays, and a page without them is refused."""
    assert filled(MARKED, {"x": "new"}) == MARKED.replace("old", "new")
    with pytest.raises(LookupError, match="no marks for y"):
        filled(MARKED, {"y": "new"})


def test_a_row_shows_its_figure() -> None:
    """It has the first figure of its case; a row without one is an error."""
    figures = [Figure("read", 1, "ms", 0.12345, 1234.5), Figure("read", 1, "/s", 9)]
    benchmarks = [lambda: iter(figures)]

    assert measured(Group("Graph", {"A read": "read"}, benchmarks)) == [
        "| **Graph** | |",
        "| A read | 0.123 ms (p99 1,234) |",
    ]
    with pytest.raises(LookupError, match="write"):
        measured(Group("Graph", {"A write": "write"}, benchmarks))
