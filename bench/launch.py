"""Compares the menu entry with `fractality run`, up to the welcome screen's address.

`python -m bench.launch [PROGRAM]` prints the medians. The browser's start is left out.
"""

import json
import subprocess
import sys
import tempfile
import time
from statistics import median
from typing import Final

from bench.process import PROGRAM

_ROUNDS: Final = 5


def seconds_to_address(*words: str) -> float:
    """Return the time until a command prints the address of a new home."""
    program = sys.argv[1:] or PROGRAM
    with tempfile.TemporaryDirectory() as folder:
        variables = {"HOME": folder, "FRACTALITY_PORT": "0"}
        began = time.perf_counter()
        with subprocess.Popen(
            [*program, *words],
            env=variables,
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
        ) as process:
            next(line for line in process.stdout or () if b"http://" in line)
            seconds = time.perf_counter() - began
            process.terminate()
        subprocess.run(
            [*program, "quit"], env=variables, capture_output=True, check=False
        )
    return seconds


def main() -> None:
    """Measure the menu entry and `fractality run` in turns."""
    runs, clicks = [], []
    for _ in range(_ROUNDS):
        runs.append(seconds_to_address("run", "--browser"))
        clicks.append(seconds_to_address("open", "--start", "--json"))
    run, click = median(runs), median(clicks)
    figures = {"run_s": run, "click_s": click, "ratio": click / run}
    sys.stdout.write(json.dumps(figures) + "\n")


if __name__ == "__main__":
    main()
