"""Makes the folder `vault` of a fixture: what releases store from 0.7.0 on.

Ada syncs a vault between her desk and her tablet, and has left three conflicts open.
She is in a shared space and in a circle with Ben. The tablet followed into the space.
"""

import json
import shutil
from contextlib import closing

from crdt.store.database import connect
from crdt.store.store_files import DATABASE_NAME
from daemon.core.home.setup import open_key
from tests.compat.fixtures import NOT_COPIED
from tests.compat.programs import WITH_MODEL, ask, read, rest, write
from tests.support.daemons.daemons import wait_until
from tests.support.daemons.device_groups import start
from tests.support.daemons.households import wait_calm, wait_node
from tests.support.daemons.spaces import (
    in_space,
    join_space,
    listed,
    new_space,
    wait_equal,
)
from tests.support.replicas.moved_vaults import save_files
from tests.support.replicas.other_files import canvas, card
from tests.system.test_notes_folders import read as read_folder

PARTY = "# Party\n\nIt costs {} euros.\n\nWe meet at the weir.\n".format
PLAN = "---\nstate: {}\n---\nSee [[party]] and ![[tea.png]].\n".format
DIARY = "".join(f"Day {day} was dry.\n" for day in range(400))
FILES = {
    "party.md": PARTY(300),
    "plan.md": PLAN("open"),
    "diary.md": DIARY,
    "tea.png": "green",
    "board.canvas": canvas(card("a")),
    ".obsidian/app.json": '{"vimMode": true}',
    ".obsidian/snippets/wide.css": "p { width: 100% }",
}
EMPTY_FOLDER = "later"
CIRCLE = "/v1/circles/choir"


def add_vault(daemon, root):
    root.mkdir(exist_ok=True)
    wishes = {"path": str(root), "source": "notes", "settings": True}
    ask(daemon, "POST", "/v1/notes-folders", wishes)


def conflicts(daemon):
    return daemon.api.get("/v1/conflicts")["items"]


def keys_with_tail(home):
    """Return the keys of the nodes whose bodies have a tail, in a store of 0.7.0."""
    key = open_key(home, None).key
    with closing(connect(home / DATABASE_NAME, key, is_read_only=True)) as store:
        query = "SELECT key FROM node WHERE rowid IN (SELECT node FROM body_tail)"
        return [key for (key,) in store.execute(query)]


def edit_apart(daemons, roots):
    """A text, a property and an attachment conflict. The canvas merges."""
    edits = (450, "done", "black", "b"), (600, "dropped", "white", "c")
    for daemon in daemons:
        ask(daemon, "POST", "/v1/sync", {"paused": True})
    for daemon, root, (cost, state, tea, key) in zip(
        daemons, roots, edits, strict=True
    ):
        files = {"party.md": PARTY(cost), "plan.md": PLAN(state), "tea.png": tea}
        save_files(root, files | {"board.canvas": canvas(card("a"), card(key))})

        def has_read_all(daemon=daemon, cost=cost, state=state):
            def node(key):
                return str(daemon.api.get(f"/v1/nodes/{key}"))

            return (
                read(daemon, "party") == PARTY(cost)
                and state in node("plan")
                and all("before" in node(key) for key in ("tea.png", "board.canvas"))
            )

        wait_until(has_read_all)
    for daemon in daemons:
        ask(daemon, "POST", "/v1/sync", {"paused": False})
    wait_until(lambda: all(len(conflicts(each)) == 3 for each in daemons))


def grow_tail(desk):
    """Return the diary after many saves: only a long snapshot gets a tail."""
    text = DIARY
    for day in range(400):
        text = text.replace(f"Day {day} was dry", f"Day {day} was wet")
        write(desk, "diary", text)
        if "diary" in keys_with_tail(desk.home):
            break
    text = text.replace("Day 399 was dry.\n", "Snow.\n")
    write(desk, "diary", text)
    return text


def keep_vault(desk, tablet, work):
    """Return the files on which the two devices agree."""
    daemons, roots = (desk, tablet), (work / "here", work / "there")
    save_files(roots[0], FILES)
    (roots[0] / EMPTY_FOLDER).mkdir()
    for daemon, root in zip(daemons, roots, strict=True):
        add_vault(daemon, root)
    wait_until(lambda: read_folder(roots[1]) == FILES)
    wait_until((roots[1] / EMPTY_FOLDER).is_dir)
    rest(*daemons)
    edit_apart(daemons, roots)
    text = grow_tail(desk)
    wait_until(lambda: read_folder(roots[1]).get("diary.md") == text)
    rest(*daemons)
    wait_until(lambda: read_folder(roots[0]) == read_folder(roots[1]))
    files = read_folder(roots[0])
    assert len(json.loads(files["board.canvas"])["nodes"]) == 3
    return files


def found_circle(desk, ben):
    """It has no relay. Both publish a text, and Ben votes on Ada's."""
    ask(desk, "POST", "/v1/circles", {"name": "choir", "alias": "Ada"})
    ticket = ask(desk, "POST", f"{CIRCLE}/invites", {})["ticket"]
    ask(ben, "POST", "/v1/circles/join", {"ticket": ticket, "alias": "Ben"})
    for daemon, label in ((desk, "We sing on Mondays"), (ben, "We need a piano")):
        daemon.api.put_node("idea", label)
        ask(daemon, "PUT", f"{CIRCLE}/contributions/idea")
    wait_until(lambda: len(contributions(desk)) == len(contributions(ben)) == 2)
    vote(ben, "Ada")
    wait_until(lambda: desk.api.get(CIRCLE)["counts"]["votes"] == 1)
    return {"id": desk.api.get(CIRCLE)["id"], "contributions": contributions(desk)}


def contributions(daemon):
    found = daemon.api.get(f"{CIRCLE}/contributions", mine="false")["items"]
    return {each["alias"]: [each["id"], each["text"]] for each in found}


def vote(daemon, author):
    choice = {"contribution": contributions(daemon)[author][0], "vote": "affirm"}
    ask(daemon, "POST", f"{CIRCLE}/votes", choice)


def share(desk, tablet, ben):
    """Nobody invites the tablet."""
    space = new_space(desk)
    in_space(desk, space).put_node("trip", "A trip to the sea")
    join_space(desk, space, ben, "Ben", "writer").put_node("tent", "Ben has a tent")
    wait_node(tablet, space, "tent")
    wait_equal(*(in_space(each, space) for each in (desk, tablet, ben)))
    wait_calm(ben)
    return space


def make_vault(program, work, out, ending):
    work.mkdir()
    out.mkdir()
    said = {"words": program.init(work / "desk")}
    desk = program.serve(ending, work / "desk", **WITH_MODEL)
    program.join(desk, work / "tablet")
    tablet = program.serve(ending, work / "tablet")
    program.init(work / "ben")
    ben = program.serve(ending, work / "ben", **WITH_MODEL)
    said["files"] = keep_vault(desk, tablet, work)
    said["circle"] = found_circle(desk, ben)
    space = share(desk, tablet, ben)
    rest(desk, tablet)
    said |= {"conflicts": conflicts(desk), "space": listed(desk, space)}
    (out / "desk.jsonl").write_bytes(desk.api.export())
    (out / "space-desk.jsonl").write_bytes(in_space(desk, space).export())
    program.run(desk.home, "backup", out / "backup", "--with-attachments")
    assert desk.stop() == ben.stop() == tablet.stop() == 0
    # The follower is stopped with a change that nobody else has.
    follower = in_space(start(tablet), space)
    assert follower.put_edge("trip", "tent").status == 201
    (out / "space-tablet.jsonl").write_bytes(follower.export())
    assert tablet.stop() == 0
    for each in (desk, tablet, ben):
        shutil.copytree(each.home, out / each.home.name, ignore=NOT_COPIED)
    assert "diary" in keys_with_tail(desk.home)
    (out / "answers.json").write_text(json.dumps(said, indent=1) + "\n")
