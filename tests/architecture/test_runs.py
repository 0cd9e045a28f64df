"""A run of the tests tells the truth, and its lists name tests that exist."""

import os
import re
import subprocess
import sys
from pathlib import Path
from typing import Final

import pytest

from tests.support.runs.second_try import LIST, unsteady_tests
from tests.support.runs.selection import NEEDS_SETUP, NOT_QUICK, SLOW

REPOSITORY: Final = Path(__file__).parents[2]
SAMPLE: Final = """
from pathlib import Path

def fail_once(name):
    if not Path(name).exists():
        Path(name).touch()
        assert False

def test_listed(): fail_once("listed")
def test_other(): fail_once("other")
def test_listed_and_broken(): assert False
"""
LISTED: Final = """
"test_sample.py::test_listed" = "a reason"
"test_sample.py::test_listed_and_broken" = "a reason"
"""


def exists(test: str) -> bool:
    """Whether there is such a folder, file, or function in a file."""
    path, _, name = test.partition("[")[0].partition("::")
    if not name:
        return (REPOSITORY / path).exists()
    return f"def {name}(" in (REPOSITORY / path).read_text()


@pytest.mark.parametrize(
    ("chosen", "is_green"),
    [
        ("listed and not broken", True),
        ("other", False),
        ("not broken", False),
        ("broken", False),
    ],
)
def test_only_a_listed_test_gets_a_second_try(
    tmp_path: Path, chosen: str, *, is_green: bool
) -> None:
    """Another test that fails once is red, also beside a listed one."""
    (tmp_path / "test_sample.py").write_text(SAMPLE)
    (tmp_path / LIST).parent.mkdir()
    (tmp_path / LIST).write_text(LISTED)
    plugins = ("-p", "xdist.plugin", "-p", "tests.support.runs.second_try")

    ran = subprocess.run(
        [REPOSITORY / "scripts/tests", sys.executable, *plugins, "-k", chosen],
        cwd=tmp_path,
        env={
            "PATH": os.environ["PATH"],
            "PYTHONPATH": str(REPOSITORY),
            "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1",
            "PROCESSES": "1",
        },
        capture_output=True,
        text=True,
        check=False,
    )

    assert re.search(r"\d failed", ran.stdout), ran
    assert (ran.returncode == 0) == is_green, ran.stdout


def test_few_tests_are_unsteady_and_each_says_why() -> None:
    """The list has at most five tests; each exists and has a sentence as its reason."""
    listed = unsteady_tests(REPOSITORY)

    assert len(listed) <= 5
    assert [test for test in listed if "::" not in test or not exists(test)] == []
    assert [test for test, why in listed.items() if len(why.split()) < 5] == []


def test_every_folder_of_tests_is_run(pytestconfig: pytest.Config) -> None:
    """The two suites leave out only folders that have a target of their own."""
    tests = REPOSITORY / "tests"
    folders = {each.relative_to(tests).parts[0] for each in tests.rglob("test_*.py")}
    run = {Path(each).name for each in pytestconfig.getini("testpaths")}

    assert folders - run == {"reference", "systemd", "windows"}


def test_listed_tests_exist() -> None:
    """A test that was renamed or deleted stays in neither list."""
    listed = (*SLOW.entries, *NOT_QUICK.entries)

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


def test_the_two_suites_hold_every_test_once() -> None:
    """`make test` and `make test-slow` together run what pytest alone would run."""
    paths = (
        "-o",
        "testpaths=tests/compat",
    )  # whole files and single tests of it are slow
    main, slow = (collected(*paths, *options_of(x)) for x in ("test", "test-slow"))

    assert main
    assert slow
    assert sorted(main + slow) == sorted(collected(*paths))


def test_ci_runs_both_suites_and_allows_no_skip() -> None:
    """With CI set, a test fails if it lacks a program."""
    lines = (REPOSITORY / ".ci" / "run").read_text().splitlines()

    assert {"export CI=true", "make test", "make test-slow"} <= set(lines)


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
