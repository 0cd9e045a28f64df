"""The real program for Windows, under Wine, driven from Linux: see scripts/windows."""

import json
import os
import socket
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Any, Final, Self

from tests.support.daemons.daemons import STOP_SECONDS, Daemon, environment

WINE: Final = Path(__file__).parents[3] / "scripts" / "wine"
ENGLISH: Final = Path(sys.prefix, "share", "fractality", "models", "english")
_COMMAND_SECONDS: Final = 200
_COMMAND: Final = {"WINE_PROGRAM": "Scripts/fractality.exe"}


def on_windows(path: Path) -> str:
    """Return a path of this machine as programs under Wine name it."""
    return f"Z:{path}".replace("/", "\\")


def wine_environment(**more: str) -> dict[str, str]:
    """Return an environment for Wine; there Python does not assume UTF-8."""
    names = [name for _, name in socket.if_nameindex()]
    assert names == ["lo"], "These tests need a network of their own: make windows"
    return environment(WINEPREFIX=os.environ["WINEPREFIX"], **more)


def run_wine(
    *arguments: str, input: str = "", **variables: str
) -> subprocess.CompletedProcess[bytes]:
    """Run Python for Windows, or the `WINE_PROGRAM`, to its end."""
    return subprocess.run(
        [WINE, *arguments],
        env=wine_environment(**variables),
        **({"input": input.encode()} if input else {"stdin": subprocess.DEVNULL}),
        capture_output=True,
        check=False,
        timeout=_COMMAND_SECONDS,
    )


def python(code: str, *arguments: str) -> str:
    """Run code in Python for Windows, and return what it prints."""
    ran = run_wine("-c", code, *arguments)
    assert ran.returncode == 0, ran.stderr
    return ran.stdout.decode().strip()


@dataclass
class WindowsDaemon(Daemon):
    """A daemon and the commands of its home, all by `fractality.exe`."""

    def ran(
        self, *arguments: str | Path, input: str = "", **more: str
    ) -> subprocess.CompletedProcess[bytes]:
        """Run a command, which may fail."""
        words = [on_windows(x) if isinstance(x, Path) else x for x in arguments]
        home = ("--home", on_windows(self.home))
        return run_wine(
            *home, *words, input=input, **_COMMAND, **self._settings, **more
        )

    def say(self, *arguments: str | Path, input: str = "", **more: str) -> str:
        """Run a command that must succeed, and return what it prints."""
        ran = self.ran(*arguments, input=input, **more)
        assert ran.returncode == 0, (ran.stdout + ran.stderr).decode()
        return ran.stdout.decode()

    def json(self, *arguments: str | Path, input: str = "") -> Any:
        """Do the same with `--json`, and decode the answer."""
        return json.loads(self.say("--json", *arguments, input=input))

    def with_meaning(self) -> Self:
        """Let it use the real model."""
        more = {
            "FRACTALITY_EMBEDDINGS": "true",
            "FRACTALITY_MODEL": on_windows(ENGLISH),
        }
        self.variables = {**self.variables, **more}
        return self

    @property
    def _settings(self) -> dict[str, str]:
        ours = (name for name in self.variables if name.startswith("FRACTALITY_"))
        return {name: self.variables[name] for name in ours}

    def spawn(self, *flags: str) -> subprocess.Popen[str]:
        """Start `fractality run`. Python needs a pipe, so `cat` writes the log."""
        command = [WINE, "--home", on_windows(self.home), "run", "--port", "0", *flags]
        logging = 'exec "$@" 2> >(exec cat >> "$0")'
        self._log_path.touch()
        return subprocess.Popen(
            ["bash", "-c", logging, self._log_path, *command],
            env=wine_environment(**_COMMAND, **self._settings),
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            encoding="utf-8",
        )

    def stop(self) -> int:
        """Ask the daemon to end, as `service remove` does; return its exit status."""
        return self._ended_by("platform.ask_to_stop(pid)")

    def kill(self) -> None:
        """End it as the task manager does."""
        self._ended_by("os.kill(pid, 9)")

    def _ended_by(self, call: str) -> int:
        process, self.process = self.process, None
        pid = json.loads((self.home / "run.json").read_bytes())["pid"]
        python(f"import os; from fractality_client import platform; pid={pid}; {call}")
        with process.stdout:
            return process.wait(STOP_SECONDS)


@contextmanager
def ended(*daemons: Daemon) -> Iterator[None]:
    """Kill those of some daemons that run at the end of the block."""
    try:
        yield
    finally:
        for each in daemons:
            if each.process is not None:
                each.kill()
