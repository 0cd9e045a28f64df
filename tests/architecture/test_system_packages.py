"""Missing system packages are named or installed at once; tests skip without them."""

import re
import shutil
import subprocess
from pathlib import Path

import pytest

from tests.support.runs.requirements import require, system_packages

REPOSITORY = Path(__file__).parents[2]
REAL_PROGRAMS = (
    *("bash", "make", "env", "dirname", "grep", "sort", "tail", "find"),
    *("getconf", "ln", "mktemp", "rm", "true"),
)
# It enables and starts a service, as the scripts of Debian's packages do.
APT_GET = """
[ "$1" = install ] || exit 0
PATH=${3#DPkg::Path=}
PATH=${PATH%%:*}:${0%/*}
shift 6
echo "install $*" >> "$LOG"
ln -s new "$ETC/systemd/system/multi-user.target.wants/new.service"
ln -s new "$ETC/rc2.d/S01new"
invoke-rc.d new start && deb-systemd-invoke start new.service && exit "${APT_STATUS:-0}"
"""
FAKES = {
    "id": 'echo "$USER_ID"',
    "apt-get": APT_GET,
    "apt-cache": "echo postgresql-15-pgvector; echo postgresql-17-pgvector",
    "python3": '[ "$1" = -c ] || { echo "python3 $*" >> "$LOG"; exit 1; }',
} | dict.fromkeys(
    ["sudo", "invoke-rc.d", "deb-systemd-invoke", "update-rc.d"],
    'echo "${0##*/} $*" >> "$LOG"',
)
LACKING = ("ip", "nginx", "turnserver", "firefox-esr")
PACKAGES = "iproute2 postgresql-17-pgvector"
ENABLED = "etc/systemd/system/multi-user.target.wants"


@pytest.fixture
def machine(tmp_path):
    """Give a fresh checkout, and a PATH that lacks PostgreSQL and four programs."""
    for link in (tmp_path / ENABLED / "own.service", tmp_path / "etc/rc2.d/S01own"):
        link.parent.mkdir(parents=True)
        link.symlink_to("own")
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
    variables |= {"SBIN": "/nowhere", "DEBIAN_POSTGRESQL": "/nowhere", "ETC": "etc"}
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
    """That is no error, and nothing is installed, although sudo would work."""
    status, said, calls = run(machine, "scripts/system-packages")

    assert f"sudo scripts/debian {PACKAGES}\n" in said
    assert (status, said.count("sudo"), calls) == (0, 1, [])


@pytest.mark.parametrize(
    ("target", "further"),
    [
        ("test", ""),
        ("test-slow", " nginx coturn"),
        ("changed", " nginx coturn"),
        ("unit PYTEST=--variants", " nginx coturn firefox-esr"),
    ],
)
def test_make_names_them_before_it_installs_anything(machine, target, further):
    """A target names only its own. CI stops there; others go on, to create .venv."""
    command = f"scripts/debian iproute2{further} postgresql-17-pgvector\n"
    status, said, calls = run(machine, "make", *target.split(), CI="true")
    assert (status, command in said, calls) == (2, True, [])

    _, said, calls = run(machine, "make", *target.split())
    assert command in said
    assert calls == ["python3 -m venv --clear .venv"]


def test_what_all_tests_need_is_named_with_the_rest(machine):
    """Without Python or git there is nothing to go on with."""
    for name in ("python3", "git"):
        (machine / "bin" / name).unlink()

    status, said, _ = run(machine, "scripts/system-packages")

    assert status == 1
    assert f" python3 python3-venv git {PACKAGES}\n" in said


@pytest.mark.parametrize("apt_status", [0, 100])
def test_root_installs_them_and_leaves_the_services_as_they_were(machine, apt_status):
    """No new service is started or stays enabled, even if the installation fails."""
    status, _, calls = run(
        machine, "scripts/system-packages", user="0", APT_STATUS=str(apt_status)
    )

    assert status == apt_status
    assert calls == [f"install {PACKAGES}", "update-rc.d new disable"]
    assert [each.name for each in (machine / ENABLED).iterdir()] == ["own.service"]


def test_the_tests_start_without_nproc(machine):
    """The PATH lacks it, as on macOS."""
    _, _, (call,) = run(machine, "scripts/tests", "python3")

    assert re.search(r"--numprocesses [1-9]", call)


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
        require("zsh", "turnserver")

    assert raised.type is outcome
    assert "scripts/debian coturn" in str(raised.value)
    assert require("chromium-headless-shell") == str(machine / "bin/chromium")
