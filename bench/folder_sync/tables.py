"""Measures a folder, and returns the figures as tables in Markdown."""

import sys
from collections.abc import Iterable, Sequence
from functools import partial
from pathlib import Path
from typing import Final

from bench.folder_sync.model import measure_model
from bench.folder_sync.programs import (
    Fractality,
    Syncthing,
    fractality_version,
    syncthing_version,
)
from bench.folder_sync.workload import Pace, measure_folder
from bench.report import Figure, rounded

_STEPS: Final = {
    "first reading": "First reading of {:,} files",
    "first sync": "First sync",
    "replace": "A word replaced in {:,} notes",
    "rename": "A folder of {:,} files renamed",
    "save": "One note saved",
    "append": "{:,} appends to a file of 30 MB",
    "rest": "At rest",
}
_ROWS: Final = {
    "first reading": ("CPU", "written", "peak memory"),
    "first sync": ("CPU", "written", "time", "peak memory"),
    "replace": ("CPU", "written", "time"),
    "rename": ("CPU", "written", "time"),
    "save": ("CPU", "written", "written with the upkeep", "time"),
    "append": ("sent for one", "written for one", "kept in a home"),
    "rest": ("CPU", "memory"),
}


def beside_syncthing(
    folder: Path,
    word: str | None,
    *,
    is_quick: bool = False,
    syncthings: Sequence[str] = ("syncthing",),
    release: str | None = None,
) -> str:
    """Return the figures of all programs, and our ratio to the best Syncthing.

    `syncthings` are commands, and so is `release`, another version of Fractality.
    """
    pace = (
        Pace(saves=1, rest_seconds=1, idle_seconds=1, appends=1) if is_quick else Pace()
    )
    ours = _logged(measure_folder(folder, Fractality, pace, word))
    others: list[dict[str, dict[str, Figure]]] = [{}]
    for program in syncthings:
        figures = measure_folder(
            folder, partial(Syncthing, program=program), pace, word
        )
        others[0][f"Syncthing {syncthing_version(program)}"] = _logged(figures)
    if release is not None:
        older = partial(Fractality, program=[release])
        figures = measure_folder(folder, older, pace, word)
        others.append({f"Fractality {fractality_version(release)}": _logged(figures)})
    head = ["Fractality", *(name for each in others for name in (*each, "ratio"))]
    lines = [f"| | {' | '.join(head)} |", "|---|" + "---|" * len(head)]
    for step, names in _ROWS.items():
        for name in names:
            one = ours[f"{step}, {name}"]
            cells = [f"{_STEPS[step].format(one.nodes)}: {name}", _cell(one)]
            for programs in others:
                theirs = [each[one.case] for each in programs.values()]
                best = min(each.value for each in theirs)
                cells += [
                    *map(_cell, theirs),
                    f"{one.value / best:.2f}" if best else "-",
                ]
            if one.nodes or step == "rest":  # a folder may have nothing to rename
                lines.append(f"| {' | '.join(cells)} |")
    return "\n".join(lines)


def model_table(folder: Path) -> str:
    """Return the CPU time of the model until all is embedded."""
    figures = [*_logged(measure_model(folder)).values()]
    head = f"| {figures[0].nodes:,} notes | CPU time of the model |"
    rows = (f"| On the {each.case} | {_cell(each)} |" for each in figures)
    return "\n".join((head, "|---|---|", *rows))


def _logged(figures: Iterable[Figure]) -> dict[str, Figure]:
    found = {}
    for figure in figures:
        sys.stderr.write(figure.line() + "\n")
        found[figure.case] = figure
    return found


def _cell(figure: Figure) -> str:
    return f"{rounded(figure.value)} {figure.unit}"
