"""Stops the daemons that run from the .deb, and restarts them after an upgrade.

The maintainer scripts run this file as root. It reads only /proc and its own state
file, never a user's files. `fractality` runs as the owner of each daemon, without
root's terminal. No user's daemon can make the package manager fail.
"""

import os
import re
import subprocess
import sys
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path
from typing import Final

import msgspec

_PROGRAM: Final = "/usr/bin/fractality"
_STATE: Final = Path("/run/fractality-upgrade.json")
"""The list of stopped daemons: the old version writes it, and the new one reads it."""
_UNIT: Final = "fractality.service"
_TIMEOUT_SECONDS: Final = 120
_RUN_COMMAND: Final = re.compile(
    r"[^\0]+\0(?:-P\0)?-m\0fractality\0(?:--home[=\0](?P<home>[^\0]+)\0)?"
    r"run\0(?P<options>.*)",
    re.DOTALL,
)
_SESSION_VARIABLE: Final = re.compile(
    r"HOME|USER|LOGNAME|LANG|LANGUAGE|TZ|DBUS_SESSION_BUS_ADDRESS|(WAYLAND_)?DISPLAY"
    r"|XAUTHORITY|HF_ENDPOINT|(FRACTALITY|LC|SSL_CERT|XDG)_\w+|(?i:\w+_proxy)"
)


class RunningDaemon(msgspec.Struct, frozen=True):
    """The account and the settings with which a daemon runs."""

    user: int
    group: int
    groups: list[int]
    environment: dict[str, str]
    has_options: bool
    is_system_service: bool

    def stop(self, *, is_removal: bool) -> None:
        if self.is_system_service:
            verb = ["disable", "--now"] if is_removal else ["stop"]
            subprocess.run(["systemctl", *verb, _UNIT], check=False)
            return
        if not self._run_as_owner(_PROGRAM, "quit"):
            self._warn("could not be stopped")
        if is_removal:
            self._run_as_owner(_PROGRAM, "service", "remove")

    def start(self) -> None:
        if self.is_system_service:
            subprocess.run(["systemctl", "start", _UNIT], check=False)
            return
        if self.has_options:
            self._warn("ran with command-line options, and must be started by hand")
            return
        command = [_PROGRAM, "open", "--start", "--no-browser"]
        # In the package manager's control group, the daemon would end with it.
        scope = ["systemd-run", "--user", "--scope"]
        if self._run_as_owner(*scope, "true"):
            command = scope + command
        if not self._run_as_owner(*command):
            self._warn("did not start again; its menu entry shows why")

    def _run_as_owner(self, *command: str) -> bool:
        try:
            subprocess.run(
                command,
                user=self.user,
                group=self.group,
                extra_groups=self.groups,
                env=self.environment | {"PATH": "/usr/local/bin:/usr/bin:/bin"},
                cwd="/",
                start_new_session=True,
                stdin=subprocess.DEVNULL,
                stdout=subprocess.DEVNULL,
                stderr=subprocess.DEVNULL,
                timeout=_TIMEOUT_SECONDS,
                check=True,
            )
        except OSError, subprocess.SubprocessError:
            return False
        return True

    def _warn(self, problem: str) -> None:
        print(f"Fractality of user {self.user} {problem}.", file=sys.stderr)


def _running() -> Iterator[RunningDaemon]:
    for process in Path("/proc").glob("[0-9]*"):
        with suppress(OSError, UnicodeError):
            # The descriptor stays with this process, even if its id is used again.
            descriptor = os.open(process, os.O_DIRECTORY)
            try:
                if daemon := _inspect(Path(f"/proc/self/fd/{descriptor}")):
                    yield daemon
            finally:
                os.close(descriptor)


def _inspect(process: Path) -> RunningDaemon | None:
    """Describe a process, if it is a daemon of this package outside any container."""
    if (process / "exe").readlink() != Path(sys.executable).resolve():
        return None
    command = _RUN_COMMAND.fullmatch((process / "cmdline").read_text("utf-8"))
    cgroups = (process / "cgroup").read_text("utf-8").splitlines()
    is_system_service = f"0::/system.slice/{_UNIT}" in cgroups
    is_here = (process / "ns/mnt").samefile("/proc/self/ns/mnt")
    if not command or not (is_here or is_system_service):
        return None
    entries = (process / "environ").read_text("utf-8", "replace").split("\0")
    environment = {
        name: value
        for name, _, value in (each.partition("=") for each in entries)
        if _SESSION_VARIABLE.fullmatch(name)
    }
    if home := command["home"] or environment.get("FRACTALITY_HOME"):
        path = (process / "cwd").readlink() / home
        environment["FRACTALITY_HOME"] = os.fsencode(path).decode()
    lines = (process / "status").read_bytes().split(b"\n")
    status = {name: values for name, *values in map(bytes.split, filter(None, lines))}
    return RunningDaemon(
        user=int(status[b"Uid:"][0]),
        group=int(status[b"Gid:"][0]),
        groups=[int(each) for each in status[b"Groups:"]],
        environment=environment,
        has_options=bool(command["options"]),
        is_system_service=is_system_service,
    )


def _stopped() -> list[RunningDaemon]:
    if not _STATE.exists():
        return []
    return msgspec.json.decode(_STATE.read_bytes(), type=list[RunningDaemon])


def main(action: str) -> None:
    """Stop the daemons for `upgrade` or `remove`, or `restart` the stopped ones."""
    stopped = _stopped()
    _STATE.unlink(missing_ok=True)
    if action == "restart":
        for daemon in stopped:
            daemon.start()
        return
    running = list(_running())
    if action == "upgrade":
        _STATE.touch(mode=0o600)
        _STATE.write_bytes(msgspec.json.encode(stopped + running))
    for daemon in running:
        daemon.stop(is_removal=action == "remove")


if __name__ == "__main__":
    main(sys.argv[1])
