"""People with several computers, each a real daemon with a vault beside its home."""

import os
from contextlib import contextmanager, suppress
from pathlib import Path

from daemon.notes.folders.note_paths import STATUS_NOTE
from tests.support.daemons.command_line import CommandLine
from tests.support.daemons.daemons import Daemon, make_home, wait_until
from tests.support.daemons.device_groups import pair, start
from tests.support.daemons.spaces import in_space, invite
from tests.support.replicas.replicas import scratch_folder


def run(daemon, *words, typed=None):
    """Run a command that must succeed; return all that it printed."""
    result = CommandLine(daemon.home).run(*map(str, words), input=typed)
    assert result.exit_code == 0, result.output
    return result.output


def vault(daemon):
    """Return the vault of a computer."""
    return daemon.home.with_name(f"{daemon.home.name}-files") / "notes"


def save(daemon, files):
    """Write files into its vault."""
    for name, text in files.items():
        (vault(daemon) / name).parent.mkdir(parents=True, exist_ok=True)
        (vault(daemon) / name).write_text(text)


def files_of(daemon, folder=""):
    """Return the texts in its vault, or in a folder of it."""
    root, found = vault(daemon) / folder, {}
    for parent, _, names in os.walk(root):
        for path in (Path(parent, e) for e in names if not e.startswith(".")):
            with suppress(FileNotFoundError):
                found[path.relative_to(root).as_posix()] = path.read_text()
    if not folder:
        found.pop(STATUS_NOTE, None)  # it is only about this device
    return found


def attention(daemon):
    """Return its list of what needs attention."""
    return daemon.api.get("/v1/attention")["items"]


def codes(daemon):
    """Return the codes of the causes in that list."""
    return {
        e["messages"]["cause"]["code"] for e in attention(daemon) if "messages" in e
    }


def wait_listed(daemon, path):
    """Return the code of the cause, once a folder stops syncing and is in the list."""

    def code():
        for each in attention(daemon):
            if each["subject"] == str(path) and each["level"] in (
                "problem",
                "question",
            ):
                return each["messages"]["cause"]["code"]
        return None

    seen = []
    wait_until(lambda: seen.append(code()) or seen[-1])
    return seen[-1]


def role_in(daemon, space):
    """Return its role, None if it is not in a space."""
    listed = daemon.api.get("/v1/spaces")["items"]
    return next((each["role"] for each in listed if each["id"] == space), None)


def wait_role(daemon, space, role):
    """Return when it has a role."""
    wait_until(lambda: role_in(daemon, space) == role)


def wait_node(daemon, space, key):
    """Return when it has a node in a space."""
    wait_until(
        lambda: in_space(daemon, space).request("GET", f"/v1/nodes/{key}").status == 200
    )


def wait_calm(*daemons):
    """Return when no list has more than notices, twice with the same graphs."""
    seen = []

    def is_calm():
        digests, entries = [], []
        for daemon in daemons:
            for each in daemon.api.get("/v1/spaces")["items"]:
                api = in_space(daemon, each["id"])
                api.request("POST", "/v1/sync", {"wait": True})
                status = api.request("GET", "/v1/status")
                if status.status in (404, 503):  # replaced after 'join --again'
                    entries.append((daemon.home.name, status.document))
                else:
                    digests.append(status.document["spaces"][0]["digest"])
            entries += (
                (daemon.home.name, e)
                for e in attention(daemon)
                if e["level"] != "notice"
            )
        seen.append((digests, entries))
        return seen[-2:] == [(digests, [])] * 2

    try:
        wait_until(is_calm)
    except AssertionError as error:
        raise AssertionError(seen[-1:]) from error


def share(owner, folder="family", *flags):
    """Share a folder of a vault in a new space; return its id."""
    words = "space", "share", str(vault(owner) / folder), "--as", "Ada", "--yes"
    return CommandLine(owner.home).json(*words, *flags)["space"]


def join_with_folder(inviter, space, joiner, folder="family", role=None):
    """Let Bob join, with a folder in his vault."""
    code = invite(inviter, space, "Bob", role)
    place = "--at", code["endpoint"], "--folder", vault(joiner) / folder
    run(joiner, "space", "join", code["code"], *place, "--yes")


class Household:
    """Makes computers in one folder."""

    def __init__(self, folder):
        self.folder, self.daemons, self.words = folder, [], {}

    def first(self, name):
        """Start the first computer of a new person."""
        self.words[name] = make_home(self.folder / name).words
        return start(self._made(name))

    def further(self, beside, name):
        """Pair and start another one."""
        pair(beside, self.folder / name)
        return start(self._made(name))

    def regained(self, name, first, *command):
        """Start a new one by `restore` or `recover`, with the phrase of `first`."""
        daemon = self._made(name)
        run(daemon, *command, "--name", name, "--key-file", typed=self.words[first])
        return start(daemon)

    def keep_vaults(self, *daemons):
        """Sync the vault of each."""
        for each in daemons:
            run(each, "folder", "add", vault(each), "--source", "notes")

    def _made(self, name):
        self.daemons.append(Daemon(self.folder / name))
        vault(self.daemons[-1]).mkdir(parents=True)
        return self.daemons[-1]


@contextmanager
def household():
    """Yield one without computers, and end all that it gets."""
    with scratch_folder() as folder:
        made = Household(folder)
        try:
            yield made
        finally:
            for each in made.daemons:
                if each.process is not None:
                    each.kill()
