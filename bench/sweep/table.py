"""Compares the timings on both sizes, and prints them with their gaps."""

import sys
from typing import Final

from bench.report import print_aligned
from bench.sweep.timing import StepTiming, Timings

_SLOW_MS: Final = 200
_NOTICED_MS: Final = 50
_MOST_GROWTH: Final = {1: 2, 10: 13}
"""The growth of CPU time that is tolerated, by the growth of the job."""
_HEADINGS: Final = (
    ("", "wait, ms", "", "", "CPU, ms", "", "", "", ""),
    ("", "tenth", "whole", "first", "tenth", "whole", "job", "growth", "gap"),
)


def print_comparison(tenth: Timings, whole: Timings) -> int:
    """Print a row for each step, then the errors; return how many steps failed."""
    rows, errors = list[list[str]](), list[str]()
    for name in tenth | whole:
        small, large = tenth.get(name, "not run"), whole.get(name, "not run")
        if isinstance(small, str) or isinstance(large, str):
            error = small if isinstance(tenth.get(name), str) else large
            errors.append(f"FAILED {name}: {error}\n")
        else:
            rows.append(_row(small, large))
    print_aligned([*_HEADINGS, *rows])
    marked = sum(bool(row[-1]) for row in rows)
    sys.stdout.write(f"\n{len(rows)} steps, of which {marked} are slow or grow\n")
    sys.stdout.writelines(errors)
    return len(errors)


def _row(tenth: StepTiming, whole: StepTiming) -> list[str]:
    step, growth = whole.step, whole.cpu / max(tenth.cpu, 0.1)
    gaps = []
    if not step.is_bulk and whole.wait > _SLOW_MS:
        gaps.append("SLOW")
    if whole.cpu > _NOTICED_MS and growth > _MOST_GROWTH[step.job]:
        gaps.append("GROWS")
    figures = tenth.wait, whole.wait, whole.first_wait, tenth.cpu, whole.cpu, step.job
    cells = (f"{each:,.0f}" for each in figures)
    return [step.name, *cells, f"{growth:.1f}", " ".join(gaps)]
