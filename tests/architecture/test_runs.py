"""A run of the tests tells the truth, and its lists name tests that exist."""

import re
import subprocess
import sys
import tomllib
from itertools import chain
from pathlib import Path
from typing import Final

import pytest

from tests.support.runs.selection import FIRST, NEEDS_SETUP, NOT_QUICK, SLOW

REPOSITORY: Final = Path(__file__).parents[2]


def exists(test: str) -> bool:
    """Whether there is such a folder, file, or function in a file."""
    path, _, name = test.partition("[")[0].partition("::")
    if not name:
        return (REPOSITORY / path).exists()
    return f"def {name}(" in (REPOSITORY / path).read_text()


def test_every_folder_of_tests_is_run() -> None:
    """The suites leave out only folders that have a target of their own."""
    tests = REPOSITORY / "tests"
    folders = {each.relative_to(tests).parts[0] for each in tests.rglob("test_*.py")}
    # Not this run's setting, which `make changed` overrides.
    tools = tomllib.loads((REPOSITORY / "pyproject.toml").read_text())["tool"]
    run = {Path(each).name for each in tools["pytest"]["ini_options"]["testpaths"]}

    assert folders - run == {"packages", "reference", "systemd", "windows"}


def test_listed_tests_exist() -> None:
    """A test that was renamed or deleted stays in no list."""
    listed = (*FIRST.entries, *SLOW.entries, *NOT_QUICK.entries)

    assert [each for each in listed if not exists(f"tests/{each}")] == []


def options_of(target: str) -> list[str]:
    """Return the options with which a target of the Makefile runs pytest."""
    makefile = (REPOSITORY / "Makefile").read_text()
    recipe = re.search(rf"^{target}:.*\n((?:\t.*\n)+)", makefile, re.MULTILINE)[1]
    (options,) = re.findall(
        r"^\t\$\(RUN_TESTS\)(.*)\$\(PYTEST\)$", recipe, re.MULTILINE
    )
    return options.split()


def collected(*options: str) -> list[str]:
    done = subprocess.run(
        [sys.executable, "-m", "pytest", "--collect-only", "-q", *options],
        cwd=REPOSITORY,
        capture_output=True,
        text=True,
        check=False,
    )
    assert done.returncode == 0, done.stdout
    return [each for each in done.stdout.splitlines() if each.startswith("tests/")]


def test_the_suites_hold_every_test_once() -> None:
    """`make test` and `make test-slow` together run what pytest alone would run."""
    paths = "-o", "testpaths=tests/compat"  # each suite has some of it
    targets = ".first-tests", "test", "test-slow"
    suites = [collected(*paths, *options_of(each)) for each in targets]

    assert all(suites)
    assert sorted(chain(*suites)) == sorted(collected(*paths))


def test_no_test_is_both_first_and_slow() -> None:
    """It would run twice."""
    assert [each for each in FIRST.entries if SLOW.has_any_of(each)] == []


def test_ci_runs_both_suites_and_allows_no_skip() -> None:
    """With CI set, a test fails if it lacks a program."""
    lines = (REPOSITORY / ".ci" / "run").read_text().splitlines()

    assert {
        "export CI=true",
        "make test",
        'make test-slow PYTEST="--deadline $deadline"',
        "make test-archive",
    } <= set(lines)


def test_tests_for_windows_are_deselected_elsewhere() -> None:
    """They are not skipped, so that any skip is news."""
    file = "tests/unit/daemon/api/test_accepting.py"
    name = "test_more_connections_than_a_loop_can_watch_do_not_end_it"

    assert exists(f"{file}::{name}")
    assert f"{file}::{name}" not in collected(file)


@pytest.mark.parametrize(
    ("test", "expected"),
    [
        ("system/test_demo.py", True),
        ("compat/test_other.py::test_a[1]", True),
        ("compat/test_golden_api.py", False),
        ("compat/test_migrations.py::test_a", False),
        ("unit/crdt/test_ids.py::test_a", False),
    ],
)
def test_the_guards_of_releases_are_quick(test: str, *, expected: bool) -> None:
    """A folder is listed as a whole, but for its exceptions."""
    assert (test in NOT_QUICK) == expected


def test_a_quick_run_of_one_package_has_its_long_tests() -> None:
    """It leaves out only what needs more than Python packages."""
    long = NOT_QUICK.entries[-1]

    assert long in NOT_QUICK
    assert long not in NEEDS_SETUP
    assert "unit/relay/test_any.py" in NEEDS_SETUP
