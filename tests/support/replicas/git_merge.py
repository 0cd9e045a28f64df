"""`git merge-file`, the oracle of merges."""

import os
import subprocess
import sys
from tempfile import TemporaryFile

import pytest

from crdt.merging.merge_check import doubtful_lines


def git_merge(base: str, one: str, two: str) -> str | None:
    """Return what git merges, None if it has a conflict."""
    if sys.platform != "linux":
        pytest.skip("needs git, and the /proc of Linux")
    with TemporaryFile() as first, TemporaryFile() as common, TemporaryFile() as second:
        files = [each.fileno() for each in (first, common, second)]
        for file, text in zip(files, (one, base, two), strict=True):
            os.write(file, text.encode())
        done = subprocess.run(
            ["git", "merge-file", "-p", *(f"/proc/self/fd/{each}" for each in files)],
            pass_fds=files,
            env={"PATH": os.environ["PATH"], "GIT_CONFIG_NOSYSTEM": "1"},
            cwd="/",
            capture_output=True,
            check=False,
        )
    assert 0 <= done.returncode < 128, done.stderr
    return None if done.returncode else done.stdout.decode()


def undoubted_git_merge(base: str, one: str, two: str) -> str | None:
    """Do the same, but return None also if a line of the result is doubtful."""
    merged = git_merge(base, one, two)
    return None if merged is None or doubtful_lines(base, one, two, merged) else merged
