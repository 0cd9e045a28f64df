"""The top-level names are ours alone, and the client stands by itself."""

import subprocess
import sys
import tomllib
from importlib import import_module, metadata
from pathlib import Path
from typing import Final

import pytest

import fractality_client
from fractality.launcher import PACKAGES

REPOSITORY: Final = Path(__file__).parents[2]
NAMES: Final = ("fractality", *PACKAGES)


def project(folder="."):
    return tomllib.loads((REPOSITORY / folder / "pyproject.toml").read_text())


@pytest.mark.parametrize("name", NAMES)
def test_a_package_is_this_repositorys(name: str) -> None:
    """Importing the name brings the code of this repository."""
    assert import_module(name).__file__ == str(REPOSITORY / name / "__init__.py")


@pytest.mark.parametrize("name", NAMES)
def test_no_other_distribution_brings_the_name(name: str) -> None:
    """Nothing that is installed beside us has a package of that name."""
    assert set(metadata.packages_distributions().get(name, [])) <= {"fractality"}


def test_tests_shadow_no_package() -> None:
    """No folder of tests is a package, for `tests/crdt` would then stand for `crdt`."""
    assert list((REPOSITORY / "tests").rglob("[!.]*/__init__.py")) == []


def test_the_launcher_checks_every_package():
    """A new one cannot be forgotten there."""
    wheel = project()["tool"]["hatch"]["build"]["targets"]["wheel"]

    assert set(wheel["packages"]) == set(NAMES)


def test_the_client_alone_is_of_the_same_release():
    """It has the version of the whole, and needs nothing that this does not."""
    whole, client = project()["project"], project("fractality_client")["project"]

    assert client["version"] == whole["version"]
    assert set(client["dependencies"]) <= set(whole["dependencies"])


def test_the_client_works_beside_a_file_named_daemon(tmp_path):
    """It imports none of the other packages."""
    for name in set(NAMES) - {"fractality_client"}:
        (tmp_path / f"{name}.py").write_text("raise SystemExit('imported')")

    subprocess.run(
        [sys.executable, "-c", "from fractality_client import *"],
        cwd=tmp_path,
        check=True,
    )


@pytest.mark.parametrize(
    ("module", "names"),
    [
        ("crdt.errors", "FractalityError KeyUnavailableError"),
        ("crdt.graph.events", "Event"),
        ("daemon.client", "DaemonAbsentError ProblemError"),
        (
            "daemon.api.shapes",
            "AttachedFile EdgeDocument Neighbour NodeDocument Resonance SearchHit",
        ),
        (
            "daemon.programs.graph_client",
            "GrantedAccess GraphClient NumberedEvent TokenRefusedError open_graph",
        ),
    ],
)
def test_a_name_of_the_client_is_one_thing_in_both_places(module, names):
    """So `except` and `isinstance` work, from wherever a program imported it."""
    for name in names.split():
        assert getattr(import_module(module), name) is getattr(fractality_client, name)
