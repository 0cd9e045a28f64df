"""`scripts/tests` with the project's plugins, on small samples of tests."""

import os
import re
import subprocess
import sys
import time
from pathlib import Path

import pytest

REPOSITORY = Path(__file__).parents[2]
PLUGINS = "cpu_times", "deadline", "seeds", "variants"
FAILS_ONCE = """
from pathlib import Path

def test_sample():
    is_second_run = Path("ran").exists()
    Path("ran").touch()
    assert is_second_run
"""
WITH_VARIANT = """
import pytest

@pytest.mark.parametrize("size", [1, pytest.param(2, marks=pytest.mark.variant)])
def test_sample(size): pass
"""
WITH_SEEDS = """
import pytest

@pytest.mark.parametrize("seed", [*range(9), 7, 222])
def test_sample(seed): pass
"""
BUSY_GRANDCHILD = """
import subprocess, sys

def test_sample():
    busy = "import time\\nwhile time.process_time() < 1: pass"
    subprocess.run(["sh", "-c", '"$0" -c "$1"; true', sys.executable, busy], check=True)
"""


def run(folder, *options, **files):
    (folder / "pytest.ini").write_text(
        "[pytest]\nmarkers =\n variant\n before_release\n"
    )
    for name, text in files.items():
        (folder / f"{name}.py").write_text(text)
    plugins = "-pxdist.plugin", *(f"-ptests.support.runs.{each}" for each in PLUGINS)
    return subprocess.run(
        [REPOSITORY / "scripts/tests", sys.executable, *plugins, *options],
        cwd=folder,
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


def test_no_test_gets_a_second_try(tmp_path):
    """A test that would pass the next time fails the run."""
    ran = run(tmp_path, test_once=FAILS_ONCE)

    assert (ran.returncode, "1 failed" in ran.stdout) == (1, True), ran


@pytest.mark.parametrize(("seconds", "said"), [(-1, "NOT RUN"), (3600, "1 failed")])
def test_no_test_begins_after_the_deadline(tmp_path, seconds, said):
    """The run says so. Before it, a failure counts as ever."""
    deadline = str(int(time.time()) + seconds)

    ran = run(tmp_path, "-rs", "--deadline", deadline, test_once=FAILS_ONCE)

    assert (ran.returncode, said in ran.stdout) == (int(seconds > 0), True), ran


@pytest.mark.parametrize(
    ("options", "seeds"), [((), [0, 1, 2, 7, 222]), (("--variants",), [*range(9), 222])]
)
def test_extra_seeds_run_on_request(tmp_path, options, seeds):
    """The first seeds always run, and so do those that once failed."""
    printed = run(tmp_path, "-rp", *options, test_seeds=WITH_SEEDS).stdout

    assert [*map(int, re.findall(r"PASSED .*\[(\d+)\]", printed))] == seeds


def test_a_test_that_has_only_variants_is_refused(tmp_path):
    """CI would never run it."""
    ran = run(tmp_path, test_sizes=WITH_VARIANT.replace("[1, ", "["))

    assert ran.returncode != 0
    assert "All cases of test_sample are variants." in ran.stdout


@pytest.mark.parametrize(
    ("options", "said"), [((), "no tests ran"), (("--variants",), "1 passed")]
)
def test_a_test_for_releases_runs_only_with_variants(tmp_path, options, said):
    """It needs no case in CI."""
    long = "import pytest\n@pytest.mark.before_release\ndef test_sample(): pass\n"

    assert said in run(tmp_path, *options, test_long=long).stdout


def test_the_cpu_time_of_a_file_includes_its_child_processes(tmp_path):
    """It is not charged to the next file."""
    files = {"test_busy": BUSY_GRANDCHILD, "test_idle": WITH_VARIANT}

    printed = run(tmp_path, "--cpu-times=5", **files).stdout

    rows = re.findall(r"^ *([\d.]+)  (test_\w+)\.py$", printed, re.MULTILINE)
    assert [name for _, name in rows] == ["test_busy", "test_idle"], printed
    assert float(rows[0][0]) >= 0.9
