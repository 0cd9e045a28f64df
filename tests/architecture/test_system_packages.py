"""Missing system packages are named or installed at once; tests skip without them."""

import shutil
import subprocess
from pathlib import Path

import pytest

from tests.support.runs.requirements import require, system_packages

REPOSITORY = Path(__file__).parents[2]
REAL_PROGRAMS = ("bash", "make", "env", "dirname", "grep", "sort", "tail", "find")
FAKES = {
    "id": 'echo "$USER_ID"',
    "apt-get": 'echo "apt-get $*" >> "$LOG"',
    "apt-cache": "echo postgresql-15-pgvector; echo postgresql-17-pgvector",
    "python3": '[ "$1" = -c ] || { echo "python3 $*" >> "$LOG"; exit 1; }',
}
LACKING = ("nginx", "zsh", "turnserver")
PACKAGES = "nginx zsh coturn postgresql-17-pgvector"


@pytest.fixture
def machine(tmp_path):
    """Give a fresh checkout, and a PATH that lacks PostgreSQL and three programs."""
    shutil.copytree(REPOSITORY / "scripts", tmp_path / "scripts")
    shutil.copy(REPOSITORY / "Makefile", tmp_path)
    programs = tmp_path / "bin"
    programs.mkdir()
    for name in REAL_PROGRAMS:
        (programs / name).symlink_to(shutil.which(name))
    others = {each[-1] for each in system_packages()} - {*LACKING, *REAL_PROGRAMS}
    for name, script in (dict.fromkeys([*others, "node", "npm"], "") | FAKES).items():
        (programs / name).write_text(f"#!/bin/sh\n{script}\n")
        (programs / name).chmod(0o755)
    return tmp_path


def run(machine, *command, user="1000", **variables):
    """Return the exit status, the output, and the calls that install something."""
    log = machine / "log"
    log.write_text("")
    variables |= {"SBIN": "/nowhere", "DEBIAN_POSTGRESQL": "/nowhere"}
    done = subprocess.run(
        command,
        cwd=machine,
        env={"PATH": str(machine / "bin"), "LOG": log, "USER_ID": user} | variables,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
        check=False,
    )
    return done.returncode, done.stdout, log.read_text().splitlines()


def test_without_root_one_command_names_them_all(machine):
    """That is no error, and nothing is installed."""
    status, said, calls = run(machine, "scripts/system-packages")

    assert f"sudo apt-get install --no-install-recommends {PACKAGES}\n" in said
    assert (status, said.count("apt-get"), calls) == (0, 1, [])


@pytest.mark.parametrize("target", ["test", "test-slow", "unit"])
def test_make_names_them_before_it_installs_anything(machine, target):
    """In CI it stops there. Otherwise it goes on, to the creation of .venv."""
    status, said, calls = run(machine, "make", target, CI="true")
    assert (status, PACKAGES in said, calls) == (2, True, [])

    _, said, calls = run(machine, "make", target)
    assert PACKAGES in said
    assert calls == ["python3 -m venv --clear .venv"]


def test_what_all_tests_need_is_named_with_the_rest(machine):
    """Without Python or git there is nothing to go on with."""
    for name in ("python3", "git"):
        (machine / "bin" / name).unlink()

    status, said, _ = run(machine, "scripts/system-packages")

    assert status == 1
    assert f" python3 python3-venv git {PACKAGES}\n" in said


def test_root_installs_them_in_one_go(machine):
    """Also in CI."""
    status, _, calls = run(machine, "scripts/system-packages", user="0", CI="true")

    assert status == 0
    assert calls == [
        "apt-get update --quiet=2",
        f"apt-get install --yes --no-install-recommends {PACKAGES}",
    ]


@pytest.mark.parametrize(
    ("ci", "outcome"), [("", pytest.skip.Exception), ("true", pytest.fail.Exception)]
)
def test_a_test_without_its_program_is_skipped_but_not_in_ci(
    machine, monkeypatch, ci, outcome
):
    """The reason names the package. An alternative program will do."""
    for name, value in (("PATH", machine / "bin"), ("SBIN", "/nowhere"), ("CI", ci)):
        monkeypatch.setenv(name, str(value))

    with pytest.raises((pytest.skip.Exception, pytest.fail.Exception)) as raised:
        require("ip", "turnserver")

    assert raised.type is outcome
    assert "the Debian package coturn" in str(raised.value)
    assert require("chromium-headless-shell") == str(machine / "bin/chromium")
