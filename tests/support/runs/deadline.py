"""A pytest plugin: tests that would begin after `--deadline` are skipped, and counted.

CI has a time limit, and its machines differ much in speed. A run that is killed at
that limit reports nothing, not even its failures.
"""

import time

import pytest


def pytest_addoption(parser):
    parser.addoption("--deadline", type=int, help="in seconds since 1970; see .ci/run")


@pytest.hookimpl(tryfirst=True)
def pytest_runtest_setup(item):
    deadline = item.config.getoption("deadline")
    if deadline is not None and time.time() > deadline:
        pytest.skip("NOT RUN: past the deadline; `make test-slow` runs all")
