"""Skips a test that needs a program or a privilege which this machine lacks.

If the variable CI is set, such a test fails instead.
"""

import os
import shutil
from pathlib import Path
from typing import NoReturn

import pytest

TABLE = Path(__file__).parents[3] / "scripts" / "system-packages.txt"


def unavailable(reason: str) -> NoReturn:
    """Skip the running test, or fail it in CI."""
    if os.environ.get("CI"):
        pytest.fail(reason)
    pytest.skip(reason)


def system_packages() -> dict[tuple[str, ...], str]:
    """Return the Debian package for each program, or for alternative programs."""
    lines = TABLE.read_text().splitlines()
    rows = (each.split() for each in lines if not each.startswith("#"))
    return {tuple(programs.split("|")): package for _, programs, package in rows}


def require(*programs: str) -> str:
    """Return the path of the first program, if all of them are installed."""
    search = f"{os.environ['PATH']}:{os.environ.get('SBIN', '/usr/sbin')}"
    rows = {names[0]: (names, package) for names, package in system_packages().items()}
    paths = []
    for program in programs:
        names, package = rows[program]
        found = [path for each in names if (path := shutil.which(each, path=search))]
        if not found:
            unavailable(f"needs {program}: sudo scripts/debian {package}")
        paths.append(found[0])
    return paths[0]
