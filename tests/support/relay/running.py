"""Real relays: processes of their own, each with its own PostgreSQL server."""

import asyncio
import os
import re
import shutil
import signal
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, Final, Self
from urllib.parse import quote

from relay.server.relay_home import CODE_FILE, KEYS_FILE
from tests.support.daemons.daemons import PROGRAM, environment
from tests.support.daemons.forked_program import ForkedProcess, fork_program, run_forked
from tests.support.daemons.ports import lasting_port
from tests.support.relay.postgres import prepare_database, run_sql
from tests.support.replicas.replicas import scratch_folder

_STOP_SECONDS: Final = 20.0


@dataclass
class Relay:
    """One relay: a folder, and a process while it is between `start` and its end."""

    folder: Path
    process: ForkedProcess | None = None
    invitation: str = ""
    """Its address with the access code."""
    port: int = field(default_factory=lasting_port)
    """Where it listens, at every start."""

    @property
    def name(self) -> str:
        """Its address, which is its name in the roster."""
        return self.invitation.partition("#")[0]

    @property
    def pid(self) -> int:
        """Id of the running process."""
        assert self.process is not None
        return self.process.pid

    @property
    def log(self) -> str:
        """All that it wrote to its standard error, over all starts."""
        return self._log_path.read_text()

    @property
    def dsn(self) -> str:
        """The address of its database."""
        database = self.folder / "database"
        password = (database / "password").read_text()
        host = quote(str(database / "socket"), safe="")
        return f"postgresql://relay:{password}@/postgres?host={host}"

    @property
    def _log_path(self) -> Path:
        return self.folder.with_name(f"{self.folder.name}-log.txt")

    def start(self, *flags: str) -> Self:
        """Start the process and wait until it serves; on the same port as before."""
        with self._log_path.open("a") as log:
            command = (
                str(PROGRAM), "relay", "run", "--folder", str(self.folder),
                "--host", "127.0.0.1", "--port", str(self.port), *flags,
            )  # fmt: skip
            self.process = fork_program(command, environment(), log)
        for line in self.process.stdout:
            if found := re.search(r" at port (\d+)", line):
                self.port = int(found[1])
            if "relay add" in line:
                self.invitation = line.split()[-1]
                return self
        raise AssertionError(self.log)

    def another_process(self, name: str) -> Relay:
        """Return one more process of this relay; start it with `--dsn`."""
        folder = self.folder.with_name(name)
        folder.mkdir()
        for file in (KEYS_FILE, CODE_FILE):
            shutil.copy(self.folder / file, folder)
        return Relay(folder)

    def stop(self) -> None:
        """Ask it to end, and wait for that."""
        self._end(signal.SIGTERM)

    def kill(self) -> None:
        """End the process as a power cut would. Its database server ends by itself."""
        self._end(signal.SIGKILL)

    def kill_database(self) -> None:
        """Kill the server of its database; the relay goes on."""
        pid = (self.folder / "database" / "data" / "postmaster.pid").read_text()
        os.kill(int(pid.split()[0]), signal.SIGKILL)

    def run(self, *words: str) -> subprocess.CompletedProcess[str]:
        """Run `fractality relay …` for its folder."""
        command = PROGRAM, "relay", *words, "--folder", self.folder
        return run_forked(command, environment())

    def sql(self, *statements: str) -> Any:
        """Run statements in its database; return the last one's value."""
        return asyncio.run(run_sql(self.dsn, *statements))

    def _end(self, number: signal.Signals) -> None:
        process, self.process = self.process, None
        assert process is not None
        process.send_signal(number)
        process.wait(_STOP_SECONDS)
        process.stdout.close()


@contextmanager
def relays(count: int = 1, *flags: str) -> Iterator[list[Relay]]:
    """Run some relays with these options until the block ends."""
    with scratch_folder() as folder:
        folder.chmod(0o755)  # the database may run under another account
        found = [Relay(folder / f"relay-{number}") for number in range(count)]
        for each in found:
            prepare_database(each.folder)
        try:
            yield [each.start(*flags) for each in found]
        finally:
            for each in found:
                if each.process is not None:
                    each.stop()
