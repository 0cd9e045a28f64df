"""Who imports whom, as pyproject.toml draws it."""

import re
import subprocess
import sys
import tomllib
from pathlib import Path
from typing import Any, Final

import pytest

REPOSITORY: Final = Path(__file__).parents[2]
MOST_FLOORS: Final = 9


def test_the_contracts_are_kept() -> None:
    """Every import-linter contract of pyproject.toml holds."""
    lint = Path(sys.prefix, "bin", "lint-imports")

    checked = subprocess.run(
        [lint, "--no-logo"],
        cwd=REPOSITORY,
        capture_output=True,
        text=True,
        timeout=120,
        check=False,
    )

    assert checked.returncode == 0, checked.stdout


@pytest.mark.parametrize(
    "package", ["consensus", "crdt", "daemon", "relay", "transport"]
)
def test_every_room_has_a_floor(package: str) -> None:
    """The contract on a package's rooms puts each room on one of few floors."""
    settings = tomllib.loads((REPOSITORY / "pyproject.toml").read_text())
    contracts: list[dict[str, Any]] = settings["tool"]["importlinter"]["contracts"]
    contract = next(each for each in contracts if each["id"] == f"{package}-rooms")
    rooms = {each.parent.name for each in (REPOSITORY / package).glob("*/__init__.py")}

    assert set(re.findall(r"\w+", " ".join(contract["layers"]))) >= rooms
    assert len(contract["layers"]) <= MOST_FLOORS
