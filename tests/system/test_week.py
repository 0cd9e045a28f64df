"""A week's chores, typed as in docs/guide/command-line.md, give what is shown there."""

import re
import shlex
import subprocess
from pathlib import Path
from typing import Final

from tests.support.daemons.daemons import PROGRAM, Daemon, environment

WEEK: Final = (
    Path(__file__).parents[2] / "docs" / "guide" / "command-line.md"
).read_text()
CHANCE: Final = (
    (r"(?<=[a-z]-)[a-z2-9]{5}\b", "?????"),
    (r"\d{4}-\d\d-\d\d \d\d:\d\d", "TIME"),
    (r"\d+\.\d kB", "SIZE"),
)
"""What no two runs have in common, and how it is written to be compared."""


def comparable(output: str) -> str:
    """Return an output without the random ends of keys, sizes and times."""
    for pattern, name in CHANCE:
        output = re.sub(pattern, name, output)
    return output.rstrip("\n")


def commands() -> list[tuple[str, str]]:
    """Return each command line of the week, and what is shown for it."""
    blocks = [block.split("```")[0] for block in WEEK.split("```console\n")[1:]]
    lines = [each for block in blocks for each in f"\n{block}".split("\n$ ")[1:]]
    parted = (line.partition("\n") for line in lines)
    return [(command, shown) for command, _, shown in parted]


def test_the_week_is_real(daemon: Daemon, tmp_path: Path) -> None:
    """Each command line, also a pipe, prints exactly what the page shows."""
    (tmp_path / "bin").mkdir()
    program = tmp_path / "bin" / "fractality"
    home = shlex.quote(str(daemon.home))
    program.write_text(f'#!/bin/sh\nexec {PROGRAM} --home {home} "$@"\n')
    program.chmod(0o700)
    path = f"{program.parent}:{environment()['PATH']}"
    for command, shown in commands():
        said = subprocess.run(
            ["/bin/sh", "-c", command],
            cwd=tmp_path,
            stdin=subprocess.DEVNULL,
            capture_output=True,
            text=True,
            check=False,
            env={**environment(), "PATH": path},
            timeout=60,
        )
        assert said.returncode == 0, said.stderr
        assert comparable(said.stdout) == comparable(shown)
