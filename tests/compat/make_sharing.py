"""Makes the folder `sharing` of a fixture: what releases store from 0.8.0 on.

Ada has a vault on her desk and her tablet, and shares its folder `family` with Ben.
She also shared `club` and `trips`, and has unshared both; the tablet was off when she
unshared `trips`. She has posted excerpts in a circle, and a program has one folder.

The fixture has the files of each vault, in `NAME-files`, beside the home `NAME`.
"""

import fcntl
import json
import os
import shutil
from contextlib import contextmanager
from pathlib import Path

from tests.compat.fixtures import NOT_COPIED
from tests.compat.make_vault import CIRCLE, PARTY, conflicts
from tests.compat.programs import WITH_MODEL, ask
from tests.support.daemons.daemons import Api, wait_until
from tests.support.daemons.households import (
    files_of,
    save,
    vault,
    wait_calm,
)
from tests.support.daemons.spaces import in_space, invite
from tests.support.replicas.remains import in_home

PLACE = Path("/dev/shm/fractality-fixture")
DEVICES = ("desk", "tablet", "ben")
LIST = "Buy {} litres of milk.\n".format
MILL = "The mill grinds rye for the village. " * 20 + "\n\n" + "A zebra crosses. " * 12
FILES = {
    "party.md": PARTY(300),
    "mill.md": f"{MILL}\n",
    "old.md": "It was synced at first.\n",
    "Clips/Weir.md": "The weir is of stone.\n",
    "Clips/Heron.md": "A heron stands there.\n",
    "Music/Canon.md": "In a canon, each voice repeats the first one.\n",
    "Music/Fugue.md": "A fugue develops its subject, unlike a [[Canon]].\n",
    "family/List.md": LIST(1),
    "family/Roof.md": "The roof leaks: ![[roof.png]]\n",
    "family/roof.png": "red",
    "family/Budget.md": "It was shared at first.\n",
    "club/Minutes.md": "We met on Monday.\n",
    "trips/Rome.md": "We go by train.\n",
}
IGNORED = {
    "family/gifts/Ring.md": "zzqprivate ring\n",
    "family/Draft.md": "zzqprivate draft\n",
}
"""One by the vault's rules, and one by those of the shared folder. Neither synced."""
IGNORED_LATER = {
    "old.md": "zzqprivate edit of a personal note\n",
    "family/Budget.md": "zzqprivate edit of a shared note\n",
}
"""Edits of files that had synced before they were ignored."""
AFTER_UNSHARING = {
    "club/Dues.md": "zzqpersonal dues\n",
    "trips/Oslo.md": "zzqpersonal journey\n",
}
EDITED_EXCERPT = "A round, in my own words."
PROGRAM = "clipper"


@contextmanager
def fixed_place():
    """Yield `PLACE` as an empty folder, when no other process uses it.

    A store has the absolute paths of its notes folders, and where their disk is
    mounted. So the files are at the same path when a fixture is made and when it is
    tested, and no store has to be edited.
    """
    lock = os.open(PLACE.parent, os.O_RDONLY)
    try:
        fcntl.flock(lock, fcntl.LOCK_EX)
        shutil.rmtree(PLACE, ignore_errors=True)  # a killed run leaves it
        PLACE.mkdir(mode=0o700)
        yield PLACE
    finally:
        shutil.rmtree(PLACE, ignore_errors=True)
        os.close(lock)


def modes_and_times(root):
    """Return the mode and the modification time of each file, which git loses."""
    found = {e: e.stat() for e in sorted(root.rglob("*")) if e.is_file()}
    return {
        path.relative_to(root).as_posix(): [each.st_mode & 0o777, each.st_mtime_ns]
        for path, each in found.items()
    }


def program_api(daemon):
    """Return the API as the program with a folder gets it."""
    return Api(daemon.api.port, (daemon.home / "programs" / PROGRAM).read_text())


def posts(daemon):
    """Return a person's own posts in the circle, by title."""
    return {e["title"]: e for e in daemon.api.get(f"{CIRCLE}/note-posts")["items"]}


def excerpts(daemon):
    """Return the excerpts of Ada's posts as another member finds them, by title."""
    found = daemon.api.get("/v1/search/posts", q="canon")["items"]
    return {each["title"]: each["excerpt"] for each in found}


def add_vaults(program, desk, tablet, ben):
    save(desk, FILES | IGNORED)
    save(desk, {".fractalityignore": "/family/gifts/\n/family/Draft.md\n"})
    for each in (desk, tablet, ben):
        vault(each).mkdir(parents=True, exist_ok=True)
        program.run(each.home, "folder", "add", vault(each), "--source", "notes")
    wait_until(lambda: files_of(tablet) == FILES)


def share_folders(program, desk, tablet, ben):
    """Share three folders in one space, and return its id. Ben has one as a folder."""
    sharing = "--json", "space", "share", "--yes"
    shared = program.run(desk.home, *sharing, vault(desk) / "family", "--as", "Ada")
    space = json.loads(shared.stdout)["space"]
    code = invite(desk, space, "Ben")
    place = "--at", code["endpoint"], "--folder", vault(ben) / "family"
    program.run(ben.home, "space", "join", code["code"], *place, "--yes")
    for name in ("club", "trips"):
        program.run(desk.home, *sharing, vault(desk) / name, "--to", space)
    wait_until(lambda: len([*vault(tablet).rglob(".fractality-space")]) == 3)
    wait_calm(desk, tablet, ben)
    assert files_of(tablet) == FILES
    assert files_of(ben, "family") == files_of(tablet, "family")
    return space


def ignore_synced_files(desk):
    """Ignore a personal and a shared note, and edit both afterwards."""
    rules = {
        "family/.fractalityignore": "/Draft.md\n/Budget.md\n",
        ".fractalityignore": "/family/gifts/\n/old.md\n",
    }
    for name, text in rules.items():  # in this order, `Draft.md` is always ignored
        save(desk, {name: text})
        wait_calm(desk)
    save(desk, IGNORED_LATER)


def unshare(program, desk, name):
    """Make a folder personal, and then write a new note there."""
    program.run(desk.home, "space", "unshare", vault(desk) / name)
    wait_until(lambda: not (vault(desk) / name / ".fractality-space").exists())
    ((path, text),) = (e for e in AFTER_UNSHARING.items() if e[0].startswith(name))
    save(desk, {path: text})
    wait_until(lambda: in_home(desk.home, text.strip()))


def post_excerpts(desk, ben):
    """Ada posts two notes, of which one links to the other. She edits one excerpt."""
    ask(desk, "POST", "/v1/circles", {"name": "choir", "alias": "Ada"})
    ticket = ask(desk, "POST", f"{CIRCLE}/invites", {})["ticket"]
    ask(ben, "POST", "/v1/circles/join", {"ticket": ticket, "alias": "Ben"})
    route = f"{CIRCLE}/note-posts"
    rows = ask(desk, "POST", f"{route}/preview", {"folder": "notes/Music"})["items"]
    fields = "key", "title", "excerpt", "digest"
    items = {row["title"]: {name: row[name] for name in fields} for row in rows}
    items["Canon"]["excerpt"] = EDITED_EXCERPT
    ask(desk, "POST", route, {"items": [*items.values()], "with_excerpts": True})
    posted = {title: each["excerpt"] for title, each in items.items()}
    wait_until(lambda: excerpts(ben) == posted)


def follow_changes(program, desk):
    """Return the feed's positions of Ada and of a program, and what came after them.

    After them, one note of the program's folder is edited and one is moved out of it.
    """
    program.run(desk.home, "programs", "add", PROGRAM, "--write", "--folder", "Clips")
    apis = {"home": desk.api, "program": program_api(desk)}
    positions = {
        name: api.get("/v1/changes", since="now")["position"]
        for name, api in apis.items()
    }
    save(desk, {"Clips/Weir.md": "The weir is of oak.\n"})
    (vault(desk) / "Clips" / "Heron.md").rename(vault(desk) / "Heron.md")
    wait_until(lambda: len(changes(apis["program"], positions["program"])[0]) == 2)
    return positions


def changes(api, position):
    """Return the kind of each change since a position by key, and the next position."""
    page = api.get("/v1/changes", since=position, limit=1000)
    assert not page["more"]
    return {each["key"]: each["change"] for each in page["items"]}, page["position"]


def edit_apart(desk, tablet, ben, space):
    """Make a conflict between Ada's devices, and one between Ada and Ben."""
    edits = (
        (desk, {"party.md": PARTY(450), "family/List.md": LIST(22)}),
        (tablet, {"party.md": PARTY(600)}),
        (ben, {"family/List.md": LIST(33)}),
    )
    for daemon, _ in edits:
        ask(daemon, "POST", "/v1/sync", {"paused": True})
        in_space(daemon, space).request("POST", "/v1/sync", {"paused": True})
    for daemon, files in edits:
        save(daemon, files)
        for name, text in files.items():
            api = in_space(daemon, space) if "/" in name else daemon.api
            wait_until(lambda a=api, t=text: json.dumps(t).encode() in a.export())
    for daemon, _ in edits:
        ask(daemon, "POST", "/v1/sync", {"paused": False})
        in_space(daemon, space).request("POST", "/v1/sync", {"paused": False})
    wait_until(lambda: conflicts(desk) and conflicts(tablet))
    wait_until(lambda: all(shared_conflicts(e, space) for e in (desk, tablet, ben)))


def shared_conflicts(daemon, space):
    return in_space(daemon, space).get("/v1/conflicts")["items"]


def keep_device(daemon, space, out):
    """Stop a daemon, and keep its graphs, its home and its files; describe the rest."""
    name = daemon.home.name
    said = {
        "conflicts": conflicts(daemon),
        "shared_conflicts": shared_conflicts(daemon, space),
    }
    (out / f"{name}.jsonl").write_bytes(daemon.api.export())
    (out / f"space-{name}.jsonl").write_bytes(in_space(daemon, space).export())
    assert daemon.stop() == 0
    shutil.copytree(daemon.home, out / name, ignore=NOT_COPIED)
    shutil.copytree(vault(daemon), out / f"{name}-files")
    return said | {"files": modes_and_times(vault(daemon))}


def make_sharing(program, out, ending):
    work = ending.enter_context(fixed_place())
    out.mkdir()
    said = {"words": program.init(work / "desk")}
    desk = program.serve(ending, work / "desk", **WITH_MODEL)
    program.join(desk, work / "tablet")
    tablet = program.serve(ending, work / "tablet")
    program.init(work / "ben")
    ben = program.serve(ending, work / "ben", **WITH_MODEL)
    add_vaults(program, desk, tablet, ben)
    said["space"] = space = share_folders(program, desk, tablet, ben)
    ignore_synced_files(desk)
    unshare(program, desk, "club")
    wait_until(lambda: "club/Dues.md" in files_of(tablet))
    post_excerpts(desk, ben)
    positions = follow_changes(program, desk)
    edit_apart(desk, tablet, ben, space)
    wait_quiet(desk, tablet, ben)
    said["tablet"] = keep_device(tablet, space, out)
    unshare(program, desk, "trips")
    wait_quiet(desk, ben)
    wait_until(lambda: not desk.api.get("/v1/status")["embeddings"]["queued"])
    apis = {"home": desk.api, "program": program_api(desk)}
    said["feed"] = {
        name: [positions[name], *changes(api, positions[name])]
        for name, api in apis.items()
    }
    said |= {"access": apis["program"].get("/v1/access"), "posts": posts(desk)}
    said["excerpts"] = excerpts(ben)
    program.run(desk.home, "backup", out / "backup", "--with-attachments")
    said["desk"] = keep_device(desk, space, out)
    said["ben"] = keep_device(ben, space, out)
    (out / "answers.json").write_text(json.dumps(said, indent=1) + "\n")


def wait_quiet(*daemons):
    """Return when all notes folders are in sync, twice with the same graphs."""
    seen = []

    def is_quiet():
        digests, are_synced = [], []
        for daemon in daemons:
            for space in daemon.api.get("/v1/spaces")["items"]:
                api = in_space(daemon, space["id"])
                api.request("POST", "/v1/sync", {"wait": True})
                digests.append(api.space()["digest"])
                folders = api.get("/v1/notes-folders")["items"]
                are_synced += (each["in_step"] for each in folders)
        seen.append(digests if all(are_synced) else None)
        return seen[-2:] == [digests] * 2

    wait_until(is_quiet)
