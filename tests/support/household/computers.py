"""The computers of a simulated household: daemons, each with a vault."""

import json
import os
import time
from contextlib import suppress
from fnmatch import fnmatchcase
from http.client import HTTPException

from daemon.notes.folders.note_paths import STATUS_NOTE
from tests.compat.programs import TODAY, ask
from tests.support.daemons import later
from tests.support.daemons.command_line import CommandLine
from tests.support.daemons.daemons import environment
from tests.support.daemons.device_groups import peer_port, start
from tests.support.daemons.spaces import in_space
from tests.support.household.notes import is_secret

IGNORE_FILE = ".fractalityignore"
MARKER = ".fractality-space"


class Computer:
    """`name` is that of its person, with a digit."""

    def __init__(self, folder, name, daemon_class, days_ahead):
        self.name, self.person = name, name[:-1]
        self.daemon = daemon_class(
            folder / name,
            variables=environment(**{later.DAYS: str(days_ahead)}),
            program=later.PROGRAM if days_ahead else TODAY.command,
            is_forked=True,
        )
        self.vault = folder / f"{name}-files" / "notes"
        self.vault.mkdir(parents=True)
        self.is_apart = self.is_full = self.is_revoked = False
        self.is_resuming = False
        """Whether its home was restored, or its vault moved, since the last rest."""
        self.returns = 0
        """How often it has come back from being off or apart."""
        self.backup_knows_other = self.backup_knows_sharing = self.has_ignored = False
        self.backup_is_paused = False
        self.loaded, self.committed = {}, {}
        """The texts that its editor has, and those of its last commit in git."""
        self.left_out = set()
        """The secret notes that it was told to ignore."""

    @property
    def is_on(self):
        return self.daemon.process is not None

    @property
    def address(self):
        return f"127.0.0.1:{peer_port(self.daemon)}"

    def run(self, *words, typed="", check=True):
        """Run a command, and return its exit status."""
        done = CommandLine(self.daemon.home).run(*map(str, words), input=typed)
        assert not check or done.exit_code == 0, done.output
        return done.exit_code

    def initialise(self):
        """Make a new person, and return their recovery phrase."""
        words = "init", "--name", self.name, "--key-file"
        return CommandLine(self.daemon.home).json(*words)["words"]

    def join(self, other, name, *flags):
        """Pair it with another computer, and start it."""
        code = ask(other.daemon, "POST", "/v1/pairing", {})["code"]
        self.run("join", code, "--at", other.address, "--name", name, *flags)
        self.turn_on()

    def ask(self, method, path, document=None, space=None):
        api = in_space(self.daemon, space) if space else self.daemon.api
        return api.request(method, path, document)

    def items(self, path, space=None):
        answer = self.ask("GET", path, space=space)
        return answer.document["items"] if answer.status == 200 else []

    def spaces(self):
        """Return the ids of its shared spaces."""
        return [each["id"] for each in self.items("/v1/spaces") if not each["personal"]]

    def conflicts(self):
        return [
            each | {"space": space}
            for space in (None, *self.spaces())
            for each in self.items("/v1/conflicts", space)
        ]

    def digests(self):
        spaces = (None, *self.spaces()) if self.is_on else ()
        answers = (self.ask("GET", "/v1/status", space=each) for each in spaces)
        return [e.document["spaces"][0]["digest"] for e in answers if e.status == 200]

    def files(self):
        """Return the texts in its vault, attachments included, by path."""
        found, start = {}, len(f"{self.vault}/")
        for parent, _, names in os.walk(self.vault):
            for path in (f"{parent}/{e}" for e in names if not e.startswith(".")):
                with suppress(FileNotFoundError), open(path, "rb") as file:
                    os.stat(path)  # in one process, this gives a new file its time
                    found[path[start:]] = file.read().decode()
        found.pop(STATUS_NOTE, None)  # it is only about this computer
        return found

    def notes(self, files=None):
        """Return the sorted paths of its synced notes, or of those among `files`."""
        paths = sorted(self.files() if files is None else files)
        return [each for each in paths if each.endswith(".md") and not is_secret(each)]

    def synced_files(self):
        return {at: text for at, text in self.files().items() if not is_secret(at)}

    def patterns(self):
        path = self.vault / IGNORE_FILE
        return path.read_text().splitlines() if path.exists() else []

    def ignores(self, path):
        return any(fnmatchcase(f"/{path}", each) for each in self.patterns())

    def ignore(self, *patterns):
        with (self.vault / IGNORE_FILE).open("a") as file:
            file.writelines(f"{each}\n" for each in patterns)

    def turn_on(self):
        if not self.is_on:
            start(self.daemon)
            self.returns += not self.is_apart

    def turn_off(self, *, is_killed):
        if self.is_on and (is_killed or self.is_full):
            self.daemon.kill()
        elif self.is_on:
            assert self.daemon.stop() == 0
        self.is_full = False

    def set_apart(self, *, is_apart):
        if is_apart != self.is_apart:
            self.set_full(is_full=False)
            self.turn_on()
            wish = {"paused": is_apart, "all_spaces": True}
            ask(self.daemon, "POST", "/v1/sync", wish)
            self.is_apart = is_apart
            self.returns += not is_apart

    def set_full(self, *, is_full):
        """Let each write of the daemon fail, or succeed again."""
        if self.is_on and is_full != self.is_full:
            self.daemon.set_disk_full(is_full=is_full)
            self.is_full = is_full

    def make_usable(self):
        """Let it run, write and sync."""
        self.turn_on()
        self.set_full(is_full=False)
        self.set_apart(is_apart=False)

    def scan(self):
        """Wait until the daemon has read its folders, if it can."""
        if self.is_on and not self.is_full:
            for space in (None, *self.spaces()):
                self.ask("POST", "/v1/sync", {"wait": True}, space)

    def ask_until_done(self, path, document, seconds_to_kill):
        """Send a request, and again if a kill came before its answer."""
        connection = self.daemon.api.connect()
        headers = {"Authorization": f"Bearer {self.daemon.api.token}"}
        connection.request("POST", path, json.dumps(document), headers)
        if seconds_to_kill is not None:
            time.sleep(seconds_to_kill)
            self.turn_off(is_killed=True)
            self.turn_on()
        try:
            with suppress(OSError, HTTPException):
                return connection.getresponse().status
        finally:
            connection.close()
        return self.ask("POST", path, document).status
