"""The archive does the main job, with its own Python and libraries."""

import json
import random
import re
from contextlib import ExitStack

from tests.compat.programs import WITH_MODEL, Program, ask
from tests.support.daemons.daemons import FAULT_IN_LOG, wait_until
from tests.support.daemons.households import vault
from tests.support.daemons.spaces import invite

DICE = random.Random(1)
FILES = {
    "Canon.md": b"In a canon, each voice repeats the first one.\n\n![[film.mp4]]\n",
    "film.mp4": DICE.randbytes(40_000_000),
    "Long.md": DICE.randbytes(1_000_000).hex().encode() + b"\n",
    "family/Roof.md": b"The roof leaks: ![[roof.jpg]]\n",
    "family/roof.jpg": DICE.randbytes(4_000_000),
}
SHARED = {name: FILES[name] for name in FILES if name.startswith("family/")}
CIRCLE = "/v1/circles/choir"


def wait_for_files(daemon, files):
    """Return when a vault has these files, with their bytes."""
    root = vault(daemon)
    wait_until(lambda: all((root / name).exists() for name in files))
    wait_until(lambda: all((root / e).read_bytes() == files[e] for e in files))


def add_vault(program, daemon):
    vault(daemon).mkdir(parents=True, exist_ok=True)
    program.run(daemon.home, "folder", "add", vault(daemon), "--source", "notes")


def share_folder(program, owner, member):
    sharing = "space", "share", vault(owner) / "family", "--as", "Ada", "--yes"
    space = json.loads(program.run(owner.home, "--json", *sharing).stdout)["space"]
    code = invite(owner, space, "Ben")
    place = "--at", code["endpoint"], "--folder", vault(member) / "family"
    program.run(member.home, "space", "join", code["code"], *place, "--yes")


def post_note(author, member):
    ask(author, "POST", "/v1/circles", {"name": "choir", "alias": "Ada"})
    ticket = ask(author, "POST", f"{CIRCLE}/invites", {})["ticket"]
    ask(member, "POST", "/v1/circles/join", {"ticket": ticket, "alias": "Ben"})
    route = f"{CIRCLE}/note-posts"
    rows = ask(author, "POST", f"{route}/preview", {"folder": "notes"})["items"]
    (row,) = (each for each in rows if each["title"] == "Canon")
    item = {name: row[name] for name in ("key", "title", "excerpt", "digest")}
    ask(author, "POST", route, {"items": [item], "with_excerpts": True})


def test_notes_sync_are_shared_posted_and_restored(unpacked, tmp_path):
    """Large attachments and a long note arrive whole, and no daemon has a fault."""
    program = Program((str(unpacked / "bin/fractality"),))
    with ExitStack() as ending:
        words = program.init(tmp_path / "desk")
        program.init(tmp_path / "ben")
        desk = program.serve(ending, tmp_path / "desk", **WITH_MODEL)
        ben = program.serve(ending, tmp_path / "ben", **WITH_MODEL)
        (vault(desk) / "family").mkdir(parents=True)
        for name, content in FILES.items():
            (vault(desk) / name).write_bytes(content)
        add_vault(program, desk)
        add_vault(program, ben)

        program.join(desk, tmp_path / "laptop")
        laptop = program.serve(ending, tmp_path / "laptop")
        wait_until(lambda: laptop.api.space()["state"] == "synced")
        add_vault(program, laptop)
        wait_for_files(laptop, FILES)

        program.run(desk.home, "backup", tmp_path / "backup", "--with-attachments")
        restoring = "restore", tmp_path / "backup", "--name", "new", "--key-file"
        program.run(tmp_path / "new", *restoring, typed=f"{words}\n")
        new = program.serve(ending, tmp_path / "new")
        add_vault(program, new)
        wait_for_files(new, FILES)

        share_folder(program, desk, ben)
        wait_for_files(ben, SHARED)

        post_note(desk, ben)
        wait_until(lambda: ben.api.get("/v1/search/posts", q="canon")["items"])

        for each in desk, laptop, new, ben:
            assert each.stop() == 0
            assert not re.search(FAULT_IN_LOG, each.log)
