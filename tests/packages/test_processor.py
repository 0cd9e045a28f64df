"""A processor that cannot run numpy is named before it ends the program."""

import os
import subprocess
import sys

import pytest

from tests.support.runs.requirements import require


@pytest.mark.skipif(
    sys.platform != "linux" or os.uname().machine != "x86_64", reason="emulates x86-64"
)
@pytest.mark.parametrize(("cpu", "is_refused"), [("kvm64", True), ("Nehalem", False)])
def test_the_command_needs_x86_64_v2(cpu, is_refused) -> None:
    """Nehalem is the oldest processor that has it."""
    emulated = require("qemu-x86_64-static"), "-cpu", cpu, sys.executable
    command = [*emulated, "-m", "fractality", "--version"]

    done = subprocess.run(command, capture_output=True, text=True, check=False)

    assert (done.returncode, "'host'" in done.stderr) == (is_refused, is_refused)
