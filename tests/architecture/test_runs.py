"""A run of the tests tells the truth, and its lists name tests that exist."""

import os
import re
import subprocess
import sys
from pathlib import Path
from typing import Final

import pytest

from tests.support.runs.second_try import LIST, unsteady_tests
from tests.support.runs.slow_tests import entries, is_slow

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
    path, _, name = test.partition("::")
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
    """`make test` leaves out only what has a target of its own."""
    tests = REPOSITORY / "tests"
    folders = {each.relative_to(tests).parts[0] for each in tests.rglob("test_*.py")}
    run = {Path(each).name for each in pytestconfig.getini("testpaths")}

    assert folders - run == {"reference", "systemd", "windows"}


def test_slow_tests_exist() -> None:
    """A test that was renamed or deleted does not stay in tests/slow.txt."""
    listed = (each for each in entries() if not each.startswith("!"))

    assert [each for each in listed if not exists(f"tests/{each}")] == []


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
    """A folder is slow as a whole, but for its exceptions."""
    assert is_slow(test) == expected


def test_a_room_has_its_long_tests() -> None:
    """For one room, only what needs more than Python packages is left out."""
    long = entries()[-1]

    assert is_slow(long)
    assert not is_slow(long, with_long=True)
    assert is_slow("unit/relay/test_any.py", with_long=True)
