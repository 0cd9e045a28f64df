"""The computers of a simulated household: real daemons, each with a vault."""

import json
import re
import resource
import time
from contextlib import contextmanager, suppress
from fnmatch import fnmatchcase
from http.client import HTTPException
from pathlib import Path

from tests.compat.programs import TODAY, ask
from tests.support.daemons import later
from tests.support.daemons.command_line import CommandLine
from tests.support.daemons.daemons import Daemon, environment
from tests.support.daemons.device_groups import peer_port, start
from tests.support.daemons.households import files_of
from tests.support.daemons.spaces import in_space
from tests.support.household.laws import BrokenLawError, is_secret, note_of

IGNORE_FILE = ".fractalityignore"
_CALM_SECONDS = 90
_UNLIMITED = (resource.RLIM_INFINITY,) * 2


class Computer:
    """`name` is that of its person, with a digit."""

    def __init__(self, folder, name, program=TODAY, days_ahead=0):
        self.name, self.person, self.program = name, name[:-1], program
        self.is_old = program != TODAY
        self.daemon = Daemon(
            folder / name,
            variables=environment(**{later.DAYS: str(days_ahead)}),
            program=later.PROGRAM if days_ahead else program.command,
            is_forked=not self.is_old,
        )
        self.vault = folder / f"{name}-files" / "notes"
        self.vault.mkdir(parents=True)
        self.is_apart = self.is_full = self.is_revoked = self.is_restored = False
        self.has_backup = False
        """Whether it has one that knows the other computer, and so can reach it."""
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
        if self.is_old:
            done = self.program.run(self.daemon.home, *words, typed=typed, check=check)
            return done.returncode
        done = CommandLine(self.daemon.home).run(*map(str, words), input=typed)
        assert not check or done.exit_code == 0, done.output
        return done.exit_code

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

    def files(self):
        return files_of(self.daemon)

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

    def set_full(self, *, is_full):
        """Let each write of the daemon fail, or succeed again."""
        if self.is_on and is_full != self.is_full:
            limits = (0, resource.RLIM_INFINITY) if is_full else _UNLIMITED
            resource.prlimit(self.daemon.pid, resource.RLIMIT_FSIZE, limits)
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

    def follow_advice(self, entry, is_deleted):
        """Do what an entry of the list of what needs attention advises first."""
        code = entry.get("messages", {}).get("cause", {}).get("code")
        space = ("--space", entry["space"]) if entry["space"] else ()
        if code == "notes_folder.was_ignored":
            self._answer_ignored(entry, space)
        elif entry["kind"] == "shared_folder":  # else it is written within minutes
            self.run("sync", *space, check=False)
        elif code in ("attention.removed", "attention.expelled"):
            self.run("space", "follow", entry["space"], check=False)
        elif code == "sync.paused_here" and self.is_old:
            # Right after a start, 0.8.0 resumes no space that is still opening.
            self.run("sync", "--resume", *space, check=False)
        elif code == "folder.paused_since_restore":
            self.run("folder", "resume", entry["subject"], *space, check=False)
        elif code == "attention.marker_stray" and self.is_restored:
            # Its backup is older than the space, so a person confirms the folder.
            to = "--to", re.search(r"--to (\w+)", entry["fix"])[1]
            self.run("space", "share", entry["subject"], *to, "--yes", check=False)
        elif code == "notes_folder.erased":
            self._answer_erased(entry, space, is_deleted)
        elif code in ("notes_folder.files_gone", "notes_folder.thoughts_deleted"):
            words = "folder", "resume", entry["subject"], "--deleted"
            self.run(*words, *space, check=False)

    def _folder(self, entry):
        folders = self.items("/v1/notes-folders", entry["space"])
        found = (each for each in folders if each["path"] == entry["subject"])
        return next(found, {"path": "", "left_out": {}, "erased_files": []})

    def _answer_ignored(self, entry, space):
        """Give the secret files patterns again. Share the others."""
        top, named = Path(entry["subject"]).name, self._folder(entry)["left_out"]
        if secrets := [f"{top}/{at}" for at in named if note_of(at) in self.left_out]:
            self.ignore(*(f"/{at}" for at in secrets if not self.ignores(at)))
        elif named:
            self.run("folder", "resume", entry["subject"], "--sync-ignored", *space)

    def _answer_erased(self, entry, space, is_deleted):
        """Delete the files if people did delete them. Else take the first advice."""
        folder = self._folder(entry)
        texts = (Path(folder["path"], e).read_text() for e in folder["erased_files"])
        first = re.search(r"--\w+-erased", entry["fix"])[0]
        flag = "--delete-erased" if all(map(is_deleted, texts)) else first
        self.run("folder", "resume", entry["subject"], flag, *space, check=False)


def wait_calm(computers, is_deleted):
    """Follow all advice, until no list has more than notices and nothing changes."""
    deadline, former, seen = time.monotonic() + _CALM_SECONDS, None, []
    while True:
        entries = [
            (each, entry)
            for each in computers
            for entry in each.items("/v1/attention")
            if entry["level"] != "notice" or entry["kind"] == "revocation"
        ]
        for computer, entry in entries:
            if (computer, entry) in seen:  # a renamed folder is missing for a moment
                computer.follow_advice(entry, is_deleted)
        seen, state = entries, None
        if not entries:
            for each in computers:
                each.scan()
            state = [(each.files(), _digests(each)) for each in computers]
            if state == former:
                return
        former = state
        if time.monotonic() > deadline:
            told = [(e.name, at["subject"], at["cause"]) for e, at in entries]
            raise BrokenLawError("rest", f"no advice ends {told}")
        time.sleep(0.3 * bool(entries))


def _digests(computer):
    answers = (computer.ask("GET", "/v1/status", space=e) for e in computer.spaces())
    found = [each.document["spaces"][0] for each in answers if each.status == 200]
    return [each["digest"] for each in (computer.daemon.api.space(), *found)]


@contextmanager
def ending(computers):
    try:
        yield
    finally:
        for each in computers:
            each.turn_off(is_killed=True)
