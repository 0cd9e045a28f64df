"""If the source of a folder is not clear, a person is asked and a script is told."""

import os
import subprocess
from pathlib import Path

import pytest

from tests.support.daemons.daemons import PROGRAM, environment, serving, wait_until
from tests.support.daemons.device_groups import QUIET


@pytest.mark.posix("a terminal")
@pytest.mark.parametrize("command", ["import", "folder add"])
def test_nothing_changes_until_the_person_has_answered(command, tmp_path: Path) -> None:
    """Both folders have the greeting of their program, and one note of their own."""
    for name in ("diary", "work"):
        (tmp_path / name).mkdir()
        (tmp_path / name / "Welcome.md").write_text("This vault is new.\n")
        (tmp_path / name / "todo.md").write_text(f"Only for {name}.\n")
    with serving(tmp_path / "home", *QUIET) as daemon:
        program = [PROGRAM, "--home", daemon.home]
        how = {
            "env": environment(),
            "stdout": subprocess.PIPE,
            "stderr": subprocess.STDOUT,
        }
        subprocess.run([*program, "import", tmp_path / "diary"], check=True, **how)
        before, asked = (
            daemon.api.export(),
            [*program, *command.split(), tmp_path / "work"],
        )

        # An import by a script would go on, as a source of its own.
        trial, status = (["--dry-run"], 0) if command == "import" else ([], 4)
        script = subprocess.run(
            [*asked, *trial], stdin=subprocess.DEVNULL, check=False, **how
        )

        assert (script.returncode, daemon.api.export()) == (status, before)
        assert (b"resembles 'diary'" if trial else b"--source 'work'") in script.stdout
        typing, terminal = os.openpty()
        with subprocess.Popen(asked, stdin=terminal, **how) as process:
            printed = b""
            while b"Enter a number" not in printed:
                printed += (more := process.stdout.read1())
                assert more, printed
            os.write(typing, b"2\n")
            process.stdout.read()
        os.close(typing)
        os.close(terminal)

        assert process.returncode == 0
        assert b"2  Keep it separate" in printed
        wait_until(lambda: b"Only for work." in daemon.api.export())
        assert b'"body":"Only for diary.\\n"' in daemon.api.export()
