"""Measures a folder, and returns the figures as tables in Markdown."""

import sys
from collections.abc import Iterable
from pathlib import Path
from typing import Final

from bench.folder_sync.model import measure_model
from bench.folder_sync.programs import Fractality, Syncthing, syncthing_version
from bench.folder_sync.workload import Pace, measure_folder
from bench.report import Figure, rounded

_STEPS: Final = {
    "first reading": "First reading of {:,} files",
    "first sync": "First sync",
    "replace": "A word replaced in {:,} notes",
    "rename": "A folder of {:,} files renamed",
    "save": "One note saved",
    "rest": "At rest",
}
_ROWS: Final = {
    "first reading": ("CPU", "written", "peak memory"),
    "first sync": ("CPU", "written", "time", "peak memory"),
    "replace": ("CPU", "written", "time"),
    "rename": ("CPU", "written", "time"),
    "save": ("CPU", "written", "time"),
    "rest": ("CPU", "memory"),
}


def beside_syncthing(folder: Path, word: str | None, *, is_quick: bool = False) -> str:
    """Return the figures of both programs, and their ratios."""
    pace = Pace(saves=1, rest_seconds=1) if is_quick else Pace()
    ours = _logged(measure_folder(folder, Fractality, pace, word))
    pace = pace._replace(saves=min(pace.saves, 3))  # each waits for ten seconds
    theirs = _logged(measure_folder(folder, Syncthing, pace, word))
    lines = [
        f"| | Fractality | Syncthing {syncthing_version()} | ratio |",
        "|---|---|---|---|",
    ]
    for step, names in _ROWS.items():
        for name in names:
            one, other = ours[f"{step}, {name}"], theirs[f"{step}, {name}"]
            if one.nodes or step == "rest":  # a folder may have nothing to rename
                ratio = f"{one.value / other.value:.2f}" if other.value else "-"
                text = f"{_STEPS[step].format(one.nodes)}: {name}"
                lines.append(f"| {text} | {_cell(one)} | {_cell(other)} | {ratio} |")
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
