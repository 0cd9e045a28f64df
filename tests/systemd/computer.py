"""A computer with a real systemd, in namespaces of its own: see the script `boot`."""

import json
import subprocess
import sys
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from shutil import which
from tempfile import mkdtemp
from typing import Final

NAMESPACES: Final = ("--mount", "--pid", "--cgroup", "--net", "--ipc", "--uts")
VARIABLES: Final = {"PATH": "/usr/local/bin:/usr/sbin:/usr/bin", "LANG": "C.UTF-8"}
PYTHON: Final = which("python{}.{}".format(*sys.version_info), path=VARIABLES["PATH"])
"""The system's own: the account of a service cannot read one in somebody's home."""


@dataclass(frozen=True, slots=True)
class Shell:
    """Where root, or a person who is logged in, types commands."""

    pid: int
    account: str = "root"

    def attempt(self, line: str) -> tuple[int, str]:
        """Return the exit status and all output of a line for bash."""
        inside = ["nsenter", f"--target={self.pid}", *NAMESPACES, "--root", "--wd"]
        session = "cd; export XDG_RUNTIME_DIR=/run/user/$UID COLUMNS=500"
        if self.account != "root":
            session += " DBUS_SESSION_BUS_ADDRESS=unix:path=/run/user/$UID/bus"
        ids = [f"--reuid={self.account}", f"--regid={self.account}", "--init-groups"]
        shell = ["bash", "-eo", "pipefail", "-c", f"{session} LANG=C.UTF-8\n{line}"]
        ended = subprocess.run(
            [*inside, "setpriv", *ids, "--reset-env", *shell],
            env=VARIABLES,
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
            timeout=200,
            check=False,
        )
        return ended.returncode, ended.stdout.strip()

    def __call__(self, line: str) -> str:
        """Return the output of a line that has to succeed."""
        status, said = self.attempt(line)
        assert status == 0, f"{line}\n{said}"
        return said

    def json(self, line: str):
        return json.loads(self(f"{line} --json"))

    def until(self, line: str, expected: str = "") -> str:
        """Repeat a line until it succeeds and says what is expected."""
        deadline = time.monotonic() + 60
        while (ended := self.attempt(line))[0] != 0 or expected not in ended[1]:
            assert time.monotonic() < deadline, f"{line}\n{ended}"
            time.sleep(0.3)
        return ended[1]

    def log_in(self, account: str = "ada") -> Shell:
        """Start the manager of an account, as the docs advise; return its shell."""
        self(f"loginctl enable-linger {account}")
        shell = Shell(self.pid, account)
        shell.until("systemctl --user is-active default.target")
        return shell


@contextmanager
def booted(scratch: Path, report: Callable[[str], None] = print) -> Iterator[Shell]:
    """Yield root's shell; at the end the journal is reported, and nothing is left."""
    assert PYTHON, ".venv needs the version of the system's Python"
    python = str(Path(PYTHON).resolve())
    boot = [str(Path(__file__).with_name("boot")), str(scratch), python, sys.prefix]
    unshare = ["unshare", *NAMESPACES, "--fork", "--kill-child", *boot]
    with _control_group() as group:
        joining = f'echo $$ > {group}/cgroup.procs && exec "$@"'
        with subprocess.Popen(
            ["sh", "-c", joining, "sh", *unshare],
            env=VARIABLES,
            stdin=subprocess.DEVNULL,
        ) as process:
            try:
                root = Shell(_first_process(process, group))
                root.until("systemctl is-active multi-user.target")
                try:
                    yield root
                finally:
                    report(root.attempt("journalctl --no-pager --lines 150")[1])
            finally:
                process.kill()


def _first_process(process: subprocess.Popen[bytes], group: Path) -> int:
    """Wait until systemd runs, and return its id."""
    while not (group / "init.scope").exists():
        assert process.poll() is None, "the computer did not boot"
        time.sleep(0.05)
    children = ["pgrep", "--parent", str(process.pid)]
    return int(subprocess.check_output(children))


@contextmanager
def _control_group() -> Iterator[Path]:
    """Yield a new cgroup, so that systemd sees none of this machine's processes."""
    find = ["findmnt", "--types=cgroup2", "--first-only", "-no", "TARGET"]
    top = subprocess.check_output(find, text=True).strip()
    group = Path(mkdtemp(prefix="fractality-test-", dir=top))
    group.chmod(0o755)
    try:
        yield group
    finally:
        while "populated 1" in (group / "cgroup.events").read_text():
            time.sleep(0.05)
        for folder in sorted(group.glob("**/"), reverse=True):
            folder.rmdir()
