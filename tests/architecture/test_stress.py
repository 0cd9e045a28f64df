"""`scripts/stress` in a small repository, where a stand-in records the test runs."""

import os
import re
import shutil
import signal
import subprocess
import sys
from pathlib import Path

import pytest

from tests.support.daemons.daemons import wait_until

REPOSITORY = Path(__file__).parents[2]
RECORDER = """#!/bin/sh
shift
echo "$*" >> runs
test -z "$WAITS" || read -r line
test "$(wc -l < runs)" != "$FAILING_RUN"
"""


def git(folder, *words):
    identity = "-c", "user.name=Ada", "-c", "user.email=ada@example.org"
    subprocess.run(["git", *identity, *words], cwd=folder, check=True)


@pytest.fixture
def checkout(tmp_path):
    """Since the release, test files were committed, edited, added and deleted."""
    for folder in ("scripts", "tests/page", "tests/windows"):
        (tmp_path / folder).mkdir(parents=True)
    for script in ("stress", "changed-files"):
        shutil.copy(REPOSITORY / "scripts" / script, tmp_path / "scripts")
    (tmp_path / "scripts/tests").write_text(RECORDER)
    (tmp_path / "scripts/tests").chmod(0o755)
    page = tmp_path / "tests/page"
    for name in ("same", "committed", "edited", "deleted"):
        (page / f"test_{name}.py").write_text(name)
    git(tmp_path, "init", "--quiet")
    git(tmp_path, "add", ".")
    git(tmp_path, "commit", "--quiet", "--message", "Release")
    (page / "test_committed.py").write_text("changed")
    git(tmp_path, "commit", "--quiet", "--all", "--message", "Change")
    (page / "test_deleted.py").unlink()
    for name in ("test_edited", "test_new", "helper", "../windows/test_other"):
        (page / f"{name}.py").write_text("changed")
    return tmp_path


def start(checkout, **variables):
    return subprocess.Popen(
        ["scripts/stress", sys.executable, "HEAD~"],
        cwd=checkout,
        env={"PATH": os.environ["PATH"], **variables},
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
        text=True,
    )


def wait_until_calm(output):
    """Wait for the end of the busy process that the output names."""
    for pid in re.findall(r"busy process (\d+)", output)[:1]:
        wait_until(lambda pid=pid: not is_running(pid))


def is_running(pid):
    try:
        return "\nState:\tZ" not in Path(f"/proc/{pid}/status").read_text()
    except FileNotFoundError, ProcessLookupError:
        return False


def stress(checkout, **variables):
    """Return the exit status, and the arguments of each test run."""
    (checkout / "runs").touch()
    with start(checkout, **variables) as process:
        wait_until_calm(process.communicate()[0])
    runs = (checkout / "runs").read_text().replace("tests/page/", "")
    return process.returncode, runs.splitlines()


@pytest.mark.parametrize(
    ("variables", "runs"),
    [
        (
            {},
            [
                *["test_committed.py test_edited.py test_new.py"] * 10,
                "--slow-browser tests/page",
            ],
        ),
        (
            {"BASE": "HEAD", "TIMES": "1", "PART": "repeat"},
            ["test_edited.py test_new.py"],
        ),
        (
            {"FILES": "tests/page/test_a.py tests/unit", "TIMES": "1"},
            ["test_a.py tests/unit", "--slow-browser test_a.py"],
        ),
        ({"PART": "browser"}, ["--slow-browser tests/page"]),
    ],
)
def test_variables_select_the_runs(checkout, variables, runs):
    """The variables choose the part, the files and the number of rounds."""
    assert stress(checkout, **variables) == (0, runs)


def test_a_failed_round_is_the_last_one(checkout):
    """No later round can hide a failure."""
    status, runs = stress(checkout, FAILING_RUN="2")

    assert (status, len(runs)) == (1, 2)


@pytest.mark.parametrize("wrong", [{"BASE": "typo"}, {"TIMES": "0"}, {"PART": "typo"}])
def test_a_wrong_variable_does_not_pass_for_success(checkout, wrong):
    """Nothing runs, and the exit status says so."""
    assert stress(checkout, **wrong) == (2, [])


@pytest.mark.parametrize("ending", [signal.SIGTERM, signal.SIGKILL])
def test_the_busy_process_ends_with_the_script(checkout, ending):
    """However the script is ended, it leaves no core busy."""
    with start(checkout, WAITS="yes") as process:
        first_line = process.stdout.readline()
        assert "busy process" in first_line
        process.send_signal(ending)
        process.wait()

        wait_until_calm(first_line)
