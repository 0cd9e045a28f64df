"""The figures of the README and of the manual are those of the benchmark."""

import re
import sys
from importlib.metadata import version
from itertools import product
from typing import Final

import pytest

from bench.compare.__main__ import CASES
from bench.figures import (
    LONG_PARTS,
    PAGE,
    PARTS,
    PRINTED_PARTS,
    README,
    REPOSITORY,
    Group,
    block_of,
    filled,
    groups,
    headlines,
    main,
    measured,
    provenance,
    this_machine,
    with_part,
)
from bench.folder_sync.programs import Fractality, Syncthing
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

    for name in wanted.keys() - {*PRINTED_PARTS}:
        rows = re.findall(r"^\| ([^|]+) \|", block_of(MANUAL, name), re.MULTILINE)
        assert rows == wanted[name]
    for name in (*PARTS, *LONG_PARTS):
        assert with_part(name, block_of(MANUAL, name)[:-1])[PAGE] == MANUAL


def test_the_vault_is_compared_only_with_syncthing(tmp_path, monkeypatch):
    """No release is measured, other parts stay, and the README gets five rows."""
    programs = []

    def measure_folder(_folder, program, *_):
        programs.append(getattr(program, "func", program))
        ours = {"rename, written": 90, "replace, time": 1}
        steps = "first reading", "first sync", "replace", "rename", "save", "rest"
        steps += ("append",)
        names = "CPU", "written", "time", "memory", "peak memory"
        names += "sent for one", "kept in a home", "written with the upkeep"
        names += ("written for one",)
        values = ours if program is Fractality else {"rest, CPU": 0}
        for case in map(", ".join, product(steps, names)):
            yield Figure(case, 7, "s", values.get(case, 2))

    (tmp_path / PAGE).parent.mkdir(parents=True)
    for path in (PAGE, README):
        (tmp_path / path).write_text((REPOSITORY / path).read_text())
    monkeypatch.setattr("bench.figures.REPOSITORY", tmp_path)
    monkeypatch.setattr("shutil.which", str)
    monkeypatch.setattr("bench.folder_sync.tables.measure_folder", measure_folder)
    monkeypatch.setattr("bench.folder_sync.tables.syncthing_version", lambda _: "1")
    monkeypatch.setattr(sys, "argv", ["", "--vault", str(tmp_path), "--parts", "vault"])

    assert main() == 0

    page = (tmp_path / PAGE).read_text()
    headline = block_of((tmp_path / README).read_text(), "vault")
    assert programs == [Fractality, Syncthing]
    assert "| | Fractality | Syncthing 1 | ratio |\n" in block_of(page, "vault")
    assert block_of(page, "graph") == block_of(MANUAL, "graph")
    assert f"Fractality {version('fractality')}, " in headline
    assert re.findall(r"^\| ([^|]+) \|", headline, re.MULTILINE) == [
        "A word replaced in 7 notes: time",
        "First sync: time",
        "One note saved: time",
        "At rest: memory",
        "A folder of 7 files renamed: written",
    ]


def test_a_table_names_only_another_machine() -> None:
    """The machine that the page describes is not repeated."""
    assert this_machine() not in provenance(f"The machine has {this_machine()}.")
    assert this_machine() in provenance("The machine has one core.")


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
