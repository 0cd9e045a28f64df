"""Gives each test a computer that has just booted. `make systemd` runs these tests."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.systemd.computer import Shell, booted


@pytest.fixture
def root(tmp_path: Path) -> Iterator[Shell]:
    with booted(tmp_path) as shell:
        yield shell


@pytest.fixture
def ada(root: Shell) -> Shell:
    return root.log_in()
