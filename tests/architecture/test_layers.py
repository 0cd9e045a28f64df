"""The import contracts. This is where `make test` checks them."""

import re
import subprocess
import sys
import tomllib
from pathlib import Path
from typing import Any, Final

import pytest

REPOSITORY: Final = Path(__file__).parents[2]
CONTRACTS: Final = REPOSITORY / "import-contracts.toml"
MOST_LAYERS: Final = 9


def test_the_contracts_are_kept() -> None:
    """Every import-linter contract holds."""
    lint = Path(sys.prefix, "bin", "lint-imports")

    checked = subprocess.run(
        [lint, "--no-logo", CONTRACTS],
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
def test_every_subpackage_is_in_a_layer(package: str) -> None:
    """A package's contract puts each of its subpackages in one of a few layers."""
    settings = tomllib.loads(CONTRACTS.read_text())
    contracts: list[dict[str, Any]] = settings["tool"]["importlinter"]["contracts"]
    contract = next(each for each in contracts if each["id"] == f"{package}-layers")
    inner = {each.parent.name for each in (REPOSITORY / package).glob("*/__init__.py")}

    assert set(re.findall(r"\w+", " ".join(contract["layers"]))) >= inner
    assert len(contract["layers"]) <= MOST_LAYERS
