"""The figures of the README and of the manual are those of the benchmark."""

import re
from typing import Final

import pytest

from bench.compare.__main__ import CASES
from bench.figures import (
    LONG_PARTS,
    PAGE,
    PARTS,
    README,
    REPOSITORY,
    Group,
    block_of,
    filled,
    groups,
    headlines,
    measured,
    with_part,
)
from bench.report import Figure

MANUAL: Final = (REPOSITORY / PAGE).read_text()
MARKED: Final = "a\n<!-- make figures: x -->\nold\n\n<!-- end -->\nb\n"


def test_the_readme_has_the_figures_of_the_page() -> None:
    """They equal those of the manual, and include the worst ratio."""
    readme = (REPOSITORY / README).read_text()
    blocks = headlines(MANUAL)
    ratios = re.findall(r"\| (\d+\.\d\d) \|", block_of(MANUAL, "vault"))

    assert filled(readme, blocks) == readme
    assert f"| {max(ratios, key=float)} |" in blocks["vault"]


def test_the_page_has_the_rows_of_the_benchmark() -> None:
    """Each part has marks, and the rows that `make figures` writes."""
    wanted = {name: [f"**{e.title}**", *e.rows] for name, e in groups().items()}
    wanted["Yjs"] = [each.text for each in CASES]

    for name, texts in wanted.items():
        rows = re.findall(r"^\| ([^|]+) \|", block_of(MANUAL, name), re.MULTILINE)
        assert rows == texts or (name in LONG_PARTS and not rows)
    for name in (*PARTS, *LONG_PARTS):
        assert with_part(name, block_of(MANUAL, name)[:-1])[PAGE] == MANUAL


def test_the_readme_repeats_some_rows_of_the_vault():
    """Writing one part leaves the others as they are."""
    head = "| | Fractality | Syncthing 1 | ratio |\n|---|---|---|---|\n"
    kept, other = "| First sync: CPU | 1 s | 2 s | 0.50 |\n", "| A save: time | 1 |"

    pages = with_part("vault", head + kept + other)

    assert block_of(pages[README], "vault") == head + kept
    assert block_of(pages[PAGE], "graph") == block_of(MANUAL, "graph")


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
