"""Today's program and released ones, used only by their commands and their API."""

import json
import re
import subprocess
import sys
from contextlib import ExitStack, suppress
from dataclasses import dataclass
from pathlib import Path

import pytest

from tests.support.daemons.daemons import PROGRAM, Daemon, environment, wait_until
from tests.support.daemons.device_groups import peer_port, start, wait_in_step
from tests.support.daemons.forked_program import run_forked
from tests.support.relay.postgres import prepare_database
from tests.support.relay.running import Relay

REPOSITORY = Path(__file__).parents[2]
SECOND_RELEASE = "501b8976"
RELEASE_0_5 = "a8584339"
RELEASE_0_6 = "de7ff7c9"
RELEASE_0_7 = "d4277381"
RELEASE_0_8 = "0e3e74fa"
RELEASE_0_9 = "a583cb99"
RELEASE_0_10 = "dee49cae"
LAST_RELEASE = RELEASE_0_10
"""For what has to hold with any release. A test of one release's ways names it."""
RELEASES = {
    SECOND_RELEASE: None,
    "179f0aa1": "0.2.0",
    "2a6fb3dd": "0.3.0",
    "badd9df9": "0.4.0",
    RELEASE_0_5: "0.5.0",
    RELEASE_0_6: "0.6.0",
    RELEASE_0_7: "0.7.0",
    RELEASE_0_8: "0.8.0",
    RELEASE_0_9: "0.9.0",
    RELEASE_0_10: "0.10.0",
}
"""Those whose fixtures have today's layout, and their versions."""
MODEL = Path(sys.prefix, "share", "fractality", "models", "english")
WITH_MODEL = {"FRACTALITY_EMBEDDINGS": "true", "FRACTALITY_MODEL": str(MODEL)}


@dataclass(frozen=True)
class Program:
    """An installed `fractality`."""

    command: tuple[str, ...]

    def run(self, home, *arguments, typed="", check=True):
        command = [*self.command, "--home", str(home), *map(str, arguments)]
        if self == TODAY:
            done = run_forked(command, environment(), typed)
        else:
            done = subprocess.run(
                command,
                input=typed,
                env=environment(),
                capture_output=True,
                text=True,
                check=False,
                timeout=120,
            )
        assert not check or done.returncode == 0, done.stdout + done.stderr
        return done

    def init(self, home):
        """Make a new person; return the 24 words."""
        made = self.run(home, "--json", "init", "--name", home.name, "--key-file")
        return json.loads(made.stdout)["words"]

    def join(self, inviter, home, *flags, check=True):
        code = ask(inviter, "POST", "/v1/pairing", {})["code"]
        place = "--at", f"127.0.0.1:{peer_port(inviter)}", "--name", home.name
        return self.run(home, "join", code, *place, "--key-file", *flags, check=check)

    def serve(self, ending: ExitStack, home, **variables):
        """Start a daemon that lives at most as long as `ending`."""
        daemon = Daemon(
            home,
            variables=environment(**variables),
            program=self.command,
            is_forked=self == TODAY,
        )
        ending.callback(lambda: daemon.process and daemon.kill())
        return start(daemon)

    def relay(self, ending: ExitStack, folder, *flags):
        """Start a relay that lives at most as long as `ending`."""
        if not folder.exists():
            folder.parent.chmod(0o755)  # the database may run under another account
            prepare_database(folder)
        relay = ProgramRelay(folder, command=self.command)
        ending.callback(lambda: relay.process and relay.stop())
        return relay.start(*flags)


@dataclass
class ProgramRelay(Relay):
    """A relay of any program."""

    command: tuple[str, ...] = ()

    def start(self, *flags):
        if self.command == TODAY.command:
            return super().start(*flags)
        place = "--folder", str(self.folder), "--host", "127.0.0.1"
        with self._log_path.open("a") as log:
            self.process = subprocess.Popen(
                [*self.command, "relay", "run", *place, f"--port={self.port}", *flags],
                stdin=subprocess.DEVNULL,
                stdout=subprocess.PIPE,
                stderr=log,
                env=environment(),
                text=True,
            )
        for line in self.process.stdout:
            with suppress(TypeError):
                self.port = int(re.search(r" at port (\d+)", line)[1])
            if "relay add" in line:
                self.invitation = line.split()[-1]
                return self
        raise AssertionError(self.log)


TODAY = Program((str(PROGRAM),))


def released(commit):
    """Return the program of a release, which `scripts/release` has installed."""
    program = REPOSITORY / ".venv" / "releases" / commit / "bin" / "fractality"
    assert program.exists(), f"Install it: scripts/release .venv/bin/python {commit}"
    return Program((str(program),))


def releases_since(commit):
    """Return a release and all later ones."""
    return [*RELEASES][[*RELEASES].index(commit) :]


def as_cases(commits, *, in_ci):
    """Return releases as parameters of a test; those not `in_ci` are variants."""
    return [
        pytest.param(each, marks=() if each in in_ci else pytest.mark.variant)
        for each in commits
    ]


def oldest_in_ci(commit):
    """Return a release and all later ones as parameters; the later ones are variants.

    The fixture of the oldest release goes through the most migrations.
    """
    return as_cases(releases_since(commit), in_ci={commit})


def ask(daemon, method, path, document=None, **more):
    """Return the answer to a request that has to succeed."""
    answer = daemon.api.request(method, path, document, **more)
    assert answer.status < 300, answer
    is_json = "json" in answer.headers.get("content-type", "")
    return answer.document if is_json else answer.content


def write(daemon, key, text):
    """Replace the text of a node."""
    ask(daemon, "PUT", f"/v1/nodes/{key}/body", content=text.encode())


def read(daemon, key):
    """Return the text of a node, None if there is no such node."""
    answer = daemon.api.request("GET", f"/v1/nodes/{key}/body")
    return answer.content.decode() if answer.status == 200 else None


def keep(daemon, root):
    """Add a notes folder."""
    root.mkdir(exist_ok=True)
    ask(daemon, "POST", "/v1/notes-folders", {"path": str(root), "source": "notes"})


def rest(*daemons):
    """Return when the daemons and their notes folders are in sync."""

    def are_idle():
        return all(
            e["in_step"]
            for d in daemons
            for e in d.api.get("/v1/notes-folders")["items"]
        )

    for _ in range(2):  # a folder may answer what has come
        wait_until(are_idle)
        wait_in_step(*daemons)
