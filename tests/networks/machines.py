"""The machines of the lab: each is a network namespace with real processes in it."""

import http.client
import os
import subprocess
from collections.abc import Mapping
from contextlib import AbstractContextManager, ExitStack
from dataclasses import dataclass
from pathlib import Path
from typing import Any, Final, Self

from tests.support.daemons.daemons import PROGRAM, Api, Daemon
from tests.support.daemons.forked_program import run_forked
from tests.support.daemons.namespaces import inside, new_namespace

PEER_PORT: Final = 7374
TOOLS_PATH: Final = f"{os.environ['PATH']}:/usr/sbin:/sbin"


class Machine:
    """A computer that has only loopback until it is plugged in."""

    def __init__(self, name: str, cleanup: ExitStack) -> None:
        self.name = name
        self.cleanup = cleanup
        self.namespace = new_namespace()
        cleanup.callback(os.close, self.namespace)
        self.set("ipv6/conf/default/accept_dad", 0)  # else a new address waits a second
        self.ip("link set lo up")

    @property
    def path(self) -> str:
        """How `ip` names the namespace."""
        return f"/proc/{os.getpid()}/fd/{self.namespace}"

    def inside(self) -> AbstractContextManager[None]:
        """Let this thread make its sockets and processes on this machine."""
        return inside(self.namespace)

    def run(self, *command: str, input: str = "") -> str:
        """Run a tool and return what it printed; fail if it does."""
        with self.inside():
            ran = subprocess.run(
                command,
                input=input,
                env={"PATH": TOOLS_PATH},
                capture_output=True,
                text=True,
                check=False,
            )
        assert ran.returncode == 0, ran
        return ran.stdout

    def spawn(self, *command: str, log: Path) -> subprocess.Popen[bytes]:
        """Start a server, which ends with the lab at the latest."""
        with self.inside(), log.open("a") as said:
            process = subprocess.Popen(
                command,
                stdin=subprocess.DEVNULL,
                stdout=said,
                stderr=said,
                env={"PATH": TOOLS_PATH},
            )
        self.cleanup.callback(process.wait)
        self.cleanup.callback(process.kill)
        return process

    def ip(self, *lines: str) -> str:
        """Run commands of `ip`."""
        return self.run("ip", "-batch", "-", input="\n".join(lines))

    def nft(self, rules: str) -> str:
        """Run commands of `nft`."""
        return self.run("nft", "-f", "-", input=rules)

    def set(self, setting: str, value: int) -> None:
        """Change a setting of the network, as `sysctl` does."""
        with self.inside():
            Path("/proc/sys/net", setting).write_text(str(value))

    def block_udp(self) -> None:
        """Let no UDP in or out, as the network of a hotel may."""
        self.nft("""table inet no_udp {
            chain before { type filter hook prerouting priority -300
                iifname != "lo" meta l4proto udp drop; }
        }""")

    def allow_udp(self) -> None:
        """Undo `block_udp`."""
        self.nft("delete table inet no_udp")


@dataclass(frozen=True, slots=True)
class MachineApi(Api):
    """The API of a daemon, on the loopback of its machine."""

    machine: Machine

    def connect(self) -> http.client.HTTPConnection:
        connection = Api.connect(self)
        with self.machine.inside():
            connection.connect()
        return connection


@dataclass(frozen=True, slots=True)
class Said:
    """How a command ended."""

    status: int
    text: str
    """Its output and then its errors, with single spaces between all words."""


@dataclass(kw_only=True)
class Device(Daemon):
    """A daemon with default settings on a machine of the lab."""

    machine: Machine

    def spawn(self, *flags: str) -> Any:
        with self.machine.inside():
            return super().spawn(*flags)

    def start(self, *flags: str) -> Self:
        super().start(*flags)
        self.api = MachineApi(self.api.port, self.api.token, self.machine)
        return self

    def attempt(
        self, *words: str, typed: str = "", variables: Mapping[str, str] | None = None
    ) -> Said:
        """Run a command of `fractality` with this home, whatever comes of it."""
        command = (str(PROGRAM), "--home", str(self.home), *words)
        given = {**self.variables, "COLUMNS": "500", **(variables or {})}
        with self.machine.inside():
            done = run_forked(command, given, typed)
        return Said(done.returncode, " ".join(f"{done.stdout} {done.stderr}".split()))

    def command(self, *words: str, typed: str = "") -> str:
        """Run a command that has to succeed; return what it said."""
        said = self.attempt(*words, typed=typed)
        assert said.status == 0, said.text
        return said.text
